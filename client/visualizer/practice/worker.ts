/** Runs the practice simulation in a Worker. The page requests events up to a time, and receives those that are new. */
import type { Millis } from '../../../shared/raft/types.ts'
import { SCENARIOS } from './scenarios.ts'
import type { Scenario } from './scenario-steps.ts'
import type { UserAction, Event, Recording } from '../../../shared/trace/types.ts'
import { findSeed, practiceOf, type ScenarioStart } from './find-seed.ts'
import { PracticeSimulation, withActions, type Practice } from './simulation.ts'

export type WorkerRequest =
  | { readonly is: 'begin'; readonly scenario: Scenario['id']; readonly rules: Practice['rules'] }
  /** Drops everything after `at` and continues with these user actions. */
  | { readonly is: 'actions'; readonly at: Millis; readonly actions: readonly UserAction[] }
  | { readonly is: 'more'; readonly until: Millis }

export interface WorkerResponse {
  /** The participants and the first frame. Sent only when the run starts or its past has changed. */
  readonly begun: Pick<Recording, 'crew' | 'from'> | null
  readonly events: readonly Event[]
  readonly until: Millis
  /** The violated Raft invariant, which indicates a bug. Null if there is none. */
  readonly broken: string | null
}

/** How far beyond the requested time events are sent. */
const MORE_MS: Millis = 500

interface Running {
  readonly beginning: ScenarioStart
  readonly simulation: PracticeSimulation
  /** How many events were sent. */
  sent: number
}

let running: Running | null = null
let queue = Promise.resolve()

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  queue = queue.then(() => handleRequest(data))
})

async function handleRequest(request: WorkerRequest): Promise<void> {
  const before = running
  if (request.is === 'begin') running = await start(await findStart(request.scenario, request.rules))
  if (running === null) return
  if (request.is === 'actions') {
    const { practice, at } = running.beginning
    running = await start({ practice: withActions(practice, request.at, request.actions), at })
  }
  const { beginning, simulation, sent } = running
  const until =
    request.is === 'begin' ? beginning.at + MORE_MS : request.is === 'actions' ? request.at + MORE_MS : request.until
  await simulation.runTo(until)
  const { crew, from } = simulation.timeline.recording
  const events = simulation.timeline.since(sent)
  running.sent = simulation.timeline.count
  const begun = running === before ? null : { crew, from }
  const response: WorkerResponse = { begun, events, until, broken: simulation.violation?.invariant ?? null }
  postMessage(response)
}

async function findStart(id: Scenario['id'], rules: Practice['rules']): Promise<ScenarioStart> {
  const scenario = SCENARIOS.find((one) => one.id === id)!
  // Under these rules the scenario may not be possible. It then runs with the first seed.
  return (await findSeed(scenario, rules)) ?? { practice: practiceOf(scenario, rules, 1), at: 0 }
}

async function start(beginning: ScenarioStart): Promise<Running> {
  const simulation = await PracticeSimulation.begin(beginning.practice)
  await simulation.runTo(beginning.at)
  simulation.timeline.foldTo(beginning.at)
  return { beginning, simulation, sent: simulation.timeline.count - simulation.timeline.events.length }
}
