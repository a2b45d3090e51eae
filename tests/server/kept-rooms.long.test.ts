/** Rooms that the server keeps, with real sockets and storage: consent, limits and expiry. */
import { randomBytes } from 'node:crypto'
import { describe, expect, test, vi } from 'vitest'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { DAY, type KeeperLimits } from '../../server/keeper/limits.ts'
import type { ServerOptions } from '../../server/server.ts'
import { randomToken, said, start } from './fixture.ts'
import { newFolder, put, withStorage } from './folders.ts'
import { filesWith } from './keep-decisions.ts'
import { stopClock } from './stop-clock.ts'
import { holder, OK, part, peekSocket, refused, roomHolder, storeSocket } from './store-socket.ts'
import { describeEachStore, FOLDER, type TestStore } from './stores.ts'

const serving =
  (store: TestStore) =>
  async (keeperLimits: Partial<KeeperLimits> = {}, options: Partial<ServerOptions> = {}) => {
    const keep = options.keep ?? (await store.create())
    return { ...(await start({}, { keeperLimits, ...options, keep })), keep }
  }

const GAME = 'https://game.example'
const from = (origin: string) => ({ headers: { origin } })
const THIS_COMPUTER = { headers: {} }

test('K51a: a server without a folder offers no store', async () => {
  const own = await storeSocket(await start())
  expect([own.status(), await own.keepRoom()]).toEqual([{}, refused('no-keeper')])
})

describe('With a folder', () => {
  const serve = serving(FOLDER)

  test('K51d: a room whose record is damaged has no decision, and its next Keep recovers the log', async () => {
    const before = await serve()
    const { secret, room } = await roomHolder(before)
    await before.close()
    await withStorage(before.keep, (storage) => storage.write([put(`store/${room}`, 'damaged')]))
    const own = await storeSocket(await serve({}, { keep: before.keep }), secret)
    expect(own.status()).toEqual({ store: { keeps: false, rooms: true } })
    expect([await own.keepRoom(), await own.log()]).toEqual([OK, 'first move'])
  })

  test('K51d: no Keep turns a readable list into a room, or a room into a readable list', async () => {
    const server = await serve()
    const [room, readable] = [await roomHolder(server), await storeSocket(server)]
    await readable.ask('keep', { secret: readable.secret, on: true })
    expect(await readable.keepRoom()).toEqual(refused('no-keeper'))
    expect(await room.ask('keep', { secret: room.secret, on: true })).toEqual(refused('not-stored'))
  })
})

