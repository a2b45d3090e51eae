/** "Get a fresh copy": the stored nodes never run again, and pending edits are not lost. */
import { expect, test } from 'vitest'
import { retireStored } from '../../client/tab/reset-list.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'

test('G10d: a fresh copy retires the nodes that no other tab runs, and keeps their list and the outbox', async () => {
  const machine = await Machine.withList()
  await machine.newcomer('second')
  await machine.newcomer('elsewhere')
  const [options, other] = [machine.options('t1'), machine.options('t2')]
  await other.locks!.take('node:elsewhere', 0)
  const client = await ListClient.open(options, () => {})
  await options.outbox.put(ROOM, 't0_gone', 1, packCommand({ type: 'add', after: null, text: 'bread' }))
  const retiring = retireStored(options as never, { room: ROOM, client, leave: () => client.leave() } as never)
  // Let the registry read finish before advancing the clock through the lock timeout.
  await new Promise((resolve) => setImmediate(resolve))
  await machine.clock.pass(5_000)
  await retiring
  const retired = (await machine.registry.nodes(ROOM)).filter((record) => record.retired).map(({ node }) => node)
  expect(retired.toSorted()).toEqual(['founder', 'second'])
  expect((await options.outbox.sessions(ROOM)).flatMap(({ commands }) => commands)).toHaveLength(1)
  const next = await ListClient.open(machine.options('t3'), () => {})
  expect([next.phase.at, next.replica.agreed.name]).toEqual(['here', 'Camping'])
  expect(['founder', 'second']).not.toContain(next.host.main!.id)
})

test('a fresh copy does not retire nodes of another cluster, which may have unmerged edits', async () => {
  const machine = await Machine.withList()
  const before = {
    node: 'before',
    room: ROOM,
    lastTerm: 1,
    lastIndex: 9,
    incarnation: 1,
    retired: false,
    cluster: 'f'.repeat(32),
  }
  const options = machine.options('t1')
  const client = await ListClient.open(options, () => {})
  await machine.registry.putNode(before)
  const retiring = retireStored(options as never, { room: ROOM, client, leave: () => client.leave() } as never)
  await machine.clock.pass(5_000)
  await retiring
  const nodes = await machine.registry.nodes(ROOM)
  expect(Object.fromEntries(nodes.map(({ node, retired }) => [node, retired]))).toEqual({
    before: false,
    founder: true,
  })
})
