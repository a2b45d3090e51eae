/**
 * Tells why the receiver accepted or rejected a message, from its reply and from its state before and after the step.
 */
import type { Index, Millis } from '../../../shared/raft/types.ts'
import { isPreVote, nameOf } from '../../../shared/trace/message-summary.ts'
import { UNKNOWN_LOG } from '../../../shared/trace/node-view.ts'
import type { DrawnNode, Flight, MessageFields, MessageSummary } from '../../../shared/trace/types.ts'
import { fieldsOf, numberInKey, summaryFields } from './message-fields.ts'
import { isKnownLost } from './message-loss.ts'
import { doesVoteCount } from './queries.ts'
import type { Reason } from './reason-types.ts'
import { lastIndexIn, stepOf, termIn, type RecordedStep } from './recorded-step.ts'
import type { RecordingTimeline } from './timeline.ts'

const UNKNOWN: Reason = { is: 'unknown' }

/** A message as its receiver handles it. */
interface Delivery {
  readonly timeline: RecordingTimeline
  readonly step: RecordedStep
  readonly message: MessageSummary
  readonly fields: MessageFields
  /**
   * The receiver just before this message. A step may handle several, so this includes the effects of the earlier ones.
   */
  readonly node: DrawnNode
}

/** The reason as of the displayed time `at`. It is `unknown` wherever the recording does not hold enough to tell. */
export function reasonOf(timeline: RecordingTimeline, selected: Flight, at: Millis = Infinity): Reason {
  const name = nameOf(selected)
  // The arrival may have been recorded after the message was selected.
  const isSame = (other: Flight): boolean => other.left === selected.left && nameOf(other) === name
  const flight =
    selected.arrives === null ? (timeline.frameAt(selected.left).flights.find(isSame) ?? selected) : selected
  if (flight.arrives === null) return isKnownLost(timeline, flight) ? { is: 'lost' } : UNKNOWN
  if (at < flight.arrives) return { is: 'in-flight' }
  const step = stepOf(timeline, flight, 'heard')
  if (step === null) return UNKNOWN
  let node = step.before
  for (const message of step.event.heard) {
    const isSelected = nameOf(message) === name
    const fields = isSelected ? fieldsOf(timeline, flight) : summaryFields(message, timeline.participants)
    const delivery: Delivery = { timeline, step, message, fields, node }
    const reason = reasonFor(delivery)
    if (isSelected) return reason
    node = nodeAfter(delivery, reason)
  }
  return UNKNOWN
}

function reasonFor(delivery: Delivery): Reason {
  const { message, node, step } = delivery
  const staleTerm: Reason | null = message.term < node.term ? { is: 'stale-term', currentTerm: node.term } : null
  const isAdopted = message.term > node.term && !(isPreVote(message) && message.yes)
  const steppedDown: Reason | null = isAdopted ? { is: 'stepped-down', term: message.term } : null
  const outdated: Reason | null = node.role !== 'leader' || message.term < node.term ? { is: 'outdated' } : null
  switch (message.type) {
    case 'RequestVote':
      return staleTerm ?? voteReason(delivery)
    case 'AppendEntries':
      return staleTerm ?? appendReason(delivery)
    case 'InstallSnapshot':
      return staleTerm ?? snapshotReason(delivery)
    case 'TimeoutNow':
      return (
        staleTerm ?? {
          is: step.after.term > message.term && step.after.votedFor === node.id ? 'campaigned' : 'received',
        }
      )
    case 'RequestVoteReply':
      return steppedDown ?? voteReplyReason(delivery)
    case 'AppendEntriesReply':
      return steppedDown ?? outdated ?? (message.yes ? ackReason(delivery) : rejectionReason(delivery))
    case 'InstallSnapshotReply': {
      const offset = numberInKey(message)
      const continues =
        offset !== null && answers(delivery, 'InstallSnapshot').some((chunk) => numberInKey(chunk) === offset)
      return steppedDown ?? outdated ?? (continues ? { is: 'snapshot-incomplete', offset } : { is: 'received' })
    }
    case 'Propose':
      return proposalReason(delivery)
    case 'ReadIndex':
      return {
        is: answers(delivery, 'ReadIndexReply').some(({ key, yes }) => key === message.key && !yes)
          ? 'refused'
          : 'received',
      }
    case 'ProposeRefused':
    case 'ReadIndexReply':
    case 'Farewell':
      return { is: 'received' }
  }
}

