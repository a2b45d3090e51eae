import type { Violation } from '../../../shared/sim/simulation.ts'

/** The result of a full-stack or core-only run. */
export interface RunResult {
  readonly seed: number
  /** Null if all invariants held. */
  readonly violation: Violation | null
  /** Total number of steps of all nodes. */
  readonly steps: number
  readonly commits: number
  readonly reigns: number
  /** The number of results that clients received. In a core-only run, the number of answered reads. */
  readonly answered: number
}
