/** Decides which orphans a tab adopts, and when, from what is known about locks and logs (K1, K2). Does no I/O. */
import type { MachineId, NodeId, Millis } from '../host/ports.ts'
import { majorityOf, NO_CONFIGURATION } from '../raft/quorum.ts'
import type { Configuration } from '../raft/types.ts'
import { nodeLock } from './held-locks.ts'
import type { NodeRecord } from './ports.ts'
import type { Host } from '../host/host.ts'
import { configurationOf } from '../raft/node.ts'

/** Sorts orphans by preference: the one that this tab hosted before a reload, then by newest log. */
export function candidates(records: readonly NodeRecord[], rememberedNode: NodeId | null): readonly NodeRecord[] {
  const isRemembered = ({ node }: NodeRecord): number => (node === rememberedNode ? 1 : 0)
  return records.toSorted((a, b) => isRemembered(b) - isRemembered(a) || compareLogs(b, a))
}

/** Compares how up to date two logs are, as in §5.4.1. Used only to choose between stored nodes. */
export function compareLogs(
  a: { readonly lastTerm: number; readonly lastIndex: number },
  b: { readonly lastTerm: number; readonly lastIndex: number },
): number {
  return a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex
}

export interface AdoptionInput {
  readonly configuration: Configuration
  readonly hosted: readonly NodeId[]
  /** Voters that a connected tab hosts. */
  readonly linked: readonly NodeId[]
  /** The names of the locks that other documents of this machine hold. */
  readonly held: ReadonlySet<string>
  /** All nodes that are voters according to any log hosted here, committed or not. */
  readonly votersByAny: readonly NodeId[]
  /** All nodes that are members according to any log hosted here. A learner may have become a voter since. */
  readonly membersByAny: readonly NodeId[]
  /** The newest log hosted here. Null if there is none. */
  readonly newest: { readonly lastTerm: number; readonly lastIndex: number } | null
  /** There has been no leader for much longer than elections take. */
  readonly isUrgent: boolean
  /**
   * Whether a held lock counts as a running node. That ends after a while, because a frozen tab keeps its locks but
   * does not answer.
   */
  readonly trustsHeld: boolean
  /** The usable nodes of this machine. */
  readonly stored: readonly NodeRecord[]
}

/**
 * The stored voters with free locks that are needed for a majority. If this tab has no configuration yet, picks the
 * best free node, which knows more. After a long leaderless period, picks one more node per call: it may have missing
 * entries, and the configuration known here may be outdated.
 */
export function nodesToAdopt(input: AdoptionInput): readonly NodeId[] {
  const {
    configuration,
    votersByAny,
    membersByAny,
    hosted,
    linked,
    held: heldLocks,
    newest,
    isUrgent,
    trustsHeld,
    stored,
  } = input
  const voters = configuration.voters.map(({ node }) => node)
  const isReachable = (node: NodeId): boolean => hosted.includes(node) || linked.includes(node)
  const countsAsRunning = (node: NodeId): boolean => isReachable(node) || (trustsHeld && heldLocks.has(nodeLock(node)))
  const isFree = ({ node }: NodeRecord): boolean => !isReachable(node) && !heldLocks.has(nodeLock(node))
  const free = stored.filter(isFree).toSorted((a, b) => compareLogs(b, a))
  if (voters.length === 0) {
    // The registry's log position may date from the node's first start, so eventually try nodes that look empty too.
    const best = free.find(({ lastIndex }) => lastIndex > 0) ?? (trustsHeld ? undefined : free[0])
    return best === undefined ? [] : [best.node]
  }
  const missingVotes = majorityOf(voters.length) - voters.filter(countsAsRunning).length
  const freeVoters = free.filter(({ node }) => voters.includes(node))
  if (isUrgent) {
    const best =
      free.find(({ node }) => votersByAny.includes(node)) ??
      free.find((record) => newest === null || compareLogs(record, newest) > 0) ??
      // The registry's log position may be stale, so also try any member.
      free.find(({ node }) => membersByAny.includes(node)) ??
      // After many attempts, take any node: it may have become a voter since. If it is not needed, it is released
      // again.
      (trustsHeld ? undefined : free[0])
    return best === undefined ? [] : [best.node]
  }
  return missingVotes <= 0 || freeVoters.length < missingVotes
    ? []
    : freeVoters.slice(0, missingVotes).map(({ node }) => node)
}

/** True if all voters belong to this machine. No other machine can help then, so waiting for a leader is pointless. */
export function isAllHere({ voters }: Configuration, machine: MachineId): boolean {
  return voters.length > 0 && voters.every((voter) => voter.machine === machine)
}

// When to search for orphans: after some time without a majority, or without a leader for much longer than elections
// take (K2).

/**
 * How long a tab waits for a majority before it adopts orphans: less just after the page opened, and longer while other
 * tabs may still admit it.
 */
const DELAYS = { allHere: 250, justOpened: 500, normal: 1_000, justOpenedFor: 2_000, newcomer: 5_000 } as const
/**
 * Longer than elections take. A majority that stays leaderless this long belongs to an old configuration, or its logs
 * cannot win.
 */
const LEADERLESS_MS = 3_000
/** After this many attempts, a tab that holds a lock but is not connected counts as frozen. */
const FROZEN_AFTER_ATTEMPTS = 8

/** `age`: the time since the page was opened. */
export function adoptionDelay({ main, options, routes }: Host, age: Millis): Millis {
  const configuration = main === null ? NO_CONFIGURATION : configurationOf(main)
  if (isAllHere(configuration, options.machine)) return DELAYS.allHere
  if (configuration.voters.length === 0 && routes.peers.some(({ hello }) => hello.hosted.length > 0)) {
    return DELAYS.newcomer
  }
  return age < DELAYS.justOpenedFor ? DELAYS.justOpened : DELAYS.normal
}

export class AdoptionTimer {
  #leaderlessSince: Millis | null = null
  #waitingSince: Millis | null = null
  #attempts = 0
  #isUrgent = false

  /** True after a long leaderless period. Every stored voter is then needed, even if there seems to be a majority. */
  get isUrgent(): boolean {
    return this.#isUrgent
  }

  get trustsHeld(): boolean {
    return this.#attempts < FROZEN_AFTER_ATTEMPTS
  }

  /**
   * Call periodically. True if it is time to search for orphans. `sinceTabClosed`: the time since a tab closed,
   * which may be reloading.
   */
  isDue(
    now: Millis,
    status: { readonly majority: boolean; readonly leader: NodeId | null },
    delay: Millis,
    sinceTabClosed: Millis,
  ): boolean {
    this.#leaderlessSince = status.leader === null ? (this.#leaderlessSince ?? now) : null
    this.#isUrgent = this.#leaderlessSince !== null && now - this.#leaderlessSince >= LEADERLESS_MS
    this.#waitingSince = status.majority && !this.#isUrgent ? null : (this.#waitingSince ?? now)
    if (this.#waitingSince === null) this.#attempts = 0
    if (this.#waitingSince === null || Math.min(now - this.#waitingSince, sinceTabClosed) < delay) return false
    this.#waitingSince = now
    this.#attempts++
    return true
  }
}
