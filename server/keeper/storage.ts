/**
 * The database of a keeper: one for all its lists, in one folder that a single process uses at a time. A change is on the disk when its
 * promise resolves. Only this file uses LevelDB.
 */
import { statfs } from 'node:fs/promises'
import { ClassicLevel } from 'classic-level'
import type { SaveError } from '../../shared/host/ports.ts'
import { reasonOf } from '../log.ts'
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

export class KeeperStorage {
  readonly #folder: string
  /** Null after a failed write: LevelDB accepts no other one until it is opened again. */
  #opening: Promise<Database> | null = null
  readonly #queues = new Queues()
  #isClosed = false

  /** Nothing is written, and the folder need not exist, before the first use. */
  constructor(folder: string) {
    this.#folder = folder
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    const database = await this.#database()
    const value = await database.get(key)
    return value === undefined ? undefined : new Uint8Array(value)
  }

  /** Everything under a prefix, in the order of the keys. The keys come without the prefix. */
  async under(prefix: string): Promise<readonly (readonly [key: string, value: Uint8Array])[]> {
    const database = await this.#database()
    const all = await database.iterator({ gte: prefix, lt: prefix + END }).all()
    return all.map(([key, value]) => [key.slice(prefix.length), new Uint8Array(value)])
  }

  /** At most `limit` keys, without the prefix. */
  async keysUnder(prefix: string, limit = Infinity): Promise<readonly string[]> {
    const database = await this.#database()
    const keys = await database.keys({ gte: prefix, lt: prefix + END, limit }).all()
    return keys.map((key) => key.slice(prefix.length))
  }

  /** All changes or none. After a failure it is unknown whether they were stored. */
  write(changes: readonly KeyChange[]): Promise<void> {
    return this.#queues.run(Symbol('write'), () => this.#write(changes))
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

  async #write(changes: readonly KeyChange[]): Promise<void> {
    const database = await this.#database()
    try {
      await database.batch([...changes], { sync: true })
    } catch (error) {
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
