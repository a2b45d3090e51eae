/** When to try a link again: a random delay (full jitter) with a limit that doubles from a quarter of a second to ten seconds. Pure. */
import type { Millis } from '../host/ports.ts'

export const RETRY = { first: 250, max: 10_000, least: 50, stable: 60_000 } as const
/** An attempt has failed if HELLOs were not exchanged within this time. */
export const CONNECT_WITHIN: Millis = 10_000

/** `random` in [0, 1), so that two tabs that lost each other do not retry in step. */
export function retryDelay(failures: number, random: number): Millis {
  const ceiling = Math.min(RETRY.max, RETRY.first * 2 ** Math.min(failures, 16))
  return RETRY.least + random * (ceiling - RETRY.least)
}

/** How many failures still count after a link that lasted for `lasted`. */
export function failuresKept(failures: number, lasted: Millis): number {
  return lasted >= RETRY.stable ? 0 : failures
}
