/** How the page shows takes: the holder, a lost race, and an item that is free again. */
import { expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { Takes } from '../../client/state/takes.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { AppliedCommand } from '../../shared/list-client/applied-reporter.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'

const BEN = { id: 'ben', name: 'Ben', flag: { hue: 'plum', pattern: 'disc' } } as const

/** A page whose takes count as Ben's until `isMine` is called. */
async function fixture() {
  const machine = await Machine.withList()
  const applied: AppliedCommand[] = []
  let takes: Takes | null = null
  const client: ListClient = await ListClient.open(machine.options('t1'), () => {}, {
    handleResult: (command, result) => takes?.handleResult(command, result),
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
  return {
    machine,
    client,
    edits,
    takes: shown,
    item,
    holder,
    applied,
    isMine: () => ownTakes.add(client.proposals.session),
  }
}

test('after a lost race for an item, the holder is marked wasFirst until the user acknowledges it', async () => {
  const { machine, client, edits, takes, item, holder } = await fixture()
  void client.submit(packCommand({ type: 'take', id: item, taken: true, from: null }))
  takes.action({ do: 'take', id: item, from: null })
  const before = takes.version
  await machine.clock.pass(500)
  expect(holder()).toMatchObject({ by: BEN, me: false, wasFirst: true })
  expect(takes.version).not.toBe(before)
  expect(edits.toasts).toEqual([])
  takes.action({ do: 'dismiss-taken-first', id: item })
  expect(holder()).toMatchObject({ wasFirst: false })
  expect(holder()).toBe(holder())
})

test('a toast reports a give-back only to a user who lost the race for that item', async () => {
  const { machine, client, edits, takes, item, holder, applied } = await fixture()
  for (const isWanted of [false, true]) {
    void client.submit(packCommand({ type: 'take', id: item, taken: true, from: null }))
    if (isWanted) takes.action({ do: 'take', id: item, from: null })
    await machine.clock.pass(500)
    void client.submit(packCommand({ type: 'take', id: item, taken: false, from: holder()!.take }))
    await machine.clock.pass(500)
    takes.handleApplied(applied.at(-1)!)
    expect(edits.toasts).toMatchObject(isWanted ? [{ is: 'unassigned', by: BEN, text: 'Tent' }] : [])
  }
})

test("a prompt take shows no toast, and losing to one's own take does not count as a lost race", async () => {
  const { machine, edits, takes, item, holder, isMine } = await fixture()
  isMine()
  takes.action({ do: 'take', id: item, from: null })
  takes.action({ do: 'take', id: item, from: null })
  await machine.clock.pass(500)
  expect([holder()!.me, holder()!.wasFirst, edits.toasts]).toEqual([true, false, []])
})

test('a toast confirms a take that needed two seconds to be agreed', async () => {
  const { machine, client, edits, takes, item, isMine } = await fixture()
  isMine()
  const given = client.proposals.nextSeq
  takes.action({ do: 'take', id: item, from: null })
  const [command] = client.proposals.pending()
  expect(command!.seq).toBe(given)
  await machine.clock.pass(500)
  expect(edits.toasts).toEqual([])
  const result = { ok: true, id: item, revision: 1, overwrote: false } as const
  takes.handleResult({ bytes: command!.bytes, since: machine.clock.wall() - 2_000 }, result)
  expect(edits.toasts).toMatchObject([{ is: 'taken', text: 'Tent' }])
})
