/** A browser that has no Storage Bucket left. Chromium allows one for each 20 MiB of quota. */
import type { Page } from 'playwright-core'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../support/browser.ts'
import { serveSite } from '../support/site.ts'

// A private window has a small quota, so its limit is soon reached.
const [site, browser] = await Promise.all([serveSite(), launchChromium()])
afterAll(() => Promise.all([site.close(), browser.close()]))

async function pageWithoutBuckets(path: string): Promise<Page> {
  const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(site.url + path)
  const useUp = `(async () => { for (let k = 0; k < 10_000; k++) await navigator.storageBuckets.open('other-' + k) })()`
  expect(await page.evaluate(`${useUp}.catch(({ name }) => name)`)).toBe('QuotaExceededError')
  return page
}

test('J9: without a free Storage Bucket, a list is created and has its items after a reload', async () => {
  const page = await pageWithoutBuckets('')
  await page.getByRole('textbox', { name: 'Name a new list' }).fill('Camping')
  await page.keyboard.press('Enter')
  await page.getByLabel('Add an item', { exact: true }).waitFor({ timeout: 30_000 })
  await page.evaluate("flotilla.add('Tent')")
  await page.reload()
  await page.getByRole('checkbox', { name: 'Tent' }).waitFor()
})

test('J9: without a free Storage Bucket, a room is created, has its state after a reload, and can be deleted', async () => {
  const page = await pageWithoutBuckets('examples/index.html')
  const count = (link: string): Promise<[number, string]> =>
    page.evaluate(`import('/flotilla/room.js').then(async ({ openRoom }) => {
      const room = await openRoom({ link: '${link}', start: { n: 0 }, commands: { count: (state) => ++state.n } })
      return [await room.do.count(), room.secret, await room.leave()]
    })`)
  const [, secret] = await count('')
  await page.reload()
  expect((await count(secret))[0]).toBe(2)

  const journals = `indexedDB.databases().then((all) => all.filter(({ name }) => name.startsWith('flotilla-node')).length)`
  expect(await page.evaluate(journals)).toBe(1)
  await page.evaluate(`import('/flotilla/room.js').then(({ forgetRoom }) => forgetRoom({ link: '${secret}' }))`)
  expect(await page.evaluate(journals)).toBe(0)
})