/** The messages of this type that the receiver sent to the sender in the same step. */
function answers({ step, message }: Delivery, type: MessageSummary['type']): readonly MessageSummary[] {
  return step.event.said.filter((other) => other.type === type && other.to === message.from)
}

// Requests

function voteReason(delivery: Delivery): Reason {
  const { message, fields, node, step } = delivery
  const reply = voteReply(delivery)
  const isInTerm = message.term === node.term
  // A node that crashes before its vote is durable sends no reply.
  if (reply?.yes ?? (step.after.term === message.term && step.after.votedFor === message.from)) return { is: 'granted' }
  const isIgnored = reply === undefined && (step.after.term < message.term || (isInTerm && node.leader !== null))
  if (isIgnored || (isPreVote(message) && node.role === 'leader')) return { is: 'has-leader' }
  if (isInTerm && node.votedFor !== null && node.votedFor !== message.from) {
    return { is: 'already-voted', votedFor: node.votedFor }
  }
  const lastLogIndex = lastIndexIn(node.log)
  const lastLogTerm = lastLogIndex === null ? null : termIn(node.log, lastLogIndex)
  if (
    lastLogIndex === null ||
    lastLogTerm === null ||
    fields.lastLogIndex === undefined ||
    fields.lastLogTerm === undefined
  ) {
    return UNKNOWN
  }
  const isBehind =
    fields.lastLogTerm === lastLogTerm ? fields.lastLogIndex < lastLogIndex : fields.lastLogTerm < lastLogTerm
  if (isBehind) return { is: 'log-behind', lastLogIndex, lastLogTerm }
  return isPreVote(message) ? { is: 'has-leader' } : UNKNOWN
}

/** The reply to a real vote request waits for a save, so it may be in a later event. */
function voteReply({ timeline, step, message }: Delivery): MessageSummary | undefined {
  const isReply = ({ type, from, to, key }: MessageSummary): boolean =>
    type === 'RequestVoteReply' && from === message.to && to === message.from && key === message.key
  const events = isPreVote(message) ? [step.event] : timeline.events.slice(step.place)
  const replied = events.find((event) => event.is === 'turn' && event.said.some(isReply))
  return replied?.is === 'turn' ? replied.said.find(isReply) : undefined
}

function appendReason(delivery: Delivery): Reason {
  const { message, fields, node, step } = delivery
  const { prevLogIndex } = fields
  // A rejection is sent at once, and has the key of its request.
  const isRejected = answers(delivery, 'AppendEntriesReply').some(({ key, yes }) => key === message.key && !yes)
  if (!isRejected && message.entries === 0) return { is: 'heartbeat' }
  const lastLogIndex = lastIndexIn(node.log)
  if (prevLogIndex === undefined || lastLogIndex === null) return UNKNOWN
  if (isRejected) {
    if (prevLogIndex > lastLogIndex) return { is: 'no-entry', prevLogIndex, lastLogIndex }
    const term = termIn(node.log, prevLogIndex)
    return term === null || term === fields.prevLogTerm ? UNKNOWN : { is: 'other-term', prevLogIndex, term }
  }
  const to = prevLogIndex + (fields.entries?.length ?? message.entries)
  // Entries before the drawn ones cannot be compared. If they are committed, they match.
  if (prevLogIndex + 1 < node.log.first && Math.min(to, node.log.first - 1) > node.commitIndex) return UNKNOWN
  for (let from = Math.max(prevLogIndex + 1, node.log.first); from <= to; from++) {
    if (from > lastLogIndex) return step.event.now.log === undefined ? UNKNOWN : { is: 'appended', from, to }
    const term = fields.entries?.[from - prevLogIndex - 1]?.term ?? termIn(step.after.log, from)
    if (term === termIn(node.log, from)) continue
    return term === null || step.event.now.log === undefined ? UNKNOWN : { is: 'overwrote', from, to }
  }
  return { is: 'had-entries' }
}

