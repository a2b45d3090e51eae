/** What the service worker shows when another program or a proxy answers in place of the server. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startServer } from '../../server/server.ts'
import { startChromium, type Machine } from '../support/browser.ts'
import { listen, proxyOf } from '../support/proxy.ts'
import { builtPage } from '../support/site.ts'

let machine: Machine
beforeAll(async () => void (machine = await startChromium({ storesPage: true })))
afterAll(() => machine.discard())

const serve = async (port = 0) => startServer({ port, host: 'localhost', dist: await builtPage() })

/** Opens the front page and waits until the service worker controls it. */
async function storedPage(url: string): Promise<Page> {
  const page = await machine.context.newPage()
  await page.goto(url)
  // The page would register the worker itself, but only after some seconds.
  await page.evaluate(() => void navigator.serviceWorker.register('./service-worker.js', { updateViaCache: 'none' }))
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  return page
}

const isOurs = (page: Page): Promise<boolean> => page.evaluate(() => document.querySelector('#page') !== null)

test("when another program takes over the server's port, its page is shown and the service worker unregisters", async () => {
  const server = await serve()
  const page = await storedPage(`http://localhost:${server.port}/`)
  await server.close()
  await page.reload()
  expect(await isOurs(page)).toBe(true)
  // The delay exceeds the time that the worker waits for a remote server's page.
  const other = await listen((_, response) => void setTimeout(() => response.writeHead(500).end('My project'), 3_500), server.port)
  await page.reload()
  expect(await page.textContent('body')).toBe('My project')
  expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0)
  await other.close()
})

test("behind a proxy, the cached page opens on status 400, 404 and 502, and the proxy's page on 403 and 200", async () => {
  const server = await serve()
  let away: number | null = null
  const proxy = await listen((request, response) => {
    if (away === null) proxyOf(server.port)(request, response)
    else response.writeHead(away, { 'content-type': 'text/html' }).end('<p>The proxy</p>')
  })
  const page = await storedPage(`http://proxy.localhost:${proxy.port}/`)
  await server.close()
  for (away of [400, 404, 502]) {
    await page.reload()
    expect(await isOurs(page), `status ${away}`).toBe(true)
  }
  // These mean that the user must sign in, or that the address now belongs to another site.
  for (away of [403, 200]) {
    await page.reload()
    expect(await page.textContent('p'), `status ${away}`).toBe('The proxy')
  }
  await proxy.close()
})

test('the page opens behind a proxy that strips its subpath when the URL has no trailing slash', async () => {
  const server = await serve()
  const proxy = await listen(proxyOf(server.port, '/lists'))
  const page = await machine.context.newPage()
  await page.goto(`http://localhost:${proxy.port}/lists#AAECAwQFBgcICQoLDA0ODw`)
  await page.getByRole('heading').first().waitFor()
  expect(page.url()).toBe(`http://localhost:${proxy.port}/lists/#AAECAwQFBgcICQoLDA0ODw`)
  await Promise.all([proxy.close(), server.close()])
})
