/** A channel that fails at once, for members without WebRTC. Peers reach such a member through the signaling server. */
import { DIRECT_CAPACITY, type OpenChannel } from '../mesh/types.ts'

export const neverOpens: OpenChannel = (_, events) => {
  let isOver = false
  queueMicrotask(() => !isOver && events.closed())
  const destroy = () => (isOver = true)
  return {
    capacity: DIRECT_CAPACITY,
    send: () => false,
    buffered: () => 0,
    signal: () => {},
    isConnected: () => false,
    destroy,
    finish: destroy,
  }
}
