/** The kinds of simulation, by the flag of `npm run sim` that selects each. */
import { runBareSeed } from '../tests/sim/core/run.ts'
import { runRoomRecoverySeed, type RoomRecoveryResult } from '../tests/sim/room/recovery-run.ts'
import { runPartedSeed } from '../tests/sim/recovery/run.ts'
import type { PartedVerdict } from '../tests/sim/recovery/run.ts'
import { runRecoverySeed } from '../tests/sim/restore/run.ts'
import { runSeed } from '../tests/sim/harness/run.ts'
import type { RunResult } from '../tests/sim/harness/run-result.ts'
import type { Trace } from '../shared/sim/simulation.ts'
import { runMeshSeed } from '../tests/sim/mesh/run.ts'

export type Kind = 'whole' | 'bare' | 'mesh' | 'parted' | 'restore' | 'rooms'
export type AnyVerdict = RunResult | PartedVerdict | RoomRecoveryResult

export const runIn: Readonly<Record<Kind, (options: { readonly seed: number; readonly trace?: Trace }) => Promise<AnyVerdict>>> = {
  whole: runSeed,
  bare: runBareSeed,
  mesh: runMeshSeed,
  parted: runPartedSeed,
  restore: runRecoverySeed,
  rooms: runRoomRecoverySeed,
}
