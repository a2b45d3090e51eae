/**
 * Every rule of the importer in every format. A cell of the matrix is a file that shows the rule, or the reason why the
 * format cannot.
 */
import { describe, expect, test } from 'vitest'
import { workbook, zip } from '../support/zip-files.ts'
import { importPage } from './import-page.ts'
import type { ImportOutcome } from './page/page.ts'
import { cell, docx, inList, paragraph, paragraphs, property, row, styled, table } from './word-xml.ts'

const FILES = {
  text: 'a.txt',
  markdown: 'a.md',
  org: 'a.org',
  html: 'a.html',
  evernote: 'a.enex',
  word: 'a.docx',
  csv: 'a.csv',
  workbook: 'a.xlsx',
  json: 'a.json',
  calendar: 'a.ics',
  opml: 'a.opml',
  todoTxt: 'todo.txt',
  taskFiles: 'a.zip',
}
type Format = keyof typeof FILES
type Cell = string | Uint8Array | { readonly reason: string }
type Cells<Some extends Format = Format> = Readonly<Record<Some, Cell>>

const cannot = <Some extends Format>(reason: string, ...formats: readonly Some[]): Cells<Some> =>
  Object.fromEntries(formats.map((format): [Some, Cell] => [format, { reason }])) as Cells<Some>

const json = (value: unknown): string => JSON.stringify(value)
const enex = (...notes: readonly string[]): string =>
  `<?xml version="1.0"?><en-export>${notes.map((one) => `<note>${one}</note>`).join('')}</en-export>`
const body = (html: string): string => `<content><![CDATA[<en-note>${html}</en-note>]]></content>`
const pages = (html: string): Cells<'html' | 'evernote'> => ({ html, evernote: enex(body(html)) })
const opml = (outlines: string): string => `<?xml version="1.0"?><opml><body>${outlines}</body></opml>`
const calendar = (tasks: readonly string[], more = ''): string =>
  `BEGIN:VCALENDAR\n${more}${tasks.map((task) => `BEGIN:VTODO\nSUMMARY:${task}\nEND:VTODO\n`).join('')}END:VCALENDAR\n`
const notes = (...fields: readonly string[]): Uint8Array =>
  zip(Object.fromEntries(fields.map((one, at) => [`Trip/${at}.md`, `---\ntitle: ${one}\n---\n`])))

/**
 * A document in every format that has them. A string is a paragraph or "## heading", and an array is a table of
 * comma-separated rows.
 */
function documents(
  ...blocks: readonly (string | readonly string[])[]
): Cells<'text' | 'markdown' | 'org' | 'html' | 'evernote' | 'word'> {
  const write = (line: (text: string) => string, grid: (rows: readonly string[][]) => string): string =>
    blocks
      .map((block) => (typeof block === 'string' ? line(block) : grid(block.map((one) => one.split(',')))))
      .join('\n\n')
  const text = write(String, (rows) =>
    rows
      .map((cells, at) => `| ${cells.join(' | ')} |${at === 0 ? `\n|${'---|'.repeat(cells.length)}` : ''}`)
      .join('\n'),
  )
  const html = write(
    (line) => (line.startsWith('## ') ? `<h2>${line.slice(3)}</h2>` : `<p>${line}</p>`),
    (rows) => `<table>${rows.map((cells) => `<tr><td>${cells.join('<td>')}`).join('')}</table>`,
  )
  const word = write(
    (line) => (line.startsWith('## ') ? styled('Heading2', line.slice(3)) : paragraph(line)),
    (rows) => table(...rows.map((cells) => row(...cells))),
  )
  const org = text.replaceAll('## ', '** ').replaceAll('~~', '+')
  return { text, markdown: text, org, ...pages(html.replaceAll(/~~(.*?)~~/g, '<s>$1</s>')), word: docx(word) }
}

/** A workbook has formatting where text has marks. */
function formatted(text: string, columns: number): { text: string; struck?: boolean; columns?: number } | '' {
  if (text.startsWith('## ')) return { text: text.slice(3), columns }
  return text === '' ? '' : { text: text.replaceAll('~~', ''), struck: text.startsWith('~~') }
}

