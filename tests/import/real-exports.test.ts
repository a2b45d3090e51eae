/** Imports the export files in tests/support/exports. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { readFiles } from '../../client/import/read-sources.ts'
import { show } from './preview.ts'

const EXPORTS = join(import.meta.dirname, '../support/exports')

/** The lines that importing these files into one list would add. Done lines start with ✓. */
async function linesOf(...paths: readonly string[]): Promise<readonly string[]> {
  const files = paths.map((path) => new File([readFileSync(join(EXPORTS, path))], basename(path)))
  return (await readFiles(files, 'one-list', ['en'])).flatMap((source) => {
    if ('why' in source) return [`${source.file}: ${source.why}`]
    const { content } = source
    const lines = content.is === 'lines' ? content.lines : content.table.linesOf(content.table.likely)
    return lines.filter(({ excluded }) => !excluded).map(show)
  })
}

test.each(['vikunja.zip', 'vikunja-2021.zip'])(
  'imports %s with its ticks, and each project as a section',
  async (name) => {
    expect(await linesOf(name)).toEqual([
      '§Flat',
      'Bleed the radiators',
      '✓Pay the rent',
      'Oil the door',
      '§Garden',
      'Sow beans',
    ])
  },
)

test('imports a table with a date before its done column with the right ticks', async () => {
  expect(await linesOf('date-before-done.csv')).toEqual(['Milk', '✓Bread', 'Eggs'])
})

test('imports the notes of a Joplin export as one list with their ticks', async () => {
  const notes = readdirSync(join(EXPORTS, 'joplin'))
    .toSorted()
    .map((name) => join('joplin', name))
  expect(await linesOf(...notes)).toEqual(['Collect the coat', '✓Post the parcel', 'Renew the library card'])
})
