/** Searches for a seed with which a scenario unfolds as its texts describe. */
import type { Millis } from '../../../shared/host/ports.ts'
import { isSettledCluster } from '../playback/queries.ts'
import { stagesOf } from './scenario-progress.ts'
import type { Scenario } from './scenario-steps.ts'
import { PracticeSimulation, withActions } from './simulation.ts'
import type { Practice } from './simulation.ts'

/** The run's parameters, and the time at which the scenario starts. */
export interface ScenarioStart {
  readonly practice: Practice
  readonly at: Millis
}

const SEEDS_MAX = 1_000
/** How often the simulation is checked for a settled cluster. */
const CHECK_MS: Millis = 100
/** A seed that has no leader by this time is abandoned. */
const TIMEOUT_MS: Millis = 1_500
/** Length of a trial run: the longest election timeout plus an election. */
const TRIAL_MS: Millis = 450

/**
 * Tries seeds starting at `from`. About one run in fifty has a split vote, so that search takes about a second. Returns null if the
 * scenario cannot happen under these rules.
 */
export async function findSeed(scenario: Scenario, rules: Practice['rules'], from = 1): Promise<ScenarioStart | null> {
  if (scenario.isOnlyOnPaper === true && rules !== 'paper') return null
  for (let seed = from; seed < from + SEEDS_MAX; seed++) {
    const practice = practiceOf(scenario, rules, seed)
    const at = await startTimeOf(scenario, practice)
    if (at !== null) return { practice, at }
  }
  return null
}

export function practiceOf({ nodes, keeper }: Scenario, rules: Practice['rules'], seed: number): Practice {
  return { seed, nodes, rules, deeds: [], ...(keeper && { keeper }) }
}

/** The time at which the scenario starts in this run, or null if the run does not suit it. */
async function startTimeOf(scenario: Scenario, practice: Practice): Promise<Millis | null> {
  const simulation = await PracticeSimulation.begin(practice)
  const { timeline } = simulation
  if (scenario.mayCome?.(timeline.frameAt(timeline.begins)) === false) return null
  for (let until = CHECK_MS; until < TIMEOUT_MS; until += CHECK_MS) {
    await simulation.runTo(until)
    const settled = timeline.events.find(({ at }) => isSettledCluster(timeline.frameAt(at)))
    if (settled === undefined) continue
    if (scenario.begins === 'with a leader') return (await passesTrial(scenario, simulation, settled.at)) ? settled.at : null
    // The cluster has settled, so a scenario that needs no user action must be complete.
    const stages = stagesOf(scenario, timeline.recording, timeline.begins)
    const isComplete = stages.length === scenario.steps.length
    return isComplete && scenario.isLucky?.(timeline.frameAt(stages.at(-1)!.since)) !== false ? timeline.begins : null
  }
  return null
}

/** True if the scenario turns out as intended for a user who immediately presses the first step's button. */
async function passesTrial(scenario: Scenario, { practice, timeline }: PracticeSimulation, at: Millis): Promise<boolean> {
  if (scenario.isLucky === undefined) return true
  const [first] = stagesOf(scenario, timeline.recording, at)
  const trial = await PracticeSimulation.begin(withActions(practice, at, first?.offers[0]?.deeds ?? []))
  const end = at + TRIAL_MS
  await trial.runTo(end)
  return scenario.isLucky(trial.timeline.frameAt(end))
}
