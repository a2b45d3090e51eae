/** Tests importing exports with empty, archived, extra or non-English parts. */
import { describe, expect, test } from 'vitest'
import { mayHaveLists } from '../../client/import/file-names.ts'
import { decodeFile } from '../../client/import/file-text.ts'
import { asNewLists, preview } from './preview.ts'

const json = (value: unknown): string => JSON.stringify(value)

describe('irregular JSON exports', () => {
  test('imports the text of a Google Keep note that also has a reminder', () => {
    expect(asNewLists(json({ title: 'Trip', textContent: 'Tent\nRope', tasks: [{ id: 'a' }] }), 'a.json')).toEqual([
      'Trip: Tent | Rope',
    ])
  })

  test('does not import an empty Google Tasks list as a task', () => {
    expect(
      preview(
        json({ kind: 'tasks#taskLists', items: [{ kind: 'tasks#tasks', id: 'a', title: 'My Tasks' }] }),
        'a.json',
      ),
    ).toBe('<JSON>')
  })

  test('imports a Trello card’s checklists one after another, and skips those of archived cards', () => {
    const checklist = (idCard: string, pos: number, name: string) => ({
      idCard,
      pos,
      checkItems: [2, 1].map((at) => ({ name: `${name} ${at}`, pos: at, state: 'incomplete' })),
    })
    const board = {
      lists: [{ id: 'l', name: 'To do' }],
      cards: [
        { id: 'a', name: 'Pack', idList: 'l' },
        { id: 'b', name: 'Old', idList: 'l', closed: true },
      ],
      checklists: [checklist('a', 2, 'Gear'), checklist('a', 1, 'Food'), checklist('b', 1, 'Gone')],
    }
    expect(asNewLists(json(board), 'a.json')).toEqual(['a: §To do | Pack | Food 1 | Food 2 | Gear 1 | Gear 2'])
  })

  test('groups JSON reminders into lists by their list name', () => {
    const reminders = [
      { title: 'Milk', list: 'Shop', completionDate: '2026-10-01T08:00:00Z' },
      { title: 'Post', list: 'Errands', completionDate: null },
    ]
    expect(asNewLists(json(reminders), 'a.json')).toEqual(['Shop: ✓Milk', 'Errands: Post'])
  })

  test('imports each line of each Telegram message, and skips service messages', () => {
    const messages = [
      { type: 'service', action: 'create_group', title: 'Flat', text: '' },
      { type: 'message', text: '- Milk\n- Eggs' },
    ]
    expect(asNewLists(json({ name: 'Flat', messages }), 'result.json')).toEqual(['Flat: Milk | Eggs'])
  })
})

describe('done columns in plain tables, tables with lists, and JSON', () => {
  test.each([
    ['Done', 'x', ''],
    ['Done', 'ok', ''],
    ['Done (x)', '√', ''],
    ['is_done', '1', '0'],
    ['✓', '☒', '☐'],
    ['Check', 'TRUE', 'FALSE'],
    ['Erledigt', 'J', 'N'],
    ['Klar', 'SANT', 'FALSKT'],
    ['Status', 'Bought', 'Needed'],
    ['Status', 'gekauft', 'offen'],
    ['Status', '✅ Done', '🔴 Not started'],
    ['État', 'Terminée', 'Non commencée'],
    ['Состояние', 'Завершена', 'Не началась'],
    ['進捗状況', '完了', '未開始'],
    ['Completed on', '2026/12/20', ''],
    ['Completed', 'Dec 20, 2026 at 10:00', ''],
    ['Completed', '20-Dec-26', 'None'],
  ])('a column or field named %s marks an item as done with the value %s', (name, done, open) => {
    expect(preview(`Item;${name}\nTent;${done}\nRope;${open}\n`)).toBe('(Item) | ✓Tent | Rope')
    expect(preview(`Title;List;${name}\nTent;Trip;${done}\nRope;Trip;${open}\n`)).toBe('✓Tent | Rope')
    const tasks = [
      { title: 'Tent', [name]: done },
      { title: 'Rope', [name]: open },
    ]
    expect(preview(json(tasks), 'a.json')).toBe('✓Tent | Rope')
  })
})

