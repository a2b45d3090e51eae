/**
 * The initial state of a cluster's first voters. All of them compute the same cluster id and first entry without
 * communicating.
 */
import type { InitialState } from '../shared/host/node-start.ts'
import { REPLICA } from '../shared/limits.ts'
import type { Entry, Member } from '../shared/raft/types.ts'
import { clusterText } from '../shared/wire/fields.ts'
import type { ClusterId } from '../shared/wire/fields.ts'
import { derive } from '../shared/wire/hash.ts'

/** Must be the same in all nodes of a cluster, so it must never change. */
export const REPLICATION = {
  ...REPLICA,
  levels: { min: 1, max: 1 },
  sessions: { ...REPLICA.sessions, from: 1 },
} as const

/**
 * Derives the cluster id from the initial voters. Nodes that were given different voters therefore never form one
 * cluster.
 */
export function clusterOf(voters: readonly string[]): ClusterId {
  return clusterText(derive(new TextEncoder().encode(inOrder(voters).join(' ')), 'founders', 16))
}

/** Entry 1 holds the configuration. It starts out committed, because every initial voter has it. */
export function foundingState(voters: readonly string[]): InitialState {
  const members = inOrder(voters).map((node): Member => ({
    node,
    machine: node,
    levels: REPLICATION.levels,
    votes: true,
  }))
  const first: Entry = {
    index: 1,
    term: 1,
    time: 0,
    body: { type: 'configuration', configuration: { voters: members, learners: [] } },
  }
  return { term: 1, votedFor: null, commitIndex: 1, entries: [first] }
}

const inOrder = (voters: readonly string[]): readonly string[] => [...new Set(voters)].toSorted()
