/**
 * The parameters that a seed selects. They are drawn once per run, so that runs differ from each other more than the
 * moments within one run do.
 */
import type { Millis } from '../host/ports.ts'
import { SETTINGS } from '../host/settings.ts'
import { LIMITS, SESSIONS, TIMES } from '../limits.ts'
import type { Settings } from '../raft/node.ts'
import type { SessionLimits } from '../replica/sessions.ts'
import type { Prng } from './prng.ts'

export interface NetworkProfile {
  /** Maximum latency between two machines, before jitter. */
  readonly delayMax: Millis
  /** Minimum latency. Defaults to half a millisecond. */
  readonly delayMin?: Millis
  /** If false, the signaling server does not report closed tabs. */
  readonly tellsWhoLeft?: boolean
  readonly handshake: readonly [Millis, Millis]
  /** Per-frame probabilities. */
  readonly loss: number
  readonly duplicate: number
  readonly reorder: number
  readonly reorderMax: Millis
  readonly spike: number
  readonly spikeMax: Millis
  /** The probability that a farewell frame is lost. */
  readonly farewellLoss: number
  /** The probability that only the first frames of a farewell leave the page. */
  readonly farewellCut: number
}

export interface DiskProfile {
  readonly saveMin: Millis
  readonly saveMax: Millis
  /** The probability that a write takes up to `slowMax`. */
  readonly slow: number
  readonly slowMax: Millis
  /** The probability that a write exceeds the quota, is aborted or loses its connection. */
  readonly failure: number
  /** The probabilities that a write interrupted by a crash is lost, or lands late. Otherwise it lands in time. */
  readonly lost: number
  readonly late: number
}

export interface ClockProfile {
  /** The largest deviation of a machine's clock rate. */
  readonly drift: number
  /** `performance.now()` is rounded down to a multiple of this. */
  readonly rounding: Millis
}

export interface Profile {
  readonly settings: Settings
  readonly network: NetworkProfile
  readonly disk: DiskProfile
  readonly clock: ClockProfile
  readonly machinesMax: number
  /** Maximum number of pages per machine. */
  readonly pagesMax: number
  /** How many tabs open directly after the first. */
  readonly arrivals: number
  /** The time without faults at the beginning. */
  readonly quiet: Millis
  /** Duration of the fault phase. */
  readonly chaos: Millis
  /** Faults hit only leaders, and batches are small. This produces the cases of Figures 7 and 8 of the Raft paper. */
  readonly isAtLeaders: boolean
  /** The mean time between two faults. */
  readonly faultEvery: Millis
  readonly commandEvery: Millis
  /** Number of entries between two checksums. */
  readonly checksumEvery: number
  /** A run lasts seconds, so sessions expire only if these limits are small. */
  readonly sessions: SessionLimits
  /** When pages begin to load a build with a newer level. Infinity: never. */
  readonly newBuildAt: Millis
  /** The fraction of pages that still load the old build. */
  readonly oldBuilds: number
  /** A snapshot is taken after this many bytes of log. */
  readonly snapshotAfter: number
  /** The cluster goes idle after this time without use. */
  readonly restAfter: Millis
  /** How many times a profile moves to another browser. */
  readonly moves: number
  /** How many times a profile is cloned. After that, no cluster can guarantee safety (see cloned-profiles.ts). */
  readonly copies: number
  /** In half of the pages, timers fire only at multiples of this. 0: all timers are on time. */
  readonly lag: Millis
  /** The fraction of pages whose Raft core runs without the option `followerCommit`. */
  readonly oldCores?: number
  /** Tabs report whether they are visible. In simulations with a keeper they always do. */
  readonly reportsVisibility?: boolean
}

/** Default parameters: production limits, one build, and no moved or cloned profiles. */
export const ORDINARY = {
  checksumEvery: LIMITS.checksumEvery,
  sessions: SESSIONS,
  newBuildAt: Infinity,
  oldBuilds: 0,
  snapshotAfter: LIMITS.logBytesBeforeSnapshot,
  restAfter: Infinity,
  moves: 0,
  copies: 0,
  lag: 0,
} satisfies Partial<Profile>

/** Timer lag that exceeds a heartbeat about half of the time, but never an election timeout. */
const LAG: Millis = 120

/** A latency that gives round trips of half a second or more, longer than any configured election timeout. */
export const FAR: Millis = 250

/** Minimum flow-control windows to draw from. A few edits fill the small ones, which then grow. */
export const WINDOWS = [200, 1_000, LIMITS.windowMin] as const

/** Fractions to draw for `oldCores`. */
export const OLD_CORES = [0, 0, 0.3, 0.6] as const

