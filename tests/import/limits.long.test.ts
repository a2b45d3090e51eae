/** Tests the size limits of an import, and that no failure goes unreported. */
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { contentOf } from '../../client/import/parse.ts'
import { readFiles, readPasted, type ImportTarget } from '../../client/import/read-sources.ts'
import { mergeTaskFiles } from '../../client/import/task-files.ts'
import { zip } from '../support/zip-files.ts'

vi.mock('../../client/import/parse.ts', { spy: true })
vi.mock('../../client/import/task-files.ts', { spy: true })
vi.setConfig({ testTimeout: 60_000 })
beforeEach(() => void vi.mocked(contentOf).mockClear())

const MB = 1024 * 1024
const repeat = (times: number, line: (at: number) => string, separator = '\n'): string =>
  Array.from({ length: times }, (_, at) => line(at)).join(separator)
const items = (times: number): string => repeat(times, (at) => `Item ${at}`)
const savedCopy = (lists: number, length: number): string =>
  repeat(lists, (list) => `List ${list}\n\n${repeat(length, (at) => `[ ] Item ${at}`)}\n`)

/** Each source's name, followed by the reason if it is refused. */
async function outcomes(target: ImportTarget, files: Readonly<Record<string, BlobPart>>): Promise<readonly string[]> {
  const read = await readFiles(
    Object.entries(files).map(([name, content]) => new File([content], name)),
    target,
    ['en'],
  )
  return read.map((one) => ('why' in one ? `${one.file}: ${one.why}` : one.file))
}

describe.each(['one-list', 'new-lists'] as const)('importing into %s', (target) => {
  test.each([
    ['lines.txt', 'too-many-items', () => items(50_000)],
    ['more-lines.txt', 'too-many-items', () => items(500_000)],
    ['mac-lines.txt', 'too-many-items', () => repeat(50_000, String, '\r')],
    ['copy.txt', 'too-many-items', () => savedCopy(1, 50_000)],
    ['rows.csv', 'too-many-items', () => `Item,Done\n${repeat(200_000, (at) => `"Item ${at}",no`)}`],
    ['tasks.json', 'too-many-items', () => `[${repeat(50_000, (at) => `{"title":"Item ${at}"}`, ',')}]`],
    ['note.json', 'too-many-items', () => JSON.stringify({ textContent: items(50_000) })],
    ['nested.json', 'too-many-items', () => '['.repeat(MB)],
    ['page.html', 'too-many-items', () => `<ul>${'<li>Item</li>'.repeat(50_000)}</ul>`],
    [
      'tasks.ics',
      'too-many-items',
      () => `BEGIN:VCALENDAR\n${'BEGIN:VTODO\nSUMMARY:a\nEND:VTODO\n'.repeat(50_000)}END:VCALENDAR`,
    ],
    ['letters.txt', 'long-line', () => 'a'.repeat(5 * MB)],
    ['spaces.md', 'long-line', () => `a${' '.repeat(5 * MB)}b`],
    ['commas.csv', 'long-line', () => 'a,'.repeat(2 * MB)],
  ])('refuses %s as %s without parsing it, as a file and in an archive', async (file, why, make) => {
    const text = make()
    expect(await outcomes(target, { [file]: text })).toEqual([`${file}: ${why}`])
    expect(await outcomes(target, { 'a.zip': zip({ [file]: text }, 0) })).toEqual([`${file}: ${why}`])
    expect(contentOf).not.toHaveBeenCalled()
  })

  test('refuses pasted text with too many lines without parsing it', () => {
    expect(readPasted(items(50_000), target)).toEqual([{ file: '', why: 'too-many-items' }])
    expect(contentOf).not.toHaveBeenCalled()
  })

  const task = (at: number): object => ({
    title: `Item ${at}`,
    done: false,
    labels: Array.from({ length: 30 }, String),
  })
  test.each([
    [
      'indented.json',
      () =>
        JSON.stringify(
          Array.from({ length: 3_000 }, (_, at) => task(at)),
          null,
          2,
        ),
    ],
    ['notes.csv', () => `Item,Notes\n${repeat(3_000, (at) => `Item ${at},"${'A ""note""\n'.repeat(15)}"`)}`],
    ['slightly-too-long.txt', () => items(5_100)],
    ['picture.md', () => `- Rye\n- Oats\n\n![](data:image/png;base64,${'A'.repeat(MB)})`],
  ])('accepts %s', async (file, make) => expect(await outcomes(target, { [file]: make() })).toEqual([file]))
})

