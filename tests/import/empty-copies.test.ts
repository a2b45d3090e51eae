/** The saved copy of a list without items. */
import { expect, test } from 'vitest'
import { listsIn } from '../../client/import/parse.ts'
import { readFiles } from '../../client/import/read-sources.ts'
import { asJson, asMarkdown } from '../../client/text/export-formats.ts'
import { asText } from '../../client/text/saved-copy.ts'

async function listsOf(name: string, text: string) {
  const sources = await readFiles([new File([text], name)], 'new-lists', ['en'])
  return sources.flatMap((one): readonly unknown[] => ('why' in one ? [one.why] : listsIn(one.file, one.text)))
}

test.each([
  ['Renamed.txt', asText('Camping', [])],
  ['Camping.txt', 'Camping\n\n'],
  ['Renamed.json', asJson('Camping', [])],
  ['Renamed.md', asMarkdown('Camping', [])],
])('the saved copy %s of an empty list is imported as an empty list', async (name, text) => {
  expect(await listsOf(name, text)).toMatchObject([{ name: 'Camping', items: [] }])
})

test('a text file with one line that is not its name has that item', async () => {
  expect(await listsOf('Camping.txt', 'Tent\n\n')).toEqual([
    { name: 'Camping', items: [{ text: 'Tent', done: false }] },
  ])
})
