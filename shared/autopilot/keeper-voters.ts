/**
 * Who votes beside a keeper that leads (A17). As one voter of three, it could agree on nothing once two phones have fallen asleep. So other
 * machines vote only in pairs, and only while somebody uses them. Beside one phone the keeper votes alone. Beside two in use there are
 * three voters, and the phones go on if the keeper fails.
 */
import type { Member, Millis } from '../raft/types.ts'
import { changeTo, couldVote, isKeeper, isLive, lastHeard, missedSince, tabOf } from './member-health.ts'
import type { Advice, ClusterNow } from './member-health.ts'

/** Gives votes to a pair, or takes one from whoever is without a partner. Each change moves one voter (M3). */
export function seatPairs(scene: ClusterNow): Advice | null {
  const { inForce, node } = scene
  const others = inForce.voters.filter((voter) => voter.node !== node.id)
  const staying = others.filter((voter) => mayStay(scene, voter))
  const coming = onePerMachine(inForce.learners.filter((learner) => mayCome(scene, learner))).filter(
    ({ machine }) => !others.some((voter) => voter.machine === machine),
  )
  const most = Math.min(staying.length + coming.length, scene.votersMax - 1)
  const wanted = most - (most % 2)
  const [next] = coming
  if (staying.length < others.length || others.length > wanted) {
    // Whoever stays is needed until the others have lost their votes.
    const leaving = staying.length < others.length ? others.filter((voter) => !staying.includes(voter)) : others
    return firstOf(leaving, (voter) => {
      const next = { voters: inForce.voters.filter((one) => one !== voter), learners: [...inForce.learners, voter] }
      return changeTo(scene, next, voter.node, staying.includes(voter) ? -Infinity : reasonFor(scene, voter))
    })
  }
  if (next === undefined || others.length >= wanted) return null
  const learners = inForce.learners.filter((learner) => learner !== next)
  return changeTo(scene, { voters: [...inForce.voters, next], learners }, next.node, -Infinity)
}

/** Whoever votes keeps the vote until the list comes to rest, so that a pause in one tab changes nothing. */
function mayStay(scene: ClusterNow, voter: Member): boolean {
  const isListUsed = scene.tabs.some(({ isUsed }) => isUsed === true)
  const tab = tabOf(scene, voter.node)
  return (isKeeper(scene, voter.node) || (tab?.seen === true && isListUsed)) && isLive(scene, voter.node)
}

/**
 * When it became known that this voter loses its vote. Whoever stays must have answered after that: the partner may have vanished at the
 * same moment, and then this one is needed.
 */
function reasonFor(scene: ClusterNow, { node }: Member): Millis {
  if (!isLive(scene, node)) return missedSince(scene, node)
  const tab = tabOf(scene, node)
  // Of a lost link it is not known when it was lost, but its last answer came before.
  return tab === undefined ? lastHeard(scene, node) : (tab.saidAt ?? -Infinity)
}

/** Other keepers count as used. */
function mayCome(scene: ClusterNow, learner: Member): boolean {
  const tab = tabOf(scene, learner.node)
  return (isKeeper(scene, learner.node) || (tab?.seen === true && tab.isUsed === true)) && couldVote(scene, learner)
}

function onePerMachine(members: readonly Member[]): readonly Member[] {
  return members.filter(({ machine }, place) => members.findIndex((other) => other.machine === machine) === place)
}

function firstOf<T, R>(all: readonly T[], look: (one: T) => R | null): R | null {
  for (const one of all) {
    const found = look(one)
    if (found !== null) return found
  }
  return null
}
