/**
 * What each protocol added. 4: no change to messages, but its tabs report what happens to their nodes (lab.ts). 5: `rests` in AppendEntries
 * and their replies. 6: no change to messages, but its tabs know where others type (editing.ts). 7: no change to messages, but its tabs
 * lend a state that can be stored (lending.ts). 8: `prevLogTime` in AppendEntries, and checksum frames (checksum-frame.ts).
 */
import type { Message } from '../raft/messages.ts'

const MAY_REST = 5
/** From this protocol on, tabs detect divergence by `prevLogTime` and by checksum frames. */
export const DIVERGENCE_PROTOCOL = 8

/** The message for a tab whose newest protocol is `newest`. Older builds refuse a message with fields that they do not know. */
export function inProtocol<M extends Message>(message: M, newest: number): M {
  if (newest >= DIVERGENCE_PROTOCOL || !('prevLogTime' in message || 'rests' in message)) return message
  const older = { ...message } as M & { prevLogTime?: unknown; rests?: unknown }
  delete older.prevLogTime
  if (newest < MAY_REST) delete older.rests
  return older
}
