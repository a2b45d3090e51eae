/**
 * Chooses the voters while a keeper leads (A17). With three fixed voters, the keeper could commit nothing once two
 * phones went to sleep. So other machines vote only in pairs, and only while in use. With one phone, the keeper is the
 * only voter. With two phones in use there are three voters, and the phones keep a majority if the keeper fails. A room
 * with a screen gives that up, so that it never waits for a phone (O22). So does an encrypted keeper, whose tab
 * may close between two demotions (K45).
 */
import type { Member, Millis, NodeId } from '../raft/types.ts'
import {
  committableChange,
  couldVote,
  isKeeper,
  isLive,
  lastContact,
  unresponsiveSince,
  tabOf,
} from './member-health.ts'
import type { AutopilotAction, LeaderClusterStatus } from './member-health.ts'

/** Promotes learners in pairs, or demotes a voter that has no partner. Each change moves one voter (M3). */
export function assignVoterPairs(cluster: LeaderClusterStatus): AutopilotAction | null {
  const { inForce, node } = cluster
  const others = inForce.voters.filter((voter) => voter.node !== node.id)
  const voters = others.filter((voter) => isEligibleVoter(cluster, voter))
  const eligible = [...voters, ...inForce.learners.filter((learner) => isEligibleLearner(cluster, learner))]
  const allowed = cluster.tabs.some((tab) => tab.isScreen === true) ? withKeeperMajority(cluster, eligible) : eligible
  // A surplus voter stays until the ineligible ones are demoted, because those changes may need its ack.
  const staying = voters.length < others.length ? voters : voters.filter((voter) => allowed.includes(voter))
  const candidates = onePerMachine(allowed.filter((member) => !voters.includes(member))).filter(
    ({ machine }) => !others.some((voter) => voter.machine === machine),
  )
  const most = Math.min(staying.length + candidates.length, cluster.votersMax - 1)
  const [next] = candidates
  // A closing tab can hand over only to a voter, and a screen cannot delay its shutdown as a server does (O22c).
  const isSecondScreen =
    most === 1 && isScreen(cluster, node.id) && [...staying, ...candidates].every((one) => isScreen(cluster, one.node))
  const wanted = cluster.votesAlone === true ? 0 : isSecondScreen ? 1 : most - (most % 2)
  if (staying.length < others.length || others.length > wanted) {
    // Demote ineligible voters first: the eligible ones are needed to commit those changes.
    const leaving = staying.length < others.length ? others.filter((voter) => !staying.includes(voter)) : others
    return firstOf(leaving, (voter) => {
      const next = { voters: inForce.voters.filter((one) => one !== voter), learners: [...inForce.learners, voter] }
      return committableChange(
        cluster,
        next,
        voter.node,
        staying.includes(voter) ? -Infinity : demotionReasonAt(cluster, voter),
      )
    })
  }
  if (next === undefined || others.length >= wanted) return null
  const learners = inForce.learners.filter((learner) => learner !== next)
  return committableChange(cluster, { voters: [...inForce.voters, next], learners }, next.node, -Infinity)
}

/**
 * The members that may vote beside the leader if the keepers alone must be a majority: one for each machine, keepers
 * first.
 */
function withKeeperMajority(cluster: LeaderClusterStatus, eligible: readonly Member[]): readonly Member[] {
  const own = tabOf(cluster, cluster.node.id)?.main.machine
  const elsewhere = eligible.filter(({ machine }) => machine !== own)
  const keepers = onePerMachine(elsewhere.filter(({ node }) => isAlwaysOn(cluster, node)))
  return onePerMachine([...keepers, ...elsewhere]).slice(0, Math.min(2 * keepers.length, cluster.votersMax - 1))
}

export const isAlwaysOn = (cluster: LeaderClusterStatus, member: NodeId): boolean =>
  isKeeper(cluster, member) || isScreen(cluster, member)

const isScreen = (cluster: LeaderClusterStatus, member: NodeId): boolean => tabOf(cluster, member)?.isScreen === true

/**
 * A visible, live voter keeps its vote while any tab is in use, so that a pause in one tab causes no membership change.
 */
function isEligibleVoter(cluster: LeaderClusterStatus, voter: Member): boolean {
  const isListUsed = cluster.tabs.some(({ isUsed }) => isUsed === true)
  const tab = tabOf(cluster, voter.node)
  return (isAlwaysOn(cluster, voter.node) || (tab?.seen === true && isListUsed)) && isLive(cluster, voter.node)
}

/**
 * When the reason to demote this voter became known. The remaining voters must have replied after that time: the
 * partner may have vanished at the same moment, in which case this voter is still needed.
 */
function demotionReasonAt(cluster: LeaderClusterStatus, { node }: Member): Millis {
  if (!isLive(cluster, node)) return unresponsiveSince(cluster, node)
  const tab = tabOf(cluster, node)
  // The time at which a peer link was lost is unknown, so use the last reply, which preceded it.
  return tab === undefined ? lastContact(cluster, node) : (tab.saidAt ?? -Infinity)
}

/** True if the learner could vote and is either a keeper or a visible tab in use. */
function isEligibleLearner(cluster: LeaderClusterStatus, learner: Member): boolean {
  const tab = tabOf(cluster, learner.node)
  return (
    (isAlwaysOn(cluster, learner.node) || (tab?.seen === true && tab.isUsed === true)) && couldVote(cluster, learner)
  )
}

function onePerMachine(members: readonly Member[]): readonly Member[] {
  return members.filter(({ machine }, place) => members.findIndex((other) => other.machine === machine) === place)
}

function firstOf<T, R>(all: readonly T[], select: (one: T) => R | null): R | null {
  for (const one of all) {
    const found = select(one)
    if (found !== null) return found
  }
  return null
}
