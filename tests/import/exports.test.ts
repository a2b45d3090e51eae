/** Tests importing other list apps' exports. The samples use the fields that those apps write. */
import { describe, expect, test } from 'vitest'
import { asNewLists, preview } from './preview.ts'

const json = (value: unknown): string => JSON.stringify(value, null, 2)

describe('JSON exports', () => {
  test('imports Google Keep checklists and text notes, but not trashed notes', () => {
    const note = { color: 'DEFAULT', isTrashed: false, isPinned: false, isArchived: true, title: 'Trip' }
    const listContent = [
      { textHtml: '<p>Tent</p>', text: 'Tent', isChecked: true },
      { textHtml: '<p>Rope</p>', text: 'Rope', isChecked: false },
    ]
    expect(asNewLists(json({ ...note, listContent }), 'Trip.json')).toEqual(['Trip: ✓Tent | Rope'])
    expect(asNewLists(json({ ...note, title: '', textContent: 'Milk\n[x] Eggs' }), '2026-10-01.json')).toEqual([
      '2026-10-01: Milk | ✓Eggs',
    ])
    expect(preview(json({ ...note, isTrashed: true, listContent }), 'Trip.json')).toBe('<JSON>')
  })

  test('imports several Google Tasks lists, with subtasks below their parents', () => {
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
    expect(preview(text, 'Tasks.json')).toBe('§Garden | ✓Hedge | Left side | Rake | §Shopping | Seeds')
  })

  test('imports Microsoft To Do lists with their checklist steps', () => {
    const text = json([
      {
        displayName: 'Flat',
        wellknownListName: 'none',
        tasks: [
          { title: 'Paint', status: 'inProgress', checklistItems: [{ displayName: 'Brushes', isChecked: true }] },
          {
            title: 'Lamp',
            status: 'completed',
            completedDateTime: { dateTime: '2026-10-01T08:00:00', timeZone: 'UTC' },
          },
        ],
      },
      { displayName: 'Work', tasks: [{ title: 'Mail', status: 'notStarted' }] },
    ])
    expect(asNewLists(text, 'todo.json')).toEqual(['Flat: Paint | ✓Brushes | ✓Lamp', 'Work: Mail'])
    expect(preview(json({ value: [{ id: 'x', title: 'Mail', status: 'completed' }] }), 'tasks.json')).toBe('✓Mail')
  })

  test('imports a Trello board as one list with sections, without its archived cards and lists', () => {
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
      checklists: [
        {
          id: 'k',
          idCard: 'c1',
          name: 'Checklist',
          checkItems: [{ id: 'i', name: 'Small ones', state: 'complete', pos: 1 }],
        },
      ],
    })
    expect(asNewLists(text, 'move.json')).toEqual(['Move: §To do | Boxes | ✓Small ones | Van | §Done | ✓Lease'])
  })

  test('imports both the old and the new Wunderlist format', () => {
    const older = {
      exported: '2020-01-01T08:00:00.000Z',
      data: {
        lists: [{ id: 1, title: 'inbox' }],
        tasks: [{ id: 5, title: 'Bread', completed: true, list_id: 1 }],
        subtasks: [{ id: 8, task_id: 5, title: 'Rye', completed: false }],
      },
    }
    const newer = [
      {
        id: 1,
        title: 'inbox',
        tasks: [{ id: 5, title: 'Bread', completed: true, subtasks: [{ title: 'Rye', completed: false }] }],
      },
    ]
    expect(asNewLists(json(older), 'wunderlist.json')).toEqual(['inbox: ✓Bread | Rye'])
    expect(asNewLists(json(newer), 'Tasks.json')).toEqual(['inbox: ✓Bread | Rye'])
  })

  test('imports JSON from Any.do, Things and Telegram', () => {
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
    expect(asNewLists(json(things), 'things.json')).toEqual(['Party: ✓Cake | §Drinks | Tea'])
    const telegram = {
      name: 'Robin',
      messages: [
        { id: 1, type: 'service', action: 'create_group', text: '' },
        { id: 2, type: 'message', from: 'Robin', text: ['See ', { type: 'link', text: 'example.org' }] },
      ],
    }
    expect(asNewLists(json(telegram), 'result.json')).toEqual(['Robin: See example.org'])
  })

  test('skips completed occurrences of a recurring Google task that is still open', () => {
    const time = (status: string) => ({ title: 'Water', status, task_recurrence_id: 'r' })
    const items = [time('completed'), time('completed'), time('needsAction'), { title: 'Milk', status: 'completed' }]
    expect(asNewLists(json({ kind: 'tasks#taskLists', items: [{ title: 'Home', items }] }), 'Tasks.json')).toEqual([
      'Home: Water | ✓Milk',
    ])
  })

  test('imports Todoist and Asana API responses and Taskwarrior exports', () => {
    const results = [
      { id: '1', content: 'Rye', checked: true },
      { id: '2', content: 'Oats', checked: false },
    ]
    expect(asNewLists(json({ results, next_cursor: null }), 'a.json')).toEqual(['a: ✓Rye | Oats'])
    const data = [{ gid: '1', name: 'Rye', completed: true, subtasks: [{ gid: '2', name: 'dark', completed: false }] }]
    expect(asNewLists(json({ data }), 'a.json')).toEqual(['a: ✓Rye | dark'])
    expect(asNewLists(json([{ description: 'Rye', status: 'completed' }]), 'a.json')).toEqual(['a: ✓Rye'])
  })

  test('imports hand-written JSON: an object of named arrays, or an array of tasks', () => {
    expect(asNewLists(json({ Food: ['Rye', 'Oats'], Tools: ['Nails'] }), 'a.json')).toEqual([
      'Food: Rye | Oats',
      'Tools: Nails',
    ])
    expect(preview(json([{ task: 'Rye', done: true }, { task: 'Oats' }]), 'a.json')).toBe('✓Rye | Oats')
  })

  test('imports an open recurring JSON task once, but keeps duplicates of non-recurring tasks', () => {
    const task = (title: string, done: boolean, repeat: string) => ({ title, done, repeat })
    expect(
      preview(
        json([task('Water', true, ''), task('Water', false, 'daily'), task('Milk', true, ''), task('Milk', false, '')]),
        'a.json',
      ),
    ).toBe('Water | ✓Milk | Milk')
  })
})

