/** What this browser remembers of a tab's nodes: hints for the next start, for example which journal is the newest. */
import type { Host } from '../host/host.ts'
import type { Millis, NodeId } from '../host/ports.ts'
import type { SupervisorOptions } from './options.ts'
import type { NodeRecord } from './ports.ts'

/** A note costs a write, so they are rare. A page that closes writes the newest at once. */
const NOTE_MS = 5_000

export class RegistryWriter {
  readonly #options: Pick<SupervisorOptions, 'registry' | 'room' | 'epoch' | 'recovery'>
  readonly #host: Host
  readonly #noted = new Map<NodeId, string>()
  #notedAt: Millis = -Infinity

  constructor(options: Pick<SupervisorOptions, 'registry' | 'room' | 'epoch' | 'recovery'>, host: Host) {
    this.#options = options
    this.#host = host
  }

  look(now: Millis): void {
    if (now - this.#notedAt < NOTE_MS) return
    this.#notedAt = now
    this.keep()
  }

  /** Writes all changes at once. */
  keep(): void {
    for (const { id: node, log, isContradicted } of this.#host.hosted) {
      // A diverged node must not run again, but its log is still to be reconciled.
      const state = isContradicted && this.#options.recovery !== undefined ? { retired: true, isCopied: true } : { retired: false }
      this.note({ node, lastTerm: log.lastTerm, lastIndex: log.lastIndex, ...state })
    }
  }

  /** These are only hints, so the write may fail. Nothing is written without a change. */
  note(hint: Omit<NodeRecord, 'room' | 'incarnation'>): void {
    const { registry, room, epoch } = this.#options
    const place = epoch === undefined ? {} : { cluster: this.#host.cluster ?? undefined, epoch }
    const record = { ...hint, room, incarnation: this.#host.routes.startedAs(hint.node), ...place }
    const text = JSON.stringify(record)
    if (this.#noted.get(record.node) === text) return
    this.#noted.set(record.node, text)
    registry.putNode(record).catch(() => this.#noted.delete(record.node))
  }
}
