import { describe, expect, test } from 'vitest'
import { parseHeading } from '../../client/text/heading.ts'
import { itemsOf } from '../../client/text/pasted.ts'
import { pastedInto } from '../../client/ui/browser/paste.ts'
import { show } from '../import/preview.ts'

describe('a typed heading', () => {
  test.each([
    ['Dairy:', 'Dairy'],
    ['# Dairy', 'Dairy'],
    ['## Dairy: ', 'Dairy'],
    ['\u200bDairy:\u200f ', 'Dairy'],
    ['**Dairy:**', 'Dairy'],
    ['Frais\u202f:', 'Frais'],
    ['肉：', '肉'],
    ['＃　乳製品', '乳製品'],
    ['الألبان:', 'الألبان'],
    ['Aisle 12:', 'Aisle 12'],
    ['Fruit (organic):', 'Fruit (organic)'],
    ['# 5', '5'],
  ])('%j is the heading %j', (line, text) => {
    expect(parseHeading(line)).toBe(text)
  })

  test.each([
    'Dairy',
    '#1 pencil',
    '#hashtag',
    '#',
    ':',
    '# :',
    '12:',
    'Note: soy',
    'std::',
    'https:',
    'see http:',
    'D:',
    '):',
    'thanks (:',
    'Ask Kim whether we still need any of these:',
    '[ ] Dairy:',
    '☑ Dairy:',
    '- Dairy:',
    '# [x] Dairy',
    'Milk\nDairy:',
  ])('%j is not a heading', (line) => {
    expect(parseHeading(line)).toBeNull()
  })
})

describe('a pasted heading', () => {
  const EMPTY = { before: '', after: '' }

  test('starts a section, unless it has a list marker', () => {
    expect(itemsOf('Bags\nDairy:\n- Milk\n- Note:\n\n# Fruit\n☑ Figs').map(show)).toEqual([
      'Bags',
      '§Dairy',
      'Milk',
      'Note:',
      '§Fruit',
      '✓Figs',
    ])
  })

  test('keeps its colon when it is pasted alone, so that Enter adds a heading', () => {
    expect(pastedInto(EMPTY, 'Dairy:\n')).toEqual({ text: 'Dairy:' })
  })

  test('stays an item when it is pasted alone with a checkbox', () => {
    expect(pastedInto(EMPTY, '[ ] Note:')).toEqual({ items: [{ text: 'Note:', done: false }] })
  })

  test('is not joined to the text around the caret', () => {
    const pasted = pastedInto({ before: 'Bags', after: 'Figs' }, 'Dairy:\nMilk\nFruit:')
    expect('items' in pasted && pasted.items.map(show)).toEqual(['Bags', '§Dairy', 'Milk', '§Fruit', 'Figs'])
  })
})
