/**
 * Real browser storage: force-closed connections, a deleted registry, data from a released build, and the request for
 * persistence.
 */
import type { BrowserContext } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { fillStorage } from '../support/released-storage.ts'
import { released } from '../support/released.ts'
import { serveSite } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

// Only the full browser has chrome://indexeddb-internals.
const environment = new TestEnvironment(serveSite, () => startChromium({ whole: true }))
afterAll(() => environment.close())

/** Closes every connection to IndexedDB in this browser, by means of its developer page. */
async function closeConnections(context: BrowserContext): Promise<void> {
  const page = await context.newPage()
  await page.goto('chrome://indexeddb-internals')
  const buttons = page.getByText('Force close', { exact: true })
  await buttons.first().waitFor()
  for (const button of await buttons.all()) await button.click()
  await page.close()
}

test('when the browser force-closes IndexedDB connections, no edit is lost and the node keeps its id', async () => {
  await environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A', 'Camping')
    const { id } = (await tab.status())!
    await tab.add('Tent')
    await scenario.agree()
    for (const text of ['Stove', 'Rope']) {
      await closeConnections(tab.context)
      await tab.add(text)
      await scenario.agree()
    }
    await tab.reload()
    await scenario.until('the list is there', async () => (await tab.items()).length === 3)
    expect((await tab.items()).map(({ text }) => text)).toEqual(['Tent', 'Stove', 'Rope'])
    expect((await tab.status())?.id).toBe(id)
  })
})

test('a deleted registry is rebuilt from the storage buckets, and the front page shows the list again', async () => {
  await environment.play(async (scenario) => {
    const tab = await scenario.createList('B', 'B', 'Picnic')
    const { id } = (await tab.status())!
    const { link } = tab
    await tab.add('Blanket')
    await scenario.agree()
    scenario.allowErrors(/404/) // The browser requests a favicon for /healthz, which gives a 404.
    await tab.page.goto(`${scenario.url}healthz`)
    await tab.page.evaluate(
      () =>
        new Promise<void>((resolve, reject) => {
          const request = indexedDB.deleteDatabase('flotilla')
          request.addEventListener('success', () => resolve())
          request.addEventListener('error', () => reject(request.error ?? new Error('not deleted')))
        }),
    )
    await tab.page.goto(scenario.url)
    await tab.page.getByText('Picnic', { exact: true }).first().waitFor()
    await tab.page.goto(link)
    await scenario.until('the list is there', async () => (await tab.items()).length === 1)
    expect((await tab.status())?.id).toBe(id)
  })
})

test('a list stored by 0.1.0 opens with its items, its node id and its pending edits', async () => {
  const stored = released('0.1.0')
  await environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A')
    await fillStorage(scenario, tab, stored)
    await tab.page.goto(`${scenario.url}#${stored.agreed.link}`)
    await tab.reload()
    await scenario.until('the list is there', async () => (await tab.items()).length === stored.agreed.items.length)
    expect(await tab.items()).toEqual(stored.agreed.items)
    expect((await tab.status())?.id).toBe(stored.agreed.node)
    expect(await tab.pendingCount()).toBe(stored.agreed.pending.length)
  })
})

test.each([
  ['at the first change in a browser that does not prompt', null],
  ['only when the user presses Share in Firefox', 'Mozilla/5.0 (X11; rv:153.0) Gecko/20100101 Firefox/153.0'],
])('J10: a list requests persistent storage %s', async (_, userAgent) => {
  await environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A')
    await tab.page.addInitScript((value) => {
      if (value !== null) Object.defineProperty(navigator, 'userAgent', { value })
      const asked = { count: 0 }
      Object.assign(window, { asked })
      StorageManager.prototype.persist = () => Promise.resolve((asked.count += 1) > 0)
    }, userAgent)
    await tab.reload()
    await tab.createList('Asked')
    const count = () => tab.page.evaluate(() => (window as unknown as { asked: { count: number } }).asked.count)
    await tab.page.getByRole('button', { name: 'Share' }).waitFor()
    expect(await count()).toBe(0)
    for (const text of ['Tent', 'Lamp']) await tab.add(text)
    await scenario.agree([tab])
    expect(await count()).toBe(userAgent === null ? 1 : 0)
    await tab.page.getByRole('button', { name: 'Share' }).click()
    await tab.page.getByRole('dialog', { name: 'Share' }).waitFor()
    expect(await count()).toBe(1)
  })
})
