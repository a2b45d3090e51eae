import { expect, test } from 'vitest'
import { listNameFromFile, withoutDuplicates } from '../../client/import/file-names.ts'

test.each([
  ['Home [2203306141].csv', 'Home'],
  ['Home [6Crg8jQ886Wh4P5g].csv', 'Home'],
  ['Packing 1f2e3d4c5b6a79880123456789abcdef_all.csv', 'Packing'],
  ['2019-03-05T10_00_00.000+01_00.json', '2019-03-05 10:00'],
  ['v1.2 plan.txt', 'v1.2 plan'],
  ['Call [Ana or Ben].txt', 'Call [Ana or Ben]'],
])('the file %s gives the list name %s', (file, name) => expect(listNameFromFile(file)).toBe(name))

test('keeps only one file of a list that Google Keep or Notion exported twice', () => {
  const id = '1f2e3d4c5b6a79880123456789abcdef'
  const names = [
    'Keep/Trip.html',
    'Keep/Trip.json',
    'Keep/Other.html',
    `Packing ${id}.csv`,
    `Packing ${id}_all.csv`,
    `Packing/Tent ${id}.md`,
    `Notes/Tent ${id}.md`,
  ]
  expect(withoutDuplicates(names.map((name) => ({ name }))).map(({ name }) => name)).toEqual([
    'Keep/Trip.json',
    'Keep/Other.html',
    `Packing ${id}_all.csv`,
    `Notes/Tent ${id}.md`,
  ])
})
