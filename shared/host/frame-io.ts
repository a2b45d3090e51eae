/** Sends and receives frames, counts their bytes, and drops what cannot be read or belongs to another cluster. */
import type { Message } from '../raft/messages.ts'
import { compactFrame, expandFrame, isCompactFrame, type Address } from '../wire/compact-frame.ts'
import { decodeFrame, encodeFrames, type ClusterId } from '../wire/envelope.ts'
import { accept } from '../wire/result.ts'
import type { Counts } from './options.ts'
import type { TabId, Transport } from './ports.ts'
import type { Routes } from './routes.ts'

export class FrameIo {
  readonly #transport: Transport
  readonly #routes: Routes
  readonly #bytes = { sent: 0, received: 0 }
  readonly #counts: Record<string, number> = {}
  #entries = 0
  #messagesWithEntries = 0

  constructor(transport: Transport, routes: Routes) {
    this.#transport = transport
    this.#routes = routes
  }

  /** Total bytes of frames. Excludes what the peer link adds: HELLOs, pings and fragment headers. */
  get bytes(): { readonly sent: number; readonly received: number } {
    return { ...this.#bytes }
  }

  /** Mean number of entries per AppendEntries sent to other tabs, excluding heartbeats. Null before the first. */
  get entriesPerMessage(): number | null {
    return this.#messagesWithEntries === 0 ? null : this.#entries / this.#messagesWithEntries
  }

  get counts(): Counts {
    return this.#counts
  }

  /** Sends messages in as few frames as possible, each to the tab that hosts its receivers. */
  post(cluster: ClusterId, messages: readonly Message[]): void {
    for (const [tab, readable] of this.#routes.groupByTab(messages)) {
      for (const message of readable) this.#countEntries(message)
      const address = sharedAddress(cluster, readable)
      for (const frame of encodeFrames(cluster, readable)) {
        this.send(tab, address === null ? frame : compactFrame(frame, address))
      }
    }
  }

  /** `mayBeLost`: see `Transport.send`. */
  send(tab: TabId, frame: Uint8Array, mayBeLost?: boolean): void {
    this.#bytes.sent += frame.byteLength
    this.#transport.send(tab, frame, mayBeLost)
  }

  countReceived(frame: Uint8Array): void {
    this.#bytes.received += frame.byteLength
  }

  /** Decodes the messages in a frame. Those that are malformed or from another cluster are counted and dropped. */
  open(tab: TabId, frame: Uint8Array, cluster: ClusterId | null): readonly Message[] {
    const expanded = isCompactFrame(frame)
      ? expandFrame(frame, this.#routes.addressesFrom(tab, cluster))
      : accept(frame)
    const decoded = expanded.ok ? decodeFrame(expanded.value) : expanded
    if (!decoded.ok) return this.#refuse(`frame ${decoded.error.type}`)
    if (decoded.value.cluster !== cluster) return this.#refuse('another cluster')
    for (const error of decoded.value.refused) this.count(`message ${error.type}`)
    return decoded.value.messages
  }

  count(reason: string): void {
    this.#counts[reason] = (this.#counts[reason] ?? 0) + 1
  }

  #refuse(reason: string): readonly Message[] {
    this.count(reason)
    return []
  }

  #countEntries(message: Message): void {
    if (message.type !== 'AppendEntries' || message.entries.length === 0) return
    this.#entries += message.entries.length
    this.#messagesWithEntries++
  }
}

/** Null unless all messages have the same sender and receiver, as they do between tabs with one node each. */
function sharedAddress(cluster: ClusterId, messages: readonly Message[]): Address | null {
  const { from, to } = messages[0]!
  return messages.every((message) => message.from === from && message.to === to) ? [cluster, from, to] : null
}