export function drawProfile(prng: Prng): Profile {
  const machinesMax = prng.pick([1, 2, 3, 3, 4])
  const isAtLeaders = prng.chance(0.25)
  const settings = drawSettings(prng, 0.25, 0.8)
  const drawn: Profile = {
    settings: isAtLeaders
      ? { ...settings, appendBytes: prng.pick([1, 200]), appendsInFlight: prng.pick([1, 2]) }
      : settings,
    isAtLeaders,
    network: drawNetwork(prng),
    disk: drawDisk(prng),
    clock: { drift: prng.pick([0, 0.0001, 0.02]), rounding: prng.pick([0, 0.1, 1]) },
    machinesMax,
    pagesMax: prng.pick(machinesMax > 2 ? [1, 2, 2, 3] : [2, 3, 4]),
    arrivals: isAtLeaders ? prng.pick([2, 4, 4, 5]) : prng.pick([1, 2, 2, 3, 4, 5]),
    quiet: isAtLeaders ? 5_000 : prng.pick([0, 3_000, 3_000, 5_000]),
    chaos: prng.between(2_000, 8_000),
    faultEvery: prng.pick([60, 200, 400, 800]),
    commandEvery: prng.pick([20, 60, 150]),
    ...ORDINARY,
  }
  // Newer parameters are drawn last, so that old seeds still produce the same runs.
  const farewellCut = prng.pick([0, 0, 0.3, 1])
  const [moves, copies] = [prng.pick([0, 0, 0, 1]), prng.chance(0.03) ? 1 : 0]
  const checksumEvery = prng.pick([10, 60, LIMITS.checksumEvery, LIMITS.checksumEvery])
  const later: Profile = {
    ...drawn,
    network: { ...drawn.network, farewellCut },
    moves,
    copies,
    checksumEvery,
    newBuildAt: prng.pick([0, drawn.quiet / 2, Infinity, Infinity]),
    oldBuilds: prng.pick([0, 0.3]),
    ...drawSnapshots(prng, drawn.settings),
    sessions: drawSessions(prng),
  }
  const isFar = prng.pick([false, false, false, true])
  const lag = prng.pick([0, 0, 0, LAG])
  const narrow = { ...later, settings: { ...later.settings, windowMin: prng.pick(WINDOWS) } }
  const restAfter = prng.pick([Infinity, 10_000, 300, 50])
  return { ...(isFar ? withHighLatency(narrow) : narrow), lag, restAfter, oldCores: prng.pick(OLD_CORES) }
}

/**
 * Switches to high latency, and resets the settings that cannot work with it. A snapshot in small chunks would be
 * outdated on arrival. Single-entry appends would never catch up. Without leader stickiness, a node that is being
 * removed would depose every leader before its entries reach a majority.
 */
function withHighLatency({ network, settings, ...rest }: Profile): Profile {
  const { chunkBytes, appendBytes, windowMin } = LIMITS
  return {
    ...rest,
    network: { ...network, delayMax: FAR },
    settings: { ...settings, chunkBytes, appendBytes, windowMin, preVote: true },
  }
}

/** Draws session limits, some so small that sessions of open tabs expire. */
function drawSessions(prng: Prng): SessionLimits {
  return {
    ...SESSIONS,
    count: prng.pick([1, 3, SESSIONS.count, SESSIONS.count]),
    idle: prng.pick([1_000, 3_000, SESSIONS.idle, SESSIONS.idle]),
  }
}

/** Draws snapshot settings. Most runs take small snapshots often, and a quarter take none. */
function drawSnapshots(prng: Prng, settings: Settings): Pick<Profile, 'settings' | 'snapshotAfter'> {
  const snapshotAfter = prng.pick([1, 300, 1_500, LIMITS.logBytesBeforeSnapshot])
  const [chunkBytes, logTail] = [prng.pick([200, 1_000, LIMITS.chunkBytes]), prng.pick([0, 2, 10])]
  return { snapshotAfter, settings: { ...settings, chunkBytes, logTail } }
}

/**
 * Small batches and short timeouts exercise rules that otherwise rarely matter. `squeezed` and `preVote` are the
 * probabilities of short timeouts and of pre-vote.
 */
export function drawSettings(prng: Prng, squeezed: number, preVote: number): Settings {
  const isSqueezed = prng.chance(squeezed)
  return {
    ...SETTINGS,
    electionMax: isSqueezed ? TIMES.electionMin + prng.pick([1, 5, 30]) : TIMES.electionMax,
    checkQuorum: isSqueezed ? 2 * TIMES.electionMax : TIMES.checkQuorum,
    preVote: prng.chance(preVote),
    appendBytes: prng.pick([1, 200, 2_000, LIMITS.appendBytes]),
    appendsInFlight: prng.pick([1, 2, LIMITS.appendsInFlight]),
    uncommittedMax: prng.pick([4, 50, LIMITS.proposalsInFlight]),
  }
}

function drawNetwork(prng: Prng): NetworkProfile {
  return {
    delayMax: prng.pick([2, 10, 40]),
    handshake: prng.pick([
      [20, 60],
      [100, 400],
      [300, 1_200],
    ] as const),
    loss: prng.pick([0, 0, 0.01, 0.1]),
    duplicate: prng.pick([0, 0, 0.02, 0.2]),
    reorder: prng.pick([0, 0, 0.02, 0.2]),
    reorderMax: prng.pick([20, 300]),
    spike: prng.pick([0, 0.01, 0.05]),
    spikeMax: prng.pick([20, 200, 600]),
    farewellLoss: prng.pick([0, 0.2, 0.5, 1]),
    farewellCut: 0,
  }
}

function drawDisk(prng: Prng): DiskProfile {
  const saveMin = prng.pick([0.3, 1, 4])
  return {
    saveMin,
    saveMax: saveMin * prng.pick([2, 5, 20]),
    slow: prng.pick([0, 0, 0.01, 0.05]),
    slowMax: prng.pick([100, 600]),
    failure: prng.pick([0, 0, 0, 0.002]),
    lost: 0.5,
    late: 0.25,
  }
}
