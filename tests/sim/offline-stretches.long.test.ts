import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Drain from './encrypted/drain.ts'

const sim = await buildWithMutant<typeof Drain>('tests/sim/encrypted/drain.ts')

test.each([
  ['an unkept', false],
  ['an encrypted', true],
])('C5: thirty offline stretches of %s list drain within 5 s at a round trip of 100 ms', async (_, isKept) => {
  expect(await sim.drainInPage(isKept)).toBeLessThan(5_000)
})

test('C5, K19: thirty offline stretches drain within one visit of the front page', async () => {
  expect(await sim.drainInVisit()).toBe('current')
})
