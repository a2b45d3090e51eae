/** A worker thread of a seed search: receives a seed, and posts the result of its simulation. */
import { parentPort } from 'node:worker_threads'
import { runIn, type AnyResult, type SimulationKind } from './sim-kinds.ts'

export interface SeedJob {
  readonly seed: number
  readonly kind: SimulationKind
}

/** An unhandled rejection in the code under test is a bug. It ends the worker. */
export type Answer = { readonly seed: number } & ({ readonly verdict: AnyResult } | { readonly rejected: string })

const port = parentPort!
const answer = (value: Answer): void => port.postMessage(value)
let current = 0
process.on('unhandledRejection', (error) =>
  answer({ seed: current, rejected: String(error instanceof Error ? error.stack : error) }),
)

port.on('message', ({ seed, kind }: SeedJob) => {
  current = seed
  void runIn[kind]({ seed }).then((verdict) => answer({ seed, verdict }))
})
