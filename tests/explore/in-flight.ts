/** Messages on their way from one node to another in a small world. */
import type { Message } from '../../shared/raft/messages.ts'

/**
 * Removes fields that are only for display, and the reason of an election where nobody is sticky. Otherwise equal messages would look
 * different.
 */
export function unadorned(message: Message): Message {
  if (message.type === 'AppendEntries') return message.matches.length === 0 ? message : { ...message, matches: [] }
  if (message.type === 'RequestVote') return { ...message, reason: 'timeout' }
  if (message.type === 'Farewell' && message.append !== null) return { ...message, append: { ...message.append, matches: [] } }
  return message
}

/** Copies the message, so that no two nodes share objects. */
export function arrived(message: Message): Message {
  if (message.type === 'AppendEntries')
    return message.entries.length === 0 ? message : { ...message, entries: message.entries.map((entry) => ({ ...entry })) }
  if (message.type === 'Farewell' && message.append !== null)
    return { ...message, append: arrived(message.append) as typeof message.append }
  return message
}
