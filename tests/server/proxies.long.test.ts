/**
 * Tests the server behind nginx and Caddy, configured as in docs/running.md and server/deploy. `tests/machines` tests
 * both on port 443.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { io } from 'socket.io-client'
import { expect, test } from 'vitest'
import { freePort } from '../support/free-port.ts'
import { findProgram } from '../support/programs.ts'
import { startCaddy, startNginx } from '../support/reverse-proxies.ts'
import { ended, randomToken, ROOM, start } from './fixture.ts'

/** Starts a server configured for a proxy, which allows four connections per address. Returns its port. */
async function behindProxy(publicUrl: string): Promise<number> {
  const dist = mkdtempSync(join(tmpdir(), 'flotilla-page-'))
  ended.push(() => rmSync(dist, { recursive: true }))
  writeFileSync(join(dist, 'index.html'), '<!doctype html><head></head>')
  const server = await start(
    { connects: { perSecond: 0.001, burst: 4 } },
    { publicUrl, trustProxy: true, dist, host: '127.0.0.1' },
  )
  return server.port
}

/** Expects that the page loads, tabs can join, and a spoofed X-Forwarded-For does not evade the rate limit. */
async function expectAll(url: string): Promise<void> {
  expect(await (await fetch(url)).text()).toContain('<!doctype html>')
  const { origin, pathname } = new URL(url)
  const connect = (transport: string, spoofed: string) => {
    const extraHeaders = { 'x-forwarded-for': spoofed }
    const socket = io(origin, {
      path: `${pathname}socket.io/`,
      transports: [transport],
      extraHeaders,
      forceNew: true,
      reconnection: false,
    })
    ended.push(() => socket.disconnect())
    return socket
  }
  const join = (tab: string, transport: string) =>
    connect(transport, `192.0.2.${tab.length}`).emitWithAck('join', { room: ROOM, tab, token: randomToken() })
  expect(await join('a', 'websocket')).toMatchObject({ ok: true, tabs: [] })
  expect(await join('bb', 'polling')).toMatchObject({ ok: true, tabs: ['a'] })
  expect(await join('ccc', 'websocket')).toMatchObject({ ok: true, tabs: ['a', 'bb'] })
  expect(await join('dddd', 'websocket')).toMatchObject({ ok: true })
  const refused = connect('websocket', '192.0.2.9')
  expect(await new Promise((resolve) => refused.once('connect_error', ({ message }) => resolve(message)))).toBe(
    'too-fast',
  )
}

test.runIf(findProgram('nginx') !== null).each(['/', '/lists/'])(
  'behind nginx with the page at %s, the page loads, tabs join, and a spoofed X-Forwarded-For is ignored',
  async (path) => {
    const url = `http://localhost:${await freePort()}${path}`
    ended.push(await startNginx({ url: new URL(url), port: await behindProxy(url) }))
    await expectAll(url)
  },
)

/** Requests the path verbatim, which `fetch` would normalize. */
function statusOf(port: number | string, path: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port, path, headers: { host: 'localhost' }, agent: false }, (response) =>
      resolve(response.resume().statusCode),
    ).on('error', reject)
  })
}

for (const [name, startProxy, folder] of [
  ['nginx', startNginx, '/'],
  ['nginx', startNginx, '/lists/'],
  ['caddy', startCaddy, '/'],
] as const) {
  test.runIf(findProgram(name) !== null)(
    `${name} with the page at ${folder} blocks /metrics under every path that leads to it`,
    async () => {
      const url = new URL(`http://localhost:${await freePort()}${folder}`)
      const port = await behindProxy(url.href)
      ended.push(await startProxy({ url, port }))
      expect(await statusOf(port, '/metrics')).toBe(200)
      for (const path of ['', 'healthz']) expect(await statusOf(url.port, folder + path)).toBe(200)
      for (const path of [
        'metrics',
        'metrics?a',
        'metrics#a',
        'metrics%3Fa',
        '%6detrics',
        '/metrics',
        'flotilla/metrics',
        'lists/metrics',
      ]) {
        expect([path, await statusOf(url.port, folder + path)]).not.toEqual([path, 200])
      }
    },
  )
}

for (const [name, startProxy, trustProxy] of [
  ['nginx', startNginx, 1],
  ['caddy', startCaddy, 2],
] as const) {
  test.runIf(findProgram(name) !== null).each([
    ['gives each visitor of the CDN a rate limit of their own', '127.0.0.1/32', 'connected'],
    ['ignores X-Forwarded-For from outside the CDN', '203.0.113.0/24', 'too-fast'],
  ])(`${name} behind a CDN %s`, async (_, cdn, secondVisitor) => {
    const url = new URL(`http://127.0.0.1:${await freePort()}/`)
    const { port } = await start({ connects: { perSecond: 0.001, burst: 1 } }, { trustProxy, host: '127.0.0.1' })
    ended.push(await startProxy({ url, port, cdn }))
    const visit = (forwarded: string): Promise<string> => {
      const socket = io(url.origin, {
        transports: ['websocket'],
        extraHeaders: { 'x-forwarded-for': forwarded },
        forceNew: true,
      })
      ended.push(() => socket.disconnect())
      return new Promise((resolve) =>
        socket.on('connect', () => resolve('connected')).on('connect_error', ({ message }) => resolve(message)),
      )
    }
    expect(await visit('192.0.2.1')).toBe('connected')
    expect(await visit('192.0.2.2')).toBe(secondVisitor)
    expect(await visit('192.0.2.3, 192.0.2.1')).toBe('too-fast')
  })
}
