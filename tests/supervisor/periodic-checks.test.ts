/** What a tab checks regularly, and how often. */
import { expect, test } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { openListSupervisor } from '../../shared/sim/page.ts'
import { Machine } from './machine.ts'

/** Opens a tab, and records when it reads the outbox and the registry, in milliseconds since it was opened. */
async function openRecording(machine: Machine, tab = 't1') {
  const options = machine.options(tab)
  const { registry, clock } = machine
  const openedAt = clock.now()
  const [sessions, nodes] = [options.outbox.sessions.bind(options.outbox), registry.nodes.bind(registry)]
  const polls = { sessions: [] as number[], nodes: [] as number[] }
  options.outbox.sessions = (room) => {
    polls.sessions.push(clock.now() - openedAt)
    return sessions(room)
  }
  registry.nodes = (room) => {
    polls.nodes.push(clock.now() - openedAt)
    return nodes(room)
  }
  return { supervisor: await openListSupervisor(options, () => {}), looks: polls }
}

async function pass({ clock }: Machine, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 50) {
    await new Promise((resolve) => setImmediate(resolve))
    await clock.pass(50)
  }
}

test('C5 K2: a tab that hosts the list polls for abandoned sessions every five seconds, and not for orphans while it has a majority', async () => {
  const machine = await Machine.withList()
  const { looks: polls } = await openRecording(machine)
  await pass(machine, 11_000)
  expect(polls).toEqual({ sessions: [0, 5_000, 10_000], nodes: [0, 0] })
})

test('C5 K2: a tab without a node polls only for orphans, and more often just after it opened', async () => {
  const machine = new Machine()
  await machine.clock.pass(60_000)
  const { supervisor, looks: polls } = await openRecording(machine)
  await pass(machine, 6_000)
  expect([supervisor.phase, supervisor.hadStored]).toEqual([{ at: 'looking' }, false])
  expect(polls).toEqual({ sessions: [0], nodes: [0, 500, 1_000, 1_500, 2_500, 3_500, 4_500, 5_500] })
})

test('C5 K2: a tab waits two seconds for a closed tab of its machine to reload before it takes over its sessions', async () => {
  const machine = await Machine.withList()
  const first = await openListSupervisor(machine.options('t1'), () => {})
  const { supervisor, looks: polls } = await openRecording(machine, 't2')
  const arrival = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1))
  const openedAt = machine.clock.now()
  while (supervisor.status.leader !== 'founder') await arrival().then(() => machine.clock.pass(1))
  await machine.clock.pass(300)
  first.leave()
  while (supervisor.host.routes.peers.length > 0) await arrival()
  const goneAt = machine.clock.now() - openedAt
  await pass(machine, 3_000)
  const since = (times: readonly number[]): readonly number[] =>
    times.filter((at) => at > goneAt).map((at) => at - goneAt)
  expect(since(polls.sessions)).toHaveLength(1)
  expect(since(polls.sessions)[0]).toBeGreaterThanOrEqual(2_000)
  expect(since(polls.sessions)[0]).toBeLessThanOrEqual(2_250)
  expect(since(polls.nodes)[0]).toBeGreaterThanOrEqual(250)
})

test('an idle tab does not poll for logs of other clusters', async () => {
  const machine = await Machine.withList()
  const { registry } = machine
  const nodes = registry.nodes.bind(registry)
  let polls = 0
  registry.nodes = (room) => {
    polls++
    return nodes(room)
  }
  const list = await ListClient.open({ ...machine.options('t1'), restAfter: 1_000 }, () => {})
  while (!list.host.idle.isIdle) await pass(machine, 500)
  await pass(machine, 5_000)
  polls = 0
  await pass(machine, 30_000)
  expect([polls, list.host.idle.isIdle]).toEqual([0, true])
})
