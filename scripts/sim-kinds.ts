/** The kinds of simulated worlds. */
import { runBareSeed } from '../shared/sim/bare/run.ts'
import { runRoomRecoverySeed, type RoomRecoveryResult } from '../shared/sim/counted/recovery-run.ts'
import { runPartedSeed } from '../shared/sim/parted/run.ts'
import type { PartedVerdict } from '../shared/sim/parted/run.ts'
import { runRecoverySeed } from '../shared/sim/recovery/run.ts'
import { runSeed } from '../shared/sim/run.ts'
import type { Verdict } from '../shared/sim/verdict.ts'
import type { Trace } from '../shared/sim/world.ts'
import { runMeshSeed } from '../tests/support/mesh-world/run.ts'

export type Kind = 'whole' | 'bare' | 'mesh' | 'parted' | 'recovery' | 'rooms'
export type AnyVerdict = Verdict | PartedVerdict | RoomRecoveryResult

export const runIn: Readonly<Record<Kind, (options: { readonly seed: number; readonly trace?: Trace }) => Promise<AnyVerdict>>> = {
  whole: runSeed,
  bare: runBareSeed,
  mesh: runMeshSeed,
  parted: runPartedSeed,
  recovery: runRecoverySeed,
  rooms: runRoomRecoverySeed,
}
