/** Polls for changes of a list's view that only the passing of time causes. */
import type { ListState } from './list-state.ts'

const POLL_MS = 250
/** The polling interval while no list is open or the cluster is idle. */
const IDLE_POLL_MS = 1_000

export class PollTimer {
  readonly #list: () => ListState | null
  readonly #onChange: () => void
  #timer: ReturnType<typeof setTimeout> | undefined
  #isRare = false

  constructor(list: () => ListState | null, onChange: () => void) {
    this.#list = list
    this.#onChange = onChange
    this.#schedule()
  }

  /** Shortens the running interval if the cluster is no longer idle. */
  update(): void {
    if (this.#isRare && !this.#isIdle) this.#schedule()
  }

  #schedule(): void {
    const poll = (): void => {
      if (this.#list()?.needsPolling === true) this.#onChange()
      this.#schedule()
    }
    this.#isRare = this.#isIdle
    clearTimeout(this.#timer)
    this.#timer = setTimeout(poll, this.#isRare ? IDLE_POLL_MS : POLL_MS)
  }

  get #isIdle(): boolean {
    return this.#list()?.isIdle ?? true
  }
}
