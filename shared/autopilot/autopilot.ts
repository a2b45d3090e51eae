/** Decides who should vote: one node on each machine, up to five. If there is only one machine, one in each tab. Others are learners. */
import type { RaftNode } from '../raft/node.ts'
import { isMember, isVoter, majorityOf, membersOf, without } from '../raft/quorum.ts'
import type { Configuration, MachineId, Member, Millis, NodeId } from '../raft/types.ts'
import { LIMITS } from '../limits.ts'
import { seatPairs } from './keeper-voters.ts'
import {
  AUTOPILOT,
  changeTo,
  couldVote,
  hasLeft,
  isKeeper,
  isLeaving,
  isLive,
  isSilent,
  lastHeard,
  sceneOf,
  tabOf,
} from './member-health.ts'
import type { Advice, ClusterNow, Surroundings, TabSeen } from './member-health.ts'

const BUSY_ROUND_TRIP: Millis = 500

/** What a leader should do next about its members, in the order of A11; null if nothing. A leader that cannot store goes first (A15). */
export function autopilot(node: RaftNode, around: Surroundings): Advice | null {
  const scene = sceneOf(node, around)
  if (scene === null) return null
  const aside = stepAside(scene)
  if (aside !== null) return aside
  const seats = (): Advice | null =>
    isKeeper(scene, node.id) ? seatPairs(scene) : (releaseLeaving(scene) ?? promote(scene) ?? demote(scene))
  return removeLeaver(scene) ?? removeSilent(scene) ?? shedSurplus(scene) ?? renew(scene) ?? seats() ?? admit(scene)
}

/**
 * The voter to which the leader should hand over. In a late tab: the nearest suitable one whose tab is not late. Otherwise: one on the
 * device in use, or a keeper (A17).
 */
export function handOver(node: RaftNode, around: Surroundings): Advice | null {
  const scene = sceneOf(node, around)
  const isLate = (member: NodeId): boolean => around.tabs.find(({ hosted }) => hosted.includes(member))?.late ?? true
  if (scene === null || scene.isHeldUp) return null
  const { inForce, progress } = scene
  const couldLead = ({ node: voter, levels }: Member): boolean =>
    !isLate(voter) && isLive(scene, voter) && (progress.get(voter)?.matchIndex ?? 0) >= node.commitIndex && levels.max >= scene.level
  const [nearest] = inForce.voters
    .filter(
      (voter) =>
        couldLead(voter) && (isLate(node.id) || (!isKeeper(scene, node.id) && (isReadyKeeper(scene, voter) || isInHand(scene, voter)))),
    )
    .map(({ node: to }) => ({ to, distance: isKeeper(scene, to) ? 0 : (progress.get(to)?.measured?.roundTrip ?? Infinity) }))
    .toSorted((a, b) => a.distance - b.distance)
  return nearest === undefined ? null : { type: 'transfer', to: nearest.to }
}

/**
 * True if this machine should lead because somebody is using it (L13): of two machines, the leader's goes on alone if the other is lost.
 */
function isInHand({ inForce, tabs, node, editedBy }: ClusterNow, { machine }: Member): boolean {
  const own = inForce.voters.find((voter) => voter.node === node.id)?.machine
  if (machine === own || new Set(inForce.voters.map((voter) => voter.machine)).size !== 2) return false
  const isSeen = (one: MachineId | undefined): boolean => tabs.some(({ main, seen }) => main.machine === one && seen === true)
  const editor = tabs.find(({ hosted }) => hosted.some((id) => id === editedBy))
  return isSeen(machine) && (!isSeen(own) || editor?.main.machine === machine)
}

/**
 * A leader that cannot store becomes a learner. Otherwise nothing could be agreed where its vote is needed for a majority. The same is done
 * for a keeper that is the only other voter: after a transfer it would still need this vote once, and the page may be closing.
 */
function stepAside(scene: ClusterNow): Advice | null {
  const { inForce, node } = scene
  const own = inForce.voters.find((voter) => voter.node === node.id)
  const isBesideKeeper =
    inForce.voters.length === 2 && !isKeeper(scene, node.id) && inForce.voters.some((voter) => isReadyKeeper(scene, voter))
  if ((scene.cannotStore !== true && !isBesideKeeper) || scene.isHeldUp || own === undefined || inForce.voters.length === 1) return null
  const next = { voters: inForce.voters.filter((voter) => voter !== own), learners: [...inForce.learners, own] }
  return changeTo(scene, next, node.id, -Infinity)
}

