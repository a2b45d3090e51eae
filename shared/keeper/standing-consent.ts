/** Forces a new cluster on behalf of the user who pressed Keep or Stop, whenever that has been possible for 3 s (K12). */
import type { Clock, Millis } from '../host/ports.ts'

export interface ForcingClient {
  readonly canForceNewCluster: boolean
  forceNewCluster(): Promise<boolean>
}

/** `stuck`: the consent applies now. `waiting`: it may apply later. `done`: there is nothing more to watch. */
export type ConsentState = 'stuck' | 'waiting' | 'done'

const CHECK_EVERY: Millis = 500
/** Time for an election among the connected tabs, and for connecting to tabs that have a leader. */
const FORCE_AFTER: Millis = 3_000

export class StandingConsent {
  readonly #clock: Clock
  readonly #client: ForcingClient
  readonly #state: () => ConsentState
  #stuckSince: Millis | null = null
  #cancelCheck: (() => void) | null = null
  #isClosed = false

  constructor(clock: Clock, client: ForcingClient, state: () => ConsentState) {
    this.#clock = clock
    this.#client = client
    this.#state = state
  }

  /** Call whenever the state may no longer be `done`, but not during a node's step. It is polled until it is again. */
  check(): void {
    if (this.#isClosed) return
    const [state, now] = [this.#state(), this.#clock.now()]
    this.#cancelCheck?.()
    this.#cancelCheck = state === 'done' ? null : this.#clock.wake(now + CHECK_EVERY, () => this.check())
    this.#stuckSince = state === 'stuck' && this.#client.canForceNewCluster ? (this.#stuckSince ?? now) : null
    if (this.#stuckSince === null || now - this.#stuckSince < FORCE_AFTER) return
    this.#stuckSince = null
    void this.#client.forceNewCluster()
  }

  close(): void {
    this.#isClosed = true
    this.#cancelCheck?.()
  }
}
