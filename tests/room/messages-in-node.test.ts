/** `room.send` and `room.online` in Node, with real signaling and real storage. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { startServer } from '../../server/server.ts'

const APP = {
  start: { note: '' },
  commands: { note: (state: { note: string }, note: string) => void (state.note = note) },
}

test('O23a: members in Node exchange messages, of which their folder holds nothing', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'room-'))
  const server = await startServer({ port: 0, host: 'localhost' })
  onTestFinished(() => server.close().then(() => rmSync(folder, { recursive: true })))
  const link = `http://localhost:${server.port}/`
  const echo = await openRoom({ ...APP, link, folder, onMessage: (value, from): void => echo.send([value, from]) })
  const received: unknown[] = []
  const bot = await openRoom({ ...APP, link: echo.link, onMessage: (value, from) => received.push([value, from]) })
  await bot.do.note('first')
  const values = Array.from({ length: 300 }, (_, at) => `fleeting ${at}`)
  values.forEach(bot.send)
  await expect
    .poll(() => received, { timeout: 10_000 })
    .toEqual(values.map((value) => [[value, bot.me.id], echo.me.id]))
  await bot.do.note('lasting')
  expect([bot.online, echo.online]).toEqual([true, true])
  await Promise.all([bot.leave(), echo.leave()])
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const stored = Buffer.concat(files.map(({ parentPath, name }) => readFileSync(join(parentPath, name))))
  expect([stored.includes('lasting'), stored.includes('fleeting')]).toEqual([true, false])
})
