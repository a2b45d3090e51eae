/** What a tab checks regularly, and how often. */
import { expect, test } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { openLife } from '../../shared/sim/page.ts'
import { Machine } from './machine.ts'

/** A tab, and when it checked the outbox and looked for nodes, in milliseconds since it was opened. */
async function looksOf(machine: Machine, tab = 't1') {
  const options = machine.options(tab)
  const { registry, clock } = machine
  const openedAt = clock.now()
  const [sessions, nodes] = [options.outbox.sessions.bind(options.outbox), registry.nodes.bind(registry)]
  const looks = { sessions: [] as number[], nodes: [] as number[] }
  options.outbox.sessions = (room) => {
    looks.sessions.push(clock.now() - openedAt)
    return sessions(room)
  }
  registry.nodes = (room) => {
    looks.nodes.push(clock.now() - openedAt)
    return nodes(room)
  }
  return { supervisor: await openLife(options, () => {}), looks }
}

async function pass({ clock }: Machine, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 50) {
    await new Promise((resolve) => setImmediate(resolve))
    await clock.pass(50)
  }
}

test('C5 K2: a tab that hosts the list looks for abandoned sessions every five seconds, and for no node while it has a majority', async () => {
  const machine = await Machine.withList()
  const { looks } = await looksOf(machine)
  await pass(machine, 11_000)
  expect(looks).toEqual({ sessions: [0, 5_000, 10_000], nodes: [0, 0] })
})

test('C5 K2: a tab that hosts nothing looks only for nodes, and sooner while the page is young', async () => {
  const machine = new Machine()
  await machine.clock.pass(60_000)
  const { supervisor, looks } = await looksOf(machine)
  await pass(machine, 6_000)
  expect([supervisor.phase, supervisor.hadStored]).toEqual([{ at: 'looking' }, false])
  expect(looks).toEqual({ sessions: [0], nodes: [0, 500, 1_000, 1_500, 2_500, 3_500, 4_500, 5_500] })
})

test('C5 K2: when another tab of this machine goes, it gives that two seconds to be back before it looks for what it left', async () => {
  const machine = await Machine.withList()
  const first = await openLife(machine.options('t1'), () => {})
  const { supervisor, looks } = await looksOf(machine, 't2')
  const arrival = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1))
  const openedAt = machine.clock.now()
  while (supervisor.status.leader !== 'founder') await arrival().then(() => machine.clock.pass(1))
  await machine.clock.pass(300)
  first.leave()
  while (supervisor.host.routes.peers.length > 0) await arrival()
  const goneAt = machine.clock.now() - openedAt
  await pass(machine, 3_000)
  const since = (times: readonly number[]): readonly number[] => times.filter((at) => at > goneAt).map((at) => at - goneAt)
  expect(since(looks.sessions)).toHaveLength(1)
  expect(since(looks.sessions)[0]).toBeGreaterThanOrEqual(2_000)
  expect(since(looks.sessions)[0]).toBeLessThanOrEqual(2_250)
  expect(since(looks.nodes)[0]).toBeGreaterThanOrEqual(250)
})

test('a tab that rests does not look for copies of other clusters', async () => {
  const machine = await Machine.withList()
  const { registry } = machine
  const nodes = registry.nodes.bind(registry)
  let looks = 0
  registry.nodes = (room) => {
    looks++
    return nodes(room)
  }
  const list = await ListClient.open({ ...machine.options('t1'), restAfter: 1_000 }, () => {})
  while (!list.host.resting.isResting) await pass(machine, 500)
  await pass(machine, 5_000)
  looks = 0
  await pass(machine, 30_000)
  expect([looks, list.host.resting.isResting]).toEqual([0, true])
})
