/**
 * Decides which members vote: one node per machine, up to five, or one per tab if there is only one machine. The rest
 * are learners.
 */
import type { RaftNode } from '../raft/node.ts'
import { isMember, isVoter, majorityOf, membersOf, without } from '../raft/quorum.ts'
import type { Configuration, MachineId, Member, Millis, NodeId } from '../raft/types.ts'
import { LIMITS } from '../limits.ts'
import { assignVoterPairs, isAlwaysOn } from './keeper-voters.ts'
import {
  AUTOPILOT,
  committableChange,
  couldVote,
  hasLeft,
  isKeeper,
  isLeaving,
  isLive,
  isSilent,
  lastContact,
  promotableFrom,
  clusterStatus,
  tabOf,
} from './member-health.ts'
import type { AutopilotAction, LeaderClusterStatus, AutopilotContext, TabReport } from './member-health.ts'
import { baseLevel, reaches } from '../replica/levels.ts'

const BUSY_ROUND_TRIP: Millis = 500

/**
 * The leader's next membership action, in the priority order of A11, or null. Demoting a leader whose storage fails
 * comes first (A15).
 */
export function autopilot(node: RaftNode, context: AutopilotContext): AutopilotAction | null {
  const cluster = clusterStatus(node, context)
  if (cluster === null) return null
  const demotion = demoteLeader(cluster)
  if (demotion !== null) return demotion
  const assignVotes = (): AutopilotAction | null =>
    isKeeper(cluster, node.id)
      ? assignVoterPairs(cluster)
      : (demoteLeaving(cluster) ?? promote(cluster) ?? demote(cluster) ?? demoteOlder(cluster))
  return (
    removeLeaver(cluster) ??
    removeSilent(cluster) ??
    removeExtraNodes(cluster) ??
    updateLevels(cluster) ??
    assignVotes() ??
    admit(cluster)
  )
}

/**
 * Picks a leadership transfer. If the leader's timers run late, the target is the nearest eligible voter whose timers
 * do not. Otherwise it is a keeper or a voter on the device in use (A17).
 */
export function handOver(node: RaftNode, context: AutopilotContext): AutopilotAction | null {
  const cluster = clusterStatus(node, context)
  const isLate = (member: NodeId): boolean => context.tabs.find(({ hosted }) => hosted.includes(member))?.late ?? true
  if (cluster === null || cluster.isHeldUp) return null
  const { inForce, progress } = cluster
  const couldLead = ({ node: voter, levels }: Member): boolean =>
    !isLate(voter) &&
    isLive(cluster, voter) &&
    (progress.get(voter)?.matchIndex ?? 0) >= node.commitIndex &&
    reaches(levels, cluster.level)
  const [nearest] = inForce.voters
    .filter(
      (voter) =>
        couldLead(voter) &&
        (isLate(node.id) ||
          (!isKeeper(cluster, node.id) && (isReadyKeeper(cluster, voter) || isOnDeviceInUse(cluster, voter)))),
    )
    .map(({ node: to }) => ({
      to,
      distance: isKeeper(cluster, to) ? 0 : (progress.get(to)?.measured?.roundTrip ?? Infinity),
    }))
    .toSorted((a, b) => a.distance - b.distance)
  return nearest === undefined ? null : { type: 'transfer', to: nearest.to }
}

/**
 * True if the member's machine should lead because the user is working on it (L13). With two machines, only the
 * leader's can continue alone when the other is lost.
 */
function isOnDeviceInUse({ inForce, tabs, node, editedBy }: LeaderClusterStatus, { machine }: Member): boolean {
  const own = inForce.voters.find((voter) => voter.node === node.id)?.machine
  if (machine === own || new Set(inForce.voters.map((voter) => voter.machine)).size !== 2) return false
  const isSeen = (one: MachineId | undefined): boolean =>
    tabs.some(({ main, seen }) => main.machine === one && seen === true)
  const editor = tabs.find(({ hosted }) => hosted.some((id) => id === editedBy))
  return isSeen(machine) && (!isSeen(own) || editor?.main.machine === machine)
}

/**
 * Demotes a leader whose storage fails, since nothing could commit while a majority needs its vote. Also demotes a
 * leader whose only other voter is a keeper: after a plain transfer the keeper would still need this vote once, and the
 * page may be closing.
 */
