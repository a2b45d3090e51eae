/** How the page copes with a real browser's storage: filled by the released build, or with connections closed under the page. */
import type { BrowserContext } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { released, type Released } from '../support/released.ts'
import { serveSite } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

// Only a complete browser has the developer pages.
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

test('a browser that closes its databases under the page loses nothing, and the same node goes on', async () => {
  await environment.play(async (scenario) => {
    const tab = await scenario.found('A', 'A', 'Camping')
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

test('a registry that is gone comes back from the buckets, and the front page shows the list', async () => {
  await environment.play(async (scenario) => {
    const tab = await scenario.found('B', 'B', 'Picnic')
    const { id } = (await tab.status())!
    const { link } = tab
    await tab.add('Blanket')
    await scenario.agree()
    scenario.expectTrouble(/404/) // That page has no icon.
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

test('a list that the released build stored opens with all its items, and its node goes on', async () => {
  const stored = released()
  await environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A')
    await scenario.until('the page made its database', () => tab.page.evaluate(async () => (await indexedDB.databases()).length > 0))
    // Passed as text, because its type is too deep for the driver's types.
    await tab.page.evaluate(async (text) => {
      const { origin, journals } = JSON.parse(text) as Pick<Released, 'origin' | 'journals'>
      const buckets = (navigator as unknown as { storageBuckets: { open(name: string): Promise<{ indexedDB: IDBFactory }> } })
        .storageBuckets
      const valueOf = (value: unknown): unknown =>
        typeof value === 'object' && value !== null && 'bytes' in value
          ? Uint8Array.from(atob(String(value.bytes)), (letter) => letter.charCodeAt(0))
          : value
      const fill = (factory: IDBFactory, name: string, stores: Readonly<Record<string, readonly (readonly [IDBValidKey, unknown])[]>>) =>
        new Promise<void>((resolve, reject) => {
          const request = factory.open(name, 1)
          request.addEventListener('upgradeneeded', () => Object.keys(stores).forEach((store) => request.result.createObjectStore(store)))
          request.addEventListener('success', () => {
            const transaction = request.result.transaction(Object.keys(stores), 'readwrite')
            for (const [name, rows] of Object.entries(stores)) {
              const store = transaction.objectStore(name)
              for (const [key, value] of rows) store.put(valueOf(value), ...(store.keyPath === null ? [key] : []))
            }
            transaction.addEventListener('complete', () => {
              request.result.close()
              resolve()
            })
            transaction.addEventListener('abort', () => reject(transaction.error ?? new Error('aborted')))
          })
        })
      await fill(indexedDB, 'flotilla', origin)
      for (const [node, records] of Object.entries(journals)) {
        const { indexedDB: factory } = await buckets.open(`flotilla-node-${node}`)
        await fill(factory, 'journal', { records })
      }
    }, JSON.stringify(stored))
    await tab.page.goto(`${scenario.url}#${stored.agreed.link}`)
    await tab.reload()
    await scenario.until('the list is there', async () => (await tab.items()).length === stored.agreed.items.length)
    expect(await tab.items()).toEqual(stored.agreed.items)
    expect((await tab.status())?.id).toBe(stored.agreed.node)
    expect(await tab.pendingCount()).toBe(stored.agreed.pending.length)
  })
})

test('the browser is asked to keep a list when it is shared, and not before', async () => {
  await environment.play(async (scenario) => {
    const tab = await scenario.open('A', 'A')
    await tab.page.addInitScript(() => {
      const asked = { count: 0 }
      Object.assign(window, { asked })
      StorageManager.prototype.persist = () => Promise.resolve((asked.count += 1) > 0)
    })
    await tab.reload()
    await tab.found('Asked')
    const count = () => tab.page.evaluate(() => (window as unknown as { asked: { count: number } }).asked.count)
    await tab.page.getByRole('button', { name: 'Share' }).waitFor()
    expect(await count()).toBe(0)
    await tab.page.getByRole('button', { name: 'Share' }).click()
    await scenario.until('the browser is asked', async () => (await count()) === 1)
  })
})
