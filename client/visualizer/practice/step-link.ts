/** Links to a scenario's step, such as `#practice/figure-8/4`. Links count steps from 1, as the page does. */
import type { Scenario } from './scenario-steps.ts'
import { SCENARIOS } from './scenarios.ts'

export interface LinkedStep {
  readonly scenario: Scenario
  /** The index of the step, from 0. */
  readonly nth: number
}

/**
 * The step that a path such as `figure-8/4` names. An unknown scenario gives the start of the first one, a number past
 * the end gives the last step, and anything else gives the first step.
 */
export function stepAt(path: string): LinkedStep {
  const [id, step = ''] = path.split('/')
  const scenario = SCENARIOS.find((one) => one.id === id)
  if (scenario === undefined) return { scenario: SCENARIOS[0]!, nth: 0 }
  // A link copied from a sentence may end in punctuation.
  const number = Number(/^\d+/.exec(step)?.[0] ?? 1)
  return { scenario, nth: Math.max(1, Math.min(number, scenario.steps.length)) - 1 }
}

/** Null if the URL fragment is not one of practice. */
export function stepInFragment(fragment: string): LinkedStep | null {
  const [page, ...path] = fragment.split('/')
  return page === '#practice' ? stepAt(path.join('/')) : null
}

export function fragmentOf({ scenario, nth }: LinkedStep): string {
  return `#practice/${scenario.id}${nth === 0 ? '' : `/${nth + 1}`}`
}
