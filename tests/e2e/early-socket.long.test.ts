/** The page and `openRoom` connect to the signaling server before their scripts or their storage are ready. */
import type { Page, WebSocket } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { startServer, type RunningServer, type ServerOptions } from '../../server/server.ts'
import { startChromium, type Machine } from '../support/browser.ts'
import { builtPage } from '../support/site.ts'

const LINK = '#AAECAwQFBgcICQoLDA0ODw'
let machine: Machine
let dist: string
const cleanups: (() => Promise<unknown>)[] = []

beforeAll(async () => void ([machine, dist] = await Promise.all([startChromium(), builtPage()])))
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup()
})
afterAll(() => machine.discard())

async function serve(options: Partial<ServerOptions> = {}): Promise<RunningServer> {
  const server = await startServer({ port: 0, host: 'localhost', dist, ...options })
  cleanups.push(() => server.close())
  return server
}

async function watchedPage(): Promise<{ readonly page: Page; readonly sockets: readonly WebSocket[] }> {
  const page = await machine.context.newPage()
  cleanups.push(() => page.close())
  const sockets: WebSocket[] = []
  page.on('websocket', (socket) => sockets.push(socket))
  return { page, sockets }
}

/**
 * Opens `url`, and withholds the page's assets until the early socket has the server's first packet and `release` is
 * called.
 */
async function openWithoutAssets(url: string) {
  const { page, sockets } = await watchedPage()
  let release = (): void => {}
  const released = new Promise<void>((resolve) => (release = resolve))
  const requested: string[] = []
  await page.route('**/assets/*', async (route) => {
    requested.push(route.request().url())
    await released
    await route.continue()
  })
  cleanups.push(() => page.unrouteAll({ behavior: 'ignoreErrors' }))
  await page.goto(url, { waitUntil: 'commit' })
  await expect.poll(() => page.evaluate('window.flotillaSocket?.received.length')).toBe(1)
  return { page, sockets, requested, release }
}

test.each(['its own server', 'a subpath', 'another origin'])(
  'N17: a share link connects to %s before any script has loaded, and joins over that socket',
  async (where) => {
    const other = where === 'another origin' ? await serve() : null
    const folder = where === 'a subpath' ? '/lists/' : '/'
    const server = await serve({
      ...(folder !== '/' && { publicUrl: `http://localhost${folder}` }),
      ...(other !== null && { connectTo: [`http://localhost:${other.port}`] }),
    })
    const { sockets, requested, release } = await openWithoutAssets(`http://localhost:${server.port}${folder}${LINK}`)
    await expect.poll(() => requested.some((url) => url.includes('/open-mesh-'))).toBe(true)
    release()
    await expect.poll(() => (other ?? server).counts()['joined']).toBe(1)
    await expect.poll(() => sockets.length).toBe(1)
  },
)

test('N17: the page opens a new socket if the early one has closed before the scripts have loaded', async () => {
  const server = await serve()
  const { page, sockets, release } = await openWithoutAssets(`http://localhost:${server.port}/${LINK}`)
  await page.evaluate('window.flotillaSocket.socket.close()')
  release()
  await expect.poll(() => server.counts()['joined']).toBe(1)
  await expect.poll(() => sockets.length).toBe(2)
})

test('N17: a page that adopted the early socket rejoins after a server restart', async () => {
  const server = await serve()
  const { release } = await openWithoutAssets(`http://localhost:${server.port}/${LINK}`)
  release()
  await expect.poll(() => server.counts()['joined']).toBe(1)
  await server.close()
  const restarted = await serve({ port: server.port })
  await expect.poll(() => restarted.counts()['joined']).toBe(1)
})

test('N17: the front page opens no socket, and openRoom opens its only socket before it reads storage', async () => {
  const server = await serve()
  const { page, sockets } = await watchedPage()
  await page.goto(`http://localhost:${server.port}/`)
  await page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
  expect(sockets).toHaveLength(0)
  const openedAtOnce = await page.evaluate(`import('/flotilla/room.js').then(async ({ openRoom }) => {
    let opened = 0
    window.WebSocket = class extends WebSocket {
      constructor(url) {
        super(url)
        opened += 1
      }
    }
    void openRoom({ start: {}, commands: {} })
    // Only microtasks run here, and storage answers in a task.
    for (let turn = 0; turn < 10; turn++) await null
    return opened
  })`)
  expect(openedAtOnce).toBe(1)
  await expect.poll(() => server.counts()['joined']).toBe(1)
  await expect.poll(() => sockets.length).toBe(1)
})
