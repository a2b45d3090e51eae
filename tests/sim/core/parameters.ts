/** The parameters of a core-only run, drawn once per seed as in the full-stack simulation. */
import type { Millis } from '../../../shared/host/ports.ts'
import { LIMITS } from '../../../shared/limits.ts'
import type { Settings } from '../../../shared/raft/node.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { drawSettings, FAR, OLD_CORES, WINDOWS } from '../../../shared/sim/parameters.ts'

export interface CoreProfile {
  readonly settings: Settings
  /** The first `voters` servers form the initial configuration. The others may be added later. */
  readonly servers: number
  readonly voters: number
  readonly network: {
    readonly delay: readonly [Millis, Millis]
    readonly loss: number
    readonly duplicate: number
    /** A straggling frame arrives up to `straggleMax` later, so that later ones overtake it. */
    readonly straggle: number
    readonly straggleMax: Millis
  }
  readonly disk: {
    readonly save: readonly [Millis, Millis]
    readonly slow: number
    readonly slowMax: Millis
    /**
     * The probabilities that a write interrupted by a crash is lost, or lands after the next start. Otherwise it lands
     * in time.
     */
    readonly lost: number
    readonly late: number
  }
  readonly clock: {
    readonly drift: number
    readonly rounding: Millis
    /** The probability that a timer is late, and the maximum delay. */
    readonly late: number
    readonly lateMax: Millis
  }
  /** A snapshot is taken after this many entries. */
  readonly snapshotAfter: number
  /** Inputs that arrive within this time are batched into one step. */
  readonly gather: Millis
  /** Faults hit only leaders. */
  readonly isAtLeaders: boolean
  /** The mean time between faults. */
  readonly faultEvery: Millis
  readonly commandEvery: Millis
  readonly readEvery: Millis
  /** The mean time between requests to go idle. */
  readonly restEvery: Millis
  /** The fraction of starts without the option `followerCommit`. */
  readonly oldCores: number
}

export function drawCoreProfile(prng: Prng): CoreProfile {
  const servers = prng.pick([1, 2, 3, 3, 3, 4, 5, 5, 6])
  const save = prng.pick([0.3, 1, 4, 15])
  const delay = prng.pick([0.3, 2, 10])
  const isAtLeaders = prng.chance(0.3)
  const drawn = drawSettings(prng, 0.3, 0.6)
  const settings = { ...drawn, chunkBytes: prng.pick([5, 10, LIMITS.chunkBytes]), logTail: prng.pick([0, 2, 10]) }
  const profile: CoreProfile = {
    // With small batches, successive leader crashes produce the cases of Figures 7 and 8 of the Raft paper.
    settings: isAtLeaders
      ? { ...settings, appendBytes: prng.pick([1, 200]), appendsInFlight: prng.pick([1, 2]) }
      : settings,
    isAtLeaders,
    servers,
    voters: prng.chance(0.7) ? servers : 1 + prng.below(servers),
    network: {
      delay: [delay, delay * prng.pick([1.5, 4, 10])],
      loss: prng.pick([0, 0, 0.01, 0.1, 0.3]),
      duplicate: prng.pick([0, 0, 0.02, 0.2]),
      straggle: prng.pick([0, 0, 0.02, 0.2]),
      straggleMax: prng.pick([20, 300, 2_000]),
    },
    disk: {
      save: [save, save * prng.pick([1.5, 5, 20])],
      slow: prng.pick([0, 0, 0.01, 0.05]),
      slowMax: prng.pick([100, 600]),
      lost: 0.5,
      late: 0.25,
    },
    clock: {
      drift: prng.pick([0, 0.0001, 0.05]),
      rounding: prng.pick([0, 0.1, 1]),
      late: prng.pick([0, 0, 0.02, 0.2]),
      lateMax: prng.pick([30, 200, 1_000]),
    },
    snapshotAfter: prng.pick([1, 10, 100, Infinity]),
    gather: prng.pick([0, 0, 1, 8]),
    faultEvery: prng.pick([50, 150, 400, 1_000]),
    commandEvery: prng.pick([30, 100, 400]),
    readEvery: prng.pick([20, 100, Infinity]),
    restEvery: Infinity,
    oldCores: 0,
  }
  // Newer parameters are drawn last, so that old seeds still produce the same runs.
  const [min, max] = profile.network.delay
  const far = prng.chance(0.15) ? prng.pick([FAR / 2, FAR]) : 0
  const windowMin = prng.pick(WINDOWS)
  const restEvery = prng.pick([Infinity, 500, 50])
  return {
    ...profile,
    restEvery,
    oldCores: prng.pick(OLD_CORES),
    settings: { ...profile.settings, windowMin },
    network: { ...profile.network, delay: [min + far, max + far] },
  }
}
