/** The leader's view of its members' health, and the check that a membership change could be committed. */
import { isInEveryMajority } from '../raft/membership.ts'
import { configurationIndex, configurationOf, isChangeInFlight } from '../raft/node.ts'
import type { Progress, RaftNode } from '../raft/node.ts'
import { silentAfter } from '../raft/adaptive-timeout.ts'
import { isVoter, majorityOf } from '../raft/quorum.ts'
import type { Configuration, Index, Member, Millis, NodeId } from '../raft/types.ts'
import { reaches } from '../replica/levels.ts'

export interface TabReport {
  /** The tab's main node. Only this one asks to become a member. */
  readonly main: Member
  readonly hosted: readonly NodeId[]
  /** Since when the tab has hosted this set of nodes. */
  readonly since: Millis
  /** When the tab last reported its own state. */
  readonly saidAt?: Millis
  /** The tab reports that its timers are late. */
  readonly late: boolean
  /** The tab is visible. Undefined if its build does not report visibility. */
  readonly seen?: boolean | undefined
  /** When the tab first reported its current visibility. Unlike `saidAt`, other changes do not renew it. */
  readonly seenSince?: Millis
  /** The user interacted with the tab in the last few seconds. */
  readonly isUsed?: boolean
  /** The tab is a keeper that is staying. Before it stops, a keeper reports itself as not visible. */
  readonly isKeeper?: boolean
  /**
   * The tab is a screen: a page that keeps its room (O22). `isKeeper` is false while it defers to a keeper on a server.
   */
  readonly isScreen?: boolean
  /** The tab is a list's keeper that is about to leave (A18). */
  readonly isLeaving?: boolean
}

export interface AutopilotContext {
  readonly now: Millis
  /** This tab, and every tab with a link that is up. */
  readonly tabs: readonly TabReport[]
  /** The nodes that sent a farewell, and when it arrived. */
  readonly farewells: ReadonlyMap<NodeId, Millis>
  readonly votersMax: number
  readonly membersMax: number
  /** The leader is a keeper that shares its vote only to hand it over (K45). */
  readonly votesAlone?: boolean | undefined
  /** See `ClusterPolicy`. */
  readonly raisesLevelAtOnce?: boolean
  /** The level of the state machine. */
  readonly level: number
  /** The node whose client sent the last command. Null or undefined if there was none. */
  readonly editedBy?: NodeId | null
  /** The leader cannot persist anything: it is out of quota or has no database. */
  readonly cannotStore?: boolean
}

export type AutopilotAction =
  | { readonly type: 'change'; readonly at: Index; readonly configuration: Configuration }
  | { readonly type: 'transfer'; readonly to: NodeId }

export const AUTOPILOT = {
  fresh: 1_000,
  /** A learner must have been up for this long before it votes, unless it is the first on another machine (A19). */
  up: 1_000,
  /** A node that said farewell may only be reloading, so it is removed after this time. */
  reload: 5_000,
  /** After this much silence a voter is replaced, or removed if that improves availability. */
  silent: 10_000,
  /** After this much silence a voter is removed even without a replacement. */
  silentAlone: 300_000,
  silentLearner: 60_000,
} as const

export interface LeaderClusterStatus extends AutopilotContext {
  readonly node: RaftNode
  readonly progress: ReadonlyMap<NodeId, Progress>
  readonly asksSince: Millis
  readonly inForce: Configuration
  /**
   * An uncommitted configuration change may never commit unless a voter is removed. No other action is allowed until
   * then.
   */
  readonly isHeldUp: boolean
  /** Voters and possible voters are on more than one machine. */
  readonly isShared: boolean
}

/**
 * Gathers the inputs of the autopilot's decisions. Null if this node is not the leader or may not change the
 * configuration now.
 */
export function clusterStatus(node: RaftNode, context: AutopilotContext): LeaderClusterStatus | null {
  const { role } = node
  const isHeldUp = isChangeInFlight(node)
  if (role.name !== 'leader' || role.transfer !== null || (isHeldUp && !isInEveryMajority(node))) return null
  if (node.log.termAt(node.commitIndex) !== node.currentTerm) return null
  const { progress, asksSince } = role
  const inForce = configurationOf(node)
  const cluster = { ...context, node, progress, asksSince, inForce, isHeldUp, isShared: false }
  const ready = inForce.learners.filter((learner) => couldVote(cluster, learner))
  return { ...cluster, isShared: new Set([...inForce.voters, ...ready].map(({ machine }) => machine)).size > 1 }
}

/**
 * True if the learner could be promoted: its build is recent enough, it holds every committed entry, it replied within
 * the last second, it has been up for long enough, and its tab has no other voter. While all voters are on its
 * machine, a main node may also replace a voter that its tab has adopted (A9).
 */
