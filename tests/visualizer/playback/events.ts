/** A node's view as a frame shows it, for comparison with the real node. */
import type { NodeId } from '../../../shared/raft/types.ts'
import type { ClusterFrame, NodeView } from '../../../shared/trace/types.ts'

export function drawnIn({ nodes }: ClusterFrame, id: NodeId): NodeView | null {
  const node = nodes.find((one) => one.id === id)
  if (node === undefined) return null
  const { id: _id, timerSince: _timerSince, state: _state, ...view } = node
  return view
}
