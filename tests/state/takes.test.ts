/** What the page tells about takes: who has an item, who was first, and that it is free again. */
import { expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { Takes } from '../../client/state/takes.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { AppliedCommand } from '../../shared/list-client/list-replica.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'

const BEN = { id: 'ben', name: 'Ben', flag: { hue: 'plum', pattern: 'disc' } } as const

/** This user's page. Whatever it does not submit itself comes from Ben. */
async function fixture() {
  const machine = await Machine.withList()
  const applied: AppliedCommand[] = []
  let takes: Takes | null = null
  const client: ListClient = await ListClient.open(machine.options('t1'), () => {}, {
    settled: (command, result) => takes?.settled(command, result),
    applied: (one) => applied.push(one),
  })
  const edits = new Edits(client)
  await machine.clock.pass(3_000)
  edits.add(null, [{ text: 'Tent', done: false }])
  await machine.clock.pass(500)
  const item = client.replica.agreed.view().items[0]!.id
  const ownTakes = new Set<string>()
  const shown = new Takes({
    client,
    edits,
    personOf: () => BEN,
    isMine: (session) => ownTakes.has(session),
    now: () => machine.clock.wall(),
  })
  takes = shown
  const holder = () => {
    const take = client.replica.agreed.order.find(item)!.item.holder
    return take === undefined ? null : shown.holderBy(take)
  }
  return { machine, client, edits, takes: shown, item, holder, applied, isMine: () => ownTakes.add(client.proposals.session) }
}

test('somebody was first: their name is told until the user has seen it', async () => {
  const { machine, client, edits, takes, item, holder } = await fixture()
  void client.submit(packCommand({ type: 'take', id: item, taken: true, from: null }))
  takes.action({ do: 'take', id: item, from: null })
  const before = takes.version
  await machine.clock.pass(500)
  expect(holder()).toMatchObject({ by: BEN, me: false, wasFirst: true })
  expect(takes.version).not.toBe(before)
  expect(edits.toasts).toEqual([])
  takes.action({ do: 'seen-first', id: item })
  expect(holder()).toMatchObject({ wasFirst: false })
  expect(holder()).toBe(holder())
})

test('whoever came second is told when the item is given back, and nobody else is', async () => {
  const { machine, client, edits, takes, item, holder, applied } = await fixture()
  for (const isWanted of [false, true]) {
    void client.submit(packCommand({ type: 'take', id: item, taken: true, from: null }))
    if (isWanted) takes.action({ do: 'take', id: item, from: null })
    await machine.clock.pass(500)
    void client.submit(packCommand({ type: 'take', id: item, taken: false, from: holder()!.take }))
    await machine.clock.pass(500)
    takes.heard(applied.at(-1)!)
    expect(edits.toasts).toMatchObject(isWanted ? [{ is: 'given-back', by: BEN, text: 'Tent' }] : [])
  }
})

test('an own take is no news, unless it took long, and another tab of the user was not somebody else', async () => {
  const { machine, edits, takes, item, holder, isMine } = await fixture()
  isMine()
  takes.action({ do: 'take', id: item, from: null })
  takes.action({ do: 'take', id: item, from: null })
  await machine.clock.pass(500)
  expect([holder()!.me, holder()!.wasFirst, edits.toasts]).toEqual([true, false, []])
})

test('whoever waited for more than two seconds is told that they have the item', async () => {
  const { machine, client, edits, takes, item, isMine } = await fixture()
  isMine()
  const given = client.proposals.nextSeq
  takes.action({ do: 'take', id: item, from: null })
  const [command] = client.proposals.pending()
  expect(command!.seq).toBe(given)
  await machine.clock.pass(500)
  expect(edits.toasts).toEqual([])
  const result = { ok: true, id: item, revision: 1, overwrote: false } as const
  takes.settled({ bytes: command!.bytes, since: machine.clock.wall() - 2_000 }, result)
  expect(edits.toasts).toMatchObject([{ is: 'taken', text: 'Tent' }])
})
