/** Temporary folders for the tests of a keeper's storage. They are removed after the tests of the importing file. */
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import type { KeyChange } from '../../shared/keeper/key-value.ts'
import { startServer, type RunningServer, type ServerOptions } from '../../server/server.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { fixtureOf, readFixture } from '../support/released.ts'
import type { Version } from '../support/releases.ts'

/** Cleanup functions, called in reverse order after all tests of a file. */
export const cleanups: (() => unknown)[] = []
afterAll(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup()
})

/** The path of a folder that does not exist yet, inside a new temporary parent. */
export function newFolder(): string {
  const parent = mkdtempSync(join(tmpdir(), 'keeper-'))
  cleanups.push(() => rmSync(parent, { recursive: true }))
  return join(parent, 'lists')
}

/** The bytes of each file in a folder, by name. */
export function filesIn(folder: string): Record<string, Buffer> {
  const files = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isFile())
  return Object.fromEntries(files.map(({ name }) => [name, readFileSync(join(folder, name))]))
}

export const put = (key: string, value: string | Uint8Array): KeyChange => ({
  type: 'put',
  key,
  value: Buffer.from(value),
})

/** Turn expiry off in a server that opens kept rooms, or they are erased 90 days after they were recorded. */
interface ReleasedFolders {
  /**
   * A keeper's folder, which belongs to the release's fixture `browsers`.
   * - 0.3.0 has three lists in a LevelDB table and a fourth in the write-ahead log.
   * - 0.4.0 has one list with a heading, whose link was replaced.
   * - Since 0.5.0 the server was killed. The first list is encrypted, has been compacted, and ends with an item that no
   *   browser has. The second is readable.
   */
  readonly keeper: { readonly lists: readonly ReleasedList[]; readonly files: Files }
  /**
   * A room's folder. The state is `{ count }`, and the only command, `count`, adds 1. Since 0.4.0 the room has format 2,
   * and its timer `count: () => 1` has fired.
   */
  readonly room: { readonly secret: string; readonly count: number; readonly files: Files }
  /** The keeper's backup file as base64. Since 0.4.0. */
  readonly backup: string
  /** A game of `four.html` in the keeper's folder and the backup. Red has moved twice, and yellow once. Since 0.6.0. */
  readonly game: { readonly secret: string; readonly columns: readonly (readonly number[])[] }
  /**
   * Another keeper's folder, with `limit` as its `roomBytes`. Its only room has the state `{ cells }`.
   * - In 0.6.0, each visit changed one cell and got all cells as its result, until the log was full and no command was
   *   answered. `cells` is the last result.
   * - Since 0.7.0 results do not fill a log, so each command appended a cell until the state had the largest size that
   *   `limit` allows.
   */
  readonly full: {
    readonly secret: string
    readonly files: Files
    readonly limit: number
    readonly cells: readonly string[]
  }
}

interface ReleasedList {
  readonly secret: string
  readonly items: readonly string[]
}

/** The contents as base64, by name. */
type Files = Readonly<Record<string, string>>

export const foldersOf = (version: Version): ReleasedFolders => fixtureOf('folders', version) as ReleasedFolders

/**
 * A folder with one encrypted list in the first format: a later checkpoint, records after it, and an incomplete record.
 * Never regenerate it.
 */
export const ENCRYPTED = readFixture('encrypted-folder') as ReleasedList & { readonly files: Files }

export const encryptedFolder = (): string => folderWith(ENCRYPTED.files)

/** A fresh copy of a release's folder, with the file modes of 0.3.0. Tests that need just any folder use the default. */
export function releasedFolder(kind: 'keeper' | 'room' = 'keeper', version: Version = '0.3.0'): string {
  return folderWith(foldersOf(version)[kind].files)
}

/** A fresh folder with these files. */
export function folderWith(files: Files): string {
  const folder = newFolder()
  mkdirSync(folder)
  chmodSync(folder, 0o755)
  for (const [name, base64] of Object.entries(files)) {
    writeFileSync(join(folder, name), Buffer.from(base64, 'base64'))
  }
  return folder
}

/** The path of the only file whose name matches. */
export function fileIn(folder: string, name: RegExp): string {
  const [file, ...others] = readdirSync(folder).filter((one) => name.test(one))
  if (file === undefined || others.length > 0) throw new Error(`${name} does not match exactly one file`)
  return join(folder, file)
}

export function changeFile(file: string, change: (bytes: Buffer) => Buffer): void {
  writeFileSync(file, change(readFileSync(file)))
}

export function flipped(bytes: Buffer, at: number, bits = 0x10): Buffer {
  const copy = Buffer.from(bytes)
  copy[at]! ^= bits
  return copy
}

export async function withStorage<T>(folder: string, use: (storage: KeeperStorage) => Promise<T>): Promise<T> {
  const storage = new KeeperStorage(folder)
  return use(storage).finally(() => storage.close())
}

/** All records as LevelDB reads them, with the values in hexadecimal. */
export function recordsOf(folder: string): Promise<Record<string, string>> {
  return withStorage(folder, async (storage) =>
    Object.fromEntries((await storage.under('')).map(([key, value]) => [key, Buffer.from(value).toString('hex')])),
  )
}

export const modeOf = (path: string): number => statSync(path).mode & 0o777

export interface KeeperServer extends Pick<RunningServer, 'port' | 'close'> {
  readonly events: readonly string[]
  readonly failure: () => string
  readonly get: (path: string) => Promise<Response>
  readonly problems: () => Promise<unknown>
  /** Opens the list in a new browser, and returns its items once the expected number has arrived. */
  readonly itemsOf: (list: ReleasedList) => Promise<readonly string[]>
}

export async function startKeeper(keep: string, options: Partial<ServerOptions> = {}): Promise<KeeperServer> {
  const events: string[] = []
  const server = await startServer({
    port: 0,
    host: 'localhost',
    keep,
    log: (event) => void events.push(event),
    ...options,
  })
  cleanups.push(server.close)
  await server.swept
  const get = (path: string): Promise<Response> => fetch(`http://localhost:${server.port}${path}`)
  return {
    port: server.port,
    close: server.close,
    events,
    failure: () => String(server.noKeeper),
    get,
    problems: async () => ((await (await get('/healthz')).json()) as { problems: unknown }).problems,
    async itemsOf({ secret, items }) {
      const tab = await new NodeBrowser(server.port).open(secret)
      await tab.until(() => tab.items.length >= items.length)
      tab.close()
      return tab.items
    },
  }
}
