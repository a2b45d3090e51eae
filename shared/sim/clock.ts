/**
 * The simulated `Clock` of one page, with its own origin, rate and rounding. Timers fire late while the page is
 * throttled.
 */
import type { Clock, Millis } from '../host/ports.ts'
import type { Prng } from './prng.ts'
import type { Endpoint } from './transport.ts'
import type { Simulation } from './simulation.ts'

/** Virtual time begins in November 2023. */
export const WALL_ORIGIN: Millis = 1_700_000_000_000

export interface SimClockOptions {
  readonly rate: number
  readonly rounding: Millis
  /** The wall clock's error. */
  readonly wallOffset: Millis
}

export class SimClock implements Clock {
  readonly #simulation: Simulation
  readonly #page: Endpoint
  readonly #options: SimClockOptions
  readonly #prng: Prng
  readonly #createdAt: Millis
  /** The sum of all clock jumps. */
  #jumped: Millis = 0
  #skipped: Millis = 0
  /** Timers fire only at multiples of this. 0 disables throttling. */
  #throttle: Millis = 0
  /** For each timer that throttling delays, a function that plans it for its own time. */
  readonly #delayed = new Set<() => void>()

  constructor(simulation: Simulation, page: Endpoint, options: SimClockOptions, prng: Prng) {
    this.#simulation = simulation
    this.#page = page
    this.#options = options
    this.#prng = prng
    this.#createdAt = simulation.now
  }

  now(): Millis {
    this.#simulation.activity++
    const { rounding } = this.#options
    const exact = this.#exact(this.#simulation.now)
    return rounding === 0 ? exact : Math.floor(exact / rounding) * rounding
  }

  skipped(): Millis {
    return this.#skipped
  }

  wall(): Millis {
    return Math.floor(WALL_ORIGIN + this.#options.wallOffset + this.#simulation.now + this.#jumped)
  }

  wake(at: Millis, callback: () => void): () => void {
    const { rate, rounding } = this.#options
    const from = rounding === 0 ? at : Math.ceil(at / rounding) * rounding
    const onTime = Math.max(this.#createdAt + (from - this.#jumped) / rate, this.#simulation.now)
    const due = this.#throttle > 0 ? Math.ceil(onTime / this.#throttle) * this.#throttle : onTime
    let isActive = true
    const fire = (): void => {
      if (!isActive) return
      // Floating-point error in the division can fire the timer slightly early, so retry.
      if (this.now() < at) return void this.#simulation.after(Math.max(rounding, 0.001), () => this.#page.deliver(fire))
      isActive = false
      this.#delayed.delete(advance)
      callback()
    }
    let planned = this.#simulation.at(due, () => this.#page.deliver(fire))
    const advance = (): void => {
      planned.run = null
      planned = this.#simulation.at(Math.max(onTime, this.#simulation.now), () => this.#page.deliver(fire))
    }
    if (due > onTime) this.#delayed.add(advance)
    return () => {
      isActive = false
      this.#delayed.delete(advance)
      planned.run = null
    }
  }

  /** A node draws one random number per step, so this also counts the simulation's steps. */
  random(): number {
    this.#simulation.steps++
    return this.#prng.next()
  }

  jump(ms: Millis): void {
    this.#jumped += ms
  }

  /** Counts time that has passed, or a jump, as measured only by the wall clock. */
  skip(ms: Millis): void {
    this.#skipped += ms
  }

  throttle(ms: Millis): void {
    this.#throttle = ms
  }

  /** Ends throttling also for the timers that are already set, as a browser does for a page that becomes visible. */
  unthrottle(): void {
    this.#throttle = 0
    for (const advance of this.#delayed) advance()
    this.#delayed.clear()
  }

  #exact(time: Millis): Millis {
    return (time - this.#createdAt) * this.#options.rate + this.#jumped
  }
}
