/**
 * Helpers for the nodes that a host runs: choosing the main node, finding removed nodes, and detecting visible changes.
 */
import { isRemoved } from '../raft/membership.ts'
import { configurationOf, leaderOf, type RaftNode } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import type { NodeId } from './ports.ts'

/** Nodes other than the main one that are no longer members: by their own log, or by that of a leader in this tab. */
export function removedNodes(node: RaftNode, main: NodeId | null, hosted: Iterable<NodeId>): readonly NodeId[] {
  const isEstablishedLeader = node.role.name === 'leader' && node.log.termAt(node.commitIndex) === node.currentTerm
  return [...hosted].filter(
    (other) => other !== main && (other === node.id || isEstablishedLeader) && isRemoved(node, other),
  )
}

/** True if the main node has an empty log and the other one does not. */
export function shouldReplaceMain(
  main: RaftNode | null,
  { entries, compaction }: Pick<Replayed, 'entries' | 'compaction'>,
): boolean {
  return main !== null && main.log.lastIndex === 0 && (entries.length > 0 || compaction !== null)
}

/** True if a majority of the voters that `node` knows run in this tab. */
export function hostsMajority(node: RaftNode | null, runners: ReadonlyMap<NodeId, unknown>): boolean {
  return node !== null && isQuorum(configurationOf(node), (voter) => runners.has(voter))
}

/** Adds a node to `runners`. The main node goes first, because the leader admits the first node that a HELLO names. */
export function insertRunner<R>(runners: Map<NodeId, R>, node: NodeId, runner: R, isMain: boolean): void {
  const others = isMain ? [...runners] : []
  if (isMain) runners.clear()
  runners.set(node, runner)
  for (const [other, otherRunner] of others) runners.set(other, otherRunner)
}

/** True if a step changed nothing visible, as with most heartbeats. */
export function isVisiblyUnchanged(before: RaftNode, after: RaftNode): boolean {
  return (
    before.log === after.log &&
    before.commitIndex === after.commitIndex &&
    after.commitIndex === after.log.lastIndex &&
    before.currentTerm === after.currentTerm &&
    before.role.name === after.role.name &&
    leaderOf(before) === leaderOf(after)
  )
}

/** True if the node exists and is the leader or knows the leader. */
export function hasKnownLeader(node: RaftNode | null): boolean {
  return node !== null && leaderOf(node) !== null
}
