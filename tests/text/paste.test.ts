import { expect, test } from 'vitest'
import { pastedInto } from '../../client/ui/browser/paste.ts'

/**
 * Pastes `text` into `field`, where "|" marks the caret. Returns the inserted text, or the items with "✓" before done
 * ones.
 */
const paste = (field: string, text: string) => {
  const [before = '', after = ''] = field.split('|')
  const pasted = pastedInto({ before, after }, text)
  return 'text' in pasted ? pasted.text : pasted.items.map(({ text, done }) => (done ? `✓${text}` : text))
}

test.each([
  ['a cell between words', 'Buy |for Ana', 'fresh bread \r\n', 'fresh bread '],
  ['a cell without a space', 'Buy |for Ana', 'bread\r\n', 'bread '],
  ['a cell before a comma', 'Buy |, now', '\tbread\t', 'bread'],
  ['a cell at the end', 'Buy |', 'bread\t\r\n', 'bread'],
  ['a word with a trailing space', '|', 'Buy ', 'Buy '],
  ['a word after a word', 'Buy|', ' bread', ' bread'],
  ['a dash within words', 'Rice |', '- basmati', '- basmati'],
  ['a marked line in an empty field', '|', '• Milk', 'Milk'],
  ['only invisible characters', 'Buy |', '\u200b\n\u2060', ''],
  ['a temperature', '|', '-5 °C sleeping bag', '-5 °C sleeping bag'],
])('a single-line paste is inserted at the caret: %s', (_, field, text, inserted) => {
  expect(paste(field, text)).toBe(inserted)
})

test.each([
  ['slide text with vertical tabs', '|', 'Tea\vCoffee\vSugar', ['Tea', 'Coffee', 'Sugar']],
  ['a ticked line in an empty field', '|', '[x] Salt', ['✓Salt']],
  [
    'several lines in the middle of a text',
    'Buy |for Ana',
    '- [x] bread\n- [x] milk\n- rye ',
    ['Buy bread', '✓milk', 'rye for Ana'],
  ],
  ['complete lines in the middle of a text', 'Tent|Stove', '\nRope\nKite\n', ['Tent', 'Rope', 'Kite', 'Stove']],
  ['several lines after a word', 'Sugar|', ' brown\nMilk', ['Sugar brown', 'Milk']],
  ['a list with invisible lines', '|', 'Milk\n\u200b\n\u200e\n\u2060\nEggs', ['Milk', 'Eggs']],
])('a paste becomes items when it is %s', (_, field, text, items) => {
  expect(paste(field, text)).toEqual(items)
})
