/** Pasting, copying and importing text in the gallery. */
import type { Locator, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { galleryPages } from './gallery-pages.ts'
import { holdIdleCallbacks } from './long-gallery.ts'
import { dropOrPaste } from '../support/drop-or-paste.ts'

declare global {
  interface Window {
    copied?: string
  }
}

const openPage = galleryPages()
let page: Page
const open = async (query: string) => {
  page = await openPage(query)
}

const items = () =>
  page
    .locator('[data-item]')
    .evaluateAll((rows) =>
      rows.map((row) => `${row.querySelector('input')!.checked ? '✓' : ''}${row.querySelector('.text')!.textContent}`),
    )
const paste = (field: Locator, text: string, html = '') =>
  field.evaluate(
    (area, [text, html]) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', text)
      clipboardData.setData('text/html', html)
      area.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    },
    [text, html] as const,
  )

describe('pasting a list', { timeout: 60_000 }, () => {
  const LIST = '- Bananas\n1. Rice\n2) Beans\n☑ Towels\n-5 °C sleeping bag\n\u200b\n[x] Salt'
  const CLEAN = ['Bananas', 'Rice', 'Beans', '✓Towels', '-5 °C sleeping bag', '✓Salt']

  test('pasting lines into the add field adds one item each, and joins the first to the text already there', async () => {
    await open('state=empty')
    const box = page.getByRole('combobox', { name: 'Add an item' })
    await paste(box, LIST)
    await expect.poll(items).toEqual(CLEAN)
    await box.fill('Two ')
    await paste(box, '- kites\n- ropes')
    await expect.poll(items).toEqual([...CLEAN, 'Two kites', 'ropes'])
    await expect.poll(() => box.inputValue()).toBe('')
  })

  test('pasting lines into an item or a new row inserts them at that position', async () => {
    await open('state=list')
    const [first, ...rest] = await items()
    await page.getByRole('checkbox', { name: first!, exact: true }).focus()
    await page.keyboard.press('Enter')
    await page.keyboard.press('Control+a')
    await paste(page.getByRole('textbox', { name: `Edit ${first}` }), LIST)
    await expect.poll(items).toEqual([...CLEAN, ...rest])
    await page.keyboard.press('Enter')
    await page.keyboard.press('End')
    await page.keyboard.press('Enter')
    await paste(page.locator('textarea:focus'), '◦ Rope\n◦ [x] Kite')
    await expect.poll(items).toEqual(['Bananas', 'Rope', '✓Kite', ...CLEAN.slice(1), ...rest])
  })

  test('pasted HTML checkboxes and struck-through lines become done items', async () => {
    await open('state=empty')
    const box = page.getByRole('combobox', { name: 'Add an item' })
    const document =
      '<ul><li role="checkbox" aria-checked="true"><p><span>Milk</span></p><ul><li role="checkbox" aria-checked="false">oat</li></ul></li>'
    const site =
      '<li><input type="checkbox" checked> Rice</li><li><input type="checkbox"> Beans</li></ul><p><s>Salt</s></p><p>Tea, <s>black</s></p>'
    await paste(box, 'Milk\noat\nRice\nBeans\nSalt\nTea, black', document + site)
    await expect.poll(items).toEqual(['✓Milk', 'oat', '✓Rice', 'Beans', '✓Salt', 'Tea, black'])
  })

  test('pasting a spreadsheet cell inserts its text without the line break, and invisible characters add no item', async () => {
    await open('state=empty')
    const box = page.getByRole('combobox', { name: 'Add an item' })
    await box.fill('Buy for Ana')
    await box.evaluate((area) => (area as HTMLTextAreaElement).setSelectionRange(4, 4))
    await paste(box, 'fresh bread \r\n')
    await expect.poll(() => box.inputValue()).toBe('Buy fresh bread for Ana')
    await box.press('Enter')
    await expect.poll(items).toEqual(['Buy fresh bread for Ana'])
    await paste(box, '\u200b\r\n')
    await box.press('Enter')
    await box.fill('\u2060')
    await box.press('Enter')
    await expect.poll(items).toEqual(['Buy fresh bread for Ana'])
  })
})

