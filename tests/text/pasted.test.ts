import { describe, expect, test } from 'vitest'
import { itemsOf } from '../../client/text/pasted.ts'

/** Parses the lines as one paste. Returns the item texts, with "✓" before done ones. */
const read = (...lines: readonly string[]) =>
  itemsOf(lines.join('\n')).map(({ text, done }) => (done ? `✓${text}` : text))

describe('parsing a pasted list', () => {
  test('strips mixed bullets, numbers and checkboxes from a paste, but keeps temperatures, amounts and dates', () => {
    const list = `
- Bananas
* Apples
• Milk
– Oats
‣ Figs
◦ Nuts
▪ Rye
1. Rice
2) Beans
[ ] Eggs
[x] Salt
- [x] Pepper
- [X] Cumin
* [ ] Dill
3. [x] Mint
☐ Soap
☑ Towels
✓ Foil
✔️ Bags
✅ Cups
⬜️ Forks
\u00a0\u00a0- \u00a0Knives
\t•\tPlates
-5 °C sleeping bag
1.5 l juice
3.14 pies
10. November party
- 20 %`
    expect(read(list).join(' ')).toBe(
      'Bananas Apples Milk Oats Figs Nuts Rye Rice Beans Eggs ✓Salt ✓Pepper ✓Cumin Dill ✓Mint Soap ✓Towels ✓Foil ✓Bags ✓Cups Forks ' +
        'Knives Plates -5 °C sleeping bag 1.5 l juice 3.14 pies 10. November party - 20 %',
    )
  })

  test.each([
    ['numbers', ['1. Rice', '2. Beans', '10. Milk'], ['Rice', 'Beans', '10. Milk']],
    ['numbers from ten on', ['9. Rice', '10. Beans', '11. Milk'], ['Rice', 'Beans', 'Milk']],
    ['a repeated "1.", as in Markdown', ['1. Rice', '1. Beans'], ['Rice', 'Beans']],
    ['numbers in brackets', ['(1) Rice', '(2) Beans'], ['Rice', 'Beans']],
    ['numbers without a following space', ['1.Rice', '2.Beans'], ['Rice', 'Beans']],
    ['full-width digits', ['１．牛乳', '２．卵'], ['牛乳', '卵']],
    ['Arabic digits', ['١. حليب', '٢. بيض'], ['حليب', 'بيض']],
    ['digits in circles', ['① 牛乳', '② 卵'], ['牛乳', '卵']],
    ['keycap emoji', ['1️⃣ Rice', '2️⃣ Beans'], ['Rice', 'Beans']],
    ['letters', ['a) Rice', 'b) Beans'], ['Rice', 'Beans']],
    ['letters of another script', ['а) Рис', 'б) Фасоль'], ['Рис', 'Фасоль']],
    ['a nested list', ['1) Milk', '   a) oat', '   b) soy', '2) Eggs'], ['Milk', 'oat', 'soy', 'Eggs']],
    ['bidi marks before the numbers', ['\u200e1. Rice', '\u200f2. Beans'], ['Rice', 'Beans']],
    ['horizontal rules', ['- Rice', '---', '* * *', '- Beans'], ['Rice', 'Beans']],
    ['Roman numbers', ['i. Rice', 'ii. Beans', 'iii. Milk', 'iv. Salt'], ['Rice', 'Beans', 'Milk', 'Salt']],
    ['Word bullets', ['·\tRice', 'o\tBeans', '§\tMilk', '\uf0b7\tSalt'], ['Rice', 'Beans', 'Milk', 'Salt']],
    ['dashes without a following space', ['-Rice', '-Beans', '-5 °C bag'], ['Rice', 'Beans', '-5 °C bag']],
    ['dashes before amounts', ['- 2 eggs', '- 500 g flour'], ['2 eggs', '500 g flour']],
    ['crosses beside ticks', ['✅ Rice', '❌ Beans'], ['✓Rice', 'Beans']],
    ['escaped brackets', ['\\[ \\] Rice', '\\[x\\] Beans'], ['Rice', '✓Beans']],
    ['email quoting', ['> - Rice', '> - Beans', '>', '> - [x] Milk'], ['Rice', 'Beans', '✓Milk']],
    ['markers without text', ['- Rice', '-', '•', '☐ ', '- Beans'], ['Rice', 'Beans']],
    [
      'symbols and emoji as bullets',
      ['⦁ Rice', '⦁ Beans', '🔹 Milk', '🔹Salt', '👉 2 eggs', '👉 Tea'],
      ['Rice', 'Beans', 'Milk', 'Salt', '2 eggs', 'Tea'],
    ],
    ['Outlook bullets', ['o\u00a0\u00a0 Rice', '§  Beans'], ['Rice', 'Beans']],
    ['keycap emoji as bullets', ['*️⃣ Rice', '*️⃣ Beans'], ['Rice', 'Beans']],
    ['tree diagram branches', ['├── Rice', '│   └── brown', '└── Beans'], ['Rice', 'brown', 'Beans']],
    [
      'various tick characters in brackets',
      ['[✔️] Rice', '[✅] Beans', '[*] Milk', '[ ] Salt'],
      ['✓Rice', '✓Beans', '✓Milk', 'Salt'],
    ],
    ['trailing ticks', ['Rice ✅', 'Beans', '- Milk ✔️', 'Salt☑'], ['✓Rice', 'Beans', '✓Milk', '✓Salt']],
    ['strikethrough', ['- ~~Rice~~', '- Beans', '~Milk~'], ['✓Rice', 'Beans', '✓Milk']],
    ['headings', ['# Food', '## Dry', '- Rice', '- Beans'], ['Food', 'Dry', 'Rice', 'Beans']],
    ['Chinese numbers', ['九、米', '十、豆', '十一、奶'], ['米', '豆', '奶']],
    ['Korean syllables', ['가. 쌀', '나. 콩'], ['쌀', '콩']],
    ['Arabic letters', ['أ) أرز', 'ب) فول', 'ج) حليب'], ['أرز', 'فول', 'حليب']],
    ['nested numbering', ['1. Milk', '1.1. oat', '1.2 soy', '2. Eggs'], ['Milk', 'oat', 'soy', 'Eggs']],
    [
      'copied chat messages',
      ['[12/12, 18:04] Ana: Rice', '[12/12, 18:05] Ben: - Beans', '- Milk'],
      ['Rice', 'Beans', 'Milk'],
    ],
    [
      'a WhatsApp export from Android',
      [
        '12/20/26, 6:03 PM - Messages and calls are end-to-end encrypted. Only people in this chat can read them.',
        '12/20/26, 6:04 PM - Robin: Rice',
        'Beans: two cans',
        '12/20/26, 6:05 PM - Kim: <Media omitted>',
        '12/20/26, 6:09\u202fPM - Kim: Milk',
      ],
      ['Rice', 'Beans: two cans', 'Milk'],
    ],
    [
      'a WhatsApp export from an iPhone',
      [
        '[20.12.26, 18:03:00] Robin: \u200eNachrichten sind verschlüsselt.',
        '[20.12.26, 18:04:11] Robin: Reis',
        '\u200e[20.12.26, 18:05:00] Kim: \u200eBild weggelassen',
        '[20.12.26, 18:06:00] Kim: Bohnen',
      ],
      ['Reis', 'Bohnen'],
    ],
    [
      'edited chat messages and attachments',
      [
        '20/12/2026, 18:04 - Robin: Rice <This message was edited>',
        '20/12/2026, 18:05 - Kim: IMG-20261220-WA0001.jpg (file attached)',
        '20/12/2026, 18:06 - Kim: Beans (two)',
      ],
      ['Rice', 'Beans (two)'],
    ],
    [
      'Telegram messages below their senders',
      ['Robin, [20.12.26 18:04]', 'Rice', '', 'Kim, [20.12.26 18:05]', 'Beans'],
      ['Rice', 'Beans'],
    ],
    ['tab-separated chat messages', ['18:04\tRobin\tRice', '18:05\tKim\tBeans'], ['Rice', 'Beans']],
    [
      'an exported chat with a single message',
      [
        '12/20/26, 18:03 - Messages and calls are end-to-end encrypted. Only people in this chat can read them.',
        '12/20/26, 18:03 - Robin created the group',
        '12/20/26, 18:04 - Robin: Rice',
        'Beans',
      ],
      ['Rice', 'Beans'],
    ],
    [
      'chat times written as "18 h 04"',
      ['2026-12-20 18 h 04 - Ana: Riz', '2026-12-20 18 h 05 - Ben: Lait'],
      ['Riz', 'Lait'],
    ],
    [
      'an exported chat with a line for each day, and a list in one message',
      [
        '[LINE] Chat history with Kim',
        'Saved on: 2026/12/20 18:10',
        '',
        'Sun, 12/20/2026',
        '6:04PM\tRobin\t"Rice',
        'Beans"',
        '6:05PM\tRobin\t[Photo]',
        '6:05PM\t\tKim joined the group',
        '',
        '2026.12.21 Monday',
        '18:06\tKim\tMilk',
      ],
      ['Rice', 'Beans', 'Milk'],
    ],
    [
      'a KakaoTalk export from a computer',
      [
        'Kim 님과 카카오톡 대화',
        '저장한 날짜 : 2026-12-20 18:10:00',
        '',
        '--------------- 2026년 12월 20일 일요일 ---------------',
        '[Kim] [오후 6:04] 쌀',
        '콩',
      ],
      ['쌀', '콩'],
    ],
    [
      'a KakaoTalk export from a phone',
      [
        'Kim 님과 카카오톡 대화',
        '저장한 날짜 : 2026년 12월 20일 오후 6:10',
        '',
        '2026년 12월 20일 일요일',
        '2026년 12월 20일 오후 6:04, Kim : 쌀',
        '2026년 12월 20일 오후 6:05, 지수 : 콩',
      ],
      ['쌀', '콩'],
    ],
    ['multi-line cells', ['"Rice', 'or ""wild"" rice"\t2', 'Beans\t1'], ['Rice or "wild" rice 2', 'Beans 1']],
    ['one cell that is a list', ['"Rice', 'Beans', 'Milk"', ''], ['Rice', 'Beans', 'Milk']],
  ])('extracts the items from a paste with %s', (_, lines, items) => {
    expect(read(...lines)).toEqual(items)
  })

  test.each([
    [['- 5 °C bag', '- 10 °C bag']],
    [['-5 °C', '-10 °C']],
    [['24. December: Ana', '25. December: Ben']],
    [['3. Oktober Wandern', '4. Oktober Ausruhen']],
    [['2. května výlet', '3. května domů']],
    [['1.5 l juice', '2.5 l milk']],
    [['3.50 € bread', '+49 170 1234', '12:30 lunch', '2 eggs', '3 apples']],
    [['*Milk*', '*Eggs*']],
    [['[x](https://example.org) Milk', '❌ Eggs']],
    [['🍎 Apples', '★ Milk', 'A-Team film', 'c. 20 cups']],
    [['e.g. Milk', 'z.B. Eier']],
    [['🍎 Apples', '🥛 Milk', '🍎 Apple sauce']],
    [['24.12. Ana', '25.12. Ben']],
    [['1.1 l juice', '1.2 l milk']],
    [['"Milk"', '"Eggs" of the good ones']],
    [['TRUE love', 'FALSE friends']],
    [['#1 Milk', '~5 eggs~ish', 'a✓b']],
    [['[12:30] Lunch', '[18:00] Dinner']],
    [['24.12.26, 18:00 - Goose', '25.12.26, 12:00 - Lunch: soup']],
    [['20.12.2026', 'Saved on 3 shelves: jam 2026', '18:04 train']],
    [['Dentist 10:30', 'Hairdresser 12:00']],
  ])('leaves pasted lines unchanged when they only resemble a list: %j', (lines) => {
    expect(read(...lines)).toEqual(lines)
  })

  test.each([
    ['- Milk', 'Milk'],
    ['• Milk', 'Milk'],
    ['☐ Milk', 'Milk'],
    ['[x] Milk', '✓Milk'],
    ['-\tMilk', 'Milk'],
    ['-5 °C sleeping bag', '-5 °C sleeping bag'],
    ['- 5 °C sleeping bag', '- 5 °C sleeping bag'],
    ['- 20 %', '- 20 %'],
    ['2) ', '2)'],
    ['1. Advent', '1. Advent'],
    ['2) Beans', '2) Beans'],
    ['a) Beans', 'a) Beans'],
    ['-Milk', '-Milk'],
    ['> 3 eggs', '> 3 eggs'],
    ['+ Milk', '+ Milk'],
    ['☐', '☐'],
    ['-', '-'],
    ['Milk ✅', 'Milk ✅'],
    ['#Milk', '#Milk'],
    ['★ Milk', '★ Milk'],
    ['[ ] Milk ✅', 'Milk ✅'],
  ])('strips a marker from a single pasted line only if it is unambiguous: %j', (line, item) => {
    expect(read(line)).toEqual([item])
  })
})
