/** The import sheets of the list page and the front page, with file formats whose parsing needs a browser. */
import { strToU8, zipSync } from 'fflate'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { dropOrPaste, dropOrPasteAll } from '../support/drop-or-paste.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

/**
 * The lines of the import preview: done lines start with ✓, headings with §, and lines that are left out are in
 * parentheses.
 */
const preview = async (page: Page): Promise<readonly string[]> => {
  const rows = page.getByRole('dialog', { name: 'Import' }).getByRole('list', { name: 'Preview' }).getByRole('listitem')
  await rows.first().waitFor()
  return rows.evaluateAll((all) =>
    all.map((row) => {
      const text = row.querySelector('span')!.textContent
      if (row.querySelector('[role=heading]') !== null) return `§${text}`
      return row.classList.contains('out') ? `(${text})` : `${row.classList.contains('done') ? '✓' : ''}${text}`
    }),
  )
}

const EVERNOTE = `<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE en-export SYSTEM "http://xml.evernote.com/pub/evernote-export3.dtd">
<en-export application="Evernote">
  <note><title>Trip</title><content><![CDATA[<?xml version="1.0"?><!DOCTYPE en-note SYSTEM "http://xml.evernote.com/pub/enml2.dtd">
    <en-note><div><en-todo checked="true"/>Kite &amp; line</div><div><en-todo/>Sail</div>
    <ul style="--en-todo:true;"><li style="--en-checked:true;"><div>Oar</div></li><li style="--en-checked:false;"><div>Bait</div></li></ul>
    </en-note>]]></content><task><title>Anchor</title><taskStatus>completed</taskStatus></task></note>
</en-export>`
const NOTION = `<html><head><title>Trip</title><style>li { color: red }</style></head><body><article><h1 class="page-title">Trip</h1>
  <ul class="to-do-list"><li><div class="checkbox checkbox-on"></div> <span class="to-do-children-checked">Kite</span></li></ul>
  <ul class="to-do-list"><li><div class="checkbox checkbox-off"></div> <span class="to-do-children-unchecked">Sail</span></li></ul></article></body></html>`
const KEEP = `<?xml version="1.0" ?><!DOCTYPE html><html><head><title>Trip</title></head><body><div class="note"><div class="title">Trip</div>
  <div class="content"><ul class="list"><li class="listitem checked"><span class="bullet">&#9745;</span> <span class="text">Kite</span></li>
  <li class="listitem"><span class="bullet">&#9744;</span> <span class="text">Sail</span></li></ul></div></div></body></html>`
/** A Google Keep text note. The date and label around the content are metadata, not items. */
const NOTE = `<?xml version="1.0" ?><!DOCTYPE html><html><head><title>Trip</title></head><body><div class="note">
  <div class="heading"><div class="meta-icons"></div>Mar 5, 2026, 10:00:00 AM</div><div class="title">Trip</div>
  <div class="content">Kite<br>Sail &amp; rope, 2 * 3 * 4</div>
  <div class="chips"><span class="chip label"><span class="label-name">Home</span></span></div></div></body></html>`
/** Many sites export an HTML table with an .xls file name. */
const TABLE = `<html xmlns:x="urn:schemas-microsoft-com:office:excel"><head><meta charset="utf-8"></head><body><table>
  <tr><th>Item</th><th>Amount</th><th>Done</th></tr><tr><td>Kite</td><td>2</td><td>yes</td></tr><tr><td>Sail<br>white</td><td>1</td><td></td></tr>
  </table></body></html>`
const SHEET = `<meta charset="utf-8"><div class="ritz grid-container"><table class="waffle"><thead><tr><th class="row-header"></th>
  <th class="column-headers-background">A</th><th class="column-headers-background">B</th></tr></thead><tbody>
  <tr><th class="row-headers-background">1</th><td>Item</td><td>Done</td></tr>
  <tr><th class="row-headers-background">2</th><td>Kite</td><td>TRUE</td></tr></tbody></table></div>`
/** A Notion database table, with a Notion checkbox and form checkboxes. */
const BOXES = `<table><tr><th>Name</th><th>Done</th></tr><tr><td>Kite</td><td><div class="checkbox checkbox-on"></div></td></tr>
  <tr><td>Sail</td><td><input type="checkbox"></td></tr><tr><td>Oar</td><td><input type="checkbox" checked></td></tr></table>`
const OUTLINE = `<?xml version="1.0"?><opml version="2.0"><head><title>Trip</title></head><body>
  <outline text="Boat"><outline text="Kite" _complete="true"/><outline text="Sail &amp;amp; rope"/></outline></body></opml>`

