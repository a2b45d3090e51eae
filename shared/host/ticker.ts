/** Calls things again and again: every so often while the tab is awake, and rarely while it rests. */
import type { Clock, Millis } from './ports.ts'

/** Between two calls while the tab rests. */
const REST_MS: Millis = 5_000

/** `late`: how long after its time a call came, as in a suspended or throttled page. */
type OnTick = (late: Millis) => void

interface Tick {
  readonly every: Millis
  readonly run: OnTick
  cancel: () => void
}

export class Ticks {
  readonly #clock: Clock
  readonly #ticks = new Set<Tick>()
  #rests = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get areRare(): boolean {
    return this.#rests
  }

  /** The first call comes after this time, too. Returns what ends the calls. */
  every(every: Millis, run: OnTick): () => void {
    const tick: Tick = { every, run, cancel: () => {} }
    this.#ticks.add(tick)
    this.#plan(tick)
    return () => {
      tick.cancel()
      this.#ticks.delete(tick)
    }
  }

  /** When the rest ends nothing waits longer than it would have while awake. */
  rest(rests: boolean): void {
    if (rests === this.#rests) return
    this.#rests = rests
    if (!rests) for (const tick of this.#ticks) this.#plan(tick)
  }

  end(): void {
    for (const { cancel } of this.#ticks) cancel()
    this.#ticks.clear()
  }

  #plan(tick: Tick): void {
    const now = this.#clock.now()
    // All at the same time, so that the tab wakes once.
    const at = this.#rests ? (Math.floor(now / REST_MS) + 1) * REST_MS : now + tick.every
    tick.cancel()
    tick.cancel = this.#clock.wake(at, () => {
      this.#plan(tick)
      tick.run(this.#clock.now() - at)
    })
  }
}