test.each([
  ['in Korean, a circle means done and a cross open', '품목,완료\n우유,O\n계란,X\n', '(품목) | ✓우유 | 계란'],
  ['in Japanese, a circle means done and a cross open', '品名,購入済\n牛乳,○\n卵,×\n', '(品名) | ✓牛乳 | 卵'],
  ['in English, a circle means open', 'Item,Done\nTent,x\nRope,o\n', '(Item) | ✓Tent | Rope'],
  ['reads done states without a header', 'Tent,Done\nRope,Open\n', '✓Tent | Rope'],
  ['reads ticks without a header', 'Tent,✓\nRope,\n', '✓Tent | Rope'],
  [
    'tolerates a total in the done column',
    'Item,Done\nTent,x\nRope,x\nKite,\nSum,2\n',
    '(Item) | ✓Tent | ✓Rope | Kite | (Sum)',
  ],
  [
    'uses the checkbox column beside a status column',
    'Task,Status,Done\nTent,In progress,TRUE\nRope,To do,FALSE\n',
    '(Task) | ✓Tent | Rope',
  ],
  ['prefers a Task column to a Name column', 'Name,Task,Done\nKim,Tent,x\nRobin,Rope,\n', '(Task) | ✓Tent | Rope'],
  ['prefers a Name column to a Description column', 'Description,Name\nthe big one,Tent\n', '(Name) | Tent'],
  [
    'accepts rows that omit their empty cells',
    'Item,Done\nTent,x\nRope\nKite\nSail\n',
    '(Item) | ✓Tent | Rope | Kite | Sail',
  ],
])('table import: %s', (_, text, wanted) => expect(preview(text)).toBe(wanted))

describe('irregular iCalendar files', () => {
  const calendar =
    'BEGIN:VCALENDAR\r\nBEGIN:VTODO\r\nSUMMARY:Käse\r\nEND:VTODO\r\nBEGIN:VTODO\r\nSUMMARY:Öl\r\nEND:VTODO\r\nEND:VCALENDAR\r\n'

  test('decodes an iCalendar line that is folded inside a multi-byte character', async () => {
    const bytes = [...new TextEncoder().encode(calendar)]
    const decoded = await decodeFile(Uint8Array.from(bytes.toSpliced(calendar.indexOf('ä') + 1, 0, 13, 10, 32)), {
      languages: ['de'],
    })
    expect(decoded.ok && preview(decoded.text, 'a.ics')).toBe('Käse | Öl')
  })

  test('rejects a truncated iCalendar file', () => {
    expect(preview(calendar.slice(0, calendar.lastIndexOf('END:VTODO')), 'a.ics')).toBe('<iCalendar>')
  })
})

test('imports an Arabic WhatsApp export, skipping a "null" placeholder message', () => {
  const sent = (message: string): string => `\u200f20\u200f/12\u200f/2026، 6:04 م - علي: ${message}\n`
  expect(preview(['حليب', 'null', 'بيض'].map(sent).join(''), 'chat.txt')).toBe('حليب | بيض')
})

test('skips the Google Takeout index page when its name is localized', () => {
  expect(['Takeout/Archiv_Übersicht.html', 'Takeout/Notizen/Reise.html'].map(mayHaveLists)).toEqual([false, true])
})

test.each([
  ['code and comments', '- a\n\n```sh\n# install\n- x\n```\n<!--\n- old\n-->\n- [x] b\n', 'a | (install) | (x) | ✓b'],
  ['boxes without a dash', '[x] a\n☐ b\n\n- c\n', '✓a | b | c'],
  ['plain lines beside a box', 'a\n[x] b\n', 'a | ✓b'],
  ['a list between two rules', '---\n- a\n---\n- b\n', 'a | b'],
  ['a list above a table', '- [x] a\n\n| Item | Done |\n|--|--|\n| c | x |\n', '✓a | (Item) | ✓c'],
])('Markdown import handles %s', (_, text, wanted) => expect(preview(text, 'a.md')).toBe(wanted))
