/**
 * A pure state machine that decides when an open channel counts as a live link (N2, N3). A link is up once HELLOs were
 * exchanged in both directions. It goes down after a second of silence (or longer: `link-timeouts.ts`), or if the peer
 * sends only `ask`, which means that it is not receiving our frames. The handshake then restarts on the same channel,
 * so a healed cut needs no WebRTC renegotiation. An `ask` is sent before any answer, so that the first side to come up
 * sends nothing that the other would drop.
 */
import type { Millis } from '../host/ports.ts'
import { equalBytes } from '../wire/fields.ts'
import { TIMES } from '../limits.ts'
import type { ChannelFrame } from './frames.ts'

export interface Liveness {
  readonly name: 'greeting' | 'up'
  readonly since: Millis
  /** When the last frame arrived. */
  readonly heard: Millis
  /** When the next ping or `ask` is due. */
  readonly due: Millis
  /** True if the current silence was already extended once because our own timer was late. */
  readonly granted: boolean
  /** Since when the peer has sent only `ask`, which means that it is not receiving our frames. */
  readonly asked: Millis | null
  /**
   * Until this time our answer may still be in flight, so further `ask` frames from the peer do not indicate a problem.
   */
  readonly answeredAt: Millis
  /** When we last replied to an `ask`. */
  readonly repliedAt: Millis
  readonly hello: Uint8Array | null
  /** Until when the link counts as slow, because a large frame has ended a silence that it probably caused (N3d). */
  readonly slowUntil: Millis
}

export interface LinkStep {
  readonly link: Liveness
  readonly send: readonly ('ask' | 'answer' | 'ping')[]
  readonly event: 'up' | 'hello' | 'down' | null
}

const ASK_INTERVAL_MIN: Millis = 50
/** One reply serves `ask` frames that are closer together than this: they were queued, or crossed the reply. */
const REPLY_INTERVAL_MIN: Millis = 200
/**
 * The pause between two `ask` frames is this `share` of the time since the link was lost, up to `max` (N3e). A channel
 * queues them during an outage, and those of a few links would then congest a slow line for good.
 */
const ASK_BACKOFF = { share: 1 / 2, max: 4_000 } as const
/** Caps the round-trip estimate. The handshake took at least one round trip, but may have included other delays. */
const ROUND_TRIP_MAX: Millis = 2_000
/** A smaller frame causes no timeout at 32 kbit/s. */
const LARGE_BYTES = 2 * 1024
/**
 * A slow link tolerates this `silence`: a whole frame takes four seconds at 32 kbit/s. The mark `lasts` only briefly,
 * because a busy processor can look the same.
 */
const SLOW = { silence: 6_000, lasts: 30_000 } as const
/** The number of pings per silence timeout. */
const PINGS_PER_TIMEOUT = TIMES.linkLost / TIMES.ping

/** The state of a channel that has just opened. */
export function startHandshake(now: Millis): Liveness {
  return {
    name: 'greeting',
    since: now,
    heard: now,
    due: now,
    granted: false,
    asked: null,
    answeredAt: now,
    repliedAt: -Infinity,
    hello: null,
    slowUntil: -Infinity,
  }
}

