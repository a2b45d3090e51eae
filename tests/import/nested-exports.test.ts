/**
 * Tests the general JSON reader on the shapes that task apps export. The samples use those apps' field names, with
 * invented contents.
 */
import { describe, expect, test } from 'vitest'
import { listsInRows } from '../../client/import/exported-rows.ts'
import { listsInRecords } from '../../client/import/records.ts'
import type { ImportedList } from '../../client/import/types.ts'
import { show } from './preview.ts'

/** Each list as "name: items". A question mark before the name marks an uncertain list. */
const shown = (lists: readonly ImportedList[]): readonly string[] =>
  lists.map(({ name, lines, uncertain }) => `${uncertain === true ? '?' : ''}${name}: ${lines.map(show).join(' | ')}`)
const read = (value: unknown): readonly string[] => shown(listsInRecords(JSON.stringify(value)))

const DAY = '2026-03-01T09:00:00Z'
const NEVER = '0001-01-01T00:00:00Z'
const MS = 1_772_355_600_000

describe('the done state of a record', () => {
  test.each([
    [{ done: false, done_at: DAY }, ': Tent'],
    [{ done: true, done_at: NEVER }, ': ✓Tent'],
    [{ status: 'needsAction', completed: DAY }, ': Tent'],
    [{ status: 'completed', completed: null, progress: 0 }, ': ✓Tent'],
    [{ completed: false, status: 'done' }, ': Tent'],
    [{ completed_at: NEVER }, ': Tent'],
    [{ completed_at: '1970-01-01T00:00:00Z' }, ': Tent'],
    [{ completed_at: '0000-00-00 00:00:00' }, ': Tent'],
    [{ completed_at: 'null' }, ': Tent'],
    [{ completionDate: 0 }, ': Tent'],
    [{ completionDate: MS }, ': ✓Tent'],
    [{ completedDateTime: { dateTime: DAY } }, ': ✓Tent'],
    [{ percentComplete: 100 }, ': ✓Tent'],
    [{ status: { name: 'Done' } }, ': ✓Tent'],
    [{ status: 'shipped' }, '?: Tent'],
    [{ status: 1 }, '?: ✓Tent'],
    [{ ready: true }, '?: Tent'],
  ])('a task with %j is read as "%s"', (state, wanted) => expect(read([{ title: 'Tent', ...state }])).toEqual([wanted]))

  test('a status column wins over a completion date in a table with lists', () => {
    const rows = [
      ['List', 'Title', 'Completed on', 'Status'],
      ['Trip', 'Tent', '2026-03-01', 'Open'],
      ['Trip', 'Rope', '', 'Done'],
    ]
    expect(shown(listsInRows(rows, () => {}) ?? [])).toEqual(['Trip: Tent | ✓Rope'])
  })
})

