/**
 * One run of the mesh simulation: pages use the real mesh, including relays, and some browsers are permanently
 * cut off from each other in one or both directions. All tabs must still agree.
 */
import { LIMITS } from '../../../shared/limits.ts'
import type { NetworkFactory } from '../../../shared/sim/cluster.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import type { Fault } from '../harness/fault-schedule.ts'
import { runSeed, scheduleOf, type FullStackResult, type RunOptions } from '../harness/run.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import type { Trace, Violation } from '../../../shared/sim/simulation.ts'
import { runLargeCommandStage } from './large-command-stage.ts'
import { MeshNetwork } from './network.ts'
import { runThrottledStage } from './throttled-stage.ts'

/** From this seed on, a run has more than nine tabs. */
export const FIRST_GROUP_SEED = 200_001
/** Multiples of this end with a backlog on a throttled line, and the other seeds with large commands in a room. */
const THROTTLED_EVERY = 2
/** In groups with such seeds, one browser is crowded and all timers are late for a while (N16g, N18e). */
const CROWDED_EVERY = 2

export interface MeshRunResult extends FullStackResult {
  /** Number of fragments that pages relayed for their peers. */
  readonly carried: number
  /** Number of signals in which the server relayed frames. */
  readonly byServer: number
  /** The most tabs that were in the signaling room at once. */
  readonly mostTabs: number
}

export async function runMeshSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<MeshRunResult> {
  let network: MeshNetwork | null = null
  const prng = new Prng(seed, 'apart')
  const { permanentCut, linkedTabs, ...schedule } = seed < FIRST_GROUP_SEED ? drawFewTabs(prng) : drawGroup(prng, seed)
  const createNetwork = (...[simulation, profile, sent]: Parameters<NetworkFactory>): MeshNetwork =>
    new MeshNetwork(simulation, profile, sent, permanentCut, linkedTabs)
  const result = await runSeed({
    seed,
    surround: (...given) => (network = createNetwork(...given)),
    ...schedule,
    ...(trace === undefined ? {} : { trace }),
  })
  const isThrottled = seed % THROTTLED_EVERY === 0
  const runLastStage = (): Promise<Violation | null> =>
    isThrottled ? runThrottledStage(seed, createNetwork, trace ?? null) : runLargeCommandStage(seed, trace ?? null)
  const violation = result.violation ?? (await runLastStage())
  const { byServer, mostTabs } = network!
  return { ...result, violation, carried: network!.count('carried'), byServer, mostTabs }
}

interface Workload extends Pick<RunOptions, 'profile' | 'faults'> {
  readonly permanentCut: Barrier
  readonly linkedTabs: number
}

function drawFewTabs(prng: Prng): Workload {
  return {
    permanentCut: drawPermanentCut(prng),
    profile: { machinesMax: prng.pick([2, 3, 3, 4]), pagesMax: prng.pick([1, 1, 2]) },
    // A low limit makes small rooms use the sparse topology of large ones.
    linkedTabs: prng.pick([LIMITS.linkedTabs, LIMITS.linkedTabs, 1, 0]),
  }
}

/** Three more tabs of the newest browser arrive while the others' timers are late. */
const CROWDING: readonly Fault[] = [
  { at: 1_600, kind: 'throttle-many', who: 0, other: 0, lasts: 3_000 },
  ...[1_700, 1_800, 1_900].map((at): Fault => ({ at, kind: 'open-tab', who: 0, other: 0.999, lasts: 0 })),
]

/** Ten to thirteen devices arrive before the faults begin. One, a third or all of them can make no direct link. */
function drawGroup(prng: Prng, seed: number): Workload {
  const devices = LIMITS.linkedTabs + 2 + prng.below(4)
  const every = prng.pick([1, 3, 3, devices])
  const first = prng.below(every)
  const isCrowded = seed % CROWDED_EVERY === 0
  const profile = {
    machinesMax: devices + 1,
    pagesMax: isCrowded ? 4 : 2,
    arrivals: 0,
    quiet: prng.pick([2_000, 7_000]),
    commandEvery: 300,
  }
  const arrive = (): Fault => ({ at: prng.between(10, 1_500), kind: 'new-machine', who: 0, other: 0, lasts: 0 })
  return {
    permanentCut: (from, to) =>
      from.machine !== to.machine && [from, to].some(({ machine }) => machine % every === first),
    profile,
    faults: [
      ...Array.from({ length: devices - 1 }, arrive),
      ...(isCrowded ? CROWDING : []),
      ...scheduleOf(seed, { profile }).faults,
    ],
    linkedTabs: LIMITS.linkedTabs,
  }
}

/** Draws the permanent cut. It is often between the first two browsers, since there may be no third. */
function drawPermanentCut(prng: Prng): Barrier {
  const [one, other] = prng.pick([
    [0, 1],
    [1, 0],
    [1, 2],
    [2, 0],
  ] as const)
  const isOneWay = prng.chance(0.3)
  return ({ machine: from }, { machine: to }) =>
    (from === one && to === other) || (!isOneWay && from === other && to === one)
}