export function couldVote(cluster: LeaderClusterStatus, learner: Member): boolean {
  const { inForce, node, progress, now, tabs } = cluster
  const peer = progress.get(learner.node)
  const tab = tabs.find(({ main }) => main.node === learner.node)
  const mayReplaceAdopted = inForce.voters.every(({ machine }) => machine === learner.machine)
  const needsVote = tab !== undefined && (mayReplaceAdopted || !tab.hosted.some((id) => isVoter(inForce, id)))
  if (tab?.isLeaving === true) return false
  const isCaughtUp = peer !== undefined && peer.matchIndex >= node.commitIndex && isLive(cluster, learner.node)
  // A node that cannot apply the current level must not become leader.
  const supportsLevel = reaches(learner.levels, cluster.level)
  return learner.votes && supportsLevel && needsVote && isCaughtUp && now >= promotableFrom(cluster, learner)
}

/**
 * When the learner has been up for long enough. There is no delay while all voters are on one other machine (A19),
 * because a closing tab can hand over only to a voter. A keeper needs no such exception: it waits for its successor
 * before it stops (A18).
 */
export function promotableFrom(cluster: LeaderClusterStatus, learner: Member): Millis {
  const { inForce, node, progress } = cluster
  const isOnlyOtherMachine = inForce.voters.every(
    ({ machine }) => machine !== learner.machine && machine === inForce.voters[0]!.machine,
  )
  return isOnlyOtherMachine && !isKeeper(cluster, node.id)
    ? -Infinity
    : progress.get(learner.node)!.since + AUTOPILOT.up
}

/**
 * Returns the change if it could be committed (A10): a majority of the new voters, excluding the node `about`, replied
 * to a message sent after `reasonKnownAt`. An added node does count if the majority size is unchanged or if it is the
 * second voter.
 */
export function committableChange(
  cluster: LeaderClusterStatus,
  next: Configuration,
  about: NodeId,
  reasonKnownAt: Millis,
): AutopilotAction | null {
  const { inForce, node } = cluster
  if (cluster.isHeldUp && next.voters.length >= inForce.voters.length) return null
  const hasAnswered = (voter: NodeId): boolean => {
    const peer = cluster.progress.get(voter)
    return (
      peer !== undefined &&
      peer.ackedSentAt > Math.max(reasonKnownAt, freshFrom(cluster, peer)) &&
      !hasLeft(cluster, voter)
    )
  }
  const [before, needed] = [majorityOf(inForce.voters.length), majorityOf(next.voters.length)]
  const countsAbout = needed === before || next.voters.length === 2
  const answered = next.voters.filter(
    ({ node: voter }) => (voter !== about || countsAbout) && (voter === node.id || hasAnswered(voter)),
  )
  if (answered.length < needed) return null
  return { type: 'change', at: configurationIndex(node), configuration: next }
}

export function isSilent(cluster: LeaderClusterStatus, { node: member }: Member): boolean {
  return cluster.now - lastContact(cluster, member) >= AUTOPILOT.silent
}

/**
 * The start of a member's silence. Time before the leader began contacting the member does not count, and the leader
 * itself is never silent.
 */
export function lastContact({ progress, now, asksSince }: LeaderClusterStatus, member: NodeId): Millis {
  const peer = progress.get(member)
  return peer === undefined ? now : Math.max(peer.ackedSentAt, peer.since, asksSince)
}

export function isLive(cluster: LeaderClusterStatus, member: NodeId): boolean {
  if (member === cluster.node.id) return true
  const peer = cluster.progress.get(member)
  return peer !== undefined && peer.ackedSentAt > freshFrom(cluster, peer) && !hasLeft(cluster, member)
}

/** Replies to messages sent before this time do not prove that the member is alive. */
const freshFrom = (cluster: LeaderClusterStatus, peer: Progress): Millis => cluster.now - freshFor(cluster, peer)

/** On a slow network an answer may take longer than a second. */
const freshFor = ({ node }: LeaderClusterStatus, peer: Progress): Millis =>
  Math.max(AUTOPILOT.fresh, silentAfter(node, peer))

/** When the member stopped counting as live, or -Infinity if it still is. */
export function unresponsiveSince(cluster: LeaderClusterStatus, member: NodeId): Millis {
  const peer = cluster.progress.get(member)
  return peer === undefined || isLive(cluster, member) ? -Infinity : peer.ackedSentAt + freshFor(cluster, peer)
}

/** True if the member sent a farewell and has not replied to any later message. */
export function hasLeft({ farewells, progress, node }: LeaderClusterStatus, member: NodeId): boolean {
  const farewellAt = farewells.get(member)
  return (
    farewellAt !== undefined && member !== node.id && (progress.get(member)?.ackedSentAt ?? -Infinity) <= farewellAt
  )
}

/** The tab that hosts a node. */
export function tabOf({ tabs }: LeaderClusterStatus, member: NodeId): TabReport | undefined {
  return tabs.find(({ hosted }) => hosted.includes(member))
}

export function isLeaving(cluster: LeaderClusterStatus, member: NodeId): boolean {
  return tabOf(cluster, member)?.isLeaving === true
}

export function isKeeper(cluster: LeaderClusterStatus, member: NodeId): boolean {
  return tabOf(cluster, member)?.isKeeper === true
}
