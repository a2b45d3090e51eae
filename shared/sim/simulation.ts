/** Virtual time. Events run one after the other, and all promises settle between two of them. */
import type { Millis } from '../host/ports.ts'
import { EventQueue } from './event-queue.ts'
import type { Planned } from './event-queue.ts'
import { Prng } from './prng.ts'

/** A broken law, described in words. The seed reproduces it. */
export interface Violation {
  readonly at: Millis
  readonly invariant: string
  readonly detail: string
}

/** Receives the lines of a trace: virtual time, tab and node, event. */
export type Trace = (line: string) => void

export interface SimulationOptions {
  readonly seed: number
  /** The limit on steps of nodes. A cluster that is busy for ever then fails instead of hanging. */
  readonly budget: number
  readonly trace: Trace | null
  /** How to let all promises settle. By default `drain` does it. Tests pass one that can never stop too early. */
  readonly drain?: () => Promise<void>
}

/**
 * After this many turns of the promise queue without a call to a port, nothing is under way. The longest chain after a port's answer
 * takes 7. Everything that a frame or a timer starts calls a port at once, or is a turn of a node, which reads the clock.
 */
const QUIET = 16
const QUIET_WITHOUT_ANSWER = 4
/** Far more events than ever happen at one time, and few enough that an endless loop is reported quickly. */
const MOMENT_MAX = 100_000
const nothing = Promise.resolve()

export class Simulation {
  readonly options: SimulationOptions
  now: Millis = 0
  /** Steps of nodes so far. */
  steps = 0
  /** Increases with every call from the code under test to a port. */
  activity = 0
  violation: Violation | null = null
  /** The first broken law among the suspended ones. */
  tolerated: Violation | null = null
  readonly #suspended = new Set<string>()
  readonly #agenda = new EventQueue()
  #isTouched = false
  /** A promise that a port returned was settled. */
  #isAnswered = false
  #minted = 0
  /** Events since time last advanced. */
  #events = 0

  constructor(options: SimulationOptions) {
    this.options = options
  }

  prng(stream: string): Prng {
    return new Prng(this.options.seed, stream)
  }

  /** A unique id. It is short, because messages consist mostly of ids. */
  randomId(): string {
    return `i${++this.#minted}`
  }

  at(time: Millis, run: () => void): Planned {
    return this.#agenda.add(Math.max(time, this.now), run)
  }

  after(delay: Millis, run: () => void): Planned {
    return this.at(this.now + delay, run)
  }

  /** The code under test was called. Let it finish before time advances. */
  touch(): void {
    this.#isTouched = true
    this.activity++
  }

  /** A port has answered the code under test. */
  answered(): void {
    this.touch()
    this.#isAnswered = true
  }

  get isTracing(): boolean {
    return this.options.trace !== null
  }

  trace(who: string, what: string): void {
    this.options.trace?.(`${this.now.toFixed(3).padStart(10)} ${who.padEnd(8)} ${what}`)
  }

  /** Violations of these laws no longer end the run. */
  suspend(invariants: readonly string[]): void {
    for (const invariant of invariants) this.#suspended.add(invariant)
  }

  /** The first violation ends the run. */
  fail(invariant: string, detail: string): void {
    if (this.violation !== null) return
    const violation = { at: this.now, invariant, detail }
    if (this.#suspended.has(invariant)) {
      if (this.tolerated === null) this.trace('law', `not asked for: ${invariant}: ${detail}`)
      this.tolerated ??= violation
      return
    }
    this.violation = violation
    this.trace('law', `BROKEN ${invariant}: ${detail}`)
  }

  /** Runs until `end`, the first violation, or until `isDone` returns true (called after every event). */
  async run(end: Millis, isDone: () => boolean = () => false): Promise<void> {
    while (this.violation === null && !isDone()) {
      const next = this.#agenda.peek()
      if (next === null || next.at > end) break
      this.#agenda.take()
      this.#events = next.at > this.now ? 0 : this.#events + 1
      this.now = next.at
      try {
        next.run!()
      } catch (error) {
        this.fail('nothing throws', String(error instanceof Error ? error.stack : error))
      }
      if (this.#isTouched) await this.#settle()
      if (this.steps > this.options.budget) this.fail('no livelock', `more than ${this.options.budget} steps`)
      if (this.#events > MOMENT_MAX) this.fail('no livelock', `more than ${MOMENT_MAX} events at one moment`)
    }
    if (this.violation === null && !isDone()) this.now = Math.max(this.now, end)
  }

  async #settle(): Promise<void> {
    this.#isTouched = false
    if (this.options.drain !== undefined) return this.options.drain()
    let seen = this.activity
    let quiet = 0
    while (quiet < (this.#isAnswered ? QUIET : QUIET_WITHOUT_ANSWER)) {
      await nothing
      quiet++
      if (this.activity === seen) continue
      seen = this.activity
      quiet = 0
    }
    this.#isAnswered = false
  }
}
