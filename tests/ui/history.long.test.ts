/** The History sheet of an item, in the gallery. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const texts = (page: Page) => page.locator('[data-item] .text').allInnerTexts()
const sheetOf = (page: Page) => page.getByRole('dialog', { name: 'History' })

test(
  'an item’s History sheet opens by keyboard, lists the changes, and returns the focus to the item',
  { timeout: 60_000 },
  async () => {
    const page = await openPage('state=list')
    const item = page.getByRole('checkbox', { name: 'Tent, the big one' })
    await item.press('m')
    await page.getByRole('menuitem', { name: 'History…' }).press('Enter')
    const sheet = sheetOf(page)
    const entries = sheet.getByRole('listitem')
    await expect.poll(() => entries.count()).toBe(6)
    const texts = (await entries.allInnerTexts()).map((one) => one.replaceAll(/\s+/g, ' ').trim())
    expect(texts[0]).toMatch(/^Tent, the big one Ben changed this, (today \d\d:\d\d|yesterday)$/)
    expect(texts.slice(1, 3)).toEqual(['You reopened this, yesterday', 'Chi finished this, yesterday'])
    expect(texts[4]).toBe('Tent Earlier Restore')
    await sheet.getByText('Older changes are not kept.').waitFor()
    await page.keyboard.press('Escape')
    await sheet.waitFor({ state: 'detached' })
    await expect.poll(() => item.evaluate((box) => box === document.activeElement)).toBe(true)
  },
)

test(
  'closing the History sheet by Escape, button or outside click focuses the item, and the sheet can reopen at once',
  { timeout: 60_000 },
  async () => {
    const page = await openPage('state=list')
    const item = page.getByRole('checkbox', { name: 'Tent, the big one' })
    const closings: readonly (() => Promise<void>)[] = [
      () => page.keyboard.press('Escape'),
      () => sheetOf(page).getByRole('button', { name: 'Close' }).press('Enter'),
      () => page.mouse.click(5, 5),
    ]
    await item.focus()
    for (const close of [...closings, ...closings]) {
      await page.keyboard.press('m')
      await page.getByRole('menuitem', { name: 'History…' }).press('Enter')
      await sheetOf(page).getByRole('button', { name: 'Restore: Tent', exact: true }).waitFor()
      await close()
      await sheetOf(page).waitFor({ state: 'detached' })
      await expect.poll(() => item.evaluate((box) => box === document.activeElement)).toBe(true)
    }
  },
)

test('an earlier text can be restored from the History sheet by keyboard', { timeout: 60_000 }, async () => {
  const page = await openPage('state=list')
  await page.getByRole('checkbox', { name: 'Tent, the big one' }).press('m')
  await page.getByRole('menuitem', { name: 'History…' }).press('Enter')
  await sheetOf(page).getByRole('button', { name: 'Restore: Tent', exact: true }).press('Enter')
  await expect.poll(async () => (await texts(page))[0]).toBe('Tent')
  await sheetOf(page).waitFor({ state: 'detached' })
})

test(
  'a deleted item has a History sheet, and closing that returns to the deleted items',
  { timeout: 60_000 },
  async () => {
    const page = await openPage('state=list')
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'More' }).click()
    await page.getByRole('menuitem', { name: 'Deleted items…' }).click()
    await page.getByRole('button', { name: 'History: Hammock' }).click()
    await sheetOf(page).getByText('You added this').waitFor()
    expect(await sheetOf(page).getByText('Older changes').count()).toBe(0)
    await page.keyboard.press('Escape')
    await page.getByRole('dialog', { name: 'Deleted items' }).waitFor()
    await page.getByRole('button', { name: 'History: Hammock' }).click()
    await page.getByRole('button', { name: 'Restore: Hammock' }).click()
    await expect.poll(() => texts(page)).toContain('Hammock')
  },
)
