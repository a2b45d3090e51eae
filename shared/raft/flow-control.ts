/**
 * How many bytes may be under way to one member. An ack frees the messages that it covers (etcd's Inflights). A window in bytes holds
 * back the rest, which gathers for the next message. The window grows while acks are prompt. It is halved when an ack takes a heartbeat
 * longer than the fastest one did, since a heartbeat would wait as long behind the entries. (Slow start as in TCP; an unused window does
 * not grow, RFC 7661; delay shows congestion, RFC 6817.) Acks include the member's save, so a slow disk narrows the window as well.
 *
 * Example: the fastest ack took 10 ms, a heartbeat is due every 50 ms, the window is 64 KiB and full. An ack for 32 KiB arrives
 *   after 10 ms: no delay, so the window grows by all 32 KiB, to 96 KiB;
 *   after 35 ms: half a heartbeat late, so it grows by half of them, to 80 KiB;
 *   after 70 ms: more than a heartbeat late, so it is halved, to 32 KiB.
 */
import type { Index, Millis, Timing } from './types.ts'

export interface FlowLimits {
  /** AppendEntries carry about this many bytes of entries at most. */
  readonly appendBytes: number
  /** The most AppendEntries with entries that may be under way to one follower. */
  readonly appendsInFlight: number
  /** The least size of the window. Its largest size is `appendBytes` x `appendsInFlight`. */
  readonly windowMin: number
  /** The most bytes in one chunk of a snapshot. */
  readonly chunkBytes: number
}

/** A message with entries that is not acked yet, or the one probe that is under way. */
export interface Sent {
  /** The index of its last entry; for a probe without entries, the index that it asks about. */
  readonly last: Index
  /** About how many bytes its entries have. */
  readonly bytes: number
  readonly sentAt: Millis
}

export interface Flow {
  /** Messages sent and not acked, oldest first. */
  readonly underWay: readonly Sent[]
  /**
   * How many bytes may be under way. 0 means: wait until nothing is under way, then send one entry alone and measure how long its ack
   * takes.
   */
  readonly window: number
  /** The shortest time that an ack has taken: the way there, a save, and the way back. Infinity before the first ack. */
  readonly leastTook: Millis
  /** When the window was last narrowed. Messages sent before that say nothing about the narrower window. */
  readonly narrowedAt: Millis
  /** When one entry was last sent alone to measure the way. */
  readonly measuredAt: Millis
}

/** An ack, or the answer to a chunk of a snapshot. */
interface Arrival {
  readonly bytes: number
  /** All bytes that were under way, including these. */
  readonly bytesUnderWay: number
  readonly sentAt: Millis
}

type FlowSettings = FlowLimits & Pick<Timing, 'heartbeat'>

/** When an answer was processed. */
export interface Hearing {
  readonly now: Millis
  /** This node's timers were late, so the answer may have waited in its inbox. */
  readonly isLate: boolean
}

/**
 * If acks stay late at the least window, the route may have changed. The way is then measured again, at most once in this many ack times.
 */
const MEASURE_EVERY = 30

/** For a member of which nothing is known yet. */
export function newFlow({ windowMin }: FlowLimits): Flow {
  return { underWay: [], window: windowMin, leastTook: Infinity, narrowedAt: -Infinity, measuredAt: -Infinity }
}

export function bytesUnderWay({ underWay }: Flow): number {
  let total = 0
  for (const { bytes } of underWay) total += bytes
  return total
}

/** The size of one message: a part of the window, so that several messages are under way at a time and none delays the next for long. */
export function messageBytes({ window }: Flow, { appendBytes, windowMin }: FlowLimits): number {
  return Math.min(appendBytes, window, Math.max(windowMin / 2, window / 4))
}

/** The size of one chunk of a snapshot. Only one chunk is under way at a time. */
export function chunkBytes({ window }: Flow, limits: FlowLimits): number {
  return Math.min(limits.chunkBytes, window)
}

/** True if another full message does not fit the window. If nothing is under way, one message may always go, whatever its size. */
export function isFull(flow: Flow, limits: FlowLimits): boolean {
  const { length } = flow.underWay
  return length > 0 && (length >= limits.appendsInFlight || bytesUnderWay(flow) + messageBytes(flow, limits) > flow.window)
}

export function sent(flow: Flow, message: Sent): Flow {
  return { ...flow, underWay: [...flow.underWay, message] }
}

/** True if the entries after `index` were sent so recently that they may still arrive. */
export function mayStillArrive({ underWay, leastTook }: Flow, index: Index, now: Millis, { heartbeat }: FlowSettings): boolean {
  const way = leastTook < Infinity ? leastTook : 0
  const next = underWay.find(({ last }) => last > index)
  return next !== undefined && now - next.sentAt < way + heartbeat
}

/** Forgets what is under way, because it may be lost. */
export function forget(flow: Flow): Flow {
  return { ...flow, underWay: [] }
}

/** The member has everything up to `matchIndex`. */
export function acked(flow: Flow, matchIndex: Index, hearing: Hearing, settings: FlowSettings): Flow {
  const { underWay } = flow
  const newest = underWay.findLastIndex(({ last }) => last <= matchIndex)
  if (newest === -1) return flow
  const left = { ...flow, underWay: underWay.slice(newest + 1) }
  const total = bytesUnderWay(flow)
  const { sentAt } = underWay[newest]!
  return arrived(left, { bytes: total - bytesUnderWay(left), bytesUnderWay: total, sentAt }, hearing, settings)
}

/** Adjusts the window to the time that an answer took. */
export function arrived(flow: Flow, { bytes, bytesUnderWay, sentAt }: Arrival, { now, isLate }: Hearing, settings: FlowSettings): Flow {
  if (isLate) return flow
  const { windowMin, heartbeat } = settings
  const took = now - sentAt
  const isCurrent = sentAt >= flow.narrowedAt
  if (flow.window === 0) return isCurrent ? { ...flow, window: windowMin, leastTook: took } : flow
  const told = took < flow.leastTook ? { ...flow, leastTook: took } : flow
  // With less than half of the window in use, a prompt ack does not show that more would fit.
  if (2 * bytesUnderWay < flow.window) return told
  const room = 1 - (took - told.leastTook) / heartbeat
  if (room >= 0) return { ...told, window: Math.min(flow.window + Math.floor(bytes * room), windowMax(settings)) }
  // Halve once a round trip at most: later acks may still belong to messages sent before the window was narrowed.
  if (!isCurrent) return told
  if (flow.window > windowMin) return { ...told, window: Math.max(Math.floor(flow.window / 2), windowMin), narrowedAt: now }
  return now - flow.measuredAt < MEASURE_EVERY * took ? told : { ...told, window: 0, narrowedAt: now, measuredAt: now }
}

function windowMax({ windowMin, appendBytes, appendsInFlight }: FlowLimits): number {
  return Math.max(windowMin, appendBytes * appendsInFlight)
}