test('HTML and XML exports from Evernote, Notion, Keep, outliners and spreadsheets are imported with their done marks', async () => {
  const page = await openPage('state=list')
  for (const [name, text, lines] of [
    ['trip.enex', EVERNOTE, ['✓Kite & line', 'Sail', '✓Oar', 'Bait', '✓Anchor']],
    ['trip.html', NOTION, ['✓Kite', 'Sail']],
    ['keep.html', KEEP, ['✓Kite', 'Sail']],
    ['trip.opml', OUTLINE, ['Boat', '✓Kite', 'Sail & rope']],
    ['note.html', NOTE, ['Kite', 'Sail & rope, 2 * 3 * 4']],
    ['trip.xls', TABLE, ['(Item)', '✓Kite', 'Sail\nwhite']],
    ['trip.htm', SHEET, ['(Item)', '✓Kite']],
    ['boxes.html', BOXES, ['(Name)', '✓Kite', 'Sail', '✓Oar']],
    ['lines.html', '<p><del>Kite</del></p><p>Sail</p>', ['✓Kite', 'Sail']],
    ['struck.html', '<!doctype html><ul><li><s>Kite</s><li><s>Red</s> sail</ul>Oar', ['✓Kite', 'Red sail', '(Oar)']],
  ] as const) {
    await dropOrPaste(page, 'drop', text, name)
    await expect.poll(() => preview(page), { message: name }).toEqual(lines)
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  }
})

test.each([
  '<?xml version="1.0"?><plist version="1.0"><dict><key>a</key></dict></plist>',
  '<?xml version="1.0"?>\n<tasks>\n<task>Ki',
  '<tasks><task><id>1</id><title>Kite</title></task></tasks>',
])('importing XML that has no list shows an error that names the format: %j', async (text) => {
  const page = await openPage('state=list')
  await dropOrPaste(page, 'drop', text, 'tasks.xml')
  await page.getByRole('alert').getByText('This is XML, and no list was found in it.').waitFor()
})

test('items are imported from a zip archive and from Word documents', async () => {
  const page = await openPage('state=list')
  const zip = (files: Readonly<Record<string, string>>) =>
    Array.from(zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]))))
  const line = (...text: readonly string[]) =>
    `<w:p><w:r>${text.map((one) => `<w:t>${one}</w:t>`).join('</w:r><w:r>')}</w:r></w:p>`
  const word = (body: string) =>
    zip({
      '[Content_Types].xml': '<Types/>',
      'word/document.xml': `<w:document xmlns:w="w"><w:body>${body}</w:body></w:document>`,
    })
  const row = (...cells: readonly string[]) =>
    `<w:tr>${cells.map((cell) => `<w:tc>${line(cell)}</w:tc>`).join('')}</w:tr>`
  const struck = (is: string, text: string) =>
    `<w:p><w:r><w:rPr><w:strike w:val="${is}"/></w:rPr><w:t>${text}</w:t></w:r></w:p>`
  for (const [name, bytes] of [
    [
      'takeout.zip',
      zip({ 'Keep/Trip.json': '{"title":"Trip","listContent":[{"text":"Kite","isChecked":true},{"text":"Sail"}]}' }),
    ],
    ['trip.docx', word(line('☒ Ki', 'te') + line('☐ Sail'))],
    ['table.docx', word(`<w:tbl>${row('☒', 'Kite')}${row('☐', 'Sail')}</w:tbl>`)],
    ['breaks.docx', word('<w:p><w:r><w:t>☒ Kite</w:t><w:br/><w:t>☐ Sail</w:t></w:r></w:p>')],
    ['struck.docx', word(struck('1', 'Kite') + struck('0', 'Sail'))],
  ] as const) {
    await dropOrPasteAll(page, 'drop', '', { [name]: bytes })
    await expect.poll(() => preview(page), { message: name }).toEqual(['✓Kite', 'Sail'])
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  }
})

test('headings in a web page and in a Word document become sections', async () => {
  const page = await openPage('state=list')
  const body =
    '<w:p><w:pPr><w:pStyle w:val="Heading2"/></w:pPr><w:r><w:t>Toys</w:t></w:r></w:p><w:p><w:r><w:t>Kite</w:t></w:r></w:p>'
  const parts = {
    '[Content_Types].xml': '<Types/>',
    'word/document.xml': `<w:document xmlns:w="w"><w:body>${body}</w:body></w:document>`,
  }
  const word = Array.from(
    zipSync(Object.fromEntries(Object.entries(parts).map(([name, text]) => [name, strToU8(text)]))),
  )
  for (const files of [{ 'a.html': '<h1>Trip</h1><h2>Toys</h2><ul><li>Kite</li></ul>' }, { 'a.docx': word }]) {
    await dropOrPasteAll(page, 'drop', '', files)
    await expect.poll(() => preview(page)).toEqual(['§Toys', 'Kite'])
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  }
})

