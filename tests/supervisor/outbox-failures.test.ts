/** A deletion from the outbox fails. Agreed commands that stay there could later be reported as expired. */
import { expect, test, vi } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { OutboxWriter } from '../../shared/supervisor/outbox.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from './machine.ts'
import { add } from './replicas.ts'

const FULL = new NotStored({ type: 'full' })
const MILK = packCommand(add('milk'))

test("C18: a closed page's agreed command leaves the outbox although the first deletion fails", async () => {
  const machine = await Machine.withList(0)
  const options = machine.options('t1')
  await options.outbox.put(ROOM, sessionName(0, 'closed'), 1, MILK)
  vi.spyOn(options.outbox, 'drop').mockRejectedValueOnce(FULL)
  const client = await ListClient.open(options, () => {})
  await machine.clock.pass(20_000)
  expect(client.replica.agreed.view().items).toHaveLength(1)
  expect(await options.outbox.sessions(ROOM)).toEqual([])
})

test('C18: a settled seq that could not be written is written by the next retry', async () => {
  const machine = new Machine()
  const options = machine.options('t1')
  vi.spyOn(options.outbox, 'settle').mockRejectedValueOnce(FULL)
  const writer = new OutboxWriter(options, () => {})
  writer.put('s', 1, MILK)
  await machine.clock.pass(1_000)
  writer.settle('s', 1)
  await machine.clock.pass(1_000)
  expect(await options.outbox.sessions(ROOM)).toMatchObject([{ settled: 0 }])
  writer.retryDeletions()
  expect(await options.outbox.sessions(ROOM)).toMatchObject([{ settled: 1, commands: [] }])
})
