/**
 * Tests the server's limits against clients that do not read, or never finish sending. Every loop is bounded, and every
 * server is on loopback.
 */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { connect as connectTcp, type AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { attachSignaling } from '../../server/attach.ts'
import { ownCertificate } from '../../server/http/certificate.ts'
import { FRAME_BYTES } from '../../server/signaling/connections.ts'
import { MEGABYTE, SERVER_LIMITS, type ServerLimits } from '../../server/signaling/limits.ts'
import type { ListKeeper } from '../../server/signaling/virtual-peers.ts'
import { logNothing } from '../../server/log.ts'
import { SocketServer } from '../../server/signaling/socket-server.ts'
import { LIMITS } from '../../shared/limits.ts'
import { freePort } from '../support/free-port.ts'
import { builtPage } from '../support/site.ts'
import { connect, ended, joined, randomToken, ROOM, said, start, using, type TestSocket } from './fixture.ts'

const UNLIMITED = { perSecond: 1e9, burst: 1e9 }
const FAST: Partial<ServerLimits> = { signals: UNLIMITED, addressBytes: UNLIMITED }
const SIGNAL = new Uint8Array(LIMITS.signalBytes)
const joinPacket = (tab: string): string => `421${JSON.stringify(['join', { room: ROOM, tab, token: randomToken() }])}`

async function openWebSocket(port: number): Promise<WebSocket> {
  const socket = new WebSocket(`ws://localhost:${port}/socket.io/?EIO=4&transport=websocket`).on('error', () => {})
  ended.push(() => socket.terminate())
  await once(socket, 'message')
  return socket
}

/** Opens a WebSocket client that joins the room and then stops reading. */
async function stalledWebSocket(port: number, tab: string): Promise<WebSocket> {
  const socket = await openWebSocket(port)
  for (const packet of ['40', joinPacket(tab)]) {
    socket.send(packet)
    await once(socket, 'message')
  }
  socket.pause()
  return socket
}

/** Opens a polling client that joins the room and then stops polling. Returns the session's URL. */
async function stalledPolling(port: number, tab: string, folder = '/'): Promise<URL> {
  const url = new URL(`http://localhost:${port}${folder}socket.io/?EIO=4&transport=polling`)
  const { sid } = JSON.parse((await (await fetch(url)).text()).slice(1)) as { readonly sid: string }
  url.searchParams.set('sid', sid)
  for (const body of ['40', joinPacket(tab)]) {
    await fetch(url, { method: 'POST', body })
    await (await fetch(url)).text()
  }
  return url
}

/** Sends about `bytes` bytes of signals. Returns false as soon as the recipient is gone. */
async function send(sender: TestSocket, to: string, bytes: number): Promise<boolean> {
  for (let sent = 0; sent < bytes; sent += 16 * SIGNAL.length) {
    const answers = await Promise.all(Array.from({ length: 16 }, () => sender.ask('signal', { to, bytes: SIGNAL })))
    if (answers.some((answer) => (answer as { readonly refusal?: string }).refusal === 'not-here')) return false
  }
  return true
}

test.each([
  ['WebSocket', stalledWebSocket],
  ['polling client', stalledPolling],
])('N5: a %s that does not read is disconnected and counted, while the sender stays connected', async (_, stall) => {
  const { port, counts } = await start(FAST)
  await stall(port, 'stalled')
  const sender = using(await joined(port, 'sender'))
  expect(await send(sender, 'stalled', 32 * MEGABYTE)).toBe(false)
  expect(await sender.until(said('left'))).toEqual(['left', { tab: 'stalled' }])
  expect(counts()['hung-up:slow-reader']).toBe(1)
  expect(sender.socket.connected).toBe(true)
})

test('N5: a client that keeps polling but never reads the responses is disconnected', async () => {
  const { port, counts } = await start(FAST)
  const { pathname, search } = await stalledPolling(port, 'stalled')
  const sender = using(await joined(port, 'sender'))
  // Each poll must leave at once. Polls that arrive together overlap, and engine.io then ends the session itself.
  const polls = connectTcp({ port, host: 'localhost', noDelay: true }).on('error', () => {})
  ended.push(() => polls.destroy())
  await once(polls, 'connect')
  for (let round = 0; round < 64 && (await send(sender, 'stalled', MEGABYTE / 2)); round++) {
    polls.write(`GET ${pathname}${search} HTTP/1.1\r\nhost: localhost\r\n\r\n`)
  }
  expect(counts()['hung-up:slow-reader']).toBe(1)
})

// A current ws ends the connection by itself, before the send buffer's limit does. So the drop may not be counted.
test('N5: a WebSocket that sends pings and never reads the pongs is disconnected', async () => {
  const { port } = await start({ sendBuffers: { ...SERVER_LIMITS.sendBuffers, connection: 64 * 1024 } })
  const socket = await stalledWebSocket(port, 'stalled')
  const payload = new Uint8Array(125)
  for (let round = 0; round < 400 && socket.readyState === socket.OPEN; round++) {
    for (let k = 0; k < 1_000; k++) socket.ping(payload)
    await new Promise((resolve) => socket.ping(payload, true, resolve))
    await new Promise(setImmediate)
  }
  expect(socket.readyState).not.toBe(socket.OPEN)
})

test.each(['websocket', 'polling'])(
  'N5: a %s client that keeps reading can receive more than its send buffer limit',
  async (transport) => {
    const { port, counts } = await start(FAST)
    const reader = using(await connect(port, [transport]))
    await reader.ask('join', { room: ROOM, tab: 'reader', token: randomToken() })
    const sender = using(await joined(port, 'sender'))
    for (let round = 0; round < 6; round++) {
      expect(await send(sender, 'reader', MEGABYTE / 2)).toBe(true)
      // The acknowledgement arrives after the signals, so they have all been read by then.
      await reader.ask('signal', { to: 'sender', bytes: new Uint8Array(1) })
    }
    expect(counts()['hung-up:slow-reader']).toBeUndefined()
  },
)

test('N5: the largest send buffer is dropped when the connections of one address exceed their shared limit', async () => {
  const { port, counts } = await start({ ...FAST, sendBuffers: { ...SERVER_LIMITS.sendBuffers, address: MEGABYTE } })
  for (const tab of ['a', 'b']) await stalledPolling(port, tab)
  const sender = using(await joined(port, 'sender'))
  expect(await send(sender, 'a', 0.75 * MEGABYTE)).toBe(true)
  expect(await send(sender, 'b', 0.5 * MEGABYTE)).toBe(true)
  expect(await sender.until(said('left'))).toEqual(['left', { tab: 'a' }])
  expect(counts()['hung-up:slow-reader']).toBe(1)
})

test("N5: signaling inside an app's own server disconnects a client that does not read", async () => {
  await builtPage()
  const http = createServer().listen(0, 'localhost')
  await once(http, 'listening')
  const signaling = attachSignaling(http)
  ended.push(
    () => http.close(),
    () => signaling.close(),
  )
  await stalledPolling((http.address() as AddressInfo).port, 'stalled', '/flotilla/')
  const left: string[] = []
  const listener = {
    joined() {},
    left: ({ tab }: { readonly tab: string }) => void left.push(tab),
    signal() {},
    replaced() {},
  }
  const sender = signaling.takeSeat({ room: ROOM, tab: 'sender', token: randomToken() }, listener)
  for (let sent = 0; sent < 3 * MEGABYTE; sent += SIGNAL.length) sender.signal('stalled', SIGNAL)
  await new Promise(setImmediate)
  expect(left).toEqual(['stalled'])
})

test('N5: the sockets of one address share one byte rate limit', async () => {
  const { port } = await start({ addressBytes: { perSecond: 0, burst: SIGNAL.length } })
  const [a, b] = [using(await joined(port, 'a')), using(await joined(port, 'b'))]
  expect(await a.ask('signal', { to: 'b', bytes: SIGNAL })).toEqual({ ok: true })
  expect(await b.ask('signal', { to: 'a', bytes: SIGNAL })).toEqual({ ok: false, refusal: 'too-fast' })
})

test.each(['addressConnections', 'connections'])(
  'N5: connections without a socket count towards the limit %s',
  async (limit) => {
    const { port, counts } = await start({ [limit]: 1 })
    const handshake = async (): Promise<number> =>
      (await fetch(`http://localhost:${port}/socket.io/?EIO=4&transport=polling`)).status
    const first = await openWebSocket(port)
    expect(await handshake()).toBe(403)
    expect(counts()).toEqual({ 'refused:too-many-connections': 1 })
    first.close()
    await expect.poll(handshake).toBe(200)
  },
)

test.each(['address', 'total'])('N5: http and https connections both count towards the %s TCP limit', async (limit) => {
  const https = { port: await freePort(), ...(await ownCertificate(null, ['localhost'])) }
  const { port, counts } = await start({ tcp: { ...SERVER_LIMITS.tcp, [limit]: 1 } }, { https })
  const first = await openWebSocket(port)
  await once(connectTcp(https.port, 'localhost').resume(), 'close')
  expect(counts()['refused:too-many-connections']).toBe(1)
  first.terminate()
  await expect.poll(() => fetch(`http://localhost:${port}/readyz`).then(({ ok }) => ok, String)).toBe(true)
})

test('N5: an event whose binary attachments together exceed the frame limit closes the connection', async () => {
  const { port, counts } = await start()
  const socket = await openWebSocket(port)
  socket.send('4510-["signal"]')
  for (let k = 0; k < 5; k++) socket.send(SIGNAL)
  await once(socket, 'close')
  expect(counts()['hung-up:too-large']).toBe(1)
})

// The server raises this limit through a private field of engine.io's transport, which an upgrade may remove.
test.each([
  [1024, 200],
  [1025, 413],
])('N5: a POST of long polling that exceeds the frame limit by %i bytes gets status %i', async (excess, status) => {
  const { port } = await start()
  const url = await stalledPolling(port, 'a')
  const body = `42["unknown"${' '.repeat(FRAME_BYTES + excess - '42["unknown"]'.length)}]`
  expect((await fetch(url, { method: 'POST', body })).status).toBe(status)
})

test("K10: a room's Keep requests are refused while too many are pending at the keeper", async () => {
  let release = (): void => {}
  const released = new Promise<null>((resolve) => (release = () => resolve(null)))
  const keeper = {
    statusOf: () => ({ keeps: false }),
    watch: () => () => {},
    entered() {},
    keep: () => released,
  } as Partial<ListKeeper> as ListKeeper
  const http = createServer().listen(0, 'localhost')
  const limits = { ...SERVER_LIMITS, pendingKeeps: 1 }
  const socketServer = new SocketServer({
    http,
    limits,
    ice: [],
    stun: null,
    trustProxy: false,
    keeper,
    log: logNothing,
  })
  ended.push(() => socketServer.close())
  await once(http, 'listening')
  const socket = using(await joined((http.address() as AddressInfo).port, 'a'))
  const keep = (): Promise<unknown> => socket.ask('keep', { secret: randomToken(), on: true })
  const first = keep()
  expect(await keep()).toEqual({ ok: false, refusal: 'too-fast' })
  release()
  expect([await first, await keep()]).toMatchObject([{ ok: true }, { ok: true }])
})
