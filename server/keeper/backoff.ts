/** Schedules retries with exponential backoff. Each key has at most one pending retry, however often it fails. */
import type { Clock, Millis } from '../../shared/host/ports.ts'

export interface Delays {
  readonly first: Millis
  readonly max: Millis
}

interface Failures {
  readonly count: number
  /** Null if no retry is pending. */
  cancel: (() => void) | null
}

export class Backoff {
  readonly #clock: Pick<Clock, 'now' | 'wake'>
  readonly #failures = new Map<string, Failures>()

  constructor(clock: Pick<Clock, 'now' | 'wake'>) {
    this.#clock = clock
  }

  /** Leaves a pending retry as it is, so that further failures cannot postpone it. */
  failed(key: string, { first, max }: Delays, retry: () => void): void {
    const before = this.#failures.get(key)
    if (before !== undefined && before.cancel !== null) return
    const failures: Failures = { count: (before?.count ?? 0) + 1, cancel: null }
    failures.cancel = this.#clock.wake(this.#clock.now() + Math.min(first * 2 ** (failures.count - 1), max), () => {
      failures.cancel = null
      retry()
    })
    this.#failures.set(key, failures)
  }

  /** Cancels the pending retry. The next failure waits for the first delay again. */
  reset(key: string): void {
    this.#failures.get(key)?.cancel?.()
    this.#failures.delete(key)
  }
}
