/** What other list programs export. The samples have the fields that these programs write. */
import { describe, expect, test } from 'vitest'
import { asNewLists, shown } from './preview.ts'

const json = (value: unknown): string => JSON.stringify(value, null, 2)

describe('exports in JSON', () => {
  test('a checklist and a text of Google Keep, but no deleted note', () => {
    const note = { color: 'DEFAULT', isTrashed: false, isPinned: false, isArchived: true, title: 'Trip' }
    const listContent = [
      { textHtml: '<p>Tent</p>', text: 'Tent', isChecked: true },
      { textHtml: '<p>Rope</p>', text: 'Rope', isChecked: false },
    ]
    expect(asNewLists(json({ ...note, listContent }), 'Trip.json')).toEqual(['Trip: ✓Tent | Rope'])
    expect(asNewLists(json({ ...note, title: '', textContent: 'Milk\n[x] Eggs' }), '2026-10-01.json')).toEqual(['2026-10-01: Milk | ✓Eggs'])
    expect(shown(json({ ...note, isTrashed: true, listContent }), 'Trip.json')).toBe('<JSON>')
  })

  test('several lists of Google Tasks, with parts below their tasks', () => {
    const task = (id: string, title: string, position: string, more = {}) => ({
      kind: 'tasks#task',
      id,
      title,
      status: 'needsAction',
      position,
      ...more,
    })
    const text = json({
      kind: 'tasks#taskLists',
      items: [
        {
          kind: 'tasks#tasks',
          id: 'a',
          title: 'Garden',
          items: [
            task('3', 'Rake', '00000000000000000002'),
            task('4', 'Left side', '00000000000000000001', { parent: '1' }),
            task('1', 'Hedge', '00000000000000000001', { status: 'completed', completed: '2026-10-02T08:00:00.000Z' }),
            task('5', 'Gone', '00000000000000000003', { deleted: true }),
          ],
        },
        { kind: 'tasks#tasks', id: 'b', title: 'Shopping', items: [task('7', 'Seeds', '00000000000000000000')] },
        { kind: 'tasks#tasks', id: 'c', title: 'Empty' },
      ],
    })
    expect(asNewLists(text, 'Tasks.json')).toEqual(['Garden: ✓Hedge | Left side | Rake', 'Shopping: Seeds'])
    expect(shown(text, 'Tasks.json')).toBe('(Garden) | ✓Hedge | Left side | Rake | (Shopping) | Seeds')
  })

  test('lists of Microsoft To Do, with steps', () => {
    const text = json([
      {
        displayName: 'Flat',
        wellknownListName: 'none',
        tasks: [
          { title: 'Paint', status: 'inProgress', checklistItems: [{ displayName: 'Brushes', isChecked: true }] },
          { title: 'Lamp', status: 'completed', completedDateTime: { dateTime: '2026-10-01T08:00:00', timeZone: 'UTC' } },
        ],
      },
      { displayName: 'Work', tasks: [{ title: 'Mail', status: 'notStarted' }] },
    ])
    expect(asNewLists(text, 'todo.json')).toEqual(['Flat: Paint | ✓Brushes | ✓Lamp', 'Work: Mail'])
    expect(shown(json({ value: [{ id: 'x', title: 'Mail', status: 'completed' }] }), 'tasks.json')).toBe('✓Mail')
  })

  test('a board of Trello, without what is archived', () => {
    const text = json({
      id: 'b',
      name: 'Move',
      closed: false,
      actions: [{ id: 'a', type: 'updateCard', data: { card: { name: 'Boxes' } } }],
      lists: [
        { id: 'l1', name: 'To do', closed: false, pos: 1 },
        { id: 'l2', name: 'Done', closed: false, pos: 2 },
        { id: 'l3', name: 'Old', closed: true, pos: 3 },
      ],
      cards: [
        { id: 'c2', name: 'Van', closed: false, idList: 'l1', dueComplete: false, pos: 20 },
        { id: 'c1', name: 'Boxes', closed: false, idList: 'l1', dueComplete: false, pos: 10, idChecklists: ['k'] },
        { id: 'c3', name: 'Lease', closed: false, idList: 'l2', dueComplete: true, pos: 5 },
        { id: 'c4', name: 'Archived', closed: true, idList: 'l2', pos: 6 },
        { id: 'c5', name: 'In an old list', closed: false, idList: 'l3', pos: 6 },
      ],
      checklists: [{ id: 'k', idCard: 'c1', name: 'Checklist', checkItems: [{ id: 'i', name: 'Small ones', state: 'complete', pos: 1 }] }],
    })
    expect(asNewLists(text, 'move.json')).toEqual(['To do: Boxes | ✓Small ones | Van', 'Done: ✓Lease'])
  })

  test('both forms of Wunderlist', () => {
    const older = {
      exported: '2020-01-01T08:00:00.000Z',
      data: {
        lists: [{ id: 1, title: 'inbox' }],
        tasks: [{ id: 5, title: 'Bread', completed: true, list_id: 1 }],
        subtasks: [{ id: 8, task_id: 5, title: 'Rye', completed: false }],
      },
    }
    const newer = [
      { id: 1, title: 'inbox', tasks: [{ id: 5, title: 'Bread', completed: true, subtasks: [{ title: 'Rye', completed: false }] }] },
    ]
    expect(asNewLists(json(older), 'wunderlist.json')).toEqual(['inbox: ✓Bread | Rye'])
    expect(asNewLists(json(newer), 'Tasks.json')).toEqual(['inbox: ✓Bread | Rye'])
  })

  test('Any.do, Things and Telegram', () => {
    const anyDo = {
      categories: [{ id: 'c', name: 'Home' }],
      tasks: [
        { id: 't2', title: 'Bulbs', status: 'UNCHECKED', categoryId: 'c', parentGlobalTaskId: 't1' },
        { id: 't1', title: 'Lamps', status: 'CHECKED', categoryId: 'c', parentGlobalTaskId: null },
        { id: 't3', title: 'Gone', status: 'DELETED', categoryId: 'c' },
      ],
    }
    expect(asNewLists(json(anyDo), 'anydo.json')).toEqual(['Home: ✓Lamps | Bulbs'])
    const todo = (title: string, completed: boolean) => ({ type: 'to-do', attributes: { title, completed } })
    const things = [
      {
        type: 'project',
        attributes: {
          title: 'Party',
          items: [todo('Cake', true), { type: 'heading', attributes: { title: 'Drinks' } }, todo('Tea', false)],
        },
      },
    ]
    expect(asNewLists(json(things), 'things.json')).toEqual(['Party: ✓Cake | Drinks | Tea'])
    const telegram = {
      name: 'Robin',
      messages: [
        { id: 1, type: 'service', action: 'create_group', text: '' },
        { id: 2, type: 'message', from: 'Robin', text: ['See ', { type: 'link', text: 'example.org' }] },
      ],
    }
    expect(asNewLists(json(telegram), 'result.json')).toEqual(['Robin: See example.org'])
  })

  test('the times of a repeating task of Google Tasks, while it is open', () => {
    const time = (status: string) => ({ title: 'Water', status, task_recurrence_id: 'r' })
    const items = [time('completed'), time('completed'), time('needsAction'), { title: 'Milk', status: 'completed' }]
    expect(asNewLists(json({ kind: 'tasks#taskLists', items: [{ title: 'Home', items }] }), 'Tasks.json')).toEqual(['Home: Water | ✓Milk'])
  })

  test('tasks as the services of Todoist and Asana answer, and as Taskwarrior exports them', () => {
    const results = [
      { id: '1', content: 'Rye', checked: true },
      { id: '2', content: 'Oats', checked: false },
    ]
    expect(asNewLists(json({ results, next_cursor: null }), 'a.json')).toEqual(['a: ✓Rye | Oats'])
    const data = [{ gid: '1', name: 'Rye', completed: true, subtasks: [{ gid: '2', name: 'dark', completed: false }] }]
    expect(asNewLists(json({ data }), 'a.json')).toEqual(['a: ✓Rye | dark'])
    expect(asNewLists(json([{ description: 'Rye', status: 'completed' }]), 'a.json')).toEqual(['a: ✓Rye'])
  })

  test('lists that somebody made by hand', () => {
    expect(asNewLists(json({ Food: ['Rye', 'Oats'], Tools: ['Nails'] }), 'a.json')).toEqual(['Food: Rye | Oats', 'Tools: Nails'])
    expect(shown(json([{ task: 'Rye', done: true }, { task: 'Oats' }]), 'a.json')).toBe('✓Rye | Oats')
  })

  test('a task that repeats comes once while it is open', () => {
    const task = (title: string, done: boolean, repeat: string) => ({ title, done, repeat })
    expect(
      shown(json([task('Water', true, ''), task('Water', false, 'daily'), task('Milk', true, ''), task('Milk', false, '')]), 'a.json'),
    ).toBe('Water | ✓Milk | Milk')
  })
})

