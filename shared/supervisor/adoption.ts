/** Decides which nodes to host, from what is known of locks and logs (K1, K2). Pure. */
import type { MachineId, NodeId, Millis } from '../host/ports.ts'
import { majorityOf, NO_CONFIGURATION } from '../raft/quorum.ts'
import type { Configuration } from '../raft/types.ts'
import { nodeLock } from './held-locks.ts'
import type { NodeRecord } from './ports.ts'
import type { Host } from '../host/host.ts'
import { configurationOf } from '../raft/node.ts'

/** The orphans that are worth trying, the best first: the one that this tab hosted before a reload, then those with the newest log. */
export function candidates(records: readonly NodeRecord[], remembered: NodeId | null): readonly NodeRecord[] {
  const isRemembered = ({ node }: NodeRecord): number => (node === remembered ? 1 : 0)
  return records.toSorted((a, b) => isRemembered(b) - isRemembered(a) || compareLogs(b, a))
}

/** Which log is newer, as in 5.4.1. Only used to choose between copies. */
export function compareLogs(
  a: { readonly lastTerm: number; readonly lastIndex: number },
  b: { readonly lastTerm: number; readonly lastIndex: number },
): number {
  return a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex
}

export interface AdoptionScene {
  readonly configuration: Configuration
  readonly hosted: readonly NodeId[]
  /** Voters that can be reached over a link. */
  readonly linked: readonly NodeId[]
  /** The names of the locks that other documents of this machine hold. */
  readonly held: ReadonlySet<string>
  /** All nodes that are voters according to any log hosted here, committed or not. */
  readonly votersByAny: readonly NodeId[]
  /** The same for members. A learner may have become a voter since. */
  readonly membersByAny: readonly NodeId[]
  /** The newest log hosted here. Null if there is none. */
  readonly newest: { readonly lastTerm: number; readonly lastIndex: number } | null
  /** There has been no leader for much longer than elections take. */
  readonly isUrgent: boolean
  /** Whether a held lock counts as a running node. Not for ever, because a frozen tab keeps its locks but does not answer. */
  readonly trustsHeld: boolean
  /** The usable nodes of this machine. */
  readonly stored: readonly NodeRecord[]
}

/**
 * The voters stored here whose locks are free and that are needed for a majority. If this tab knows no configuration yet, any stored node
 * with a free lock knows more. If there has been no leader for long, one more node is added each time: it may have entries that are
 * missing, and the configuration known here may be an old one.
 */
export function nodesToAdopt(scene: AdoptionScene): readonly NodeId[] {
  const { configuration, votersByAny, membersByAny, hosted, linked, held, newest, isUrgent, trustsHeld, stored } = scene
  const voters = configuration.voters.map(({ node }) => node)
  const isHere = (node: NodeId): boolean => hosted.includes(node) || linked.includes(node)
  const isProvided = (node: NodeId): boolean => isHere(node) || (trustsHeld && held.has(nodeLock(node)))
  const isFree = ({ node }: NodeRecord): boolean => !isHere(node) && !held.has(nodeLock(node))
  const free = stored.filter(isFree).toSorted((a, b) => compareLogs(b, a))
  if (voters.length === 0) {
    // The remembered position in the log may be from the node's first start.
    const best = free.find(({ lastIndex }) => lastIndex > 0) ?? (trustsHeld ? undefined : free[0])
    return best === undefined ? [] : [best.node]
  }
  const missing = majorityOf(voters.length) - voters.filter(isProvided).length
  const useful = free.filter(({ node }) => voters.includes(node))
  if (isUrgent) {
    const best =
      free.find(({ node }) => votersByAny.includes(node)) ??
      free.find((record) => newest === null || compareLogs(record, newest) > 0) ??
      // The remembered position in its log may be old.
      free.find(({ node }) => membersByAny.includes(node)) ??
      // After many attempts, take any node: it may have become a voter since. If it is not needed, it is released again.
      (trustsHeld ? undefined : free[0])
    return best === undefined ? [] : [best.node]
  }
  return missing <= 0 || useful.length < missing ? [] : useful.slice(0, missing).map(({ node }) => node)
}

/** Then no other machine can help, and waiting for a leader makes no sense. */
export function isAllHere({ voters }: Configuration, machine: MachineId): boolean {
  return voters.length > 0 && voters.every((voter) => voter.machine === machine)
}

// Decides when a tab looks for orphans: if it has had no majority for some time, or no leader for much longer than elections take (K2).

/**
 * How long a tab waits for a majority before it opens orphans of this machine: less while the page is new, longer while others may still
 * admit it.
 */
const PATIENCE = { allHere: 250, young: 500, living: 1_000, youth: 2_000, newcomer: 5_000 } as const
/** Longer than elections take. A majority without a leader for so long belongs to an old configuration, or its logs cannot win. */
const LEADERLESS_MS = 3_000
/** After this many attempts, a tab that holds a lock but has no link counts as frozen. */
const FROZEN_AFTER = 8

/** `age`: the time since the page was opened. */
export function patienceOf({ main, options, routes }: Host, age: Millis): Millis {
  const inForce = main === null ? NO_CONFIGURATION : configurationOf(main)
  if (isAllHere(inForce, options.machine)) return PATIENCE.allHere
  if (inForce.voters.length === 0 && routes.peers.some(({ hello }) => hello.hosted.length > 0)) return PATIENCE.newcomer
  return age < PATIENCE.youth ? PATIENCE.young : PATIENCE.living
}

export class AdoptionTimer {
  #leaderlessSince: Millis | null = null
  #since: Millis | null = null
  #looks = 0
  #isUrgent = false

  /** There has been no leader for long. Every voter stored here is needed, even if there seems to be a majority. */
  get isUrgent(): boolean {
    return this.#isUrgent
  }

  get trustsHeld(): boolean {
    return this.#looks < FROZEN_AFTER
  }

  /** True if it is time to look. Called repeatedly. `quiet`: how long ago a tab closed that may be reloading. */
  isDue(now: Millis, has: { readonly majority: boolean; readonly leader: NodeId | null }, patience: Millis, quiet: Millis): boolean {
    this.#leaderlessSince = has.leader === null ? (this.#leaderlessSince ?? now) : null
    this.#isUrgent = this.#leaderlessSince !== null && now - this.#leaderlessSince >= LEADERLESS_MS
    this.#since = has.majority && !this.#isUrgent ? null : (this.#since ?? now)
    if (this.#since === null) this.#looks = 0
    if (this.#since === null || Math.min(now - this.#since, quiet) < patience) return false
    this.#since = now
    this.#looks++
    return true
  }
}
