/** A refused text has a row, but is no item of the list. */
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

test('refused texts are neither counted nor copied, unless they hide an item', { timeout: 60_000 }, async () => {
  const page = await openPage('state=list')
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => void (document.body.dataset['copied'] = text)
    const agreed = { revision: 1, done: false, status: { is: 'agreed' } } as const
    const refused = { revision: 0, done: false, status: { is: 'refused', why: 'deleted', by: null } } as const
    window.fake.remote(() => [
      { ...agreed, id: 'a', text: 'Gear', heading: true },
      { ...agreed, id: 'b', text: 'Tent', done: true },
      { ...refused, id: 'c', text: 'Tarp', done: true },
      { ...refused, id: 'd', text: 'Torch', status: { ...refused.status, why: 'unknown' }, hidesItem: true },
      { ...refused, id: 'e', text: 'Towel' },
    ])
  })
  await page.getByRole('checkbox', { name: 'Towel' }).waitFor()
  const text = await page.getByRole('main').innerText()
  expect.soft(text).toMatch(/\b2 items\W+1 done/)
  expect.soft(text).toContain('1 of 2 done')

  await page.getByRole('button', { name: 'List menu' }).click()
  await page.getByRole('menuitem', { name: 'Copy as text' }).click()
  await page.locator('body[data-copied]').waitFor()
  const copied = await page.evaluate(() => document.body.dataset['copied']!)
  expect.soft(copied.match(/T\w+/g)).toEqual(['Tent', 'Torch'])

  await page.getByRole('button', { name: 'Search', exact: true }).click()
  await page.getByRole('searchbox').fill('To')
  await expect.poll(() => page.getByRole('search').getByRole('status').innerText()).toBe('1 of 2')
})
