/**
 * Decides when a tab switches to another cluster of its list: tracks which clusters have a leader, how long this tab
 * has been leaderless, and which tabs hold a copy of the list.
 */
import type { Host } from '../host/host.ts'
import type { Millis, TabId } from '../host/ports.ts'
import type { PeerTab } from '../host/routes.ts'
import { UNION_LEVEL } from '../limits.ts'
import type { ClusterId } from '../wire/envelope.ts'

/** A tab counts as leaderless after this long, which exceeds elections and short interruptions. */
export const LEADERLESS_MS: Millis = 10_000

interface TabPosition {
  readonly cluster: ClusterId | null
  /** How long this tab has been leaderless. 0 while it has a leader. */
  readonly leaderlessFor: Millis
  /** The log names the tab's node as a member, so waiting for a leader makes sense. */
  readonly isAdmitted: boolean
  /** The connected tabs are no majority, and a connected keeper has a leader in another cluster. */
  readonly hasKeeperMoved?: boolean
}

/**
 * The cluster to switch to, or null to stay. Among clusters with a leader the lowest id wins, so that all tabs move in
 * the same direction. A leaderless tab switches to any cluster that has a leader.
 */
export function chooseCluster(
  { cluster, leaderlessFor, isAdmitted, hasKeeperMoved }: TabPosition,
  withLeader: readonly ClusterId[],
): ClusterId | null {
  const least = withLeader.filter((other) => other !== cluster).toSorted()[0]
  if (least === undefined || cluster === null) return null
  if (leaderlessFor === 0) return least < cluster ? least : null
  return leaderlessFor >= LEADERLESS_MS || !isAdmitted || hasKeeperMoved === true ? least : null
}

/**
 * The connected tabs that have a leader whom this tab could follow. Joining another cluster begins with merging this
 * tab's copy into it, so a tab counts only once its replica has reached the level that merging needs.
 */
export function peersWithLeader(host: Host): readonly PeerTab[] {
  const isNew = !hasCopy(host)
  return host.routes.peers.filter(
    ({ hello: { led, cluster, level = 0 } }) =>
      led === true && (isNew || cluster === host.cluster || level >= UNION_LEVEL),
  )
}

/** The connected keepers whose storage is on a server and that are not leaving. */
export function peersWithKeeper({ routes }: Host): readonly PeerTab[] {
  return routes.peers.filter(({ hello }) => hello.device === 'server' && hello.seen === true && hello.screen !== true)
}

/** A leader must be reported for this long before it counts, because a new one may soon be replaced. */
const STEADY_MS: Millis = 1_000
/**
 * After a failed switch, how long to ignore the tabs that reported that leader. A leader may refuse this tab's peer
 * link, for example if its build is older.
 */
const IGNORE_MS: Millis = 600_000

interface Attempt {
  readonly at: Millis
  /** The tabs that reported the leader. */
  readonly tabs: ReadonlySet<TabId>
}

export class ClustersWithLeader {
  /** When each cluster was first reported to have a leader. */
  #since: ReadonlyMap<ClusterId, Millis> = new Map()
  readonly #failedAttempts = new Map<ClusterId, Attempt>()