describe('containers and metadata', () => {
  const task = (id: number, title: string, done = false) => ({
    id,
    title,
    done,
    done_at: done ? DAY : NEVER,
    bucket_id: 1,
    labels: [{ id: 1, title: 'Red' }],
    reminders: [{ reminder: DAY }],
  })
  const flat = [task(1, 'Bleed the radiators'), task(2, 'Pay the rent', true)]
  const projects = [
    {
      id: 1,
      title: 'Flat',
      tasks: flat,
      buckets: [{ id: 1, title: 'Waiting', tasks: flat }],
      views: [{ id: 1, title: 'Kanban' }],
    },
    {
      id: 2,
      title: 'Garden',
      tasks: [task(3, 'Sow beans')],
      buckets: [{ id: 2, title: 'Waiting', tasks: null, is_done_bucket: false }],
    },
    { id: 3, title: 'Empty', tasks: null },
  ]
  const wanted = ['Flat: Bleed the radiators | ✓Pay the rent', 'Garden: Sow beans']

  test('records that contain tasks become lists at any depth', () => {
    expect(read(projects)).toEqual(wanted)
    expect(
      read([
        { id: 1, title: 'kim', projects },
        { id: 2, title: 'robin', projects: null },
      ]),
    ).toEqual(wanted)
    expect(read([{ id: 1, title: 'kim', lists: projects }])).toEqual(wanted)
    expect(read({ backup: { state: { shelves: [{ name: 'All', binders: projects }] } } })).toEqual(wanted)
    expect(read([{ ...projects[0], child_projects: projects.slice(1) }])).toEqual(wanted)
    expect(read(projects.map((project) => ({ ...project, completed: false })))).toEqual(
      wanted.map((list) => `?${list}`),
    )
  })

  test.each([
    ['saved filters', [{ id: 1, title: 'Still open', filters: { filter_by: ['done'] } }]],
    ['labels', [{ id: 1, title: 'Red', hex_color: 'ff0000' }]],
    ['users', { data: [{ id: 1, name: 'Kim', email: 'kim@example.org' }] }],
    [
      'named arrays of metadata',
      { labels: [{ name: 'Red' }], users: ['Kim'], views: [{ name: 'All' }], attachments: [{ name: 'a.png' }] },
    ],
    ['settings', { settings: { items: [{ name: 'Dark mode', checked: true }] } }],
    ['projects without tasks', { projects: [{ id: 1, name: 'Flat' }], tasks: [] }],
    [
      'empty projects in a namespace',
      [{ title: 'kim', projects: [{ title: 'Flat', tasks: null, buckets: [{ title: 'Waiting' }] }] }],
    ],
    ['records without a text', [{ id: 1, product_id: 7, amount: 2, done: 0 }]],
  ])('a file that has only %s is refused', (_, value) => expect(read(value)).toEqual([]))

  test('ids that refer to tasks are not items', () => {
    expect(
      read({ lists: [{ name: 'Trip', tasks: ['t1'] }], tasks: { t1: { id: 't1', title: 'Tent', done: true } } }),
    ).toEqual([': ✓Tent'])
  })

  test('a list is uncertain if most of the file was not understood', () => {
    const tasks = [{ title: 'Tent', done: false }]
    expect(read({ tasks, chores: [{ title: 'Sweep' }, { title: 'Dust' }] })).toEqual(['?: Tent'])
    expect(read([...tasks, { product: 7, done: false }, { product: 8, done: true }])).toEqual(['?: Tent'])
  })

  test('deeply nested records are read without exponential work', () => {
    const nested = (wrap: (inner: unknown) => unknown): unknown =>
      Array.from({ length: 60 }).reduce(wrap, { title: 'Tent', done: true })
    expect(read(nested((inner) => ({ task: inner })))).toEqual([])
    expect(read(nested((inner) => ({ items: [inner] })))).toEqual([': ✓Tent'])
  })
})

describe('lists of the same name in different folders', () => {
  const wanted = ['Home / Todo: Hedge', 'Work / Todo: Mail']
  const [hedge, mail] = [
    { title: 'Hedge', done: false },
    { title: 'Mail', done: false },
  ]

  test('stay apart in a table, where only they get their folder’s name', () => {
    const rows = [
      ['Folder Name', 'List Name', 'Title'],
      ['Home', 'Todo', 'Hedge'],
      ['Work', 'Todo', 'Mail'],
      ['Home', 'Shop', 'Milk'],
    ]
    expect(shown(listsInRows(rows, () => {}) ?? [])).toEqual([...wanted, 'Shop: Milk'])
  })

  test('stay apart in JSON, whether folders are nested or referred to by id', () => {
    expect(
      read([
        { name: 'Home', lists: [{ name: 'Todo', tasks: [hedge] }] },
        { name: 'Work', lists: [{ name: 'Todo', tasks: [mail] }] },
      ]),
    ).toEqual(wanted)
    const folders = [
      { id: 1, name: 'Home' },
      { id: 2, name: 'Work' },
    ]
    const lists = [
      { id: 1, name: 'Todo', folder_id: 1 },
      { id: 2, name: 'Todo', folder_id: 2 },
    ]
    expect(
      read({
        folders,
        lists,
        tasks: [
          { ...hedge, list_id: 1 },
          { ...mail, list_id: 2 },
        ],
      }),
    ).toEqual(wanted)
  })
})

