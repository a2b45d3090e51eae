import { expect, test } from 'vitest'
import { pastedInto } from '../../client/ui/browser/paste.ts'

/** In "Buy |for Ana" the bar is the caret. Each item is one line. */
const paste = (field: string, text: string) => {
  const [before = '', after = ''] = field.split('|')
  const pasted = pastedInto({ before, after }, text)
  return 'words' in pasted ? pasted.words : pasted.items.map(({ text, done }) => (done ? `✓${text}` : text))
}

test.each([
  ['a cell between words', 'Buy |for Ana', 'fresh bread \r\n', 'fresh bread '],
  ['a cell without a space', 'Buy |for Ana', 'bread\r\n', 'bread '],
  ['a cell before a comma', 'Buy |, now', '\tbread\t', 'bread'],
  ['a cell at the end', 'Buy |', 'bread\t\r\n', 'bread'],
  ['a word with its space, to write on', '|', 'Buy ', 'Buy '],
  ['a word after a word', 'Buy|', ' bread', ' bread'],
  ['a dash within words', 'Rice |', '- basmati', '- basmati'],
  ['a marked line in an empty field', '|', '• Milk', 'Milk'],
  ['what nobody sees', 'Buy |', '\u200b\n\u2060', ''],
  ['a temperature', '|', '-5 °C sleeping bag', '-5 °C sleeping bag'],
])('words go to the caret: %s', (_, field, text, words) => {
  expect(paste(field, text)).toBe(words)
})

test.each([
  ['a slide', '|', 'Tea\vCoffee\vSugar', ['Tea', 'Coffee', 'Sugar']],
  ['a ticked line in an empty field', '|', '[x] Salt', ['✓Salt']],
  ['lines between words', 'Buy |for Ana', '- [x] bread\n- [x] milk\n- rye ', ['Buy bread', '✓milk', 'rye for Ana']],
  ['whole lines between words', 'Tent|Stove', '\nRope\nKite\n', ['Tent', 'Rope', 'Kite', 'Stove']],
  ['lines after a word', 'Sugar|', ' brown\nMilk', ['Sugar brown', 'Milk']],
  ['lines that nobody sees', '|', 'Milk\n\u200b\n\u200e\n\u2060\nEggs', ['Milk', 'Eggs']],
])('a list becomes items: %s', (_, field, text, items) => {
  expect(paste(field, text)).toEqual(items)
})
