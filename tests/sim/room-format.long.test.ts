import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { inFile, type Patch } from '../mutants/mutant.ts'
import { COUNTS } from './full-stack.ts'
import type * as Format from './room/format-run.ts'

/** Stops at the first violation. */
async function search(patches: readonly Patch[], count: number): Promise<readonly Format.FormatRunResult[]> {
  const { runFormatSeed } = await buildWithMutant<typeof Format>('tests/sim/room/format-run.ts', patches)
  const results: Format.FormatRunResult[] = []
  for (let seed = 1; seed <= count && !results.at(-1)?.violation; seed++) results.push(await runFormatSeed(seed))
  return results
}

test('O12: sorting, large commands and a large upgrade are applied once and whole while leaders fail between their parts', async () => {
  const results = await search([], Math.max(8, COUNTS.counted))
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.reduce((sum, { answered }) => sum + answered, 0)).toBeGreaterThan(10 * results.length)
  expect(results.reduce((sum, { interrupted }) => sum + interrupted, 0)).toBeGreaterThan(0)
})

test.each<[string, Patch]>([
  ['the parts of a failed leader are kept', inFile('roomParts')('index === 0 ? [] : parts', 'parts', 'withPart')],
  ['a leader skips the parts in its log', inFile('admission')('else if (!isPart(body.command)) continue', 'else continue', '#scan')],
])('the format simulation finds the mutant in which %s', async (_, patch) => {
  expect((await search([patch], 20)).at(-1)!.violation).not.toBeNull()
})
