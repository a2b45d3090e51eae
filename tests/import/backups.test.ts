/** Tests finding the list in an app's whole backup, and naming the rest. */
import { expect, test } from 'vitest'
import { contentOf } from '../../client/import/parse.ts'
import { asNewLists, preview } from './preview.ts'

const OTHERS = {
  products: [{ id: 1, name: 'Flour', stock: 2 }],
  locations: [{ id: 1, name: 'Cellar' }],
  recipes: [{ id: 1, title: 'Soup', servings: 4 }],
}
const entries = (field: string): readonly object[] =>
  ['Kite', 'Sail'].map((text, id) => ({ id, [field]: text, done: 1 - id }))
const BACKUP = { ...OTHERS, shopping_list: entries('note') }
const read = (value: unknown): string => preview(JSON.stringify(value), 'backup.json')

function unreadIn(file: string, text: string): readonly string[] {
  const unread: string[] = []
  contentOf(file, text, ({ why, name }) => unread.push(`${why}: ${name}`))
  return unread
}

test.each(
  Object.entries({
    'has its text in "note"': BACKUP,
    'has its text in "label"': { ...OTHERS, errands: entries('label') },
    'is called "notes"': { ...OTHERS, notes: entries('body') },
    'stands beside a catalog called "items"': { items: OTHERS.products, errands: entries('name') },
    'is within a wrapper': { version: 3, tables: BACKUP },
    'is in another branch': { stock: OTHERS, shopping: { errands: entries('note') } },
    'is an entry with a name and rows': { tables: Object.entries(BACKUP).map(([name, rows]) => ({ name, rows })) },
  }),
)('a backup’s table with a done field wins if it %s', (_, backup) => {
  expect(read(backup)).toBe('✓Kite | Sail')
})

test('a backup is refused if no table has both a done field and a known text field', () => {
  expect(read({ ...OTHERS, jobs: entries('host') })).toBe('<JSON>')
  expect(read(OTHERS)).toBe('<JSON>')
  expect(read({ ...OTHERS, log: [{ id: 1, done: 1 }] })).toBe('<JSON>')
})

test('a backup’s entries get the names of the products and lists that they refer to', () => {
  const backup = {
    ...OTHERS,
    shopping_lists: [{ id: 7, name: 'Market' }],
    shopping_list: [{ id: 1, shopping_list_id: 7, product_id: 1, done: 1 }],
  }
  expect(asNewLists(JSON.stringify(backup), 'a.json')).toEqual(['Market: ✓Flour'])
})

test('a hand-written list without ticks is kept beside one with ticks', () => {
  expect(read({ Toys: [{ text: 'Kite', done: true }], Food: [{ text: 'Rye' }], Boat: ['Oar'] })).toBe(
    '§Toys | ✓Kite | §Food | Rye | §Boat | Oar',
  )
})

test('the tables of a backup that were not read are named', () => {
  expect(unreadIn('a.json', JSON.stringify(BACKUP))).toEqual([
    'unknown: products',
    'unknown: locations',
    'unknown: recipes',
  ])
})

test('each checklist among JSON notes becomes a list, and the other notes are named', () => {
  const text = JSON.stringify({
    activeNotes: [{ content: 'Trip\n- [x] Kite\n- [ ] Sail' }, { content: 'Diary\nIt rained.' }],
    trashedNotes: [{ content: 'Party\n- Cake\n- Hats' }],
  })
  expect(asNewLists(text, 'a.json')).toEqual(['Trip: ✓Kite | Sail'])
  expect(unreadIn('a.json', text)).toEqual(['unknown: Diary', 'deleted: Party'])
})

test('a task that an export repeats with the same id is imported once', () => {
  expect(read([...entries('text'), ...entries('text')])).toBe('✓Kite | Sail')
})

test('the events of a calendar are named', () => {
  expect(unreadIn('a.ics', 'BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Party\nEND:VEVENT\nEND:VCALENDAR')).toEqual([
    'event: Party',
  ])
})
