/** Adds screens (O22) to a room's workload. */
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'

/**
 * Call the result before each page load. In a third of the runs, any load may be a screen's, whatever its tab was
 * before.
 */
export function randomScreens(simulation: Simulation): (page: SimPage) => void {
  const prng = simulation.prng('screens')
  const share = prng.pick([0, 0, 0.4])
  return ({ seat, home }) => {
    seat.screen = home.isKeeper !== true && prng.chance(share) ? 'keeping' : undefined
  }
}
