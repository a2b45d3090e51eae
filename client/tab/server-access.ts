/**
 * Finds out why the signaling server is unreachable, if the user can do something about it. A failed WebSocket reveals
 * no status.
 */
import type { Clock } from '../../shared/host/ports.ts'
import { announcedAddress, redirectedAddress } from './moved-site.ts'

export type AccessProblem = { readonly is: 'sign-in' } | { readonly is: 'moved'; readonly to: string }

/** Most connections are back sooner, and need no explanation. */
const FIRST_CHECK_MS = 2_000
const CHECK_EVERY_MS = 10_000
/** Statuses with which a proxy asks the user to sign in. The service worker has the same list. */
const AUTH_STATUSES: ReadonlySet<number> = new Set([401, 403, 407, 511])

export class ServerAccess {
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #check: () => Promise<AccessProblem | null>
  readonly #announced: string | null
  /** The current outage, and how to cancel its next check. Null while the server is connected. */
  #outage: { problem: AccessProblem | null; cancel: () => void } | null = null

  constructor(clock: Clock, changed: () => void, check = checkAccess, announced = announcedAddress()) {
    this.#clock = clock
    this.#changed = changed
    this.#check = check
    this.#announced = announced
  }

  /** Call whenever the signaling state may have changed. Returns the current problem, if any. */
  update(signaling: 'up' | 'down'): AccessProblem | null {
    if (signaling === 'up') this.close()
    else if (this.#outage === null) this.#checkAfter(FIRST_CHECK_MS)
    return this.#outage?.problem ?? (this.#announced === null ? null : { is: 'moved', to: this.#announced })
  }

  close(): void {
    this.#outage?.cancel()
    this.#outage = null
  }

  /** Stops at the first problem, because another request could replace the cookie of a sign-in that is in progress. */
  #checkAfter(delay: number): void {
    const check = async (): Promise<void> => {
      const problem = await this.#check()
      if (this.#outage !== outage) return
      if (problem === null) return this.#checkAfter(CHECK_EVERY_MS)
      this.#outage.problem = problem
      this.#changed()
    }
    const outage = { problem: null, cancel: this.#clock.wake(this.#clock.now() + delay, () => void check()) }
    this.#outage = outage
  }
}

/** Requests the page from the network. The service worker answers only navigations from its cache. */
export async function checkAccess(): Promise<AccessProblem | null> {
  const options = { redirect: 'manual', cache: 'no-store', signal: AbortSignal.timeout(CHECK_EVERY_MS) } as const
  const response = await fetch('./', options).catch(() => null)
  if (response === null) return null
  if (response.type !== 'opaqueredirect') return AUTH_STATUSES.has(response.status) ? { is: 'sign-in' } : null
  const to = await redirectedAddress()
  return to === null ? { is: 'sign-in' } : { is: 'moved', to }
}
