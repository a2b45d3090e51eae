/** Chooses the boat shape for a node. */
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
import { isJoining } from './playback/queries.ts'

export type Shape = 'follower' | 'candidate' | 'leader' | 'old' | 'learner' | 'paused' | 'unknown' | 'lost'

/** `old` is a stale leader: another running node has a later term. */
export function shapeOf(node: DrawnNode, { nodes }: ClusterFrame): Shape {
  if (node.state === 'gone') return 'lost'
  if (node.state !== 'up') return node.state
  if (isJoining(node) || (node.voters.length > 0 && !node.voters.includes(node.id))) return 'learner'
  if (node.role !== 'leader') return node.role === 'candidate' ? 'candidate' : 'follower'
  return nodes.some(({ state, term }) => state === 'up' && term > node.term) ? 'old' : 'leader'
}
