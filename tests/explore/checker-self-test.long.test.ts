/** Tests the explorer: each rule that is switched off must lead to harm, in the expected number of moves. */
import { describe, expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { BROKEN_RULES } from './mutants.ts'
import type * as Entry from './entry.ts'
import { MODELS } from './configurations.ts'

describe('a rule that is switched off is missed', () => {
  test.each(BROKEN_RULES)('$rule: $world', async ({ model, patches, invariants, invariant, moves }) => {
    const { exploreModel } = await buildWithMutant<typeof Entry>('tests/explore/entry.ts', patches)
    const { violation } = exploreModel(model, { invariants })
    expect(violation?.invariant).toMatch(invariant)
    expect(violation?.schedule.length, violation?.schedule.join('\n')).toBe(moves)
  })

  test('in every world', () => {
    expect(new Set(BROKEN_RULES.map(({ model }) => model))).toEqual(new Set(MODELS.map(({ name }) => name)))
  })
})