/** True if this voter is a keeper that has everything committed. */
function isReadyKeeper(scene: ClusterNow, { node: voter }: Member): boolean {
  return isKeeper(scene, voter) && isLive(scene, voter) && (scene.progress.get(voter)?.matchIndex ?? 0) >= scene.node.commitIndex
}

/** A keeper that is about to leave becomes a learner (A18). A leader does so last, when only voters that stay are left. */
function releaseLeaving(scene: ClusterNow): Advice | null {
  const { inForce, node } = scene
  const leaving = inForce.voters.filter((voter) => isLeaving(scene, voter.node))
  const voter = leaving.find((one) => one.node !== node.id) ?? (scene.isHeldUp ? undefined : leaving[0])
  if (voter === undefined || inForce.voters.length === 1) return null
  const next = { voters: inForce.voters.filter((other) => other !== voter), learners: [...inForce.learners, voter] }
  return changeTo(scene, next, voter.node, tabOf(scene, voter.node)?.saidAt ?? -Infinity)
}

function removeLeaver(scene: ClusterNow): Advice | null {
  const { inForce, farewells, now } = scene
  for (const { node: member } of membersOf(inForce)) {
    const heardAt = farewells.get(member)
    if (heardAt === undefined || !hasLeft(scene, member)) continue
    const living = inForce.voters.filter((voter) => isLive(scene, voter.node)).length
    const mayLoseNone = isVoter(inForce, member) && living - 1 < majorityOf(inForce.voters.length)
    if (!mayLoseNone && now - heardAt < AUTOPILOT.reload) continue
    const { voters, learners } = without(inForce, member)
    // Each change is stored by everybody, so all learners that are gone for good go with it.
    const next = { voters, learners: learners.filter((learner) => !isGoneForGood(scene, learner)) }
    const change = changeTo(scene, next, member, heardAt)
    if (change !== null) return change
  }
  return null
}

/** It said farewell, and its tab is not just being reloaded. */
function isGoneForGood(scene: ClusterNow, { node: member }: Member): boolean {
  return hasLeft(scene, member) && scene.now - scene.farewells.get(member)! >= AUTOPILOT.reload
}

function removeSilent(scene: ClusterNow): Advice | null {
  const { inForce, now } = scene
  // With an even number of voters, one fewer tolerates as many losses, so a silent one is removed early. With an odd number a replacement
  // is added first. If A10 forbids that, because the silent voter counts for it, the silent one goes first.
  const isEven = inForce.voters.length % 2 === 0
  const onlyWeighs = isEven || (inForce.learners.some((learner) => isStandBy(scene, learner)) && promote(scene) === null)
  for (const { node: member } of membersOf(inForce)) {
    const silence = now - lastHeard(scene, member)
    const patience = !isVoter(inForce, member) ? AUTOPILOT.silentLearner : onlyWeighs ? AUTOPILOT.silent : AUTOPILOT.silentAlone
    if (silence < patience) continue
    const change = changeTo(scene, without(inForce, member), member, lastHeard(scene, member) + patience)
    if (change !== null) return change
  }
  return null
}

/** A tab keeps one voter: its main node if that votes, otherwise the first. A leader hands over before it is removed. */
function shedSurplus(scene: ClusterNow): Advice | null {
  const { inForce, node } = scene
  for (const { main, hosted, since } of scene.tabs) {
    const voting = hosted.filter((id) => isVoter(inForce, id))
    const keep = voting.includes(main.node) ? main.node : voting[0]
    for (const id of hosted) {
      if (id === keep || id === main.node || !isMember(inForce, id)) continue
      if (id === node.id) return keep === undefined || scene.isHeldUp ? null : { type: 'transfer', to: keep }
      const change = changeTo(scene, without(inForce, id), id, since)
      if (change !== null) return change
    }
  }
  return null
}

/** A reloaded tab may have another build. Its new levels are noted in the log, so that every leader knows them. */
function renew(scene: ClusterNow): Advice | null {
  const { inForce } = scene
  for (const member of membersOf(inForce)) {
    // The link of a reloaded tab's old page may stay up for a while.
    const [tab] = scene.tabs.filter(({ hosted }) => hosted.includes(member.node)).toSorted((a, b) => b.since - a.since)
    if (tab === undefined) continue
    const { levels } = tab.main
    if (member.levels.min === levels.min && member.levels.max === levels.max) continue
    const renewed = (members: readonly Member[]): readonly Member[] => members.map((one) => (one === member ? { ...one, levels } : one))
    const change = changeTo(scene, { voters: renewed(inForce.voters), learners: renewed(inForce.learners) }, member.node, tab.since)
    if (change !== null) return change
  }
  return null
}

