/** `keeper: 'server'` with members in Node, real signaling and real storage. */
import { expect, test } from 'vitest'
import { countPending, forgetRoom, openRoom } from '../../library/room/open-in-node.ts'
import { serve, temporaryFolder, warnings } from './node-server.ts'

interface State {
  pages: string[]
}

const APP = {
  start: { pages: [] } as State,
  commands: {
    add: (state: State, length: number) => state.pages.push(String(state.pages.length).padEnd(length, '.')),
    rewrite: (state: State, letter: string) => void (state.pages[0] = letter.repeat(state.pages[0]!.length)),
    remove: (state: State) => void state.pages.pop(),
  },
}

test('O26a: a newcomer without the option finds the commands of a member that has left, and goes on alone', async () => {
  const link = await serve({ keep: temporaryFolder() })
  const first = await openRoom({ ...APP, link, keeper: 'server' })
  expect([first.kept, first.waiting]).toEqual([true, null])
  await first.do.add(1)
  await first.leave()
  const second = await openRoom({ ...APP, link: first.link })
  expect([second.state.pages, second.kept, second.waiting]).toEqual([['0'], true, null])
  expect(await second.do.add(1)).toBe(2)
  await second.leave()
})

test('O26a: a server that keeps no rooms leaves an ordinary room, and a warning that names the cause', async () => {
  const warned = warnings()
  const room = await openRoom({ ...APP, link: await serve({}), keeper: 'server' })
  expect([await room.do.add(1), room.kept, room.whyNotKept, room.waiting]).toEqual([1, false, 'not-offered', null])
  expect(warned()).toEqual([expect.stringContaining('`keep` for attachSignaling')])
  await room.leave()
})

test('O32: whyNotKept is missing for a made-up link, and null in a room that nobody asked the server to keep', async () => {
  const link = await serve({ keep: temporaryFolder() })
  const madeUp = { ...APP, link: `${link}#AAAAAAAAAAAAAAAAAAAAAA` }
  const rooms = [
    await openRoom({ ...madeUp, keeper: 'server' }),
    await openRoom(madeUp),
    await openRoom({ ...APP, link }),
  ]
  expect(rooms.map(({ whyNotKept }) => whyNotKept)).toEqual(['missing', null, null])
  await Promise.all(rooms.map((room) => room.leave()))
})

test('O32: whyNotKept names a state that is too large for the server', async () => {
  warnings()
  const start = { pages: ['.'.repeat(5_000_000)] }
  const room = await openRoom({ ...APP, start, link: await serve({ keep: temporaryFolder() }), keeper: 'server' })
  expect([room.kept, room.whyNotKept]).toEqual([false, 'too-large'])
  await room.leave()
})

test('O33: a command counts as pending from its call until its promise settles', async () => {
  const room = await openRoom({ ...APP, link: await serve({ keep: temporaryFolder() }), keeper: 'server' })
  const added = room.do.add(1)
  expect(room.pending).toBe(1)
  await added
  expect(room.pending).toBe(0)
  await room.leave()
})

test('O26: a member with a folder is warned when it joins a room that the server keeps', async () => {
  const warned = warnings()
  const kept = await openRoom({ ...APP, link: await serve({ keep: temporaryFolder() }), keeper: 'server' })
  const backend = await openRoom({ ...APP, link: kept.link, folder: temporaryFolder() })
  expect(await backend.do.add(1)).toBe(1)
  expect(warned()).toEqual([expect.stringContaining('Use one of the two')])
  await backend.leave()
  await kept.leave()
})

test('O26e: a state at the limit refuses to grow, and can still be changed, reopened and made smaller', async () => {
  const warned = warnings()
  const room = await openRoom({ ...APP, link: await serve({ keep: temporaryFolder() }), keeper: 'server' })
  for (let pages = 0; pages < 4; pages++) await room.do.add(1_000_000)
  await expect(room.do.add(1_000_000)).rejects.toThrow(/the server keeps at most \d+\. Remove something/)
  for (const letter of 'abcdefghijklmnop') await room.do.rewrite(letter)
  await room.leave()
  const next = await openRoom({ ...APP, link: room.link })
  await next.do.remove()
  expect([next.state.pages.map((page) => page[0]), next.kept, warned()]).toEqual([['p', '1', '2'], true, []])
  await next.leave()
}, 120_000)

