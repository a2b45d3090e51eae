/** `deleteRoom` with members in Node, real signaling and real storage. */
import { expect, onTestFinished, test } from 'vitest'
import { deleteRoom, openRoom, readRoom } from '../../library/room/open-in-node.ts'
import { randomToken, start } from '../server/fixture.ts'
import { holder } from '../server/store-socket.ts'
import { serve, serveAttached, temporaryFolder, warnings } from './node-server.ts'

const APP = {
  start: { lines: [] as string[] },
  commands: { add: (state: { lines: string[] }, line: string) => state.lines.push(line) },
}
const KEPT = { ...APP, keeper: 'server' } as const

async function keptRoom(link: string) {
  const room = await openRoom({ ...KEPT, link })
  onTestFinished(() => room.leave())
  await room.do.add('private')
  expect(room.kept).toBe(true)
  return room
}

test('O40: open members learn of a deletion, with or without the option, and keep their state', async () => {
  warnings()
  const room = await keptRoom(await serve({ keep: temporaryFolder() }))
  const other = await openRoom({ ...APP, link: room.link })
  onTestFinished(() => other.leave())
  expect(await deleteRoom({ link: room.link })).toBe(true)
  expect(await readRoom({ ...APP, link: room.link })).toBeNull()
  for (const member of [room, other]) {
    await expect.poll(() => [member.kept, member.whyNotKept]).toEqual([false, 'deleted'])
    expect(member.state.lines).toEqual(['private'])
  }
})

test('O40: `create` does not bring a deleted room back', async () => {
  warnings()
  const room = await keptRoom(await serve({ keep: temporaryFolder() }))
  await room.leave()
  expect([await deleteRoom(room), await deleteRoom(room)]).toEqual([true, false])
  const again = await openRoom({ ...KEPT, link: room.link, create: true })
  onTestFinished(() => again.leave())
  expect([again.kept, again.whyNotKept, again.waiting]).toEqual([false, 'deleted', { for: 'anybody' }])
})

test('O40: the process of an attached server deletes a room without a connection', async () => {
  const { link, signaling } = await serveAttached({ keep: temporaryFolder() })
  const room = await keptRoom(link)
  await room.leave()
  expect(await deleteRoom({ link: `http://localhost:1/#${room.secret}`, server: signaling })).toBe(true)
  expect(await readRoom({ ...APP, link: room.link })).toBeNull()
})

test('O40: fifty deletions at once all succeed', async () => {
  const page = await serve({ keep: temporaryFolder() })
  const links = Array.from({ length: 50 }, () => `${page}#${randomToken()}`)
  expect(await Promise.all(links.map((link) => deleteRoom({ link })))).toEqual(links.map(() => false))
})

test('O40: deleteRoom resolves to false at a server that keeps no rooms', async () => {
  expect(await deleteRoom({ link: `${await serve({})}#${randomToken()}` })).toBe(false)
})

test("O40: deleteRoom rejects with a code for a link without a secret, a list's link and a server that is down", async () => {
  const server = await start({}, { keep: temporaryFolder() })
  const [page, list] = [`http://localhost:${server.port}/`, await holder(server)]
  await expect(deleteRoom({ link: page })).rejects.toMatchObject({ code: 'link' })
  await expect(deleteRoom({ link: `${page}#${list.secret}` })).rejects.toMatchObject({ code: 'link' })
  expect(await list.log()).toBe('first')
  await server.close()
  await expect(deleteRoom({ link: `${page}#${randomToken()}` })).rejects.toMatchObject({ code: 'unreachable' })
})

test('O40: deleteRoom rejects while the server cannot open its folder', async () => {
  const keep = temporaryFolder()
  const room = await keptRoom(await serve({ keep }))
  const second = await start({}, { keep })
  const link = `http://localhost:${second.port}/#${room.secret}`
  await expect(deleteRoom({ link })).rejects.toMatchObject({ code: 'unavailable' })
})