const sheets = (...rows: readonly string[]): Cells<'csv' | 'workbook'> => ({
  csv: rows.join('\n'),
  workbook: workbook({ A: rows.map((one) => one.split(',').map((text, _, { length }) => formatted(text, length))) }),
})
const NO_TABLES = cannot('it has fields instead of tables', 'json', 'calendar', 'opml', 'todoTxt', 'taskFiles')
const tables = (...rows: readonly string[]): Cells => ({ ...documents(rows), ...sheets(...rows), ...NO_TABLES })
const ONE_TABLE = { ...NO_TABLES, ...cannot('a sheet is one table', 'csv', 'workbook') }
const TWO_STATES = cannot('a task is either open or done', 'todoTxt')
const KITE_AND_SAIL = { items: '✓Kite | Sail' }
const WITHOUT_OAR = { ...KITE_AND_SAIL, unread: ['deleted: Oar'] }
const SECTIONS = { items: '§Toys | ✓Kite | Ball | §Food | Rye' }

const RULES: Readonly<Record<string, readonly [Partial<ImportOutcome>, Cells]>> = {
  'a ticked box ticks its item': [
    KITE_AND_SAIL,
    {
      ...documents('- [x] Kite', '- [ ] Sail'),
      ...pages('<ul><li><input type="checkbox" checked>Kite<li><input type="checkbox">Sail</ul>'),
      ...sheets('☒ Kite', '☐ Sail'),
      json: json([{ text: 'Kite', done: true }, { text: 'Sail' }]),
      calendar: calendar(['Kite\nPERCENT-COMPLETE:100', 'Sail\nPERCENT-COMPLETE:1']),
      opml: opml('<outline text="Kite" checked="true"/><outline text="Sail" checkbox="true"/>'),
      todoTxt: 'x Kite\nSail',
      taskFiles: notes('Kite\ndone: yes', 'Sail\ndone: no'),
    },
  ],
  'a box after the text belongs to that text': [
    KITE_AND_SAIL,
    {
      ...documents('Kite ☒', 'Sail ☐'),
      ...sheets('Kite ☒', 'Sail ☐'),
      json: json({ textContent: 'Kite ☒\nSail ☐' }),
      ...cannot('the state has its own place', 'calendar', 'opml', 'todoTxt', 'taskFiles'),
    },
  ],
  'a crossed-out line is ticked': [
    KITE_AND_SAIL,
    {
      ...documents('~~Kite~~', 'Sail'),
      ...sheets('~~Kite~~', 'Sail'),
      org: '- +Kite+\n- Sail',
      json: json([{ text: 'Kite', crossedOff: true }, { text: 'Sail' }]),
      opml: opml('<outline text="&lt;s>Kite&lt;/s>"/><outline text="Sail"/>'),
      ...cannot('a title has no formatting', 'calendar', 'todoTxt', 'taskFiles'),
    },
  ],
  'a status ticks a completed task, keeps a started one open, and leaves out a cancelled one': [
    WITHOUT_OAR,
    {
      ...tables('Task,Status', 'Kite,Completed', 'Oar,Cancelled', 'Sail,In progress'),
      json: json([
        { text: 'Kite', state: 'completed' },
        { text: 'Oar', state: "Won't do" },
        { text: 'Sail', state: 'in_progress' },
      ]),
      calendar: calendar(['Kite\nSTATUS:COMPLETED', 'Oar\nSTATUS:CANCELLED', 'Sail\nSTATUS:IN-PROCESS']),
      opml: opml(
        '<outline text="Kite" status="done"/><outline text="Oar" status="dropped"/><outline text="Sail" status="doing"/>',
      ),
      taskFiles: notes('Kite\nstatus: done', 'Oar\nstatus: cancelled', 'Sail\nstatus: in progress'),
      ...TWO_STATES,
    },
  ],
  'a keyword before an entry is its state': [
    WITHOUT_OAR,
    {
      ...documents('- DONE Kite', '- CANCELED Oar', '- WAITING Sail'),
      org: '#+TODO: WAITING | DONE ABGESAGT\n* DONE Kite\n* ABGESAGT Oar\n* WAITING Sail',
      json: json({ textContent: '- DONE Kite\n- Oar @cancelled\n- WAITING Sail' }),
      ...cannot('the state has its own place', 'csv', 'workbook', 'calendar', 'opml', 'todoTxt', 'taskFiles'),
    },
  ],
  'the subtasks of a cancelled task are left out with it': [
    { items: 'Sail', unread: ['deleted: Oar'] },
    {
      ...documents('- CANCELED Oar', '  - TODO Wax', '- TODO Sail'),
      ...pages('<ul><li>CANCELED Oar<ul><li>TODO Wax</ul><li>TODO Sail</ul>'),
      word: docx(
        paragraph('CANCELED Oar', inList(1)) + paragraph('TODO Wax', inList(1, 1)) + paragraph('TODO Sail', inList(1)),
      ),
      ...sheets('Title,List,Status,ID,Parent', 'Oar,Trip,cancelled,1,', 'Wax,Trip,open,2,1', 'Sail,Trip,open,3,'),
      org: '* CANCELLED Oar\n** TODO Wax\n* TODO Sail',
      json: json([{ text: 'Oar', status: 'cancelled', subtasks: [{ text: 'Wax' }] }, { text: 'Sail' }]),
      calendar: calendar(['Oar\nUID:1\nSTATUS:CANCELLED', 'Wax\nRELATED-TO:1', 'Sail']),
      opml: opml('<outline text="Oar" status="cancelled"><outline text="Wax"/></outline><outline text="Sail"/>'),
      taskFiles: notes('Oar\nstatus: cancelled\n---\n- [ ] Wax\n', 'Sail\ndone: no'),
      ...TWO_STATES,
    },
  ],
  'a deleted entry is left out and named': [
    WITHOUT_OAR,
    {
      ...tables('Item,Done,Deleted', 'Kite,yes,no', 'Oar,no,yes', 'Sail,no,'),
      org: '* DONE Kite\n* TODO Oar :ARCHIVE:\n* TODO Sail',
      evernote: enex(body('☑ Kite<br>☐ Sail'), `<title>Oar</title><deleted>20260102T100000Z</deleted>${body('Wax')}`),
      json: json([{ text: 'Kite', done: true }, { text: 'Oar', in_trash: true }, { text: 'Sail' }]),
      calendar: calendar(['Kite\nSTATUS:COMPLETED', 'Oar\nSTATUS:DELETED', 'Sail']),
      opml: opml('<outline text="Kite" done="1"/><outline text="Oar" deleted="true"/><outline text="Sail"/>'),
      taskFiles: notes('Kite\ndone: yes', 'Oar\ndone: no\ndeleted: true', 'Sail\ndone: no'),
      ...TWO_STATES,
    },
  ],
  'the bin is not a list': [
    { items: 'Sail', unread: [expect.stringMatching(/^deleted: /) as string] },
    {
      ...tables('Title,List', 'Sail,Trip', 'Oar,Trash'),
      evernote: { reason: 'an export does not name its notebooks' },
      json: json({ Trip: ['Sail'], Papierkorb: ['Oar'] }),
      calendar: calendar(['Sail']) + calendar(['Oar'], 'NAME:Recently Deleted\n'),
      taskFiles: zip({ 'Trip/Sail.md': '---\ndone: no\n---\n', '.trash/Oar.md': '---\ndone: no\n---\n' }),
      ...cannot('a file is one list', 'opml', 'todoTxt'),
    },
  ],
  'a recurring task is imported once': [
    { items: 'Sail' },
    {
      ...tables('Task,Done,Repeat', 'Sail,yes,weekly', 'Sail,no,weekly'),
      json: json([true, false].map((done) => ({ text: 'Sail', done, repeat: 'weekly' }))),
      calendar: calendar(['Sail\nSTATUS:COMPLETED', 'Sail\nRRULE:FREQ=WEEKLY']),
      todoTxt: 'x Sail rec:1w\nSail rec:1w',
      taskFiles: notes('Sail\ndone: yes\nrepeat: weekly', 'Sail\ndone: no\nrepeat: weekly'),
      opml: { reason: 'it has no recurrence' },
    },
  ],
  'other items of the same text are all imported': [
    { items: '✓Sail | Sail' },
    {
      ...tables('Task,Done', 'Sail,yes', 'Sail,no'),
      json: json([true, false].map((done) => ({ text: 'Sail', done }))),
      calendar: calendar(['Sail\nSTATUS:COMPLETED', 'Sail']),
      opml: opml('<outline text="Sail" done="1"/><outline text="Sail"/>'),
      todoTxt: 'x Sail\nSail',
      taskFiles: notes('Sail\ndone: yes', 'Sail\ndone: no'),
    },
  ],
  'a heading starts a section': [
    SECTIONS,
    {
      ...documents('## Toys', '- [x] Kite', '- [ ] Ball', '## Food', '- [ ] Rye'),
      ...sheets('Item,Done', 'Toys:,', 'Kite,x', 'Ball,', 'Food:,', 'Rye,'),
      json: json([
        { text: 'Toys', type: 'heading' },
        { text: 'Kite', done: true },
        'Ball',
        { text: 'Food', heading: true },
        'Rye',
      ]),
      opml: opml(
        '<outline text="Toys" heading="1"><outline text="Kite" done="1"/><outline text="Ball"/></outline><outline text="Food:"><outline text="Rye"/></outline>',
      ),
      ...cannot('it has only tasks', 'calendar', 'todoTxt', 'taskFiles'),
    },
  ],
  'a category groups the items': [
    SECTIONS,
    {
      ...tables('Item,Category,Done', 'Kite,Toys,x', 'Rye,Food,', 'Ball,Toys,'),
      json: json([
        { text: 'Kite', category: 'Toys', done: true },
        { text: 'Rye', category: 'Food' },
        { text: 'Ball', category: 'Toys' },
      ]),
      taskFiles: notes(
        'Kite\ndone: yes\ncategory: Toys',
        'Rye\ndone: no\ncategory: Food',
        'Ball\ndone: no\ncategory: Toys',
      ),
      ...cannot('its categories are labels, of which a task may have many', 'calendar', 'opml', 'todoTxt'),
    },
  ],
  'a table gives an item for each row but its total, and a choice of columns': [
    { items: 'Kite | Sail', columns: { Price: '6 € | 31 €' } },
    {
      ...tables('No.,Item,Price', '1,Kite,6 €', '2,Sail,31 €', ',Total,37 €'),
    },
  ],
  'a box in the last column ticks its own row': [KITE_AND_SAIL, tables('Kite,☒', 'Sail,☐')],
  'a box in the first column ticks its own row': [KITE_AND_SAIL, tables('[x],Kite', '□,Sail')],
  'the only column of checkboxes ticks under any header': [
    KITE_AND_SAIL,
    tables('Item,In the van', 'Kite,☒', 'Sail,☐'),
  ],
  'several columns of checkboxes under unknown headers tick nothing': [
    { items: 'Kite | Sail' },
    tables('Item,Kim,Ali', 'Kite,☒,☐', 'Sail,☐,☒'),
  ],
  'the header of a single column is not an item': [{ items: 'Kite | Sail' }, tables('Item', 'Kite', 'Sail')],
  'a box in the item’s cell ticks it': [KITE_AND_SAIL, tables('Item,Amount', '☒ Kite,1', '☐ Sail,2')],
  'a crossed-out row is ticked': [KITE_AND_SAIL, tables('Item,Amount', '~~Kite~~,~~3~~', 'Sail,2')],
  'a crossed-out row stays in the list that it names': [
    KITE_AND_SAIL,
    tables('Title,List', '~~Kite~~,~~Trip~~', 'Sail,Trip'),
  ],
  'checklists side by side are all read': [{ items: '✓Kite | Sail | Oar' }, tables('☒,Kite,☐,Oar', '☐,Sail,,')],
  'tables side by side are all read': [
    { items: 'Kite | Sail | ✓Oar' },
    tables('Item,Done,Item,Done', 'Kite,,Oar,x', 'Sail,,,'),
  ],
  'named columns of checkbox items become sections': [SECTIONS, tables('Toys,Food', '☒ Kite,☐ Rye', '☐ Ball,')],
  'each of several tables is read by its own columns, without the prose between them': [
    { items: '§Toys | ✓Kite | Ball | §Food | 2 Rye' },
    {
      ...documents(
        '## Toys',
        'We need all of these by Friday.',
        ['Item,Done', 'Kite,x', 'Ball,'],
        '## Food',
        ['Qty,Item', '2,Rye'],
        'Thanks!',
      ),
      ...ONE_TABLE,
    },
  ],
  'the captions of several tables start sections': [
    SECTIONS,
    { ...documents('Toys', ['Kite,☒', 'Ball,☐'], 'Food', ['Rye,☐']), ...ONE_TABLE },
  ],
  'a list beside a table is read too': [
    { items: '✓Kite | Sail | ✓Oar' },
    { ...documents(['Item,Done', 'Kite,x', 'Sail,'], '- [x] Oar'), ...ONE_TABLE },
  ],
  'a form above a list is named and not imported': [
    { items: 'Kite | Sail', unread: ['unknown: Name: Kim'] },
    {
      ...documents(['Name:,Kim', 'Date:,Friday'], 'Kite', 'Sail'),
      ...ONE_TABLE,
    },
  ],
  'a cell that spans its row starts a section': [
    SECTIONS,
    {
      ...tables('Done,Item', '## Toys,', '☒,Kite', '☐,Ball', '## Food,', '☐,Rye'),
      ...pages(
        '<table><tr><th colspan=2>Toys<tr><td>☒<td>Kite<tr><td>☐<td>Ball<tr><th colspan=2>Food<tr><td>☐<td>Rye</table>',
      ),
      word: docx(
        table(
          row(cell('Toys', property('gridSpan', 2))),
          row('☒', 'Kite'),
          row('☐', 'Ball'),
          row(cell('Food', property('gridSpan', 2))),
          row('☐', 'Rye'),
        ),
      ),
      org: { reason: 'cells cannot be merged' },
    },
  ],
  'a category that spans several rows applies to each': [
    SECTIONS,
    {
      ...tables('Category,Item,Done', 'Toys,Kite,x', ',Ball,', 'Food,Rye,'),
      workbook: workbook({
        A: [['Item', 'Category', 'Done'], ['Kite', { text: 'Toys', rows: 2 }, 'x'], ['Ball'], ['Rye', 'Food']],
      }),
      ...pages(
        '<table><tr><th>Category<th>Item<th>Done<tr><td rowspan=2>Toys<td>Kite<td>x<tr><td>Ball<td><tr><td>Food<td>Rye<td></table>',
      ),
      word: docx(
        table(
          row('Item', 'Category', 'Done'),
          row('Kite', cell('Toys', property('vMerge', 'restart')), 'x'),
          row('Ball', cell('', '<w:vMerge/>'), ''),
          row('Rye', 'Food', ''),
        ),
      ),
    },
  ],
  'the lists in the cells of a layout table are read in turn': [
    SECTIONS,
    {
      ...documents(['Toys,Food', '☒ Kite<br>☐ Ball,☐ Rye']),
      ...sheets('Toys,Food', '☒ Kite\n☐ Ball,☐ Rye'),
      csv: 'Toys,Food\n"☒ Kite\n☐ Ball",☐ Rye',
      word: docx(table(row('Toys', 'Food'), row(cell(paragraphs('☒ Kite', '☐ Ball')), '☐ Rye'))),
      ...NO_TABLES,
    },
  ],
}

