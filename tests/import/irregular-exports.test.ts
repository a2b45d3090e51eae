/** Exports with parts that are empty, archived, added later, or in another language. */
import { describe, expect, test } from 'vitest'
import { mayHaveLists } from '../../client/import/file-names.ts'
import { textOf } from '../../client/import/file-text.ts'
import { asNewLists, shown } from './preview.ts'

const json = (value: unknown): string => JSON.stringify(value)

describe('records', () => {
  test('a text of Google Keep that has a reminder', () => {
    expect(asNewLists(json({ title: 'Trip', textContent: 'Tent\nRope', tasks: [{ id: 'a' }] }), 'a.json')).toEqual(['Trip: Tent | Rope'])
  })

  test('an empty list of Google Tasks is no task', () => {
    expect(shown(json({ kind: 'tasks#taskLists', items: [{ kind: 'tasks#tasks', id: 'a', title: 'My Tasks' }] }), 'a.json')).toBe('<JSON>')
  })

  test('the checklists of a card of Trello follow each other, and are left out with an archived card', () => {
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
    expect(asNewLists(json(board), 'a.json')).toEqual(['To do: Pack | Food 1 | Food 2 | Gear 1 | Gear 2'])
  })

  test('reminders that name their lists are several lists', () => {
    const reminders = [
      { title: 'Milk', list: 'Shop', completionDate: '2026-10-01T08:00:00Z' },
      { title: 'Post', list: 'Errands', completionDate: null },
    ]
    expect(asNewLists(json(reminders), 'a.json')).toEqual(['Shop: ✓Milk', 'Errands: Post'])
  })

  test('Telegram gives each line of each message, and nothing that the program says', () => {
    const messages = [
      { type: 'service', action: 'create_group', title: 'Flat', text: '' },
      { type: 'message', text: '- Milk\n- Eggs' },
    ]
    expect(asNewLists(json({ name: 'Flat', messages }), 'result.json')).toEqual(['Flat: Milk | Eggs'])
  })
})

describe('ticks are the same in a table, a table with lists, and JSON', () => {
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
  ])('%s: %s', (name, done, open) => {
    expect(shown(`Item;${name}\nTent;${done}\nRope;${open}\n`)).toBe('(Item) | ✓Tent | Rope')
    expect(shown(`Title;List;${name}\nTent;Trip;${done}\nRope;Trip;${open}\n`)).toBe('✓Tent | Rope')
    const tasks = [
      { title: 'Tent', [name]: done },
      { title: 'Rope', [name]: open },
    ]
    expect(shown(json(tasks), 'a.json')).toBe('✓Tent | Rope')
  })
})

test.each([
  ['beside circles, a cross means no', '품목,완료\n우유,O\n계란,X\n', '(품목) | ✓우유 | 계란'],
  ['the same in Japanese', '品名,購入済\n牛乳,○\n卵,×\n', '(品名) | ✓牛乳 | 卵'],
  ['elsewhere, a circle is an empty box', 'Item,Done\nTent,x\nRope,o\n', '(Item) | ✓Tent | Rope'],
  ['states without names above them', 'Tent,Done\nRope,Open\n', '✓Tent | Rope'],
  ['ticks without names above them', 'Tent,✓\nRope,\n', '✓Tent | Rope'],
  ['a sum below the ticks', 'Item,Done\nTent,x\nRope,x\nKite,\nSum,2\n', '(Item) | ✓Tent | ✓Rope | Kite | Sum'],
  ['states beside the ticks', 'Task,Status,Done\nTent,In progress,TRUE\nRope,To do,FALSE\n', '(Task) | ✓Tent | Rope'],
  ['who does it, before the task', 'Name,Task,Done\nKim,Tent,x\nRobin,Rope,\n', '(Task) | ✓Tent | Rope'],
  ['a description before the item', 'Description,Name\nthe big one,Tent\n', '(Name) | Tent'],
  ['most rows without their empty cells', 'Item,Done\nTent,x\nRope\nKite\nSail\n', '(Item) | ✓Tent | Rope | Kite | Sail'],
])('a table: %s', (_, text, wanted) => expect(shown(text)).toBe(wanted))

describe('calendars', () => {
  const calendar =
    'BEGIN:VCALENDAR\r\nBEGIN:VTODO\r\nSUMMARY:Käse\r\nEND:VTODO\r\nBEGIN:VTODO\r\nSUMMARY:Öl\r\nEND:VTODO\r\nEND:VCALENDAR\r\n'

  test('a line may be folded within a letter', () => {
    const bytes = [...new TextEncoder().encode(calendar)]
    const got = textOf(Uint8Array.from(bytes.toSpliced(calendar.indexOf('ä') + 1, 0, 13, 10, 32)), 'de')
    expect(got.ok && shown(got.text, 'a.ics')).toBe('Käse | Öl')
  })

  test('one that is cut off is refused', () => {
    expect(shown(calendar.slice(0, calendar.lastIndexOf('END:VTODO')), 'a.ics')).toBe('<iCalendar>')
  })
})

test('WhatsApp in Arabic, and a message that it could not export', () => {
  const sent = (words: string): string => `\u200f20\u200f/12\u200f/2026، 6:04 م - علي: ${words}\n`
  expect(shown(['حليب', 'null', 'بيض'].map(sent).join(''), 'chat.txt')).toBe('حليب | بيض')
})

test('the first page of Google Takeout is no list, in any language', () => {
  expect(['Takeout/Archiv_Übersicht.html', 'Takeout/Notizen/Reise.html'].map(mayHaveLists)).toEqual([false, true])
})

test.each([
  ['code and comments', '- a\n\n```sh\n# install\n- x\n```\n<!--\n- old\n-->\n- [x] b\n', 'a | (install) | (x) | ✓b'],
  ['boxes without a dash', '[x] a\n☐ b\n\n- c\n', '✓a | b | c'],
  ['plain lines beside a box', 'a\n[x] b\n', 'a | ✓b'],
  ['a list between two rules', '---\n- a\n---\n- b\n', 'a | b'],
  ['a list above a table', '- [x] a\n\n| Item | Done |\n|--|--|\n| c | x |\n', '✓a | (| Item | Done |) | (|--|--|) | (| c | x |)'],
])('Markdown: %s', (_, text, wanted) => expect(shown(text, 'a.md')).toBe(wanted))
