/** Normalizes and copies the messages in flight in a model. */
import type { Message } from '../../shared/raft/messages.ts'

/**
 * Removes display-only fields, and the election reason, which matters only for leader stickiness. Otherwise equivalent
 * messages would give different states.
 */
export function normalizeMessage(message: Message): Message {
  if (message.type === 'AppendEntries') return message.matches.length === 0 ? message : { ...message, matches: [] }
  if (message.type === 'RequestVote') return { ...message, reason: 'timeout' }
  if (message.type === 'Farewell' && message.append !== null) {
    return { ...message, append: { ...message.append, matches: [] } }
  }
  return message
}

/** Copies the message, so that no two nodes share objects. */
export function copyMessage(message: Message): Message {
  if (message.type === 'AppendEntries') {
    return message.entries.length === 0
      ? message
      : { ...message, entries: message.entries.map((entry) => ({ ...entry })) }
  }
  if (message.type === 'Farewell' && message.append !== null) {
    return { ...message, append: copyMessage(message.append) as typeof message.append }
  }
  return message
}
