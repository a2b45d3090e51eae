/**
 * The leader of a room runs a linearizable read on behalf of a newcomer, whose own read would have to wait for
 * admission (O25). The read starts when the leader first hears of the tab, so it covers what was agreed before that tab
 * got its id, and nothing later.
 */
import { LIMITS } from '../limits.ts'
import { configurationOf, type RaftNode } from '../raft/node.ts'
import type { Index } from '../raft/types.ts'
import {
  decodeReadReply,
  decodeReadRequest,
  encodeReadReply,
  encodeReadRequest,
  type JoinReadReply,
} from '../wire/join-read.ts'
import { describeDevice } from './device.ts'
import type { HostContext } from './host-context.ts'
import type { HostOptions } from './options.ts'
import type { Millis, TabId } from './ports.ts'
import type { Reads } from './reads.ts'

/** The newcomer's side. Nothing is resent, because the newcomer's own read is the fallback. */
export class JoinRead {
  readonly #host: HostContext
  readonly #onChange: () => void
  readonly #askedAt = new Map<TabId, Millis>()
  #hasBroadcast = false
  #reply: JoinReadReply | null = null

  constructor(host: HostContext, onChange: () => void) {
    this.#host = host
    this.#onChange = onChange
  }

  /** True once this tab has applied the leader's read index. The log may have come from a follower that was behind. */
  get isApplied(): boolean {
    const { cluster, options } = this.#host
    return this.#reply?.cluster === cluster && options.replica.lastApplied >= this.#reply.index
  }

  /** Asks the tabs that have not been asked yet, because any of them may lead. */
  ask(): void {
    if (this.#reply !== null || this.#askedAt.size >= LIMITS.roomTabs) return
    const { routes, frames, options } = this.#host
    const [request, now] = [encodeReadRequest({}), options.clock.now()]
    const earlyTabs = this.#hasBroadcast ? [] : (options.transport.broadcastEarly?.(request) ?? [])
    this.#hasBroadcast ||= earlyTabs.length > 0
    for (const tab of earlyTabs) if (!this.#askedAt.has(tab)) this.#askedAt.set(tab, now)
    for (const { tab } of routes.peers) {
      if (this.#askedAt.has(tab)) continue
      this.#askedAt.set(tab, now)
      frames.send(tab, request)
    }
  }

  handleFrame(tab: TabId, frame: Uint8Array): void {
    const { cluster, frames, options } = this.#host
    const decoded = decodeReadReply(frame)
    if (!decoded.ok) return frames.count(`read: ${decoded.error.type}`)
    const askedAt = this.#askedAt.get(tab)
    if (askedAt === undefined || this.#reply !== null || decoded.value.cluster !== cluster) return
    this.#reply = decoded.value
    options.roomClock?.adjust(decoded.value.time, Math.max(0, options.clock.now() - askedAt - decoded.value.heldMs))
    this.#onChange()
  }
}

type ReadingHost = HostContext & { readonly reads: Reads; propose(): void }

interface NewcomerRead {
  /** Null until the read has completed. */
  index: Index | null
  /** When the request arrived. Null before. */
  askedAt: Millis | null
}

/**
 * True for a page whose machine has all voters. Its newcomer must wait for admission: if the room opened earlier and
 * this page closed, the newcomer would be left without a vote (A19).
 */
function lacksSuccessor(leader: RaftNode, options: HostOptions): boolean {
  const isPage = describeDevice(options).device !== 'server'
  return isPage && configurationOf(leader).voters.every(({ machine }) => machine === options.machine)
}

/** The leader's side. */
export class JoinReadServer {
  readonly #host: ReadingHost
  readonly #reads = new Map<TabId, NewcomerRead>()

  constructor(host: ReadingHost) {
    this.#host = host
  }

  /**
   * The signaling server announces a tab a round trip before its request arrives, which is as long as the read takes.
   */
  begin(tab: TabId): void {
    const { main, reads, options } = this.#host
    if (options.roomClock === undefined || main?.role.name !== 'leader' || this.#reads.has(tab)) return
    if (lacksSuccessor(main, options)) return
    if (this.#reads.size >= LIMITS.roomTabs && !this.#evictCompleted()) return
    const read: NewcomerRead = { index: null, askedAt: null }
    this.#reads.set(tab, read)
    const readIndex = reads.linearizable(() => options.replica.lastApplied)
    void readIndex.then((index) => {
      read.index = index
      this.#reply(tab, read)
    })
    this.#host.propose()
  }

  handleFrame(tab: TabId, frame: Uint8Array): void {
    const { frames, options } = this.#host
    const request = decodeReadRequest(frame)
    if (!request.ok) return frames.count(`read: ${request.error.type}`)
    this.begin(tab)
    const read = this.#reads.get(tab)
    if (read === undefined) return
    read.askedAt ??= options.clock.now()
    this.#reply(tab, read)
  }

  #reply(tab: TabId, { index, askedAt }: NewcomerRead): void {
    const { cluster, frames, options } = this.#host
    if (index === null || askedAt === null || cluster === null || options.roomClock === undefined) return
    this.#reads.delete(tab)
    const time = Math.round(options.roomClock.now(0))
    frames.send(tab, encodeReadReply({ cluster, index, time, heldMs: Math.floor(options.clock.now() - askedAt) }))
  }

  /** Returning members and older builds never ask for their read. Returns false if all reads are pending. */
  #evictCompleted(): boolean {
    const oldest = [...this.#reads].find(([, { index }]) => index !== null)
    return oldest !== undefined && this.#reads.delete(oldest[0])
  }
}
