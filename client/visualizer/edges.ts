/** Classifies the diagram's edges: idle link, leader to follower, vote request, cut link, or none. */
import type { NodeId } from '../../shared/raft/types.ts'
import { isCut } from './playback/queries.ts'
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'

export interface DrawnWay {
  readonly from: NodeId
  readonly to: NodeId
  readonly is: 'calm' | 'live' | 'asks' | 'cut' | 'none'
}

export function waysOf({ nodes, faults }: ClusterFrame): readonly DrawnWay[] {
  return nodes.flatMap((a, nth) =>
    nodes.slice(nth + 1).map((b): DrawnWay => ({ from: a.id, to: b.id, is: isCut(faults, a.id, b.id) ? 'cut' : kindOf(a, b) })),
  )
}

function kindOf(a: DrawnNode, b: DrawnNode): DrawnWay['is'] {
  if (a.state === 'gone' || b.state === 'gone') return 'none'
  if (leads(a, b) || leads(b, a)) return 'live'
  return requestsVote(a, b) || requestsVote(b, a) ? 'asks' : 'calm'
}

function leads(a: DrawnNode, b: DrawnNode): boolean {
  return a.role === 'leader' && b.leader === a.id && b.term === a.term
}

function requestsVote(a: DrawnNode, b: DrawnNode): boolean {
  return a.role === 'candidate' && b.role !== 'leader' && b.term <= a.term
}
