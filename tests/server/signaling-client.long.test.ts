/** Connecting to the signaling server in networks that block something without an error. */
import { createServer, request, type IncomingMessage } from 'node:http'
import { connect, type AddressInfo } from 'node:net'
import { describe, expect, test, vi } from 'vitest'
import { introduce } from '../../shared/adapters/signaling-client.ts'
import type { Clock } from '../../shared/host/ports.ts'
import type { Joined } from '../../shared/signaling.ts'
import { ended, joined, mint, ROOM, start } from './fixture.ts'

vi.setConfig({ testTimeout: 60_000 })

const clock: Clock = {
  now: () => performance.now(),
  wall: () => Date.now(),
  random: () => 0,
  wake(at, callback) {
    const timer = setTimeout(callback, Math.max(0, at - performance.now()))
    return () => clearTimeout(timer)
  },
}

const isNew = ({ url = '' }: IncomingMessage): boolean => !url.includes('sid=')

/** A proxy in front of a server. It delays connections by `delay`, and WebSockets hang without an error. */
async function proxy(port: number, delay: number): Promise<{ readonly port: number; readonly swallowed: () => number }> {
  let swallowed = 0
  const forward = (ask: IncomingMessage) =>
    request({ host: 'localhost', port, path: ask.url, method: ask.method, headers: ask.headers, agent: false })
  const http = createServer((ask, answer) => {
    setTimeout(
      () => {
        const there = forward(ask).on('response', (got) => {
          answer.writeHead(got.statusCode!, got.headers)
          got.pipe(answer)
        })
        there.on('error', () => answer.destroy())
        ask.pipe(there)
      },
      isNew(ask) ? delay : 0,
    )
  })
  http.on('upgrade', (_, socket) => {
    swallowed += 1
    socket.on('error', () => {})
  })
  await new Promise<void>((resolve) => http.listen(0, 'localhost', resolve))
  ended.push(() => {
    http.closeAllConnections()
    http.close()
  })
  return { port: (http.address() as AddressInfo).port, swallowed: () => swallowed }
}

describe.each([
  ['at once', 0],
  ['later than a WebSocket is waited for', 3_500],
])('if WebSockets hang and polling answers %s', (_, delay) => {
  test('the tab is introduced, and its signals arrive', async () => {
    const server = await start()
    const { port, swallowed } = await proxy(server.port, delay)
    const other = await joined(server.port, 'other')
    ended.push(() => other.socket.disconnect())
    let up: (tabs: readonly string[]) => void
    const isUp = new Promise<readonly string[]>((resolve) => (up = resolve))
    const options = { url: `http://localhost:${port}`, request: { room: ROOM, tab: 'hung', token: mint() }, clock }
    const introducer = introduce(options, {
      up: ({ tabs }) => up(tabs),
      down: () => {},
      full: () => {},
      joined: () => {},
      left: () => {},
      signal: () => {},
      count: () => {},
    })
    ended.push(() => introducer.close())
    expect(await isUp).toEqual(['other'])
    expect(swallowed()).toBeGreaterThan(0)
    introducer.signal('other', Uint8Array.of(7))
    await other.until(([event]) => event === 'signal')
  })
})

test('a tab whose first WebSocket hung is introduced by several servers, although a balancer leads each of its polls to another one', async () => {
  const [one, other] = [await start(), await start()]
  const http = createServer((ask, answer) => {
    const { url: path, method, headers } = ask
    const there = request({ host: 'localhost', port: isNew(ask) ? one.port : other.port, path, method, headers, agent: false })
    there.on('response', (got) => got.pipe(answer.writeHead(got.statusCode!, got.headers)))
    ask.pipe(there)
  })
  let upgrades = 0
  http.on('upgrade', (ask, socket) => {
    socket.on('error', () => {})
    if ((upgrades += 1) === 1) return
    const there = connect(one.port, 'localhost').on('error', () => socket.destroy())
    const headers = Object.entries(ask.headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
    there.write(`GET ${ask.url} HTTP/1.1\r\n${headers.join('')}\r\n`)
    socket.pipe(there).pipe(socket)
  })
  await new Promise<void>((resolve) => http.listen(0, 'localhost', resolve))
  ended.push(() => http.close())
  ended.push(() => http.closeAllConnections())
  await new Promise<void>((resolve) => {
    const options = {
      url: `http://localhost:${(http.address() as AddressInfo).port}`,
      request: { room: ROOM, tab: 'a', token: mint() },
      clock,
    }
    const unheard = { down: () => {}, full: () => {}, joined: () => {}, left: () => {}, signal: () => {}, count: () => {} }
    const introducer = introduce(options, { up: () => resolve(), ...unheard })
    ended.push(() => introducer.close())
  })
  expect(upgrades).toBeGreaterThan(1)
})

test('STUN is asked of the server itself, by the name that the page knows it by', async () => {
  const { port } = await start({}, { stun: 0, ice: [{ urls: ['stun:stun.example.net'] }] })
  const ice = await new Promise<Joined['ice']>((resolve) => {
    const options = { url: `http://localhost:${port}`, request: { room: ROOM, tab: 'asks', token: mint() }, clock }
    const unheard = { down: () => {}, full: () => {}, joined: () => {}, left: () => {}, signal: () => {}, count: () => {} }
    const introducer = introduce(options, { up: (joined) => resolve(joined.ice), ...unheard })
    ended.push(() => introducer.close())
  })
  expect(ice.map(({ urls }) => urls)).toEqual([['stun:stun.example.net'], [expect.stringMatching(/^stun:localhost:\d+$/)]])
})
