/**
 * The database of a keeper: one for all its lists, in one folder that a single process uses at a time. A change is on the disk when its
 * promise resolves. Only this file uses LevelDB.
 */
import { statfs } from 'node:fs/promises'
import { ClassicLevel } from 'classic-level'
import type { SaveError } from '../../shared/host/ports.ts'
import { logNothing, reasonOf } from '../log.ts'
import { Problems } from '../problems.ts'
import { Queues } from './queues.ts'

type Database = ClassicLevel<string, Uint8Array>

export type KeyChange =
  | { readonly type: 'put'; readonly key: string; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: string }

/** Of docs/formats.md. A newer one is not opened. */
const VERSION = '1'
const VERSION_KEY = 'version'
const ROOM_BYTES = 32 * 1024 * 1024
/** Greater than every character of a key. */
const END = '\u{ffff}'
/** Less than every key. */
const FIRST = '\0'
/** Changes nothing, but overlaps every table. */
const ENCLOSING: readonly KeyChange[] = [FIRST, END].map((key) => ({ type: 'del', key }))
const PURGE = Symbol('purge')

export class KeeperStorage {
  /** Where everything that uses this folder reports what is wrong. */
  readonly problems: Problems
  readonly #folder: string
  /** Null after a failed write: LevelDB accepts no other one until it is opened again. */
  #opening: Promise<Database> | null = null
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

  async #purge(): Promise<void> {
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
  async hasRoom(): Promise<boolean> {
    const { bavail, bsize } = await statfs(this.#folder)
    return bavail * bsize >= ROOM_BYTES
  }

  /** Resolves when all writes that were asked for so far have ended, also those that read first. */
  settled(): Promise<void> {
    return this.#queues.settled()
  }

  #read<T>(read: (database: Database) => Promise<T>): Promise<T> {
    return this.#reads.run(Symbol('read'), async () => read(await this.#database()))
  }

  async #write(changes: readonly KeyChange[]): Promise<void> {
    const database = await this.#database()
    try {
      await database.batch([...changes], { sync: true })
      this.problems.resolve('write-failed')
    } catch (error) {
      this.problems.report('write-failed', reasonOf(error))
      this.#opening = null
      await database.close().catch(() => {})
      throw error
    }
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
  }

  #database(): Promise<Database> {
    if (this.#isClosed) return Promise.reject(new Error('the folder is closed'))
    this.#opening ??= openAt(this.#folder).catch((error: unknown) => {
      this.#opening = null
      throw error
    })
    return this.#opening
  }
}

async function openAt(folder: string): Promise<Database> {
  const database: Database = new ClassicLevel(folder, { keyEncoding: 'utf8', valueEncoding: 'view' })
  await database.open()
  const version = new TextDecoder().decode(await database.get(VERSION_KEY))
  if (version === '') await database.put(VERSION_KEY, new TextEncoder().encode(VERSION), { sync: true })
  else if (version !== VERSION) {
    await database.close()
    throw new Error(`it has version ${version}, and this program reads version ${VERSION}`)
  }
  return database
}

/** It is unknown whether something was stored, so the same write has to be repeated. */
export function saveErrorOf(error: unknown): SaveError {
  return { type: /no space|disk quota|file too large/i.test(reasonOf(error)) ? 'full' : 'lost' }
}
