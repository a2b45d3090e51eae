/**
 * Runs a server's keeper: opens it as soon as its folder is usable, and then monitors the folder and the free disk
 * space.
 */
import { existsSync } from 'node:fs'
import { reasonOf } from '../log.ts'
import { serveDeletions } from './folder/delete-requests.ts'
import { checkCreatable, damagedCopiesOf, namesIn, nearestEntry } from './folder/folder-files.ts'
import { Keeper } from './keeper.ts'
import { FolderInUse, LevelDbMissing, loadLevelDb } from './folder/leveldb/database.ts'
import { hasFreeSpace } from './folder/storage.ts'

type KeeperOptions = Parameters<typeof Keeper.open>[0] & { readonly count: (event: string) => void }

const FIRST_RETRY_MS = 250
const RETRY_MAX_MS = 5_000
/**
 * Stop retrying a locked folder after this long. The lock holder is then not a predecessor that is shutting down but
 * another server, which must find its folder free when it restarts.
 */
const IN_USE_TIMEOUT_MS = 10 * 60_000
const CHECK_EVERY_MS = 1_000

export class KeeperService {
  /** Null until the folder could be opened. */
  keeper: Keeper | null = null
  /** The error from the last attempt to open the keeper. Null once it is open. */
  failure: unknown = null
  readonly #options: KeeperOptions
  readonly #startedAt = performance.now()
  #timer: NodeJS.Timeout | undefined
  #running: Promise<void> = Promise.resolve()
  #hadDatabase = false
  #isClosed = false

  private constructor(options: KeeperOptions) {
    this.#options = options
  }

  /** Makes the first attempt to open the keeper. Never rejects. */
  static async open(options: KeeperOptions): Promise<KeeperService> {
    const service = new KeeperService(options)
    await service.#tryToOpen()
    if (service.keeper !== null) await service.#checkFolder()
    return service
  }

  /**
   * Starts monitoring or retrying. Call it once rooms can be joined. `onOpened` is called if a later attempt succeeds.
   */
  start(onOpened: (keeper: Keeper) => void): void {
    if (this.keeper === null) this.#retry(FIRST_RETRY_MS, onOpened)
    else this.#watch(this.keeper)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    clearTimeout(this.#timer)
    await this.#running
    await this.keeper?.close()
  }

  async #tryToOpen(): Promise<void> {
    const { folder, problems } = this.#options
    try {
      // A missing folder is opened only at the first Keep, which would be too late to find these faults.
      loadLevelDb()
      if (!existsSync(folder)) await checkCreatable(folder)
      this.keeper = await Keeper.open(this.#options, !existsSync(folder))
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
      this.#watch(this.keeper)
    })
  }

  #watch(keeper: Keeper): void {
    const { folder, log } = this.#options
    const remove = async (room: string): Promise<void> => log('deleted', { refusal: await keeper.stop(room) })
    this.#schedule(CHECK_EVERY_MS, async () => {
      const names = await this.#checkFolder()
      serveDeletions(folder, names, remove).catch((error: unknown) => log('not-forgotten', { why: reasonOf(error) }))
      this.#watch(keeper)
    })
  }

  /** Reports or clears the folder's problems, and returns its file names. */
  async #checkFolder(): Promise<readonly string[]> {
    const { folder, problems } = this.#options
    const names = await namesIn(folder).catch((): readonly string[] => [])
    const hasDatabase = names.includes('CURRENT')
    this.#hadDatabase ||= hasDatabase
    // LevelDB keeps writing to deleted files and reports success, so check that the database still exists.
    if (hasDatabase) problems.resolve('folder-lost')
    else if (this.#hadDatabase) {
      problems.report('folder-lost', 'the folder or its file CURRENT was removed while the server runs')
    }
    const hasSpace = nearestEntry(folder).then(hasFreeSpace)
    if (await hasSpace.catch(() => true)) problems.resolve('disk-full')
    else problems.report('disk-full', 'the disk is nearly full, so no further list is opened')
    const [copy] = await damagedCopiesOf(folder).catch(() => [])
    if (copy === undefined) problems.resolve('damaged-folder')
    else {
      problems.report(
        'damaged-folder',
        `the folder was damaged and has been rebuilt. Remove ${copy} when you no longer need it`,
      )
    }
    return names
  }

  #schedule(delay: number, task: () => Promise<void>): void {
    if (!this.#isClosed) this.#timer = setTimeout(() => void (this.#running = task()), delay).unref()
  }
}
