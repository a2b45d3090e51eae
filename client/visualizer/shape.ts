/** As which boat a node is drawn. */
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'

export type Shape = 'follower' | 'candidate' | 'leader' | 'old' | 'learner' | 'paused' | 'lost'

/** `old`: it still leads, and somebody is in a later term. */
export function shapeOf(node: DrawnNode, { nodes }: ClusterFrame): Shape {
  if (node.state === 'gone') return 'lost'
  if (node.state === 'paused') return 'paused'
  if (node.voters.length > 0 && !node.voters.includes(node.id)) return 'learner'
  if (node.role !== 'leader') return node.role === 'candidate' ? 'candidate' : 'follower'
  return nodes.some(({ state, term }) => state === 'up' && term > node.term) ? 'old' : 'leader'
}
