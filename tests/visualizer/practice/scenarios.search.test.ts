/**
 * Every scenario reaches its end if the user presses its buttons, also with other seeds than the one that the page
 * uses.
 */
import { expect, test } from 'vitest'
import { findSeed } from '../../../client/visualizer/practice/find-seed.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import { play } from './play.ts'

/**
 * How many seeds are played per scenario. Split votes are rare, so finding them is slow. The default is the one seed
 * that the page uses.
 */
const RUNS: Partial<Record<Scenario['id'], number>> = {
  election: 25,
  'one-edit': 25,
  'leader-gone': 25,
  'split-vote': 3,
  'cut-in-two': 25,
  'kept-list': 5,
}

const cases = SCENARIOS.flatMap((scenario) =>
  (['paper', 'ours'] as const).map((rules) => [scenario.id, rules, scenario] as const),
)

test.each(cases)(
  'the scenario %s reaches its last step under the %s rules when its buttons are pressed',
  async (id, rules, scenario) => {
    const texts = new Set<string>()
    let from = 1
    for (let time = 0; time < (rules === 'paper' ? (RUNS[id] ?? 1) : Math.min(3, RUNS[id] ?? 1)); time++) {
      const beginning = await findSeed(scenario, rules, from)
      if (scenario.isOnlyOnPaper === true && rules === 'ours') return expect(beginning).toBeNull()
      from = beginning!.practice.seed + 1
      const stages = await play(scenario, beginning!)
      expect(stages.length, `seed ${from - 1}: ${stages.at(-1)!.text}`).toBe(scenario.steps.length)
      texts.add(stages.map(({ text }) => text).join('\n'))
    }
    expect([...texts].join('\n')).not.toMatch(/undefined|Nobody|Somebody/)
  },
  300_000,
)
