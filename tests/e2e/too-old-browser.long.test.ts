/** A browser that cannot run the page, imitated by a Chromium without `toSorted`. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { serveSite, type Site } from '../support/site.ts'

const SECRET = 'AAECAwQFBgcICQoLDA0ODw'
const removeToSorted = () => void Reflect.deleteProperty(Array.prototype, 'toSorted')

let site: Site
beforeAll(async () => void (site = await serveSite()))
afterAll(() => site?.close())

async function newPage() {
  const machine = await startChromium({ storesPage: true })
  onTestFinished(() => machine.discard())
  return machine.context.newPage()
}

test.each(['', 'examples/seats.html'])(
  'K67b: an old browser that opens a link to /%s shows only the message, and neither connects nor stores anything',
  async (path) => {
    const page = await newPage()
    await page.addInitScript(removeToSorted)
    await page.addInitScript(() => {
      Reflect.set(window, 'WebSocket', function () {
        document.documentElement.dataset['connected'] = ''
      })
    })
    // Before version 108, Firefox does not know this directive, and so blocks style attributes.
    await page.route(`${site.url}${path}`, async (route) => {
      const response = await route.fetch()
      const policy = response.headers()['content-security-policy']!.replace(/style-src-attr[^;]*;/, '')
      await route.fulfill({ response, headers: { 'content-type': 'text/html', 'content-security-policy': policy } })
    })
    // Modules run before the `load` event, for which this waits.
    await page.goto(`${site.url}${path}#${SECRET}`)
    expect(await page.locator('body').innerText()).toMatch(/^This browser is too old\s+Flotilla needs .* browser\.$/)
    expect(
      await page.evaluate(async () => ({
        scripts: document.scripts.length,
        isConnected: 'connected' in document.documentElement.dataset,
        databases: await indexedDB.databases(),
        keys: localStorage.length + sessionStorage.length,
        hash: location.hash,
      })),
    ).toEqual({ scripts: 1, isConnected: false, databases: [], keys: 0, hash: `#${SECRET}` })
  },
)

test('K67b: an old browser that already has the service worker gets the message through it', async () => {
  const page = await newPage()
  await page.goto(`${site.url}licenses.txt`)
  const started = page.context().waitForEvent('serviceworker')
  await page.evaluate(async () => {
    await navigator.serviceWorker.register('./service-worker.js')
    await navigator.serviceWorker.ready
  })
  await (await started).evaluate(removeToSorted)
  await page.addInitScript(removeToSorted)
  const response = await page.goto(`${site.url}#${SECRET}`)
  expect(response?.fromServiceWorker()).toBe(true)
  await page.getByRole('heading', { name: 'This browser is too old' }).waitFor()
})
