/**
 * Hints from outside that nodes are gone: the lock of a tab on the same machine became free, or the signaling server lost its connection.
 * They only shorten waiting. The rules of elections still hold, so a wrong hint costs one
 * election at most (E25, E26).
 */
import { successorWaits } from './farewell.ts'
import { configurationOf, paced } from './node.ts'
import { rouse } from './idle.ts'
import type { Turn } from './step-context.ts'
import type { NodeId } from './types.ts'

export interface Gone {
  readonly nodes: readonly NodeId[]
  /** True if the tab that ran them is known to be closed. False if somebody only lost its connection; the node may still be leading. */
  readonly isCertain: boolean
}

/** On an uncertain hint, a leader is doubted only after this many missing heartbeats. */
const OWED = 2

/**
 * A follower whose leader is said to be gone campaigns soon, unless it hears the leader first. All followers get the hint at about the
 * same time, so they campaign one after the other, in the order of the configuration.
 */
export function hearGone(turn: Turn, { nodes, isCertain }: Gone): void {
  const { node, moment } = turn
  if (node.role.name !== 'follower' || node.role.leader === null || !nodes.includes(node.role.leader)) return
  // A leader that rests owes nothing yet.
  rouse(turn)
  const { role } = node
  const from = isCertain ? moment.now : Math.max(moment.now, role.heardAt + OWED * paced(node, node.settings.heartbeat))
  const stay = configurationOf(node).voters.filter((voter) => !nodes.includes(voter.node))
  const place = stay.findIndex((voter) => voter.node === node.id)
  const deadline = Math.min(role.deadline, from + successorWaits(node, place))
  const believed = isCertain ? { leader: null, heardAt: -Infinity } : role
  node.role = { ...role, leader: believed.leader, heardAt: believed.heardAt, reason: 'leader-gone', deadline }
}
