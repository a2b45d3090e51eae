/** The page's side of the encrypted keeper: runs it when needed, and sends Keep and Stop by token. Loaded on demand. */
import type { Millis } from '../../shared/host/ports.ts'
import { withoutSecret } from '../../shared/keeper/encrypted/decisions.ts'
import { isRefusal, LogHolder, type LogHolderPorts } from '../../shared/keeper/encrypted/holder.ts'
import type { RunEnd } from '../../shared/keeper/encrypted/keeper-run.ts'
import type { StopFailure } from '../../shared/keeper/keep-requests.ts'
import { LIST_KEEPER } from '../../shared/keeper/list-member.ts'
import { readRefusal, type KeepFailure, type KeepRequest } from '../../shared/signaling.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { logCacheOf } from './log-cache.ts'

/**
 * Why this tab has no link to the encrypted keeper. `starting`: it is expected shortly. `not-stored`: the server cannot
 * use its disk or database. `refused`: the log exceeds one of its limits. For the others see `LogProblem`.
 */
export type LogState = 'starting' | 'not-stored' | 'refused' | 'unreadable' | 'newer'

export type TabKeeperPorts = Omit<LogHolderPorts, 'serve' | 'isVisible' | 'name' | 'changed' | 'cache'> &
  Partial<Pick<SupervisorPorts, 'locks'>> & { readonly changed: () => void }

/** Enough for the longest probe (K41), or for reading a long log on a slow network. */
const START_WITHIN: Millis = 20_000
const DECISION_TIMEOUT: Millis = 20_000

const isVisible = (): boolean => document.visibilityState === 'visible'

export class TabKeeper {
  readonly #ports: TabKeeperPorts
  readonly #holder: LogHolder
  readonly #listeners = new AbortController()
  #missingSince: Millis | null = null
  #refusal: 'not-stored' | 'refused' | null = null

  constructor(ports: TabKeeperPorts) {
    this.#ports = ports
    const changed = (end: RunEnd): void => {
      if (isRefusal(end)) this.#refusal = end === 'not-stored' ? end : 'refused'
      ports.changed()
    }
    const cache = logCacheOf(ports, keysOf(ports.secret).room)
    this.#holder = new LogHolder({ ...ports, ...LIST_KEEPER, cache, isVisible, name: location.hostname, changed })
    const handleVisibility = (): void => {
      // A hidden tab may not have tried to start the keeper.
      this.#missingSince = null
      this.update()
      ports.changed()
    }
    document.addEventListener('visibilitychange', handleVisibility, { signal: this.#listeners.signal })
  }

  /** Null if no keeper is missing, or if it is overdue for an unknown reason. */
  get state(): LogState | null {
    if (this.#missingSince === null) return null
    const isOverdue = this.#ports.clock.now() - this.#missingSince >= START_WITHIN
    return this.#holder.problem ?? this.#refusal ?? (isOverdue ? null : 'starting')
  }

  /** Call whenever the list or the server's status may have changed. */
  update(): void {
    const { server, client, clock } = this.#ports
    const { store } = server.keepStatus
    const isMissing =
      store?.keeps === true &&
      !client.host.routes.peers.some(({ tab }) => tab === store.keeper) &&
      client.status.signaling === 'up'
    this.#missingSince = isMissing ? (this.#missingSince ?? clock.now()) : null
    if (!isMissing) this.#refusal = null
    this.#holder.update()
  }

  /** Sends a Keep or Stop without its secrets. */
  async decide(request: KeepRequest): Promise<KeepFailure | null> {
    const { channel, clock, randomId } = this.#ports
    const decision = await withoutSecret(request, location.hostname, randomId)
    const answer = await new Promise((resolve) => {
      const cancel = clock.wake(clock.now() + DECISION_TIMEOUT, () => resolve(null))
      void channel.request(decision).then(resolve).finally(cancel)
    })
    return answer === null ? 'no-reply' : readRefusal(answer)
  }

  /** See `LogHolder.afterHandover`. */
  afterHandover(stop: () => Promise<KeepFailure | null>): Promise<StopFailure | null> {
    return this.#holder.afterHandover(stop)
  }

  close(): void {
    this.#listeners.abort()
    this.#holder.close()
  }
}
