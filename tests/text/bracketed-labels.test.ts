/** Lines such as "[Dairy]", pasted and imported. */
import { expect, test } from 'vitest'
import { itemsOf } from '../../client/text/pasted.ts'
import { preview, show } from '../import/preview.ts'

const pasted = (text: string): string => itemsOf(text).map(show).join(' | ')

test.each([
  '[Dairy]\nMilk\n\n[Fruit & Veg]\n2 leeks\n',
  '[Dairy]\nMilk\n[Fruit & Veg]\n2 leeks',
  '[Dairy] \r\nMilk\r\n [ Fruit & Veg ]\u00a0\r\n2 leeks\r\n',
  '[Dairy]\n\nMilk\n\n[Fruit & Veg]\n\n2 leeks',
  '[Dairy]\n- Milk\n[Fruit & Veg]\n- 2 leeks',
  '[Dairy]\n[ ] Milk\n[Fruit & Veg]\n[ ] 2 leeks',
  '[Dairy]\n  Milk\n[Fruit & Veg]\n  2 leeks',
  '    [Dairy]\n    Milk\n    [Fruit & Veg]\n    2 leeks',
  '[Dairy:]\nMilk\nFruit & Veg:\n2 leeks',
])('bracketed labels above items start sections in %j', (text) => {
  const wanted = '§Dairy | Milk | §Fruit & Veg | 2 leeks'
  expect(pasted(text)).toBe(wanted)
  for (const file of ['', 'list.txt', 'list.md']) expect(preview(text, file), file).toBe(wanted)
})

test.each([
  ['[Dairy]\nMilk', '§Dairy | Milk'],
  ['Bread\n[Dairy]\nMilk', 'Bread | §Dairy | Milk'],
  ['[肉]\n鶏肉\n［野菜］\nねぎ', '§肉 | 鶏肉 | §野菜 | ねぎ'],
  ['[Dairy]\nMilk\n[to be continued]', '§Dairy | Milk | [to be continued]'],
])('the text %j is read as %j', (text, wanted) => {
  expect(pasted(text)).toBe(wanted)
  expect(preview(text, '')).toBe(wanted)
})

test.each([
  ['[Dairy]', '[Dairy]'],
  ['[Ann]\n[Ben]', '[Ann] | [Ben]'],
  ['Milk\n\n[ask Ben]\n\nFigs', 'Milk | [ask Ben] | Figs'],
  ['[Draft]\nDairy:\nMilk', '[Draft] | §Dairy | Milk'],
  ['[x]\nMilk\n[done]\nFigs\n[ ]\nTea', 'Milk | Figs | Tea'],
  ['[х]\nMilk\n[?]\nFigs\n[12]\nTea', '[х] | Milk | [?] | Figs | [12] | Tea'],
  ['[ ] [Dairy]\n[x] Milk', '[Dairy] | ✓Milk'],
  ['- [Dairy]\n- Milk', '[Dairy] | Milk'],
  ['Milk\n  [organic]\nFigs', 'Milk | [organic] | Figs'],
  ['[image: logo.png]\nMilk', '[image: logo.png] | Milk'],
  ['[Ann] and [Ben]\nMilk', '[Ann] and [Ben] | Milk'],
  ['["Rye", "Oats"]\nMilk', '["Rye", "Oats"] | Milk'],
])('brackets start no section in %j', (text, wanted) => {
  expect(pasted(text)).toBe(wanted)
})
