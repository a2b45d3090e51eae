/** `openRoom` in Node, with real signaling and real storage. */
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { attachSignaling } from '../../server/attach.ts'
import { startServer } from '../../server/server.ts'

const folder = mkdtempSync(join(tmpdir(), 'room-'))
const page = startServer({ port: 0, host: 'localhost' }).then((server) => ({
  server,
  link: `http://localhost:${server.port}/seats.html`,
}))
afterAll(async () => {
  await (await page).server.close()
  rmSync(folder, { recursive: true })
})

const seats: Record<number, string> = {}
const APP = {
  start: { seats, count: 0 },
  commands: {
    take(state: { seats: Record<number, string> }, seat: number, { by }: { by: string }) {
      const taken = state.seats[seat]
      if (taken !== undefined) return { takenBy: taken }
      state.seats[seat] = by
      return { yours: seat }
    },
    count: (state: { count: number }) => ++state.count,
  },
}

test('a server with a folder and two bots each win a seat at most once, and the state survives reopening', async () => {
  const { link } = await page
  const server = await openRoom({ ...APP, link, folder: join(folder, 'kept') })
  expect(server.link).toMatch(/seats\.html#[\w-]{22}$/)
  const bots = await Promise.all(['Ada', 'Ben'].map((name) => openRoom({ ...APP, me: { name }, link: server.link })))
  for (let seat = 1; seat <= 5; seat++) {
    const answers = await Promise.all([server, ...bots].map((room) => room.do.take(seat)))
    expect(answers.filter((answer) => 'yours' in answer)).toHaveLength(1)
  }
  // The server has no presence, so it is not listed in `people`.
  const seen = [
    ['Ada', true],
    ['Ben', false],
  ]
  await expect.poll(() => bots[0]!.people.map(({ name, isMe }) => [name, isMe])).toEqual(seen)
  expect(server.people).toHaveLength(2)
  await Promise.all([server, ...bots].map((room) => room.leave()))
  const again = await openRoom({ ...APP, link, folder: join(folder, 'kept') })
  expect(again.link).toBe(server.link)
  expect(Object.keys(again.state.seats)).toHaveLength(5)
  expect(await again.do.count()).toBe(1)
  await again.leave()
})

test('a server with a folder keeps agreeing on commands after the only other one leaves', async () => {
  const { link } = await page
  const first = await openRoom({ ...APP, link, folder: join(folder, 'first') })
  const second = await openRoom({ ...APP, link: first.link, folder: join(folder, 'second') })
  expect(await second.do.count()).toBe(1)
  await first.leave()
  expect(await second.do.count()).toBe(2)
  await second.leave()
})

test('openRoom without a folder creates an in-memory room that a guest can join', async () => {
  const { link } = await page
  const room = await openRoom({ ...APP, link })
  const guest = await openRoom({ ...APP, link: room.link })
  expect([await room.do.count(), await guest.do.count()]).toEqual([1, 2])
  await Promise.all([room.leave(), guest.leave()])
})

test("O21: a member in Node keeps the route of a hash router's link, and has the secret in its snapshot", async () => {
  const link = `${(await page).link}#/board/`
  const room = await openRoom({ ...APP, link })
  const guest = await openRoom({ ...APP, link: room.link })
  expect([guest.link, guest.getSnapshot().secret]).toEqual([link + room.secret, room.secret])
  expect([await room.do.count(), await guest.do.count()]).toEqual([1, 2])
  await Promise.all([room.leave(), guest.leave()])
})

test('openRoom rejects a missing link, a malformed link and an unusable folder with clear messages', async () => {
  const { link } = await page
  await expect(openRoom({ ...APP })).rejects.toThrow('needs the address of a page')
  await expect(openRoom({ ...APP, link: `${link}#chapter-2` })).rejects.toThrow('is no link of a room')
  await expect(openRoom({ ...APP, link, folder: join(import.meta.filename, 'x') })).rejects.toThrow('cannot be used')
})

test("three members share a room through their own process's signaling server", async () => {
  const server = attachSignaling(createServer())
  const first = await openRoom({ ...APP, link: 'http://localhost/', server })
  const others = [
    await openRoom({ ...APP, link: first.link, server }),
    await openRoom({ ...APP, link: first.link, server }),
  ]
  expect([await others[0]!.do.count(), await others[1]!.do.count(), await first.do.count()]).toEqual([1, 2, 3])
  for (const room of [...others, first]) await room.leave()
  await server.close()
})

test('openRoom names the option that is missing or has the wrong type, and warns of an unknown one', async () => {
  const { link } = await page
  await expect(openRoom({ ...APP, link, start: 0 } as never)).rejects.toThrow('`start` must be an object or an array')
  await expect(openRoom({ start: {}, link } as never)).rejects.toThrow('`commands` must be an object of functions')
  await expect(openRoom({ ...APP, link, upgrade: {} } as never)).rejects.toThrow('`upgrade` must be a function')
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const withOwnField = { ...APP, link, title: 'Seats' }
  await (await openRoom(withOwnField)).leave()
  expect(warn.mock.calls).toEqual([[expect.stringContaining('ignores the unknown option `title`')]])
})

test('C5: commands that wait through several restarts on one folder run in the order of their calls', async () => {
  const { link } = await page
  const app = {
    start: { moves: [] as number[] },
    commands: { move: ({ moves }: { moves: number[] }, k: number) => moves.push(k) },
  }
  const home = await openRoom({ ...app, link, folder: join(folder, 'home') })
  const away = { ...app, link: home.link, folder: join(folder, 'away') }
  const first = await openRoom(away)
  await first.do.move(0)
  await first.leave()
  for (let k = 1; k <= 6; k++) {
    const offline = await openRoom({ ...away, server: `${link}/nowhere/`, early: true })
    offline.do.move(k).catch(() => {})
    await offline.leave()
  }
  const back = await openRoom(away)
  await back.do.move(7)
  expect(back.state.moves).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
  await Promise.all([home.leave(), back.leave()])
})
