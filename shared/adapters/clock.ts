/** The Clock adapter. Its monotonic time includes suspensions, and its timers work in hidden pages. */
import type { Clock, Millis } from '../host/ports.ts'

/**
 * Two clocks that are read one after the other differ by rounding. If the wall clock is ahead by more than this, the computer was
 * suspended.
 */
const GAP_MS = 100
const TIMER_MAX_MS = 2 ** 31 - 1

/** The clocks and timers of the browser. Replaced in tests. */
export interface TimeSources {
  readonly monotonic: () => Millis
  readonly wall: () => Millis
  readonly alarm: (ring: () => void) => OneTimer
  /** Returns a way to run `run` in a separate task, in hidden pages too. */
  readonly tasks: (run: () => void) => Tasks
}

/** Rings once, `delay` milliseconds after the last set(). */
export interface OneTimer {
  set(delay: Millis): void
  close(): void
}

export interface Tasks {
  ask(): void
  close(): void
}

interface Wake {
  readonly at: Millis
  readonly callback: () => void
}

export class TabClock implements Clock {
  readonly #sources: TimeSources
  readonly #alarm: OneTimer
  readonly #tasks: Tasks
  readonly #wakes = new Set<Wake>()
  /** Wakes that were due when they were requested. They need no alarm. */
  readonly #due = new Set<Wake>()
  #isTaskAsked = false
  /** The time to which the alarm is set. Null if it is not set. */
  #alarmAt: Millis | null = null
  #lastMonotonic: Millis
  #lastWall: Millis
  /** The time that performance.now() missed during suspensions. */
  #suspended: Millis = 0
  #lateness: Millis = 0
  readonly #bits = new Uint32Array(256)
  #drawn = this.#bits.length

  constructor(sources: TimeSources) {
    this.#sources = sources
    this.#lastMonotonic = sources.monotonic()
    this.#lastWall = sources.wall()
    this.#alarm = sources.alarm(() => this.#ring())
    this.#tasks = sources.tasks(() => {
      this.#isTaskAsked = false
      this.#call([...this.#due], this.#due)
    })
  }

  /**
   * performance.now() stops during a suspension in some browsers, and people can change Date.now(). So the larger difference of the two
   * counts, but only if it exceeds rounding; otherwise the clock would run fast, by up to a millisecond a call. Date.now() is read
   * between two readings of performance.now(), so that a short stall does not look like a suspension.
   */
  now(): Millis {
    const before = this.#sources.monotonic()
    const wall = this.#sources.wall()
    const after = this.#sources.monotonic()
    const missed = wall - this.#lastWall - (after - this.#lastMonotonic)
    if (missed > GAP_MS) this.#suspended += missed
    this.#lastMonotonic = before
    this.#lastWall = wall
    return after + this.#suspended
  }

  wall(): Millis {
    return this.#sources.wall()
  }

  wake(at: Millis, callback: () => void): () => void {
    const wake = { at, callback }
    const isDue = at <= this.now()
    const wakes = isDue ? this.#due : this.#wakes
    wakes.add(wake)
    if (isDue) this.#askTask()
    else this.#arm()
    return () => {
      wakes.delete(wake)
    }
  }

  /** Random numbers are fetched in blocks, because every turn needs one. */
  random(): number {
    if (this.#drawn === this.#bits.length) {
      crypto.getRandomValues(this.#bits)
      this.#drawn = 0
    }
    return this.#bits[this.#drawn++]! / 2 ** 32
  }

  /** How late the last wake came. A leader whose wakes are late for seconds hands over (L11). */
  get lateness(): Millis {
    return this.#lateness
  }

  close(): void {
    this.#wakes.clear()
    this.#due.clear()
    this.#alarm.close()
    this.#tasks.close()
  }

  /**
   * The alarm is only ever moved to an earlier time. A deadline that is often postponed, as by heartbeats, then causes a superfluous ring
   * now and then, instead of two messages to the Worker each time.
   */
  #arm(): void {
    let next = Infinity
    for (const { at } of this.#wakes) next = Math.min(next, at)
    if (next === Infinity || (this.#alarmAt !== null && this.#alarmAt <= next)) return
    this.#alarmAt = next
    this.#alarm.set(Math.min(Math.max(Math.ceil(next - this.now()), 0), TIMER_MAX_MS))
  }

  #askTask(): void {
    if (this.#isTaskAsked) return
    this.#isTaskAsked = true
    this.#tasks.ask()
  }

  #ring(): void {
    this.#alarmAt = null
    const now = this.now()
    const due = [...this.#wakes].filter(({ at }) => at <= now).sort((a, b) => a.at - b.at)
    if (due[0] !== undefined) this.#lateness = now - due[0].at
    this.#call(due, this.#wakes)
    this.#arm()
  }

  #call(due: readonly Wake[], wakes: Set<Wake>): void {
    for (const wake of due) {
      // An earlier callback may have cancelled this one.
      if (!wakes.delete(wake)) continue
      try {
        wake.callback()
      } catch (error) {
        // Reports the error, and runs the other callbacks all the same.
        queueMicrotask(() => {
          throw error
        })
      }
    }
  }
}

/** Those of a page. `start` begins `clock-worker.ts`. */
export function pageSources(start: () => Worker): TimeSources {
  return { monotonic: () => performance.now(), wall: () => Date.now(), alarm: (ring) => workerAlarm(ring, start), tasks: messageTasks }
}

/** If Workers fail, timers of the page are used. Hidden tabs then wake only once a second. */
function workerAlarm(ring: () => void, start: () => Worker): OneTimer {
  const fallback = timerAlarm(ring)
  let worker: Worker
  try {
    worker = start()
  } catch {
    return fallback
  }
  let due: Millis | null = null
  let works = true
  worker.addEventListener('message', () => {
    due = null
    if (works) ring()
  })
  // The script failed to load or crashed. Its timer is set again here.
  worker.addEventListener('error', (event) => {
    event.preventDefault()
    works = false
    worker.terminate()
    if (due !== null) fallback.set(Math.max(due - performance.now(), 0))
  })
  return {
    set(delay) {
      if (!works) return fallback.set(delay)
      due = performance.now() + delay
      worker.postMessage(delay, [])
    },
    close() {
      worker.terminate()
      fallback.close()
    },
  }
}

/** A message arrives before any timer could, and is never throttled. */
export function messageTasks(run: () => void): Tasks {
  const { port1, port2 } = new MessageChannel()
  port1.addEventListener('message', run)
  port1.start()
  return {
    ask: () => port2.postMessage(null),
    close: () => port1.close(),
  }
}

export function timerAlarm(ring: () => void): OneTimer {
  let timer: ReturnType<typeof setTimeout> | undefined
  return {
    set(delay) {
      clearTimeout(timer)
      timer = setTimeout(ring, delay)
    },
    close() {
      clearTimeout(timer)
    },
  }
}

// The Clock of a Node process.

/** Keeps the process alive until it is closed. */
export function systemClock(): TabClock {
  return new TabClock({ monotonic: () => performance.now(), wall: () => Date.now(), alarm: timerAlarm, tasks: messageTasks })
}
