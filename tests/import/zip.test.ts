/** Tests damaged archives, the encodings of names, and workbooks that are spelled unusually. */
import { crc32 } from 'node:zlib'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { readArchive } from '../../client/import/archives.ts'
import { LEGACY_ENCODINGS } from '../../client/import/legacy-encodings.ts'
import { readFiles } from '../../client/import/read-sources.ts'
import { workbook, zip } from '../support/zip-files.ts'

async function read(bytes: Uint8Array, language = 'en'): Promise<readonly string[] | string> {
  const texts = await readArchive('a', Uint8Array.from(bytes), [language])
  return typeof texts === 'string' ? texts : texts.map(({ file, text }) => `${file}: ${text}`)
}

const replaced = (bytes: Uint8Array, from: string, to: string): Uint8Array =>
  Buffer.from(Buffer.from(bytes).toString('latin1').replaceAll(from, to), 'latin1')

function named(hex: string, extra: Record<number, Uint8Array> = {}): Uint8Array {
  const blank = `${'_'.repeat(hex.length / 2)}.txt`
  return replaced(
    zipSync({ [blank]: [strToU8('Rye'), { extra }] }),
    blank,
    `${Buffer.from(hex, 'hex').toString('latin1')}.txt`,
  )
}

test.each([0, 1] as const)('no changed bit in an archive of level %i gives another name or text', async (level) => {
  const bytes = zip({ 'a.txt': 'Milk\nEggs\nMilk rolls' }, level)
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    const texts = await read(bytes.with(bit >> 3, bytes[bit >> 3]! ^ (1 << (bit & 7))))
    if (typeof texts !== 'string' && texts.length > 0) {
      expect(texts, `bit ${bit}`).toEqual(['a.txt: Milk\nEggs\nMilk rolls'])
    }
  }
})

test('one damaged entry refuses the whole archive or workbook', async () => {
  for (const files of [{ 'a.txt': 'Oats', 'b.txt': 'Rye' }, unzipSync(workbook({ A: [['Rye']] }))]) {
    expect(await read(replaced(zip(files, 0), 'Rye', 'Dye'))).toBe('damaged')
  }
})

test.each([
  ['Pão', 'en es', '50c66f'],
  ['Indkøb', 'en es', '496e646b9b62'],
  ['Größe', 'en es', '477294e165'],
  ['Nákup', 'en cs', '4ea06b7570'],
  ['Książki', 'en cs', '4b7369a5be6b69'],
  ['Věci', 'en cs', '56d86369'],
  ['Příští týden', 'en cs', '50fda1e774a12074ec64656e'],
  ['تسوق', 'ar', 'a2abede7'],
  ['Покупки', 'en ru', '8faeaae3afaaa8'],
  ['買い物', 'en ja', '948382a295a8'],
  ['Einkäufe', 'de', '45696e6be4756665'],
  ['Café', 'de', '436166e9'],
  ['Nákup', 'cs', '4ee16b7570'],
  ['تسوق', 'ar', 'cad3e6de'],
  ['Alışveriş', 'tr', '416c8d9f766572699f'],
  ['Ψώνια', 'el', '96e9a4a098'],
])('decodes the legacy name %s in the languages %s from %s', async (name, languages, hex) => {
  for (const language of languages.split(' ')) expect(await read(named(hex), language)).toEqual([`${name}.txt: Rye`])
})

// These bytes are plausible in Windows-1252 too, as "étiles" and "· faire".
test.each([
  ['Útiles', 'e974696c6573'],
  ['À faire', 'b7206661697265'],
])(
  'the ambiguous legacy name %s is reported as detected, and is read in the code page that the user chose',
  async (name, hex) => {
    const files = [new File([Uint8Array.from(named(hex))], 'a.zip')]
    const uses: string[] = []
    await readFiles(files, 'new-lists', ['es'], undefined, { onDetected: (use) => uses.push(use) })
    expect(uses).toEqual(['names'])
    const chosen = { names: LEGACY_ENCODINGS.find(({ id }) => id === 'cp850') }
    expect(await readFiles(files, 'new-lists', ['es'], undefined, { chosen })).toMatchObject([{ file: `${name}.txt` }])
  },
)

test.each([
  ['a.txt', 'تسوق.txt'],
  ['renamed.txt', 'a.txt'],
])('a Unicode path field made for %s gives a.txt the name %s', async (original, name) => {
  const field = Buffer.from('\u0001....تسوق.txt')
  field.writeUInt32LE(crc32(original), 1)
  expect(await read(named('61', { 0x7075: field }))).toEqual([`${name}: Rye`])
})

test.each([
  ['no addresses', / r="\w+"/g, ''],
  ['some addresses', / r="(?:B\d|2)"/g, ''],
  ['part names in another case', /^xl\/w/g, 'XL/W'],
  ['relative targets', /"worksheets/g, '"./../xl/worksheets'],
  ['backslashes', /worksheets\//g, 'worksheets\\'],
  ['another main part', /workbook\.xml/g, 'book2.xml'],
])('reads a workbook with %s', async (_, from, to) => {
  const parts = Object.entries(
    unzipSync(
      workbook({
        A: [
          ['Rye', 1],
          ['', 2],
        ],
      }),
    ),
  )
  const changed = parts.map(([path, xml]) => [path.replace(from, to), strFromU8(xml).replace(from, to)] as const)
  expect(await read(zip(Object.fromEntries(changed)))).toEqual(['a: sep=\t\n"Rye"\t"1"\n""\t"2"'])
})
