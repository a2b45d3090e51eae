/** Reading and writing links to a scenario's step. */
import { expect, test } from 'vitest'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import { fragmentOf, stepInFragment } from '../../../client/visualizer/practice/step-link.ts'

test.each([
  ['#practice', 'election', 0],
  ['#practice/', 'election', 0],
  ['#practice/unknown/3', 'election', 0],
  ['#practice/cut-in-two', 'cut-in-two', 0],
  ['#practice/cut-in-two/4', 'cut-in-two', 3],
  ['#practice/cut-in-two/4.', 'cut-in-two', 3],
  ['#practice/cut-in-two/4/', 'cut-in-two', 3],
  ['#practice/cut-in-two/99', 'cut-in-two', 6],
  ['#practice/cut-in-two/0', 'cut-in-two', 0],
  ['#practice/cut-in-two/-2', 'cut-in-two', 0],
  ['#practice/cut-in-two/four', 'cut-in-two', 0],
])('the link %s opens the scenario %s at the step with index %i', (fragment, id, nth) => {
  const linked = stepInFragment(fragment)
  expect([linked?.scenario.id, linked?.nth]).toEqual([id, nth])
})

test.each(['', '#practiceAbCdEfGhIjKlMn', '#practiceAbCdEfGhIjKlMn/lab'])(
  'the fragment “%s” is not a link to a step',
  (fragment) => {
    expect(stepInFragment(fragment)).toBeNull()
  },
)

test('the link to each step of each scenario is read as that step', () => {
  for (const scenario of SCENARIOS) {
    for (const nth of scenario.steps.keys()) {
      expect(stepInFragment(fragmentOf({ scenario, nth }))).toEqual({ scenario, nth })
    }
  }
})
