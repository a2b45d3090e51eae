/**
 * Tests the ways in which Word saves boxes, headings, tables and changes. The rules that all formats share are in
 * rules.long.test.ts.
 */
import { expect, test } from 'vitest'
import { importPage } from './import-page.ts'
import { cell, docx, inList, paragraph, paragraphs, property, row, run, styled, table } from './word-xml.ts'

const importFile = importPage()

const font = (name: string): string => `<w:rFonts w:ascii="${name}"/>`
const level = (text: string, name = 'Arial', depth = 0): string =>
  `<w:lvl w:ilvl="${depth}">${property('lvlText', text)}<w:rPr>${font(name)}</w:rPr></w:lvl>`
const list = (id: number, levels: string, override = ''): string =>
  `<w:abstractNum w:abstractNumId="${id}">${levels}</w:abstractNum><w:num w:numId="${id}">${property('abstractNumId', id)}${override}</w:num>`
const style = (id: string, content: string): string => `<w:style w:styleId="${id}">${content}</w:style>`
const control = (checked: number, content: string): string =>
  `<w:sdt><w:sdtPr><w14:checkbox><w14:checked w14:val="${checked}"/></w14:checkbox></w:sdtPr><w:sdtContent>${content}</w:sdtContent></w:sdt>`
const formBox = (checked: number): string =>
  `<w:r><w:fldChar><w:ffData><w:checkBox>${property('default', checked)}</w:checkBox></w:ffData></w:fldChar></w:r>`

const PARTS = {
  numbering: [
    list(1, level('☐') + level('☒', 'Arial', 1)),
    list(2, level('☒')),
    list(3, level('þ', 'Wingdings')),
    list(4, level('\uf0fc', 'Wingdings')),
    list(5, level('☐'), `<w:lvlOverride w:ilvl="0">${level('☑')}</w:lvlOverride>`),
    list(6, property('numStyleLink', 'ticked')),
    list(7, level('%1.')),
  ].join(''),
  styles: [
    style('ticked', `<w:pPr>${inList(2)}</w:pPr>`),
    style('packed', property('basedOn', 'ticked')),
    style('struck', '<w:rPr><w:strike/></w:rPr>'),
    style('1', property('name', 'heading 1')),
    style('aisle', property('basedOn', '1')),
    style('outline', `<w:pPr>${property('outlineLvl', 2)}</w:pPr>`),
    style('body', `${property('basedOn', '1')}<w:pPr>${property('outlineLvl', 9)}</w:pPr>`),
    style('loop', property('basedOn', 'loop')),
    style('a3', property('name', 'Title')),
    style('10', property('name', 'toc 1')),
  ].join(''),
}
const read = (...body: readonly string[]): ReturnType<typeof importFile> =>
  importFile('a.docx', docx(body.join(''), PARTS))
const SAIL = paragraph('Sail', inList(1))

test.each(
  Object.entries({
    'boxes as bullets': paragraph('Kite', inList(2)) + SAIL,
    'the bullet of a deeper level': paragraph('Kite', inList(1, 1)) + SAIL,
    'Wingdings boxes, but not from a check mark as a bullet':
      paragraph('Kite', inList(3)) + paragraph('Sail', inList(4)),
    'a level override': paragraph('Kite', inList(5)) + SAIL,
    'a list style': paragraph('Kite', inList(6)) + SAIL,
    'an inherited bullet, unless it is turned off':
      styled('packed', 'Kite') + paragraph('Sail', property('pStyle', 'packed') + inList(0)),
    'a crossed-out line with an empty box as its bullet': paragraph('~~Kite~~', inList(1)) + SAIL,
    'a character style that crosses out': paragraph(run('Kite', property('rStyle', 'struck'))) + SAIL,
    'content controls with their own symbols': paragraphs(
      control(1, run('●')) + run('Kite'),
      control(0, run('○')) + run('Sail'),
    ),
    'content controls around cells': table(row('Kite', control(1, cell('☒'))), row('Sail', control(0, cell('☐')))),
    'form fields in cells': table(row('Kite', cell(paragraph(formBox(1)))), row('Sail', cell(paragraph(formBox(0))))),
    'bullets in empty cells': table(
      row(cell(paragraph('', inList(2))), 'Kite'),
      row(cell(paragraph('', inList(1))), 'Sail'),
    ),
    'letters in Wingdings': paragraphs(
      run('þ', font('Wingdings')) + run('Kite'),
      run('o', font('Wingdings')) + run('Sail'),
    ),
    'two boxes on one line': paragraph('☒ Kite ☐ Sail'),
    'boxes above their texts': paragraphs('☒', 'Kite', '☐', 'Sail'),
    'a table with automatic numbers': table(
      row(cell(paragraph('', inList(7))), 'Kite', '☒'),
      row(cell(paragraph('', inList(7))), 'Sail', '☐'),
    ),
    'a table with a note in its first row only': table(row('Kite', 'red', '☒'), row('Sail', '', '☐')),
    'a table whose open rows have no box': table(row('Kite', '✓'), row('Sail', '')),
    'boxes for yes and no': table(row('Item', 'Done'), row('Kite', '☒ Yes ☐ No'), row('Sail', '☐ Yes ☒ No')),
    'a first column of boxes, whatever its name': table(row('In the car', 'Item'), row('☒', 'Kite'), row('☐', 'Sail')),
    'tables within a layout table': table(row(cell(table(row('Kite', '☒'))), cell(table(row('☐', 'Sail'))))),
    'a table of one column': table(row('☒ Kite'), row('☐ Sail')),
    'a row that starts in the second column': table(
      row('No.', 'Item', 'Done'),
      row(`<w:trPr>${property('gridBefore', 1)}</w:trPr>`, 'Kite', 'x'),
      row('2', 'Sail', ''),
    ),
  }),
)('reads the ticks of a Word document from %s', async (_, body) => {
  expect((await read(body)).items).toBe('✓Kite | Sail')
})

test('finds Word headings by their style’s name, base or outline level, and skips the table of contents', async () => {
  const lines = { a3: 'Trip', '10 ': 'Toys 1', '1 ': 'Toys', body: 'Kite', aisle: 'Food', loop: 'Rye', outline: 'Boat' }
  const outcome = await read(...Object.entries(lines).map(([id, text]) => styled(id.trim(), text)), SAIL)
  expect(outcome).toMatchObject({ names: ['Trip'], items: '§Toys | Kite | §Food | Rye | §Boat | Sail' })
})

test('the heading above a Word table names the list, and a chosen column applies to all tables like it', async () => {
  const shop = (...cells: readonly string[]): string => table(row('Item', 'Shop'), row(...cells))
  const outcome = await read(styled('1', 'Shed'), shop('Nails | screws', 'Market'), paragraph(''), shop('Felt', 'Yard'))
  expect(outcome).toMatchObject({ names: ['Shed'], items: 'Nails | screws | Felt', columns: { Shop: 'Market | Yard' } })
})

test('tracked deletions and hidden text in Word are left out and named', async () => {
  const deleted = (text: string): string => `<w:del><w:r><w:delText>${text}</w:delText></w:r></w:del>`
  const outcome = await read(
    paragraph(deleted('Oar'), inList(2)),
    paragraph(`${deleted('Red ')}<w:ins>${run('Kite')}</w:ins>`, inList(1)),
    paragraph(run('Gift', '<w:vanish/>')),
    table(row('<w:trPr><w:del/></w:trPr>', '☒', 'Wax'), row('☐', 'Sail')),
  )
  expect(outcome).toMatchObject({ items: 'Kite | Sail', unread: ['deleted: Oar', 'hidden: Gift', 'deleted: Wax'] })
})
