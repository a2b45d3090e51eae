/** Lists with Markdown's bold marks, as chat assistants write them. */
import { expect, test } from 'vitest'
import { contentOf, listsIn } from '../../client/import/parse.ts'
import { asJson, asMarkdown } from '../../client/text/export-formats.ts'
import { asMessage } from '../../client/text/message.ts'
import { itemsOf } from '../../client/text/pasted.ts'
import { asText, asTexts } from '../../client/text/saved-copy.ts'
import { linesOf } from '../../client/ui/browser/copy-selection.ts'
import type { NewItem } from '../../client/view.ts'
import { itemTextsIn } from '../../library/list/text.ts'

const textsIn = (pasted: string): readonly string[] => itemsOf(pasted).map(({ text }) => text)

test.each([
  ['in bullets', '* **Lemons** – 3\n* **Eggs:** 12\n  * **Salt**/**Pepper**, **2**kg'],
  ['in plain lines', '**Lemons**\n**Eggs**'],
  ['after numbers', '1. **Lemons**: 3\n2.**Eggs**\n3)**Rice**'],
  ['around numbers', '**1. Lemons**\n**2.** Eggs'],
  ['after checkboxes', '- [ ] **Lemons**\n- [x] **Eggs**\n☐ **Rice**'],
  ['in labels above box symbols', '**Fruit:**\n☐ **Lemons**\n\n**Dairy:**\n☑ Milk'],
  ['around ticks', '- **Lemons ✓**\n- ~~**Eggs**~~\n- **~~Rice~~**'],
  ['in headings', '# **Shop** list\n\n## 🥦 **Produce**\n- Kale\n\n***\n\n## **Dairy** (cold)\n- Milk'],
  ['in labels', '**Produce:**\n- Kale\n\n🥛 **Dairy:**\n- Milk\n\n***Frozen***:\n- Peas'],
  ['in the title', '**Weekend shop**\n- [ ] Kale\n- [ ] Milk'],
  ['beside brackets and emoji', '- Kale (**organic**)\n- 🍋**Lemons**\n- (optional)**Rum**\n- “**Oats**”'],
  ['in text without spaces', '- 新鮮な**牛乳**を買う\n- **鸡蛋：**12个\n- **우유**를\n- و**حليب**'],
  ['with italics', '- ***Lemons***\n- **Very *ripe* figs**'],
  ['around an address', '- **https://a.example/**\n- Figs'],
  ['with CRLF and a final line break', '* **Lemons**\r\n* **Eggs**\r\n'],
  ['in a code fence', '```markdown\n- **Lemons**\n- **Eggs**\n```'],
  ['in a table', '| **Item** | **Amount** |\n|---|---|\n| **Lemons** | 3 |\n| **Eggs** | 12 |'],
])('a list with bold %s is pasted and imported like the text without it', (_, bold) => {
  const plain = bold.replaceAll(/^(\*{3})$|\*{2,3}/gm, '$1')
  expect(itemsOf(bold)).toEqual(itemsOf(plain))
  for (const file of ['', 'a.txt', 'a.md']) expect(listsIn(file, bold), file).toEqual(listsIn(file, plain))
})

test.each(['**Lemons** – 3', '\n**Lemons** – 3\r\n\u200b\n'])(
  'the single pasted line %j keeps its bold marks',
  (line) => {
    expect(textsIn(line)).toEqual(['**Lemons** – 3'])
  },
)

test.each([
  '2**3**4',
  '(a+b)**2 + (c+d)**-2',
  '2 ** 3 ** 4',
  '**/dist/**',
  'src/**/a/**/*.ts',
  'src/**,lib/**',
  'f(**a, **b) g(**c)',
  'Type `**x**`',
  'Card ****1234****',
  'Edit __init__.py',
])('%j stays literal in a pasted or imported list', (text) => {
  const list = `- Milk\n- ${text}`
  expect(textsIn(list)).toEqual(['Milk', text])
  expect(contentOf('', list)).toMatchObject({ lines: [{ text: 'Milk' }, { text }] })
})

test('K66g: `add` removes bold marks from a checklist, but not from plain lines', () => {
  expect(itemTextsIn('add', ['**Fruit:**\n* **Lemons** – 3\n* **Figs**\n'])).toEqual(['Lemons – 3', 'Figs'])
  const lines = ['**Lemons** – 3', '**Figs**', '-5 **degrees**']
  expect(itemTextsIn('add', [lines.join('\n')])).toEqual(lines)
})

const HEADING: NewItem = { text: 'Very **big**', done: false, heading: true }
const ITEM: NewItem = { text: '**Lemons** – 3', done: false }

test.each([
  ['items', [ITEM, { text: 'a **b**\nc **d**', done: false }]],
  ['a section', [HEADING, ITEM]],
  ['only headings', [HEADING, HEADING]],
])('literal bold marks survive when a list of %s is saved or copied, and read again', (_, items) => {
  const list = { name: 'My **list**', items }
  for (const text of [asText(list.name, items), linesOf(items)]) {
    expect(itemsOf(text)).toEqual(items)
    expect(listsIn('', text)).toMatchObject([{ items }])
  }
  expect(listsIn('a.txt', asTexts([list, list]))).toEqual([list, list])
  expect(listsIn('a.md', asMarkdown(list.name, items))).toMatchObject([list])
  expect(listsIn('a.json', asJson(list.name, items))).toMatchObject([list])
})

test('literal bold marks survive when a list is copied as a message, and read again', () => {
  const items = [{ ...ITEM, done: true }, HEADING, ITEM]
  expect(itemsOf(asMessage('', items))).toEqual(items)
  expect(listsIn('', asMessage('My **list**', items))).toEqual([{ name: 'My **list**', items }])
})

test('a Markdown document keeps a power and a glob, but loses bold marks inside a word', () => {
  const [list] = listsIn('a.md', '- 2**3**4\n- **/dist/**\n- un**salt**ed')
  expect(list!.items.map(({ text }) => text)).toEqual(['2**3**4', '**/dist/**', 'unsalted'])
})
