/** Idle mode in the full-stack simulation, with one tab per machine. */
import { expect, test } from 'vitest'
import { Cluster } from '../../shared/sim/cluster.ts'
import { Network } from '../../shared/sim/network.ts'
import type { SimPage } from '../../shared/sim/page.ts'
import { scheduleOf } from './harness/run.ts'
import { Simulation } from '../../shared/sim/simulation.ts'

const CALM = { loss: 0, duplicate: 0, reorder: 0, spike: 0, delayMin: 5, delayMax: 40, handshake: [20, 60] as const }

/** A cluster of three tabs that has been idle for a while. */
async function idleCluster(
  seed: number,
): Promise<{ readonly cluster: Cluster; readonly simulation: Simulation; readonly frames: () => number }> {
  const simulation = new Simulation({ seed, budget: 100_000, trace: null })
  const drawn = scheduleOf(seed).profile
  const { settings } = scheduleOf(seed).profile
  let count = 0
  const profile = {
    ...drawn,
    network: { ...drawn.network, ...CALM },
    disk: { ...drawn.disk, slow: 0, failure: 0, saveMin: 1, saveMax: 4 },
    settings: {
      ...settings,
      electionMax: 300,
      checkQuorum: 2_000,
      preVote: true,
      appendBytes: 10_000,
      uncommittedMax: 100,
    },
    clock: { drift: 0, rounding: 0 },
    restAfter: 10_000,
    lag: 0,
    oldBuilds: 0,
    newBuildAt: Infinity,
  }
  const cluster = new Cluster(simulation, profile, undefined, (of, network, sent) => {
    return new Network(of, network, (...frame) => {
      count++
      sent(...frame)
    })
  })
  void cluster.createList(cluster.newMachine())
  await simulation.run(1_000)
  for (let k = 0; k < 2; k++) cluster.openTab(cluster.newMachine(), null)
  await simulation.run(30_000 + 100 * seed)
  return { cluster, simulation, frames: () => count }
}

const leads = ({ nodes }: SimPage): boolean => nodes.some(({ role }) => role.name === 'leader')
const terms = ({ pages }: Cluster): readonly number[] =>
  pages.flatMap(({ nodes }) => nodes.map(({ currentTerm }) => currentTerm))

/** Submits an edit, and returns the virtual time until it is agreed in its tab. */
async function agreedAfter(simulation: Simulation, page: SimPage): Promise<number> {
  const before = page.client!.replica.lastApplied
  const since = simulation.now
  page.deliver(() => page.client!.host.idle.recordActivity())
  page.deliver(() => void page.client!.submit(new Uint8Array(1)))
  while (page.client!.proposals.count > 0 || page.client!.replica.lastApplied === before) {
    await simulation.run(simulation.now + 5)
  }
  return simulation.now - since
}

test('E28 K8: three idle tabs exchange only a heartbeat and its reply every five seconds, and stay in one term', async () => {
  const { cluster, simulation, frames } = await idleCluster(1)
  const [before, since] = [terms(cluster), frames()]
  expect(cluster.pages.map(({ client }) => client?.host.idle.activity)).toEqual(['resting', 'resting', 'resting'])
  await simulation.run(simulation.now + 60_000)
  expect(frames() - since).toBe((2 * 2 * 60) / 5)
  expect(terms(cluster)).toEqual(before)
  expect(simulation.violation).toBeNull()
})

test('E29 K8: the first edit after an idle period is as fast as the next, and starts no election', async () => {
  for (let seed = 1; seed <= 4; seed++) {
    const { cluster, simulation } = await idleCluster(seed)
    const before = terms(cluster)
    const page = cluster.pages.find((one) => !leads(one))!
    const first = await agreedAfter(simulation, page)
    const next = await agreedAfter(simulation, page)
    expect(first).toBeLessThanOrEqual(next + 20)
    await simulation.run(simulation.now + 2_000)
    expect(terms(cluster)).toEqual(before)
  }
})

test('E29 K8: an edit is agreed within 1.2 s after the leader of an idle cluster crashed unnoticed', async () => {
  for (let seed = 1; seed <= 8; seed++) {
    const { cluster, simulation } = await idleCluster(seed)
    cluster.network.signaling(false)
    cluster.pages.find(leads)!.crash()
    await simulation.run(simulation.now + 100 * seed)
    const took = await agreedAfter(
      simulation,
      cluster.pages.find((one) => one.isAlive && !leads(one))!,
    )
    expect(took, `seed ${seed}`).toBeLessThan(1_200)
  }
})

test('E30: a tab without a majority campaigns rarely, and has a leader within a second after a second voter returns', async () => {
  for (let seed = 1; seed <= 4; seed++) {
    const { cluster, simulation } = await idleCluster(seed)
    const [first, ...others] = cluster.pages
    for (const page of others) page.crash()
    await simulation.run(simulation.now + 60_000)
    const before = simulation.steps
    await simulation.run(simulation.now + 60_000)
    expect(simulation.steps - before, `seed ${seed}`).toBeLessThan(60)
    const since = simulation.now
    cluster.openTab(cluster.machines[others[0]!.machine]!, others[0]!.nodes[0]?.id ?? null)
    while (!cluster.pages.some((page) => page.isAlive && leads(page))) await simulation.run(simulation.now + 5)
    expect(simulation.now - since, `seed ${seed}`).toBeLessThan(1_000)
    expect(first!.isAlive).toBe(true)
  }
})