test('a category column becomes sections, which can be turned off and are not counted as items', async () => {
  const page = await openPage('state=list')
  await dropOrPaste(page, 'drop', 'Item,Category\nKite,Toys\nRye,Food\nBall,Toys', 'a.csv')
  const grouped = ['(Item)', '§Toys', 'Kite', 'Ball', '§Food', 'Rye']
  await expect.poll(() => preview(page)).toEqual(grouped)
  await page.getByText('a.csv, 4 lines').waitFor()
  const column = page.getByRole('group', { name: 'Section column' })
  await column.getByRole('radio', { name: 'No column' }).check({ force: true })
  await expect.poll(() => preview(page)).toEqual(['(Item)', 'Kite', 'Rye', 'Ball'])
  await page.keyboard.press('ArrowRight')
  await expect.poll(() => preview(page)).toEqual(grouped)
  await page.getByRole('button', { name: 'Add 3 items' }).click()
  await page.getByRole('heading', { name: 'Toys' }).waitFor()
})

test('copied HTML keeps its done marks when pasted on the page or into the import sheet', async () => {
  const page = await openPage('state=list')
  const paste = (selector: string) =>
    page.evaluate((selector) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', 'Kite\nSail')
      clipboardData.setData(
        'text/html',
        '<ul><li role="checkbox" aria-checked="true"><p>Kite</p></li><li role="checkbox" aria-checked="false"><p>Sail</p></li></ul>',
      )
      document
        .querySelector(selector)!
        .dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    }, selector)
  await paste('body')
  await expect.poll(() => preview(page)).toEqual(['✓Kite', 'Sail'])
  const field = page.getByRole('dialog').getByRole('textbox')
  await field.fill('')
  await field.focus()
  await paste('dialog textarea')
  await expect.poll(() => preview(page)).toEqual(['✓Kite', 'Sail'])
})

test('several dropped files are imported together, and an unreadable one is named in an error', async () => {
  const page = await openPage('state=list')
  await dropOrPasteAll(page, 'drop', '', {
    'Trip.txt': '[x] Kite\n[ ] Sail',
    'photo.pdf': '%PDF-1.7',
    'Food.csv': 'Item,Done\nRye,yes\nOats,no\n',
  })
  await expect.poll(() => preview(page)).toEqual(['(Trip)', '✓Kite', 'Sail', '(Food)', '✓Rye', 'Oats'])
  await page.getByRole('alert').getByText('photo.pdf').waitFor()
  await page.getByRole('button', { name: 'Add 4 items' }).click()
  await page.getByRole('checkbox', { name: 'Oats', exact: true }).waitFor()
})

test('on the front page, several files and a pasted text become new lists', async () => {
  const page = await openPage('state=front')
  await dropOrPasteAll(page, 'drop', '', {
    'Trip.txt': '[x] Kite\n[ ] Sail',
    'Food.csv': 'Item,Done\nRye,yes\nOats,no\n',
  })
  await page.getByRole('button', { name: 'Leave out Food' }).click()
  await page.getByRole('button', { name: 'Create 1 list' }).waitFor()
  await page.getByRole('button', { name: 'Include Food' }).click()
  await page.getByRole('button', { name: 'Create 2 lists' }).click()
  await dropOrPaste(page, 'paste', 'Oil\nSalt')
  await page.getByRole('button', { name: 'Create 1 list' }).click()
  const actions = await page.evaluate(() => window.fake.actions)
  const list = (name: string, ...items: readonly (readonly [string, boolean])[]) => ({
    name,
    items: items.map(([text, done]) => ({ text, done })),
  })
  expect(actions).toEqual([
    {
      do: 'create-all',
      lists: [list('Trip', ['Kite', true], ['Sail', false]), list('Food', ['Rye', true], ['Oats', false])],
    },
    { do: 'create-all', lists: [list('List', ['Oil', false], ['Salt', false])] },
  ])
})

test('the user can choose which CSV column holds the done marks', async () => {
  const page = await openPage('state=list')
  await dropOrPaste(page, 'drop', 'Item,Organic\nRye,yes\nOats,no\n', 'Food.csv')
  await expect.poll(() => preview(page)).toEqual(['(Item)', 'Rye', 'Oats'])
  await page.getByRole('group', { name: 'Done column' }).getByRole('radio', { name: 'Organic' }).check({ force: true })
  await expect.poll(() => preview(page)).toEqual(['(Item)', '✓Rye', 'Oats'])
})
