/** Simulates leaders whose timers lag, but not enough for followers to campaign. */
import { expect, test } from 'vitest'
import type { Fault } from './harness/fault-schedule.ts'
import { runSeed, scheduleOf } from './harness/run.ts'

const SEEDS = 6
/** Four browsers with one tab each. */
const ARRIVALS: readonly Fault[] = [10, 20, 30].map((at) => ({ at, kind: 'new-machine', who: 0, other: 0, lasts: 0 }))
const PROFILE = {
  machinesMax: 4,
  pagesMax: 1,
  quiet: 2_000,
  chaos: 28_000,
  commandEvery: 500,
  isAtLeaders: false,
  lag: 120,
  copies: 0,
  moves: 0,
}
const CALM = { loss: 0, duplicate: 0, reorder: 0, spike: 0, delayMax: 2, handshake: [20, 60] as const }

test('L11, L12: a leader with lagging timers transfers leadership, but not while tabs arrive or twice in half a minute', async () => {
  let [handed, seen] = [0, 0]
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { network, disk, settings } = scheduleOf(seed).profile
    const by: string[] = []
    /** How long before each transfer the leader last admitted a member or was elected. */
    const waits: number[] = []
    const { violation } = await runSeed({
      seed,
      faults: ARRIVALS,
      profile: {
        ...PROFILE,
        network: { ...network, ...CALM },
        disk: { ...disk, slow: 0, failure: 0 },
        settings: { ...settings, electionMax: 300, preVote: true },
      },
      transition: (transition) => {
        if (transition.type !== 'stepped') return
        const { role } = transition.after
        if (role.name !== 'leader' || !transition.inputs.some(({ type }) => type === 'transfer')) return
        by.push(transition.node)
        waits.push(role.heartbeatDue - Math.max(...[...role.progress.values()].map(({ since }) => since)))
      },
    })
    expect(violation, `seed ${seed}`).toBeNull()
    expect(new Set(by).size, `seed ${seed}: ${by.join()}`).toBe(by.length)
    expect(Math.min(...waits), `seed ${seed}`).toBeGreaterThan(9_000)
    if (by.length > 0) handed++
    seen += by.length
  }
  expect(handed).toBeGreaterThan(0)
  expect(seen, 'too many leadership transfers').toBeLessThanOrEqual(2 * SEEDS)
})
