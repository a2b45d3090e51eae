/**
 * Reads a LevelDB from its files, without writing and without its lock. LevelDB itself cannot be used for this: only
 * one process may open it, classic-level never lets it verify a table's checksums, and it drops damaged parts of a
 * write-ahead log without an error.
 */
import { open, readdir, readFile, type FileHandle } from 'node:fs/promises'
import { join } from 'node:path'
import { parsed, type KeyVersion, type OnDamage } from './encoding.ts'
import { manifestOf, recordsIn, versionsInBatch, type Manifest } from './log-file.ts'
import { dataBlocksOf, versionsIn } from './table-file.ts'

export type StoredRecord = readonly [key: string, value: Uint8Array]

/**
 * An attempt to take a snapshot fails only if the writer starts or finishes a file within the same few milliseconds.
 */
const ATTEMPTS = 50

/** A point-in-time view of the database, consistent even while another process writes. */
export class DatabaseSnapshot {
  /** Tables never change, and an open one can be read after it was deleted. */
  readonly #tables = new Map<string, FileHandle>()
  readonly #logged: KeyVersion[] = []
  /** By file: what is wrong with it, and whether records are lost. */
  readonly #damage = new Map<string, { readonly what: string; readonly isLoss: boolean }>()

  private constructor() {}

  /**
   * Verifies the manifest and the write-ahead logs. Tables are verified when they are read. Call `close` afterwards.
   */
  static async take(folder: string): Promise<DatabaseSnapshot> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const before = await indexOf(folder)
      const snapshot = new DatabaseSnapshot()
      let isStable = false
      try {
        await snapshot.#load(folder, before)
        isStable = isSameIndex(before, await indexOf(folder))
      } catch (error) {
        if (!isMissing(error)) throw error
      } finally {
        if (!isStable) await snapshot.close()
      }
      if (isStable) return snapshot
    }
    throw new Error('its files change too fast to be read')
  }

  /** A description of each damaged file found so far. */
  get damage(): readonly string[] {
    return [...this.#damage].map(([file, { what }]) => `${file} ${what}`)
  }

  /** True if the damage found so far may have cost records. */
  get hasLoss(): boolean {
    return [...this.#damage.values()].some(({ isLoss }) => isLoss)
  }

  async verifyTables(): Promise<void> {
    for (const [file, handle] of this.#tables) dataBlocksOf(await readWhole(handle), this.#onDamageIn(file))
  }

  /** The sequence number of each key that has a value. */
  async keys(): Promise<ReadonlyMap<string, number>> {
    // The newest sequence number of each key, negated for a deletion.
    const newest = new Map<string, number>()
    for await (const versions of this.#versions()) {
      for (const { key, sequence, value } of versions) {
        if (sequence > Math.abs(newest.get(key) ?? 0)) newest.set(key, value === null ? -sequence : sequence)
      }
    }
    for (const [key, sequence] of newest) if (sequence < 0) newest.delete(key)
    return newest
  }

  /** Every key with its value, in no order. Only the keys and one table are in memory at a time. */
  async *records(): AsyncGenerator<StoredRecord> {
    const wanted = new Map(await this.keys())
    for await (const versions of this.#versions()) {
      for (const { key, sequence, value } of versions) {
        if (value === null || wanted.get(key) !== sequence) continue
        wanted.delete(key)
        yield [key, value]
      }
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#tables.values()].map((handle) => handle.close()))
  }

  async *#versions(): AsyncGenerator<readonly KeyVersion[]> {
    for (const [file, handle] of this.#tables) {
      const onDamage = this.#onDamageIn(file)
      yield dataBlocksOf(await readWhole(handle), onDamage).flatMap((block) =>
        orLost(() => versionsIn(block), onDamage),
      )
    }
    yield this.#logged
  }

  async #load(folder: string, index: FolderIndex): Promise<void> {
    const manifest = this.#manifestIn(index)
    for (const file of index.tables) {
      if (manifest?.tables.has(numberOf(file)) ?? true) this.#tables.set(file, await open(join(folder, file)))
    }
    let lastSequence = manifest?.lastSequence ?? Infinity
    for (const file of index.logs.filter((log) => numberOf(log) >= (manifest?.firstLog ?? 0))) {
      const onDamage = this.#onDamageIn(file)
      const records = recordsIn(
        await readFile(join(folder, file)),
        onDamage,
        file === index.logs.at(-1) ? 'within-record' : 'nowhere',
      )
      const versions = records.flatMap((record) => orLost(() => versionsInBatch(record), onDamage))
      // An archive was unpacked over a later state of the folder. LevelDB would apply that state's last writes to the
      // earlier one.
      if (!this.hasLoss && (versions[0]?.sequence ?? 0) > lastSequence + 1) {
        this.#damage.set(file, { what: 'belongs to another state of the folder', isLoss: true })
        return
      }
      for (const version of versions) this.#logged.push(version)
      lastSequence = Math.max(lastSequence, versions.at(-1)?.sequence ?? 0)
    }
  }

  /**
   * Parses the manifest. Returns null if it cannot be trusted; all files are then read, and sequence numbers decide
   * which version wins.
   */
  #manifestIn({ manifestName, manifest: bytes, tables, logs }: FolderIndex): Manifest | null {
    if (bytes === null) {
      this.#damage.set('CURRENT', { what: 'is missing or names no manifest', isLoss: true })
      return null
    }
    const onDamage = this.#onDamageIn(manifestName)
    const manifest = parsed(() => manifestOf(recordsIn(bytes, onDamage, 'after-record')))
    // A manifest names its log in the second record, so a truncated manifest may name none.
    if (manifest === null || (manifest.firstLog === 0 && tables.length > 0)) onDamage('lost')
    if (manifest === null || this.hasLoss) return null
    const present = new Set([...tables, ...logs].map(numberOf))
    const expected = [
      ...[...manifest.tables].map((number) => [number, 'ldb'] as const),
      [manifest.firstLog, 'log'] as const,
    ]
    for (const [number, type] of expected) {
      if (number === 0 || present.has(number)) continue
      this.#damage.set(`${String(number).padStart(6, '0')}.${type}`, { what: 'is missing', isLoss: true })
    }
    return this.hasLoss ? null : manifest
  }

  #onDamageIn(file: string): OnDamage {
    return (outcome) => {
      if (outcome === 'lost') this.#damage.set(file, { what: 'has parts that cannot be read', isLoss: true })
      else if (!this.#damage.has(file)) {
        this.#damage.set(file, { what: 'has errors that can be corrected', isLoss: false })
      }
    }
  }
}

