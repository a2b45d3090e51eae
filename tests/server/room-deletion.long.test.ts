/** The deletion of a room, with real sockets and storage. */
import { describe, expect, test } from 'vitest'
import { STOP_WITHIN } from '../../shared/keeper/headless-member.ts'
import { hasPostgres, query } from '../support/postgres.ts'
import { agingServer } from './aging-server.ts'
import { randomToken, start } from './fixture.ts'
import { newFolder, put, recordsOf, withStorage } from './folders.ts'
import { holder, OK, peekSocket, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE, describeEachStore, FOLDER } from './stores.ts'

type Server = { readonly port: number }

const found = (what: string) => ({ ok: true, found: what })
const deleteRoom = async (server: Server, secret: string, fields = {}) =>
  (await peekSocket(server, secret, { 'x-forwarded-for': '192.0.2.1' })).delete(fields)
const keepRoom = async (server: Server, secret?: string) => (await storeSocket(server, secret)).keepRoom()
const isStopped = async (server: Server, secret: string) => 'decidedAt' in (await storeSocket(server, secret)).status()

/** Resolves to the socket, which no longer holds the log. */
async function released(holding: ReturnType<typeof holder>) {
  const own = await holding
  await own.send({ type: 'release' })
  return own
}

async function deletedRoom(server: Server): Promise<string> {
  const { secret } = await released(roomHolder(server))
  expect(await deleteRoom(server, secret)).toEqual(found('room'))
  return secret
}

async function stoppedList(server: Server): Promise<string> {
  const own = await released(holder(server))
  expect(await own.stop()).toEqual(OK)
  return own.secret
}

describeEachStore((store) => {
  const serve = async (keeperLimits = {}, options = {}) =>
    agingServer({ keep: await store.create(), keeperLimits, ...options })

  test('K58a: a deletion erases the log, frees its place, and can be repeated', async () => {
    const server = await serve({ rooms: 1 })
    const secret = await deletedRoom(server)
    expect(await (await peekSocket(server, secret)).peek()).toEqual(refused('not-here'))
    expect(await deleteRoom(server, secret)).toEqual(found('nothing'))
    await server.restart(async () => expect(await store.pages(server.keep)).toEqual([]))
    expect([await keepRoom(server, secret), await keepRoom(server)]).toEqual([refused('no-keeper'), OK])
  })

  test("K58a: a wrong token deletes nothing, and neither does a list's token", async () => {
    const server = await serve()
    const [room, list] = [await released(roomHolder(server)), await released(holder(server))]
    expect([
      await deleteRoom(server, room.secret, { token: randomToken() }),
      await deleteRoom(server, list.secret, { token: randomToken() }),
      await deleteRoom(server, list.secret),
      await deleteRoom(server, room.secret, { token: 7 }),
    ]).toEqual([found('nothing'), found('nothing'), found('list'), refused('malformed')])
    expect([await room.log(), await list.log()]).toEqual(['first move', 'first'])
  })

  test("K58b: a room stays deleted after a year, by whichever means it was deleted, while a list's Stop ends", async () => {
    const server = await serve()
    const [byStop, byOperator] = [await released(roomHolder(server)), await released(roomHolder(server))]
    expect(await byStop.stop()).toEqual(OK)
    await store.commands(server.keep).delete(byOperator.room)
    const [byApp, neverKept, list] = [await deletedRoom(server), randomToken(), await stoppedList(server)]
    expect(await deleteRoom(server, neverKept)).toEqual(found('nothing'))
    // A later Stop must not turn the deletion into that of a list.
    expect(await (await storeSocket(server, byApp)).stop()).toEqual(OK)
    await server.pass(370)
    for (const secret of [byApp, byStop.secret, byOperator.secret, neverKept]) {
      expect(await keepRoom(server, secret)).toEqual(refused('no-keeper'))
    }
    expect(await isStopped(server, list)).toBe(false)
  })

  test('K58b: deletions of rooms and Stops of lists do not displace each other', async () => {
    const server = await serve({ stops: 2 })
    const [room, first, second] = [await deletedRoom(server), await stoppedList(server), await stoppedList(server)]
    for (let k = 0; k < 3; k++) await deletedRoom(server)
    await server.restart()
    expect(await isStopped(server, first)).toBe(true)
    await stoppedList(server)
    const areStopped = await Promise.all([room, first, second].map((secret) => isStopped(server, secret)))
    expect(areStopped).toEqual([true, false, true])
  })

  test.each([
    ['is stopped', (list: Awaited<ReturnType<typeof storeSocket>>) => list.stop()],
    ['never gets its data', async () => OK],
  ])('K58b: a deletion bans no list, and the room stays deleted after such a list %s', async (_, end) => {
    const server = await serve()
    const secret = await deletedRoom(server)
    const list = await storeSocket(server, secret)
    expect([await list.keep(), await end(list)]).toEqual([OK, OK])
    await server.pass(100)
    expect((await storeSocket(server, secret)).status().store!.keeps).toBe(false)
    expect(await keepRoom(server, secret)).toEqual(refused('no-keeper'))
  })

  test('K58c: an address may delete only so many rooms that the server lacks, and any number that it has', async () => {
    const server = await serve({ newRoomsAnHour: 1 })
    const { secret } = await released(roomHolder(server))
    expect(await deleteRoom(server, randomToken())).toEqual(found('nothing'))
    expect(await deleteRoom(server, randomToken())).toEqual(refused('too-fast'))
    expect(await deleteRoom(server, secret)).toEqual(found('room'))
  })

  test('K58c: a server that keeps no new rooms stores no deletion of a room that it lacks', async () => {
    const [server, secret] = [await serve({}, { keepRooms: [] }), randomToken()]
    expect([await deleteRoom(server, secret), await isStopped(server, secret)]).toEqual([found('nothing'), false])
  })

  test('K58c: at its limit of deletions a server refuses new rooms, and still deletes those that it has', async () => {
    const server = await serve({ deletedRooms: 1 })
    const { secret } = await released(roomHolder(server))
    const first = await deletedRoom(server)
    expect([await keepRoom(server), await deleteRoom(server, randomToken()), await deleteRoom(server, secret)]).toEqual(
      [refused('too-many-lists'), refused('too-many-lists'), found('room')],
    )
    expect(await isStopped(server, first)).toBe(true)
    await holder(server)
  })

  describe.each(hasPostgres ? [FOLDER, DATABASE] : [FOLDER])('restored into $name', (target) => {
    test('K58b: a deletion lasts across a later backup and its restore', async () => {
      const [source, backup, keep] = [await store.create(), newFolder(), await target.create()]
      const before = await start({}, { keep: source })
      const [deleted, other] = [await deletedRoom(before), await released(roomHolder(before))]
      await before.close()
      await store.commands(source).backUp(backup)
      await target.commands(keep).restore(backup, false)
      const server = await agingServer({ keep, keeperLimits: { stops: 1 } })
      for (let k = 0; k < 2; k++) await stoppedList(server)
      await server.pass(100)
      expect(await keepRoom(server, deleted)).toEqual(refused('no-keeper'))
      expect(await (await storeSocket(server, other.secret)).log()).toBe('first move')
    })
  })
})