test('O36a: members that share only a secret create the room at the same time, and meet in it', async () => {
  const link = `${await serve({ keep: temporaryFolder() })}#BBBBBBBBBBBBBBBBBBBBBA`
  const rooms = await Promise.all([1, 2, 3].map(() => openRoom({ ...APP, link, keeper: 'server', create: true })))
  expect((await Promise.all(rooms.map((room) => room.do.add(1)))).toSorted((a, b) => a - b)).toEqual([1, 2, 3])
  expect(rooms.map(({ kept }) => kept)).toEqual([true, true, true])
  await Promise.all(rooms.map((room) => room.leave()))
})

test("O36a: `create` waits and says why at a server that keeps no rooms, and is an error without `keeper: 'server'`", async () => {
  const [warned, link] = [warnings(), `${await serve({})}#BBBBBBBBBBBBBBBBBBBBBA`]
  const room = await openRoom({ ...APP, link, keeper: 'server', create: true })
  expect([room.waiting === null, room.whyNotKept]).toEqual([false, 'not-offered'])
  expect(warned()).toEqual([expect.stringContaining('does not keep this room')])
  await room.leave()
  await expect(openRoom({ ...APP, link, create: true })).rejects.toThrow("`create` needs `keeper: 'server'`")
})

test("O33b: countPending counts a folder's unsent commands, except those of a newer version", async () => {
  const options = { ...APP, link: `${await serve({})}#BBBBBBBBBBBBBBBBBBBBBA`, folder: temporaryFolder(), version: 2 }
  expect(await countPending(options)).toBe(0)
  const room = await openRoom(options)
  for (const length of [1, 2]) void room.do.add(length)
  await expect.poll(() => countPending(options)).toBe(2)
  await room.leave()
  expect([await countPending(options), await countPending({ ...options, version: 1 })]).toEqual([2, 0])
  await expect(countPending({ link: 'http://localhost/' })).rejects.toMatchObject({ code: 'link' })
})

test("O38b: forgetRoom deletes a folder's room and its unsent commands, but not while the room is open", async () => {
  const [page, folder] = [await serve({}), temporaryFolder()]
  const room = await openRoom({ ...APP, link: page, folder })
  await room.do.add(1)
  const missing = { ...APP, link: `${page}#BBBBBBBBBBBBBBBBBBBBBA`, folder }
  const waiting = await openRoom(missing)
  waiting.do.add(1).catch(() => {})
  await expect.poll(() => countPending(missing)).toBe(1)
  expect([await forgetRoom({ link: room.link, folder }), await forgetRoom(missing)]).toEqual([false, false])
  await Promise.all([room.leave(), waiting.leave()])

  expect([await forgetRoom(missing), await countPending(missing)]).toEqual([true, 0])
  const pagesOfRoom = async () => {
    const again = await openRoom({ ...APP, link: room.link, folder })
    return again.leave().then(() => again.state.pages)
  }
  expect(await pagesOfRoom()).toEqual(['0'])
  expect(await forgetRoom({ link: room.link, folder })).toBe(true)
  expect(await pagesOfRoom()).toEqual([])
  await expect(forgetRoom({ link: page, folder })).rejects.toMatchObject({ code: 'link' })
})

test('O30: `browserId` is the id that a member has without `person`, and an invalid `server` is named', async () => {
  const options = { ...APP, link: await serve({}), folder: temporaryFolder() }
  const before = await openRoom(options)
  await before.leave()
  const after = await openRoom({ ...options, person: 'ann' })
  expect([after.me.id, after.browserId]).toEqual(['ann', before.me.id])
  await after.leave()
  await expect(openRoom({ ...APP, link: options.link, server: 'http://[' })).rejects.toThrow(
    /`server` must be .*"http:\/\/\["/,
  )
})
