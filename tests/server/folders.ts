/** Temporary folders for the tests of a keeper's storage. They are removed after the tests of the importing file. */
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import type { KeyChange } from '../../shared/keeper/key-value.ts'
import { startServer, type RunningServer, type ServerOptions } from '../../server/server.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { readFixture } from '../support/released.ts'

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

interface ReleasedFolders {
  /** A keeper's folder with three lists in a LevelDB table and a fourth in the write-ahead log. */
  readonly keeper: { readonly lists: readonly ReleasedList[]; readonly files: Readonly<Record<string, string>> }
  /** A room's folder. The state is `{ count }`, and the only command, `count`, adds 1. */
  readonly room: { readonly secret: string; readonly count: number; readonly files: Readonly<Record<string, string>> }
}

interface ReleasedList {
  readonly secret: string
  readonly items: readonly string[]
}

/** Folders written by release 17beb1e. Never regenerate them. */
export const RELEASED = readFixture('released-folders') as ReleasedFolders

/**
 * Written by release 5f98917a. The keeper has one list with a heading, whose link was replaced, and `backup` is its
 * backup file as base64. The room has format 2, and its timer `count: () => 1` has fired.
 */
export const RELEASED_WITH_BACKUP = readFixture('released-folders-6') as ReleasedFolders & { readonly backup: string }

/**
 * Written by release 569c7f13, whose server was then killed. The first list is encrypted, has been compacted, and ends
 * with an item that no browser of `released-browsers-7` has. The second is readable. The room is like the one above.
 */
export const RELEASED_ENCRYPTED = readFixture('released-folders-7') as typeof RELEASED_WITH_BACKUP

interface ReleasedRooms {
  /** A game of `four.html` in the keeper's folder and the backup. Red has moved twice, and yellow once. */
  readonly game: { readonly secret: string; readonly columns: readonly (readonly number[])[] }
  /**
   * Another keeper's folder, with `limit` as its `roomBytes`. Its only room has the state `{ cells }`. Each visit changed
   * one cell and got all cells as its result, until the log was full and no command was answered. `cells` is
   * the last result.
   */
  readonly full: Pick<ReleasedFolders['room'], 'secret' | 'files'> & {
    readonly limit: number
    readonly cells: readonly string[]
  }
}

/**
 * Written by release eb13f229, like `RELEASED_ENCRYPTED` but with kept rooms. Its browsers are `released-browsers-8`.
 * Turn expiry off in a server that opens it, or the rooms are erased 90 days after they were recorded.
 */
export const RELEASED_WITH_ROOMS = readFixture('released-folders-8') as typeof RELEASED_WITH_BACKUP & ReleasedRooms

/**
 * Written by release 94e200c8, like `RELEASED_WITH_ROOMS`. Its browsers are `released-browsers-9`. Results no longer
 * fill a log, so in `full` each command appended a cell until the state had the largest size that `limit` allows.
 */
export const RELEASED_WITH_FULL_STATE = readFixture('released-folders-9') as typeof RELEASED_WITH_ROOMS

/** Written by release d78f125e (1.0.0), like `RELEASED_WITH_FULL_STATE`. Its browsers are `released-browsers-10`. */
export const RELEASED_STABLE = readFixture('released-folders-10') as typeof RELEASED_WITH_ROOMS

/** Written by release 763ef553 (1.1.0), like `RELEASED_STABLE`. Its browsers are `released-browsers-11`. */
export const RELEASED_WITH_SCRIPTS = readFixture('released-folders-11') as typeof RELEASED_WITH_ROOMS

/** Written by release c347e37b (1.1.1), like `RELEASED_WITH_SCRIPTS`. Its browsers are `released-browsers-12`. */
export const RELEASED_WITH_RANKS = readFixture('released-folders-12') as typeof RELEASED_WITH_ROOMS

/** Written by release f3bd27f2 (1.1.2), like `RELEASED_WITH_RANKS`. Its browsers are `released-browsers-13`. */
export const RELEASED_1_1_2 = readFixture('released-folders-13') as typeof RELEASED_WITH_ROOMS

/** Written by release 5f49d6f0 (1.1.3), like `RELEASED_1_1_2`. Its browsers are `released-browsers-14`. */
export const RELEASED_1_1_3 = readFixture('released-folders-14') as typeof RELEASED_WITH_ROOMS

/**
 * A folder with one encrypted list in the first format: a later checkpoint, records after it, and an incomplete record.
 * Never regenerate it.
 */
export const ENCRYPTED = readFixture('encrypted-folder') as ReleasedList & Pick<ReleasedFolders['room'], 'files'>

export const encryptedFolder = (): string => folderWith(ENCRYPTED.files)

/** A fresh copy of a released folder, with the file modes of 17beb1e. */
export function releasedFolder(kind: keyof ReleasedFolders = 'keeper', release = RELEASED): string {
  return folderWith(release[kind].files)
}

/** A fresh folder with these files, which are given as base64. */
export function folderWith(files: Readonly<Record<string, string>>): string {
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
