/** Tests connecting to the signaling server on networks that block traffic silently. */
import { createServer, request, type IncomingMessage } from 'node:http'
import { connect, type AddressInfo } from 'node:net'
import { describe, expect, test, vi } from 'vitest'
import { connectSignaling } from '../../shared/adapters/signaling-client.ts'
import type { Clock } from '../../shared/host/ports.ts'
import type { Joined } from '../../shared/signaling.ts'
import { ended, joined, randomToken, ROOM, start } from './fixture.ts'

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

/** A proxy that delays new polling sessions by `delay`, and leaves WebSocket upgrades hanging without an error. */
async function proxy(
  port: number,
  delay: number,
): Promise<{ readonly port: number; readonly swallowed: () => number }> {
  let swallowed = 0
  const forward = (incoming: IncomingMessage) =>
    request({
      host: 'localhost',
      port,
      path: incoming.url,
      method: incoming.method,
      headers: incoming.headers,
      agent: false,
    })
  const http = createServer((incoming, answer) => {
    setTimeout(
      () => {
        const upstream = forward(incoming).on('response', (got) => {
          answer.writeHead(got.statusCode!, got.headers)
          got.pipe(answer)
        })
        upstream.on('error', () => answer.destroy())
        incoming.pipe(upstream)
      },
      isNew(incoming) ? delay : 0,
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
  ['after the WebSocket timeout', 3_500],
])('Hanging WebSockets, with polling that answers %s', (_, delay) => {
  test('the signaling client falls back to polling when WebSockets hang, joins and sends signals', async () => {
    const server = await start()
    const { port, swallowed } = await proxy(server.port, delay)
    const other = await joined(server.port, 'other')
    ended.push(() => other.socket.disconnect())
    let up: (tabs: readonly string[]) => void
    const isUp = new Promise<readonly string[]>((resolve) => (up = resolve))
    const options = {
      url: `http://localhost:${port}`,
      request: { room: ROOM, tab: 'hung', token: randomToken() },
      clock,
    }
    const client = connectSignaling(options, {
      up: ({ tabs }) => up(tabs),
      down: () => {},
      full: () => {},
      joined: () => {},
      left: () => {},
      signal: () => {},
      count: () => {},
    })
    ended.push(() => client.close())
    expect(await isUp).toEqual(['other'])
    expect(swallowed()).toBeGreaterThan(0)
    client.signal('other', Uint8Array.of(7))
    await other.until(([event]) => event === 'signal')
  })
})

test('the signaling client retries WebSockets after one hung, when polling fails behind a load balancer without sticky sessions', async () => {
  const [one, other] = [await start(), await start()]
  const http = createServer((incoming, answer) => {
    const { url: path, method, headers } = incoming
    const upstream = request({
      host: 'localhost',
      port: isNew(incoming) ? one.port : other.port,
      path,
      method,
      headers,
      agent: false,
    })
    upstream.on('response', (got) => got.pipe(answer.writeHead(got.statusCode!, got.headers)))
    incoming.pipe(upstream)
  })
  let upgrades = 0
  http.on('upgrade', (incoming, socket) => {
    socket.on('error', () => {})
    if ((upgrades += 1) === 1) return
    const upstream = connect(one.port, 'localhost').on('error', () => socket.destroy())
    const headers = Object.entries(incoming.headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
    upstream.write(`GET ${incoming.url} HTTP/1.1\r\n${headers.join('')}\r\n`)
    socket.pipe(upstream).pipe(socket)
  })
  await new Promise<void>((resolve) => http.listen(0, 'localhost', resolve))
  ended.push(() => http.close())
  ended.push(() => http.closeAllConnections())
  await new Promise<void>((resolve) => {
    const options = {
      url: `http://localhost:${(http.address() as AddressInfo).port}`,
      request: { room: ROOM, tab: 'a', token: randomToken() },
      clock,
    }
    const ignored = {
      down: () => {},
      full: () => {},
      joined: () => {},
      left: () => {},
      signal: () => {},
      count: () => {},
    }
    const client = connectSignaling(options, { up: () => resolve(), ...ignored })
    ended.push(() => client.close())
  })
  expect(upgrades).toBeGreaterThan(1)
})

test("the signaling client adds the server's own STUN port to the ICE servers, under the host name that it connected to", async () => {
  const { port } = await start({}, { stun: 0, ice: [{ urls: ['stun:stun.example.net'] }] })
  const ice = await new Promise<Joined['ice']>((resolve) => {
    const options = {
      url: `http://localhost:${port}`,
      request: { room: ROOM, tab: 'asks', token: randomToken() },
      clock,
    }
    const ignored = {
      down: () => {},
      full: () => {},
      joined: () => {},
      left: () => {},
      signal: () => {},
      count: () => {},
    }
    const client = connectSignaling(options, { up: (joined) => resolve(joined.ice), ...ignored })
    ended.push(() => client.close())
  })
  expect(ice.map(({ urls }) => urls)).toEqual([
    ['stun:stun.example.net'],
    [expect.stringMatching(/^stun:localhost:\d+$/)],
  ])
})
