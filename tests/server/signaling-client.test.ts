/** How the signaling client joins and paces its signals, against minimal servers. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Server, type Socket } from 'socket.io'
import { expect, test, vi } from 'vitest'
import { connectSignaling } from '../../shared/adapters/signaling-client.ts'
import { LIMITS } from '../../shared/limits.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { ended, randomToken, ROOM } from './fixture.ts'

type Ack = (answer: object) => void
const JOINED = { ok: true, tabs: [], ice: [] }
const REQUEST = { room: ROOM, tab: 'a', token: randomToken() }

/** Connects a client, whose clock stands still, to a server that handles each socket with `serve`. */
async function connectTo(serve: (socket: Socket) => void) {
  const http = createServer().listen(0, 'localhost')
  const io = new Server(http)
  io.on('connection', serve)
  ended.push(() => io.close())
  await once(http, 'listening')
  const events: string[] = []
  const record = (event: string) => (): void => void events.push(event)
  const client = connectSignaling(
    { url: `http://localhost:${(http.address() as AddressInfo).port}`, request: REQUEST, clock: new MemoryClock() },
    {
      up: record('up'),
      down: record('down'),
      full: record('full'),
      joined: record('joined'),
      left: record('left'),
      signal: record('signal'),
      count: (what) => void events.push(what),
    },
  )
  ended.push(() => client.close())
  return { client, events }
}

test('N17: the client is up on `welcome`, before its `join` is acknowledged, and only once', async () => {
  let auth: unknown
  let acknowledge: (() => void) | null = null
  const { events } = await connectTo((socket) => {
    auth = socket.handshake.auth
    socket.emit('welcome', JOINED)
    socket.on('join', (_, ack: Ack) => {
      acknowledge = () => {
        ack(JOINED)
        socket.emit('left', { tab: 'b' })
      }
    })
  })
  await expect.poll(() => acknowledge !== null && events).toEqual(['up'])
  expect(auth).toEqual({ join: REQUEST })
  acknowledge!()
  await expect.poll(() => events).toEqual(['up', 'left'])
})

test('N17: the client reports a refusal in `welcome` once, and disconnects', async () => {
  let hasDisconnected = false
  const { events } = await connectTo((socket) => {
    socket.emit('welcome', { ok: false, refusal: 'room-full' })
    socket.on('disconnect', () => (hasDisconnected = true))
  })
  await expect.poll(() => hasDisconnected).toBe(true)
  expect(events).toEqual(['signaling:room-full', 'full'])
})

test.each([
  { size: 100, sent: 200 },
  { size: LIMITS.signalBytes, sent: 192 },
])('N10: of 200 signals of $size bytes, $sent leave at once', async ({ size, sent }) => {
  let received = 0
  const { client, events } = await connectTo((socket) => {
    socket.emit('welcome', JOINED)
    socket.on('signal', () => (received += 1))
    socket.on('keep', (_, ack: Ack) => ack({ ok: true }))
  })
  await expect.poll(() => events).toEqual(['up'])
  for (let k = 0; k < 200; k += 1) client.signal('b', new Uint8Array(size))
  // The server receives this request after every signal that was sent.
  await client.keep!({ secret: ROOM, on: true })
  expect(received).toBe(sent)
})

test('K44: a request made after the ping deadline has passed, as after sleep, fails and is never sent', async () => {
  const received: unknown[] = []
  const { client, events } = await connectTo((socket) => {
    socket.emit('welcome', JOINED)
    socket.on('store', (request, ack: Ack) => {
      received.push(request)
      ack({ ok: true })
    })
  })
  await expect.poll(() => events).toEqual(['up'])
  const wallClock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000)
  const late = client.store!.request({ type: 'late' })
  wallClock.mockRestore()
  expect(await late).toBeNull()
  await expect.poll(() => events).toEqual(['up', 'down', 'up'])
  await client.store!.request({ type: 'next' })
  expect(received).toEqual([{ type: 'next' }])
})
