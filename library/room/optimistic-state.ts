/** Computes `room.optimistic` so that the number of command runs grows linearly with the number of calls. */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { compare, patched } from '../../shared/room/patch.ts'

type Pending = readonly { readonly bytes: Uint8Array }[]
/** Returns `state` after the commands. */
type Replay = (commands: Pending, state: unknown) => unknown

/** Up to this many pending commands are replayed whenever the agreed state changes. */
const EXACT_UP_TO = 32
/** A longer queue is replayed after enough changes that each one pays for this many runs, or when the changes pause. */
const RUNS_PER_CHANGE = 4
const PAUSE: Millis = 250

export class OptimisticState {
  readonly #replay: Replay
  readonly #clock: Clock
  readonly #changed: () => void
  #value: unknown
  #agreed: unknown
  #pending: Pending = []
  /** How often the agreed state or the queue has changed since the last replay, other than by new commands. */
  #skipped = 0
  #cancelReplay = (): void => {}

  /** `changed` is called when a postponed replay is due. */
  constructor(replay: Replay, clock: Clock, changed: () => void) {
    this.#replay = replay
    this.#clock = clock
    this.#changed = changed
  }

  of(agreed: unknown, pending: Pending): unknown {
    const before = this.#pending
    this.#pending = pending
    const kept = pending.findLastIndex(({ bytes }) => bytes === before.at(-1)?.bytes) + 1
    if (agreed !== this.#agreed || before.some(({ bytes }, k) => bytes !== pending[k]?.bytes)) this.#postponeReplay()
    this.#agreed = agreed
    const mayPostpone = kept > EXACT_UP_TO && this.#skipped * RUNS_PER_CHANGE < kept
    if (pending.length > 0 && (this.#skipped === 0 || mayPostpone)) {
      return (this.#value = this.#replay(pending.slice(kept), this.#value))
    }
    this.#skipped = 0
    this.#cancelReplay()
    return (this.#value = pending.length === 0 ? agreed : shareEqualParts(this.#value, this.#replay(pending, agreed)))
  }

  #postponeReplay(): void {
    this.#skipped++
    this.#cancelReplay()
    if (this.#pending.length <= EXACT_UP_TO) return
    this.#cancelReplay = this.#clock.wake(this.#clock.now() + PAUSE, () => {
      this.#skipped = Infinity
      this.#changed()
    })
  }
}

/** Structural sharing: returns `now`, reusing every equal part of `before`. */
export function shareEqualParts<T>(before: unknown, now: T): T {
  return patched(before, compare(before, now, true), true) as T
}