test.each<[string, unknown, readonly string[]]>([
  [
    'Tasks.org',
    {
      version: 1,
      data: {
        tasks: [
          ['Tent', 0, 0],
          ['Rope', MS, 0],
          ['Gone', 0, MS],
        ].map(([title, completionDate, deletionDate]) => ({
          task: { title, completionDate, deletionDate },
          tags: [{ name: 'Red' }],
          caldavTasks: [{ calendar: 'c' }],
        })),
        places: [],
        tags: [{ name: 'Red' }],
        caldavAccounts: [{ name: 'Local', uuid: 'a' }],
        caldavCalendars: [{ name: 'Trip', uuid: 'c' }],
        intPrefs: { theme: 1 },
      },
    },
    ['Trip: Tent | ✓Rope'],
  ],
  [
    'Nextcloud Deck',
    {
      boards: {
        7: {
          id: 7,
          title: 'Move',
          deletedAt: 0,
          labels: [{ id: 1, title: 'Finished' }],
          stacks: {
            4: {
              id: 4,
              title: 'Trip',
              cards: [
                { id: 2, title: 'Rope', order: 2, done: DAY, deletedAt: 0 },
                { id: 1, title: 'Tent', order: 1, done: null, deletedAt: 0 },
                { id: 3, title: 'Gone', order: 3, done: null, deletedAt: MS / 1000 },
              ],
            },
            5: { id: 5, title: 'Empty' },
          },
        },
      },
    },
    ['Trip: Tent | ✓Rope'],
  ],
  [
    'Wekan',
    {
      _id: 'b',
      title: 'Move',
      lists: [{ _id: 'l', title: 'Trip' }],
      swimlanes: [{ _id: 's', title: 'Default' }],
      cards: [{ _id: 'c', title: 'Tent', listId: 'l', sort: 0 }],
      checklists: [{ _id: 'k', cardId: 'c', title: 'Checklist' }],
      checklistItems: [{ _id: 'i', title: 'Pegs', isFinished: true, checklistId: 'k', cardId: 'c' }],
      users: [{ _id: 'u', username: 'kim' }],
    },
    ['?Trip: Tent | ✓Pegs'],
  ],
  [
    'Planka',
    {
      item: { id: '1', name: 'Move' },
      included: {
        users: [{ id: '2', name: 'Kim' }],
        projects: [{ id: '3', name: 'Home' }],
        lists: [{ id: '4', name: 'Trip' }],
        cards: [{ id: '5', name: 'Tent', listId: '4', isClosed: false }],
        taskLists: [{ id: '6', name: 'Parts', cardId: '5' }],
        tasks: [{ id: '7', name: 'Pegs', taskListId: '6', isCompleted: true }],
      },
    },
    ['Trip: Tent | ✓Pegs'],
  ],
  [
    'Kanboard',
    {
      jsonrpc: '2.0',
      id: 1,
      result: [
        { id: '1', title: 'Tent', date_completed: '0', color: { name: 'Yellow' } },
        { id: '2', title: 'Rope', date_completed: String(MS / 1000) },
      ],
    },
    [': Tent | ✓Rope'],
  ],
  [
    'Taskwarrior',
    [
      { id: 1, description: 'Tent', status: 'waiting', annotations: [{ description: 'Note' }] },
      { id: 0, description: 'Rope', status: 'completed' },
      { id: 0, description: 'Gone', status: 'deleted' },
    ],
    [': Tent | ✓Rope'],
  ],
  [
    'Super Productivity',
    {
      project: { ids: ['p'], entities: { p: { id: 'p', title: 'Trip', taskIds: ['a'] } } },
      tag: { ids: ['t'], entities: { t: { id: 't', title: 'Today' } } },
      task: {
        ids: ['b', 'a'],
        entities: {
          b: { id: 'b', title: 'Pegs', isDone: true, parentId: 'a', projectId: 'p' },
          a: { id: 'a', title: 'Tent', isDone: false, projectId: 'p' },
        },
      },
      taskArchive: { ids: ['o'], entities: { o: { id: 'o', title: 'Old', isDone: true } } },
    },
    ['Trip: Tent | ✓Pegs'],
  ],
  [
    'Habitica',
    {
      profile: { name: 'Kim' },
      items: { gear: { owned: { sword: true } } },
      tasksOrder: { todos: ['a'] },
      tasks: {
        habits: [{ text: 'Stairs', up: true }],
        dailys: [{ text: 'Water', completed: true }],
        todos: [{ id: 'a', text: 'Tent', completed: false, checklist: [{ text: 'Pegs', completed: true }] }],
        rewards: [{ text: 'Cake' }],
      },
    },
    [': Tent | ✓Pegs', 'dailys: ✓Water'],
  ],
  [
    'Asana',
    {
      data: [
        {
          gid: '1',
          name: 'Tent',
          completed: false,
          completed_at: null,
          projects: [{ gid: '9', name: 'Trip' }],
          followers: [{ name: 'Kim' }],
          subtasks: [{ gid: '2', name: 'Pegs', completed: true, parent: { gid: '1' } }],
        },
      ],
    },
    [': Tent | ✓Pegs'],
  ],
  [
    'Remember The Milk',
    {
      config: { username: 'kim' },
      lists: [{ id: '1', name: 'Trip' }],
      smart_lists: [{ id: '2', name: 'All' }],
      notes: [{ id: '3', content: 'Note' }],
      tasks: [
        { id: '4', list_id: '1', name: 'Tent' },
        { id: '5', list_id: '1', name: 'Rope', date_completed: MS },
        { id: '6', list_id: '1', name: 'Gone', date_trashed: MS },
      ],
    },
    ['Trip: Tent | ✓Rope'],
  ],
  [
    'Todoist’s API',
    {
      projects: [{ id: 'p', name: 'Trip' }],
      sections: [{ id: 's', name: 'Gear' }],
      filters: [{ id: 'f', name: 'Today' }],
      reminders: [{ id: 'r', item_id: 'a' }],
      user: { full_name: 'Kim' },
      items: [
        { id: 'a', content: 'Tent', checked: 0, project_id: 'p' },
        { id: 'b', content: 'Rope', checked: 1, project_id: 'p' },
        { id: 'c', content: 'Gone', is_deleted: 1, project_id: 'p' },
      ],
    },
    ['Trip: Tent | ✓Rope'],
  ],
  [
    'Grocy',
    [
      { id: '1', name: 'Tent', done: '0', done_timestamp: null },
      { id: '2', name: 'Rope', done: '1', done_timestamp: '2026-03-01 09:00:00' },
    ],
    [': Tent | ✓Rope'],
  ],
  [
    'KitchenOwl',
    {
      name: 'Flat',
      member: ['kim'],
      shoppinglists: ['Default'],
      items: [{ name: 'Rye', category: 'Bread' }],
      recipes: [{ name: 'Soup', items: [{ name: 'Leek' }] }],
    },
    ['?Flat: §Bread | Rye', '?Soup: Leek'],
  ],
  [
    'Home Assistant',
    {
      'todo.trip': {
        items: [
          { summary: 'Tent', uid: 'a', status: 'needs_action' },
          { summary: 'Rope', uid: 'b', status: 'completed' },
        ],
      },
    },
    ['todo.trip: Tent | ✓Rope'],
  ],
  [
    'Mealie',
    {
      name: 'Shop',
      listItems: [{ display: '2 leeks', checked: true, label: { name: 'Vegetables' } }],
      labelSettings: [{ label: { name: 'Vegetables' } }],
    },
    ['Shop: ✓2 leeks'],
  ],
  [
    'Jira',
    {
      total: 1,
      issues: [
        {
          id: '1',
          key: 'A-1',
          fields: { summary: 'Tent', status: { name: 'Done' }, project: { id: '2', name: 'Trip' } },
        },
      ],
    },
    [': ✓Tent'],
  ],
])('reads JSON in the shape of %s', (_, value, wanted) => expect(read(value)).toEqual(wanted))
