/**
 * Decides when to draw: at most once an animation frame, with a pause after each drawing, so that drawing never delays agreement. The
 * results of the user's own actions are drawn in the next frame.
 */
import type { Millis } from '../../shared/host/ports.ts'

/** The timers of a page. */
export interface Frames {
  now(): Millis
  isHidden(): boolean
  /** Returns a function that cancels it. */
  later(delay: Millis, run: () => void): () => void
  atNextFrame(run: () => void): void
}

/** After a drawing, nothing is drawn for this many times as long, but never longer than `REST_MAX_MS`. */
const REST_TIMES = 9
const REST_MAX_MS = 250
/** In a larger room the limit is this much for each tab, because each of them causes drawings. */
const REST_MAX_A_TAB_MS = 50
/** A hidden page has no animation frames. It is drawn when it becomes visible again, but its title is updated. */
const HIDDEN_MS = 250
/** The others may be waiting for this tab's vote. Drawing waits for as long as an undisputed election takes. */
const ELECTION_MS = 150
const LOOK_MS = 15

/** What competes with drawing. */
interface Work {
  /** A node of this page knows no leader. */
  readonly isElecting: boolean
  /** How many tabs are members of the list. */
  readonly tabs: number
}

export class RenderScheduler {
  readonly #frames: Frames
  readonly #publish: () => void
  readonly #work: () => Work | null
  #isDue = false
  #cancelRest: (() => void) | null = null
  #restUntil: Millis = -Infinity
  #electingSince: Millis | null = null

  /** `work` gives null while no list is open. */
  constructor(frames: Frames, publish: () => void, work: () => Work | null) {
    this.#frames = frames
    this.#publish = publish
    this.#work = work
  }

  /** May be called often. */
  drawSoon(): void {
    if (this.#isDue) return
    this.#isDue = true
    this.#wait(this.#frames.isHidden() ? HIDDEN_MS : Math.max(this.#restUntil - this.#frames.now(), 0))
  }

  /** Draws in the next frame, because the user is waiting for the result of their own action. */
  hurry(): void {
    this.#restUntil = -Infinity
    if (this.#cancelRest === null) return
    this.#cancelRest()
    this.#atNextFrame()
  }

  draw(): void {
    const before = this.#frames.now()
    this.#publish()
    // The drawing happens after this turn. The time that it takes decides when the next one may follow.
    this.#frames.later(0, () => {
      const now = this.#frames.now()
      const most = Math.max(REST_MAX_MS, (this.#work()?.tabs ?? 0) * REST_MAX_A_TAB_MS)
      this.#restUntil = now + Math.min(REST_TIMES * (now - before), most)
    })
  }

  #wait(delay: Millis): void {
    this.#cancelRest = this.#frames.later(delay, () => (this.#isVoteFirst() ? this.#wait(LOOK_MS) : this.#atNextFrame()))
  }

  #isVoteFirst(): boolean {
    const now = this.#frames.now()
    this.#electingSince = this.#work()?.isElecting === true ? (this.#electingSince ?? now) : null
    return this.#electingSince !== null && now - this.#electingSince < ELECTION_MS
  }

  #atNextFrame(): void {
    this.#cancelRest = null
    this.#frames.atNextFrame(() => {
      this.#isDue = false
      this.draw()
    })
  }
}

/** The timers of this document. */
export const documentFrames: Frames = {
  now: () => performance.now(),
  isHidden: () => document.visibilityState === 'hidden',
  later(delay, run) {
    const timer = setTimeout(run, delay)
    return () => clearTimeout(timer)
  },
  /** Runs at once if the page is hidden, or becomes hidden before the frame: then there would be no frame until somebody looks. */
  atNextFrame(run) {
    if (document.visibilityState === 'hidden') return run()
    const now = (): void => {
      cancelAnimationFrame(frame)
      document.removeEventListener('visibilitychange', now)
      run()
    }
    const frame = requestAnimationFrame(now)
    document.addEventListener('visibilitychange', now)
  },
}
