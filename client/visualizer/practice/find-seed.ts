/** Searches for a seed with which a scenario unfolds as its texts describe. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { ClusterFrame } from '../../../shared/trace/types.ts'
import { isSettledCluster } from '../playback/queries.ts'
import { stagesOf } from './scenario-progress.ts'
import type { Scenario } from './scenario-steps.ts'
import { scripted, type Cue, type Script } from './script.ts'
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
/** A seed is abandoned if a cue's condition does not hold within this time. */
const CUE_TIMEOUT_MS: Millis = 3_000
/** Actions take effect a microsecond after their time. This much later, they have. */
const ACTED_MS: Millis = 0.002

/**
 * Tries seeds starting at `from`. About one run in fifty has a split vote, so that search takes about a second. Returns
 * null if the scenario cannot happen under these rules.
 */
export async function findSeed(scenario: Scenario, rules: Practice['rules'], from = 1): Promise<ScenarioStart | null> {
  if (scenario.isOnlyOnPaper === true && rules !== 'paper') return null
  const { script } = scenario
  const first = Math.max(from, script?.seed ?? 1)
  for (let seed = first; seed < first + SEEDS_MAX; seed++) {
    const practice = practiceOf(scenario, rules, seed)
    const start = await (script === undefined
      ? plainStart(scenario, practice)
      : scriptedStart(scenario, script, practice))
    if (start !== null) return start
  }
  return null
}

export function practiceOf({ nodes, keeper, setup }: Scenario, rules: Practice['rules'], seed: number): Practice {
  return { seed, nodes, rules, actions: [], ...(keeper && { keeper }), ...(setup && { setup }) }
}

async function plainStart(scenario: Scenario, practice: Practice): Promise<ScenarioStart | null> {
  const at = await startTimeOf(scenario, practice)
  return at === null ? null : { practice, at }
}

/**
 * Turns the cues into timed actions. Null if one of them does not fire in this run, or the outcome is not the intended
 * one.
 */
async function scriptedStart(
  { isLucky }: Scenario,
  { prelude, cues }: Script,
  practice: Practice,
): Promise<ScenarioStart | null> {
  let simulation = await PracticeSimulation.begin(practice)
  const settled = await firstFrame(simulation, 0, isSettledCluster)
  if (settled === null) return null
  let [now, from, begins] = [settled, settled.at, settled.at]
  for (const [nth, cue] of [...prelude, ...cues].entries()) {
    const frame = await frameOfCue(simulation, from, cue, settled)
    if (frame === null || cue.expects?.(frame, settled) === false) return null
    const actions = (cue.actions?.(frame, settled) ?? []).map(scripted)
    // The simulation has already run past this moment, so it starts again.
    if (actions.length > 0) {
      simulation = await PracticeSimulation.begin(withActions(simulation.practice, frame.at, actions))
    }
    now = frame
    from = frame.at + ACTED_MS
    if (nth < prelude.length) begins = from
  }
  return isLucky?.(now) === false ? null : { practice: simulation.practice, at: begins }
}

async function frameOfCue(
  simulation: PracticeSimulation,
  from: Millis,
  cue: Cue,
  settled: ClusterFrame,
): Promise<ClusterFrame | null> {
  const frame = await firstFrame(simulation, from, (now) => cue.when(now, settled))
  if (frame === null || cue.afterMs === undefined) return frame
  await simulation.runTo(frame.at + cue.afterMs)
  return simulation.timeline.frameAt(frame.at + cue.afterMs)
}

/** The first frame at or after `from` for which `holds` is true. Null if there is none in time. */
async function firstFrame(
  simulation: PracticeSimulation,
  from: Millis,
  holds: (frame: ClusterFrame) => boolean,
): Promise<ClusterFrame | null> {
  const { timeline } = simulation
  for (let since = from; since < from + CUE_TIMEOUT_MS; since += CHECK_MS) {
    await simulation.runTo(since + CHECK_MS)
    const times = [since, ...timeline.events.flatMap(({ at }) => (at > since && at < since + CHECK_MS ? [at] : []))]
    const found = times.find((at) => holds(timeline.frameAt(at)))
    if (found !== undefined) return timeline.frameAt(found)
  }
  return null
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
    if (scenario.begins === 'with a leader') {
      return (await passesTrial(scenario, simulation, settled.at)) ? settled.at : null
    }
    // The cluster has settled, so a scenario that needs no user action must be complete.
    const stages = stagesOf(scenario, timeline.recording, timeline.begins)
    const isComplete = stages.length === scenario.steps.length
    return isComplete && scenario.isLucky?.(timeline.frameAt(stages.at(-1)!.since)) !== false ? timeline.begins : null
  }
  return null
}

/** True if the scenario turns out as intended for a user who immediately presses the first step's button. */
async function passesTrial(
  scenario: Scenario,
  { practice, timeline }: PracticeSimulation,
  at: Millis,
): Promise<boolean> {
  if (scenario.isLucky === undefined) return true
  const [first] = stagesOf(scenario, timeline.recording, at)
  const trial = await PracticeSimulation.begin(withActions(practice, at, first?.offers[0]?.actions ?? []))
  const end = at + TRIAL_MS
  await trial.runTo(end)
  return scenario.isLucky(trial.timeline.frameAt(end))
}