describe('copying rows', { timeout: 60_000 }, () => {
  /** Selects and copies a range. `from` and `to` are each a row index and a text offset. */
  const copy = (from: readonly [number, number], to: readonly [number, number]) =>
    page.evaluate(
      ([from, to]) => {
        const textNode = (row: number) =>
          document.querySelectorAll('[data-item] .text')[row]!.querySelector('span')!.firstChild!
        document.getSelection()!.setBaseAndExtent(textNode(from[0]), from[1], textNode(to[0]), to[1])
        const clipboardData = new DataTransfer()
        document.body.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }))
        return { text: clipboardData.getData('text/plain'), html: clipboardData.getData('text/html') }
      },
      [from, to] as const,
    )

  test('selected rows are copied as lines with done marks, and part of one item as plain text', async () => {
    await open('state=list')
    await page.getByRole('checkbox').nth(3).check()
    await expect.poll(async () => (await items())[3]?.startsWith('✓')).toBe(true)
    const texts = (await items()).map((text) => text.replace('✓', ''))
    const done = (await items()).map((text) => text.startsWith('✓'))
    const lines = texts.map((text, at) => `[${done[at] ? 'x' : ' '}] ${text}`).slice(2, 6)
    const copied = await copy([2, 0], [5, texts[5]!.length])
    expect(copied).toEqual({ text: lines.join('\n'), html: lines.join('<br>') })
    expect((await copy([1, texts[1]!.length], [6, 0])).text).toBe(copied.text)
    expect((await copy([0, 2], [1, 3])).text).toBe(texts.slice(0, 2).join('\n'))
    expect((await copy([0, 1], [0, 4])).text).toBe(texts[0]!.slice(1, 4))
  })
})

test('Ctrl+C copies the selected rows, including those that are not rendered', { timeout: 60_000 }, async () => {
  await open('state=list')
  const line = (at: number) => page.locator('[data-item] .text').nth(at)
  const drag = async (from: number, to: number) => {
    const [start, end] = [(await line(from).boundingBox())!, (await line(to).boundingBox())!]
    await page.mouse.move(start.x + 1, start.y + start.height / 2)
    await page.mouse.down()
    await page.mouse.move(end.x + end.width / 2, end.y + end.height / 2, { steps: 5 })
    await page.mouse.move(end.x + end.width - 2, end.y + end.height / 2, { steps: 5 })
    await page.mouse.up()
  }
  const copied = async () => {
    await page.keyboard.press('Control+c')
    return page.evaluate(() => window.copied)
  }
  // This listener runs after the page's own.
  await page.evaluate(() =>
    addEventListener('copy', (event) => (window.copied = event.clipboardData!.getData('text/plain'))),
  )
  const all = await items()
  const asLine = (text: string) => `[${text.startsWith('✓') ? 'x' : ' '}] ${text.replace('✓', '')}`
  await drag(2, 5)
  expect(await copied()).toBe(all.slice(2, 6).map(asLine).join('\n'))

  const many = Array.from({ length: 2_000 }, (_, at) => ({
    id: `m.${at}`,
    text: `Item ${at}`,
    revision: 1,
    done: at % 2 === 1,
  }))
  await holdIdleCallbacks(page)
  await page.evaluate((many) => {
    window.fake.remote(() => many.map((item) => ({ ...item, status: { is: 'agreed' } })))
  }, many)
  await line(5).getByText('Item 5').waitFor()
  await page.evaluate(() => {
    const [first, last] = [document.querySelector('[data-item] .text span')!, document.querySelector('[data-add]')!]
    document.getSelection()!.setBaseAndExtent(first, 0, last, 0)
  })
  expect(await page.locator('[data-gap]').count()).toBeGreaterThan(0)
  expect(await copied()).toBe(many.map(({ text, done }) => `[${done ? 'x' : ' '}] ${text}`).join('\n'))
})

test('"Copy as text" in the Share sheet copies the list\'s name and items', { timeout: 60_000 }, async () => {
  await open('state=list')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Copy as text' }).click()
  await page.getByText('Copied 12 items').first().waitFor()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^Island weekend\n☐ Tent, the big one\n/)
})