test('an export of many lists is accepted as new lists, and refused for one list', async () => {
  const files = { 'all.txt': savedCopy(12, 4_000) }
  expect(await outcomes('one-list', files)).toEqual(['all.txt: too-many-items'])
  expect(await outcomes('new-lists', files)).toEqual(['all.txt'])
})

test('the lines of several files are added up before any is parsed', async () => {
  const files = (count: number): Record<string, string> =>
    Object.fromEntries(Array.from({ length: count }, (_, at) => [`${at}.txt`, items(4_000)]))
  expect(await outcomes('one-list', files(11))).toEqual([': too-many-items'])
  expect(await outcomes('new-lists', files(70))).toEqual([': too-many-lines'])
  expect(contentOf).not.toHaveBeenCalled()
})

test('far more items than a list holds are not offered for one list', async () => {
  expect(await outcomes('one-list', { 'a.txt': items(7_000), 'b.txt': 'Rye' })).toEqual([
    'a.txt: too-many-items',
    'b.txt',
  ])
  expect(await outcomes('one-list', { 'a.txt': items(4_000), 'b.txt': items(4_000) })).toEqual([': too-many-items'])
})

test('a long run of blank lines or spaces is shortened before parsing', async () => {
  await outcomes('one-list', { 'a.md': `- Rye${'\n'.repeat(30_000)}- Rolled${' '.repeat(30_000)}oats` })
  expect(contentOf).toHaveBeenCalledWith('a.md', '- Rye\n\n- Rolled oats', expect.any(Function))
})

test('files and archives share one size limit', async () => {
  const padded = `["Rye","Oats"]${' '.repeat(8 * MB)}`
  const files = {
    'a.json': padded,
    'b.zip': zip({ 'b.json': padded }),
    'c.json': padded,
    'd.zip': zip({ 'd.json': padded }),
  }
  expect(await outcomes('new-lists', files)).toEqual(['a.json', 'b.json', 'c.json: too-large', 'd.zip: too-large'])
})

test('an exception in a parser refuses that file only', async () => {
  vi.mocked(contentOf).mockImplementationOnce(() => {
    throw new RangeError('Maximum call stack size exceeded')
  })
  expect(await outcomes('one-list', { 'a.zip': zip({ 'a.txt': 'Rye', 'b.txt': 'Oats' }) })).toEqual([
    'a.txt: failed',
    'b.txt',
  ])
})

test('an exception while files are merged is reported', async () => {
  vi.mocked(mergeTaskFiles).mockImplementationOnce(() => {
    throw new RangeError('Invalid string length')
  })
  expect(await outcomes('one-list', { 'a.md': 'Rye', 'b.md': 'Oats' })).toEqual([': failed'])
})

test('a file that the browser can no longer read is reported', async () => {
  const file = new File(['Rye'], 'moved.txt')
  vi.spyOn(file, 'slice').mockReturnValue(
    Object.assign(new Blob(), { arrayBuffer: () => Promise.reject(new Error('NotFoundError')) }),
  )
  expect(await readFiles([file], 'one-list', ['en'])).toEqual([{ file: 'moved.txt', why: 'failed' }])
})

test('a damaged file in an archive is refused, and a file without a list only if there is nothing else', async () => {
  const archive = zip({ 'a.txt': 'Rye', 'b.zip': 'PK', 'settings.json': '{}' })
  expect(await outcomes('one-list', { 'a.zip': archive })).toEqual(['a.txt', 'b.zip: damaged'])
  expect(await outcomes('one-list', { 'a.zip': zip({ 'settings.json': '{}' }) })).toEqual(['a.zip: nothing'])
})

test('a folder without lists is reported', async () => {
  expect(await outcomes('one-list', {})).toEqual([': nothing'])
})
