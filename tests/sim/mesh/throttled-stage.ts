/**
 * The last stage of some mesh runs: a backlog on a throttled line. It has a new list with the product's settings,
 * because a seed's own, such as one entry for each message, promise no throughput.
 */
import { SETTINGS } from '../../../shared/host/settings.ts'
import { Cluster, type NetworkFactory } from '../../../shared/sim/cluster.ts'
import { ORDINARY } from '../../../shared/sim/parameters.ts'
import { Simulation, type Trace, type Violation } from '../../../shared/sim/simulation.ts'
import { phoneInCluster } from '../harness/phones.ts'
import { scheduleOf } from '../harness/run.ts'
import { ThrottledBacklog } from '../harness/throttled-backlog.ts'
import { untilViolated } from '../harness/violated.ts'
import type { MeshNetwork } from './network.ts'

const BUDGET = 400_000

export async function runThrottledStage(
  seed: number,
  createNetwork: (...given: Parameters<NetworkFactory>) => MeshNetwork,
  trace: Trace | null,
): Promise<Violation | null> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace })
  const prng = simulation.prng('throttled stage')
  const drawn = scheduleOf(seed).profile
  const network = { ...drawn.network, delayMax: prng.pick([10, 50, 100]) }
  const profile = { ...drawn, ...ORDINARY, network, settings: SETTINGS, restAfter: 10_000, oldCores: 0 }
  let mesh!: MeshNetwork
  const cluster = new Cluster(simulation, profile, undefined, (...given) => (mesh = createNetwork(...given)))
  cluster.calm()
  void cluster.createList(cluster.newMachine())
  await simulation.run(1_000)
  if (prng.chance(0.5)) cluster.openTab(cluster.newMachine(), null)
  await simulation.run(4_000)
  const phone = phoneInCluster(cluster)
  const throttle = (kbit: number): void => mesh.lines.throttle(phone.machine.index, kbit)
  const setOnline = (isOnline: boolean): void => {
    phone.setOnline(isOnline)
    mesh.setSignaled(phone.machine.index, isOnline)
  }
  await untilViolated(() => new ThrottledBacklog({ ...phone, setOnline, throttle }, cluster.pages[0]!).run())
  return simulation.violation
}
