/** The stores against which the tests of the `store` protocol run. */
import { describe } from 'vitest'
import { folderCommands } from '../../server/keeper/folder/folder-commands.ts'
import { postgresCommands } from '../../server/keeper/postgres/postgres-commands.ts'
import type { StoreCommands } from '../../server/keeper/store-commands.ts'
import { hasPostgres, query, TestPostgres } from '../support/postgres.ts'
import { cleanups, newFolder, recordsOf } from './folders.ts'

export interface TestStore {
  readonly name: string
  /** A value for `keep` at which nothing is stored yet. */
  create(): Promise<string>
  commands(keep: string): StoreCommands
  /** The keys of all stored pages. For a folder, call it while no server runs. */
  pages(keep: string): Promise<readonly string[]>
  /** What this store adds to `store` in a status. */
  readonly offer: object
  /** What a status says about a readable Keep while nothing is kept. */
  readonly readable: object
}

export const FOLDER: TestStore = {
  name: 'a folder',
  create: async () => newFolder(),
  commands: folderCommands,
  pages: async (keep) => Object.keys(await recordsOf(keep)).filter((key) => key.startsWith('record/')),
  offer: {},
  readable: { keeps: false },
}

let starting: Promise<TestPostgres> | undefined

/** One for all tests of the importing file. */
export function sharedPostgres(): Promise<TestPostgres> {
  if (starting === undefined) cleanups.push(async () => (await starting)?.close())
  return (starting ??= TestPostgres.start())
}

export const DATABASE: TestStore = {
  name: 'a database',
  create: async () => (await sharedPostgres()).newDatabase(),
  commands: postgresCommands,
  pages: async (keep) => (await query(keep, 'SELECT key FROM flotilla_pages')).map(({ key }) => String(key)),
  offer: { onlyEncrypted: true },
  readable: {},
}

/** Defines a suite for each store. Without PostgreSQL, the database's tests count as skipped. */
export function describeEachStore(define: (store: TestStore) => void): void {
  describe(`With ${FOLDER.name}`, () => define(FOLDER))
  describe.runIf(hasPostgres)(`With ${DATABASE.name}`, () => define(DATABASE))
}