function promote(scene: ClusterNow): Advice | null {
  const { inForce, progress } = scene
  const mayGo = (voter: Member): boolean => isSilent(scene, voter) || isSecond(scene, voter)
  // A keeper that votes soon leads, and then takes the votes of others.
  const seats = scene.votersMax + (inForce.voters.some(mayGo) || inForce.learners.some((learner) => isKeeper(scene, learner.node)) ? 1 : 0)
  if (inForce.voters.length >= seats) return null
  for (const learner of inForce.learners.toSorted((a, b) => priorityOf(scene, b) - priorityOf(scene, a))) {
    if (!isStandBy(scene, learner) || isTooFar(scene, learner)) continue
    const next = { voters: [...inForce.voters, learner], learners: inForce.learners.filter((other) => other !== learner) }
    const change = changeTo(scene, next, learner.node, Math.max(progress.get(learner.node)!.since + AUTOPILOT.up, leavesSince(scene)))
    if (change !== null) return change
  }
  return null
}

/** Keepers vote first. The successor of a keeper that leaves is the only voter at first, so it should be a tab in use. */
function priorityOf(scene: ClusterNow, { node: learner }: Member): number {
  if (isKeeper(scene, learner)) return 3
  const tab = isLeaving(scene, scene.node.id) ? tabOf(scene, learner) : undefined
  return Number(tab?.seen === true) + Number(tab?.isUsed === true)
}

/**
 * Since when the leader's own tab has been hidden, or about to end. -Infinity if it is not. Whoever gets a vote because of that must have
 * answered since. Of a tab that closes at the same moment, the last answer may be a second old, and a leader that is started again would
 * need its vote.
 */
function leavesSince({ tabs: [own] }: ClusterNow): Millis {
  return own?.seen === false ? (own.saidAt ?? -Infinity) : -Infinity
}

/**
 * The nodes of one machine fail together, so they should have one vote. With more than one machine, a machine's second voter becomes a
 * learner, a silent one first.
 */
function demote(scene: ClusterNow): Advice | null {
  const { inForce } = scene
  // Only after another machine has a voter.
  if (new Set(inForce.voters.map(({ machine }) => machine)).size < 2) return null
  const seconds = inForce.voters.filter((voter) => isSecond(scene, voter)).toReversed()
  for (const voter of seconds.toSorted((a, b) => Number(isLive(scene, a.node)) - Number(isLive(scene, b.node)))) {
    const next = { voters: inForce.voters.filter((other) => other !== voter), learners: [...inForce.learners, voter] }
    const change = changeTo(scene, next, voter.node, -Infinity)
    if (change !== null) return change
  }
  return null
}

/** True if its machine has another voter although there are several machines. Never true for the leader. */
function isSecond(scene: ClusterNow, { node: member, machine }: Member): boolean {
  if (!scene.isShared || member === scene.node.id) return false
  return scene.inForce.voters.some((other) => other.machine === machine && other.node !== member && !isSilent(scene, other))
}

function isStandBy(scene: ClusterNow, learner: Member): boolean {
  return couldVote(scene, learner) && !isSecond(scene, learner)
}

/**
 * True if every election would have to wait for this learner (E21). With fewer than three voters it is needed all the same, unless many
 * tabs are just coming and keep it busy.
 */
function isTooFar({ inForce, node, progress }: ClusterNow, learner: Member): boolean {
  const most = inForce.voters.length > 2 ? node.settings.electionMin : progress.size >= LIMITS.linkedTabs ? BUSY_ROUND_TRIP : Infinity
  return (progress.get(learner.node)?.measured?.roundTrip ?? 0) > most
}

/** All who may join do so together, because every member stores each change. */
function admit(scene: ClusterNow): Advice | null {
  const { inForce, tabs, membersMax } = scene
  const joined = (some: readonly TabSeen[]): Configuration => ({
    ...inForce,
    learners: [...inForce.learners, ...some.map(({ main }) => main)],
  })
  const coming = new Map(tabs.filter(({ main }) => !isMember(inForce, main.node)).map((tab) => [tab.main.node, tab]))
  const ready = [...coming.values()]
    .filter((tab) => changeTo(scene, joined([tab]), tab.main.node, tab.since) !== null)
    .slice(0, membersMax - membersOf(inForce).length)
  const [first] = ready
  return first === undefined ? null : changeTo(scene, joined(ready), first.main.node, first.since)
}
