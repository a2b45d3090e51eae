/** Runs the simulation of a practice in a Worker. The page asks for events up to a moment, and receives the new ones. */
import type { Millis } from '../../../shared/raft/types.ts'
import { SCENARIOS } from './scenarios.ts'
import type { Scenario } from './scenario-steps.ts'
import type { UserAction, Event, Recording } from '../../../shared/trace/types.ts'
import { findSeed, practiceOf, type Beginning } from './find-seed.ts'
import { PracticeSimulation, withDeeds, type Practice } from './simulation.ts'

export type WorkerRequest =
  | { readonly is: 'begin'; readonly scenario: Scenario['id']; readonly rules: Practice['rules'] }
  /** Drops everything after `at` and continues with these deeds. */
  | { readonly is: 'deeds'; readonly at: Millis; readonly deeds: readonly UserAction[] }
  | { readonly is: 'more'; readonly until: Millis }

export interface Answered {
  /** Sent with a new beginning or a changed past: the first picture, with which the events start. */
  readonly begun: Pick<Recording, 'crew' | 'from'> | null
  readonly events: readonly Event[]
  readonly until: Millis
  /** A broken law of Raft, which is a bug. Null if there is none. */
  readonly broken: string | null
}

/** How far ahead of the requested moment events are sent. */
const MORE_MS: Millis = 500

interface Running {
  readonly beginning: Beginning
  readonly simulation: PracticeSimulation
  /** How many events were sent. */
  sent: number
}

let running: Running | null = null
let queue = Promise.resolve()

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  queue = queue.then(() => answer(data))
})

async function answer(asked: WorkerRequest): Promise<void> {
  const before = running
  if (asked.is === 'begin') running = await start(await chosen(asked.scenario, asked.rules))
  if (running === null) return
  if (asked.is === 'deeds') {
    const { practice, at } = running.beginning
    running = await start({ practice: withDeeds(practice, asked.at, asked.deeds), at })
  }
  const { beginning, simulation, sent } = running
  const until = asked.is === 'begin' ? beginning.at + MORE_MS : asked.is === 'deeds' ? asked.at + MORE_MS : asked.until
  await simulation.runTo(until)
  const { crew, from } = simulation.film.recording
  const events = simulation.film.since(sent)
  running.sent = simulation.film.count
  const begun = running === before ? null : { crew, from }
  const answered: Answered = { begun, events, until, broken: simulation.violation?.invariant ?? null }
  postMessage(answered)
}

async function chosen(id: Scenario['id'], rules: Practice['rules']): Promise<Beginning> {
  const scenario = SCENARIOS.find((one) => one.id === id)!
  // Under these rules the scenario may not be possible. It then runs with the first seed.
  return (await findSeed(scenario, rules)) ?? { practice: practiceOf(scenario, rules, 1), at: 0 }
}

async function start(beginning: Beginning): Promise<Running> {
  const simulation = await PracticeSimulation.begin(beginning.practice)
  await simulation.runTo(beginning.at)
  simulation.film.foldTo(beginning.at)
  return { beginning, simulation, sent: simulation.film.count - simulation.film.events.length }
}
