/**
 * The first state of the nodes that found a cluster. It is the same in all of them, although they have not met yet: the same cluster id
 * and the same first entry.
 */
import type { InitialState } from '../shared/host/node-start.ts'
import { REPLICA } from '../shared/limits.ts'
import type { Entry, Member } from '../shared/raft/types.ts'
import { clusterText } from '../shared/wire/fields.ts'
import type { ClusterId } from '../shared/wire/fields.ts'
import { derive } from '../shared/wire/hash.ts'

/** The same in all nodes of a cluster, so it must never change. */
export const REPLICATION = { ...REPLICA, levels: { min: 1, max: 1 }, sessions: { ...REPLICA.sessions, from: 1 } } as const

/** The cluster id is derived from the founders. Nodes that were given different founders therefore never agree on anything. */
export function clusterOf(voters: readonly string[]): ClusterId {
  return clusterText(derive(new TextEncoder().encode(inOrder(voters).join(' ')), 'founders', 16))
}

/** Entry 1 has the configuration. It is committed, because every founder begins with it. */
export function foundingState(voters: readonly string[]): InitialState {
  const members = inOrder(voters).map((node): Member => ({ node, machine: node, levels: REPLICATION.levels, votes: true }))
  const first: Entry = { index: 1, term: 1, time: 0, body: { type: 'configuration', configuration: { voters: members, learners: [] } } }
  return { term: 1, votedFor: null, commitIndex: 1, entries: [first] }
}

const inOrder = (voters: readonly string[]): readonly string[] => [...new Set(voters)].toSorted()