function demoteLeader(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, node } = cluster
  const own = inForce.voters.find((voter) => voter.node === node.id)
  const isBesideKeeper =
    inForce.voters.length === 2 &&
    !isKeeper(cluster, node.id) &&
    inForce.voters.some((voter) => isReadyKeeper(cluster, voter))
  if (
    (cluster.cannotStore !== true && !isBesideKeeper) ||
    cluster.isHeldUp ||
    own === undefined ||
    inForce.voters.length === 1
  ) {
    return null
  }
  const next = { voters: inForce.voters.filter((voter) => voter !== own), learners: [...inForce.learners, own] }
  return committableChange(cluster, next, node.id, -Infinity)
}

/** True if the voter is a live keeper that holds every committed entry. */
function isReadyKeeper(cluster: LeaderClusterStatus, { node: voter }: Member): boolean {
  return (
    isKeeper(cluster, voter) &&
    isLive(cluster, voter) &&
    (cluster.progress.get(voter)?.matchIndex ?? 0) >= cluster.node.commitIndex
  )
}

/** Demotes a keeper that is about to leave (A18). The leader demotes itself last, after all other leaving voters. */
function demoteLeaving(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, node } = cluster
  const leaving = inForce.voters.filter((voter) => isLeaving(cluster, voter.node))
  const voter = leaving.find((one) => one.node !== node.id) ?? (cluster.isHeldUp ? undefined : leaving[0])
  if (voter === undefined || inForce.voters.length === 1) return null
  const next = { voters: inForce.voters.filter((other) => other !== voter), learners: [...inForce.learners, voter] }
  return committableChange(cluster, next, voter.node, tabOf(cluster, voter.node)?.saidAt ?? -Infinity)
}

function removeLeaver(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, farewells, now } = cluster
  for (const { node: member } of membersOf(inForce)) {
    const farewellAt = farewells.get(member)
    if (farewellAt === undefined || !hasLeft(cluster, member)) continue
    const liveVoters = inForce.voters.filter((voter) => isLive(cluster, voter.node)).length
    const hasNoSpareVoter = isVoter(inForce, member) && liveVoters - 1 < majorityOf(inForce.voters.length)
    if (!hasNoSpareVoter && now - farewellAt < AUTOPILOT.reload) continue
    const { voters, learners } = without(inForce, member)
    // Every member persists each configuration change, so remove all departed learners in the same one.
    const next = { voters, learners: learners.filter((learner) => !hasLeftPermanently(cluster, learner)) }
    const change = committableChange(cluster, next, member, farewellAt)
    if (change !== null) return change
  }
  return null
}

/** True if the member sent a farewell long enough ago to rule out a page reload. */
function hasLeftPermanently(cluster: LeaderClusterStatus, { node: member }: Member): boolean {
  return hasLeft(cluster, member) && cluster.now - cluster.farewells.get(member)! >= AUTOPILOT.reload
}

function removeSilent(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, now } = cluster
  // With an even number of voters, removing one tolerates as many failures, so a silent voter is removed early. With an
  // odd number, a replacement is promoted first, unless A10 forbids the promotion because its quorum would need the
  // silent voter.
  const isEven = inForce.voters.length % 2 === 0
  const removeEarly =
    isEven || (inForce.learners.some((learner) => isPromotable(cluster, learner)) && promote(cluster) === null)
  for (const { node: member } of membersOf(inForce)) {
    const silence = now - lastContact(cluster, member)
    const timeout = !isVoter(inForce, member)
      ? AUTOPILOT.silentLearner
      : removeEarly
        ? AUTOPILOT.silent
        : AUTOPILOT.silentAlone
    if (silence < timeout) continue
    const change = committableChange(cluster, without(inForce, member), member, lastContact(cluster, member) + timeout)
    if (change !== null) return change
  }
  return null
}

/**
 * Removes a tab's extra nodes, leaving it one voter: its main node if that votes, otherwise its first voter. A leader
 * transfers leadership before it is removed.
 */
