/**
 * One run of a room that the server keeps: its creation, then rounds of lone or joint visits with faults between and
 * during them. In the end every device opens the room.
 */
import type { Trace, Violation } from '../../../shared/sim/simulation.ts'
import { Violated } from '../harness/violated.ts'
import { KeptRoomDeployment } from './deployment.ts'
import { EdgeRounds } from './edge-rounds.ts'
import { MergeRounds } from './merge-rounds.ts'
import { playOfflineStretches } from './offline-stretches.ts'
import { Players } from './players.ts'
import { Rounds } from './rounds.ts'

export interface KeptRoomResult {
  readonly seed: number
  readonly violation: Violation | null
  readonly steps: number
  readonly clusters: number
  readonly restored: number
  readonly owed: number
  readonly coverage: Readonly<Record<string, number>>
}

type Round = (rounds: Rounds) => Promise<void>

const alone: Round = (rounds) => rounds.alone()
const glance: Round = (rounds) => rounds.glance()
const together: Round = (rounds) => rounds.together()
const outage: Round = (rounds) => rounds.outage()
const upgrade: Round = (rounds) => rounds.upgrade()
const fill: Round = (rounds) => rounds.fill()
const restore: Round = (rounds) => rounds.restore()
const damageLog: Round = (rounds) => rounds.damageLog()
const loseLog: Round = (rounds) => rounds.loseLog()
const returnByName: Round = (rounds) => rounds.returnByName()

const ROUNDS = 6
/** A seed selects one row, and each round draws from it. */
const MIXES: readonly (readonly Round[])[] = [
  [alone, alone, glance, outage, upgrade],
  [alone, together, together, upgrade],
  [alone, glance, together, restore, restore],
  [alone, together, loseLog, loseLog],
  [alone, together, outage, fill],
  [alone, glance, together, outage, upgrade, restore, loseLog, damageLog],
]
/** For a room by name. No round of these calls `goOn`. */
const BY_NAME: readonly Round[] = [returnByName, returnByName, returnByName, alone, glance, together, outage, restore]

type MergeRound = (rounds: MergeRounds) => Promise<void>

const goOn: MergeRound = (rounds) => rounds.goOnDuringOutage()
const waitOut: MergeRound = (rounds) => rounds.waitOutOutage()
const rollBack: MergeRound = (rounds) => rounds.rollBack()
const shortVisits: MergeRound = (rounds) => rounds.shortVisits()

/** Rows whose server never loses its log have no `rollBack`, because a rollback relaxes several checks for good. */
const MERGE_MIXES: readonly (readonly MergeRound[])[] = [
  [goOn, goOn, goOn, waitOut, shortVisits],
  [goOn, goOn, goOn, waitOut, shortVisits],
  [goOn, rollBack, rollBack, rollBack, shortVisits],
  [goOn, goOn, waitOut, rollBack, rollBack],
  [goOn, goOn, shortVisits],
  [goOn, goOn, rollBack, rollBack, shortVisits],
]

const EDGES: readonly ((rounds: EdgeRounds) => Promise<void>)[] = [
  (rounds) => rounds.withdrawVersion(),
  (rounds) => rounds.upgradeWithoutOldCopy(),
  (rounds) => rounds.returnEarly(),
  (rounds) => rounds.sleepThroughSwitch(),
]

export async function runKeptRoomSeed({
  seed,
  trace,
  mergeChance = 0.2,
  hasEdges = true,
}: {
  readonly seed: number
  readonly trace?: Trace
  /** The chance that a round is preceded by one from the seed's row of `MERGE_MIXES`. */
  readonly mergeChance?: number
  /** False leaves out `EDGES` and the options `early`, `person` and `create`, for a seed that was pinned without them. */
  readonly hasEdges?: boolean
}): Promise<KeptRoomResult> {
  const deployment = new KeptRoomDeployment(seed, trace)
  const { simulation, server, checker, coverage } = deployment
  const players = new Players(deployment, hasEdges)
  const rounds = new Rounds(players)
  const merges = new MergeRounds(players, rounds)
  const { prng } = players
  const mergePrng = simulation.prng('merges')
  const edgePrng = simulation.prng('edges')
  const edges = new EdgeRounds(players, rounds, edgePrng)
  deployment.roundTrip = prng.pick([10, 40, 100, 200])
  server.writeTime = prng.pick([1, 5, 30])
  const { warn, error } = console
  const log = (message: unknown): void => simulation.trace('console', String(message))
  Object.assign(console, { warn: log, error: log })
  try {
    await rounds.create()
    for (let k = 0; k < ROUNDS; k++) {
      if (players.isByName) {
        await prng.pick(BY_NAME)(rounds)
        continue
      }
      if (hasEdges && edgePrng.chance(0.12) && rounds.isKept) await edgePrng.pick(EDGES)(edges)
      if (mergePrng.chance(mergeChance) && rounds.isKept) {
        await mergePrng.pick(MERGE_MIXES[seed % MIXES.length]!)(merges)
      }
      await prng.pick(MIXES[seed % MIXES.length]!)(rounds)
    }
    await rounds.finish()
    if (rounds.isKept) await playOfflineStretches(players, rounds)
    if (rounds.isKept && seed % 3 === 0) await rounds.loseLogWhileFull()
  } catch (thrown) {
    if (!(thrown instanceof Violated)) throw thrown
  } finally {
    Object.assign(console, { warn, error })
  }
  const { violation, steps } = simulation
  const counts = { clusters: checker.clusters.size, restored: deployment.restored, owed: checker.commands.owed.length }
  return { seed, violation, steps, ...counts, coverage }
}
