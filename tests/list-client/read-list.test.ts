/** `readList`, which backs `flotilla.read`: local and linearizable reads. */
import { expect, test } from 'vitest'
import { ListClient, readList } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'

test('Q5: a linearizable read waits for a leader and includes earlier commands, while a local read returns at once', async () => {
  const machine = await Machine.withList()
  const client = await ListClient.open(machine.options('t1'), () => {})
  const read = async (by: 'local' | 'linearizable'): Promise<unknown> => {
    const { index, items, ...more } = await readList(client, by)
    return { ...more, texts: items.map(({ text }) => text), isNewest: index === client.replica.lastApplied }
  }
  let isAnswered = false
  const asked = read('linearizable').finally(() => (isAnswered = true))
  expect(await read('local')).toEqual({ ok: true, name: 'Camping', texts: [], isNewest: true })
  expect(isAnswered).toBe(false)
  await machine.clock.pass(1_000)
  expect(await asked).toEqual({ ok: true, name: 'Camping', texts: [], isNewest: true })
  await client.submit(packCommand({ type: 'add', text: 'milk', after: null }))
  expect(await read('local')).toEqual({ ok: true, name: 'Camping', texts: ['milk'], isNewest: true })
  const again = read('linearizable')
  await machine.clock.pass(0)
  expect(await again).toEqual({ ok: true, name: 'Camping', texts: ['milk'], isNewest: true })
})
