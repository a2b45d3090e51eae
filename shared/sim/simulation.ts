/** The discrete-event loop. Events run one at a time in virtual time, and all promises settle between two events. */
import type { Millis } from '../host/ports.ts'
import { EventQueue } from './event-queue.ts'
import type { ScheduledEvent } from './event-queue.ts'
import { Prng } from './prng.ts'

/** A violated invariant. The seed reproduces it. */
export interface Violation {
  readonly at: Millis
  readonly invariant: string
  readonly detail: string
}

/** Receives the lines of a trace: virtual time, tab and node, event. */
export type Trace = (line: string) => void

export interface SimulationOptions {
  readonly seed: number
  /** Limit on node steps, so that a livelocked cluster fails instead of hanging. */
  readonly budget: number
  readonly trace: Trace | null
  /**
   * Waits until all promises have settled. The default is a fast heuristic. Tests pass one that never stops too early.
   */
  readonly drain?: () => Promise<void>
}

/**
 * After this many microtask turns without a call to a port, nothing is pending. The longest promise chain after a
 * port's answer takes 7. Whatever a frame or timer starts either calls a port immediately or is a node step, which
 * reads the clock.
 */
const QUIET_TURNS = 16
const QUIET_WITHOUT_ANSWER = 4
/** Limit on events at one instant: far more than ever occur, yet low enough to report an endless loop quickly. */
const EVENTS_PER_INSTANT_MAX = 100_000
const resolved = Promise.resolve()

export class Simulation {
  readonly options: SimulationOptions
  now: Millis = 0
  /** Number of node steps so far. */
  steps = 0
  /** Increases with every call from the code under test to a port. */
  activity = 0
  violation: Violation | null = null
  /** The first violation of a suspended invariant. */
  tolerated: Violation | null = null
  readonly #suspended = new Set<string>()
  readonly #queue = new EventQueue()
  #isTouched = false
  /** A promise from a port was settled during the current event. */
  #isAnswered = false
  #idCount = 0
  /** Events since time last advanced. */
  #events = 0

  constructor(options: SimulationOptions) {
    this.options = options
  }

  prng(stream: string): Prng {
    return new Prng(this.options.seed, stream)
  }

  /** A unique, deterministic id. It is short, because messages consist mostly of ids. */
  randomId(): string {
    return `i${++this.#idCount}`
  }

  at(time: Millis, run: () => void): ScheduledEvent {
    return this.#queue.add(Math.max(time, this.now), run)
  }

  after(delay: Millis, run: () => void): ScheduledEvent {
    return this.at(this.now + delay, run)
  }

  /** Notes that the code under test was called, so that its promises settle before time advances. */
  touch(): void {
    this.#isTouched = true
    this.activity++
  }

  /** Notes that a port has settled a promise of the code under test. */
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

  /** Violations of these invariants no longer end the run. */
  suspend(invariants: readonly string[]): void {
    for (const invariant of invariants) this.#suspended.add(invariant)
  }

  /** Reports a violation. The first one of an invariant that is not suspended ends the run. */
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
      const next = this.#queue.peek()
      if (next === null || next.at > end) break
      this.#queue.take()
      this.#events = next.at > this.now ? 0 : this.#events + 1
      this.now = next.at
      try {
        next.run!()
      } catch (error) {
        this.fail('nothing throws', String(error instanceof Error ? error.stack : error))
      }
      if (this.#isTouched) await this.#settle()
      if (this.steps > this.options.budget) this.fail('no livelock', `more than ${this.options.budget} steps`)
      if (this.#events > EVENTS_PER_INSTANT_MAX) {
        this.fail('no livelock', `more than ${EVENTS_PER_INSTANT_MAX} events at one moment`)
      }
    }
    if (this.violation === null && !isDone()) this.now = Math.max(this.now, end)
  }

  async #settle(): Promise<void> {
    this.#isTouched = false
    if (this.options.drain !== undefined) return this.options.drain()
    let seen = this.activity
    let quiet = 0
    while (quiet < (this.#isAnswered ? QUIET_TURNS : QUIET_WITHOUT_ANSWER)) {
      await resolved
      quiet++
      if (this.activity === seen) continue
      seen = this.activity
      quiet = 0
    }
    this.#isAnswered = false
  }
}
