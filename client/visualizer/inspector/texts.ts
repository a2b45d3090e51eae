/** The inspector's dictionary sections, and the sentence for each reason of a receiver. */
import { isPreVote } from '../../../shared/trace/message-summary.ts'
import type { MessageSummary } from '../../../shared/trace/types.ts'
import { visualizerTexts } from '../i18n/texts.svelte.ts'
import type { NodeNames } from '../playback/node-names.ts'
import type { Reason, ReplyReason } from '../playback/reason-types.ts'

export const INSPECTOR = visualizerTexts('inspector')
const REASONS = visualizerTexts('reasons')

/** One sentence on what the receiver does with the message, and why. */
export function describeReason(reason: Reason, message: MessageSummary, nameOf: NodeNames): string {
  const who = nameOf(message.to)
  switch (reason.is) {
    case 'lost':
      return REASONS.lost(who)
    case 'in-flight':
    case 'unknown':
      return REASONS.unknown(who)
    case 'stale-term':
      return REASONS.staleTerm(who, reason.currentTerm)
    case 'granted':
      return isPreVote(message) ? REASONS.wouldGrant(who) : REASONS.granted(who)
    case 'already-voted':
      return REASONS.alreadyVoted(who, nameOf(reason.votedFor))
    case 'log-behind':
      return REASONS.logBehind(who, reason.lastLogIndex, reason.lastLogTerm)
    case 'has-leader':
      return REASONS.hasLeader(who)
    case 'no-entry':
      return REASONS.noEntry(who, reason.prevLogIndex, reason.lastLogIndex)
    case 'other-term':
      return REASONS.otherTerm(who, reason.prevLogIndex, reason.term)
    case 'heartbeat':
      return REASONS.heartbeat(who)
    case 'appended':
      return message.type === 'Propose' ? REASONS.proposed(who, reason.to) : REASONS.appended(who, reason.to)
    case 'overwrote':
      return REASONS.overwrote(who, reason.from)
    case 'had-entries':
      return REASONS.hadEntries(who)
    case 'snapshot-installed':
      return REASONS.snapshotInstalled(who, reason.lastIncludedIndex)
    case 'snapshot-not-needed':
      return REASONS.snapshotNotNeeded(who)
    case 'snapshot-incomplete':
      return (message.type === 'InstallSnapshot' ? REASONS.snapshotIncomplete : REASONS.snapshotContinues)(
        who,
        reason.offset,
      )
    case 'stepped-down':
    case 'outdated':
    case 'vote-refused':
    case 'vote-counted':
    case 'majority':
    case 'matched':
    case 'committed':
    case 'earlier-term':
    case 'confirmed':
    case 'stepped-back':
    case 'rejection-ignored':
      return describeReplyReason(reason, message, who)
    case 'refused':
      return REASONS.refused(who)
    case 'campaigned':
      return REASONS.campaigned(who)
    case 'received':
      return REASONS.received(who)
  }
}

function describeReplyReason(reason: ReplyReason, message: MessageSummary, who: string): string {
  switch (reason.is) {
    case 'stepped-down':
      return REASONS.steppedDown(who, reason.term)
    case 'outdated':
      return REASONS.outdated(who)
    case 'vote-refused':
      return REASONS.voteRefused(who)
    case 'vote-counted':
      return REASONS.voteCounted(who, reason.votes, reason.needed)
    case 'majority':
      return (isPreVote(message) ? REASONS.preVoteWon : REASONS.elected)(who, reason.votes)
    case 'matched':
      return REASONS.matched(who, reason.matchIndex)
    case 'committed':
      return REASONS.committed(who, reason.matchIndex, reason.commitIndex)
    case 'earlier-term':
      return REASONS.earlierTerm(who, reason.matchIndex, reason.term)
    case 'confirmed':
      return REASONS.confirmed(who, reason.matchIndex)
    case 'stepped-back':
      return REASONS.steppedBack(who, reason.nextIndex)
    case 'rejection-ignored':
      return REASONS.rejectionIgnored(who)
  }
}
