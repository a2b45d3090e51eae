/** Tests `attachSignaling` inside an app that has its own routes and its own socket.io server. */
import { EventEmitter, once } from 'node:events'
import { createServer, request as ask } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { Server } from 'socket.io'
import { io } from 'socket.io-client'
import { expect, test } from 'vitest'
import { attachSignaling } from '../../server/attach.ts'
import { builtPage } from '../support/site.ts'

const connected = (url: string, path: string): Promise<string> =>
  new Promise((resolve) => {
    const socket = io(url, { path, transports: ['websocket'], forceNew: true, reconnection: false })
    const end = (how: string): void => {
      socket.disconnect()
      resolve(how)
    }
    socket.on('connect', () => socket.emit('join', { room: 'none' }, (answer: unknown) => end(JSON.stringify(answer))))
    socket.on('connect_error', () => end('refused'))
  })

test('attached signaling and the app each serve only their own paths, and the app keeps working after signaling closes', async () => {
  await builtPage()
  const http = createServer((request, response) => void response.end(`the app: ${request.url}`))
  const own = new Server(http)
  own.on('connection', (socket) => socket.on('join', (_, answer) => answer('the app')))
  const attached = attachSignaling(http)
  http.prependListener('request', (_, response) => response.setHeader('x-late', 'yes'))
  await new Promise<void>((resolve) => http.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(http.address() as AddressInfo).port}`
  try {
    expect(await (await fetch(`${url}/flotilla/room.js.map`)).json()).toMatchObject({ version: 3, file: 'room.js' })
    const library = await fetch(`${url}/flotilla/room.js`)
    expect([
      library.status,
      library.headers.get('content-type'),
      library.headers.get('access-control-allow-origin'),
    ]).toEqual([200, 'text/javascript; charset=utf-8', '*'])
    expect(library.headers.get('x-late')).toBeNull()
    expect(await library.text()).toContain('openRoom')
    expect(await (await fetch(`${url}/flotilla/else`)).text()).toBe('the app: /flotilla/else')
    expect(await connected(url, '/socket.io/')).toBe('"the app"')
    expect(await connected(url, '/flotilla/socket.io/')).toBe('{"ok":false,"refusal":"malformed"}')
    await attached.close()
    expect(await (await fetch(`${url}/flotilla/room.js`)).text()).toBe('the app: /flotilla/room.js')
    expect(await connected(url, '/socket.io/')).toBe('"the app"')
  } finally {
    await own.close()
    http.closeAllConnections()
  }
})

test("attached signaling accepts WebSockets in an app without any, and the app's own Upgrade requests stay ordinary requests", async () => {
  await builtPage()
  const http = createServer(async (request, response) =>
    response.end(`${request.method} ${request.url} ${await text(request)}`),
  )
  const attached = attachSignaling(http)
  await new Promise<void>((resolve) => http.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(http.address() as AddressInfo).port}`
  try {
    expect(await connected(url, '/flotilla/socket.io/')).toBe('{"ok":false,"refusal":"malformed"}')
    // Java's HttpClient offers an h2c upgrade with every request.
    const offer = ask(`${url}/orders`, { method: 'POST', headers: { connection: 'Upgrade', upgrade: 'h2c' } }).end(
      'two teas',
    )
    expect(await text((await once(offer, 'response'))[0])).toBe('POST /orders two teas')
    await attached.close()
    expect(http.listenerCount('upgrade')).toBe(0)
  } finally {
    http.close()
    http.closeAllConnections()
  }
})

test("O41c: attachSignaling throws, and names the server that it needs, when it is given a framework's app", () => {
  const express = Object.assign(() => {}, EventEmitter.prototype, { listen() {} })
  const koa = Object.assign(new EventEmitter(), { listen() {} })
  for (const app of [express, koa, { server: createServer() }, undefined]) {
    expect(() => attachSignaling(app as never)).toThrow(/app\.listen\(\).*app\.server/)
  }
})

test.each([
  [{ authorise: () => false }, 'no option `authorise`'],
  [{ authorize: undefined }, '`authorize` must be a function'],
  [{ authorize: true }, '`authorize` must be a function'],
  [() => false, 'must be an object'],
  [{ keeper: 'rooms' }, 'no option `keeper`'],
  [{ trustProxy: 'true' }, '`trustProxy` must be'],
  [{ trustProxy: -1 }, '`trustProxy` must be'],
  [{ push: { host: ['push.example.org'] } }, '`push` must be'],
])('O41c: attachSignaling with the options %o throws "%s"', (options, message) => {
  expect(() => attachSignaling(createServer(), options as never)).toThrow(message)
})
