/** What a duplicate of a list has, and what happens if it cannot be stored. */
import { expect, test } from 'vitest'
import { duplicateList } from '../../client/state/duplicate-list.ts'
import { Edits } from '../../client/state/edits.ts'
import { createList } from '../../client/tab/create-list.ts'
import { duplicateName } from '../../client/ui/messages/import-export.ts'
import type { NewItem } from '../../client/view.ts'
import { randomId } from '../../shared/adapters/random-id.ts'
import { LIMITS } from '../../shared/limits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { storedList } from '../../shared/list-client/stored-list.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { Machine } from '../supervisor/machine.ts'

async function open(items: readonly NewItem[]) {
  const machine = new Machine()
  const options = { ...machine.options('t1'), randomId }
  const created = await createList(options, 'Camping', false, items)
  if (!created.ok) throw new Error(created.error.type)
  const client = await ListClient.open({ ...options, room: keysOf(created.value).room }, () => {})
  await machine.clock.pass(3_000)
  return { machine, options, client, edits: new Edits(client) }
}

const nameOf = (taken: readonly string[]) => duplicateName('Camping', taken)

async function duplicate(options: SupervisorOptions, edits: Edits) {
  const secret = await duplicateList(options, edits, nameOf)
  return (await storedList(options, keysOf(secret!).room))!
}

const contentsOf = (items: readonly NewItem[]) => items.map(({ text, done, heading }) => [text, done, heading])

test.each<[string, readonly NewItem[]]>([
  ['an empty list', []],
  [
    'the longest list',
    Array.from({ length: LIMITS.items }, (_, at) =>
      at % 100 === 0 ? { text: `Section ${at}`, done: false, heading: true } : { text: `Item ${at}`, done: at % 7 > 0 },
    ),
  ],
])('K14: a duplicate of %s has the same items, ticks and sections', async (_, items) => {
  const { options, edits } = await open(items)
  const copy = await duplicate(options, edits)
  expect([copy.name, contentsOf(copy.items)]).toEqual(['Camping (copy)', contentsOf(items)])
})

test('K14: a duplicate has pending edits, but no deleted item, earlier text or take', async () => {
  const { machine, options, client, edits } = await open(['Tent', 'Rope'].map((text) => ({ text, done: false })))
  const [tent, rope] = edits.view().overlay.items.map(({ id }) => id) as [string, string]
  edits.do({ type: 'edit', id: tent, revision: 1, text: 'Big tent' }, 'edit')
  edits.do({ type: 'take', id: tent, taken: true, from: null }, 'check')
  edits.delete(rope)
  await machine.clock.pass(500)
  edits.add(tent, [{ text: 'Map', done: true }])
  expect([client.proposals.count, client.replica.agreed.view().items[0]!.holder]).toEqual([2, expect.any(String)])
  const { items, list } = await duplicate(options, edits)
  expect(items).toEqual([
    { id: expect.any(String), text: 'Big tent', revision: 1, done: false },
    { id: expect.any(String), text: 'Map', revision: 1, done: true },
  ])
  expect(list.order.find(rope)).toBeNull()
})

test('a duplicate that cannot be stored yields no link, and a toast says why', async () => {
  const { machine, options, edits } = await open([])
  const problemWith = async (ports: SupervisorOptions) => [await duplicateList(ports, edits, nameOf), edits.toasts]
  const refusal = (problem: string) => [null, [{ id: expect.any(Number), is: 'not-duplicated', problem }]]
  expect(await problemWith({ ...options, locks: null })).toEqual(refusal('guest'))
  machine.storage.capacity = 0
  expect(await problemWith(options)).toEqual(refusal('storage-full'))
  options.registry.machine = () => Promise.reject(new NotStored({ type: 'lost' }))
  expect(await problemWith(options)).toEqual(refusal('no-storage'))
})

test('the name of a duplicate ends in "(copy)", and a long one is cut between characters to fit the limit', () => {
  expect(['Camping', ''].map((name) => duplicateName(name, []))).toEqual(['Camping (copy)', '(copy)'])
  expect(duplicateName('⛺️'.repeat(LIMITS.listName / 2), [])).toBe(`${'⛺️'.repeat(96)} (copy)`)
})

test('further duplicates of a list are numbered', async () => {
  const { options, edits } = await open([])
  const next = async () => (await duplicate(options, edits)).name
  expect([await next(), await next(), await next()]).toEqual(['Camping (copy)', 'Camping (copy 2)', 'Camping (copy 3)'])
})
