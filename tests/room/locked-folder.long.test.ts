/** What members in Node wait for while the server cannot open the folder of its kept rooms. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { start } from '../server/fixture.ts'
import { newFolder } from '../server/folders.ts'
import { roomHolder } from '../server/store-socket.ts'

const APP = { start: { count: 0 }, commands: { count: (state: { count: number }) => ++state.count } }
const POLL = { timeout: 20_000 }

/** Two servers with one folder, which only the first can open. */
async function overlappingServers() {
  const keep = newFolder()
  const old = await start({}, { keep })
  // The first Keep opens the folder.
  await roomHolder(old)
  const next = await start({}, { keep })
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const [link, server] = [old, next].map(({ port }) => `http://localhost:${port}/`) as [string, string]
  return { old, link, server, warn }
}

test("O26g: members of a kept room wait for 'server' while its folder is locked, also without the option", async () => {
  const { old, link, server, warn } = await overlappingServers()
  const first = await openRoom({ ...APP, link, keeper: 'server' })
  const returning = { ...APP, link: first.link, folder: newFolder() }
  const visit = await openRoom(returning)
  await visit.do.count()
  await visit.leave()
  await first.leave()
  const rooms = await Promise.all([
    openRoom({ ...returning, server }),
    openRoom({ ...APP, link: first.link, server, keeper: 'server' }),
  ])
  onTestFinished(async () => {
    await Promise.all(rooms.map((room) => room.leave()))
  })
  await expect.poll(() => rooms.map(({ waiting }) => waiting?.for), POLL).toEqual(['server', 'server'])
  expect(warn.mock.calls.flat().join()).not.toContain('stores no encrypted logs')
  await old.close()
  expect(await rooms[0].do.count()).toBe(2)
}, 60_000)

test("O26g: a room that was never kept waits for 'people' while the server's folder is locked", async () => {
  const { server } = await overlappingServers()
  const options = { ...APP, link: server, folder: newFolder() }
  const first = await openRoom(options)
  const returning = { ...APP, link: first.link, folder: newFolder() }
  const second = await openRoom(returning)
  await second.do.count()
  await second.leave()
  await first.leave()
  const room = await openRoom(returning)
  onTestFinished(() => room.leave())
  await expect.poll(() => room.waiting?.for, POLL).toBe('people')
}, 60_000)
