/** What `openRoom` resolves with in Node, with real signaling and real storage. */
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { defineRoom, openRoom } from '../../library/room/open-in-node.ts'
import { attachSignaling } from '../../server/attach.ts'
import { startServer } from '../../server/server.ts'

const folder = mkdtempSync(join(tmpdir(), 'room-'))
afterAll(() => rmSync(folder, { recursive: true }))

const counter = defineRoom({ start: { count: 0, texts: [] as string[] }, commands: { add: (state) => ++state.count } })

test('O16: a newcomer opens a room of 10 MB with the agreed state', async () => {
  const server = attachSignaling(createServer())
  onTestFinished(() => server.close())
  const texts = Array.from({ length: 10_000 }, (_, k) => String(k).padEnd(1_000))
  const first = await openRoom({ ...counter, start: { count: 0, texts }, link: 'http://localhost/', server })
  for (let k = 0; k < 50; k++) await first.do.add()
  const second = await openRoom({ ...counter, link: first.link, server })
  expect([second.state.count, second.state.texts.length, second.waiting]).toEqual([50, 10_000, null])
  for (const room of [second, first]) await room.leave()
})

test('O16: a member reopens its folder with what was agreed meanwhile, and with its stored state if the server is down', async () => {
  const server = await startServer({ port: 0, host: 'localhost' })
  const first = await openRoom({ ...counter, link: `http://localhost:${server.port}/`, folder: join(folder, 'first') })
  const reopen = () => openRoom({ ...counter, link: first.link, folder: join(folder, 'second') })
  const second = await reopen()
  await second.do.add()
  await second.leave()
  await Promise.all(Array.from({ length: 50 }, () => first.do.add()))
  const returned = await reopen()
  expect([returned.state.count, returned.waiting]).toEqual([51, null])
  for (const room of [returned, first]) await room.leave()
  await server.close()
  const offline = await reopen()
  expect(offline.state.count).toBeGreaterThan(0)
  expect(offline.waiting).not.toBeNull()
  await offline.leave()
})
