/** Tests the explorer: each rule that is switched off must lead to harm, in the expected number of moves. */
import { describe, expect, test } from 'vitest'
import { plantIn } from '../mutants/inject.ts'
import { BROKEN_RULES } from './mutants.ts'
import type * as Entry from './entry.ts'
import { WORLDS } from './configurations.ts'

describe('a rule that is switched off is missed', () => {
  test.each(BROKEN_RULES)('$rule: $world', async ({ world, patches, laws, law, moves }) => {
    const { exploreWorld } = await plantIn<typeof Entry>('tests/explore/entry.ts', patches)
    const { violation } = exploreWorld(world, { laws })
    expect(violation?.law).toMatch(law)
    expect(violation?.schedule.length, violation?.schedule.join('\n')).toBe(moves)
  })

  test('in every world', () => {
    expect(new Set(BROKEN_RULES.map(({ world }) => world))).toEqual(new Set(WORLDS.map(({ name }) => name)))
  })
})
