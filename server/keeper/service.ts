/** Runs a server's keeper: opens it as soon as its store is usable, and then has it check and sweep that store. */
import { reasonOf } from '../log.ts'
import type { KeeperOptions } from './context.ts'
import { FolderInUse, LevelDbMissing } from './leveldb/database.ts'
import { Keeper } from './keeper.ts'
import { storeAt } from './open-store.ts'

interface ServiceOptions extends KeeperOptions {
  /** A folder, or the address of a database. */
  readonly location: string
}

const FIRST_RETRY_MS = 250
const RETRY_MAX_MS = 5_000
/**
 * Stop retrying a locked folder after this long. The lock holder is then not a predecessor that is shutting down but
 * another server, which must find its folder free when it restarts.
 */
const IN_USE_TIMEOUT_MS = 10 * 60_000
const CHECK_EVERY_MS = 1_000

export class KeeperService {
  /** Null until the store could be opened. */
  keeper: Keeper | null = null
  /** The error from the last attempt to open the keeper. Null once it is open. */
  failure: unknown = null
  /** Resolves after the keeper's first sweep, if that has begun. */
  swept: Promise<void> = Promise.resolve()
  readonly #options: ServiceOptions
  readonly #startedAt = performance.now()
  #timer: NodeJS.Timeout | undefined
  #running: Promise<void> = Promise.resolve()
  #isClosed = false

  private constructor(options: ServiceOptions) {
    this.#options = options
  }

  /** Makes the first attempt to open the keeper. Never rejects. */
  static async open(options: ServiceOptions): Promise<KeeperService> {
    const service = new KeeperService(options)
    await service.#tryToOpen()
    await service.keeper?.check()
    return service
  }

  /** Starts sweeping or retrying. Call it once rooms can be joined. `onOpened` is called if a later attempt succeeds. */
  start(onOpened: (keeper: Keeper) => void): void {
    if (this.keeper === null) this.#retry(FIRST_RETRY_MS, onOpened)
    else this.#run(this.keeper)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    clearTimeout(this.#timer)
    await this.#running
    await this.keeper?.close()
  }

  async #tryToOpen(): Promise<void> {
    const { location, problems } = this.#options
    try {
      this.keeper = await Keeper.open(storeAt(location, this.#options), this.#options)
      this.failure = null
      problems.resolve('no-keeper')
    } catch (error) {
      this.failure = error
      problems.report('no-keeper', reasonOf(error))
    }
  }

  #retry(backoff: number, onOpened: (keeper: Keeper) => void): void {
    if (this.failure instanceof LevelDbMissing) return
    if (this.failure instanceof FolderInUse && performance.now() - this.#startedAt > IN_USE_TIMEOUT_MS) return
    this.#schedule(backoff, async () => {
      await this.#tryToOpen()
      if (this.#isClosed) return
      if (this.keeper === null) return this.#retry(Math.min(2 * backoff, RETRY_MAX_MS), onOpened)
      onOpened(this.keeper)
      this.#run(this.keeper)
    })
  }

  #run(keeper: Keeper): void {
    const check = async (): Promise<void> => {
      await keeper.check()
      this.#schedule(CHECK_EVERY_MS, check)
    }
    this.swept = keeper.startSweeping()
    this.#schedule(CHECK_EVERY_MS, check)
  }

  #schedule(delay: number, task: () => Promise<void>): void {
    if (!this.#isClosed) this.#timer = setTimeout(() => void (this.#running = task()), delay).unref()
  }
}