describeEachStore((store) => {
  const serve = serving(store)
  const UNDECIDED = { ...store.readable, store: { keeps: false, rooms: true, ...store.offer } }

  describe('Consent', () => {
    test('K51a: the join answer and every status say for each socket whether its origin may have a room kept', async () => {
      const server = await serve({}, { keepRooms: [GAME] })
      const other = await storeSocket(server, undefined, from('https://other.example'))
      const own = await storeSocket(server, other.secret, from(GAME))
      expect([own.status(), other.status().store]).toEqual([UNDECIDED, { ...UNDECIDED.store, rooms: false }])
      expect([await other.keepRoom(), await own.keepRoom()]).toEqual([refused('no-keeper'), OK])
      await other.until(said('kept'))
      expect([own.status(), other.status()]).toEqual(
        [true, false].map((rooms) => ({
          decidedAt: expect.any(Number),
          store: { keeps: true, rooms, ...store.offer },
        })),
      )
    })

    test("O29b: a list's page is told that its link is a room's, and can neither take the log nor stop the room", async () => {
      const server = await serve()
      const { secret } = await roomHolder(server)
      const list = await storeSocket(server, secret, { isList: true })
      expect([await list.acquire({ preempts: true }), await list.stop()]).toEqual([
        refused('no-keeper'),
        refused('no-keeper'),
      ])
      expect(await (await storeSocket(server, secret)).log()).toBe('first move')
      await list.until(said('kept'))
      expect(list.status()).toEqual({ isRoom: true })
    })

    test('K51c: a kept room is still served after rooms were turned off, and lists are still kept', async () => {
      const before = await serve()
      const { secret } = await roomHolder(before)
      await before.close()
      const server = await serve({}, { keep: before.keep, keepRooms: [] })
      const own = await storeSocket(server, secret)
      expect([await own.log(), await own.send(part('!'))]).toEqual(['first move', OK])
      const other = await storeSocket(server)
      expect([await other.keepRoom(), await other.keep()]).toEqual([refused('no-keeper'), OK])
    })

    test("K51d: further Keeps of a room change neither its log, its holder nor its status, and use up no address's rate", async () => {
      const server = await serve({ newRoomsAnHour: 1 })
      const own = await storeSocket(server)
      const other = await storeSocket(server, own.secret)
      expect(await Promise.all([own.keepRoom(), other.keepRoom()])).toEqual([OK, OK])
      await own.acquire()
      const status = own.status()
      expect(await other.keepRoom({ checkpoint: Buffer.from('other') })).toEqual(OK)
      expect(await other.keepRoom({ token: randomToken() })).toEqual(refused('malformed'))
      expect([await own.send(part('!')), own.status(), await own.log()]).toEqual([OK, status, 'first!'])
    })

    test("K51d: a room's Keep is refused during the operator's Stop, after it, and after a restart", async () => {
      const server = await serve()
      const own = await roomHolder(server)
      const deleted = store.commands(server.keep).delete(own.room)
      // The Stop now waits for the holder to release the log.
      await own.until(([, event]) => (event as { type?: string }).type === 'stopping')
      const racing = own.keepRoom()
      await own.send({ type: 'release' })
      expect([await racing, await deleted.then(() => own.keepRoom())]).toEqual([
        refused('no-keeper'),
        refused('no-keeper'),
      ])
      await server.close()
      const again = await storeSocket(await serve({}, { keep: server.keep }), own.secret)
      expect(again.status()).toEqual({ ...UNDECIDED, decidedAt: expect.any(Number) })
      expect(await again.keepRoom()).toEqual(refused('no-keeper'))
    })

    test('K51d: no Keep turns a list into a room, or a room into a list', async () => {
      const server = await serve()
      const [room, list] = [await roomHolder(server), await holder(server)]
      expect([await list.keepRoom(), await room.keep()]).toEqual([refused('no-keeper'), refused('not-stored')])
    })
  })

  describe('Limits', () => {
    test.each([
      [{ rooms: 1, lists: 1 }, 'too-many-lists'],
      [{ newRoomsAnHour: 1, newAnHour: 1 }, 'too-many-new-lists'],
    ] as const)(
      'K52: with the limits %j, one room and one list are kept, and a second gets %s',
      async (limits, refusal) => {
        const server = await serve(limits)
        const held = [await roomHolder(server), await holder(server)]
        const other = await storeSocket(server)
        expect([await other.keepRoom(), await other.keep()]).toEqual([refused(refusal), refused(refusal)])
        for (const one of held) expect(await one.send(part('!'))).toEqual(OK)
      },
    )

    test('K52: neither a room nor a list whose data is yet to arrive gives its place to a new room', async () => {
      const server = await serve({ rooms: 1 })
      const [list, room] = [await storeSocket(server), await storeSocket(server)]
      expect([await list.keep(), await room.keepRoom()]).toEqual([OK, OK])
      expect(await (await storeSocket(server)).keepRoom()).toEqual(refused('too-many-lists'))
      expect([await list.log(), await room.log()]).toEqual(['first', 'first'])
    })

    test('K52: neither the number nor the rate of rooms limits this computer, but both limit a proxy on it', async () => {
      for (const [limits, refusal] of [
        [{ rooms: 1 }, 'too-many-lists'],
        [{ newRoomsAnHour: 1 }, 'too-many-new-lists'],
      ] as const) {
        const server = await serve(limits)
        await roomHolder(server)
        await roomHolder(server, undefined, THIS_COMPUTER)
        expect(await (await storeSocket(server)).keepRoom()).toEqual(refused(refusal))
      }
    })

    test("K52: a grant reports the server's time and the limit of its kind of log, and that limit holds", async () => {
      const server = await serve({ roomBytes: 20, listBytes: 30 })
      const now = stopClock()
      for (const [own, maxSize] of [
        [await roomHolder(server), 20],
        [await holder(server), 30],
      ] as const) {
        const grant = (await own.acquire()) as { readonly size: number }
        expect(grant).toMatchObject({ now, maxSize })
        expect(await own.send(part(new Uint8Array(maxSize - grant.size)))).toEqual(OK)
        expect(await own.send(part('!'))).toEqual(refused('too-large'))
      }
    })

    test("K52: the bytes of rooms count against the rooms' total and not the lists', also after a restart", async () => {
      const limits = { bytes: 20_000, allRoomBytes: 20_000, smallRoomBytes: 50_000 }
      const before = await serve(limits)
      const own = await roomHolder(before)
      await own.send(part(randomBytes(40_000)))
      expect(await (await storeSocket(before)).keepRoom()).toEqual(refused('too-many-lists'))
      await before.close()
      // LevelDB measures only its tables, and a restart moves the log into one.
      const server = await serve(limits, { keep: before.keep })
      const other = await storeSocket(server)
      expect([await other.keepRoom(), await other.keep()]).toEqual([refused('too-many-lists'), OK])
      expect(await (await storeSocket(server, own.secret)).acquire()).toMatchObject({ maxSize: 50_000 })
    })
  })

  test('K52: the metrics count rooms apart from lists', async () => {
    const server = await serve()
    const keeping = storeSocket(server).then((socket) => socket.keepRoom())
    const [room] = await Promise.all([roomHolder(server), holder(server), keeping])
    // A database learns a small change of size when the hold ends.
    await room.acquire()
    const metrics = async () => (await fetch(`http://localhost:${server.port}/metrics`)).text()
    await expect
      .poll(async () => (await metrics()).match(/(?<=^flotilla_kept_).*/gm), { timeout: 10_000 })
      .toEqual(['lists 1', 'lists_open 1', 'lists_bytes 5', 'rooms 2', 'rooms_open 1', 'rooms_bytes 15'])
  })

  describe('Expiry', () => {
    /** A store with a room and a list. `startOn` restarts its server, which checks for expired rooms as it starts. */
    async function keptOnDayZero(keepRoomsDays = 10) {
      const zero = stopClock()
      let server = await serve({}, { keepRoomsDays })
      const { keep } = server
      const [room, list] = [await roomHolder(server), await holder(server)]
      await list.send(part('!'))
      const setDay = (day: number): void => void vi.setSystemTime(zero + day * DAY)
      const startOn = async (day: number, limits: Partial<KeeperLimits> = {}) => {
        await server.close()
        setDay(day)
        server = await serve(limits, { keep, keepRoomsDays })
        return { server, own: await storeSocket(server, room.secret) }
      }
      /** On which of these days the room is kept. */
      const keptOn = async (...days: number[]): Promise<number[]> => {
        const kept: number[] = []
        for (const day of days) if ((await startOn(day)).own.status().store!.keeps) kept.push(day)
        return kept
      }
      await startOn(0)
      return { keep, room, list, setDay, startOn, keptOn, close: () => server.close() }
    }

    test('K53a: an unused room is erased after the period, across restarts, and can be kept again; a list stays', async () => {
      const { keep, room, list, startOn, keptOn, close } = await keptOnDayZero()
      expect(await keptOn(5, 9.9, 10)).toEqual([5, 9.9])
      await close()
      expect((await store.pages(keep)).join()).not.toContain(room.room)
      expect((await store.commands(keep).inventory()).lists).toMatchObject([{ id: list.room }])
      const { server, own } = await startOn(11)
      if (store === FOLDER) expect(filesWith(keep, 'first move')).toEqual([])
      expect(own.status()).toEqual(UNDECIDED)
      expect([await own.keepRoom(), await own.log()]).toEqual([OK, 'first'])
      expect(await (await storeSocket(server, list.secret)).log()).toBe('first!')
    })

    test("K53a: a grant restarts a room's period", async () => {
      const { startOn, keptOn } = await keptOnDayZero()
      await (await startOn(6)).own.acquire()
      expect(await keptOn(12, 15.9, 16)).toEqual([12, 15.9])
    })

    test("K53a: a read restarts a room's period", async () => {
      const { room, startOn, keptOn } = await keptOnDayZero()
      expect(await (await peekSocket((await startOn(6)).server, room.secret)).peek()).toMatchObject(OK)
      expect(await keptOn(12, 15.9, 16)).toEqual([12, 15.9])
    })

    test("K53a: a read with a wrong token does not restart a room's period", async () => {
      const { room, startOn, keptOn } = await keptOnDayZero()
      const reader = await peekSocket((await startOn(6)).server, room.secret)
      expect(await reader.peek({ token: randomToken() })).toEqual(refused('not-here'))
      expect(await keptOn(9.9, 10)).toEqual([9.9])
    })

    test("K53a: a visit restarts a room's period even if the server refuses to open its log", async () => {
      const { startOn, keptOn } = await keptOnDayZero()
      expect(await (await startOn(6, { roomBytes: 1 })).own.acquire()).toEqual(refused('too-large'))
      expect(await keptOn(12, 15.9, 16)).toEqual([12, 15.9])
    })

    test.runIf(store === FOLDER)("K53a: a visit restarts a room's period while the server's disk is full", async () => {
      const { startOn, keptOn } = await keptOnDayZero()
      const { own } = await startOn(6)
      const hasSpace = vi.spyOn(KeeperStorage.prototype, 'hasSpace').mockResolvedValue(false)
      const answer = await own.acquire().finally(() => hasSpace.mockRestore())
      expect(answer).toEqual(refused('not-stored'))
      expect(await keptOn(12, 15.9, 16)).toEqual([12, 15.9])
    })

    test('K53a: a running server expires an unused room and tells its tabs, but keeps a held one', async () => {
      const { setDay, startOn } = await keptOnDayZero(2)
      const { server, own: unused } = await startOn(0, { sweepEvery: 20 })
      const held = await roomHolder(server)
      setDay(3)
      await expect.poll(unused.status).toEqual(UNDECIDED)
      expect(unused.received.filter((event) => said('kept')(event as unknown[]))).toEqual([['kept', UNDECIDED]])
      // The period counts from the end of the hold.
      const { server: later } = await startOn(4)
      expect(await (await storeSocket(later, held.secret)).log()).toBe('first move')
    })

    test('K53a: no room expires if the period is unlimited', async () => {
      const { keptOn } = await keptOnDayZero(Infinity)
      const days = Array.from({ length: 14 }, (_, k) => 7 * (k + 1))
      expect(await keptOn(...days)).toEqual(days)
    })

    test('K53b: after a long downtime, a room gets the whole period again', async () => {
      const { keptOn } = await keptOnDayZero()
      expect(await keptOn(100, 105, 109.9, 110)).toEqual([100, 105, 109.9])
    })

    test('K53b: a restored room gets the whole period again, even if the backup is recent', async () => {
      const { keep, keptOn, close } = await keptOnDayZero()
      await keptOn(5, 9)
      const backup = newFolder()
      await store.commands(keep).backUp(backup)
      expect(await keptOn(9.9, 10)).toEqual([9.9])
      await close()
      await store.commands(keep).restore(backup, false)
      expect(await keptOn(11, 16, 20.9, 21)).toEqual([11, 16, 20.9])
    })
  })
})
