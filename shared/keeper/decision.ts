/**
 * Keep and Stop as ordered decisions (K11). Servers store the newest one of each list, and compare it with those of
 * other servers.
 */

export interface KeepDecision {
  /** True for Keep, false for Stop. */
  readonly on: boolean
  /**
   * Orders the decisions of one list: wall time in milliseconds, raised if necessary to exceed the previous decision's.
   */
  readonly at: number
}

/**
 * The number of the Stop for a list whose link was replaced. It is the highest that Redis records allow, so no Keep
 * overrules it.
 */
export const FINAL_STOP = 999_999_999_999_999

/** True if `decision` replaces `known`. Of two with the same number, Stop wins. */
export function isNewer(decision: KeepDecision, known: KeepDecision | null): boolean {
  return known === null || decision.at > known.at || (decision.at === known.at && known.on && !decision.on)
}

export function newest(one: KeepDecision | null, other: KeepDecision | null): KeepDecision | null {
  return one !== null && isNewer(one, other) ? one : other
}

/** The decision for a press of Keep or Stop. It is newer than `known`, even if the clock is behind. */
export function decide(on: boolean, known: KeepDecision | null, now: number): KeepDecision {
  return { on, at: Math.max((known?.at ?? 0) + 1, Math.floor(now)) }
}

/**
 * The decision for a tab's request. Null if the request repeats a Stop that is not newer than `known`. A repeated
 * Stop's number is capped at what a new press would get.
 */
export function decideOn(
  { on, repeats }: { readonly on: boolean; readonly repeats?: number },
  known: KeepDecision | null,
  now: number,
): KeepDecision | null {
  const pressed = decide(on, known, now)
  if (repeats === undefined) return pressed
  const repeated = { on, at: Math.min(repeats, pressed.at) }
  return isNewer(repeated, known) ? repeated : null
}
