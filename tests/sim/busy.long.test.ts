/** Simulates many tabs on one processor, where any step of a node may be delayed. */
import { expect, test } from 'vitest'
import { SETTINGS } from '../../shared/host/settings.ts'
import { CoreSimCluster } from './core/cluster.ts'
import { drawCoreProfile } from './core/parameters.ts'
import { Prng } from '../../shared/sim/prng.ts'
import { Simulation } from '../../shared/sim/simulation.ts'

const MINUTES = 5

test.each([150, 600, 1_200])(
  'E32: leadership stays stable for minutes when one step in ten is delayed by up to %i ms',
  async (longest) => {
    const simulation = new Simulation({ seed: 1, budget: 1e6, trace: null })
    const prng = new Prng(1, 'busy')
    const cluster = new CoreSimCluster(simulation, {
      ...drawCoreProfile(new Prng(1, 'bare profile')),
      settings: SETTINGS,
      servers: 4,
      voters: 4,
      network: { delay: [1, 3], loss: 0, duplicate: 0, straggle: 0, straggleMax: 0 },
      disk: { save: [2, 10], slow: 0, slowMax: 0, lost: 0, late: 0 },
      clock: { drift: 0, rounding: 0, late: 0, lateMax: 0 },
      get gather() {
        return prng.chance(0.1) ? prng.between(0, longest) : 0
      },
    })
    await simulation.run(10_000)
    const elections = cluster.invariants.electionCount
    await simulation.run(simulation.now + MINUTES * 60_000)
    expect(simulation.violation).toBe(null)
    expect(cluster.leaders).not.toEqual([])
    expect(cluster.invariants.electionCount - elections).toBeLessThanOrEqual(MINUTES)
  },
)