function snapshotReason(delivery: Delivery): Reason {
  const { message, fields, node, step } = delivery
  const sentAt = ({ key }: MessageSummary): string | undefined => key.split(' ')[0]
  const reply = answers(delivery, 'InstallSnapshotReply').find((other) => sentAt(other) === sentAt(message))
  const offset = reply === undefined ? null : numberInKey(reply)
  if (offset !== null) return { is: 'snapshot-incomplete', offset }
  const { lastIncludedIndex, lastIncludedTerm } = fields
  if (lastIncludedIndex === undefined) {
    // Only a snapshot makes a log begin after its former end.
    const index = step.after.log.first - 1
    const isReplaced = step.after.log.cells.length === 0 && index > (lastIndexIn(node.log) ?? Infinity)
    return isReplaced ? { is: 'snapshot-installed', lastIncludedIndex: index } : UNKNOWN
  }
  if (lastIncludedIndex <= node.commitIndex || termIn(node.log, lastIncludedIndex) === lastIncludedTerm) {
    return { is: 'snapshot-not-needed' }
  }
  return step.after.commitIndex >= lastIncludedIndex ? { is: 'snapshot-installed', lastIncludedIndex } : UNKNOWN
}

function proposalReason(delivery: Delivery): Reason {
  const { message, node, step } = delivery
  if (answers(delivery, 'ProposeRefused').some(({ key }) => key === message.key)) return { is: 'refused' }
  // The key is the id of the first command.
  const { first, cells } = step.after.log
  const from =
    cells.findIndex(({ edit }, k) => edit === message.key && first + k > (lastIndexIn(node.log) ?? Infinity)) + first
  const to = from + message.entries - 1
  return from >= first && to < first + cells.length ? { is: 'appended', from, to } : { is: 'received' }
}

// Replies

function voteReplyReason({ message, node, step }: Delivery): Reason {
  if (!message.yes) return { is: 'vote-refused' }
  const [role, term] = isPreVote(message) ? ['pre-candidate', node.term + 1] : ['candidate', node.term]
  if (node.role !== role || numberInKey(message) !== term) return { is: 'outdated' }
  if (node.voters.length === 0) return UNKNOWN
  if (!doesVoteCount(message.from, node)) return { is: 'received' }
  const votes = node.voters.filter((voter) => [node.id, message.from, ...node.votes].includes(voter)).length
  const needed = majorityOf(node)
  if (votes < needed) return { is: 'vote-counted', votes, needed }
  return (isPreVote(message) ? step.after.term === term : step.after.role === 'leader')
    ? { is: 'majority', votes }
    : UNKNOWN
}

function ackReason({ message, fields: { matchIndex }, node, step }: Delivery): Reason {
  if (matchIndex === undefined) return UNKNOWN
  const { commitIndex } = step.after
  const hasCommitted = commitIndex > node.commitIndex && matchIndex > node.commitIndex && step.after.term === node.term
  if (node.progress === undefined) {
    const isOnlyCause = hasCommitted && step.event.heard.length === 1
    return isOnlyCause ? { is: 'committed', matchIndex, commitIndex } : { is: 'matched', matchIndex }
  }
  const known = node.progress.find((one) => one.node === message.from)
  if (known === undefined) return { is: 'outdated' }
  if (matchIndex <= known.matchIndex) return { is: 'confirmed', matchIndex: known.matchIndex }
  const isOnMajority = (index: Index): boolean => {
    const others = node
      .progress!.filter((one) => (one === known ? matchIndex : one.matchIndex) >= index)
      .map((one) => one.node)
    return node.voters.filter((voter) => voter === node.id || others.includes(voter)).length >= majorityOf(node)
  }
  if (hasCommitted && matchIndex >= commitIndex && isOnMajority(commitIndex)) {
    return { is: 'committed', matchIndex, commitIndex }
  }
  const term = termIn(node.log, matchIndex)
  const isEarlier = term !== null && term < node.term && matchIndex > commitIndex && isOnMajority(matchIndex)
  return isEarlier ? { is: 'earlier-term', matchIndex, term } : { is: 'matched', matchIndex }
}

