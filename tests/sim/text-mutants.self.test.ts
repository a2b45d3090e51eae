import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as FullStack from './harness/run.ts'
import type * as UnionUnderUndo from './recovery/union-under-undo.ts'
import { NO_TEXT_CONDITIONS, TEXT_MUTANTS } from './text-mutants.ts'

const SEEDS = 40

test.each(TEXT_MUTANTS)('the full-stack simulation kills the mutant in which %s', async (_, invariant, patch) => {
  const { runSeed } = await buildWithMutant<typeof FullStack>('tests/sim/harness/run.ts', [patch])
  const violated = new Set<string | undefined>()
  for (let seed = 1; seed <= SEEDS && !violated.has(invariant); seed++) {
    violated.add((await runSeed({ seed })).violation?.invariant)
  }
  expect([...violated]).toContain(invariant)
})

test('G9e: the edit checker reports the edit that a union without text conditions overwrites or deletes', async () => {
  const { ADAS_CHANGES, mergeUnderUndo } = await buildWithMutant<typeof UnionUnderUndo>(
    'tests/sim/recovery/union-under-undo.ts',
    [NO_TEXT_CONDITIONS],
  )
  for (const [, adas] of ADAS_CHANGES) {
    expect(mergeUnderUndo(adas, '6 eggs, for Sunday').lost).toMatch(/^t0_chiamaka\.1 .* was agreed and is gone/)
  }
})
