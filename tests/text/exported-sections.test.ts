import { describe, expect, test } from 'vitest'
import { listsIn } from '../../client/import/parse.ts'
import { clean } from '../../client/text/clean.ts'
import { asJson, asMarkdown } from '../../client/text/export-formats.ts'
import { asMessage } from '../../client/text/message.ts'
import { itemsOf } from '../../client/text/pasted.ts'
import { FORMULA } from '../../client/text/read-copy.ts'
import { asText, asTexts } from '../../client/text/saved-copy.ts'
import { linesOf } from '../../client/ui/browser/copy-selection.ts'
import type { NewItem } from '../../client/view.ts'
import fc from '../support/fast-check.ts'

const RUNS = { seed: 20_261_226, numRuns: 300 }
const PARTS = [
  'Note',
  '肉',
  '5',
  ':',
  '：',
  '# ',
  '## ',
  ' #',
  '＃ ',
  '[x] ',
  '[ ]',
  '☑',
  '- ',
  '1. ',
  '=',
  '**',
  '“',
  '”',
  '\\',
  '<br>',
  ' ',
]

function anyItems(lineBreaks: readonly string[]): fc.Arbitrary<readonly NewItem[]> {
  const text = fc
    .array(fc.constantFrom(...PARTS, ...lineBreaks), { minLength: 1, maxLength: 4 })
    .map((parts) => clean(parts.join('')))
    .filter((one) => one !== '')
  const heading = text.map((one): NewItem => ({ text: one, done: false, heading: true }))
  return fc.array(fc.oneof(heading, fc.record({ text, done: fc.boolean() })), { minLength: 1, maxLength: 5 })
}

const ITEMS: readonly NewItem[] = [
  { text: 'Note:', done: false },
  { text: 'Dairy', done: false, heading: true },
  { text: '# 5', done: true },
  { text: '=A1', done: false, heading: true },
  { text: 'Later:', done: false, heading: true },
]

describe('exporting a list with sections', () => {
  test('each format marks headings differently from items that look like headings', () => {
    expect(asText('Shop', ITEMS)).toBe('Shop\n\n[ ] Note:\n\n## Dairy\n[x] # 5\n\n## =A1\n## “Later:”\n[ ] \n')
    expect(asMarkdown('Shop', ITEMS)).toBe('# Shop\n\n- [ ] Note:\n\n## Dairy\n- [x] \\# 5\n\n## \\=A1\n## “Later:”\n')
    expect(asMessage('Shop', ITEMS)).toBe('Shop\n☐ Note:\n\nDairy:\n☑ # 5\n\n## =A1\n## “Later:”')
    expect(JSON.parse(asJson('Shop', ITEMS))).toEqual({ flotilla: 1, name: 'Shop', items: ITEMS })
  })

  test.each([
    ['a.txt', asText, ['\n', '\n\n']],
    ['a.json', asJson, ['\n', '\n\n']],
    ['a.md', asMarkdown, []],
  ])('the file %s imports as the same items and headings', async (file, write, lineBreaks) => {
    await fc.assert(
      fc.property(anyItems(lineBreaks), (items) => {
        expect(listsIn(file, write('Shop', items))).toEqual([{ name: 'Shop', items }])
      }),
      RUNS,
    )
  })

  test('a list copied as text imports as the same items and headings, and has no spreadsheet formula', async () => {
    await fc.assert(
      fc.property(anyItems([]), (items) => {
        const text = asMessage('Shop', items)
        expect(listsIn('', text)).toEqual([{ name: 'Shop', items }])
        expect(text.split('\n').filter((line) => FORMULA.test(line))).toEqual([])
      }),
      RUNS,
    )
  })

  test('a copied selection pastes as the same items and headings', async () => {
    const withItem = anyItems(['\n']).filter((items) => items.some(({ heading }) => heading !== true))
    await fc.assert(
      fc.property(withItem, (items) => {
        expect(itemsOf(linesOf(items))).toEqual(items)
      }),
      RUNS,
    )
  })

  test('a copy of all lists imports as the same lists, even if their names look like headings', async () => {
    const anyList = fc.record({
      name: fc.constantFrom('Shop', 'Shop:', '# Shop', '## Shop'),
      items: anyItems(['\n', '\n\n']),
    })
    await fc.assert(
      fc.property(fc.array(anyList, { minLength: 1, maxLength: 3 }), (lists) => {
        expect(listsIn('Flotilla.txt', asTexts(lists))).toEqual(lists)
      }),
      RUNS,
    )
  })

  test('the further lines of an item do not become headings when a list is copied as text', () => {
    expect(
      itemsOf(asMessage('', [{ text: 'Cake\nWith:\nnuts', done: false }])).filter(({ heading }) => heading),
    ).toEqual([])
  })
})
