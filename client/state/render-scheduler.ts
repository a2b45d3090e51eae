/**
 * Schedules rendering: at most once per animation frame, with a pause after each render so that rendering never delays
 * consensus. The results of the user's own actions are rendered in the next frame. So are edits at a person's pace, as
 * long as renders are quick.
 */
import type { Millis } from '../../shared/host/ports.ts'

/** The timers of a page. */
export interface Frames {
  now(): Millis
  isHidden(): boolean
  /** Runs `run` after `delay`. Returns a function that cancels the timer. */
  later(delay: Millis, run: () => void): () => void
  atNextFrame(run: () => void): void
}

/** The pause after a render is this multiple of the render's duration, up to `PAUSE_MAX_MS`. */
const PAUSE_FACTOR = 9
const PAUSE_MAX_MS = 250
/** In a large room the maximum pause grows by this much per tab, because each tab causes renders. */
const PAUSE_MAX_PER_TAB_MS = 50
/** A person's pace is at most this many edits in `PACE_WINDOW_MS`: five a second, and one more for network jitter. */
const PACE_EDITS = 6
const PACE_WINDOW_MS = 1_000
/**
 * An edit ends the pause only after a render of at most this duration, which is a third of the shortest election
 * timeout.
 */
const QUICK_MS = 50
/**
 * More than `FEW_TABS` could saturate a processor that they share, so five renders a second must fit in a tenth of the
 * time.
 */
const QUICK_WITH_MANY_TABS_MS = 20
const FEW_TABS = 5
/** The update interval of a hidden page. It gets no animation frames, but its title must still change. */
const HIDDEN_MS = 250
/**
 * During an election, rendering waits for up to the duration of an uncontested one, because peers may be waiting for
 * this tab's vote.
 */
const ELECTION_MS = 150
const ELECTION_POLL_MS = 15
/**
 * During a burst of commands, rendering waits until it has ended, but at most `BURST_MAX_MS`. It would show states that
 * are outdated at once, and take more processor time than replication. A burst is at least `BURST_COMMANDS` in
 * `BURST_POLL_MS`.
 */
const BURST_COMMANDS = 100
const BURST_POLL_MS = 100
const BURST_MAX_MS = 1_000

/** The cluster load that competes with rendering. */
interface Work {
  /** A node of this page knows no leader. */
  readonly isElecting: boolean
  /** How many tabs are members of the list. */
  readonly tabs: number
  /** A running count of the commands that this tab has submitted or applied. */
  readonly commands: number
}

export class RenderScheduler {
  readonly #frames: Frames
  readonly #publish: () => void
  readonly #work: () => Work | null
  #isDue = false
  #cancelPause: (() => void) | null = null
  #pauseUntil: Millis = -Infinity
  #electingSince: Millis | null = null
  #burstSince: Millis | null = null
  /** `Work.commands` at the last render, or the last check for a burst. */
  #commands = 0
  #isUserWaiting = false
  #wasQuick = true
  #hasUnrenderedEdit = false
  /** `Work.commands` at the last request for a render. */
  #commandsAtRequest = 0
  /** When the latest edits arrived, newest first. */
  #editTimes: readonly Millis[] = []

  /**
   * `work` returns null while there is no list yet. Rendering then never pauses, so that an arriving list is shown at
   * once.
   */
  constructor(frames: Frames, publish: () => void, work: () => Work | null) {
    this.#frames = frames
    this.#publish = publish
    this.#work = work
  }

  /** Requests a render. Repeated calls are coalesced. */
  requestRender(): void {
    const isEdit = this.#recordEdits()
    if (!this.#isDue) {
      this.#isDue = true
      this.#wait(this.#frames.isHidden() ? HIDDEN_MS : this.#remainingPause())
    } else if (isEdit && this.#cancelPause !== null && this.#mayRenderEarly()) {
      this.#cancelPause()
      this.#wait(0)
    }
  }

