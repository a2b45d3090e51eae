/**
 * State transfer between tabs while there is no leader (I9). A tab whose node was never admitted fetches the state that
 * another tab has applied, and fetches again when that state advances.
 */
import { concatBytes } from '../bytes.ts'
import { hashOf } from '../raft/hash.ts'
import { configurationOf, type RaftNode } from '../raft/node.ts'
import { isMember, isVoter } from '../raft/quorum.ts'
import type { Index, Snapshot } from '../raft/types.ts'
import {
  decodeLend,
  encodeBorrow,
  decodeBorrow,
  encodeLend,
  type Lend,
  type Voter,
  type Borrow,
} from '../wire/state-transfer.ts'
import type { HostContext } from './host-context.ts'
import { hasKnownLeader } from './hosted-nodes.ts'
import type { HostedReplica } from './hosted-replica.ts'
import type { Millis, TabId } from './ports.ts'
import type { Reports } from './peer-reports.ts'
import type { PeerTab } from './routes.ts'
import { LIMITS } from '../limits.ts'
import { reaches } from '../replica/levels.ts'

type FetchingHost = HostContext & { readonly reports: Reports }

interface Transfer {
  readonly from: TabId
  /** When the last chunk was requested, or a part of it arrived. */
  progressAt: Millis
  /** `Transport.fragmentsFrom` as last seen. */
  fragments?: number | undefined
  /** The state that the chunks belong to. Null before the first chunk. */
  of: Pick<Lend, 'index' | 'size' | 'hash'> | null
  pieces: readonly Uint8Array[]
  length: number
}

/** Wait this long before fetching. If there is a leader, it replicates the list within this time. */
const LEADER_WAIT: Millis = 1_000
/** The same wait if another tab has a leader. On a slow line its entries may be queued, and a state would delay them. */
const DISTANT_LEADER_WAIT: Millis = 15_000
/** After this long without progress, the sender counts as gone. */
const CHUNK_TIMEOUT: Millis = 2_000
/** A tab that did not answer, or sent something unreadable, is not asked again for this long. */
const BACKOFF: Millis = 10_000
/** The shortest pause before a newer state is asked for. Large states wait longer. */
const PAUSE: Millis = 500
const PAUSE_PER_BYTE = 1 / 1_000

export class StateFetcher {
  readonly #host: FetchingHost
  readonly #install: (snapshot: Snapshot) => void
  #transfer: Transfer | null = null
  #voters: readonly Voter[] = []
  /** When the node last had a leader or was a member. Null before the first tick. */
  #hadLeaderAt: Millis | null = null
  #pausedUntil: Millis = -Infinity
  readonly #backoffUntil = new Map<TabId, Millis>()

  /** `install` is called with each fetched state that can be stored. */
  constructor(host: FetchingHost, install: (snapshot: Snapshot) => void) {
    this.#host = host
    this.#install = install
  }

  /** The voters in the newest configuration that the last sender knew. */
  get voters(): readonly Voter[] {
    return this.#voters
  }

