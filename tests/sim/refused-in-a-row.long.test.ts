/** Submits many commands that the leader refuses, all at once and from a follower. */
import { expect, test } from 'vitest'
import { Cluster } from '../../shared/sim/cluster.ts'
import { drawProfile, ORDINARY } from '../../shared/sim/parameters.ts'
import { Simulation } from '../../shared/sim/simulation.ts'
import { ROOMY } from '../support/settings.ts'

const COMMANDS = 30

test('C1 C6: many refused commands from a follower are all reported as skipped within seconds', async () => {
  const simulation = new Simulation({ seed: 1, budget: 5_000, trace: null })
  const cluster = new Cluster(simulation, { ...drawProfile(simulation.prng('profile')), settings: ROOMY, ...ORDINARY })
  cluster.calm()
  void cluster.createList(cluster.newMachine())
  await simulation.run(1_000)
  cluster.openTab(cluster.newMachine(), null)
  await simulation.run(5_000)
  const page = cluster.pages.find(({ nodes }) => nodes.every(({ role }) => role.name === 'follower'))!
  const { client } = page
  const results: unknown[] = []
  for (let k = 0; k < COMMANDS; k++) {
    page.deliver(() => void client!.submit(new Uint8Array(1)).then((result) => results.push(result)))
  }
  await simulation.run(15_000)
  expect(simulation.violation).toBeNull()
  expect(results).toEqual(Array.from({ length: COMMANDS }, () => ({ ok: false, reason: 'skipped' })))
})
