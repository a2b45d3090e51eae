/** Lends what this tab has applied to tabs that have no leader (I9). `borrowing.ts` is the other side. */
import { LIMITS } from '../limits.ts'
import { hashOf } from '../raft/hash.ts'
import { configurationOf, type RaftNode } from '../raft/node.ts'
import { isVoter } from '../raft/quorum.ts'
import type { Index } from '../raft/types.ts'
import { decodeBorrow, encodeLend, type Borrow, type Lend } from '../wire/lending.ts'
import type { InnerHost } from './inner-host.ts'
import { isLed } from './hosted-nodes.ts'
import type { Millis, TabId } from './ports.ts'

/** The most pieces that one tab gets in a second. */
const PIECES_MAX = 64
/** How long a state is kept after the last piece, so that all pieces are of the same state. */
const KEPT: Millis = 10_000

interface LentState extends Pick<Lend, 'index' | 'hash'> {
  readonly bytes: Uint8Array
  readonly covered: NonNullable<Lend['covered']>
}

export class Lending {
  readonly #host: InnerHost
  #state: LentState | null = null
  #forget: (() => void) | null = null
  #served = { since: -Infinity, pieces: new Map<TabId, number>() }

  constructor(host: InnerHost) {
    this.#host = host
  }

  /** Handles a frame that asks for a state. */
  hear(tab: TabId, frame: Uint8Array): void {
    const { cluster, traffic } = this.#host
    const read = decodeBorrow(frame)
    if (!read.ok) traffic.count(`lent: ${read.error.type}`)
    else if (read.value.cluster !== cluster) traffic.count('lent: another cluster')
    else this.#lend(tab, read.value)
  }

  #lend(tab: TabId, { cluster, index, offset, isForDisplay }: Borrow): void {
    const { main, traffic, options, routes } = this.#host
    // Where somebody leads, the tab is admitted or refused by the leader (C13).
    if (this.#isTooOld(tab)) return isLed(main) ? traffic.count('lent: too old') : options.transport.refuse(tab, 'protocol')
    if (!this.#mayServe(tab)) return traffic.count('lent: too fast')
    const state = main === null ? null : this.#stateFor(main, index)
    if (main === null || state === null) return traffic.count('lent: nothing to lend')
    // If the requested state is no longer kept, lend the newest one from its beginning.
    const from = state.index === index && offset < state.bytes.length ? offset : 0
    const bytes = state.bytes.subarray(from, from + LIMITS.chunkBytes)
    const voters = configurationOf(main).voters.map(({ node }) => ({ node, person: routes.personOf(node) }))
    const covered = isForDisplay ? null : state.covered
    return traffic.send(
      tab,
      encodeLend({ cluster, index: state.index, size: state.bytes.length, hash: state.hash, offset: from, bytes, voters, covered }),
    )
  }

  /** Its build cannot read this list, and asks its user to reload once it is refused. A majority may need a voter all the same (C13). */
  #isTooOld(tab: TabId): boolean {
    const { main, routes, options } = this.#host
    const isVoting = main !== null && routes.hostedBy(tab).some((node) => isVoter(configurationOf(main), node))
    return !isVoting && (routes.peer(tab)?.hello.levels.max ?? 0) < options.replica.level
  }

  #mayServe(tab: TabId): boolean {
    const now = this.#host.options.clock.now()
    if (now - this.#served.since >= 1_000) this.#served = { since: now, pieces: new Map() }
    const pieces = (this.#served.pieces.get(tab) ?? 0) + 1
    this.#served.pieces.set(tab, pieces)
    return pieces <= PIECES_MAX
  }

  /** The state being lent, for as long as somebody reads it; otherwise the newest. */
  #stateFor(main: RaftNode, index: Index): LentState | null {
    const { clock, replica } = this.#host.options
    if (this.#state === null || (index === 0 && this.#state.index !== replica.lastApplied)) this.#state = this.#newest(main)
    this.#forget?.()
    this.#forget = clock.wake(clock.now() + KEPT, () => (this.#state = null))
    return this.#state
  }

  /** Only what is applied: later entries may never be committed. */
  #newest({ log, configurations }: RaftNode): LentState | null {
    const { replica } = this.#host.options
    const index = replica.lastApplied
    const last = index === log.base.index ? log.base : log.at(index)
    const configuration = configurations.findLast((placed) => placed.index <= index)
    const bytes = index === 0 || last === null || configuration === undefined ? null : replica.snapshot()
    if (bytes === null) return null
    return { index, bytes, hash: hashOf(bytes), covered: { term: last!.term, time: last!.time, configuration: configuration! } }
  }
}