describe('CSV exports', () => {
  test('skips settings and comment rows in a Todoist CSV, and keeps its sections', () => {
    const text =
      '\ufeffTYPE,CONTENT,DESCRIPTION,PRIORITY,INDENT,AUTHOR,RESPONSIBLE,DATE,DATE_LANG,TIMEZONE\r\nmeta,view_style=list,,,,,,,,\r\n' +
      'task,Tent,the big one,4,1,Robin (1),,,en,Europe/Oslo\r\nnote,It is in the cellar,,,,Robin (1),,,,\r\n,,,,,,,,,\r\n' +
      'section,Food,,,,,,,,\r\ntask,* Dry things,,4,1,Robin (1),,every day,en,\r\ntask,"Rice, 2 kg",,1,2,Robin (1),,,en,\r\n'
    expect(preview(text, 'Trip [2203306141].csv')).toBe('Tent | §Food | Dry things | Rice, 2 kg')
    expect(asNewLists(text, 'Trip [2203306141].csv')).toEqual(['Trip: Tent | §Food | Dry things | Rice, 2 kg'])
  })

  test('strips labels and formatting from a Todoist CSV, with any separator or file name', () => {
    const text =
      'TYPE,CONTENT,DESCRIPTION,IS_COLLAPSED,PRIORITY,INDENT,AUTHOR\n' +
      'task,Oil the windows @home @now,,,2,1,\ntask,Read **chapter 4**,,,4,2,\ntask,[Report](https://a.example/b),,,4,1,\n'
    const items = 'Oil the windows | Read chapter 4 | Report (https://a.example/b)'
    expect(asNewLists(text, 'Home [6Crg8jQ886Wh4P5g].csv')).toEqual([`Home: ${items}`])
    expect(preview(text.replaceAll(',', ';'), 'Home.csv')).toBe(items)
    expect(preview(text, 'Home.txt')).toBe(items)
    expect(preview(text, '')).toBe(items)
  })

  test('skips abandoned tasks in a TickTick backup', () => {
    const text =
      '"Date: 2026-11-01+0000"\n"List Name","Title","Status"\n"Home","Hedge","0"\n"Home","Pond","-1"\n"Home","Mower","2"\n'
    expect(asNewLists(text, 'backup.csv')).toEqual(['Home: Hedge | ✓Mower'])
  })

  test('imports each list of a TickTick backup, with subtasks and checklist items', () => {
    const row = (...cells: readonly string[]): string => cells.map((cell) => `"${cell}"`).join(',')
    const text = [
      row('Date: 2026-11-01+0000'),
      row('Version: 7.1'),
      row('Status: \n0 Normal\n1 Completed\n2 Archived'),
      row(
        'Folder Name',
        'List Name',
        'Title',
        'Kind',
        'Content',
        'Is Check list',
        'Repeat',
        'Status',
        'Order',
        'taskId',
        'parentId',
      ),
      row('Home', 'Garden', 'Hedge', 'CHECKLIST', '▫left\n▪right', 'Y', '', '0', '-1099511627776', '1', ''),
      row('Home', 'Garden', 'Blades', 'TEXT', '', 'N', '', '2', '5', '3', '2'),
      row('Home', 'Garden', 'Mower', 'TEXT', 'in the shed', 'N', '', '0', '-2199023255552', '2', ''),
      row('', 'Inbox', 'Mail', 'TEXT', '', 'N', '', '1', '0', '4', ''),
    ].join('\n')
    expect(asNewLists(text, 'TickTick-backup.csv')).toEqual([
      'Garden: Mower | ✓Blades | Hedge | left | ✓right',
      'Inbox: ✓Mail',
    ])
  })

  test('groups Trello cards and reminders in a CSV by list name, skipping archived cards', () => {
    const cards =
      'Card ID,Card Name,Card URL,List ID,List Name,Archived,Due Complete\nc1,Boxes,https://x,l1,To do,false,\nc2,Van,https://y,l1,To do,true,\n'
    expect(asNewLists(cards, 'board.csv')).toEqual(['board: §To do | Boxes'])
    const reminders = 'Title,List,Completed,Due Date\nMilk,Shop,Yes,\nPost,Errands,No,2026-10-01\nEggs,Shop,No,\n'
    expect(asNewLists(reminders, 'Reminders.csv')).toEqual(['Shop: ✓Milk | Eggs', 'Errands: Post'])
    expect(asNewLists(cards.replace('false', 'TRUE'), 'board.csv')).toEqual([])
  })

  test('reads the done state of Outlook tasks in English and German', () => {
    const english = '"Subject","Due Date","Date Completed","% Complete","Status"\r\n'
    expect(
      preview(`${english}"Report","12/15/2026",,"0.050","In Progress"\r\n"Rent",,"11/20/2026","1.000","Complete"\r\n`),
    ).toBe('(Subject) | Report | ✓Rent')
    expect(
      preview('"Betreff","Erledigt am","Status"\r\n"Bericht",,"Nicht begonnen"\r\n"Miete","01.10.2026","Erledigt"\r\n'),
    ).toBe('(Betreff) | Bericht | ✓Miete')
  })

  test('reads a CSV with a title row above the header, mixed line endings, or no data rows', () => {
    expect(preview('Trip,,Now\r\nItem,Amount,Done\r\nTent,1,x\nRope,2,\n')).toBe('(Trip) | (Item) | ✓Tent | Rope')
    expect(preview('Item,Amount,Done\n')).toBe('')
  })

  test('reads the Done column of a Notion table', () => {
    expect(preview('\ufeffName,Tags,Done\nTent,Camp,Yes\nRope,,No\n', 'Packing 1f2e.csv')).toBe('(Name) | ✓Tent | Rope')
  })
})

