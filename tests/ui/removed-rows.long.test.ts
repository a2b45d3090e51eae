/** The page keeps no reference to a row that it has removed. */
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

test('the rows of items that another user deletes are garbage collected', async () => {
  const page = await openPage('many=12')
  const rows = await page.evaluateHandle(() =>
    [...document.querySelectorAll('[data-item]')].map((row) => new WeakRef(row)),
  )
  const retained = async () => {
    await page.requestGC()
    return rows.evaluate((all) => all.filter((row) => row.deref() !== undefined).length)
  }
  expect(await retained()).toBe(12)
  await page.evaluate(() => window.fake.remote((items) => items.slice(0, 1)))
  await expect.poll(retained).toBe(1)
})
