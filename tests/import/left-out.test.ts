/** Tests that an import names whatever it does not read, however the files arrive. */
import { unzipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { readFiles } from '../../client/import/read-sources.ts'
import { workbook, zip } from '../support/zip-files.ts'
import { asNewLists } from './preview.ts'

type Files = Readonly<Record<string, string | Uint8Array<ArrayBuffer>>>

async function read(files: readonly File[]) {
  const left = new Set<string>()
  const sources = await readFiles(files, 'new-lists', ['en'], ({ name, why }) => left.add(`${why}: ${name}`))
  const lists = sources.flatMap((one) => ('why' in one ? [`${one.file}: ${one.why}`] : asNewLists(one.text, one.file)))
  return { lists, left: [...left].toSorted() }
}

const loose = (files: Files) =>
  Object.entries(files).map(([path, content]) => new File([content], path.replace(/.*\//, '')))
const archive = (files: Files, spell = (path: string) => path) =>
  loose({ 'a.zip': zip(Object.fromEntries(Object.entries(files).map(([path, content]) => [spell(path), content]))) })
const folder = (files: Files) =>
  loose(files).map((file, at) => Object.assign(file, { webkitRelativePath: `Export/${Object.keys(files)[at]}` }))

const [FOOD, TOOLS, PARTY] = ['- [ ] Rye\n- [x] Oats', '- [ ] Saw\n- [ ] Awl', '- [ ] Hats\n- [ ] Cake']

describe.each<readonly [string, (files: Files) => readonly File[]]>([
  ['an archive', archive],
  ['an archive with ./ paths', (files) => archive(files, (path) => `./${path}`)],
  ['an archive with backslashes', (files) => archive(files, (path) => `.\\${path.replaceAll('/', '\\')}`)],
  ['a nested archive', (files) => archive({ 'inner.zip': zip(files) })],
  ['a folder', folder],
])('importing %s', (_, pack) => {
  test('names every file that gives no list, except those of the operating system', async () => {
    const others = {
      'a/Plan.pdf': '%PDF',
      'cat.JPG': 'x',
      'Rich.json': '{"a":1}',
      '.git/a.txt': 'x',
      '.DS_Store': 'x',
      'Trash/Party.txt': PARTY,
    }
    expect(await read(pack({ 'Food.txt': FOOD, ...others }))).toEqual({
      lists: ['Food: Rye | ✓Oats'],
      left: ['deleted: Party', 'hidden: .git', 'media: cat.JPG', 'unknown: Plan.pdf', 'unknown: Rich.json'],
    })
  })

  test('takes the titles and the bin from an index of the notes', async () => {
    const notes = [
      { title: 'Food', text: FOOD },
      { title: 'Old', text: FOOD, trashed: true },
      { title: 'Rich', text: '{"a":1}' },
    ]
    const files = Object.fromEntries(notes.map(({ title, text }) => [`Notes/${title}-12345678.txt`, text]))
    expect(
      await read(pack({ 'Backup.txt': JSON.stringify({ items: notes.map((content) => ({ content })) }), ...files })),
    ).toEqual({
      lists: ['Food: Rye | ✓Oats'],
      left: ['copy: Backup.txt', 'deleted: Old', 'unknown: Rich.txt'],
    })
  })

  test('reads each note once, including one that only the index has', async () => {
    const activeNotes = [{ content: `Food\r\n${FOOD}` }, { content: `Tools\n${TOOLS}` }]
    const index = JSON.stringify({ activeNotes, trashedNotes: [{ content: `Party\n${PARTY}` }] })
    expect(
      await read(
        pack({ 'Food.txt': `Food\n${FOOD}`, 'trash/Party.txt': `Party\n${PARTY}`, 'source/notes.json': index }),
      ),
    ).toEqual({
      lists: ['Food: Rye | ✓Oats', 'Tools: Saw | Awl'],
      left: ['copy: notes.json', 'deleted: Party'],
    })
  })

  test('reads a list in two formats once, unless its name or ticks differ', async () => {
    const files = {
      'Food.md': FOOD,
      'Food.csv': 'Item,Done\nRye,no\nOats,yes',
      'Food.txt': 'Rye\nOats',
      'Camp-1a2b3c4d.txt': FOOD,
    }
    expect(await read(pack(files))).toEqual({
      lists: ['Food: Rye | ✓Oats', 'Food: Rye | Oats', 'Camp: Rye | ✓Oats'],
      left: ['copy: Food.csv'],
    })
  })

  test('names the hidden sheets, comments and pictures of a workbook', async () => {
    const parts = unzipSync(workbook({ A: [['Rye'], ['Oats']], 'R&amp;D': [['kg']] }, { 'R&amp;D': 'hidden' }))
    const comments = '<comments><comment><text><t>Ask </t><t>Ana</t></text></comment></comments>'
    expect(
      await read(pack({ 'Food.xlsx': zip({ ...parts, 'xl/comments1.xml': comments, 'xl/media/image1.png': 'x' }) })),
    ).toEqual({
      lists: ['Food: Rye | Oats'],
      left: ['aside: Ask Ana', 'hidden: R&D', 'media: image1.png'],
    })
  })
})

test('a bin is read if the user chose nothing else', async () => {
  expect(await read(archive({ 'Trash/Party.txt': PARTY }))).toEqual({ lists: ['Party: Hats | Cake'], left: [] })
})

test('a task stays in its list when another file has the same text', async () => {
  const { lists } = await read(loose({ 'a.json': '[{"text":"Rye"},{"text":"Oats"}]', 'b.txt': 'Rye' }))
  expect(lists).toEqual(['a: Rye | Oats', 'b: Rye'])
})

test('the text around a new list is named', async () => {
  expect((await read(loose({ 'a.md': `# Food\n\nAsk Ana first.\n\n${FOOD}` }))).left).toEqual(['aside: Ask Ana first.'])
})
