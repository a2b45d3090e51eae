/** The kinds of simulation, by the flag of `npm run sim` that selects each. */
import { runCoreSeed } from '../tests/sim/core/run.ts'
import { runEncryptedSeed } from '../tests/sim/encrypted/run.ts'
import { runKeptRoomSeed, type KeptRoomResult } from '../tests/sim/kept-room/run.ts'
import { runRoomRecoverySeed, type RoomRecoveryResult } from '../tests/sim/room/recovery-run.ts'
import { runQuorumLossSeed } from '../tests/sim/recovery/run.ts'
import type { QuorumLossResult } from '../tests/sim/recovery/run.ts'
import { runRecoverySeed } from '../tests/sim/restore/run.ts'
import { runReplacementSeed, type ReplacementResult } from '../tests/sim/replacement/run.ts'
import { runSeed } from '../tests/sim/harness/run.ts'
import type { RunResult } from '../tests/sim/harness/run-result.ts'
import type { Trace } from '../shared/sim/simulation.ts'
import { runMeshSeed } from '../tests/sim/mesh/run.ts'

export type SimulationKind =
  | 'whole'
  | 'bare'
  | 'mesh'
  | 'parted'
  | 'sections'
  | 'restore'
  | 'restore-encrypted'
  | 'encrypted'
  | 'rooms'
  | 'kept-rooms'
  | 'links'
export type AnyResult = RunResult | QuorumLossResult | RoomRecoveryResult | KeptRoomResult | ReplacementResult

export const runIn: Readonly<
  Record<SimulationKind, (options: { readonly seed: number; readonly trace?: Trace }) => Promise<AnyResult>>
> = {
  whole: runSeed,
  bare: runCoreSeed,
  mesh: runMeshSeed,
  parted: runQuorumLossSeed,
  sections: (options) => runQuorumLossSeed({ ...options, hasSections: true }),
  links: runReplacementSeed,
  restore: runRecoverySeed,
  'restore-encrypted': (options) => runRecoverySeed({ ...options, fixed: { isEncrypted: true } }),
  encrypted: runEncryptedSeed,
  rooms: runRoomRecoverySeed,
  'kept-rooms': runKeptRoomSeed,
}
