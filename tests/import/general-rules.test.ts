/** Tests rules that hold for a whole kind of file: nested sections, qualified column names and hand-written ticks. */
import { describe, expect, test } from 'vitest'
import { listsIn } from '../../client/import/parse.ts'
import { itemsOf } from '../../client/text/pasted.ts'
import { asNewLists, show } from './preview.ts'

const isGuess = (text: string, name: string): boolean => listsIn(name, text).some(({ uncertain }) => uncertain)

describe('containers inside a list in JSON', () => {
  const read = (value: unknown): readonly string[] => asNewLists(JSON.stringify(value), 'a.json')
  const holding = (name: string, text: string, done = false): object => ({ name, items: [{ name: text, done }] })
  const [greens, dairy] = [holding('Greens', 'Leeks', true), holding('Dairy', 'Kefir')]
  const MARKET = 'Market: §Greens | ✓Leeks | §Dairy | Kefir'

  test('each list of a backup keeps its own sections', () => {
    const lists = [
      { name: 'Market', is_active: true, sections: [greens, dairy] },
      { name: 'Hardware', is_active: false, sections: [holding('Paint', 'Primer')] },
    ]
    const backup = { app: 'shop', data: { lists, history: [{ name: 'Quinces', usage_count: 4 }] } }
    expect(read(backup)).toEqual([MARKET, 'Hardware: §Paint | Primer'])
    expect(isGuess(JSON.stringify(backup), 'a.json')).toBe(false)
  })

  test.each([
    'sections',
    'categories',
    'groups',
    'aisles',
    'Abschnitte',
    'Kategorien',
    'secciones',
    'rayons',
    '売り場',
  ])('the "%s" of a named record are its sections', (key) =>
    expect(read([{ name: 'Market', [key]: [greens, dairy] }])).toEqual([MARKET]),
  )

  test.each(['shelves', 'items'])('the "%s" of a record that the file calls a list are its sections', (key) =>
    expect(read({ shoppingLists: [{ name: 'Market', [key]: [greens, dairy] }] })).toEqual([MARKET]),
  )

  test('a file that has only sections is one list', () =>
    expect(read({ sections: [greens, dairy] })).toEqual([MARKET.replace('Market', 'a')]))

  test('items outside the named sections come first', () => {
    const list = { name: 'Market', sections: [greens, holding('', 'Salt')], items: [{ name: 'Bags', done: false }] }
    expect(read([list])).toEqual(['Market: Bags | Salt | §Greens | ✓Leeks'])
  })

  test('a section inside a section is named after both, at any depth below folders', () => {
    const sections = [
      { name: 'Fresh', subsections: [greens] },
      { ...dairy, sections: [{ name: 'Cheese', groups: [holding('Soft', 'Brie')] }] },
    ]
    expect(read({ folders: [{ name: 'Home', lists: [{ name: 'Market', sections }] }] })).toEqual([
      'Market: §Fresh / Greens | ✓Leeks | §Dairy | Kefir | §Dairy / Cheese / Soft | Brie',
    ])
  })

  test('an item that repeats the name of its section gets no second heading', () => {
    const sections = [{ name: 'Greens', items: [{ name: 'Leeks', done: false, section: 'Greens' }] }]
    expect(read([{ name: 'Market', sections }])).toEqual(['Market: §Greens | Leeks'])
  })

  test.each([
    ['the categories of a whole file', { categories: [greens, dairy] }],
    ['the lists of a group', { name: 'Kim', groups: [{ name: 'Greens', lists: [greens, dairy] }] }],
    ['the lists of a list', { lists: [{ name: 'Home', lists: [greens, dairy] }] }],
    ['the children of a list', { lists: [{ name: 'Home', children: [greens, dairy] }] }],
  ])('%s stay separate lists', (_, value) => expect(read(value)).toEqual(['Greens: ✓Leeks', 'Dairy: Kefir']))
})

