/**
 * Detects messages that can never have an effect again, so that states need not differ by them. Terms on disk only
 * rise, and a restart continues from them, so a node with term t on disk can lead t only if it is already leader or
 * candidate in t. `tests/explore/explore.test.ts` checks that dropping these messages loses no node state.
 */
import type { Message } from '../../shared/raft/messages.ts'
import type { Term } from '../../shared/raft/types.ts'
import type { Place } from './state.ts'

/** True if the message can have no further effect. `to` and `from` are the current states of its two nodes. */
export function isDeadMessage(message: Message, to: Place, from: Place, termMax: Term): boolean {
  const stored = to.disk.durable.currentTerm
  const { core } = to
  const role = core !== null && core.currentTerm === message.term ? core.role.name : null
  switch (message.type) {
    // Only a candidate of the same term counts a granted vote. A refusal only conveys a term.
    case 'RequestVoteReply':
      // The pre-vote was for a term that the receiver has already reached.
      if (message.preVote && message.granted) return stored >= message.asked
      return stored >= message.term && (!message.granted || role !== 'candidate')
    // Only the leader of the same term uses an AppendEntriesReply.
    case 'AppendEntriesReply':
      return stored >= message.term && role !== 'leader' && role !== 'candidate'
    // The request will be refused, and the refusal cannot raise the sender's term, which is already the maximum.
    case 'AppendEntries':
      return stored > message.term && from.disk.durable.currentTerm >= termMax
    case 'RequestVote': {
      const isTaken =
        stored === message.term && to.disk.durable.votedFor !== null && to.disk.durable.votedFor !== message.from
      return (stored > message.term || isTaken) && from.disk.durable.currentTerm >= termMax
    }
    case 'TimeoutNow':
    case 'Farewell':
    case 'Propose':
    case 'ProposeRefused':
    case 'ReadIndex':
    case 'ReadIndexReply':
    case 'InstallSnapshot':
    case 'InstallSnapshotReply':
      return false
  }
}
