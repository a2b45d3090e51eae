/** The signaling client is the last place that can hold a secret back from a server. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Server } from 'socket.io'
import { expect, onTestFinished, test, vi } from 'vitest'
import { connectSignaling } from '../../shared/adapters/signaling-client.ts'
import type { KeepStatus } from '../../shared/signaling.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const ID = 'A'.repeat(22)
const KEEP = { secret: ID, on: true }
const READABLE: KeepStatus = { keeps: false, store: { keeps: false } }
const ONLY_ENCRYPTED: KeepStatus = { store: { keeps: false, onlyEncrypted: true } }

const ignore = (): void => {}

/** A client that is connecting to a server which accepts every request. */
async function connect(status: KeepStatus) {
  const http = createServer().listen(0, 'localhost')
  const io = new Server(http)
  const received: unknown[] = []
  io.on('connection', (socket) => {
    socket.emit('welcome', { ok: true, tabs: [], ice: [], ...status })
    socket.on('store', (_, ack: (answer: object) => void) => ack({ ok: true }))
    socket.on('keep', (request, ack: (answer: object) => void) => ack({ ok: received.push(request) > 0 }))
  })
  await once(http, 'listening')
  const url = `http://localhost:${(http.address() as AddressInfo).port}`
  const up = vi.fn<() => void>()
  const client = connectSignaling(
    { url, request: { room: ID, tab: 'a', token: ID }, clock: new MemoryClock() },
    { up, down: ignore, full: ignore, joined: ignore, left: ignore, signal: ignore, count: ignore },
  )
  onTestFinished(async () => {
    client.close()
    await io.close()
  })
  /** Resolves once both sides have everything that the other has sent. */
  const settle = async (): Promise<void> => {
    await vi.waitUntil(() => up.mock.calls.length > 0, { timeout: 20_000 })
    await client.store!.request({})
  }
  return { io, client, received, settle }
}

test.each([ONLY_ENCRYPTED, { noFolder: true } as const])(
  'K60: no secret is sent while the latest status is %j',
  async (status) => {
    const { io, client, received, settle } = await connect(status)
    const answers = []
    for (const next of [null, READABLE, status]) {
      if (next !== null) io.emit('kept', next)
      await settle()
      answers.push(await client.keep!(KEEP))
    }
    expect([answers, received]).toEqual([['no-keeper', null, 'no-keeper'], [KEEP]])
  },
)

test('K60: a secret is not buffered for a server whose status is unknown', async () => {
  const { client, received, settle } = await connect(ONLY_ENCRYPTED)
  const answer = await client.keep!(KEEP)
  await settle()
  expect([answer, received]).toEqual(['no-reply', []])
})
