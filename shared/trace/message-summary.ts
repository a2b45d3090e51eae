/** Message summaries and ids for traces. The sender and the receiver compute the same ones. */
import type { Message } from '../raft/messages.ts'
import type { Command, Millis } from '../raft/types.ts'
import type { MessageSummary } from './types.ts'

export function summarizeMessage(message: Message): MessageSummary {
  const { type, from, to, term } = message
  return { type, from, to, term, key: keyOf(message), entries: entriesIn(message), yes: answerIn(message) }
}

/** True for a pre-vote, in a request or in its answer. It changes nothing at the voter. */
export function isPreVote({ key }: MessageSummary): boolean {
  return key.startsWith(PRE_VOTE)
}

/** Identifies a message in a recording. A retransmission has the same id. */
export function nameOf({ type, from, to, term, key, entries }: MessageSummary): string {
  return `${type} ${from} ${to} ${term} ${key} ${entries}`
}

const PRE_VOTE = 'pre '

function keyOf(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return `${message.preVote ? PRE_VOTE : ''}${message.term}`
    case 'RequestVoteReply':
      return `${message.preVote ? PRE_VOTE : ''}${message.asked}`
    case 'AppendEntries':
      return `${brief(message.sentAt)} ${message.prevLogIndex}`
    case 'AppendEntriesReply': {
      const { result } = message
      return `${brief(message.sentAt)} ${result.success ? result.matchIndex : result.prevLogIndex}`
    }
    case 'Propose':
      return firstOf(message.commands)
    case 'ProposeRefused':
      return `${message.session}.${message.seq}`
    case 'ReadIndex':
    case 'ReadIndexReply':
      return `${message.id}`
    case 'InstallSnapshot':
    case 'InstallSnapshotReply':
      return `${brief(message.sentAt)} ${message.offset}`
    case 'TimeoutNow':
    case 'Farewell':
      return ''
  }
}

/** A short form of a send time. The format is arbitrary, because sender and receiver have the same number. */
function brief(time: Millis): string {
  return Math.round(time * 1_000).toString(36)
}

function firstOf([first]: readonly Command[]): string {
  return first === undefined ? '' : `${first.header.session}.${first.header.seq}`
}

function entriesIn(message: Message): number {
  if (message.type === 'AppendEntries') return message.entries.length
  return message.type === 'Propose' ? message.commands.length : 0
}

function answerIn(message: Message): boolean | null {
  if (message.type === 'RequestVoteReply') return message.granted
  if (message.type === 'AppendEntriesReply') return message.result.success
  if (message.type === 'ReadIndexReply') return message.index !== null
  return message.type === 'ProposeRefused' ? false : null
}