export function handleFrame(
  previous: Liveness,
  frame: ChannelFrame,
  now: Millis,
  silence: Millis = TIMES.linkLost,
): LinkStep {
  const hello = 'hello' in frame ? frame.hello : previous.hello
  const onlyAsksSince =
    frame.type === 'ask'
      ? (previous.asked ?? Math.max(now, previous.answeredAt))
      : frame.type === 'answer'
        ? previous.asked
        : null
  const isLate = previous.name === 'greeting' || now - previous.heard >= silence
  const slowUntil = isLate && payloadBytes(frame) >= LARGE_BYTES ? now + SLOW.lasts : previous.slowUntil
  const shouldReply = frame.type === 'ask' && now - previous.repliedAt >= REPLY_INTERVAL_MIN
  const repliedAt = shouldReply ? now : previous.repliedAt
  const link: Liveness = { ...previous, heard: now, granted: false, asked: onlyAsksSince, repliedAt, hello, slowUntil }
  const isNewHello = hello !== null && (previous.hello === null || !equalBytes(hello, previous.hello))
  const due = now + silence / PINGS_PER_TIMEOUT
  if (link.name === 'up') return { link, send: shouldReply ? ['answer'] : [], event: isNewHello ? 'hello' : null }
  if (shouldReply) return { link: { ...link, due }, send: ['ask', 'answer'], event: null }
  if (frame.type === 'ask') return withoutOutput(link)
  if (frame.type !== 'answer') {
    // The peer is back, so send `ask` now instead of waiting for the timer. One for each frame could fill a slow line.
    const hasJustAsked = link.due > due - ASK_INTERVAL_MIN && link.due <= due
    const isBack = previous.heard <= previous.since && !hasJustAsked
    return isBack ? { link: { ...link, due }, send: ['ask'], event: null } : withoutOutput(link)
  }
  const answeredAt = now + Math.min(now - previous.since, ROUND_TRIP_MAX)
  return { link: { ...link, name: 'up', since: now, due, asked: null, answeredAt }, send: [], event: 'up' }
}

/** Postpones the next ping after a frame was sent, because any frame shows that we are alive. */
export function frameSent(link: Liveness, now: Millis, silence: Millis): Liveness {
  return link.name === 'up' ? { ...link, due: now + silence / PINGS_PER_TIMEOUT } : link
}

/** Restarts the silence timer and makes a ping due at once. */
export function resumeFromIdle(link: Liveness, now: Millis): Liveness {
  return link.name === 'up' ? { ...link, heard: now, due: now } : link
}

/**
 * Applies a reduced silence timeout. The peer could not know of the change, so the shorter timeout counts from now, or
 * from the end of `grace`.
 */
export function shortenTimeout(
  link: Liveness,
  now: Millis,
  { from, to, grace = 0 }: { readonly from: Millis; readonly to: Millis; readonly grace?: Millis },
): Liveness {
  if (to >= from) return link
  return {
    ...link,
    heard: Math.min(now + grace, link.heard + from - to),
    due: Math.min(link.due, now + to / PINGS_PER_TIMEOUT),
  }
}

/**
 * Advances the timers. If our own timer fired late (`isLate`), frames may be queued behind it, so an expired timeout is
 * extended. That happens only once, because a page whose timers are always late must still detect lost links.
 */
export function tickLiveness(
  previous: Liveness,
  now: Millis,
  isLate: boolean,
  silence: Millis = TIMES.linkLost,
): LinkStep {
  const due = now + silence / PINGS_PER_TIMEOUT
  if (previous.name === 'greeting') {
    if (now < previous.due) return withoutOutput(previous)
    const backoff = Math.min((now - previous.since) * ASK_BACKOFF.share, ASK_BACKOFF.max)
    return { link: { ...previous, due: Math.max(due, now + backoff) }, send: ['ask'], event: null }
  }
  if (now >= lostAt(previous, silence)) {
    if (isLate && !previous.granted) {
      return { link: { ...previous, heard: now, asked: null, granted: true, due }, send: ['ping'], event: null }
    }
    return { link: { ...previous, name: 'greeting', since: now, granted: false, due }, send: ['ask'], event: 'down' }
  }
  return now < previous.due ? withoutOutput(previous) : { link: { ...previous, due }, send: ['ping'], event: null }
}

/** The latest time at which `tickLiveness` must be called. */
export function dueAt(link: Liveness, silence: Millis): Millis {
  return link.name === 'up' ? Math.min(link.due, lostAt(link, silence)) : link.due
}

function lostAt({ heard: heardAt, asked: onlyAsksSince, slowUntil }: Liveness, silence: Millis): Millis {
  return Math.min(heardAt, onlyAsksSince ?? Infinity) + Math.max(silence, heardAt < slowUntil ? SLOW.silence : 0)
}

const payloadBytes = (frame: ChannelFrame): number =>
  'message' in frame ? frame.message.byteLength : 'piece' in frame ? frame.piece.byteLength : 0

const withoutOutput = (link: Liveness): LinkStep => ({ link, send: [], event: null })
