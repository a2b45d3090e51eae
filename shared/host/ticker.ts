/** Periodic timers that slow down while the tab is idle. */
import type { Clock, Millis } from './ports.ts'

/** The interval of every timer while the tab is idle. */
const IDLE_INTERVAL_MS: Millis = 5_000

/** `lag`: how long after its due time the timer fired, for example in a suspended or throttled page. */
type OnTick = (lag: Millis) => void

interface Tick {
  readonly every: Millis
  readonly run: OnTick
  cancel: () => void
}

export class Ticks {
  readonly #clock: Clock
  readonly #ticks = new Set<Tick>()
  #isIdle = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get isIdle(): boolean {
    return this.#isIdle
  }

  /** Calls `run` at this interval, first after one interval. Returns a function that cancels the timer. */
  every(interval: Millis, run: OnTick): () => void {
    const tick: Tick = { every: interval, run, cancel: () => {} }
    this.#ticks.add(tick)
    this.#schedule(tick)
    return () => {
      tick.cancel()
      this.#ticks.delete(tick)
    }
  }

  /** Switches idle mode. Leaving it reschedules all timers, so that none waits longer than its normal interval. */
  setIdle(isIdle: boolean): void {
    if (isIdle === this.#isIdle) return
    this.#isIdle = isIdle
    if (!isIdle) for (const tick of this.#ticks) this.#schedule(tick)
  }

  end(): void {
    for (const { cancel } of this.#ticks) cancel()
    this.#ticks.clear()
  }

  #schedule(tick: Tick): void {
    const now = this.#clock.now()
    // Idle timers are aligned, so that the tab wakes once for all of them.
    const at = this.#isIdle ? (Math.floor(now / IDLE_INTERVAL_MS) + 1) * IDLE_INTERVAL_MS : now + tick.every
    tick.cancel()
    tick.cancel = this.#clock.wake(at, () => {
      this.#schedule(tick)
      tick.run(this.#clock.now() - at)
    })
  }
}
