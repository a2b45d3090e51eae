/** What a leader knows of its members, and which changes among them could be committed. */
import { isInEveryMajority } from '../raft/membership.ts'
import { configurationIndex, configurationOf, isChangeInFlight } from '../raft/node.ts'
import type { Progress, RaftNode } from '../raft/node.ts'
import { silentAfter } from '../raft/adaptive-timeout.ts'
import { isVoter, majorityOf } from '../raft/quorum.ts'
import type { Configuration, Index, Member, Millis, NodeId } from '../raft/types.ts'

export interface TabSeen {
  /** The tab's main node. Only this one asks to become a member. */
  readonly main: Member
  readonly hosted: readonly NodeId[]
  /** Since when it has been hosting the same nodes. */
  readonly since: Millis
  /** When it last said something of itself. */
  readonly saidAt?: Millis
  /** The tab reports that its timers are late. */
  readonly late: boolean
  /** The tab is visible to somebody. Undefined if its build does not say. */
  readonly seen?: boolean | undefined
  /** Somebody used the tab within the last seconds. */
  readonly isUsed?: boolean
  /** It is a keeper that goes on. Before it stops, it says that it is not seen. */
  readonly isKeeper?: boolean
  /** It is the keeper of a list, and about to leave (A18). */
  readonly isLeaving?: boolean
}

export interface Surroundings {
  readonly now: Millis
  /** This tab, and every tab with a link that is up. */
  readonly tabs: readonly TabSeen[]
  /** Nodes that said farewell, and when. */
  readonly farewells: ReadonlyMap<NodeId, Millis>
  readonly votersMax: number
  readonly membersMax: number
  /** The level of the state machine. */
  readonly level: number
  /** The node whose client sent the last command. Null or undefined if there was none. */
  readonly editedBy?: NodeId | null
  /** The leader cannot store anything, for lack of room or of a database. */
  readonly cannotStore?: boolean
}

export type Advice =
  | { readonly type: 'change'; readonly at: Index; readonly configuration: Configuration }
  | { readonly type: 'transfer'; readonly to: NodeId }

export const AUTOPILOT = {
  fresh: 1_000,
  /** A learner must have been up for this long before it votes. */
  up: 1_000,
  /** A node that said farewell may only be reloading, so it is removed after this time. */
  reload: 5_000,
  /** After this silence a voter is replaced, or removed if that helps. */
  silent: 10_000,
  /** After this silence a voter is removed even if nobody can replace it. */
  silentAlone: 300_000,
  silentLearner: 60_000,
} as const

export interface ClusterNow extends Surroundings {
  readonly node: RaftNode
  readonly progress: ReadonlyMap<NodeId, Progress>
  readonly asksSince: Millis
  readonly inForce: Configuration
  /** A change is in flight that may never be committed unless a voter is removed. Nothing else can be done before that. */
  readonly isHeldUp: boolean
  /** Voters and possible voters are on more than one machine. */
  readonly isShared: boolean
}

/** Null if this node does not lead or may not change anything now. */
export function sceneOf(node: RaftNode, around: Surroundings): ClusterNow | null {
  const { role } = node
  const isHeldUp = isChangeInFlight(node)
  if (role.name !== 'leader' || role.transfer !== null || (isHeldUp && !isInEveryMajority(node))) return null
  if (node.log.termAt(node.commitIndex) !== node.currentTerm) return null
  const { progress, asksSince } = role
  const inForce = configurationOf(node)
  const scene = { ...around, node, progress, asksSince, inForce, isHeldUp, isShared: false }
  const ready = inForce.learners.filter((learner) => couldVote(scene, learner))
  return { ...scene, isShared: new Set([...inForce.voters, ...ready].map(({ machine }) => machine)).size > 1 }
}

/**
 * True if it could vote: a new enough build, everything committed stored within the last second, up for a second, and no other voter in
 * its tab.
 */
