/**
 * The fields of a message. Practice records them; for real tabs they are derived from the summary and the sender's
 * state.
 */
import type { Index } from '../../../shared/raft/types.ts'
import { isPreVote } from '../../../shared/trace/message-summary.ts'
import type { Flight, MessageFields, MessageSummary, NodeView, Participant } from '../../../shared/trace/types.ts'
import { lastIndexIn, stepOf, termIn } from './recorded-step.ts'
import type { RecordingTimeline } from './timeline.ts'

/** The fields in the paper's order. Those that the recording does not hold are left out. */
export function fieldsOf(timeline: RecordingTimeline, flight: Flight): MessageFields {
  if (flight.fields !== undefined) return flight.fields
  const fields = summaryFields(flight, timeline.participants)
  const sender = stepOf(timeline, flight, 'said')?.after
  const lastIndex = sender === undefined ? null : lastIndexIn(sender.log)
  if (sender === undefined || lastIndex === null) return fields
  // A request may wait for a save. If the sender's role or term has changed since, so may its log.
  const isCampaigning =
    sender.role === (fields.preVote ? 'pre-candidate' : 'candidate') && (fields.preVote ?? sender.term === flight.term)
  if (flight.type === 'RequestVote' && isCampaigning) {
    const lastLogTerm = termIn(sender.log, lastIndex)
    return { ...fields, lastLogIndex: lastIndex, ...(lastLogTerm !== null && { lastLogTerm }) }
  }
  if (flight.type !== 'AppendEntries' || fields.prevLogIndex === undefined) return fields
  return { ...fields, ...appendFields(sender, fields.prevLogIndex, flight.entries) }
}

function appendFields({ log, commitIndex }: NodeView, prevLogIndex: Index, count: number): Partial<MessageFields> {
  const prevLogTerm = termIn(log, prevLogIndex)
  const start = prevLogIndex + 1 - log.first
  const entries =
    start < 0 ? [] : log.cells.slice(start, start + count).map((cell, k) => ({ index: prevLogIndex + 1 + k, ...cell }))
  return {
    ...(prevLogTerm !== null && { prevLogTerm }),
    ...(entries.length === count && { entries }),
    leaderCommit: commitIndex,
  }
}

/** The recorded fields, or else those that the summary alone gives. */
export function summaryFields(message: MessageSummary, participants: readonly Participant[]): MessageFields {
  if (message.fields !== undefined) return message.fields
  const { type, term, from, yes } = message
  const number = numberInKey(message)
  const index = number === null ? null : Math.max(0, number - hiddenEntries(participants))
  const preVote = isPreVote(message) && ({ preVote: true } as const)
  switch (type) {
    case 'RequestVote':
      return { term, candidateId: from, ...preVote }
    case 'RequestVoteReply':
      return { term, voteGranted: yes === true, ...preVote }
    case 'AppendEntries':
      return { term, leaderId: from, ...(index !== null && { prevLogIndex: index }) }
    case 'AppendEntriesReply':
      return {
        term,
        success: yes === true,
        ...(index !== null && (yes ? { matchIndex: index } : { prevLogIndex: index })),
      }
    case 'InstallSnapshot':
      return { term, leaderId: from, ...(number !== null && { offset: number }) }
    case 'InstallSnapshotReply':
      return { term, ...(number !== null && { offset: number }) }
    case 'ReadIndexReply':
      return { term, success: yes === true }
    case 'Propose':
    case 'ProposeRefused':
    case 'ReadIndex':
    case 'TimeoutNow':
    case 'Farewell':
      return { term }
  }
}

/** The number at the end of a key: an index, an offset, or the term of a vote request. */
export function numberInKey({ key }: MessageSummary): number | null {
  const digits = /(?:^| )(\d{1,15})$/.exec(key)?.[1]
  return digits === undefined ? null : Number(digits)
}

/**
 * A practice saved without fields draws its logs without the three bootstrap entries, but its keys count them. Real ids
 * are random.
 */
function hiddenEntries(participants: readonly Participant[]): number {
  return participants.some(({ node }) => node === 'ana') ? 3 : 0
}
