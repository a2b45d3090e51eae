import { expect, test } from 'vitest'
import { Simulation } from '../../shared/sim/simulation.ts'

test('a simulation whose time never advances fails with a livelock instead of hanging', async () => {
  const simulation = new Simulation({ seed: 1, budget: 10, trace: null })
  const again = (): void => void simulation.after(0, again)
  simulation.after(5, again)
  await simulation.run(10)
  expect(simulation.violation).toMatchObject({ at: 5, invariant: 'no livelock' })
})
