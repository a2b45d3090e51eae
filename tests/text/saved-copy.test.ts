import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { clean, cleanLine } from '../../client/text/clean.ts'
import { contentOf, listsIn } from '../../client/import/parse.ts'
import { copiesIn, itemsOf } from '../../client/text/pasted.ts'
import { asJson, asMarkdown } from '../../client/text/export-formats.ts'
import { FORMULA } from '../../client/text/read-copy.ts'
import { asText, asTexts, fileNameOf } from '../../client/text/saved-copy.ts'

const SEED = 20_261_217

const anyText = fc
  .array(
    fc.oneof(
      fc.constantFrom(
        '[ ]',
        '[x]',
        '[',
        '\\',
        '- ',
        '1. ',
        '☑',
        '\n',
        '\n\n',
        '    ',
        ' ',
        '>',
        '“',
        '"',
        '✅',
        'TRUE',
      ),
      fc.string({ unit: 'grapheme', maxLength: 4 }),
    ),
    {
      maxLength: 8,
    },
  )
  .map((parts) => clean(parts.join('')))
const anyItems = fc.array(fc.record({ text: anyText.filter((text) => text !== ''), done: fc.boolean() }), {
  minLength: 1,
  maxLength: 6,
})

describe('text export of one list', () => {
  test('a text export has the name, a blank line and one checkbox line per item', () => {
    const items = [
      { text: 'Tent, the big one', done: true },
      { text: 'Food\nfor two days', done: false },
      { text: '- 5 °C bag', done: false },
    ]
    expect(asText('Island weekend', items)).toBe(
      'Island weekend\n\n[x] Tent, the big one\n[ ] Food\n    for two days\n[ ] - 5 °C bag\n',
    )
  })

  test('a text export parses back to the same items, for any item texts and list name', async () => {
    await fc.assert(
      fc.property(anyItems, anyText, (items, name) => {
        expect(itemsOf(asText(name, items))).toEqual(items)
        expect(itemsOf(asText(name, items).replaceAll('\n', '\r\n'))).toEqual(items)
      }),
      { seed: SEED, numRuns: 2_000 },
    )
  })

  test('parses a text export that has a byte order mark, email quoting or trimmed line ends', () => {
    const items = [
      { text: 'Milk and bread', done: false },
      { text: '[x] marks the spot', done: true },
    ]
    expect(itemsOf('\ufeffCamping\n\n[ ] Milk and bread\n[x] [x] marks the spot\n')).toEqual(items)
    expect(itemsOf('> Camping\n>\n> [ ] Milk and bread\n>\n> [x] [x] marks the spot')).toEqual(items)
    expect(itemsOf('Camping\n\n[ ] Milk and bread\n[x] [x] marks the spot\n\n[ ]')).toEqual(items)
  })

  test('keeps the first line as an item when a text only resembles a text export', () => {
    expect(itemsOf('Bread\n\n[ ] Milk\nEggs').map(({ text }) => text)).toEqual(['Bread', 'Milk', 'Eggs'])
    expect(itemsOf('[ ] Fruit\n    [x] Apples\n    [ ] Pears').map(({ text }) => text)).toEqual([
      'Fruit',
      'Apples',
      'Pears',
    ])
  })

  test('an export’s file name drops forbidden characters and is truncated between graphemes', () => {
    expect(fileNameOf('Food / drinks: *all*')).toBe('Food   drinks   all.txt')
    expect(fileNameOf(' .. ')).toBe('List.txt')
    const name = fileNameOf('👨‍👩‍👧'.repeat(20))
    expect(name).toMatch(/^(?:👨‍👩‍👧)+\.txt$/u)
    expect(new TextEncoder().encode(name).length).toBeLessThanOrEqual(200)
  })
})

describe('text export of several lists', () => {
  const lists = [
    {
      name: 'Camping',
      items: [
        { text: 'Tent', done: true },
        { text: 'Food\nfor two days', done: false },
      ],
    },
    { name: 'رحلة', items: [] },
    {
      name: 'Camping',
      items: [
        { text: '=1+1', done: false },
        { text: '買い物', done: false },
      ],
    },
    { name: '=SUM(A1)', items: [{ text: '[x] a box', done: false }] },
  ]

  test('exports several lists as one text in which no line is a spreadsheet formula', () => {
    const text = asTexts(lists)
    expect(text).toBe(
      'Camping\n\n[x] Tent\n[ ] Food\n    for two days\n\nرحلة\n\n[ ] \n\nCamping\n\n[ ] =1+1\n[ ] 買い物\n\n“=SUM(A1)”\n\n[ ] [x] a box\n',
    )
    expect(text.split('\n').filter((line) => FORMULA.test(line))).toEqual([])
  })

  test('a multi-list export parses back to the same lists, for any names and item texts', async () => {
    const anyName = anyText.map(cleanLine).filter((name) => name !== '' && !/^“.*”$/u.test(name))
    const anyLists = fc.array(fc.record({ name: anyName, items: fc.oneof(anyItems, fc.constant([])) }), {
      minLength: 1,
      maxLength: 4,
    })
    await fc.assert(
      fc.property(anyLists, (generated) => {
        expect(copiesIn(asTexts(generated))).toEqual(generated)
        expect(copiesIn(`\ufeff${asTexts(generated).replaceAll('\n', '\r\n')}`)).toEqual(generated)
      }),
      { seed: SEED, numRuns: 2_000 },
    )
  })

  test('importing a multi-list export into one list gives all items, with the list names as headings', () => {
    const content = contentOf('Flotilla.txt', asTexts(lists))
    const lines = content.is === 'lines' ? content.lines : []
    expect(lines.filter(({ excluded }) => excluded).map(({ text }) => text)).toEqual(lists.map(({ name }) => name))
    expect(lines.filter(({ excluded }) => !excluded)).toHaveLength(5)
  })

  test('parses a multi-list export with 5,000 items per list', () => {
    const items = Array.from({ length: 5_000 }, (_, at) => ({ text: `Item ${at}`, done: at % 2 === 0 }))
    const long = [
      { name: 'Long', items },
      { name: 'Long', items },
    ]
    expect(copiesIn(asTexts(long))).toEqual(long)
  })

  test('importing a single-list file creates one list, named by its content or else by the file', () => {
    const [camping] = lists
    const { name, items } = camping!
    for (const [file, text] of [
      ['a.txt', asText(name, items)],
      ['b.json', asJson(name, items)],
      ['c.md', asMarkdown(name, items)],
    ] as const) {
      expect(listsIn(file, text)).toEqual([camping])
    }
    expect(listsIn('Market.csv', 'Item;Done\r\nMilk;TRUE\r\nBread;FALSE\r\n')).toEqual([
      {
        name: 'Market',
        items: [
          { text: 'Milk', done: true },
          { text: 'Bread', done: false },
        ],
      },
    ])
    expect(listsIn('Notes.txt', 'Milk\n\nBread\n')).toEqual([
      {
        name: 'Notes',
        items: [
          { text: 'Milk', done: false },
          { text: 'Bread', done: false },
        ],
      },
    ])
    expect(listsIn('Nothing.txt', '\n\n')).toEqual([])
  })
})
