/** Runs the real mesh code in simulations with no random faults, and at most one chosen fault each. */
import { expect, test } from 'vitest'
import type { Millis } from '../../shared/host/ports.ts'
import type { Fault } from './harness/fault-schedule.ts'
import { LIMITS, SESSIONS, TIMES } from '../../shared/limits.ts'
import { runSeed, scheduleOf } from './harness/run.ts'
import type { Barrier } from '../../shared/sim/transport.ts'
import type { RunResult } from './harness/run-result.ts'
import type { Simulation } from '../../shared/sim/simulation.ts'
import { MeshNetwork } from './mesh/network.ts'

const CALM = {
  pagesMax: 1,
  quiet: 0,
  commandEvery: 500,
  isAtLeaders: false,
  lag: 0,
  copies: 0,
  moves: 0,
  newBuildAt: Infinity,
  snapshotAfter: LIMITS.logBytesBeforeSnapshot,
  sessions: SESSIONS,
}

const CUT_AT: Millis = 10_000

interface CalmOptions {
  readonly browsers: number
  readonly chaos: Millis
  readonly faults?: readonly Fault[]
  /** One-way latency between two browsers. */
  readonly delay?: Millis
  readonly isCut?: (simulation: Simulation) => Barrier
}

/** Runs browsers with one tab each, with only the requested faults. */
async function calmSimulation({
  browsers,
  chaos,
  faults = [],
  delay = 20,
  isCut = () => () => false,
}: CalmOptions): Promise<RunResult> {
  const seed = 1
  const { network, disk, settings } = scheduleOf(seed).profile
  return runSeed({
    seed,
    faults: [...Array.from({ length: browsers - 1 }, (_, k) => fault('new-machine', 10 + 500 * k)), ...faults],
    profile: {
      ...CALM,
      machinesMax: browsers,
      chaos,
      network: {
        ...network,
        loss: 0,
        spike: 0,
        delayMin: delay / 2,
        delayMax: delay,
        handshake: [6 * delay, 8 * delay],
      },
      disk: { ...disk, slow: 0, failure: 0 },
      settings: { ...settings, electionMax: TIMES.electionMax, preVote: true },
    },
    surround(simulation, profile, sent) {
      const mesh = new MeshNetwork(simulation, profile, sent, isCut(simulation))
      simulation.at(CUT_AT + 1, () => mesh.updateLinks())
      return mesh
    },
  })
}

const fault = (kind: Fault['kind'], at: Millis): Fault => ({ at, kind, who: 0, other: 0, lasts: 0 })

test.each([
  ['is cut both ways', true],
  ['is cut one way', false],
])('N7: a third tab relays without a new election when the link between leader and follower %s', async (_, isBoth) => {
  const isCut = (simulation: Simulation): Barrier => {
    const matches: Barrier = (from, to) => from.machine === 0 && to.machine === 1
    return (from, to) => simulation.now > CUT_AT && (matches(from, to) || (isBoth && matches(to, from)))
  }
  const { violation, reigns } = await calmSimulation({ browsers: 3, chaos: 30_000, isCut })
  expect([violation, reigns]).toEqual([null, 1])
})

test('N10: nine browsers connected only through the server relay keep their leader, and elect one successor when it closes', async () => {
  const isCut: Barrier = (from, to) => from.machine !== to.machine
  const { violation, reigns } = await calmSimulation({
    browsers: 9,
    chaos: 35_000,
    isCut: () => isCut,
    faults: [fault('close-tab', 20_000)],
  })
  expect([violation, reigns]).toEqual([null, 2])
})

test('N15a: twelve browsers in a sparse topology keep their leader', async () => {
  const { violation, reigns } = await calmSimulation({ browsers: 12, chaos: 20_000 })
  expect([violation, reigns]).toEqual([null, 1])
})

test('A10: a returning tab becomes a member again when round trips take more than a second', async () => {
  const { violation, reigns } = await calmSimulation({
    browsers: 3,
    chaos: 38_000,
    delay: 1_100,
    faults: [fault('close-tab', 25_000)],
  })
  expect([violation, reigns]).toEqual([null, 2])
})
