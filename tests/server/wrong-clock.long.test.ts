/** A server whose wall clock is wrong for a while must delete nothing early, with real sockets and storage. */
import { expect, test, vi } from 'vitest'
import { DAY } from '../../server/keeper/limits.ts'
import type { ServerOptions } from '../../server/server.ts'
import { start } from './fixture.ts'
import { stopClock } from './stop-clock.ts'
import { holder, OK, roomHolder, storeSocket } from './store-socket.ts'
import { describeEachStore } from './stores.ts'

const YEAR = 365

describeEachStore((store) => {
  /** A store whose server has swept regularly from day 0 until `lastDay`. */
  async function runningUntil(lastDay: number, options: Partial<ServerOptions> = {}) {
    const [zero, keep] = [stopClock(), await store.create()]
    let server = await start({}, { ...options, keep })
    // A folder exists only from its first Keep on.
    await holder(server)
    const setDay = (day: number): void => void vi.setSystemTime(zero + day * DAY)
    /** Restarts the server, which sweeps as it starts, on each of these days. */
    const sweepOn = async (...days: number[]): Promise<void> => {
      for (const day of days) {
        await server.close()
        setDay(day)
        server = await start({}, { ...options, keep })
      }
    }
    await sweepOn(...Array.from({ length: lastDay / 6 + 1 }, (_, k) => 6 * k))
    const statusOf = async (secret: string) => (await storeSocket(server, secret)).status()
    const keeps = async (secret: string) => (await statusOf(secret)).store?.keeps
    return { server: () => server, setDay, sweepOn, statusOf, keeps }
  }

  test.each([YEAR, 5])(
    'K53b: a visit restarts the period of a room while the clock is %i days behind',
    async (days) => {
      const { server, setDay, sweepOn, keeps } = await runningUntil(0, { keepRoomsDays: 10 })
      const { secret } = await roomHolder(server())
      await sweepOn(6, 9)
      setDay(9 - days)
      await (await storeSocket(server(), secret)).acquire()
      await sweepOn(9, 15, 18.9)
      expect(await keeps(secret)).toBe(true)
      await sweepOn(19)
      expect(await keeps(secret)).toBe(false)
    },
  )

  test('K53b: a room that is created while the clock is a year behind gets its whole period', async () => {
    const { server, setDay, sweepOn, keeps } = await runningUntil(0, { keepRoomsDays: 10 })
    await roomHolder(server())
    await sweepOn(6, 12)
    setDay(12 - YEAR)
    const { secret } = await roomHolder(server())
    await sweepOn(12, 18, 21.9)
    expect(await keeps(secret)).toBe(true)
  })

  test.each([YEAR, 5, -5, -YEAR])(
    'K53b: a room stays if the clock is off by %i days during a sweep and a visit',
    async (days) => {
      const { server, sweepOn, keeps } = await runningUntil(0, { keepRoomsDays: 2 })
      await roomHolder(server())
      await sweepOn(6)
      const { secret } = await roomHolder(server())
      await sweepOn(6 + days)
      expect(await (await storeSocket(server(), secret)).log()).toBe('first move')
      await sweepOn(6, 7, 7.9)
      expect(await keeps(secret)).toBe(true)
    },
  )

  test('K53b: a list that is kept while the clock is a year behind has a day for its data to arrive', async () => {
    const { server, setDay, sweepOn, keeps } = await runningUntil(6)
    setDay(6 - YEAR)
    const { secret, keep } = await storeSocket(server())
    expect(await keep()).toEqual(OK)
    await sweepOn(6, 6.9)
    expect(await keeps(secret)).toBe(true)
    await sweepOn(7)
    expect(await keeps(secret)).toBe(false)
  })

  test('K53b: a list whose data has not arrived stays kept if the clock is a year ahead during a sweep', async () => {
    const { server, sweepOn, keeps } = await runningUntil(6)
    const { secret, keep } = await storeSocket(server())
    expect(await keep()).toEqual(OK)
    await sweepOn(6 + YEAR, 6)
    expect(await keeps(secret)).toBe(true)
  })

  test('K53b: a Stop outlasts a clock that is a year behind when it is stored, and later a year ahead', async () => {
    const { server, setDay, sweepOn, statusOf } = await runningUntil(96)
    const { secret, keep, stop } = await storeSocket(server())
    expect(await keep()).toEqual(OK)
    setDay(96 - YEAR)
    expect(await stop()).toEqual(OK)
    await sweepOn(96, 96 + YEAR, 96)
    expect(await statusOf(secret)).toMatchObject({ decidedAt: expect.any(Number), store: { keeps: false } })
  })

  test("K53a: with a right clock, a list's Stop expires after 90 days, and by default a room does not", async () => {
    const { server, sweepOn, statusOf, keeps } = await runningUntil(0)
    const [room, list] = [await roomHolder(server()), await storeSocket(server())]
    expect([await list.keep(), await list.stop()]).toEqual([OK, OK])
    await sweepOn(...Array.from({ length: 12 }, (_, k) => 7 * (k + 1)), 89.9)
    expect(await statusOf(list.secret)).toHaveProperty('decidedAt')
    await sweepOn(90, 90.1)
    expect(await statusOf(list.secret)).not.toHaveProperty('decidedAt')
    expect(await keeps(room.secret)).toBe(true)
  })
})