describe('exports as tables', () => {
  test('Todoist: without settings and comments, sections as they are', () => {
    const text =
      '\ufeffTYPE,CONTENT,DESCRIPTION,PRIORITY,INDENT,AUTHOR,RESPONSIBLE,DATE,DATE_LANG,TIMEZONE\r\nmeta,view_style=list,,,,,,,,\r\n' +
      'task,Tent,the big one,4,1,Robin (1),,,en,Europe/Oslo\r\nnote,It is in the cellar,,,,Robin (1),,,,\r\n,,,,,,,,,\r\n' +
      'section,Food,,,,,,,,\r\ntask,* Dry things,,4,1,Robin (1),,every day,en,\r\ntask,"Rice, 2 kg",,1,2,Robin (1),,,en,\r\n'
    expect(shown(text, 'Trip [2203306141].csv')).toBe('Tent | Food | Dry things | Rice, 2 kg')
    expect(asNewLists(text, 'Trip [2203306141].csv')).toEqual(['Trip: Tent | Food | Dry things | Rice, 2 kg'])
  })

  test('Todoist: without labels and formatting, by the id of a newer file, in any separator, and under any name', () => {
    const text =
      'TYPE,CONTENT,DESCRIPTION,IS_COLLAPSED,PRIORITY,INDENT,AUTHOR\n' +
      'task,Oil the windows @home @now,,,2,1,\ntask,Read **chapter 4**,,,4,2,\ntask,[Report](https://a.example/b),,,4,1,\n'
    const items = 'Oil the windows | Read chapter 4 | Report (https://a.example/b)'
    expect(asNewLists(text, 'Home [6Crg8jQ886Wh4P5g].csv')).toEqual([`Home: ${items}`])
    expect(shown(text.replaceAll(',', ';'), 'Home.csv')).toBe(items)
    expect(shown(text, 'Home.txt')).toBe(items)
    expect(shown(text, '')).toBe(items)
  })

  test('TickTick: without what somebody gave up', () => {
    const text = '"Date: 2026-11-01+0000"\n"List Name","Title","Status"\n"Home","Hedge","0"\n"Home","Pond","-1"\n"Home","Mower","2"\n'
    expect(asNewLists(text, 'backup.csv')).toEqual(['Home: Hedge | ✓Mower'])
  })

  test('TickTick: each list, with the parts of a task', () => {
    const row = (...cells: readonly string[]): string => cells.map((cell) => `"${cell}"`).join(',')
    const text = [
      row('Date: 2026-11-01+0000'),
      row('Version: 7.1'),
      row('Status: \n0 Normal\n1 Completed\n2 Archived'),
      row('Folder Name', 'List Name', 'Title', 'Kind', 'Content', 'Is Check list', 'Repeat', 'Status', 'Order', 'taskId', 'parentId'),
      row('Home', 'Garden', 'Hedge', 'CHECKLIST', '▫left\n▪right', 'Y', '', '0', '-1099511627776', '1', ''),
      row('Home', 'Garden', 'Blades', 'TEXT', '', 'N', '', '2', '5', '3', '2'),
      row('Home', 'Garden', 'Mower', 'TEXT', 'in the shed', 'N', '', '0', '-2199023255552', '2', ''),
      row('', 'Inbox', 'Mail', 'TEXT', '', 'N', '', '1', '0', '4', ''),
    ].join('\n')
    expect(asNewLists(text, 'TickTick-backup.csv')).toEqual(['Garden: Mower | ✓Blades | Hedge | left | ✓right', 'Inbox: ✓Mail'])
  })

  test('cards of Trello, and reminders with their lists', () => {
    const cards =
      'Card ID,Card Name,Card URL,List ID,List Name,Archived,Due Complete\nc1,Boxes,https://x,l1,To do,false,\nc2,Van,https://y,l1,To do,true,\n'
    expect(asNewLists(cards, 'board.csv')).toEqual(['To do: Boxes'])
    const reminders = 'Title,List,Completed,Due Date\nMilk,Shop,Yes,\nPost,Errands,No,2026-10-01\nEggs,Shop,No,\n'
    expect(asNewLists(reminders, 'Reminders.csv')).toEqual(['Shop: ✓Milk | Eggs', 'Errands: Post'])
    expect(asNewLists(cards.replace('false', 'TRUE'), 'board.csv')).toEqual([])
  })

  test('tasks of Outlook, in two languages', () => {
    const english = '"Subject","Due Date","Date Completed","% Complete","Status"\r\n'
    expect(shown(`${english}"Report","12/15/2026",,"0.050","In Progress"\r\n"Rent",,"11/20/2026","1.000","Complete"\r\n`)).toBe(
      '(Subject) | Report | ✓Rent',
    )
    expect(shown('"Betreff","Erledigt am","Status"\r\n"Bericht",,"Nicht begonnen"\r\n"Miete","01.10.2026","Erledigt"\r\n')).toBe(
      '(Betreff) | Bericht | ✓Miete',
    )
  })

  test('names above the header, and line ends of two systems', () => {
    expect(shown('Trip,,Now\r\nItem,Amount,Done\r\nTent,1,x\nRope,2,\n')).toBe('(Trip) | (Item) | ✓Tent | Rope')
    expect(shown('Item,Amount,Done\n')).toBe('')
  })

  test('a table of Notion has its ticks', () => {
    expect(shown('\ufeffName,Tags,Done\nTent,Camp,Yes\nRope,,No\n', 'Packing 1f2e.csv')).toBe('(Name) | ✓Tent | Rope')
  })
})

