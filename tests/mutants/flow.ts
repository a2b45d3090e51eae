/** Mutants for bugs in the limits of what is in flight to a member. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const flow = inFile('flowControl')
const replication = inFile('replication')
const snapshot = inFile('snapshot')

export const FLOW: readonly Mutant[] = [
  mutant(
    'the number of messages in flight to one member has no limit',
    'ours',
    flow('inFlightCount >= limits.appendsInFlight ||', '', 'isFull'),
  ),
  mutant(
    'a message has no limit of bytes',
    'ours',
    replication('messageBytes(progress.flow, node.settings), entrySize)', 'Infinity, entrySize)', 'nextEntriesFor'),
  ),
  mutant(
    'a message is as large as the window',
    'ours',
    flow('window, Math.max(windowMin / 2, window / 4))', 'Math.max(windowMin, window))', 'messageBytes'),
  ),
  mutant(
    'the flow control window is ignored',
    'ours',
    flow(' || bytesUnderWay(flow) + messageBytes(flow, limits) > flow.window)', ')', 'isFull'),
  ),
  mutant(
    'any answer frees a message, as that to a heartbeat',
    'ours',
    flow(
      'if (lastAckedPosition === -1) return flow',
      'if (lastAckedPosition === -1) return { ...flow, underWay: inFlight.slice(1) }',
      'acked',
    ),
  ),
  mutant(
    'an ack frees all messages, also those that it does not cover',
    'ours',
    flow('inFlight.slice(lastAckedPosition + 1)', '[]', 'acked'),
  ),
  mutant(
    'an ack frees the oldest message only',
    'ours',
    flow('inFlight.slice(lastAckedPosition + 1)', 'inFlight.slice(1)', 'acked'),
  ),
  mutant(
    'messages sent before a rejection count as in flight forever',
    'ours',
    replication(
      'progress.matchIndex) + 1,\n    flow: lost(flow, rejection.hintIndex, moment.now, settings),',
      'progress.matchIndex) + 1,',
      'progressAfterRejection',
    ),
  ),
  mutant('the window never shrinks', 'RFC 6817', flow('Math.floor(flow.window / 2)', 'flow.window', 'adjustWindow')),
  mutant(
    'the window never grows',
    'ours',
    flow('flow.window + Math.floor(bytes * gain)', 'flow.window + 0 * gain', 'adjustWindow'),
  ),
  mutant(
    'the window grows without end',
    'ours',
    flow(
      'return Math.max(windowMin, appendBytes * appendsInFlight)',
      'return windowMin + appendBytes * appendsInFlight * Infinity',
      'windowMax',
    ),
  ),
  mutant(
    'the window shrinks below the least',
    'ours',
    flow('Math.max(Math.floor(flow.window / 2), windowMin)', 'Math.floor(flow.window / 2)', 'adjustWindow'),
  ),
  mutant(
    'the window is halved for each ack that is late',
    'RFC 5681',
    flow('const isSentSinceShrink = sentAt >= flow.narrowedAt', 'const isSentSinceShrink = true', 'adjustWindow'),
  ),
  mutant(
    'few bytes widen the window, and narrow it',
    'RFC 7661',
    flow('if (2 * bytesInFlight < flow.window) return updated', '', 'adjustWindow'),
  ),
  mutant(
    'any ack is prompt',
    'RFC 6817',
    flow(
      '1 - (roundTrip - updated.leastTook) / heartbeat',
      '1 - Math.min(roundTrip - updated.leastTook, 0) / heartbeat',
      'adjustWindow',
    ),
  ),
  mutant(
    'an answer that waited for a late leader narrows the window',
    'ours',
    flow('if (isLate) return flow', '', 'adjustWindow'),
  ),
  mutant(
    'a longer round trip is never learnt',
    'RFC 6817',
    flow(
      'return now - flow.measuredAt < REMEASURE_AFTER_ROUND_TRIPS * roundTrip ? updated :',
      'return roundTrip >= 0 ? updated :',
      'adjustWindow',
    ),
  ),
  mutant(
    'the round trip is measured all the time',
    'ours',
    flow('now - flow.measuredAt < REMEASURE_AFTER_ROUND_TRIPS * roundTrip', 'now < flow.measuredAt', 'adjustWindow'),
  ),
  mutant(
    'a message that was sent before the measurement began is measured',
    'ours',
    flow(
      'return isSentSinceShrink ? { ...flow, window: windowMin',
      'return roundTrip >= 0 ? { ...flow, window: windowMin',
      'adjustWindow',
    ),
  ),
  mutant(
    'a message that another overtook is sent again',
    'ours',
    replication('if (isReordered) {', 'if (isReordered && node.currentTerm < 0) {', 'progressAfterRejection'),
  ),
  mutant(
    'a lost message is never noticed',
    'ours',
    flow('< roundTrip + heartbeat', '< roundTrip + heartbeat * Infinity', 'mayStillArrive'),
  ),
  mutant(
    'on a slow link a message counts as lost before its ack is due',
    'ours',
    flow('< roundTrip + heartbeat', '< 0 * roundTrip + heartbeat', 'mayStillArrive'),
  ),
  mutant(
    'bulk data counts as lost while it waits in the queue of its link',
    'ours',
    flow('? BULK_QUEUE_TIME : 0', '? 0 * BULK_QUEUE_TIME : 0', 'mayStillArrive'),
  ),
  mutant(
    'a lost small message is resent as late as bulk data',
    'ours',
    flow('> BULK_BYTES', '> 0 * BULK_BYTES', 'mayBeQueued'),
  ),
  mutant(
    'small messages that share a large frame do not count as bulk data',
    'ours',
    flow('message.sentAt === sentAt)', 'message.sentAt === sentAt).slice(0, 1)', 'mayBeQueued'),
  ),
  mutant(
    'a rejected message counts as still queued',
    'ours',
    replication('flow, overtaken:', 'overtaken:', 'progressAfterRejection'),
  ),
  mutant(
    'the window outlives a loss of bulk data',
    'RFC 5681',
    flow('Math.min(flow.window, windowMin)', 'Math.max(flow.window, windowMin)', 'lost'),
  ),
  mutant(
    'the window outlives a silence',
    'ours',
    replication(
      'nextIndex: progress.matchIndex + 1, flow: newFlow(node.settings)',
      'nextIndex: progress.matchIndex + 1, flow: clearInFlight(progress.flow)',
      'heartbeatIfDue',
    ),
  ),
  mutant(
    'chunks of a snapshot ignore the window',
    'ours',
    flow('Math.min(limits.chunkBytes, window)', 'limits.chunkBytes + 0 * window', 'chunkBytes'),
  ),
  mutant(
    'answers to chunks of a snapshot do not measure the round trip',
    'ours',
    snapshot(
      'const hasChunkArrived = reply.offset === offset + bytes',
      'const hasChunkArrived = offset + bytes < 0',
      'handleInstallReply',
    ),
  ),
]
