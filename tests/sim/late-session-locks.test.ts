import { expect, test } from 'vitest'
import { Cluster } from '../../shared/sim/cluster.ts'
import { SimPage } from '../../shared/sim/page.ts'
import { Simulation } from '../../shared/sim/simulation.ts'
import { sessionLock } from '../../shared/supervisor/held-locks.ts'
import { profileOf } from './recovery/run.ts'

test('C5a: new commands follow a stored session whose lock is released late by a crashed page that had no node', async () => {
  const simulation = new Simulation({ seed: 1, budget: 10_000, trace: null })
  const profile = profileOf(1)
  const cluster = new Cluster(simulation, { ...profile, disk: { ...profile.disk, saveMin: 1, saveMax: 2, lost: 0 } })
  const machine = cluster.newMachine()
  simulation.at(0, () => void cluster.createList(machine))
  await simulation.run(1_000)
  const first = cluster.pages[0]!
  const { session } = first.client!.proposals
  cluster.clients.submit(first)
  first.leave()
  simulation.at(2_000, () => {
    const crashed = new SimPage(cluster, machine, first.seat)
    machine.locks.take(sessionLock(session), crashed)
    machine.locks.freeAll(crashed, 69)
    cluster.open(machine, first.seat)
  })
  simulation.at(2_500, () => cluster.clients.submit(cluster.pages[0]!))
  await simulation.run(10_000)
  expect(simulation.violation).toBeNull()
  expect(cluster.pages[0]!.client!.replica.lastSeq(session)).toBe(1)
})