  /** Call periodically. Starts a transfer when one is needed, and times out a stalled one. */
  tick(): void {
    const { main, options } = this.#host
    const now = options.clock.now()
    if (main === null || hasKnownLeader(main) || isMember(configurationOf(main), main.id)) this.#hadLeaderAt = null
    this.#hadLeaderAt ??= now
    if (this.#transfer !== null) this.#recordProgress(this.#transfer, now)
    if (
      main === null ||
      now - this.#hadLeaderAt < this.#leaderWait ||
      (this.#transfer !== null && now - this.#transfer.progressAt < CHUNK_TIMEOUT)
    ) {
      return
    }
    if (this.#transfer !== null) this.#refuse(this.#transfer.from, 'no answer')
    const sender = now < this.#pausedUntil ? null : this.#pickSender(main, now)
    if (sender === null) return
    this.#transfer = {
      from: sender.tab,
      progressAt: now,
      of: null,
      pieces: [],
      length: 0,
    }
    this.#requestChunk(this.#transfer, 0)
  }

  /** Handles a lend frame, which carries one chunk. */
  handleFrame(tab: TabId, frame: Uint8Array): void {
    const decoded = decodeLend(frame)
    if (!decoded.ok) return this.#refuse(tab, decoded.error.type)
    return decoded.value.cluster === this.#host.cluster
      ? this.#handleChunk(tab, decoded.value)
      : this.#refuse(tab, 'another cluster')
  }

  get #leaderWait(): Millis {
    const { routes, cluster } = this.#host
    const hasLeader = routes.peers.some(({ hello }) => hello.cluster === cluster && hello.led === true)
    return hasLeader ? DISTANT_LEADER_WAIT : LEADER_WAIT
  }

  /** On a slow network a chunk takes longer than the timeout. */
  #recordProgress(transfer: Transfer, now: Millis): void {
    const fragments = this.#host.options.transport.fragmentsFrom?.(transfer.from)
    if (fragments !== (transfer.fragments ?? fragments)) transfer.progressAt = now
    transfer.fragments = fragments
  }

  /** The connected tab with the newest state. Null if none is newer than this tab's. */
  #pickSender(main: RaftNode, now: Millis): PeerTab | null {
    const { routes, reports, cluster } = this.#host
    // The first report is that of the main node, whose log the tab applies.
    const indexOf = ({ tab }: PeerTab): Index => reports.of(tab)[0]?.commitIndex ?? 0
    const lenders = routes.peers.filter(
      ({ tab, hello }) => hello.cluster === cluster && now >= (this.#backoffUntil.get(tab) ?? 0),
    )
    return (
      lenders.filter((peer) => indexOf(peer) > main.commitIndex).toSorted((a, b) => indexOf(b) - indexOf(a))[0] ?? null
    )
  }

  #requestChunk({ from, of }: Transfer, offset: number): void {
    const { cluster, frames } = this.#host
    if (cluster !== null) frames.send(from, encodeBorrow({ cluster, index: of?.index ?? 0, offset }))
  }

  #handleChunk(tab: TabId, lend: Lend): void {
    const transfer = this.#transfer
    if (transfer === null || transfer.from !== tab) return this.#host.frames.count('lent: not asked for')
    if (lend.offset === 0) [transfer.of, transfer.pieces, transfer.length] = [lend, [], 0]
    const { of } = transfer
    const isNext =
      of !== null &&
      of.index === lend.index &&
      of.size === lend.size &&
      of.hash === lend.hash &&
      transfer.length === lend.offset
    if (!isNext || lend.bytes.length === 0) return this.#refuse(tab, 'out of order')
    transfer.pieces = [...transfer.pieces, lend.bytes]
    transfer.length += lend.bytes.length
    transfer.progressAt = this.#host.options.clock.now()
    return transfer.length < lend.size ? this.#requestChunk(transfer, transfer.length) : this.#complete(transfer, lend)
  }

  #complete({ from, pieces: chunks }: Transfer, { index, hash, voters, covered }: Lend): void {
    const bytes = concatBytes(chunks)
    if (hashOf(bytes) !== hash) return this.#refuse(from, 'hash')
    this.#voters = voters
    this.#install({ index, ...covered, bytes, hash })
    this.#transfer = null
    this.#pausedUntil = this.#host.options.clock.now() + PAUSE + bytes.length * PAUSE_PER_BYTE
  }

  #refuse(tab: TabId, reason: string): void {
    const { frames, options } = this.#host
    frames.count(`lent: ${reason}`)
    if (this.#transfer?.from !== tab) return
    this.#transfer = null
    this.#backoffUntil.set(tab, options.clock.now() + BACKOFF)
  }
}

// The sending side: serves this tab's applied state to tabs that have no leader (I9).

/** Rate limit: chunks per second for each tab. */
const CHUNKS_PER_SECOND = 64
/** How long a state stays cached after the last chunk, so that all chunks come from the same state. */
const CACHE_MS: Millis = 10_000

