import { describe, expect, test } from 'vitest'
import { contentOf, listsIn } from '../../client/import/parse.ts'
import { asJson, asMarkdown } from '../../client/text/export-formats.ts'
import { asMessage } from '../../client/text/message.ts'
import { asText } from '../../client/text/saved-copy.ts'

const ITEMS = [
  { text: 'Tent, *the big one*', done: false },
  { text: '- 5 °C bag', done: true },
  { text: '1. not a number', done: false },
  { text: '=SUM(A1:A3) # <b> [x] |', done: false },
  { text: 'Two\nlines', done: false },
  { text: 'C:\\files', done: true },
]
const read = (name: string, text: string) => {
  const content = contentOf(name, text)
  return content.is === 'lines'
    ? content.lines.filter(({ excluded }) => !excluded).map(({ text: content, done }) => ({ text: content, done }))
    : []
}

describe('export formats', () => {
  test('a JSON export imports as the same items', () => {
    expect(read('a.json', asJson('Trip', ITEMS))).toEqual(ITEMS)
  })

  test('a Markdown export escapes formatting characters and imports as the same items', () => {
    expect(asMarkdown('# Trip', ITEMS.slice(0, 3))).toBe(
      '# \\# Trip\n\n- [ ] Tent, \\*the big one\\*\n- [x] \\- 5 °C bag\n- [ ] 1\\. not a number\n',
    )
    expect(read('a.md', asMarkdown('Trip', ITEMS))).toEqual(ITEMS)
  })

  test.each(['Tasks, items, status', 'a; name; done', 'Kim: This message was deleted'])(
    'the item %j survives a round trip through every export format',
    (text) => {
      const items = [true, false, false].map((done) => ({ text, done }))
      const copies = { 'a.txt': asText, 'a.md': asMarkdown, 'a.json': asJson, '': asMessage }
      for (const [file, write] of Object.entries(copies)) {
        expect(listsIn(file, write('Trip', items)), file).toEqual([{ name: 'Trip', items }])
      }
    },
  )

  test('a line that looks like a Logseq property survives a Markdown round trip', () => {
    const items = [{ text: 'Rename\nstd:: names', done: false }]
    expect(read('a.md', asMarkdown('Trip', items))).toEqual(items)
  })

  test.each(['x 2026-01-01 Trip', '["Trip"]', '* TODO Trip'])(
    'a text export of a list named %j is not mistaken for another app’s format',
    (name) => {
      expect(listsIn('a.txt', asText(name, ITEMS))).toEqual([{ name, items: ITEMS }])
    },
  )

  test.each(['@home', '=SUM(A1)', '+1', '-5 °C'])(
    'the chat format quotes the list name %s, so that a spreadsheet does not evaluate it',
    (name) => {
      expect(asMessage(name, []).split('\n')).toEqual([`“${name}”`])
    },
  )

  test('the chat format has the list name and one checkbox line per item', () => {
    expect(asMessage('Trip', [ITEMS[0]!, ITEMS[4]!, ITEMS[5]!])).toBe(
      'Trip\n☐ Tent, *the big one*\n☐ Two\n   lines\n☑ C:\\files',
    )
  })
})
