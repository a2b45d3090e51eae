/** The code that links tabs in browsers, in simulated worlds with one fault each. */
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

interface Calm {
  readonly browsers: number
  readonly chaos: Millis
  readonly faults?: readonly Fault[]
  /** One way between two browsers. */
  readonly delay?: Millis
  readonly isCut?: (simulation: Simulation) => Barrier
}

/** Browsers with a tab each. Nothing unusual happens in them but what is asked for. */
async function calmSimulation({ browsers, chaos, faults = [], delay = 20, isCut = () => () => false }: Calm): Promise<RunResult> {
  const seed = 1
  const { network, disk, settings } = scheduleOf(seed).profile
  return runSeed({
    seed,
    faults: [...Array.from({ length: browsers - 1 }, (_, k) => fault('new-machine', 10 + 500 * k)), ...faults],
    profile: {
      ...CALM,
      machinesMax: browsers,
      chaos,
      network: { ...network, loss: 0, spike: 0, delayMin: delay / 2, delayMax: delay, handshake: [6 * delay, 8 * delay] },
      disk: { ...disk, slow: 0, failure: 0 },
      settings: { ...settings, electionMax: TIMES.electionMax, preVote: true },
    },
    surround(simulation, profile, sent) {
      const made = new MeshNetwork(simulation, profile, sent, isCut(simulation))
      simulation.at(CUT_AT + 1, () => made.look())
      return made
    },
  })
}

const fault = (kind: Fault['kind'], at: Millis): Fault => ({ at, kind, who: 0, other: 0, lasts: 0 })

test.each([
  ['neither hears the other', true],
  ['only one hears the other', false],
])('N7: terms stay as they are where a third tab carries between leader and follower, and %s', async (_, isBoth) => {
  const isCut = (simulation: Simulation): Barrier => {
    const isSo: Barrier = (from, to) => from.machine === 0 && to.machine === 1
    return (from, to) => simulation.now > CUT_AT && (isSo(from, to) || (isBoth && isSo(to, from)))
  }
  const { violation, reigns } = await calmSimulation({ browsers: 3, chaos: 30_000, isCut })
  expect([violation, reigns]).toEqual([null, 1])
})

test('N10: nine browsers that only the signaling server links keep their leader, and have the next one when it goes', async () => {
  const isCut: Barrier = (from, to) => from.machine !== to.machine
  const { violation, reigns } = await calmSimulation({
    browsers: 9,
    chaos: 35_000,
    isCut: () => isCut,
    faults: [fault('close-tab', 20_000)],
  })
  expect([violation, reigns]).toEqual([null, 2])
})

test('N15: twelve browsers, most of them linked only to those that vote, keep their leader', async () => {
  const { violation, reigns } = await calmSimulation({ browsers: 12, chaos: 20_000 })
  expect([violation, reigns]).toEqual([null, 1])
})

test('A10: who comes back where an answer takes more than a second is a member again', async () => {
  const { violation, reigns } = await calmSimulation({ browsers: 3, chaos: 38_000, delay: 1_100, faults: [fault('close-tab', 25_000)] })
  expect([violation, reigns]).toEqual([null, 2])
})
