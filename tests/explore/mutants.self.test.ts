/**
 * Self-test of the model checker: each mutant that disables a rule must yield a counterexample of the expected length.
 */
import { describe, expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { MODEL_MUTANTS } from './mutants.ts'
import type * as Entry from './entry.ts'
import { MODELS } from './configurations.ts'

describe('model checker self-test', () => {
  test.each(MODEL_MUTANTS)(
    'finds a counterexample in the model $model when this rule is disabled: $rule',
    async ({ model, patches, invariants, invariant, moves }) => {
      const { exploreModel } = await buildWithMutant<typeof Entry>('tests/explore/entry.ts', patches)
      const { violation } = exploreModel(model, { invariants })
      expect(violation?.invariant).toMatch(invariant)
      expect(violation?.schedule.length, violation?.schedule.join('\n')).toBe(moves)
    },
  )

  test('every model is covered by at least one mutant', () => {
    expect(new Set(MODEL_MUTANTS.map(({ model }) => model))).toEqual(new Set(MODELS.map(({ name }) => name)))
  })
})