function rejectionReason(delivery: Delivery): Reason {
  const { timeline, message, fields, node, step } = delivery
  const rejected = fields.prevLogIndex
  if (rejected === undefined) return UNKNOWN
  if (node.progress === undefined) {
    const [probe] = answers(delivery, 'AppendEntries')
    const probed = probe === undefined ? undefined : summaryFields(probe, timeline.participants).prevLogIndex
    return probed !== undefined && probed < rejected ? { is: 'stepped-back', nextIndex: probed + 1 } : UNKNOWN
  }
  const [was, nextIndex] = [node, step.after].map(
    ({ progress }) => progress?.find((one) => one.node === message.from)?.nextIndex,
  )
  if (was === undefined) return { is: 'outdated' }
  if (nextIndex === undefined) return UNKNOWN
  return nextIndex < was && nextIndex <= rejected ? { is: 'stepped-back', nextIndex } : { is: 'rejection-ignored' }
}

function majorityOf({ voters }: DrawnNode): number {
  return Math.floor(voters.length / 2) + 1
}

// Several messages in one step

/** The receiver after one message of a step. A recording holds only the state after the last one. */
function nodeAfter({ message, fields, node: before, step }: Delivery, reason: Reason): DrawnNode {
  const { type, from, term } = message
  const isFromLeader = (type === 'AppendEntries' || type === 'InstallSnapshot') && reason.is !== 'stale-term'
  const isVoteRequest = type === 'RequestVote' && !isPreVote(message) && reason.is !== 'has-leader'
  const hasNewTerm = term > before.term && (isFromLeader || isVoteRequest || reason.is === 'stepped-down')
  const node: DrawnNode = {
    ...before,
    ...(hasNewTerm && { term, role: 'follower', votedFor: null, leader: null }),
    ...(isFromLeader && { role: 'follower', leader: from }),
  }
  const withProgress = (change: { readonly nextIndex: Index } | { readonly matchIndex: Index }): DrawnNode =>
    node.progress === undefined
      ? node
      : { ...node, progress: node.progress.map((one) => (one.node === from ? { ...one, ...change } : one)) }
  if (reason.is === 'granted' && isVoteRequest) return { ...node, role: 'follower', votedFor: from }
  if (reason.is === 'vote-counted') return { ...node, votes: [...node.votes, from] }
  if (reason.is === 'majority' && isPreVote(message)) {
    return { ...node, role: 'candidate', term: node.term + 1, votedFor: node.id, votes: [] }
  }
  if (reason.is === 'majority') return { ...node, role: 'leader', leader: node.id }
  if (reason.is === 'stepped-back') return withProgress({ nextIndex: reason.nextIndex })
  if (reason.is === 'matched' || reason.is === 'earlier-term') return withProgress({ matchIndex: reason.matchIndex })
  if (reason.is === 'committed') {
    return { ...withProgress({ matchIndex: reason.matchIndex }), commitIndex: reason.commitIndex }
  }
  if (reason.is === 'snapshot-installed') {
    return { ...node, log: { first: reason.lastIncludedIndex + 1, cells: [] }, commitIndex: reason.lastIncludedIndex }
  }
  if (reason.is !== 'appended' && reason.is !== 'overwrote') return node
  const { log } = step.after
  const added =
    fields.entries?.filter(({ index }) => index >= reason.from) ??
    log.cells.slice(reason.from - log.first, reason.to + 1 - log.first)
  const cells = [...node.log.cells.slice(0, reason.from - node.log.first), ...added]
  return {
    ...node,
    log: node.log.first + cells.length - 1 === reason.to ? { first: node.log.first, cells } : UNKNOWN_LOG,
  }
}