const importFile = importPage()

describe.each(Object.entries(RULES))('%s', (_, [expected, cells]) => {
  const formats = Object.keys(FILES) as readonly Format[]

  test('has a file or a reason for every format', () => {
    expect(Object.keys(cells).toSorted()).toEqual(formats.toSorted())
  })

  for (const format of formats) {
    const content = cells[format]
    if (typeof content !== 'string' && !(content instanceof Uint8Array)) continue
    test(`in ${format}`, async () => {
      expect(await importFile(FILES[format], content)).toMatchObject({ unread: [], ...expected })
    })
  }
})

describe('text that stands in for other content', () => {
  const group = (id: string): string =>
    `<div style="--en-task-group:true; --en-id:${id};"><div>Unsupported block</div><div>Update the app.</div></div>`
  const task = (title: string, id: string, weight: string, status = 'open'): string =>
    `<task><title>${title}</title><taskStatus>${status}</taskStatus><sortWeight>${weight}</sortWeight><taskGroupNoteLevelID>${id}</taskGroupNoteLevelID></task>`
  const move = task('Keys', 'g1', 'F') + task('Van', 'g1', 'B') + task('Tape', 'g1', 'D', 'completed')

  test.each([
    ['one group', body(group('g1')) + move, 'Van | ✓Tape | Keys'],
    [
      'several groups among headings and checkboxes',
      body(`<h2>Now</h2>${group('g10')}<div><en-todo/>Call</div><h2>Later</h2>${group('g1')}${group('empty')}`) +
        move +
        task('Buy &lt;b&gt; tags', 'g10', 'Z'),
      '§Now | Buy <b> tags | Call | §Later | Van | ✓Tape | Keys',
    ],
    [
      'a group that is an empty element',
      body('<div style="--en-id: g1; --en-task-group: true"/><div><en-todo/>Call</div>') + move,
      'Van | ✓Tape | Keys | Call',
    ],
    ['a group that the text lacks', body('<div>Call</div>') + move, 'Call | Van | ✓Tape | Keys'],
  ])("Evernote's tasks arrive in their place and order, without its notice, from %s", async (_, note, items) =>
    expect(await importFile('a.enex', enex(note))).toMatchObject({ items, unread: [] }),
  )

  test("Evernote's encrypted text is reported and gives no item", async () => {
    const note = body('<div>Call</div><en-crypt cipher="AES">RU5DMI1mnQ7fKjBk</en-crypt>')
    expect(await importFile('a.enex', enex(note))).toMatchObject({ items: 'Call', unread: ['hidden: '] })
  })

  test("a web page's fallback text for a video or frame gives no item", async () => {
    const page = '<html><body><p>Call</p><video>No video support</video><iframe>No frames</iframe></body></html>'
    expect((await importFile('a.html', page)).items).toBe('Call')
  })
})
