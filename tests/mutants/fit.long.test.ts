/** Mutants are patches to the text of the source, so a rename can leave them behind. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { MUTANTS } from './list.ts'
import type { Patch } from './mutant.ts'
import { stalePatches } from './stale-patches.ts'

const TESTS = join(import.meta.dirname, '..')
const SELF_TESTS = readdirSync(TESTS, { recursive: true, encoding: 'utf8' }).filter((file) =>
  file.endsWith('.self.test.ts'),
)

test("every listed mutant's patches fit their source files", () => {
  expect(MUTANTS.flatMap((mutant) => stalePatches(mutant).map((why) => `${mutant.name}: ${why}`))).toEqual([])
})

test.each(SELF_TESTS)('the mutants of the self-test %s fit their source files', async (file) => {
  const mutants = (await rowsOf(file)).map(patchesIn).filter((patches) => patches.length > 0)
  expect(mutants.flatMap((patches) => stalePatches({ patches }))).toEqual([])
  // A self-test takes its mutants from the list, or has them in a table. Elsewhere they would escape this check.
  if (!readFileSync(join(TESTS, file), 'utf8').includes('mutantNamed')) expect(mutants).not.toEqual([])
})

/** Loads a test file without running its tests, and returns the rows of its `test.each` tables. */
async function rowsOf(file: string): Promise<readonly unknown[]> {
  const rows: unknown[] = []
  const ignore = (): void => {}
  const each = (table: readonly unknown[]) => (rows.push(...table), ignore)
  vi.doMock('vitest', () => ({
    expect,
    describe: (_: string, define: () => void) => define(),
    test: Object.assign(() => {}, { each }),
  }))
  await import(join(TESTS, file))
  return rows
}

function patchesIn(value: unknown): readonly Patch[] {
  if (typeof value !== 'object' || value === null) return []
  return 'find' in value && 'file' in value ? [value as Patch] : Object.values(value).flatMap(patchesIn)
}
