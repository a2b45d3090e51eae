/** Plays a scenario without a playhead, from the simulation's recording alone. */
import type { ScenarioStart } from '../../../client/visualizer/practice/find-seed.ts'
import { stagesOf, type ReachedStep } from '../../../client/visualizer/practice/scenario-progress.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import { recordPractice, withActions } from '../../../client/visualizer/practice/simulation.ts'

export const CHECK_MS = 500
const TIMEOUT_MS = 5_000

/** Plays a scenario, pressing each step's first button as soon as it appears. */
export async function play(scenario: Scenario, { practice, at }: ScenarioStart): Promise<readonly ReachedStep[]> {
  let done = practice
  let pressed = 0
  let stages: readonly ReachedStep[] = []
  for (let until = at; until < at + TIMEOUT_MS; until += CHECK_MS) {
    stages = stagesOf(scenario, await recordPractice(done, until), at)
    const { since, offers, isLast } = stages.at(-1)!
    if (isLast) return stages
    if (stages.length === pressed) continue
    pressed = stages.length
    // Even an empty list of actions would cancel the rest of a script.
    if (offers[0] !== undefined) done = withActions(done, since, offers[0].actions)
    until = since
  }
  return stages
}
