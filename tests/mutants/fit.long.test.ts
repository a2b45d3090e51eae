/** Mutants are patches to the text of the source, so a rename can leave them behind. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ALL_MUTANTS, patchesIn } from './all.ts'
import { stalePatches } from './stale-patches.ts'

const TESTS = join(import.meta.dirname, '..')
/** Matches a file that builds a patch with `inFile` or as a literal. */
const DEFINES_PATCH = /\binFile\(|\bfind[:,].*\s+replace[:,]/
const PATCH_FILES = readdirSync(TESTS, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => file.endsWith('.ts') && file !== 'mutants/stale-patches.long.test.ts')
  .filter((file) => DEFINES_PATCH.test(readFileSync(join(TESTS, file), 'utf8')))

test("every mutant's patches fit their source files and use no unknown name", () => {
  expect(stalePatches(ALL_MUTANTS)).toEqual([])
})

test('every mutant has a unique name and at least one patch', () => {
  const names = ALL_MUTANTS.map(({ name }) => name)
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([])
  expect(ALL_MUTANTS.filter(({ patches }) => patches.length === 0)).toEqual([])
})

test('no test file defines a patch, which would be missing from ALL_MUTANTS', () => {
  expect(PATCH_FILES.filter((file) => file.endsWith('.test.ts'))).toEqual([])
})

test('every file that defines patches exports them, and ALL_MUTANTS has them all', async () => {
  const listed = new Set(patchesIn(ALL_MUTANTS).map((patch) => JSON.stringify(patch)))
  const files = PATCH_FILES.filter((file) => !file.endsWith('.test.ts') && file !== 'mutants/mutant.ts')
  expect(files).toEqual(expect.arrayContaining(['mutants/timers.ts', 'sim/replacement-mutants.ts']))
  for (const file of files) {
    const patches = patchesIn(await import(join(TESTS, file)))
    const unlisted = patches.filter((patch) => !listed.has(JSON.stringify(patch)))
    expect(patches, file).not.toEqual([])
    expect(unlisted, file).toEqual([])
  }
})
