/** `authorize` with a real browser's cookie. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { attachSignaling } from '../../server/attach.ts'
import { temporaryFolder } from '../room/node-server.ts'
import { startChromium } from '../support/browser.ts'
import { builtPage } from '../support/site.ts'

const PAGE = `<!doctype html><title>Club</title><link rel="icon" href="data:," /><script type="module">
  import { openRoom, readRoom } from '/flotilla/room.js'
  const app = { start: { count: 0 }, commands: { add: (state) => ++state.count }, link: '${'A'.repeat(22)}' }
  window.read = () => readRoom(app).catch((error) => error.code)
  window.opened = openRoom({ ...app, keeper: 'server', create: true }).then((room) => void (window.room = room))
</script>`

test("K69c: a page waits for 'unauthorized' until the app's login has set its cookie, without a reload", async () => {
  await builtPage()
  const http = createServer(({ url }, response) => {
    if (url === '/login') response.setHeader('set-cookie', 'session=ada; HttpOnly; SameSite=Strict')
    response.setHeader('content-type', 'text/html').end(PAGE)
  })
  const signaling = attachSignaling(http, {
    keep: temporaryFolder(),
    authorize: ({ headers }) => headers.cookie === 'session=ada',
  })
  await new Promise<void>((resolve) => http.listen(0, 'localhost', resolve))
  const machine = await startChromium()
  onTestFinished(async () => {
    await machine.discard()
    await signaling.close()
    http.closeAllConnections()
    http.close()
  })
  const page = await machine.context.newPage()
  await page.goto(`http://localhost:${(http.address() as AddressInfo).port}/`)
  await page.evaluate('opened')
  await expect.poll(() => page.evaluate('room.waiting'), { timeout: 30_000 }).toEqual({ for: 'unauthorized' })
  expect(await page.evaluate('read()')).toBe('unauthorized')

  await page.evaluate("fetch('/login').then(() => {})")
  await expect.poll(() => page.evaluate('[room.waiting, room.kept]'), { timeout: 30_000 }).toEqual([null, true])
  expect(await page.evaluate('room.do.add()')).toBe(1)
  expect(await page.evaluate('read()')).toEqual({ count: 1 })
})