test(
  'a list name is truncated between grapheme clusters at its length limit, with a validation message',
  { timeout: 60_000 },
  async () => {
    await open('state=first')
    const field = page.getByRole('textbox', { name: 'Name a new list' })
    await field.fill('a')
    await page.keyboard.insertText('👨‍👩‍👧'.repeat(30))
    await expect.poll(() => field.inputValue()).toBe(`a${'👨‍👩‍👧'.repeat(24)}`)
    await expect
      .poll(() => field.evaluate((input) => (input as HTMLInputElement).validationMessage))
      .toContain('Up to 200 characters')
    await field.press('Enter')
    await page.getByRole('heading', { name: '👨‍👩‍👧' }).waitFor()
  },
)

test(
  'the Deleted items sheet says who deleted, states its limit, and restores an item',
  { timeout: 60_000 },
  async () => {
    await open('state=list')
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'More' }).click()
    await page.getByRole('menuitem', { name: 'Deleted items…' }).click()
    const sheet = page.getByRole('dialog', { name: 'Deleted items' })
    await sheet.getByText('Ben deleted this, yesterday').waitFor()
    expect(await sheet.innerText()).toContain('You deleted this, yesterday')
    expect(await sheet.innerText()).toContain(`Only the last ${LIMITS.tombstones.toLocaleString('en')} deleted items`)
    await sheet.getByRole('button', { name: 'Restore: Hammock' }).click()
    await expect.poll(items).toContain('Hammock')
  },
)

describe('importing items', { timeout: 60_000 }, () => {
  const MARKET =
    'Name;Amount;Shop;Done\r\nTomatoes;6;Market;\r\nSourdough;1;Bakery;x\r\nPlaying cards;2;Dairy;\r\n"Käse, ""mild""";1;Dairy;\r\n'
  const sheet = () => page.getByRole('dialog', { name: 'Import' })
  const shown = () => sheet().getByRole('list', { name: 'Preview' }).getByRole('listitem').allInnerTexts()

  test('importing a CSV file previews the chosen column, skips the heading and duplicates, and can be undone', async () => {
    await open('state=list')
    const before = await items()
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Import…' }).click()
    const chooser = page.waitForEvent('filechooser')
    await sheet().getByRole('button', { name: 'Choose a file' }).click()
    const buffer = Buffer.from(MARKET, 'latin1')
    await (await chooser).setFiles({ name: 'market.csv', mimeType: 'text/csv', buffer })
    await sheet().getByText('market.csv, 5 lines').waitFor()
    expect((await shown()).map((line) => line.replaceAll('\n', ' '))).toEqual([
      'Name looks like a heading Include',
      'Tomatoes',
      'Sourdough',
      'Playing cards already on the list Include',
      'Käse, "mild"',
    ])
    await sheet().getByRole('radio', { name: 'Shop' }).check({ force: true })
    expect((await shown())[1]).toBe('Market')
    await sheet().getByRole('radio', { name: 'Name' }).check({ force: true })
    await sheet().getByRole('button', { name: 'Leave out Tomatoes' }).click()
    await sheet().getByRole('button', { name: 'Include Playing cards' }).click()
    await sheet().getByRole('button', { name: 'Add 3 items' }).click()
    await expect.poll(items).toEqual([...before, '✓Sourdough', 'Playing cards', 'Käse, "mild"'])
    await page.keyboard.press('Control+z')
    await expect.poll(items).toEqual(before)
  })

  test('a dropped file and lines pasted outside any field open the import sheet and add items', async () => {
    await open('state=list')
    const before = await items()
    await dropOrPaste(page, 'drop', '- [x] Kite\n- Rope\n', 'trip.md')
    await sheet().getByRole('button', { name: 'Add 2 items' }).click()
    await expect.poll(items).toEqual([...before, '✓Kite', 'Rope'])
    await dropOrPaste(page, 'paste', 'Oil\nSalt\nRope')
    await sheet().getByRole('button', { name: 'Add 2 items' }).click()
    await expect.poll(items).toEqual([...before, '✓Kite', 'Rope', 'Oil', 'Salt'])
  })

  test('importing a truncated workbook shows advice and adds nothing', async () => {
    await open('state=list')
    await dropOrPaste(page, 'drop', 'PK\u0003\u0004', 'market.xlsx')
    await sheet().getByText('Download or export it again').waitFor()
    await expect.poll(() => sheet().getByRole('button', { name: 'Add', exact: true }).isDisabled()).toBe(true)
    await page.keyboard.press('Escape')
    await expect.poll(() => sheet().count()).toBe(0)
  })
})