describe('calendars', () => {
  const todo = (...lines: readonly string[]): string => ['BEGIN:VTODO', 'DTSTAMP:20261001T080000Z', ...lines, 'END:VTODO', ''].join('\r\n')
  const calendar = (name: string, ...parts: readonly string[]): string =>
    `BEGIN:VCALENDAR\r\nVERSION:2.0\r\n${name === '' ? '' : `X-WR-CALNAME:${name}\r\n`}${parts.join('')}END:VCALENDAR\r\n`

  test('tasks with their ticks, escaped and folded text, and parts', () => {
    const text = calendar(
      'Errands',
      todo('UID:2', 'RELATED-TO;RELTYPE=PARENT:1', 'SUMMARY:Tape', 'STATUS:NEEDS-ACTION'),
      todo('UID:3', 'SUMMARY;LANGUAGE=en:Pay the plum', ' ber', 'STATUS:COMPLETED', 'PERCENT-COMPLETE:100'),
      todo('UID:1', String.raw`SUMMARY:Parcel\, heavy\; fragile\nfor Kim`, 'BEGIN:VALARM', 'SUMMARY:Alarm', 'END:VALARM'),
      todo('UID:4', 'SUMMARY:Called off', 'STATUS:CANCELLED'),
      'BEGIN:VEVENT\r\nSUMMARY:Party\r\nEND:VEVENT\r\n',
    )
    expect(asNewLists(text, 'a.ics')).toEqual(['Errands: ✓Pay the plumber | Parcel, heavy; fragile\nfor Kim | Tape'])
  })

  test('a task that repeats comes once, and tasks with the same id are all there', () => {
    const text = calendar(
      '',
      todo('UID:1', 'SUMMARY:Water', 'RRULE:FREQ=DAILY'),
      todo('UID:1', 'SUMMARY:Water', 'RECURRENCE-ID:20261001T080000Z', 'STATUS:COMPLETED'),
      todo('UID:2', 'SUMMARY:Milk'),
      todo('UID:2', 'SUMMARY:Eggs', 'COMPLETED:20261001T080000Z'),
    )
    expect(asNewLists(text, 'Home.ics')).toEqual(['Home: Water | Milk | ✓Eggs'])
  })

  test('several calendars in one file are several lists, and one without tasks is refused', () => {
    expect(asNewLists(calendar('A', todo('SUMMARY:x')) + calendar('B', todo('SUMMARY:y')), 'all.ics')).toEqual(['A: x', 'B: y'])
    expect(shown(calendar('', 'BEGIN:VEVENT\r\nSUMMARY:Party\r\nEND:VEVENT\r\n'), 'a.ics')).toBe('<iCalendar>')
  })
})
