import type { Violation } from '../../../shared/sim/simulation.ts'

/** The result of a run, whole or bare. */
export interface RunResult {
  readonly seed: number
  /** Null if all laws held. */
  readonly violation: Violation | null
  /** The steps of all nodes. */
  readonly steps: number
  readonly commits: number
  readonly reigns: number
  /** How many results clients were told. In bare worlds, how many reads were answered. */
  readonly answered: number
}
