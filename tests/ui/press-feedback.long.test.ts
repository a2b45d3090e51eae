/** A press on Review or Share shows the right thing, whatever else the page is doing. */
import type { Page, Route } from 'playwright-core'
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

const openPage = galleryPages()
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const highlighted = async (page: Page) => (await page.locator('.reviewed').allInnerTexts()).join()

test('Review ends a search, and highlights the conflict until it is resolved', async () => {
  const page = await openPage('state=met', true)
  await page.keyboard.press('/')
  await page.getByRole('searchbox').fill('basil')
  await button(page, 'Review').tap()
  await expect.poll(() => highlighted(page)).toContain('Oat milk, barista')
  await button(page, 'Keep this version').tap()
  await expect.poll(() => highlighted(page)).toBe('')
})

test.each([
  ['name', true, '.reviewed'],
  ['gone', true, '.reviewed'],
  ['gone', false, '.toast'],
] as const)('Review shows a conflict without a row (%s, editable: %s)', async (is, edit, selector) => {
  const page = await openPage('state=met', true)
  await page.evaluate(
    ({ is, edit }) => {
      const { screen } = window.fake
      if (screen.at !== 'list') return
      const recovery = { ...screen.view.recovery!, conflicts: [{ id: '1', is, had: 'Quinces' }] }
      window.fake.show({ ...screen, view: { ...screen.view, recovery, can: { ...screen.view.can, edit } } })
    },
    { is, edit },
  )
  await page.getByText('Oat milk, barista').waitFor({ state: 'detached' })
  await button(page, 'Review').tap()
  await expect.poll(() => page.locator(selector, { hasText: 'Quinces' }).count()).toBe(1)
})

test('a notice that has moved away from an edited item stays there while Review is pressed', async () => {
  const page = await openPage('state=met')
  await page.setViewportSize({ width: 360, height: 500 })
  await page.getByText('Dark chocolate').click()
  await page.getByRole('textbox', { name: 'Edit Dark chocolate' }).evaluate((field) => {
    const top = field.getBoundingClientRect().top - document.querySelector('.berth')!.getBoundingClientRect().top
    window.scrollBy({ top, behavior: 'instant' })
  })
  await page.locator('.notice.aside').waitFor()
  await button(page, 'Review').hover()
  await page.mouse.down()
  await frame(page)
  await page.mouse.up()
  await expect.poll(() => page.locator('.notice').count()).toBe(0)
})

test('the second half of the double click that opened a sheet hits neither its backdrop nor its buttons', async () => {
  const page = await openPage('state=list')
  await button(page, 'Share').click()
  await page.getByRole('dialog').waitFor()
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  expect(await page.getByRole('dialog').count()).toBe(1)
  await button(page, 'Close').dispatchEvent('click', { detail: 2 })
  expect(await page.getByRole('dialog').count()).toBe(1)
  await page.mouse.click(5, 5)
  await page.getByRole('dialog').waitFor({ state: 'detached' })
})

test("at localhost, Share neither shows nor copies a link before the server's addresses have loaded", async () => {
  const page = await openPage('state=list')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const requests: Route[] = []
  await page.route('**/addresses', (route) => void requests.push(route))
  await page.evaluate(() => void (AbortSignal.timeout = () => new AbortController().signal))
  await button(page, 'Share').click()
  await button(page, 'Copy link').click()
  expect(await page.locator('dialog code').textContent()).toBe('…')
  await expect.poll(() => requests.length).toBe(1)
  await requests[0]!.fulfill({ json: { addresses: ['https://lists.example/'] } })
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('https://lists.example/#')
})