test('K58a: the first request that a new folder gets may be a deletion', async () => {
  const [server, secret] = [await agingServer({ keep: newFolder() }), randomToken()]
  expect(await deleteRoom(server, secret)).toEqual(found('nothing'))
  await server.restart()
  expect(await keepRoom(server, secret)).toEqual(refused('no-keeper'))
})

test('K58a: a deletion outlasts the time for joining while it waits for the holder', async () => {
  const joinWithin = STOP_WITHIN / 20
  const server = await start({ joinWithin }, { keep: newFolder() })
  const own = await roomHolder(server)
  const deleted = deleteRoom(server, own.secret)
  await own.until(([, event]) => (event as { type?: string }).type === 'stopping')
  // This socket connects later, so the deleting one has been idle for longer when the server hangs up on it.
  await (await peekSocket(server, own.secret)).until(([event]) => event === 'disconnect')
  await own.send({ type: 'release' })
  expect(await deleted).toEqual(found('room'))
})

test("K58b: a folder's record of a deletion has only the id and times", async () => {
  const server = await agingServer({ keep: newFolder() })
  const { secret, room } = await released(roomHolder(server))
  await deleteRoom(server, secret)
  await server.restart(async () => {
    const records = Object.entries(await recordsOf(server.keep)).filter(([key]) => key.includes(room))
    const [at, storedAt] = [expect.any(Number), expect.any(Number)]
    expect(records.map(([key, hex]) => [key, JSON.parse(Buffer.from(hex, 'hex').toString())])).toEqual([
      [`decision/${room}`, { on: false, at, storedAt, remains: 'erased', isRoomDeleted: true }],
    ])
  })
})

test('K58b: the operator deletes a room for good even if its record is damaged', async () => {
  const server = await agingServer({ keep: newFolder() })
  const { secret, room } = await released(roomHolder(server))
  await server.restart(async () => {
    await withStorage(server.keep, (storage) => storage.write([put(`store/${room}`, 'damaged')]))
    await FOLDER.commands(server.keep).delete(room)
  })
  await server.pass(100)
  expect(await keepRoom(server, secret)).toEqual(refused('no-keeper'))
})

test.runIf(hasPostgres)('K58a: a room that two servers of a database delete at once is refused by both', async () => {
  const keep = await DATABASE.create()
  const servers = [await start({}, { keep }), await start({}, { keep })]
  const secrets = [(await released(roomHolder(servers[0]!))).secret, randomToken()]
  for (const secret of secrets) {
    expect(await Promise.all(servers.map((server) => deleteRoom(server, secret)))).toMatchObject([OK, OK])
    for (const server of servers) expect(await keepRoom(server, secret)).toEqual(refused('no-keeper'))
  }
  expect(await query(keep, 'SELECT DISTINCT token_hash, marker_id, bytes::int FROM flotilla_logs')).toEqual([
    { token_hash: '', marker_id: '', bytes: 0 },
  ])
})
