import { expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { People } from '../../client/state/people.ts'
import { attributionOf } from '../../client/state/item-history.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { Machine } from '../supervisor/machine.ts'

test('attribution lists who changed an item and which items are deleted, and a restored item returns to its place', async () => {
  const machine = await Machine.withList()
  const client = await ListClient.open(machine.options('t1'), () => {})
  await machine.clock.pass(3_000)
  const edits = new Edits(client)
  const people = new People()
  const who = attributionOf(client, people)
  const texts = () => client.replica.agreed.view().items.map(({ text }) => text)
  edits.add(
    null,
    ['Tent', 'Rope', 'Kite'].map((text) => ({ text, done: false })),
  )
  await machine.clock.pass(1_000)
  const [tent, rope] = client.replica.agreed.view().items
  edits.delete(rope!.id)
  edits.delete(tent!.id)
  await machine.clock.pass(1_000)
  expect(texts()).toEqual(['Kite'])
  expect(who.deleted()).toEqual(
    [tent!, rope!].map(({ id, text, done }) => ({ id, text, done, by: null, at: expect.any(Number) })),
  )
  edits.do({ type: 'restore', id: tent!.id }, 'restore')
  await machine.clock.pass(1_000)
  expect(texts()).toEqual(['Tent', 'Kite'])
  expect(who.deleted().map(({ id }) => id)).toEqual([rope!.id])
  expect(who.deletedBy(tent!.id)).toBeNull()

  expect(who.did(tent!.id)).toEqual([])
  people.remember([{ ...(await machine.registry.person()), name: 'Ana' }])
  const contributions = () => who.did(tent!.id).map(({ by, did }) => `${by.name} ${did}`)
  expect(contributions()).toEqual(['Ana added'])
  edits.do({ type: 'edit', id: tent!.id, revision: 1, was: 'Tent', text: 'Big tent' }, 'edit')
  edits.do({ type: 'check', id: tent!.id, done: true }, 'check')
  await machine.clock.pass(1_000)
  expect(contributions()).toEqual(['Ana added', 'Ana edited', 'Ana finished'])
})