describe('column names that also say what a row is', () => {
  const table = (header: string): string => `${header}\nOil the gate,false\nSweep,true\n`
  const TICKED = ['a: Oil the gate | ✓Sweep']

  test.each([
    'task_title,task_done',
    'Item Name,Item Status',
    'todoText,todoIsCompleted',
    'card.title,card.checked',
    'Aufgabentitel,Aufgabenstatus',
    'Nombre de la tarea,Estado de la tarea',
    "Nom de l'article,Statut de l'article",
    'タスク名,タスクの状態',
    'اسم المهمة,حالة المهمة',
    'wish_name,wish_bought',
    'Einkauf Name,Einkauf erledigt',
  ])('the header %s gives ticks without a guess', (header) => {
    expect(asNewLists(table(header), 'a.csv')).toEqual(TICKED)
    expect(isGuess(table(header), 'a.csv')).toBe(false)
  })

  test('prefixed names make a text file a table', () =>
    expect(asNewLists(table('task_title,task_done'), 'a.txt')).toEqual(TICKED))

  test('prefixed names give ticks in pasted cells', () =>
    expect(asNewLists('Task\tTask done\nSweep\tyes', 'a.txt')).toEqual(['a: ✓Sweep']))

  test('prefixed names give ticks and sections in JSON', () => {
    const tasks = [{ todo_title: 'Sweep', todo_done: true, todo_category: 'Yard' }]
    expect(asNewLists(JSON.stringify(tasks), 'a.json')).toEqual(['a: §Yard | ✓Sweep'])
  })

  test('prefixed names give sections and completion dates in a table', () => {
    const text = 'item_id,item_name,item_category,item_completed_at\n1,Leeks,Greens,2026-03-01\n2,Kefir,Dairy,'
    expect(asNewLists(text, 'a.csv')).toEqual(['a: §Greens | ✓Leeks | §Dairy | Kefir'])
  })

  test.each([
    'task_title,payment_done',
    'task_title,task_not_done',
    'task_title,subtasks_done',
    'wish_name,wish_urgent',
  ])('the header %s ticks nothing', (header) =>
    expect(asNewLists(table(header), 'a.csv')).toEqual(['a: Oil the gate | Sweep']),
  )

  test("a project's name and state are not taken for those of its tasks", () =>
    expect(asNewLists('project_name,project_done,task_title\nYard,true,Sweep', 'a.csv')).toEqual(['a: Sweep']))

  test('a repeated value "Task completed" does not make its row the header', () =>
    expect(asNewLists('Sweep,Task completed\nMow,Task completed', 'a.csv')).toEqual(['a: Sweep | Mow']))
})

describe('a cross in place of a bullet', () => {
  test.each(['X', 'x', '×', '√'].flatMap((mark) => ['a.md', 'a.txt'].map((file) => [mark, file])))(
    'a leading %s on several lines is a tick in %s, also in a section without bullets',
    (mark, file) => {
      const text = `# Trip\n\n## Beach\n${mark} Towels\n- Goggles\n\n## Night\n${mark} Lamp\n${mark} 2 pillows\n`
      expect(asNewLists(text, file)).toEqual(['Trip: §Beach | ✓Towels | Goggles | §Night | ✓Lamp | ✓2 pillows'])
    },
  )

  test('indented crosses are ticked items', () =>
    expect(asNewLists('- Clothes\n  X Socks\n  x 帽子\n  - Belt', 'a.md')).toEqual([
      'a: Clothes | ✓Socks | ✓帽子 | Belt',
    ]))

  test('further lines of an item with a checkbox keep their X', () =>
    expect(asNewLists('- [ ] Films\n  X Men\n  X Files', 'a.md')).toEqual(['a: Films\nX Men\nX Files']))

  test.each([
    ['X Towels\nX X Men comic\n• Goggles', '✓Towels | ✓X Men comic | Goggles'],
    ['X Men comic\n- Towels\n- Goggles', 'X Men comic | Towels | Goggles'],
    ['X Men\nX Files\nDune', 'X Men | X Files | Dune'],
    ['- X Men\n- X Files\n- Dune', 'X Men | X Files | Dune'],
    ['X-ray film\nXylophone\n- Dune', 'X-ray film | Xylophone | Dune'],
    ['x 2 eggs\nx 3 pears\n- Salt', 'x 2 eggs | x 3 pears | Salt'],
    ['x = 5\nx + y\n- Solve', 'x = 5 | x + y | Solve'],
  ])('the pasted text %j gives %s', (text, wanted) => expect(itemsOf(text).map(show).join(' | ')).toBe(wanted))

  test.each([
    ['- Goggles\n→ Towels\n→ Lamp', 'a: Goggles | Towels | Lamp'],
    ['- Goggles\n✅ Hat\n❌ Towels\n❌ Lamp', 'a: Goggles | ✓Hat | Towels | Lamp'],
    ['- Goggles\n- Hat\n\n> Pack light\n> and early', 'a: Goggles | Hat'],
  ])('other repeated symbols start items in the Markdown %j, but quotes do not', (text, wanted) =>
    expect(asNewLists(text, 'a.md')).toEqual([wanted]),
  )
})

test.each([
  ['three lines beside two items', true, '# Trip\nok Towels\nok Hat\nok Lamp\n- Goggles\n- Bibs'],
  ['one line and the title beside one item', false, '# Trip\nFor Friday.\n- Goggles'],
  ['two lines beside a table of one item', true, 'We go.\n\nBe early.\n\n| Item |\n|---|\n| Hat |'],
  ['two lines beside a table of two items', false, 'We go.\n\nBe early.\n\n| Item |\n|---|\n| Hat |\n| Lamp |'],
])('a document that leaves out %s is a guess: %s', (_, wanted, text) => expect(isGuess(text, 'a.md')).toBe(wanted))