  /** Skips the current pause, because the user is waiting for the result of their own action. */
  skipPause(): void {
    this.#pauseUntil = -Infinity
    this.#isUserWaiting = true
    if (this.#cancelPause === null) return
    this.#cancelPause()
    this.#atNextFrame()
  }

  render(): void {
    const before = this.#frames.now()
    this.#publish()
    const work = this.#work()
    const tabs = work?.tabs ?? 0
    this.#commands = work?.commands ?? 0
    this.#burstSince = null
    this.#hasUnrenderedEdit = false
    this.#isUserWaiting = false
    // The DOM is updated after this call returns, so measure the render's duration in a timer.
    this.#frames.later(0, () => {
      const now = this.#frames.now()
      const duration = now - before
      const maxPause = work === null ? 0 : Math.max(PAUSE_MAX_MS, tabs * PAUSE_MAX_PER_TAB_MS)
      // If an edit ended the last pause early, the rest is added to this one, so that other changes make up for the
      // time.
      const skipped = Math.max(this.#pauseUntil - before, 0)
      this.#pauseUntil = now + Math.min(skipped + PAUSE_FACTOR * duration, maxPause)
      this.#wasQuick = duration <= (tabs > FEW_TABS ? QUICK_WITH_MANY_TABS_MS : QUICK_MS)
    })
  }

  /** Records the edits since the last call, and returns whether there were any. */
  #recordEdits(): boolean {
    const before = this.#commandsAtRequest
    this.#commandsAtRequest = this.#work()?.commands ?? 0
    const count = Math.min(this.#commandsAtRequest - before, PACE_EDITS + 1)
    // The user's own edit counts only once, when it is agreed.
    if (count <= 0 || this.#isUserWaiting) return false
    this.#editTimes = [...Array<Millis>(count).fill(this.#frames.now()), ...this.#editTimes].slice(0, PACE_EDITS + 1)
    this.#hasUnrenderedEdit = true
    return true
  }

  #mayRenderEarly(): boolean {
    const isAtPersonPace = this.#frames.now() - (this.#editTimes[PACE_EDITS] ?? -Infinity) >= PACE_WINDOW_MS
    return this.#hasUnrenderedEdit && isAtPersonPace && this.#wasQuick && !this.#frames.isHidden()
  }

  #remainingPause(): Millis {
    if (this.#isUserWaiting || this.#frames.isHidden() || this.#mayRenderEarly()) return 0
    return Math.max(Math.ceil(this.#pauseUntil - this.#frames.now()), 0)
  }

  #wait(delay: Millis): void {
    this.#cancelPause = this.#frames.later(delay, () => {
      // Since the timer was set, the last render may have been measured, or an edit may have turned out to be the first
      // of many.
      const pause = this.#remainingPause()
      if (pause > 0) this.#wait(pause)
      else if (this.#shouldYieldToElection()) this.#wait(ELECTION_POLL_MS)
      else if (this.#shouldYieldToBurst()) this.#wait(BURST_POLL_MS)
      else this.#atNextFrame()
    })
  }

  #shouldYieldToBurst(): boolean {
    const before = this.#commands
    this.#commands = this.#work()?.commands ?? 0
    if (this.#isUserWaiting || this.#commands - before < BURST_COMMANDS) return false
    const now = this.#frames.now()
    this.#burstSince ??= now
    return now - this.#burstSince < BURST_MAX_MS
  }

  #shouldYieldToElection(): boolean {
    const now = this.#frames.now()
    this.#electingSince = this.#work()?.isElecting === true ? (this.#electingSince ?? now) : null
    return this.#electingSince !== null && now - this.#electingSince < ELECTION_MS
  }

  #atNextFrame(): void {
    this.#cancelPause = null
    this.#frames.atNextFrame(() => {
      this.#isDue = false
      this.render()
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
  /**
   * Runs at once if the page is hidden, or becomes hidden before the frame, because hidden pages get no animation
   * frames.
   */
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
