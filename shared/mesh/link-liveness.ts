/**
 * Decides when an open channel counts as a link (N2, N3), as a pure state machine. A link is up once HELLOs were exchanged in both
 * directions. It goes down after a second of silence (or longer: `silence.ts`), or if the other side only asks, because it does not hear us.
 * It then greets again on the same channel, so a healed cut needs no new handshake. An `ask` is sent before any answer, so that the first
 * side to be up sends nothing that the other would drop.
 */
import type { Millis } from '../host/ports.ts'
import { TIMES } from '../limits.ts'
import type { ChannelFrame } from './frames.ts'

export interface Liveness {
  readonly name: 'greeting' | 'up'
  readonly since: Millis
  /** When the last frame arrived. */
  readonly heard: Millis
  /** When the next ping or `ask` is due. */
  readonly due: Millis
  /** This silence was already forgiven once, because our own timer was late. */
  readonly granted: boolean
  /** Since when the other side has only sent `ask`, which means that it does not hear us. */
  readonly asked: Millis | null
  /** Until then the other side may not know yet that we hear it: our answer is on its way. */
  readonly answeredAt: Millis
  readonly hello: Uint8Array | null
}

export interface LinkStep {
  readonly link: Liveness
  readonly send: readonly ('ask' | 'answer' | 'ping')[]
  readonly event: 'up' | 'hello' | 'down' | null
}

const ASK_LEAST: Millis = 50
/** The greeting took a round trip at least, but may have waited for other things. */
const ROUND_TRIP_MAX: Millis = 2_000
/** How many pings fit into the silence after which a link is lost. */
const PINGS = TIMES.linkLost / TIMES.ping

/** The state of a channel that has just opened. */
export function greet(now: Millis): Liveness {
  return { name: 'greeting', since: now, heard: now, due: now, granted: false, asked: null, answeredAt: now, hello: null }
}

export function hear(before: Liveness, frame: ChannelFrame, now: Millis, silence: Millis = TIMES.linkLost): LinkStep {
  const hello = 'hello' in frame ? frame.hello : before.hello
  const asked = frame.type === 'ask' ? (before.asked ?? Math.max(now, before.answeredAt)) : frame.type === 'answer' ? before.asked : null
  const link: Liveness = { ...before, heard: now, granted: false, asked, hello }
  const isNew = hello !== null && (before.hello === null || !isSame(hello, before.hello))
  const due = now + silence / PINGS
  if (link.name === 'up') return { link, send: frame.type === 'ask' ? ['answer'] : [], event: isNew ? 'hello' : null }
  if (frame.type === 'ask') return { link: { ...link, due }, send: ['ask', 'answer'], event: null }
  if (frame.type !== 'answer') {
    // The other side is back, so ask now instead of at the next turn.
    const isFresh = link.due > due - ASK_LEAST
    return isFresh ? stay(link) : { link: { ...link, due }, send: ['ask'], event: null }
  }
  const answeredAt = now + Math.min(now - before.since, ROUND_TRIP_MAX)
  return { link: { ...link, name: 'up', since: now, due, asked: null, answeredAt }, send: [], event: 'up' }
}

/** A frame was sent. It shows that we are there, so the next ping can wait. */
export function said(link: Liveness, now: Millis, silence: Millis): Liveness {
  return link.name === 'up' ? { ...link, due: now + silence / PINGS } : link
}

/** Silence counts from now on, and the other side is told at once that we are there. */
export function wake(link: Liveness, now: Millis): Liveness {
  return link.name === 'up' ? { ...link, heard: now, due: now } : link
}

/** Less silence is allowed than before. The other side could not know that, so the shorter time counts from now. */
export function shorten(link: Liveness, now: Millis, { from, to }: { readonly from: Millis; readonly to: Millis }): Liveness {
  if (to >= from) return link
  return { ...link, heard: Math.min(now, link.heard + from - to), due: Math.min(link.due, now + to / PINGS) }
}

/**
 * Time has passed. If our own timer was late (`isLate`), frames may be waiting behind it, so a silence is forgiven. But only once: a page
 * whose timers are always late must still notice lost links.
 */
export function pass(before: Liveness, now: Millis, isLate: boolean, silence: Millis = TIMES.linkLost): LinkStep {
  const due = now + silence / PINGS
  if (before.name === 'greeting') return now < before.due ? stay(before) : { link: { ...before, due }, send: ['ask'], event: null }
  if (now >= lostAt(before, silence)) {
    if (isLate && !before.granted) return { link: { ...before, heard: now, asked: null, granted: true, due }, send: ['ping'], event: null }
    return { link: { ...before, name: 'greeting', since: now, granted: false, due }, send: ['ask'], event: 'down' }
  }
  return now < before.due ? stay(before) : { link: { ...before, due }, send: ['ping'], event: null }
}

/** The latest time at which `pass` has to be called. */
export function dueAt(link: Liveness, silence: Millis): Millis {
  return link.name === 'up' ? Math.min(link.due, lostAt(link, silence)) : link.due
}

const lostAt = ({ heard, asked }: Liveness, silence: Millis): Millis => Math.min(heard, asked ?? Infinity) + silence

const stay = (link: Liveness): LinkStep => ({ link, send: [], event: null })

function isSame(one: Uint8Array, other: Uint8Array): boolean {
  return one.byteLength === other.byteLength && one.every((byte, at) => byte === other[at])
}