export class StateSender {
  readonly #host: HostContext
  #state: Snapshot | null = null
  #cancelEviction: (() => void) | null = null
  #served = { since: -Infinity, pieces: new Map<TabId, number>() }

  constructor(host: HostContext) {
    this.#host = host
  }

  /** Handles a borrow frame, which requests one chunk. */
  handleFrame(tab: TabId, frame: Uint8Array): void {
    const { cluster, frames } = this.#host
    const decoded = decodeBorrow(frame)
    if (!decoded.ok) frames.count(`lent: ${decoded.error.type}`)
    else if (decoded.value.cluster !== cluster) frames.count('lent: another cluster')
    else this.#lend(tab, decoded.value)
  }

  #lend(tab: TabId, { cluster, index, offset }: Borrow): void {
    const { main, frames, options, routes } = this.#host
    // If there is a leader, the leader admits or refuses the tab (C13).
    if (this.#isTooOld(tab)) {
      return hasKnownLeader(main) ? frames.count('lent: too old') : options.transport.refuse(tab, 'protocol')
    }
    if (!this.#mayServe(tab)) return frames.count('lent: too fast')
    const state = main === null ? null : this.#stateFor(main, index)
    if (main === null || state === null) return frames.count('lent: nothing to lend')
    // If the requested state is no longer cached, send the newest one from its beginning.
    const start = state.index === index && offset < state.bytes.length ? offset : 0
    const bytes = state.bytes.subarray(start, start + LIMITS.chunkBytes)
    const voters = configurationOf(main).voters.map(({ node }) => ({ node, person: routes.personOf(node) }))
    const { term, time, configuration } = state
    return frames.send(
      tab,
      encodeLend({
        cluster,
        index: state.index,
        size: state.bytes.length,
        hash: state.hash,
        offset: start,
        bytes,
        voters,
        covered: { term, time, configuration },
      }),
    )
  }

  /**
   * True if the tab's build cannot read this list. A refused tab asks its user to reload. Voters are exempt, because a
   * majority may need them (C13).
   */
  #isTooOld(tab: TabId): boolean {
    const { main, routes, options } = this.#host
    const isVoting = main !== null && routes.hostedBy(tab).some((node) => isVoter(configurationOf(main), node))
    const levels = routes.peer(tab)?.hello.levels
    return !isVoting && (levels === undefined || !reaches(levels, options.replica.level))
  }

  #mayServe(tab: TabId): boolean {
    const now = this.#host.options.clock.now()
    if (now - this.#served.since >= 1_000) this.#served = { since: now, pieces: new Map() }
    const chunkCount = (this.#served.pieces.get(tab) ?? 0) + 1
    this.#served.pieces.set(tab, chunkCount)
    return chunkCount <= CHUNKS_PER_SECOND
  }

  /** The cached state while a transfer is in progress, otherwise the newest. */
  #stateFor(main: RaftNode, index: Index): Snapshot | null {
    const { clock, replica } = this.#host.options
    if (this.#state === null || (index === 0 && this.#state.index !== replica.lastApplied)) {
      this.#state = appliedSnapshot(main, replica)
    }
    this.#cancelEviction?.()
    this.#cancelEviction = clock.wake(clock.now() + CACHE_MS, () => (this.#state = null))
    return this.#state
  }
}

/** A snapshot of the applied state only, because later entries may never be committed. Null if there is no state. */
export function appliedSnapshot({ log, configurations }: RaftNode, replica: HostedReplica<unknown>): Snapshot | null {
  const index = replica.lastApplied
  const last = index === log.base.index ? log.base : log.at(index)
  const configuration = configurations.findLast((entry) => entry.index <= index)
  if (index === 0 || last === null || configuration === undefined) return null
  const bytes = replica.snapshot()
  return bytes && { index, term: last.term, time: last.time, configuration, bytes, hash: hashOf(bytes) }
}
