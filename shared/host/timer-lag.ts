/**
 * Measures whether this tab's timers lag, as in throttled and overloaded pages (L11). Visibility does not reveal this:
 * a hidden tab may be on time and a visible one late.
 */
import { TIMES } from '../limits.ts'
import type { Clock, Millis } from './ports.ts'
import type { Ticks } from './ticker.ts'

const SAMPLE_INTERVAL: Millis = 250
/** Three seconds' worth of samples. */
const SAMPLES = 12
/** A tab counts as late for this long after it last lagged, so that leadership does not flap. */
export const STAYS_LATE: Millis = 30_000

export class TimerLag {
  /** The lag above which a timer is late: one heartbeat interval, which is longer in a large cluster (E31). */
  tolerance: Millis = TIMES.heartbeat
  readonly #onChange: () => void
  /** The lag of the most recent timers. */
  #samples: readonly Millis[] = []
  #lateUntil: Millis = -Infinity
  #isLate = false

  constructor(clock: Pick<Clock, 'now'>, ticks: Ticks, onChange: () => void) {
    this.#onChange = onChange
    // Ignore lag in idle mode: a device that saves power delays timers, which does not predict their lag when it is in
    // use.
    ticks.every(SAMPLE_INTERVAL, (lag) => this.#addSample(clock.now(), ticks.isIdle ? 0 : lag))
  }

  get isLate(): boolean {
    return this.#isLate
  }

  /** The tab is late if more than half of the samples exceed the tolerance, so a single long stall does not count. */
  #addSample(now: Millis, lag: Millis): void {
    this.#samples = [...this.#samples.slice(1 - SAMPLES), lag]
    const lateCount = this.#samples.filter((sample) => sample > this.tolerance).length
    if (lateCount > SAMPLES / 2) this.#lateUntil = now + STAYS_LATE
    const isLate = now < this.#lateUntil
    if (isLate === this.#isLate) return
    this.#isLate = isLate
    this.#onChange()
  }
}
