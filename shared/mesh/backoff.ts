/** Backoff for reconnecting a peer link: full jitter, with a ceiling that doubles from 250 ms to ten seconds. Pure. */
import type { Millis } from '../host/ports.ts'

export const RETRY = { first: 250, max: 10_000, least: 50, stable: 60_000 } as const
/** A connection attempt fails if HELLOs were not exchanged within this time. */
export const CONNECT_TIMEOUT: Millis = 10_000

/** `random` is in [0, 1). The jitter keeps two disconnected tabs from retrying in lockstep. */
export function retryDelay(failures: number, random: number): Millis {
  const ceiling = Math.min(RETRY.max, RETRY.first * 2 ** Math.min(failures, 16))
  return RETRY.least + random * (ceiling - RETRY.least)
}

/** The failure count to carry over after a link that was up for `uptime`. A stable link resets it. */
export function remainingFailures(failures: number, uptime: Millis): number {
  return uptime >= RETRY.stable ? 0 : failures
}
