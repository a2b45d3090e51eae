/** The Clock of one page, with its own start, rate and rounding. Its timers are late while the page is throttled. */
import type { Clock, Millis } from '../host/ports.ts'
import type { Prng } from './prng.ts'
import type { Station } from './transport.ts'
import type { Simulation } from './simulation.ts'

/** Virtual time begins in November 2023. */
const WALL_ORIGIN: Millis = 1_700_000_000_000

export interface ClockWish {
  readonly rate: number
  readonly rounding: Millis
  /** How far the wall clock is off. */
  readonly wallOffset: Millis
}

export class SimClock implements Clock {
  readonly #simulation: Simulation
  readonly #page: Station
  readonly #wish: ClockWish
  readonly #prng: Prng
  readonly #bornAt: Millis
  /** The sum of all jumps. */
  #jumped: Millis = 0
  /** Timers fire only at multiples of this. */
  #throttle: Millis = 0

  constructor(simulation: Simulation, page: Station, wish: ClockWish, prng: Prng) {
    this.#simulation = simulation
    this.#page = page
    this.#wish = wish
    this.#prng = prng
    this.#bornAt = simulation.now
  }

  now(): Millis {
    this.#simulation.activity++
    const { rounding } = this.#wish
    const exact = this.#exact(this.#simulation.now)
    return rounding === 0 ? exact : Math.floor(exact / rounding) * rounding
  }

  wall(): Millis {
    return Math.floor(WALL_ORIGIN + this.#wish.wallOffset + this.#simulation.now + this.#jumped)
  }

  wake(at: Millis, callback: () => void): () => void {
    const { rate, rounding } = this.#wish
    const from = rounding === 0 ? at : Math.ceil(at / rounding) * rounding
    let due = Math.max(this.#bornAt + (from - this.#jumped) / rate, this.#simulation.now)
    if (this.#throttle > 0) due = Math.ceil(due / this.#throttle) * this.#throttle
    let isOn = true
    const ring = (): void => {
      if (!isOn) return
      // Corrects for rounding errors of the division.
      if (this.now() < at) return void this.#simulation.after(Math.max(rounding, 0.001), () => this.#page.deliver(ring))
      isOn = false
      callback()
    }
    const planned = this.#simulation.at(due, () => this.#page.deliver(ring))
    return () => {
      isOn = false
      planned.run = null
    }
  }

  /** A node asks for one random number in each turn, so this counts the steps. */
  random(): number {
    this.#simulation.steps++
    return this.#prng.next()
  }

  jump(ms: Millis): void {
    this.#jumped += ms
  }

  throttle(ms: Millis): void {
    this.#throttle = ms
  }

  #exact(time: Millis): Millis {
    return (time - this.#bornAt) * this.#wish.rate + this.#jumped
  }
}
