/** Loads `TabKeeper` once a list needs it, and retries if that fails. */
import type { StopFailure } from '../../shared/keeper/keep-requests.ts'
import { retryDelay } from '../../shared/mesh/backoff.ts'
import type { KeepFailure, KeepRequest } from '../../shared/signaling.ts'
import type { LazyMesh } from '../network/lazy-mesh.ts'
import { importWithRetry } from '../network/load-mesh.ts'
import type { LogState, TabKeeper, TabKeeperPorts } from './tab-keeper.ts'

type LazyKeeperPorts = Omit<TabKeeperPorts, 'channel'> & { readonly server: Pick<LazyMesh, 'store'> }

/** Resolves to null if the code could not be loaded. */
export const loadTabKeeper = (): Promise<{ readonly TabKeeper: typeof TabKeeper } | null> =>
  importWithRetry(() => import('./tab-keeper.ts'), 'TabKeeper').catch(() => null)

export class LazyKeeper {
  readonly #ports: LazyKeeperPorts
  readonly #load: typeof loadTabKeeper
  #keeper: TabKeeper | null = null
  #isNeeded = false
  #failures = 0
  #isClosed = false

  constructor(ports: LazyKeeperPorts, load = loadTabKeeper) {
    this.#ports = ports
    this.#load = load
  }

  get state(): LogState | null {
    if (this.#keeper !== null) return this.#keeper.state
    return this.#isNeeded && this.#failures === 0 ? 'starting' : null
  }

  update(): void {
    this.#keeper?.update()
    if (this.#isNeeded || this.#ports.server.keepStatus.store?.keeps !== true) return
    this.#isNeeded = true
    void this.#start()
  }

  async decide(request: KeepRequest): Promise<KeepFailure | null> {
    return (await this.#open())?.decide(request) ?? 'no-reply'
  }

  async afterHandover(stop: () => Promise<KeepFailure | null>): Promise<StopFailure | null> {
    return (await this.#open())?.afterHandover(stop) ?? 'no-reply'
  }

  close(): void {
    this.#isClosed = true
    this.#keeper?.close()
  }

  async #start(): Promise<void> {
    const { clock, changed } = this.#ports
    const keeper = await this.#open()
    if (this.#isClosed) return
    if (keeper !== null) keeper.update()
    else clock.wake(clock.now() + retryDelay(this.#failures++, clock.random()), () => void this.#start())
    changed()
  }

  async #open(): Promise<TabKeeper | null> {
    if (this.#keeper !== null) return this.#keeper
    const code = await this.#load()
    const channel = this.#ports.server.store
    if (code === null || channel === undefined || this.#isClosed) return null
    return (this.#keeper ??= new code.TabKeeper({ ...this.#ports, channel }))
  }
}
