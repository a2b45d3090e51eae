/**
 * A keeper's LevelDB database: one for all its lists, in a folder that only one process uses at a time. A write is
 * durable when its promise resolves.
 */
import type { SaveError } from '../../../shared/host/ports.ts'
import { logNothing, reasonOf } from '../../log.ts'
import { Problems } from '../../problems.ts'
import { inspectFolder, makePrivate, removeStaging } from './folder-files.ts'
import { hasFreeSpace } from './free-space.ts'
import { FolderInUse, isCorruption, isInUse, openDatabase, type Database } from './database.ts'
import { withSnapshot } from './snapshot.ts'
import type { KeyChange, KeyValueStore } from '../../../shared/keeper/key-value.ts'
import { KeyedQueue } from '../../../shared/keeper/keyed-queue.ts'
import { repairFolder } from './salvage.ts'

/** The storage format's version (docs/formats.md). A database with a newer one is not opened. */
export const VERSION = '1'
export const VERSION_KEY = 'version'
/** Greater than every character of a key. */
const END = '\u{ffff}'
/** Less than every key. */
const FIRST = '\0'
/** A no-op batch whose key range overlaps every table, so that a compaction rewrites them all. */
const ENCLOSING: readonly KeyChange[] = [FIRST, END].map((key) => ({ type: 'del', key }))
const PURGE = Symbol('purge')
const WRITE = Symbol('write')
const VERIFY_EVERY_MS = 60 * 60_000
export const INCOMPLETE =
  'its file CURRENT is missing, as after an incomplete copy. Copy the folder again, or use `flotilla restore` or `flotilla repair`'

export class KeeperStorage implements KeyValueStore {
  /** Where all users of this folder report problems. */
  readonly problems: Problems
  readonly #folder: string
  /** Reset to null after a failed write, because LevelDB accepts no more writes until it is reopened. */
  #opening: Promise<Database> | null = null
  /** LevelDB has to be closed before it is opened again. */
  #closing: Promise<void> = Promise.resolve()
  #areTablesVerified = false
  #verifyTimer: NodeJS.Timeout | undefined
  readonly #queues = new KeyedQueue()
  readonly #reads = new KeyedQueue()
  /** The queued purge that has not started yet. It covers everything deleted before it starts, so callers share it. */
  #nextPurge: Promise<void> | null = null
  /** The writes that wait for the one in progress. */
  #nextWrite: { readonly batches: (readonly KeyChange[])[]; readonly done: Promise<void> } | null = null
  /** The writes that have not settled, for the reads that must see them. */
  readonly #unsettled = new Map<Promise<void>, readonly (readonly KeyChange[])[]>()
  #isNew: boolean
  #isClosed = false

  /** The database is opened on first use. Until then nothing is written, and the folder need not exist. */
  constructor(folder: string, problems = new Problems(logNothing), isNew = false) {
    this.problems = problems
    this.#folder = folder
    this.#isNew = isNew
  }

  /** True while the folder does not exist. Even a read would create it. */
  get isNew(): boolean {
    return this.#isNew
  }

  async create(): Promise<void> {
    await this.#database()
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    const value = await this.#read([key], (database) => database.get(key))
    return value === undefined ? undefined : new Uint8Array(value)
  }

