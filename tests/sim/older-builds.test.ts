import { expect, test } from 'vitest'
import { CONFLICT_LEVEL } from '../../shared/limits.ts'
import { SimPage } from '../../shared/sim/page.ts'
import { Simulation } from '../../shared/sim/simulation.ts'
import { Browsers } from './recovery/browsers.ts'
import { profileOf } from './recovery/run.ts'

test('a simulated older build cannot record conflicts, like every release before 0.4.0', () => {
  const browsers = new Browsers(new Simulation({ seed: 1, budget: 1, trace: null }), profileOf(1))
  const machine = browsers.newMachine()
  const page = new SimPage(browsers, machine, { ...machine.newTab(null), isOlder: true })
  expect(page.options.replication.levels.max).toBeLessThan(CONFLICT_LEVEL)
})
