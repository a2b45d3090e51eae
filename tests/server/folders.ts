/** Temporary folders for the tests of a keeper's storage. They are removed after the tests of the importing file. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import type { KeyChange } from '../../server/keeper/storage.ts'

/** Called after all tests of a file, the newest first. */
export const cleanups: (() => unknown)[] = []
afterAll(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup()
})

/** The path of a folder that does not exist yet, in a parent of its own. */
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

export const put = (key: string, value: string | Uint8Array): KeyChange => ({ type: 'put', key, value: Buffer.from(value) })
