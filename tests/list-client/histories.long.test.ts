import fc from '../support/fast-check.ts'
import { expect, test, vi } from 'vitest'
import { histories, Simulation } from './histories.ts'
import type { Step } from './histories.ts'

/** Small, so that short histories reach the limits. */
vi.mock('../../shared/limits.ts', async (original) => {
  const limits = await original<typeof import('../../shared/limits.ts')>()
  return { ...limits, LIMITS: { ...limits.LIMITS, items: 5, tombstones: 2 } }
})

test.each([4, 5])(
  'G7, G9a: at level %i, every agreed text is on the list, in a conflict, or replaced or deleted by a user who saw it',
  async (level) => {
    await fc.assert(
      fc.property(histories, (history) => {
        expect(new Simulation(level).run(history)).toEqual([])
      }),
      { seed: 19, numRuns: 2_000 },
    )
  },
)

test('G9b: a conflict that a guest did not store is still found after a second guest merges the same copy', () => {
  const step = (what: Step['what'], where = 0, other = 0): Step => ({ what, where, item: 0, other })
  const history = [
    step('add'),
    step('part'),
    step('edit'),
    step('guest', 1),
    step('add'),
    step('add'),
    step('guest', 1),
  ]
  expect(new Simulation(4).run(history)).toEqual([])
})
