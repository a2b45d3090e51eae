/** Tests importing files that hold one task each. */
import { expect, test } from 'vitest'
import { listsInMarkdown } from '../../client/import/markdown.ts'
import { readFiles } from '../../client/import/read-sources.ts'
import { mergeTaskFiles } from '../../client/import/task-files.ts'
import { zip } from '../support/zip-files.ts'
import { asNewLists, preview } from './preview.ts'

const note = (fields: string, body = ''): string => `---\n${fields}\ncreated: 2026-03-01 09:00:00Z\n---\n\n${body}`
const todo = (title: string, done: string, body = '', folder = '') => ({
  file: `${title}.md`,
  text: note(`title: ${title}\ncompleted?: ${done}`, body),
  folder,
})
const imported = (...files: readonly { file: string; text: string; folder?: string }[]): readonly string[] =>
  mergeTaskFiles(files).flatMap(({ file, text }) => asNewLists(text, file))

test('notes with a done state in their front matter become one list, with their checklists but not their prose', () => {
  const files = [
    todo('Collect the coat', 'no', 'The ticket is in the drawer.\n'),
    todo('Post the parcel', 'yes'),
    todo('Pack', 'no', '- [x] Tent\n'),
  ]
  const wanted = ['List: Collect the coat | ✓Post the parcel | Pack | ✓Tent']
  expect(imported(...files)).toEqual(wanted)
  expect(imported(...files.map((one) => ({ ...one, text: one.text.replaceAll('\n', '\r') })))).toEqual(wanted)
  expect(imported(...files.map((one) => ({ ...one, text: `\ufeff${one.text.replaceAll('\n', '\r\n')}` })))).toEqual(
    wanted,
  )
})

test('each folder of one-task files becomes a list, and other notes stay lists of their own', () => {
  const shop = { file: 'a.md', text: note('title: Shop\nstatus: open', '- Rye\n'), folder: 'Home/Todo' }
  const files = [
    todo('Hedge', 'no', '', 'Home/Todo'),
    shop,
    todo('Mail', 'no', '', 'Work/Todo'),
    todo('Pond', 'yes', '', 'Home/Todo'),
  ]
  expect(imported(...files)).toEqual(['Home / Todo: Hedge | ✓Pond', 'Shop: Rye', 'Work / Todo: Mail'])
})

test.each([
  ["title: 'Kim''s: coat'\ncompleted?: yes", "✓Kim's: coat"],
  ['title: "A \\"big\\" tent"\ndone: false', 'A "big" tent'],
  ['title: >-\n  A long\n  title\nstatus: done\ntags:\n  - home', '✓A long title'],
  ['status: open\ncompletedDate: 2026-03-01', 'Named by its file'],
])('the front matter %j gives the item %s', (fields, item) => {
  expect(imported({ file: 'Named by its file.md', text: note(fields) })).toEqual([`List: ${item}`])
})

test('a to-do’s prose is excluded, and a note that is only prose is uncertain', () => {
  expect(preview(todo('Coat', 'no', 'In the drawer.').text, 'Coat.md')).toBe('Coat | (In the drawer.)')
  expect(listsInMarkdown(note('title: Diary', 'It rained.'), () => {})).toMatchObject([
    { name: 'Diary', uncertain: true },
  ])
})

const calendar = (...lines: readonly string[]): string =>
  ['BEGIN:VCALENDAR', 'BEGIN:VTODO', ...lines, 'END:VTODO', 'END:VCALENDAR'].join('\r\n')

test('calendar and JSON files with one task each become one list, but lists with one item do not', () => {
  const tent = { file: 'Trip.ics', text: calendar('SUMMARY:Tent') }
  expect(imported(tent, { file: '2.ics', text: calendar('SUMMARY:Rope', 'STATUS:COMPLETED') })).toEqual([
    'List: Tent | ✓Rope',
  ])
  expect(imported(tent)).toEqual(['Trip: Tent'])
  const [rye, oats] = ['{"title":"Rye","done":true}', '{"title":"Oats","done":false}']
  expect(imported({ file: 'a.json', text: rye }, { file: 'b.json', text: oats })).toEqual(['List: ✓Rye | Oats'])
  expect(imported({ file: 'a.json', text: `[${rye}]` }, { file: 'b.json', text: `[${oats}]` })).toEqual([
    'a: ✓Rye',
    'b: Oats',
  ])
})

test('a calendar task’s status wins over its completion date, and a placeholder date ticks nothing', () => {
  expect(preview(calendar('SUMMARY:Tent', 'STATUS:NEEDS-ACTION', 'COMPLETED:20260301T090000Z'), 'a.ics')).toBe('Tent')
  expect(preview(calendar('SUMMARY:Tent', 'COMPLETED:19700101T000000Z'), 'a.ics')).toBe('Tent')
})

/** The preview of a calendar with these tasks. Each is a text and its further lines. */
const previewOfTasks = (...tasks: readonly (readonly string[])[]): string => {
  const entries = tasks.map(([text, ...lines]) => [`SUMMARY:${text}`, ...lines].join('\r\n'))
  return preview(calendar(entries.join('\r\nEND:VTODO\r\nBEGIN:VTODO\r\n')), 'a.ics')
}
const SALT = ['Salt', 'CREATED:20260301T090200Z']
const RICE = ['Rice', 'CREATED:20260301T090100Z']
/** Dragged to one second before the creation of `SALT`. */
const TEA = ['Tea', 'CREATED:20260301T090300Z', 'X-APPLE-SORT-ORDER:794048519']

test('calendar tasks that were never dragged sort by their creation among the dragged ones', () => {
  expect(previewOfTasks(SALT, TEA, RICE)).toBe('Rice | Tea | Salt')
  expect(previewOfTasks(SALT, TEA, ['Rice', 'CREATED:20260301T090100'])).toBe('Rice | Tea | Salt')
})

test('a calendar keeps its order if it has no sort order, or if a task’s place is unknown', () => {
  expect(previewOfTasks(SALT, RICE)).toBe('Salt | Rice')
  expect(previewOfTasks(SALT, TEA, ['Rice'])).toBe('Salt | Tea | Rice')
  expect(previewOfTasks(SALT, TEA, ['Rice', 'CREATED:1'])).toBe('Salt | Tea | Rice')
})

async function read(...files: readonly File[]): Promise<readonly string[]> {
  const sources = await readFiles(files, 'new-lists', ['en'])
  return sources.flatMap((one) => ('why' in one ? [one.why] : asNewLists(one.text, one.file)))
}

test('one-task files are merged whether they are chosen together or packed in an archive', async () => {
  const files = [todo('Coat', 'no', 'In the drawer.'), todo('Parcel', 'yes')]
  expect(await read(...files.map(({ file, text }) => new File([text], file)))).toEqual(['List: Coat | ✓Parcel'])
  const archive = zip(Object.fromEntries(files.map(({ file, text }) => [`Errands/${file}`, text])))
  expect(await read(new File([archive], 'notes.zip'))).toEqual(['Errands: Coat | ✓Parcel'])
})

test('an archive’s files of filters, labels and projects give no items', async () => {
  const metadata = JSON.stringify([{ id: 1, title: 'Red' }])
  const data = JSON.stringify([{ id: 1, title: 'Flat', tasks: [{ id: 1, title: 'Rent', done: false }] }])
  const archive = zip({
    'data.json': data,
    'filters.json': metadata,
    'labels.json': metadata,
    'projects.json': metadata,
  })
  expect(await read(new File([archive], 'export.zip'))).toEqual(['Flat: Rent'])
})