export function couldVote(scene: ClusterNow, learner: Member): boolean {
  const { inForce, node, progress, now, tabs } = scene
  const known = progress.get(learner.node)
  const tab = tabs.find(({ main }) => main.node === learner.node)
  const isAlone = tab !== undefined && !tab.hosted.some((id) => isVoter(inForce, id))
  if (tab?.isLeaving === true) return false
  const isProven = known !== undefined && known.matchIndex >= node.commitIndex && isLive(scene, learner.node)
  // A node that cannot apply the current level must not become leader.
  const isFit = learner.levels.max >= scene.level
  return learner.votes && isFit && isAlone && isProven && now - known.since >= AUTOPILOT.up
}

/**
 * Returns the change if it could be committed (A10): a majority of the new voters, not counting the node in question, answered a message
 * sent after the reason was known. An added node counts itself if the majority stays the same size, or if it is the second voter.
 */
export function changeTo(scene: ClusterNow, next: Configuration, about: NodeId, reasonKnownAt: Millis): Advice | null {
  const { inForce, node } = scene
  if (scene.isHeldUp && next.voters.length >= inForce.voters.length) return null
  const hasAnswered = (voter: NodeId): boolean => {
    const known = scene.progress.get(voter)
    return known !== undefined && known.ackedSentAt > Math.max(reasonKnownAt, freshFrom(scene, known)) && !hasLeft(scene, voter)
  }
  const [before, needed] = [majorityOf(inForce.voters.length), majorityOf(next.voters.length)]
  const countsAbout = needed === before || next.voters.length === 2
  const answered = next.voters.filter(({ node: voter }) => (voter !== about || countsAbout) && (voter === node.id || hasAnswered(voter)))
  if (answered.length < needed) return null
  return { type: 'change', at: configurationIndex(node), configuration: next }
}

export function isSilent(scene: ClusterNow, { node: member }: Member): boolean {
  return scene.now - lastHeard(scene, member) >= AUTOPILOT.silent
}

/** When a member was last heard. Members that were not asked yet do not count as silent, and neither does the leader itself. */
export function lastHeard({ progress, now, asksSince }: ClusterNow, member: NodeId): Millis {
  const known = progress.get(member)
  return known === undefined ? now : Math.max(known.ackedSentAt, known.since, asksSince)
}

export function isLive(scene: ClusterNow, member: NodeId): boolean {
  if (member === scene.node.id) return true
  const known = scene.progress.get(member)
  return known !== undefined && known.ackedSentAt > freshFrom(scene, known) && !hasLeft(scene, member)
}

/** Older answers do not show that a member is still there. */
const freshFrom = (scene: ClusterNow, known: Progress): Millis => scene.now - freshFor(scene, known)

/** On a slow network an answer may take longer than a second. */
const freshFor = ({ node }: ClusterNow, known: Progress): Millis => Math.max(AUTOPILOT.fresh, silentAfter(node, known))

/** When it became known that a member does not answer. -Infinity if it does. */
export function missedSince(scene: ClusterNow, member: NodeId): Millis {
  const known = scene.progress.get(member)
  return known === undefined || isLive(scene, member) ? -Infinity : known.ackedSentAt + freshFor(scene, known)
}

/** It said farewell and has not answered any later message. */
export function hasLeft({ farewells, progress, node }: ClusterNow, member: NodeId): boolean {
  const heardAt = farewells.get(member)
  return heardAt !== undefined && member !== node.id && (progress.get(member)?.ackedSentAt ?? -Infinity) <= heardAt
}

/** The tab that hosts a node. */
export function tabOf({ tabs }: ClusterNow, member: NodeId): TabSeen | undefined {
  return tabs.find(({ hosted }) => hosted.includes(member))
}

export function isLeaving(scene: ClusterNow, member: NodeId): boolean {
  return tabOf(scene, member)?.isLeaving === true
}

export function isKeeper(scene: ClusterNow, member: NodeId): boolean {
  return tabOf(scene, member)?.isKeeper === true
}
