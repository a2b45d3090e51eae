/**
 * Measures whether this tab's timers are late, as in throttled and overloaded pages (L11). Visibility does not show this: a hidden tab
 * may be punctual and a visible one late.
 */
import { TIMES } from '../limits.ts'
import type { Clock, Millis } from './ports.ts'
import type { Ticks } from './ticker.ts'

const EVERY: Millis = 250
/** The samples of three seconds. */
const SAMPLES = 12
/** A tab that was late counts as late for this long, so that leadership does not go back and forth. */
export const STAYS_LATE: Millis = 30_000

export class TimerLag {
  /** A timer is late after this time: one heartbeat interval, which is longer in a large cluster (E31). */
  tolerance: Millis = TIMES.heartbeat
  readonly #changed: () => void
  /** How late the last timers were. */
  #samples: readonly Millis[] = []
  #lateUntil: Millis = -Infinity
  #isLate = false

  constructor(clock: Pick<Clock, 'now'>, ticks: Ticks, changed: () => void) {
    this.#changed = changed
    // A device that saves power lets timers wait, which says nothing about the time when it is used.
    ticks.every(EVERY, (late) => this.#note(clock.now(), ticks.areRare ? 0 : late))
  }

  get isLate(): boolean {
    return this.#isLate
  }

  /** Late means that half of the samples exceed a heartbeat, so a single long stall does not count. */
  #note(now: Millis, lateness: Millis): void {
    this.#samples = [...this.#samples.slice(1 - SAMPLES), lateness]
    const late = this.#samples.filter((sample) => sample > this.tolerance).length
    if (late > SAMPLES / 2) this.#lateUntil = now + STAYS_LATE
    const isLate = now < this.#lateUntil
    if (isLate === this.#isLate) return
    this.#isLate = isLate
    this.#changed()
  }
}