/** Runs `use` with a snapshot of the folder, and closes it. */
export async function withSnapshot<T>(folder: string, use: (snapshot: DatabaseSnapshot) => Promise<T>): Promise<T> {
  const snapshot = await DatabaseSnapshot.take(folder)
  try {
    return await use(snapshot)
  } finally {
    await snapshot.close()
  }
}

/** The folder's manifest and file list, which change whenever LevelDB adds or removes a file. */
interface FolderIndex {
  readonly manifestName: string
  readonly manifest: Buffer | null
  readonly tables: readonly string[]
  /** Write-ahead logs, oldest first. */
  readonly logs: readonly string[]
}

async function indexOf(folder: string): Promise<FolderIndex> {
  const read = (file: string): Promise<Buffer | null> =>
    readFile(join(folder, file)).catch((error: unknown) => (isMissing(error) ? null : Promise.reject(error)))
  const [, manifestName = ''] = /^(MANIFEST-\d+)\n$/.exec(String(await read('CURRENT'))) ?? []
  const manifest = manifestName === '' ? null : await read(manifestName)
  const files = (await readdir(folder))
    .filter((file) => /^\d+\.\w+$/.test(file))
    .toSorted((a, b) => numberOf(a) - numberOf(b))
  const ending = (type: string): readonly string[] => files.filter((file) => file.endsWith(type))
  return { manifestName, manifest, tables: ending('.ldb'), logs: ending('.log') }
}

function isSameIndex(one: FolderIndex, other: FolderIndex): boolean {
  const summaryOf = ({ manifestName, manifest, logs }: FolderIndex): string =>
    [manifestName, manifest?.length, ...logs].join()
  return summaryOf(one) === summaryOf(other)
}

function orLost(parse: () => readonly KeyVersion[], onDamage: OnDamage): readonly KeyVersion[] {
  const versions = parsed(parse)
  if (versions === null) onDamage('lost')
  return versions ?? []
}

/** Reads from offset 0, because `FileHandle.readFile` would continue where the last call ended. */
async function readWhole(handle: FileHandle): Promise<Buffer> {
  const buffer = Buffer.allocUnsafe((await handle.stat()).size)
  let at = 0
  while (at < buffer.length) {
    const { bytesRead } = await handle.read(buffer, at, buffer.length - at, at)
    if (bytesRead === 0) break
    at += bytesRead
  }
  return buffer.subarray(0, at)
}

const numberOf = (file: string): number => Number.parseInt(file, 10)

export const isMissing = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'ENOENT'