  /**
   * `peers` are the tabs that report a leader. Returns the clusters that have had one for a while, except those that
   * this tab failed to join.
   */
  update(peers: readonly PeerTab[], now: Millis): readonly ClusterId[] {
    const reported = peers.flatMap(({ hello: { cluster }, tab }) =>
      cluster !== null && !this.#isIgnored(cluster, tab, now) ? [cluster] : [],
    )
    this.#since = new Map(reported.map((one) => [one, this.#since.get(one) ?? now]))
    return [...this.#since].filter(([, since]) => now - since >= STEADY_MS).map(([one]) => one)
  }

  /** True if this cluster's leader was first reported recently, so it may still contact this tab. */
  isFresh(cluster: ClusterId | null, now: Millis): boolean {
    const since = cluster === null ? undefined : this.#since.get(cluster)
    return since !== undefined && now - since < LEADERLESS_MS
  }

  /**
   * Records that this tab found no leader in `cluster`, and ignores the tabs that report one now. Later reports from
   * other tabs still count.
   */
  recordFailedSwitch(cluster: ClusterId, peers: readonly PeerTab[], at: Millis): void {
    const reporters = peers.filter(({ hello }) => hello.led === true && hello.cluster === cluster)
    this.#failedAttempts.set(cluster, { at, tabs: new Set(reporters.map(({ tab }) => tab)) })
  }

  #isIgnored(cluster: ClusterId, tab: TabId, now: Millis): boolean {
    const attempt = this.#failedAttempts.get(cluster)
    return attempt !== undefined && attempt.tabs.has(tab) && now - attempt.at < IGNORE_MS
  }
}

/**
 * The longest normal gap between two ticks, in idle mode. A longer gap means that the tab was frozen or the computer
 * slept, and the excess does not count as leaderless.
 */
const PAUSE_MS: Millis = 5_000

export class LeaderlessTimer {
  #lasts: Millis = 0
  #tickedAt: Millis = 0
  /** The value of `lasts` when the tab last tried to leave this cluster. */
  #attemptedAt: Millis = 0

  /** How long the tab has been leaderless. 0 while there is a leader. */
  get lasts(): Millis {
    return this.#lasts
  }

  /** True if it is time to look for a previous cluster to return to. */
  get isAttemptDue(): boolean {
    return this.#lasts - this.#attemptedAt >= LEADERLESS_MS
  }

  /** Call periodically. */
  tick(hasLeader: boolean, now: Millis): void {
    const passed = Math.min(now - this.#tickedAt, PAUSE_MS)
    this.#tickedAt = now
    this.#lasts = hasLeader ? 0 : this.#lasts === 0 ? 1 : this.#lasts + passed
    if (hasLeader) this.#attemptedAt = 0
  }

  /**
   * Delays only the next attempt. `lasts` must keep counting, or "Go on without it" would never be offered while a
   * majority is connected.
   */
  attempted(): void {
    this.#attemptedAt = this.#lasts
  }

  /** Restarts the count after a cluster switch. */
  reset(): void {
    this.#lasts = this.#attemptedAt = 0
  }
}

// Which tabs hold a copy of the list, according to their HELLOs and reports.

/** True if any hosted node has a log. The main node may be a new, empty one next to an adopted node. */
export function hasCopy({ hosted }: Host): boolean {
  return hosted.some(({ log }) => log.lastIndex > 0)
}

/** The leaderless tab with storage that has the longest log. */
export function holderOf(host: Host): TabId | null {
  return holdersIn(host).find(({ hello }) => hello.votes)?.tab ?? null
}

/**
 * For a tab with no log: another cluster in which it could fetch the list and seed a new cluster. Null if that is the
 * current cluster, or if there is none. Tabs of other clusters do not report their logs, so a level above 1 serves as
 * the sign that a tab has the list.
 */
export function clusterOfHolder(host: Host): ClusterId | null {
  if (hasCopy(host) || holdersIn(host).length > 0) return null
  const isHolder = ({ hello: { cluster, led: withLeader, level = 1 } }: PeerTab): boolean =>
    withLeader === false && level > 1 && cluster !== host.cluster
  return host.routes.peers.find(isHolder)?.hello.cluster ?? null
}

/** The leaderless tabs that have a log, longest first. */
function holdersIn({ routes, reports }: Host): readonly PeerTab[] {
  const lengthOf = ({ tab }: PeerTab): number => Math.max(0, ...reports.of(tab).map(({ logLength }) => logLength))
  const holders = routes.peers.filter((peer) => peer.hello.led === false && lengthOf(peer) > 0)
  return holders.toSorted((a, b) => lengthOf(b) - lengthOf(a))
}