function removeExtraNodes(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, node } = cluster
  for (const { main, hosted, since } of cluster.tabs) {
    const voting = hosted.filter((id) => isVoter(inForce, id))
    const keep = voting.includes(main.node) ? main.node : voting[0]
    for (const id of hosted) {
      if (id === keep || id === main.node || !isMember(inForce, id)) continue
      if (id === node.id) return keep === undefined || cluster.isHeldUp ? null : { type: 'transfer', to: keep }
      const change = committableChange(cluster, without(inForce, id), id, since)
      if (change !== null) return change
    }
  }
  return null
}

/**
 * Records a member's new levels in the configuration after its tab reloaded with another build, so that future leaders
 * know them.
 */
function updateLevels(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce } = cluster
  for (const member of membersOf(inForce)) {
    // Use the newest tab: after a reload, the old page's peer link may stay up for a while.
    const [tab] = cluster.tabs
      .filter(({ hosted }) => hosted.includes(member.node))
      .toSorted((a, b) => b.since - a.since)
    if (tab === undefined) continue
    const { levels } = tab.main
    if (member.levels.min === levels.min && member.levels.max === levels.max) continue
    const renewed = (members: readonly Member[]): readonly Member[] =>
      members.map((one) => (one === member ? { ...one, levels } : one))
    const change = committableChange(
      cluster,
      { voters: renewed(inForce.voters), learners: renewed(inForce.learners) },
      member.node,
      tab.since,
    )
    if (change !== null) return change
  }
  return null
}

function promote(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce } = cluster
  const mayGo = (voter: Member): boolean => isSilent(cluster, voter) || isSecondOnMachine(cluster, voter)
  const willLead = (learner: Member): boolean => isKeeper(cluster, learner.node) || bringsUpgrade(cluster, learner)
  // Allow one extra voter if another is about to go, or for a learner that will soon lead. Others are then demoted.
  const voterSlots = cluster.votersMax + (inForce.voters.some(mayGo) || inForce.learners.some(willLead) ? 1 : 0)
  if (inForce.voters.length >= voterSlots) return null
  const isSlotReserved = inForce.voters.length >= cluster.votersMax && !inForce.voters.some(mayGo)
  for (const learner of inForce.learners.toSorted((a, b) => priorityOf(cluster, b) - priorityOf(cluster, a))) {
    if (!isPromotable(cluster, learner) || (isSlotReserved && !willLead(learner))) continue
    // A keeper or screen will lead. Its round trip may only reflect the slow network of the phone that leads now, and
    // that of an encrypted keeper includes its holder's. A newer version must lead however slow it is.
    if (isTooSlow(cluster, learner) && !isAlwaysOn(cluster, learner.node) && !bringsUpgrade(cluster, learner)) continue
    const next = {
      voters: [...inForce.voters, learner],
      learners: inForce.learners.filter((other) => other !== learner),
    }
    const change = committableChange(
      cluster,
      next,
      learner.node,
      Math.max(promotableFrom(cluster, learner), leavingSince(cluster)),
    )
    if (change !== null) return change
  }
  return null
}

/**
 * Promotion priority, keepers first. A leaving keeper's successor starts as the only voter, so it should be a tab in
 * use.
 */
function priorityOf(cluster: LeaderClusterStatus, { node: learner }: Member): number {
  if (isKeeper(cluster, learner)) return 3
  const tab = isLeaving(cluster, cluster.node.id) ? tabOf(cluster, learner) : undefined
  return Number(tab?.seen === true) + Number(tab?.isUsed === true)
}

/**
 * When the leader's own tab became hidden or began to close, or -Infinity. A learner promoted for that reason must have
 * replied since then: a tab that closes at the same moment may have replied only a second ago, and the restarted leader
 * would need its vote.
 */
function leavingSince({ tabs: [own] }: LeaderClusterStatus): Millis {
  return own?.seen === false ? (own.saidAt ?? -Infinity) : -Infinity
}

/**
 * Demotes a machine's second voter, silent ones first, if there are several machines. Nodes on one machine fail
 * together, so they should share one vote.
 */
function demote(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce } = cluster
  // Wait until a second machine has a voter.
  if (new Set(inForce.voters.map(({ machine }) => machine)).size < 2) return null
  const extraVoters = inForce.voters.filter((voter) => isSecondOnMachine(cluster, voter))
  return demoteOneOf(cluster, extraVoters)
}