  getMany(keys: readonly string[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.#read(keys, (database) => database.getMany([...keys]))
  }

  async lastUnder(prefix: string): Promise<readonly [key: string, value: Uint8Array] | undefined> {
    const range = { gte: prefix, lt: prefix + END, reverse: true, limit: 1 }
    const [last] = await this.#read([prefix], (database) => database.iterator(range).all())
    return last && [last[0].slice(prefix.length), last[1]]
  }

  async under(prefix: string): Promise<readonly (readonly [key: string, value: Uint8Array])[]> {
    const all = await this.#read([prefix], (database) => database.iterator({ gte: prefix, lt: prefix + END }).all())
    return all.map(([key, value]) => [key.slice(prefix.length), new Uint8Array(value)])
  }

  async keysUnder(prefix: string, limit = Infinity): Promise<readonly string[]> {
    const keys = await this.#read([prefix], (database) => database.keys({ gte: prefix, lt: prefix + END, limit }).all())
    return keys.map((key) => key.slice(prefix.length))
  }

  /**
   * Waiting writes share one sync (group commit). LevelDB groups only those that have a thread, and Node's pool has four,
   * which reads need too.
   */
  write(changes: readonly KeyChange[]): Promise<void> {
    if (this.#nextWrite === null) {
      const batches: (readonly KeyChange[])[] = []
      const done = this.#queues.run(WRITE, () => {
        this.#nextWrite = null
        return this.#write(batches.flat())
      })
      this.#nextWrite = { batches, done }
      this.#unsettled.set(done, batches)
      const forget = (): boolean => this.#unsettled.delete(done)
      done.then(forget, forget)
    }
    this.#nextWrite.batches.push(changes)
    return this.#nextWrite.done
  }

  /**
   * Physically removes deleted and overwritten values from the folder's files. Rewrites the whole database while reads
   * and writes continue. Rejects if that fails, as on a full disk.
   */
  purge(): Promise<void> {
    this.#nextPurge ??= this.#queues.run(PURGE, () => {
      this.#nextPurge = null
      return this.#purge()
    })
    return this.#nextPurge
  }

  /** Repairs damage that has appeared since the database was opened, which LevelDB would return as valid data. */
  async #verify(): Promise<void> {
    const database = await this.#database()
    const isDamaged = await withSnapshot(this.#folder, async (snapshot) => {
      await snapshot.verifyTables()
      return snapshot.damage.length > 0
    })
    if (!isDamaged) return
    await this.#discard(database, true)
    await this.#database()
  }

  async #purge(): Promise<void> {
    // Verify first, because a compaction would give damaged data new checksums.
    await this.#verify()
    const database = await this.#database()
    // The write-ahead log becomes a table with all its old values, and LevelDB rewrites the last level only where newer
    // keys overlap it.
    await database.compactRange(FIRST, FIRST)
    await this.#write(ENCLOSING)
    // A read in progress pins the values and files that existed when it began.
    await this.#reads.settled()
    await database.compactRange(FIRST, END)
    await this.#reads.settled()
    await database.compactRange(END + END, END + END)
    // LevelDB reports a failed compaction only on the next write.
    if (database.status !== 'open') throw new Error('a write failed during the purge')
    await this.#write(ENCLOSING)
  }

  /** The approximate size in bytes of the records under a prefix, excluding the most recent writes. */
  async size(prefix = ''): Promise<number> {
    return (await this.#database()).approximateSize(prefix, prefix + END)
  }

  /** False if the disk is nearly full. Even opening a list takes some space, and other programs need space too. */
  hasSpace(): Promise<boolean> {
    return hasFreeSpace(this.#folder)
  }

  async checkSpace(): Promise<void> {
    if (!(await this.hasSpace())) throw new Error('the disk is nearly full')
  }

  /** Resolves when all writes requested so far have settled, including read-modify-write tasks. */
  settled(): Promise<void> {
    return this.#queues.settled()
  }

  /** Waits only for writes under `prefixes`, so that no list waits for the sync of another. */
  async #read<T>(prefixes: readonly string[], read: (database: Database) => Promise<T>): Promise<T> {
    const isRead = ({ key }: KeyChange): boolean => prefixes.some((prefix) => key.startsWith(prefix))
    const earlier = [...this.#unsettled].findLast(([, batches]) => batches.some((changes) => changes.some(isRead)))
    if (earlier !== undefined) await earlier[0].catch(() => {}) // The writer handles the failure.
    return this.#reads.run(Symbol('read'), async () => {
      const database = await this.#database()
      return read(database).catch(async (error: unknown) => {
        if (!isCorruption(error)) throw error
        await this.#discard(database, true)
        return read(await this.#database())
      })
    })
  }

  async #write(changes: readonly KeyChange[]): Promise<void> {
    const database = await this.#database()
    try {
      await database.batch([...changes], { sync: true })
      this.problems.resolve('write-failed')
    } catch (error) {
      this.problems.report('write-failed', reasonOf(error))
      await this.#discard(database, isCorruption(error))
      throw error
    }
  }

  /** Closes the database. The next use reopens it, and repairs it if necessary. */
  #discard(database: Database, isDamaged: boolean): Promise<void> {
    if (isDamaged) this.#areTablesVerified = false
    if (database.status !== 'open') return this.#closing
    this.#opening = null
    this.#closing = database.close().catch(() => {})
    return this.#closing
  }

  saveErrorOf(error: unknown): SaveError {
    return { type: /no space|disk quota|file too large/i.test(reasonOf(error)) ? 'full' : 'lost' }
  }

  serialized<T>(key: string, run: () => Promise<T>): Promise<T> {
    return this.#queues.run(key, run)
  }

  /**
   * Finishes the pending writes and closes the database. Later requests are rejected, because they would reopen the
   * folder.
   */
  async close(): Promise<void> {
    await this.settled()
    this.#isClosed = true
    const opening = this.#opening
    this.#opening = null
    await opening?.then((database) => database.close()).catch(() => {})
    await this.#closing
    clearInterval(this.#verifyTimer)
  }

  #database(): Promise<Database> {
    if (this.#isClosed) return Promise.reject(new Error('the folder is closed'))
    this.#opening ??= this.#open().catch((error: unknown) => {
      this.#opening = null
      throw error
    })
    return this.#opening
  }

  async #open(): Promise<Database> {
    this.#isNew = false
    await this.#closing
    const folder = this.#folder
    const contents = await inspectFolder(folder)
    if (contents.database === 'incomplete') throw new Error(INCOMPLETE)
    if (contents.database === 'present') {
      if (await isInUse(folder)) throw new FolderInUse()
      const repaired = await repairFolder(folder, this.#areTablesVerified ? 'logs' : 'all')
      if (repaired !== null) this.problems.report('damaged-folder', repaired)
    }
    this.#areTablesVerified = true
    const exposed = await makePrivate(folder, contents)
    if (exposed !== null) this.problems.warn('not-private', exposed)
    const database = await openDatabase(folder, { createIfMissing: contents.database === 'none' })
    try {
      const version = await database.get(VERSION_KEY)
      if (version === undefined) await database.put(VERSION_KEY, new TextEncoder().encode(VERSION), { sync: true })
      else checkVersion(version)
      await removeStaging(folder, contents)
    } catch (error) {
      await database.close()
      throw error
    }
    const verify = (): void => {
      this.#queues
        .run(PURGE, () => this.#verify())
        .catch((error: unknown) => this.problems.warn('not-verified', reasonOf(error)))
    }
    this.#verifyTimer ??= setInterval(verify, VERIFY_EVERY_MS).unref()
    return database
  }
}

/** Throws unless this program supports the format version stored under `VERSION_KEY`. */
export function checkVersion(value: Uint8Array): void {
  const version = new TextDecoder().decode(value)
  if (version !== VERSION) throw new Error(`it has version ${version}, and this program reads version ${VERSION}`)
}
