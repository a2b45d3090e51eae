/** Which clusters of the list have a leader, for how long this tab has had none, and to which cluster it moves because of that. */
import type { Host } from '../host/host.ts'
import type { Millis, TabId } from '../host/ports.ts'
import type { PeerTab } from '../host/routes.ts'
import { UNION_LEVEL } from '../limits.ts'
import type { ClusterId } from '../wire/envelope.ts'

/** Longer than elections and short interruptions take. */
export const UNLED_MS: Millis = 10_000

interface Standing {
  readonly cluster: ClusterId | null
  /** For how long no leader has been known here. 0 while there is one. */
  readonly unledFor: Millis
  /** The log names the tab's node as a member, so waiting for a leader makes sense. */
  readonly isAdmitted: boolean
}

/**
 * The cluster to which this tab should move. Null: stay. Of clusters with a leader, the one with the least id remains, so that all tabs
 * move in the same direction. A tab without a leader moves to any cluster that has one.
 */
export function whereTo({ cluster, unledFor, isAdmitted }: Standing, led: readonly ClusterId[]): ClusterId | null {
  const least = led.filter((other) => other !== cluster).toSorted()[0]
  if (least === undefined || cluster === null) return null
  if (unledFor === 0) return least < cluster ? least : null
  return unledFor >= UNLED_MS || !isAdmitted ? least : null
}

/**
 * The connected tabs that have a leader who can agree on the edits of this one, too. In another cluster, what this tab has must be added
 * first. A tab of an older build may keep that cluster below the level that this needs.
 */
export function ledPeers(host: Host): readonly PeerTab[] {
  const isNew = !hasCopy(host)
  return host.routes.peers.filter(
    ({ hello: { led, cluster, level = 0 } }) => led === true && (isNew || cluster === host.cluster || level >= UNION_LEVEL),
  )
}

/** A leader that was just seen may be about to be replaced. */
const STEADY_MS: Millis = 1_000
/** A leader may refuse the link to this tab, for example one of an older build. How long to ignore those who report it. */
const IN_VAIN_MS: Millis = 600_000

interface Attempt {
  readonly at: Millis
  /** Who reported the leader. */
  readonly tabs: ReadonlySet<TabId>
}

export class ClustersWithLeader {
  /** Since when each has been reported. */
  #since: ReadonlyMap<ClusterId, Millis> = new Map()
  readonly #inVain = new Map<ClusterId, Attempt>()

  /** `peers` have a leader. Returns the clusters that have had one for a while, except those that this tab could not join. */
  look(peers: readonly PeerTab[], now: Millis): readonly ClusterId[] {
    const reported = peers.flatMap(({ hello: { cluster }, tab }) =>
      cluster !== null && !this.#isIgnored(cluster, tab, now) ? [cluster] : [],
    )
    this.#since = new Map(reported.map((one) => [one, this.#since.get(one) ?? now]))
    return [...this.#since].filter(([, since]) => now - since >= STEADY_MS).map(([one]) => one)
  }

  /** A leader of this cluster was reported only just now, so this tab may still hear from it. */
  isFresh(cluster: ClusterId | null, now: Millis): boolean {
    const since = cluster === null ? undefined : this.#since.get(cluster)
    return since !== undefined && now - since < UNLED_MS
  }

  /** This tab found no leader there, though some of these tabs report one. Those that do not are believed when they do. */
  leftInVain(cluster: ClusterId, peers: readonly PeerTab[], at: Millis): void {
    const reporters = peers.filter(({ hello }) => hello.led === true && hello.cluster === cluster)
    this.#inVain.set(cluster, { at, tabs: new Set(reporters.map(({ tab }) => tab)) })
  }

  #isIgnored(cluster: ClusterId, tab: TabId, now: Millis): boolean {
    const attempt = this.#inVain.get(cluster)
    return attempt !== undefined && attempt.tabs.has(tab) && now - attempt.at < IN_VAIN_MS
  }
}

/** The longest pause between two looks, at rest. After a longer one, the tab was frozen or the computer slept, and could hear nobody. */
const PAUSE_MS: Millis = 5_000

export class LeaderlessTimer {
  #lasts: Millis = 0
  #lookedAt: Millis = 0
  /** The value of `lasts` when the tab last tried to leave this cluster. */
  #attemptedAt: Millis = 0

  /** 0 while there is a leader. */
  get lasts(): Millis {
    return this.#lasts
  }

  /** True if it is time to look for a cluster to go back to. */
  get isAttemptDue(): boolean {
    return this.#lasts - this.#attemptedAt >= UNLED_MS
  }

  /** Call repeatedly. */
  look(isLed: boolean, now: Millis): void {
    const passed = Math.min(now - this.#lookedAt, PAUSE_MS)
    this.#lookedAt = now
    this.#lasts = isLed ? 0 : this.#lasts === 0 ? 1 : this.#lasts + passed
    if (isLed) this.#attemptedAt = 0
  }

  /** Delays only the next attempt. `lasts` must go on, or "Go on without it" would never be offered beside a connected majority. */
  attempted(): void {
    this.#attemptedAt = this.#lasts
  }

  /** Counts from the beginning, because the tab is in another cluster. */
  begin(): void {
    this.#lasts = this.#attemptedAt = 0
  }
}

// Who has a copy of the list, by what the connected tabs say.

/** The main node may be a newcomer beside one that this tab adopted. */
export function hasCopy({ hosted }: Host): boolean {
  return hosted.some(({ log }) => log.lastIndex > 0)
}

/**
 * True if a new cluster can begin with what this tab has: its copy, or what was lent to it. A guest cannot begin one, so its copy must not
 * end with its page.
 */
export function canBegin(host: Host): boolean {
  return hasCopy(host) || (host.borrowing.lent !== null && holderOf(host) === null)
}

/** The tab without a leader that has the most of the list and can store it. */
export function holderOf(host: Host): TabId | null {
  return holdersIn(host).find(({ hello }) => hello.votes)?.tab ?? null
}

/**
 * Where a tab that has nothing can see the list, and begin a new cluster with what it is lent. Null: here, or nowhere. Tabs of other
 * clusters report no log, but a list is above level 1 as soon as all its tabs can be.
 */
export function clusterOfHolder(host: Host): ClusterId | null {
  if (hasCopy(host) || holdersIn(host).length > 0) return null
  const isHolder = ({ hello: { cluster, led, level = 1 } }: PeerTab): boolean => led === false && level > 1 && cluster !== host.cluster
  return host.routes.peers.find(isHolder)?.hello.cluster ?? null
}

/** The tabs without a leader that have a copy, the longest log first. */
function holdersIn({ routes, reports }: Host): readonly PeerTab[] {
  const lengthOf = ({ tab }: PeerTab): number => Math.max(0, ...reports.of(tab).map(({ logLength }) => logLength))
  const holders = routes.peers.filter((peer) => peer.hello.led === false && lengthOf(peer) > 0)
  return holders.toSorted((a, b) => lengthOf(b) - lengthOf(a))
}
