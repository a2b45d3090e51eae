import { expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { Machine } from '../supervisor/machine.ts'

/** A tab that is its list's only member, and its `Edits`. */
async function open() {
  const machine = await Machine.withList()
  const client = await ListClient.open(machine.options('t1'), () => {})
  await machine.clock.pass(3_000)
  const edits = new Edits(client)
  const settledTexts = async () => {
    const shown = edits.view().overlay.items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)
    await machine.clock.pass(1_000)
    const agreed = client.replica.agreed.view().items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)
    expect(agreed).toEqual(shown)
    return agreed.join(' ')
  }
  return { edits, client, seen: settledTexts }
}
const saw = ({ revision, text }: { revision: number; text: string }) => ({ revision, was: text })
const items = (...texts: readonly string[]) =>
  texts.map((text) => ({ text: text.replace('✓', ''), done: text.startsWith('✓') }))

test('adding several items, some of them done, is one step for undo and redo', async () => {
  const { edits, client, seen: settledTexts } = await open()
  edits.add(null, items('Tent'))
  expect(await settledTexts()).toBe('Tent')
  const before = client.replica.agreed.view()
  edits.add(null, items('Milk', '✓Salt', 'Eggs', '✓Soap'))
  expect(await settledTexts()).toBe('Milk ✓Salt Eggs ✓Soap Tent')
  for (let round = 0; round < 2; round++) {
    edits.undo(null)
    expect(await settledTexts()).toBe('Tent')
    expect(client.replica.agreed.view()).toEqual(before)
    edits.redo()
    expect(await settledTexts()).toBe('Milk ✓Salt Eggs ✓Soap Tent')
  }
  edits.undo(null)
  edits.undo(null)
  expect(await settledTexts()).toBe('')
  expect(edits.toasts.map(({ is }) => is)).toEqual(['undone'])
})

test('pasting several lines into an item is one undo step', async () => {
  const { edits, seen: settledTexts } = await open()
  edits.add(null, items('Tent', 'Stove'))
  expect(await settledTexts()).toBe('Tent Stove')
  const [tent] = edits.view().overlay.items
  edits.paste(tent!.id, saw(tent!), items('✓Milk', '✓Salt', 'Eggs'))
  expect(await settledTexts()).toBe('✓Milk ✓Salt Eggs Stove')
  const [toast] = edits.toasts
  expect(toast).toMatchObject({ is: 'added', count: 2 })
  edits.undo(toast!.id)
  expect(await settledTexts()).toBe('Tent Stove')
  edits.redo()
  expect(await settledTexts()).toBe('✓Milk ✓Salt Eggs Stove')
})

test('an add can be undone before it is agreed', async () => {
  const { edits, seen: settledTexts } = await open()
  edits.add(null, items('Milk', '✓Salt'))
  edits.undo(null)
  expect(await settledTexts()).toBe('')
})

test("pasting several items shows a toast whose undo removes them and returns the field's text", async () => {
  const { edits, seen: settledTexts } = await open()
  edits.add(null, items('Tent', 'Stove'))
  edits.add(null, items('Kite'), '')
  expect(edits.toasts).toEqual([])
  edits.add(null, items('Milk', '✓Salt'), 'Buy ')
  edits.undo(edits.toasts[0]!.id)
  expect(await settledTexts()).toBe('Kite Tent Stove')
  // The field's text from before the paste.
  expect(edits.returned).toEqual([{ number: 1, text: 'Buy ' }])
  edits.redo()
  edits.undo(null)
  edits.undo(null)
  expect(edits.returned.map(({ text }) => text)).toEqual(['Buy ', ''])
})

test('an add with `follows` goes below the most recently added items', async () => {
  const { edits, seen: settledTexts } = await open()
  edits.add(null, items('Tent'))
  edits.add(null, items('Stove', 'Kite'), null, true)
  edits.add(null, items('Milk'), '', true)
  expect(await settledTexts()).toBe('Tent Stove Kite Milk')
  edits.undo(null)
  edits.add(null, items('Salt'), null, true)
  expect(await settledTexts()).toBe('Tent Stove Kite Salt')
})

test('splitting a line and joining two lines are one undo step each', async () => {
  const { edits, seen: settledTexts } = await open()
  edits.add(null, items('✓Milk and bread', 'Stove'))
  expect(await settledTexts()).toBe('✓Milk and bread Stove')
  const [milk] = edits.view().overlay.items
  edits.paste(milk!.id, saw(milk!), items('Milk', '✓and bread'), true)
  expect(await settledTexts()).toBe('✓Milk ✓and bread Stove')
  expect(edits.toasts).toEqual([])
  const [first, second] = edits.view().overlay.items
  edits.submitAsOneStep([
    { type: 'edit', id: first!.id, revision: first!.revision, text: 'Milk, bread' },
    { type: 'delete', id: second!.id },
  ])
  expect(await settledTexts()).toBe('✓Milk, bread Stove')
  edits.undo(null)
  expect(await settledTexts()).toBe('✓Milk ✓and bread Stove')
  edits.undo(null)
  expect(await settledTexts()).toBe('✓Milk and bread Stove')
})
