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
  const other = await listen(
    (_, response) => void setTimeout(() => response.writeHead(500).end('My project'), 3_500),
    server.port,
  )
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

test.each([
  ['a share link', '#AAECAwQFBgcICQoLDA0ODw'],
  ['the start address', ''],
])(
  '%s opens the cached page without waiting for the server, and an expired sign-in appears on the next visit',
  async (_, fragment) => {
    const server = await serve()
    let gate: 'open' | 'sign-in' = 'open'
    const proxy = await listen((request, response) => {
      if (request.url === '/sign-in') response.writeHead(200, { 'content-type': 'text/html' }).end('<p>Sign in</p>')
      else if (gate === 'sign-in') response.writeHead(302, { location: '/sign-in' }).end()
      else proxyOf(server.port)(request, response)
    })
    const url = `http://proxy.localhost:${proxy.port}/`
    const watcher = await storedPage(url)
    const isStale = (): Promise<boolean> => watcher.evaluate(async () => (await caches.match('./stale')) !== undefined)
    const visit = async (path = fragment): Promise<Page> => {
      const page = await machine.context.newPage()
      await page.goto(url + path)
      return page
    }
    const signInAgain = async (): Promise<void> => {
      await expect.poll(isStale).toBe(true)
      gate = 'open'
      expect(await isOurs(await visit())).toBe(true)
      await expect.poll(isStale).toBe(false)
      gate = 'sign-in'
    }

    gate = 'sign-in'
    const cached = await visit()
    expect(await isOurs(cached)).toBe(true)
    await expect.poll(isStale).toBe(true)
    expect(await (await visit()).textContent('p')).toBe('Sign in')
    // A reload and a URL with a query ask the server even if the cached page is not known to be stale.
    await signInAgain()
    await cached.reload()
    expect(await cached.textContent('p')).toBe('Sign in')
    await signInAgain()
    expect(await (await visit(`?code=1${fragment}`)).textContent('p')).toBe('Sign in')
    await Promise.all([proxy.close(), server.close()])
  },
)

test('Back, like a restored tab, opens the cached page without waiting for the server', async () => {
  const server = await serve()
  // Otherwise the HTTP cache would answer in place of the server.
  let answer = proxyOf(server.port, '', { 'cache-control': 'no-store' })
  const proxy = await listen((request, response) => answer(request, response))
  const url = `http://proxy.localhost:${proxy.port}/`
  const page = await storedPage(url)
  // A worker that waited for this answer would show it.
  answer = (_, response) => void response.writeHead(200, { 'content-type': 'text/html' }).end('<p>The proxy</p>')
  await page.goto(`${url}elsewhere`)
  await page.goBack()
  expect(await isOurs(page)).toBe(true)
  await page.reload()
  expect(await page.textContent('p')).toBe('The proxy')
  await Promise.all([proxy.close(), server.close()])
})

test('a move that an open page discovers marks the cached page as stale, so that the front page offers it', async () => {
  const server = await serve()
  const location = `http://localhost:${server.port}/`
  let answer = proxyOf(server.port)
  const proxy = await listen((request, response) => answer(request, response))
  const page = await storedPage(`http://proxy.localhost:${proxy.port}/`)
  answer = (_, response) => void response.writeHead(302, { location }).end()
  expect(await page.evaluate(async () => (await fetch('./moved')).text())).toBe(location)
  expect(await page.evaluate(async () => (await caches.match('./stale')) !== undefined)).toBe(true)
  await Promise.all([proxy.close(), server.close()])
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

test('the page opens offline behind a proxy that adds Vary', async () => {
  const server = await serve()
  const proxy = await listen(proxyOf(server.port, '', { vary: 'Origin, Accept', 'cache-control': 'no-store' }))
  const page = await storedPage(`http://proxy.localhost:${proxy.port}/`)
  await Promise.all([proxy.close(), server.close()])
  await page.reload()
  await expect.poll(() => page.locator('#page input').count()).toBeGreaterThan(0)
})

test("the manifest loads behind a proxy's sign-in", async () => {
  const server = await serve()
  const proxy = await listen((request, response) => {
    if (request.headers.cookie === 'user=ana') proxyOf(server.port)(request, response)
    else response.writeHead(403).end()
  })
  const url = `http://signed-in.localhost:${proxy.port}/`
  await machine.context.addCookies([{ name: 'user', value: 'ana', url }])
  const page = await machine.context.newPage()
  await page.goto(url)
  const { data } = await (await machine.context.newCDPSession(page)).send('Page.getAppManifest')
  expect(data).toContain('standalone')
  await Promise.all([proxy.close(), server.close()])
})
