/**
 * Suggestions, and the sections that new lines go to. A text that begins with ✓ is ticked, and one that ends in a colon
 * is a heading.
 */
import { expect, test } from 'vitest'
import { Duplicates } from '../../client/ui/list/duplicates.ts'
import { Memory } from '../../client/ui/list/memory.ts'
import { inSections, typedLines } from '../../client/ui/list/placement.ts'
import { movedWith } from '../../client/ui/rows/sections.ts'
import type { Item, RememberedItem } from '../../client/view.ts'

/** Each item's id is its text as given. */
const items = (...texts: readonly string[]): Item[] =>
  texts.map((id) => ({
    ...typedLines(id.replace('✓', ''))[0]!,
    id,
    done: id.startsWith('✓'),
    revision: 1,
    status: { is: 'agreed' },
  }))
const listOf = (...texts: readonly string[]): Duplicates => new Duplicates().of(items(...texts))
const was = (text: string, more: Partial<RememberedItem> = {}): RememberedItem => ({
  text,
  times: 1,
  section: null,
  isBrief: false,
  ...more,
})
const under = (text: string, id = `${text}:`): Partial<RememberedItem> => ({ section: { id, text } })

function suggested(
  typed: string,
  remembered: readonly (string | RememberedItem)[],
  list = listOf(),
): readonly string[] {
  const memory = new Memory().of(remembered.map((one) => (typeof one === 'string' ? was(one) : one)))
  return memory.suggest(typed, list).map(({ text }) => text)
}

test('suggestions begin at two characters, however many code points a character has', () => {
  const known = ['Milk', 'Éclair', '🇫🇷 wine', '低脂肪牛乳']
  expect(['m', ' m ', 'E\u0301', '🇫🇷', '牛'].flatMap((typed) => suggested(typed, known))).toEqual([])
  expect(['mi', 'ec', '🇫🇷 w', '牛乳'].flatMap((typed) => suggested(typed, known))).toEqual(known)
})

test('suggestions come most frequent first, then most recent, once each in their latest spelling', () => {
  const known = ['MILK', was('Mint', { times: 3 }), 'Miso', 'Milk', 'Mirin']
  expect(suggested('mi', known)).toEqual(['Mint', 'Milk', 'Mirin', 'Miso'])
})

test('a match inside a word needs three characters and follows the matches at word starts', () => {
  const known = [was('Buttermilk', { times: 9 }), 'Oat milk', 'Salami']
  expect(suggested('mi', known)).toEqual(['Oat milk'])
  expect(suggested('mil', known)).toEqual(['Oat milk', 'Buttermilk'])
  expect(suggested('mi oa', known)).toEqual(['Oat milk'])
})

test('open items are not suggested and take none of the five places, but done items are suggested', () => {
  const known = ['Tea 1', 'Tea 2', 'Tea 3', 'Tea 4', 'Tea 5', 'Tea 6', 'Tea 7']
  expect(suggested('te', known, listOf('tea 7', '✓Tea 6', 'Tea 5:'))).toEqual([
    'Tea 6',
    'Tea 5',
    'Tea 4',
    'Tea 3',
    'Tea 2',
  ])
})

test('a text that was deleted at once is not suggested if the list kept nearly the same text', () => {
  const brief = ['Milj', 'Mikl', 'Millk', 'Mint', 'Mix 2'].map((text) => was(text, { isBrief: true }))
  expect(suggested('mi', ['Milk', 'Mix 1', ...brief])).toEqual(['Mix 1', 'Milk', 'Mix 2', 'Mint'])
})

test('a remembered text belongs under its latest heading, or under one with the same text if that is gone', () => {
  const memory = new Memory().of([
    was('Milk', under('Drinks')),
    was('milk', under('Dairy', 'dairy:')),
    was('Rolls', under('BAKERY', 'gone')),
    was('Peas', under('Frozen')),
  ])
  const list = listOf('Drinks:', 'Dairy:', 'dairy:', 'Bakery:', 'Frozen')
  expect(['MILK', 'Rolls', 'Peas', 'Jam'].map((text) => memory.headingOf(text, list)?.id)).toEqual([
    'dairy:',
    'Bakery:',
    undefined,
    undefined,
  ])
})

test('remembered lines go to their sections, others to the chosen one, and lines below a pasted heading stay with it', () => {
  const memory = new Memory().of([was('Milk', under('Dairy')), was('Rolls', under('Bakery'))])
  const sections = (chosen: string | null) =>
    inSections(typedLines('Milk\nJam\nRolls\nOffers:\nMilk'), {
      memory,
      list: listOf('Dairy:', 'Tins:', 'Bakery:'),
      last: 'Bakery:',
      chosen,
    }).map(({ section }) => section ?? 'end')
  expect(sections(null)).toEqual(['Dairy:', 'end', 'end', 'end', 'end'])
  expect(sections('Tins:')).toEqual(['Dairy:', 'Tins:', 'end', 'end', 'end'])
})

test('a heading that the list has is not added again, and the lines below it go to its section', () => {
  expect(listOf('Dairy:', 'Milk').plan(typedLines('# dairy\nButter\nMilk\nTins:\nBeans'), false)).toEqual({
    items: [{ text: 'Butter', done: false, section: 'Dairy:' }, ...typedLines('Tins:\nBeans')],
    skipped: [{ text: 'Milk', done: false, section: 'Dairy:' }],
  })
})

test('a heading and an item with the same text are no duplicates', () => {
  const lines = typedLines('Fruit\nBread:')
  expect(listOf('Fruit:', '✓Bread').plan(lines, false)).toEqual({ items: lines })
})

test('a section ends before the next heading', () => {
  const all = items('Dairy:', 'Milk', 'Tins:', 'Bakery:', 'Rolls')
  expect(['Dairy:', 'Tins:', 'Bakery:'].map((id) => movedWith(all, id).at(-1)?.id)).toEqual(['Milk', 'Tins:', 'Rolls'])
})
