/**
 * The database of a keeper: one for all its lists, in one folder that a single process uses at a time. A change is on the disk when its
 * promise resolves.
 */
import { statfs } from 'node:fs/promises'
import type { SaveError } from '../../shared/host/ports.ts'
import { logNothing, reasonOf } from '../log.ts'
import { Problems } from '../problems.ts'
import { inspectFolder, makePrivate, removeStaging } from './folder-files.ts'
import { FolderInUse, isCorruption, isInUse, openDatabase, type Database } from './leveldb/database.ts'
import { withSnapshot } from './leveldb/snapshot.ts'
import { Queues } from './keyed-queue.ts'
import { repairFolder } from './salvage.ts'

export type KeyChange =
  | { readonly type: 'put'; readonly key: string; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: string }

/** Of docs/formats.md. A newer one is not opened. */
const VERSION = '1'
export const VERSION_KEY = 'version'
const FREE_BYTES_MIN = 32 * 1024 * 1024
/** Greater than every character of a key. */
const END = '\u{ffff}'
/** Less than every key. */
const FIRST = '\0'
/** Changes nothing, but overlaps every table. */
const ENCLOSING: readonly KeyChange[] = [FIRST, END].map((key) => ({ type: 'del', key }))
const PURGE = Symbol('purge')
const VERIFY_EVERY_MS = 60 * 60_000
export const INCOMPLETE =
  'its file CURRENT is missing, as after an incomplete copy. Copy the folder again, or use `flotilla restore` or `flotilla repair`'

export class KeeperStorage {
  /** Where everything that uses this folder reports what is wrong. */
  readonly problems: Problems
  readonly #folder: string
  /** Null after a failed write: LevelDB accepts no other one until it is opened again. */
  #opening: Promise<Database> | null = null
  /** LevelDB has to be closed before it is opened again. */
  #closing: Promise<void> = Promise.resolve()
  #areTablesVerified = false
  #verifications: NodeJS.Timeout | undefined
  readonly #queues = new Queues()
  readonly #reads = new Queues()
  /** A purge that has not begun yet, and so covers everything that is deleted until then. */
  #nextPurge: Promise<void> | null = null
  #isClosed = false

  /** Nothing is written, and the folder need not exist, before the first use. */
  constructor(folder: string, problems = new Problems(logNothing)) {
    this.problems = problems
    this.#folder = folder
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    const value = await this.#read((database) => database.get(key))
    return value === undefined ? undefined : new Uint8Array(value)
  }

  /** Everything under a prefix, in the order of the keys. The keys come without the prefix. */
  async under(prefix: string): Promise<readonly (readonly [key: string, value: Uint8Array])[]> {
    const all = await this.#read((database) => database.iterator({ gte: prefix, lt: prefix + END }).all())
    return all.map(([key, value]) => [key.slice(prefix.length), new Uint8Array(value)])
  }

  /** At most `limit` keys, without the prefix. */
  async keysUnder(prefix: string, limit = Infinity): Promise<readonly string[]> {
    const keys = await this.#read((database) => database.keys({ gte: prefix, lt: prefix + END, limit }).all())
    return keys.map((key) => key.slice(prefix.length))
  }

  /** All changes or none. After a failure it is unknown whether they were stored. */
  write(changes: readonly KeyChange[]): Promise<void> {
    return this.#queues.run(Symbol('write'), () => this.#write(changes))
  }

  /**
   * Removes the values that were deleted or overwritten so far from the folder's files. It rewrites the whole database, while reads and
   * writes go on. Rejects if that fails, as on a full disk.
   */
  purge(): Promise<void> {
    this.#nextPurge ??= this.#queues.run(PURGE, () => {
      this.#nextPurge = null
      return this.#purge()
    })
    return this.#nextPurge
  }

  /** Repairs damage that has appeared since the database was opened. LevelDB would return it as data. */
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
    // A compaction would give damaged data new checksums.
    await this.#verify()
    const database = await this.#database()
    // The write-ahead log becomes a table with all its old values, and LevelDB rewrites the last level only where newer keys overlap it.
    await database.compactRange(FIRST, FIRST)
    await this.#write(ENCLOSING)
    // A read holds on to the values and the files that existed when it began.
    await this.#reads.settled()
    await database.compactRange(FIRST, END)
    await this.#reads.settled()
    await database.compactRange(END + END, END + END)
    // A failed compaction shows only in the next write.
    if (database.status !== 'open') throw new Error('a write failed during the purge')
    await this.#write(ENCLOSING)
  }

  /** About how many bytes are stored, without the newest ones. */
  async size(): Promise<number> {
    return (await this.#database()).approximateSize('', END)
  }

  /** False if the disk is nearly full. Even reading a list takes some room, and other programs need it, too. */
  hasRoom(): Promise<boolean> {
    return hasFreeSpace(this.#folder)
  }

  /** Resolves when all writes that were asked for so far have ended, also those that read first. */
  settled(): Promise<void> {
    return this.#queues.settled()
  }

  #read<T>(read: (database: Database) => Promise<T>): Promise<T> {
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

  /** The next use opens the database again, and repairs it if necessary. */
  #discard(database: Database, isDamaged: boolean): Promise<void> {
    if (isDamaged) this.#areTablesVerified = false
    if (database.status !== 'open') return this.#closing
    this.#opening = null
    this.#closing = database.close().catch(() => {})
    return this.#closing
  }

  /** Runs what reads before it writes, one after the other for each topic. */
  inTurn<T>(topic: string, run: () => Promise<T>): Promise<T> {
    return this.#queues.run(topic, run)
  }

  /** Completes the writes that were asked for. Later requests are refused, because they would open the folder again. */
  async close(): Promise<void> {
    await this.settled()
    this.#isClosed = true
    const opening = this.#opening
    this.#opening = null
    await opening?.then((database) => database.close()).catch(() => {})
    await this.#closing
    clearInterval(this.#verifications)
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
      this.#queues.run(PURGE, () => this.#verify()).catch((error: unknown) => this.problems.warn('not-verified', reasonOf(error)))
    }
    this.#verifications ??= setInterval(verify, VERIFY_EVERY_MS).unref()
    return database
  }
}

/** Throws unless this program reads a database with this value under `VERSION_KEY`. */
export function checkVersion(value: Uint8Array): void {
  const version = new TextDecoder().decode(value)
  if (version !== VERSION) throw new Error(`it has version ${version}, and this program reads version ${VERSION}`)
}

export async function hasFreeSpace(folder: string): Promise<boolean> {
  const { bavail, bsize } = await statfs(folder)
  return bavail * bsize >= FREE_BYTES_MIN
}

/** It is unknown whether something was stored, so the same write has to be repeated. */
export function saveErrorOf(error: unknown): SaveError {
  return { type: /no space|disk quota|file too large/i.test(reasonOf(error)) ? 'full' : 'lost' }
}
