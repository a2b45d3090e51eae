/** A new phone in the simulations that have the simplified network. */
import type { Cluster } from '../../../shared/sim/cluster.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { BrowserTab } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { Barrier, SimulationNetwork } from '../../../shared/sim/transport.ts'
import type { Browsers } from '../recovery/browsers.ts'
import { submit } from '../recovery/workload.ts'
import type { Phone } from './offline-stretches.ts'

export function phoneInCluster(cluster: Cluster): Phone {
  const machine = cluster.newMachine()
  const tab = tabOfPhone(cluster.simulation, machine)
  return {
    simulation: cluster.simulation,
    machine,
    open: () => void cluster.open(machine, tab),
    setOnline: switchOf(cluster.network, machine),
    submit: (page, command) => cluster.clients.submit(page, command),
  }
}

export function phoneAmong(browsers: Browsers): Phone {
  const machine = browsers.newMachine()
  const tab = tabOfPhone(browsers.simulation, machine)
  return {
    simulation: browsers.simulation,
    machine,
    open: () => browsers.open(machine, tab),
    setOnline: switchOf(browsers.network, machine),
    submit: (page, command) => void submit(browsers, page, page.client!, browsers.authors.prepare(page, command)),
  }
}

/** Its pages draw random ids. The simulator's own ids count up, so session names would sort in the right order. */
export function tabOfPhone(simulation: Simulation, machine: SimMachine): BrowserTab {
  const prng = simulation.prng('ids of the phone')
  const randomId = (): string => prng.below(256).toString(16) + simulation.randomId()
  return Object.assign(machine.newTab(null), { tuning: { randomId } })
}

export function switchOf(
  network: Pick<SimulationNetwork, 'block' | 'free'>,
  { index }: SimMachine,
): Phone['setOnline'] {
  const barrier: Barrier = (from, to) => (from.machine === index) !== (to.machine === index)
  return (isOnline) => (isOnline ? network.free(barrier) : network.block(barrier))
}
