/**
 * Pauses a server's polls while no tab is there, so that a serverless database can suspend itself (K65). All I/O comes
 * through ports, so that the simulator runs this code.
 */
import type { Millis } from '../../../shared/host/ports.ts'

interface PollPausePorts {
  readonly now: () => Millis
  /** How long the polls go on after the last use. */
  readonly pauseAfter: Millis
  /** Reads what other servers have stored during the pause, and what no poll or join would bring. */
  readonly catchUp: () => Promise<void>
}

export class PollPause {
  readonly #ports: PollPausePorts
  /** `behind`: a tab has ended the pause, and the server has not caught up yet. */
  #state: 'polling' | 'paused' | 'behind' = 'polling'
  #usedAt: Millis
  #catchingUp: Promise<void> | null = null

  constructor(ports: PollPausePorts) {
    this.#ports = ports
    this.#usedAt = ports.now()
  }

  /** True from the end of a pause until the server has caught up. */
  get isBehind(): boolean {
    return this.#state === 'behind'
  }

  /** Call when a tab arrives. */
  use(): void {
    this.#usedAt = this.#ports.now()
    if (this.#state === 'paused') this.#state = 'behind'
  }

  /** Call instead of each poll, which is to be sent only if this returns true. */
  shouldPoll(isInUse: boolean): boolean {
    const { now, pauseAfter } = this.#ports
    if (isInUse) this.use()
    else if (this.#state === 'polling' && now() - this.#usedAt >= pauseAfter) this.#state = 'paused'
    return this.#state !== 'paused'
  }

  /** Await it before reading a row. If it rejects, the next call tries again. */
  async caughtUp(): Promise<void> {
    if (this.#state !== 'behind') return
    this.#catchingUp ??= this.#ports
      .catchUp()
      .then(() => {
        this.#state = 'polling'
      })
      .finally(() => (this.#catchingUp = null))
    await this.#catchingUp
  }
}
