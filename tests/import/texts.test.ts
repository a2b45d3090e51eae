/** Tests importing plain text and Markdown from apps, chats and users. */
import { describe, expect, test } from 'vitest'
import { asNewLists, preview } from './preview.ts'

describe('text and Markdown import', () => {
  test('reads the checkbox variants of Workflowy and Obsidian', () => {
    expect(preview('- Home\n  - [COMPLETE] Milk\n  - Eggs\n', 'a.txt')).toBe('Home | ✓Milk | Eggs')
    expect(preview('- [x] Milk\n- [/] Eggs\n- [>] Oats\n- [-] Rye\n', 'a.md')).toBe('✓Milk | Eggs | Oats | Rye')
  })

  test('strips links, bold, italics and code from Markdown items, but keeps literal asterisks and underscores', () => {
    const text =
      '- [ ] long **one**\n- [Kite](Kite%201f2e.md)\n- see [shop](https://a.example/b)\n- [[Line|the line]]\n- _two_ `nails`\n'
    expect(preview(text, 'a.md')).toBe('long one | Kite | see shop (https://a.example/b) | the line | two nails')
    expect(preview('- 2 * 3 * 4\n- snake_case_name\n- \\*bare\\* \\[x\\](y)\n', 'a.md')).toBe(
      '2 * 3 * 4 | snake_case_name | *bare* [x](y)',
    )
  })

  describe.each(['-', '*', '+'])('with the bullet %s', (bullet) => {
    test.each([
      ['alone under its heading', 'a.md', '## Fruit\n• Pears\n\n## Dairy\n@'],
      ['alone between prose', 'a.md', 'We need this.\n\n@\n\nThank you.'],
      ['alone in its file', 'a.md', '@'],
      ['alone below a table', 'a.txt', '| Item | Done |\n|---|---|\n| Kite | x |\n\nAlso this.\n\n@'],
      ['alone below a table in Word', 'a.docx', '| Item | Done |\n|---|---|\n| Kite | x |\n\nAlso this.\n\n@'],
      ['alone under a pasted Markdown heading', '', '## Dairy\n@'],
    ])('an entry that begins with a number loses its bullet when it is %s', (_, file, text) => {
      for (const entry of ['12 eggs', '**12 eggs**']) {
        expect(preview(text.replace('@', `${bullet} ${entry}`), file).split(' | ')).toContain('12 eggs')
      }
    })
  })

  test.each([
    ['- 2% milk', '2% milk'],
    ['- 10:30', '10:30'],
    ['+ Milk', 'Milk'],
    ['1. Milk', 'Milk'],
    ['10. November party', '10. November party'],
    ['-5 °C', '(-5 °C)'],
    ['- -5 °C', '-5 °C'],
    ['- 5 °C bag', '- 5 °C bag'],
    ['- 20 %', '- 20 %'],
    ['+ 49 170 1234', '+ 49 170 1234'],
  ])('the only line of a Markdown section, %j, is read as %j', (line, text) => {
    expect(preview(`## Fruit\n- Pears\n\n## Other\n${line}\n`, 'a.md').split(' | ').at(-1)).toBe(text)
  })

  test('reads setext headings, strikethrough, inline HTML and tables in Markdown', () => {
    expect(asNewLists('Trip\n====\n\n* Kite\n\nFood\n----\n* Rye\n', 'a.md')).toEqual(['Trip: Kite | §Food | Rye'])
    expect(preview('- [ ] ~~Kite~~\n- <u>Oats</u> &amp; rye<br>two\n', 'a.md')).toBe('Kite | Oats & rye\ntwo')
    expect(preview('# Trip\n\n| Item | Done |\n|------|:----:|\n| Kite | x |\n| Rope | |\n', 'a.md')).toBe(
      '(Trip) | (Item) | ✓Kite | Rope',
    )
  })

  test('skips deleted messages in an exported chat', () => {
    const chat = ['Robin: Rye', 'Kim: Diese Nachricht wurde gelöscht', 'Kim: Oats'].map(
      (line, at) => `20.12.26, 18:0${at} - ${line}\r\n`,
    )
    expect(preview(chat.join(''), 'WhatsApp Chat.txt')).toBe('Rye | Oats')
  })

  test('reads a tab-separated chat as messages, unless it is a .csv file', () => {
    const chat = '18:04\tRobin\tRye\n18:05\tKim\t"Oats\nMilk"\n'
    expect(preview(chat, '')).toBe('Rye | Oats | Milk')
    expect(
      preview(
        `[LINE] Chat history with Kim\nSaved on: 2026/12/20 18:10\n\n2026.12.20 Sunday\n${chat}`,
        '[LINE]Kim.txt',
      ),
    ).toBe('Rye | Oats | Milk')
    expect(preview('18:04\tRobin\tRye\n18:05\tKim\tOats\n', 'times.csv')).toBe('Robin | Kim')
  })

  test('reads CSV or JSON that is wrapped in a Markdown code fence', () => {
    expect(preview('```csv\nItem,Done\nKite,x\nSail,\n```\n', '')).toBe('(Item) | ✓Kite | Sail')
    expect(preview('```json\n["Kite", "Sail"]\n```', '')).toBe('Kite | Sail')
  })

  test('detects a table by its header, whatever the file name', () => {
    const wanted = '(Artikel) | ✓2 Milch | 6 Eier'
    expect(preview('Artikel;Menge;Erledigt\r\nMilch;2;x\r\nEier;6;\r\n', 'Liste.txt')).toBe(wanted)
    expect(preview('Artikel,Menge,Erledigt\nMilch,2,x\nEier,6,\n', '')).toBe(wanted)
    expect(preview('Bread, what else\nMilk, two\nEggs, done\n', 'a.txt')).toBe(
      'Bread, what else | Milk, two | Eggs, done',
    )
  })
})