/** Demotes a voter with an older version of the app, silent ones first, once a newer one has taken the extra slot. */
function demoteOlder(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, node } = cluster
  if (inForce.voters.length <= cluster.votersMax) return null
  const olderVoters = inForce.voters.filter(
    (voter) => voter.node !== node.id && inForce.voters.some((other) => isNewer(cluster, other, voter)),
  )
  return demoteOneOf(cluster, olderVoters)
}

/** Demotes the last of `candidates` whose demotion could be committed, preferring those that are not live. */
function demoteOneOf(cluster: LeaderClusterStatus, candidates: readonly Member[]): AutopilotAction | null {
  const { inForce } = cluster
  for (const voter of candidates
    .toReversed()
    .toSorted((a, b) => Number(isLive(cluster, a.node)) - Number(isLive(cluster, b.node)))) {
    const next = { voters: inForce.voters.filter((other) => other !== voter), learners: [...inForce.learners, voter] }
    const change = committableChange(cluster, next, voter.node, -Infinity)
    if (change !== null) return change
  }
  return null
}

/** True if `member` has a newer version of a room's app than `other`. Never true in a list. */
function isNewer(cluster: LeaderClusterStatus, member: Member, other: Member): boolean {
  return cluster.raisesLevelAtOnce === true && baseLevel(member.levels.max) > baseLevel(other.levels.max)
}

/** True if no live voter could run the learner's commands, so that it must vote and then lead (O4a). */
function bringsUpgrade(cluster: LeaderClusterStatus, learner: Member): boolean {
  return cluster.inForce.voters.every((voter) => isNewer(cluster, learner, voter) || !isLive(cluster, voter.node))
}

/**
 * True if there are several machines and the member's machine has another voter that is not silent. Never true for the
 * leader, nor for a keeper, which takes the vote from the other tabs of its browser. In a room, a newer version of the
 * app takes it from an older one (O4a).
 */
function isSecondOnMachine(cluster: LeaderClusterStatus, candidate: Member): boolean {
  const { node: member, machine } = candidate
  if (!cluster.isShared || member === cluster.node.id) return false
  if (isKeeper(cluster, member)) return false
  const yieldsVote = (other: Member): boolean => isNewer(cluster, candidate, other) && !isSilent(cluster, candidate)
  return cluster.inForce.voters.some(
    (other) => other.machine === machine && other.node !== member && !isSilent(cluster, other) && !yieldsVote(other),
  )
}

function isPromotable(cluster: LeaderClusterStatus, learner: Member): boolean {
  return couldVote(cluster, learner) && !isSecondOnMachine(cluster, learner)
}

/**
 * True if the learner's round trip would slow down every election (E21). With fewer than three voters a slow learner is
 * accepted anyway, unless a large number of joining tabs is keeping it busy.
 */
function isTooSlow({ inForce, node, progress }: LeaderClusterStatus, learner: Member): boolean {
  const most =
    inForce.voters.length > 2
      ? node.settings.electionMin
      : progress.size >= LIMITS.linkedTabs
        ? BUSY_ROUND_TRIP
        : Infinity
  return (progress.get(learner.node)?.measured?.roundTrip ?? 0) > most
}

/**
 * Adds all eligible tabs as learners in one change, because every member persists each change. That change also removes
 * the disconnected learners if there is no room, or if the leader is an encrypted keeper, whose runs may all be too
 * short for A8.
 */
function admit(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, tabs, membersMax } = cluster
  const makesRoom = cluster.votesAlone === true || membersOf(inForce).length >= membersMax
  const staying = inForce.learners.filter(
    ({ node }) => !makesRoom || tabOf(cluster, node) !== undefined || isLive(cluster, node),
  )
  const joined = (some: readonly TabReport[]): Configuration => ({
    ...inForce,
    learners: [...staying, ...some.map(({ main }) => main)],
  })
  const joining = new Map(tabs.filter(({ main }) => !isMember(inForce, main.node)).map((tab) => [tab.main.node, tab]))
  const ready = [...joining.values()]
    .filter((tab) => committableChange(cluster, joined([tab]), tab.main.node, tab.since) !== null)
    .slice(0, membersMax - inForce.voters.length - staying.length)
  const [first] = ready
  return first === undefined ? null : committableChange(cluster, joined(ready), first.main.node, first.since)
}
