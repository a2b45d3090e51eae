/** A table's amounts in the import previews, wherever it is pasted. */
import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const CELLS = 'Item\tQuantity\tUnit\tPrice\nFlour\t500\tg\t0.99\nSalt\t1\t\t0.49\n'
const ITEMS = [{ text: '500 g Flour' }, { text: 'Salt' }]

const pasteCells = (field: Locator): Promise<void> =>
  field.evaluate((element, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    element.dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData }))
  }, CELLS)

test.each(['list', 'front'])('on the %s page, the items and Not imported follow the amount column', async (state) => {
  const page = await openPage(`state=${state}`)
  await page.setViewportSize({ width: 390, height: 720 })
  await dropOrPaste(page, 'paste', CELLS)
  const sheet = page.getByRole('dialog', { name: 'Import' })
  const unread = () => sheet.getByRole('region', { name: 'Not imported' }).locator('bdi').allInnerTexts()
  await sheet.getByText('500 g Flour').waitFor()
  expect(await unread()).toEqual(['Price'])
  await sheet.getByRole('group', { name: 'Amount column' }).getByRole('radio', { name: 'Quantity' }).press('ArrowLeft')
  await sheet.getByText('Flour', { exact: true }).waitFor()
  expect(await unread()).toEqual(['Quantity', 'Unit', 'Price'])
})

test('cells that are pasted into a field open the preview, and keep its text and its position', async () => {
  const page = await openPage('state=list')
  const lastAdd = () => page.evaluate(() => window.fake.actions.findLast((one) => one.do === 'add'))
  const confirm = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Add 2 items' }).press('Enter')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  }
  const box = page.getByPlaceholder('Add an item')
  await box.fill('Rope')
  await page.keyboard.insertText(CELLS)
  await page.getByText('500 g Flour').waitFor()
  await page.keyboard.press('Escape')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await pasteCells(box)
  await page.getByText('500 g Flour').waitFor()
  await page.keyboard.press('Escape')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  expect(await box.inputValue()).toBe('Rope')

  const row = page.locator('[data-item]').first()
  await row.locator('.text').click()
  await pasteCells(row.locator('textarea'))
  await confirm()
  await expect.poll(lastAdd).toMatchObject({ after: await row.getAttribute('data-item'), items: ITEMS })
})
