/** Looks for a practice run in which a scenario happens as its texts describe it. */
import type { Millis } from '../../../shared/host/ports.ts'
import { isCalm } from '../playback/queries.ts'
import { stagesOf } from './scenario-progress.ts'
import type { Scenario } from './scenario-steps.ts'
import { PracticeSimulation, withDeeds } from './simulation.ts'
import type { Practice } from './simulation.ts'

/** The seed and the moment at which the scenario begins. */
export interface Beginning {
  readonly practice: Practice
  readonly at: Millis
}

const SEEDS_MAX = 1_000
/** How often the world is checked. */
const LOOK_MS: Millis = 100
/** A world without a leader by then is given up. */
const PATIENCE_MS: Millis = 1_500
/** Time for the longest election timeout, and for an election. */
const REHEARSED_MS: Millis = 450

/**
 * Tries seeds from `from` on; another `from` gives another run. About one run in fifty has a split vote, so that search takes about a
 * second. Null if the scenario cannot happen under these rules.
 */
export async function findSeed(scenario: Scenario, rules: Practice['rules'], from = 1): Promise<Beginning | null> {
  if (scenario.isOnlyOnPaper === true && rules !== 'paper') return null
  for (let seed = from; seed < from + SEEDS_MAX; seed++) {
    const practice = practiceOf(scenario, rules, seed)
    const at = await beginningOf(scenario, practice)
    if (at !== null) return { practice, at }
  }
  return null
}

export function practiceOf({ nodes, keeper }: Scenario, rules: Practice['rules'], seed: number): Practice {
  return { seed, nodes, rules, deeds: [], ...(keeper && { keeper }) }
}

/** Null if the run does not go as the scenario needs it. */
async function beginningOf(scenario: Scenario, practice: Practice): Promise<Millis | null> {
  const simulation = await PracticeSimulation.begin(practice)
  const { film } = simulation
  if (scenario.mayCome?.(film.pictureAt(film.begins)) === false) return null
  for (let until = LOOK_MS; until < PATIENCE_MS; until += LOOK_MS) {
    await simulation.runTo(until)
    const calm = film.events.find(({ at }) => isCalm(film.pictureAt(at)))
    if (calm === undefined) continue
    if (scenario.begins === 'with a leader') return (await goesWell(scenario, simulation, calm.at)) ? calm.at : null
    // Everything that happens by itself has happened.
    const stages = stagesOf(scenario, film.recording, film.begins)
    const isWhole = stages.length === scenario.steps.length
    return isWhole && scenario.isLucky?.(film.pictureAt(stages.at(-1)!.since)) !== false ? film.begins : null
  }
  return null
}

/** For who does at once what the first text offers. */
async function goesWell(scenario: Scenario, { practice, film }: PracticeSimulation, at: Millis): Promise<boolean> {
  if (scenario.isLucky === undefined) return true
  const [first] = stagesOf(scenario, film.recording, at)
  const rehearsed = await PracticeSimulation.begin(withDeeds(practice, at, first?.offers[0]?.deeds ?? []))
  const end = at + REHEARSED_MS
  await rehearsed.runTo(end)
  return scenario.isLucky(rehearsed.film.pictureAt(end))
}
