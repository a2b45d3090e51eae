/** The user's actions on a list with headings, and Sort A to Z. */
import { expect, test, vi } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { historyOf } from '../../client/state/item-history.ts'
import { makeConsole } from '../../client/tab/console.ts'
import { bytesOf } from '../../client/tab/encode-command.ts'
import type { OpenList } from '../../client/tab/open-list.ts'
import type { NewItem } from '../../client/view.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { Command } from '../../shared/list/commands.ts'
import { Machine } from '../supervisor/machine.ts'

/** Rows are written as "#Dairy ✓Milk Eggs". */
const linesOf = (rows: string): readonly NewItem[] =>
  rows.split(' ').map((row) => ({
    text: row.replace(/^[#✓]/, ''),
    done: row.startsWith('✓'),
    ...(row.startsWith('#') && { heading: true }),
  }))
const rowsOf = (items: readonly NewItem[]): string =>
  items.map(({ text, done, heading }) => `${heading ? '#' : done ? '✓' : ''}${text}`).join(' ')

/** A page with these agreed rows. */
async function open(rows: string) {
  const machine = await Machine.withList(1)
  const client: ListClient = await ListClient.open(machine.options('t1'), () => {}, {
    handleResult: (command, result) => edits.handleResult(command, result),
  })
  const edits = new Edits(client)
  await machine.clock.pass(5_000)
  const agreed = async (): Promise<string> => {
    await machine.clock.pass(2_000)
    expect(client.proposals.count).toBe(0)
    return rowsOf(client.replica.agreed.view().items)
  }
  edits.add(null, linesOf(rows))
  await agreed()
  const submit = (command: Command) => client.submit(bytesOf(command, client.replica.level))
  const item = (text: string) => edits.view().overlay.items.find((one) => one.text === text)!
  /** Acts on the list as it is shown now, while `other` comes first in the log. */
  const concurrently = (other: Command, act: () => void): void => {
    const seen = edits.view()
    void submit(other)
    const stale = vi.spyOn(edits, 'view').mockReturnValue(seen)
    act()
    stale.mockRestore()
  }
  const list = { client, submit } as unknown as OpenList
  const flotilla = makeConsole(() => list, new Set(), new Set())
  return { client, edits, agreed, submit, item, concurrently, flotilla, id: (text: string) => item(text).id }
}

test('pasted headings and items are one undo step, and the toast counts only the items', async () => {
  const { edits, agreed, id } = await open('Tent')
  edits.add(id('Tent'), linesOf('#Dairy Milk ✓Eggs #Fruit'), '')
  expect(rowsOf(edits.view().overlay.items)).toBe('Tent #Dairy Milk ✓Eggs #Fruit')
  expect(await agreed()).toBe('Tent #Dairy Milk ✓Eggs #Fruit')
  expect(edits.toasts).toMatchObject([{ is: 'added', count: 2 }])
  edits.undo(null)
  expect(await agreed()).toBe('Tent')
  edits.redo()
  expect(await agreed()).toBe('Tent #Dairy Milk ✓Eggs #Fruit')
})

test('converting an item drops its colon and tick, and one undo restores both', async () => {
  const { edits, agreed, id } = await open('✓Dairy: Milk')
  edits.convert(id('Dairy:'), true)
  expect(await agreed()).toBe('#Dairy Milk')
  edits.undo(null)
  expect(await agreed()).toBe('✓Dairy: Milk')
})

test('the history of a heading that became an item does not say that it was unticked', async () => {
  const { client, edits, agreed, id } = await open('#Dairy')
  edits.convert(id('Dairy'), false)
  expect(await agreed()).toBe('Dairy')
  const { order, past } = client.replica.agreed
  expect(historyOf(order.find(id('Dairy'))!, past!, () => null).events.map(({ did }) => did)).toEqual([
    'edited',
    'added',
  ])
})

test('a heading moves with its items in one command, and is deleted without them', async () => {
  const { client, edits, agreed, id } = await open('#Dairy Milk Eggs #Fruit Pears')
  edits.move(id('Dairy'), id('Pears'))
  expect(client.proposals.count).toBe(1)
  expect(await agreed()).toBe('#Fruit Pears #Dairy Milk Eggs')
  edits.delete(id('Dairy'))
  expect(await agreed()).toBe('#Fruit Pears Milk Eggs')
  expect(edits.toasts).toMatchObject([{ is: 'deleted', text: 'Dairy', heading: true }])
  edits.undo(null)
  edits.undo(null)
  expect(await agreed()).toBe('#Dairy Milk Eggs #Fruit Pears')
})

test('an added or moved item stays in the section that the user chose when another user moves the item above it', async () => {
  const { edits, agreed, id, concurrently } = await open('#Dairy Milk Eggs #Fruit Pears')
  concurrently({ type: 'move', id: id('Eggs'), after: id('Pears') }, () => edits.add(id('Eggs'), linesOf('Cream')))
  expect(await agreed()).toBe('#Dairy Milk Cream #Fruit Pears Eggs')
  concurrently({ type: 'move', id: id('Milk'), after: id('Eggs') }, () => edits.move(id('Pears'), id('Milk')))
  expect(await agreed()).toBe('#Dairy Cream Pears #Fruit Eggs Milk')
})

test('a heading added at the end does not capture an item that another user added there', async () => {
  const { edits, agreed, id, concurrently } = await open('Milk')
  concurrently({ type: 'add', after: id('Milk'), text: 'Eggs' }, () => edits.add(id('Milk'), linesOf('#Fruit Pears')))
  expect(await agreed()).toBe('Milk Eggs #Fruit Pears')
})

test('a line with a remembered section goes to its end, or to the usual place if the heading is deleted', async () => {
  const { edits, agreed, id } = await open('#Dairy Milk #Fruit Pears')
  const section = id('Dairy')
  edits.add(id('Pears'), [{ text: 'Eggs', done: false, section }, ...linesOf('Figs')])
  expect(await agreed()).toBe('#Dairy Milk Eggs #Fruit Pears Figs')
  edits.delete(section)
  edits.add(id('Figs'), [{ text: 'Cream', done: false, section }])
  expect(await agreed()).toBe('Milk Eggs #Fruit Pears Figs Cream')
})

test('a list that starts with a heading turns the row into which it is pasted into that heading', async () => {
  const { edits, agreed, item } = await open('Tent')
  const { id, revision, text: was } = item('Tent')
  edits.paste(id, { revision, was }, linesOf('#Dairy Milk'))
  expect(await agreed()).toBe('#Dairy Milk')
  edits.undo(null)
  expect(await agreed()).toBe('Tent')
})

test.each([
  [
    'leading emoji, quotes and brackets',
    ['Apples', '🍌 Bananas', '(Corn)', '"Dates"', '¿Eggs?', '🇬🇷 Feta', '👍🏽 Gum', '🍅 Tomatoes'],
  ],
  ['keycaps and letter-like emoji', ['9 eggs', '#10 cans', 'ℹ️ Ask', '2️⃣ Bake', 'Cook', '1️⃣ Dine', '🍎 りんご']],
  ['decoration inside a text', ['Tea', 'Tea black', '**Tea** green', 'Tea 🌿 mint', 'Tea (white)']],
  ['symbols, unless nothing else differs', ['???', '🍅', '🍌', 'Apples', '🔴 Pepper', '🟢 Pepper']],
])('Sort A to Z ignores %s', async (_, texts) => {
  const { edits, agreed } = await open('#End')
  edits.add(
    null,
    texts.toReversed().map((text) => ({ text, done: false })),
  )
  await edits.sort('en')
  expect(await agreed()).toBe(`${texts.join(' ')} #End`)
})

test('Sort A to Z orders each section with numbers in numeric order, as one command and one undo', async () => {
  const { client, edits, agreed } = await open('b a #Z 10x 9x #A Zimt ✓Äpfel birnen')
  await edits.sort('de')
  expect(client.proposals.count).toBe(1)
  expect(await agreed()).toBe('a b #Z 9x 10x #A ✓Äpfel birnen Zimt')
  expect(edits.toasts).toMatchObject([{ is: 'sorted' }])
  await edits.sort('de')
  expect(edits.toasts).toMatchObject([{ is: 'already-sorted' }])
  edits.undo(null)
  expect(await agreed()).toBe('b a #Z 10x 9x #A Zimt ✓Äpfel birnen')
})

test.each([
  ['sv', 'Birnen Zimt Äpfel'],
  ['en-US@posix', 'Äpfel Birnen Zimt'],
])('Sort A to Z with the language tag %s gives "%s"', async (locale, sorted) => {
  const { edits, agreed } = await open('Zimt Äpfel Birnen')
  await edits.sort(locale)
  expect(await agreed()).toBe(sorted)
})

test('the console lists only items in items() and read(), and the headings in sections()', async () => {
  const { agreed, id, flotilla } = await open('Tent')
  void flotilla.add('Dairy:')
  void flotilla.addHeading('Fruit')
  void flotilla.add('Pears')
  void flotilla.add('Figs')
  expect(await agreed()).toBe('Tent Dairy: #Fruit Pears Figs')
  const section = id('Fruit')
  expect(flotilla.items().map((item) => [item.text, item.section])).toEqual([
    ['Tent', undefined],
    ['Dairy:', undefined],
    ['Pears', section],
    ['Figs', section],
  ])
  expect(flotilla.sections()).toEqual([{ id: section, text: 'Fruit', revision: 1, items: flotilla.items().slice(2) }])
  expect(await flotilla.read('local')).toMatchObject({ items: flotilla.items(), sections: flotilla.sections() })
  void flotilla.move(id('Tent'), id('Pears'))
  void flotilla.convert(id('Dairy:'), true)
  expect(await agreed()).toBe('#Dairy: #Fruit Pears Tent Figs')
})
