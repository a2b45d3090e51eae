/** Classifies the diagram's edges: idle link, leader to follower, vote request, cut link, or none. */
import type { NodeId } from '../../shared/raft/types.ts'
import { isCut } from './playback/queries.ts'
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'

export interface DiagramEdge {
  readonly from: NodeId
  readonly to: NodeId
  readonly is: 'calm' | 'live' | 'asks' | 'cut' | 'none'
}

export function edgesOf({ nodes, faults }: ClusterFrame): readonly DiagramEdge[] {
  return nodes.flatMap((a, nth) =>
    nodes
      .slice(nth + 1)
      .map((b): DiagramEdge => ({ from: a.id, to: b.id, is: isCut(faults, a.id, b.id) ? 'cut' : kindOf(a, b) })),
  )
}

function kindOf(a: DrawnNode, b: DrawnNode): DiagramEdge['is'] {
  if ([a, b].some(({ state }) => state === 'gone' || state === 'unknown')) return 'none'
  if (leads(a, b) || leads(b, a)) return 'live'
  return requestsVote(a, b) || requestsVote(b, a) ? 'asks' : 'calm'
}

function leads(a: DrawnNode, b: DrawnNode): boolean {
  return a.role === 'leader' && b.leader === a.id && b.term === a.term
}

function requestsVote(a: DrawnNode, b: DrawnNode): boolean {
  return a.role === 'candidate' && b.role !== 'leader' && b.term <= a.term
}
