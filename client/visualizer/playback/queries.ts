/** Queries on a `ClusterFrame`, such as which node is leader. The practice scenarios use them as conditions. */
import type { NodeId, Term } from '../../../shared/raft/types.ts'
import type { DrawnNode, Edit, ClusterFrame } from '../../../shared/trace/types.ts'

/** The running leader with the latest term. Null if there is none. */
export function leaderIn(frame: ClusterFrame): DrawnNode | null {
  return newest(frame, 'leader')
}

/** The running candidate with the latest term. */
export function candidateIn(frame: ClusterFrame): DrawnNode | null {
  return newest(frame, 'candidate')
}

function newest({ nodes }: ClusterFrame, role: DrawnNode['role']): DrawnNode | null {
  const found = nodes.filter((node) => node.role === role && node.state === 'up')
  return found.toSorted((a, b) => b.term - a.term)[0] ?? null
}

export function nodeIn({ nodes }: ClusterFrame, id: NodeId | null): DrawnNode | null {
  return nodes.find((node) => node.id === id) ?? null
}

export function latestTerm({ nodes }: ClusterFrame): Term {
  return Math.max(0, ...nodes.map(({ term }) => term))
}

/** True if all running nodes follow the leader. */
export function doAllFollow(frame: ClusterFrame): boolean {
  const leader = leaderIn(frame)
  return leader !== null && frame.nodes.every((node) => node.state !== 'up' || node.leader === leader.id)
}

/** True if all running nodes follow the leader and have committed their whole log. */
export function isSettledCluster(frame: ClusterFrame): boolean {
  const isSettled = ({ state, commitIndex, log }: DrawnNode): boolean =>
    state !== 'up' || commitIndex === log.first + log.cells.length - 1
  return doAllFollow(frame) && frame.nodes.every(isSettled)
}

/** The votes of the latest term: each candidate with its voters. */
export function votesIn(frame: ClusterFrame): ReadonlyMap<NodeId, readonly NodeId[]> {
  const votes = new Map<NodeId, readonly NodeId[]>()
  for (const { id, term, votedFor } of frame.nodes) {
    if (votedFor !== null && term === latestTerm(frame)) votes.set(votedFor, [...(votes.get(votedFor) ?? []), id])
  }
  return votes
}

/** True for a new node that has received no entry yet, and so no configuration. */
export function isJoining({ voters, log }: Pick<DrawnNode, 'voters' | 'log'>): boolean {
  return voters.length === 0 && log.first === 1 && log.cells.length === 0
}

/**
 * E6: votes of learners do not count. If `voters` is empty (a node known only from a status report), every vote counts.
 */
export function doesVoteCount(voter: NodeId, { voters }: Pick<DrawnNode, 'voters'>): boolean {
  return voters.length === 0 || voters.includes(voter)
}

/** The edits submitted since the frame `began`, oldest first. */
export function editsSince(frame: ClusterFrame, began: ClusterFrame): readonly Edit[] {
  return frame.edits.filter(({ id }) => !began.edits.some((edit) => edit.id === id))
}

/** True if the edit is in this node's log. */
export function hasEdit({ log }: DrawnNode, { id }: Edit): boolean {
  return log.cells.some(({ edit }) => edit === id)
}

/**
 * True if this node knows that the edit is committed. That depends on its `commitIndex`, not on how many nodes have
 * stored it.
 */
export function knowsCommitted({ log, commitIndex }: DrawnNode, { id }: Edit): boolean {
  const offset = log.cells.findIndex(({ edit }) => edit === id)
  return offset >= 0 && log.first + offset <= commitIndex
}

/** True if the direct link between the two nodes is cut. */
export function isCut(faults: ClusterFrame['faults'], a: NodeId, b: NodeId): boolean {
  return faults.some(
    (fault) =>
      fault.do === 'cut' &&
      ((fault.some.includes(a) && fault.others.includes(b)) || (fault.some.includes(b) && fault.others.includes(a))),
  )
}

/** True if every running node's log is a prefix of the leader's, within the part that is drawn. */
export function doLogsAgree(frame: ClusterFrame): boolean {
  const leader = leaderIn(frame)
  if (leader === null) return false
  const { first, cells } = leader.log
  const matchesLeader = ({ log }: DrawnNode): boolean =>
    log.cells.every(({ term }, k) => log.first + k < first || cells[log.first + k - first]?.term === term)
  return frame.nodes.every((node) => node.state !== 'up' || matchesLeader(node))
}
