/**
 * I9: a tab whose node was never admitted takes over what another tab has applied while there is no leader, and again when that has grown.
 * Tabs up to protocol 6 lend a state that can only be shown (`lent`). That ends with protocol 6.
 */
import { hashOf } from '../raft/hash.ts'
import { configurationOf, type RaftNode } from '../raft/node.ts'
import { isMember, isVoter } from '../raft/quorum.ts'
import type { Index, Snapshot } from '../raft/types.ts'
import { decodeLend, encodeBorrow, decodeBorrow, encodeLend, type Lend, type Voter, type Borrow } from '../wire/state-transfer.ts'
import type { HostContext } from './host-context.ts'
import { isLed } from './hosted-nodes.ts'
import type { Millis, TabId } from './ports.ts'
import type { Reports } from './peer-reports.ts'
import type { PeerTab } from './routes.ts'
import { LIMITS } from '../limits.ts'

type BorrowingHost = HostContext & { readonly reports: Reports }

/** A state that can only be shown. */
export interface Lent {
  readonly index: Index
  readonly from: TabId
  readonly bytes: Uint8Array
}

interface Loan {
  readonly from: TabId
  readonly isForDisplay: boolean
  askedAt: Millis
  /** The state that the pieces belong to. Null before the first piece. */
  of: Pick<Lend, 'index' | 'size' | 'hash'> | null
  pieces: readonly Uint8Array[]
  length: number
}

/** Tabs with this protocol lend what can be stored. */
const LENDS_COPIES = 7
/** If there is a leader, it sends the list within this time. */
const LED_WITHIN: Millis = 1_000
/** After this time without a piece, the lender is gone or has an older build. */
const PATIENCE: Millis = 2_000
/** A tab that did not answer, or sent something unreadable, is not asked again for this long. */
const SHUNNED: Millis = 10_000
/** The shortest pause before a newer state is asked for. Large states wait longer. */
const PAUSE: Millis = 500
const PAUSE_PER_BYTE = 1 / 1_000

export class StateFetcher {
  readonly #host: BorrowingHost
  readonly #take: (snapshot: Snapshot) => void
  #loan: Loan | null = null
  #lent: Lent | null = null
  #voters: readonly Voter[] = []
  /** Null before the first look. */
  #ledAt: Millis | null = null
  #restUntil: Millis = -Infinity
  readonly #shunned = new Map<TabId, Millis>()

  /** `take` is given each state that can be stored. */
  constructor(host: BorrowingHost, take: (snapshot: Snapshot) => void) {
    this.#host = host
    this.#take = take
  }

  /** The newest state that can only be shown. Null if there is none. */
  get lent(): Lent | null {
    return this.#lent
  }

  /** The voters in the newest configuration that the last lender knew. */
  get voters(): readonly Voter[] {
    return this.#voters
  }

  /** Call this repeatedly. */
  look(): void {
    const { main, options } = this.#host
    const now = options.clock.now()
    if (main === null || isLed(main) || isMember(configurationOf(main), main.id)) this.#ledAt = null
    this.#ledAt ??= now
    if (main === null || now - this.#ledAt < LED_WITHIN || (this.#loan !== null && now - this.#loan.askedAt < PATIENCE)) return
    if (this.#loan !== null) this.#refuse(this.#loan.from, 'no answer')
    const from = now < this.#restUntil ? null : this.#newest(main, now)
    if (from === null) return
    this.#loan = { from: from.tab, isForDisplay: !lendsCopies(from), askedAt: now, of: null, pieces: [], length: 0 }
    this.#ask(this.#loan, 0)
  }

  /** Handles a frame that brings a piece. */
  hear(tab: TabId, frame: Uint8Array): void {
    const read = decodeLend(frame)
    if (!read.ok) return this.#refuse(tab, read.error.type)
    return read.value.cluster === this.#host.cluster ? this.#received(tab, read.value) : this.#refuse(tab, 'another cluster')
  }

  /** The connected tab with the newest state. Null if none is newer than what this tab has. A state to be stored is preferred. */
  #newest(main: RaftNode, now: Millis): PeerTab | null {
    const { routes, reports, cluster } = this.#host
    // The first report is that of the main node, whose log the tab applies.
    const indexOf = ({ tab }: PeerTab): Index => reports.of(tab)[0]?.commitIndex ?? 0
    const lenders = routes.peers.filter(({ tab, hello }) => hello.cluster === cluster && now >= (this.#shunned.get(tab) ?? 0))
    const newest = (some: readonly PeerTab[], than: Index): PeerTab | null =>
      some.filter((one) => indexOf(one) > than).toSorted((a, b) => indexOf(b) - indexOf(a))[0] ?? null
    const copy = newest(lenders.filter(lendsCopies), main.commitIndex)
    return copy ?? (main.log.lastIndex > 0 ? null : newest(lenders, this.#lent?.index ?? 0))
  }

  #ask({ from, isForDisplay, of }: Loan, offset: number): void {
    const { cluster, traffic } = this.#host
    if (cluster !== null) traffic.send(from, encodeBorrow({ cluster, index: of?.index ?? 0, offset, isForDisplay }))
  }

  #received(tab: TabId, lend: Lend): void {
    const loan = this.#loan
    if (loan === null || loan.from !== tab) return this.#host.traffic.count('lent: not asked for')
    if (lend.offset === 0) [loan.of, loan.pieces, loan.length] = [lend, [], 0]
    const { of } = loan
    const isNext = of !== null && of.index === lend.index && of.size === lend.size && of.hash === lend.hash && loan.length === lend.offset
    if (!isNext || lend.bytes.length === 0) return this.#refuse(tab, 'out of order')
    loan.pieces = [...loan.pieces, lend.bytes]
    loan.length += lend.bytes.length
    loan.askedAt = this.#host.options.clock.now()
    return loan.length < lend.size ? this.#ask(loan, loan.length) : this.#whole(loan, lend)
  }

  #whole({ from, pieces, length }: Loan, { index, hash, voters, covered }: Lend): void {
    const bytes = new Uint8Array(length)
    let at = 0
    for (const piece of pieces) {
      bytes.set(piece, at)
      at += piece.length
    }
    if (hashOf(bytes) !== hash) return this.#refuse(from, 'hash')
    this.#voters = voters
    if (covered === null) this.#lent = { index, from, bytes }
    else this.#take({ index, ...covered, bytes, hash })
    this.#loan = null
    this.#restUntil = this.#host.options.clock.now() + PAUSE + length * PAUSE_PER_BYTE
  }

  #refuse(tab: TabId, why: string): void {
    const { traffic, options } = this.#host
    traffic.count(`lent: ${why}`)
    if (this.#loan?.from !== tab) return
    this.#loan = null
    this.#shunned.set(tab, options.clock.now() + SHUNNED)
  }
}

const lendsCopies = ({ hello }: PeerTab): boolean => hello.protocol.max >= LENDS_COPIES

// Lends what this tab has applied to tabs that have no leader (I9). `borrowing.ts` is the other side.

/** The most pieces that one tab gets in a second. */
const PIECES_MAX = 64
/** How long a state is kept after the last piece, so that all pieces are of the same state. */
const KEPT: Millis = 10_000

interface LentState extends Pick<Lend, 'index' | 'hash'> {
  readonly bytes: Uint8Array
  readonly covered: NonNullable<Lend['covered']>
}

export class StateSender {
  readonly #host: HostContext
  #state: LentState | null = null
  #forget: (() => void) | null = null
  #served = { since: -Infinity, pieces: new Map<TabId, number>() }

  constructor(host: HostContext) {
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