describe('iCalendar import', () => {
  const todo = (...lines: readonly string[]): string =>
    ['BEGIN:VTODO', 'DTSTAMP:20261001T080000Z', ...lines, 'END:VTODO', ''].join('\r\n')
  const calendar = (name: string, ...parts: readonly string[]): string =>
    `BEGIN:VCALENDAR\r\nVERSION:2.0\r\n${name === '' ? '' : `X-WR-CALNAME:${name}\r\n`}${parts.join('')}END:VCALENDAR\r\n`

  test('imports iCalendar tasks with their done state, subtasks, and escaped or folded text', () => {
    const text = calendar(
      'Errands',
      todo('UID:2', 'RELATED-TO;RELTYPE=PARENT:1', 'SUMMARY:Tape', 'STATUS:NEEDS-ACTION'),
      todo('UID:3', 'SUMMARY;LANGUAGE=en:Pay the plum', ' ber', 'STATUS:COMPLETED', 'PERCENT-COMPLETE:100'),
      todo(
        'UID:1',
        String.raw`SUMMARY:Parcel\, heavy\; fragile\nfor Kim`,
        'BEGIN:VALARM',
        'SUMMARY:Alarm',
        'END:VALARM',
      ),
      todo('UID:4', 'SUMMARY:Called off', 'STATUS:CANCELLED'),
      'BEGIN:VEVENT\r\nSUMMARY:Party\r\nEND:VEVENT\r\n',
    )
    expect(asNewLists(text, 'a.ics')).toEqual(['Errands: ✓Pay the plumber | Parcel, heavy; fragile\nfor Kim | Tape'])
  })

  test('imports a recurring iCalendar task once, but keeps distinct tasks that share a UID', () => {
    const text = calendar(
      '',
      todo('UID:1', 'SUMMARY:Water', 'RRULE:FREQ=DAILY'),
      todo('UID:1', 'SUMMARY:Water', 'RECURRENCE-ID:20261001T080000Z', 'STATUS:COMPLETED'),
      todo('UID:2', 'SUMMARY:Milk'),
      todo('UID:2', 'SUMMARY:Eggs', 'COMPLETED:20261001T080000Z'),
    )
    expect(asNewLists(text, 'Home.ics')).toEqual(['Home: Water | Milk | ✓Eggs'])
  })

  test('creates one list per calendar in a file, and rejects a calendar without tasks', () => {
    expect(asNewLists(calendar('A', todo('SUMMARY:x')) + calendar('B', todo('SUMMARY:y')), 'all.ics')).toEqual([
      'A: x',
      'B: y',
    ])
    expect(preview(calendar('', 'BEGIN:VEVENT\r\nSUMMARY:Party\r\nEND:VEVENT\r\n'), 'a.ics')).toBe('<iCalendar>')
  })
})
