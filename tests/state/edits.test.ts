import { expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { Machine } from '../supervisor/machine.ts'

/** A tab that leads its list alone, and the edits of its user. */
async function open() {
  const machine = await Machine.withList()
  const client = await ListClient.open(machine.options('t1'), () => {})
  await machine.clock.pass(3_000)
  const edits = new Edits(client)
  const seen = async () => {
    const shown = edits.look().overlay.items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)
    await machine.clock.pass(1_000)
    const agreed = client.replica.agreed.view().items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)
    expect(agreed).toEqual(shown)
    return agreed.join(' ')
  }
  return { edits, client, seen }
}
const saw = ({ revision, text }: { revision: number; text: string }) => ({ revision, was: text })
const items = (...texts: readonly string[]) => texts.map((text) => ({ text: text.replace('✓', ''), done: text.startsWith('✓') }))

test('an item that is added as done is one step for Undo, and for Redo', async () => {
  const { edits, client, seen } = await open()
  edits.add(null, items('Tent'))
  expect(await seen()).toBe('Tent')
  const before = client.replica.agreed.view()
  edits.add(null, items('Milk', '✓Salt', 'Eggs', '✓Soap'))
  expect(await seen()).toBe('Milk ✓Salt Eggs ✓Soap Tent')
  for (let round = 0; round < 2; round++) {
    edits.undo(null)
    expect(await seen()).toBe('Tent')
    expect(client.replica.agreed.view()).toEqual(before)
    edits.redo()
    expect(await seen()).toBe('Milk ✓Salt Eggs ✓Soap Tent')
  }
  edits.undo(null)
  edits.undo(null)
  expect(await seen()).toBe('')
  expect(edits.toasts.every(({ is }) => is === 'undone' || is === 'redone')).toBe(true)
})

test('a list pasted into an item is one step, too', async () => {
  const { edits, seen } = await open()
  edits.add(null, items('Tent', 'Stove'))
  expect(await seen()).toBe('Tent Stove')
  const [tent] = edits.look().overlay.items
  edits.paste(tent!.id, saw(tent!), items('✓Milk', '✓Salt', 'Eggs'))
  expect(await seen()).toBe('✓Milk ✓Salt Eggs Stove')
  const [toast] = edits.toasts
  expect(toast).toMatchObject({ is: 'added', count: 2 })
  edits.undo(toast!.id)
  expect(await seen()).toBe('Tent Stove')
  edits.redo()
  expect(await seen()).toBe('✓Milk ✓Salt Eggs Stove')
})

test('it is taken back before it is agreed, too', async () => {
  const { edits, seen } = await open()
  edits.add(null, items('Milk', '✓Salt'))
  edits.undo(null)
  expect(await seen()).toBe('')
})

test('of a pasted list a toast tells, which takes it back', async () => {
  const { edits, seen } = await open()
  edits.add(null, items('Tent', 'Stove'))
  edits.add(null, items('Kite'), '')
  expect(edits.toasts).toEqual([])
  edits.add(null, items('Milk', '✓Salt'), 'Buy ')
  edits.undo(edits.toasts[0]!.id)
  expect(await seen()).toBe('Kite Tent Stove')
  // What stood in the field before the list was pasted there.
  expect(edits.returned).toEqual([{ number: 1, text: 'Buy ' }])
  edits.redo()
  edits.undo(null)
  edits.undo(null)
  expect(edits.returned.map(({ text }) => text)).toEqual(['Buy ', ''])
})

test('what is added before the page has seen the items above follows them', async () => {
  const { edits, seen } = await open()
  edits.add(null, items('Tent'))
  edits.add(null, items('Stove', 'Kite'), null, true)
  edits.add(null, items('Milk'), '', true)
  expect(await seen()).toBe('Tent Stove Kite Milk')
  edits.undo(null)
  edits.add(null, items('Salt'), null, true)
  expect(await seen()).toBe('Tent Stove Kite Salt')
})

test('a line that is parted is one step, and so are two that are joined', async () => {
  const { edits, seen } = await open()
  edits.add(null, items('✓Milk and bread', 'Stove'))
  expect(await seen()).toBe('✓Milk and bread Stove')
  const [milk] = edits.look().overlay.items
  edits.paste(milk!.id, saw(milk!), items('Milk', '✓and bread'), true)
  expect(await seen()).toBe('✓Milk ✓and bread Stove')
  expect(edits.toasts).toEqual([])
  const [first, second] = edits.look().overlay.items
  edits.together([
    { type: 'edit', id: first!.id, revision: first!.revision, text: 'Milk, bread' },
    { type: 'delete', id: second!.id },
  ])
  expect(await seen()).toBe('✓Milk, bread Stove')
  edits.undo(null)
  expect(await seen()).toBe('✓Milk ✓and bread Stove')
  edits.undo(null)
  expect(await seen()).toBe('✓Milk and bread Stove')
})
