/** Several signaling servers behind one address, which find each other over Redis. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { RedisBridge } from '../../server/signaling/redis-bridge.ts'
import { join, leave, type Rooms } from '../../server/signaling/rooms.ts'
import type { JoinRequest } from '../../shared/signaling.ts'
import { hasRedis, startRedis } from '../support/redis.ts'
import { connect, ended, joined, mint, ROOM, said, start, using } from './fixture.ts'

describe.runIf(hasRedis)('servers on one Redis', () => {
  let redis: Awaited<ReturnType<typeof startRedis>>
  beforeAll(async () => {
    redis = await startRedis()
  })
  afterAll(() => redis.stop())

  const server = (options: object = {}) => start({}, { redis: redis.url, ...options })

  test('tabs of two servers meet, signals pass, and both learn who leaves', async () => {
    const [one, two] = [await server(), await server()]
    const a = using(await joined(one.port, 'a'))
    const b = using(await joined(two.port, 'b'))
    await a.until(said('joined'))
    expect(b.answer).toMatchObject({ ok: true, tabs: ['a'] })
    expect(await b.ask('signal', { to: 'a', bytes: Uint8Array.of(1, 200) })).toEqual({ ok: true })
    expect(await a.until(said('signal'))).toEqual(['signal', { from: 'b', bytes: Buffer.of(1, 200) }])
    b.socket.disconnect()
    expect(await a.until(said('left'))).toEqual(['left', { tab: 'b' }])
  })

  test('a server that starts later knows who is there', async () => {
    const one = await server()
    const a = using(await joined(one.port, 'a'))
    const two = await server()
    const b = using(await joined(two.port, 'b'))
    await a.until(said('joined'))
    expect(
      (b.answer as { tabs: string[] }).tabs.length + b.heard.filter((event) => String(event) === 'joined,[object Object]').length,
    ).toBe(1)
  })

  test('a tab whose server ends comes to another one, and nobody notices', async () => {
    const [one, two] = [await server(), await server()]
    const a = using(await joined(one.port, 'a'))
    const token = mint()
    const b = using(await joined(two.port, 'b', ROOM, token))
    using(await joined(two.port, 'closed'))
    await a.until(([event, about]) => event === 'joined' && (about as { tab: string }).tab === 'closed')
    await two.close()
    await b.until(said('disconnect'))
    using(await joined(one.port, 'b', ROOM, token))
    expect(await a.until(said('left'))).toEqual(['left', { tab: 'closed' }])
    expect(using(await joined(one.port, 'c')).answer).toMatchObject({ ok: true, tabs: ['a', 'b'] })
    const heard = (event: string) => a.heard.filter((one) => said(event)(one as readonly unknown[])).length
    expect([heard('joined'), heard('left')]).toEqual([3, 1])
  })

  test('a tab stays known though a slow server tells late that it was there', async () => {
    const neighbours = await RedisBridge.connect(redis.url, () => {})
    ended.push(() => neighbours.end())
    const rooms: Rooms = new Map()
    const seat = (request: JoinRequest) => {
      const socket = mint()
      join(rooms, { ...request, socket }, { rooms: 9, roomTabs: 9 })
      return { joined: { tabs: [], ice: [] }, signal() {}, leave: () => void leave(rooms, { ...request, socket }) }
    }
    let hear: (message: object) => unknown = () => null
    neighbours.begin(
      { adapter() {}, on: (_, listener) => (hear = listener as typeof hear), serverSideEmit() {} },
      { rooms, seat, deliver() {}, count() {} },
      null,
    )
    const placed = (socket: string) => ({ seat: { room: ROOM, tab: 'a', token: 'one token', socket }, address: null })
    hear({ from: 'quick', is: 'seated', placed: placed('newer') })
    hear({ from: 'slow', is: 'everybody', placed: [placed('older')], changes: 1 })
    hear({ from: 'slow', is: 'left', socket: 'older' })
    expect([...(rooms.get(ROOM)?.keys() ?? [])]).toEqual(['a'])
    hear({ from: 'quick', is: 'left', socket: 'newer' })
    expect(rooms.size).toBe(0)
  })

  test('what happens while Redis is away is known once it is back', async () => {
    const own = await startRedis()
    const [one, two] = [await server({ redis: own.url }), await server({ redis: own.url })]
    const a = using(await joined(one.port, 'a'))
    const early = using(await joined(two.port, 'early'))
    await a.until(said('joined'))
    await own.stop()
    early.socket.disconnect()
    using(await joined(two.port, 'late'))
    // Two that claim one seat, each with a token of its own. Each server goes on with its own.
    for (const { port } of [one, two]) expect(using(await joined(port, 'both')).answer).toMatchObject({ ok: true })
    const again = await startRedis(own.port)
    ended.push(() => again.stop())
    await a.until(said('left'))
    await a.until(([event, about]) => event === 'joined' && (about as { tab: string }).tab === 'late')
    expect(using(await joined(one.port, 'b')).answer).toMatchObject({ ok: true, tabs: ['a', 'both', 'late'] })
    expect(using(await joined(two.port, 'c')).answer).toMatchObject({ ok: true })
  })

  test('an address has one rate on both', async () => {
    const limits = { connects: { perSecond: 0.001, burst: 2 } }
    const [one, two] = [
      await start(limits, { redis: redis.url, trustProxy: true }),
      await start(limits, { redis: redis.url, trustProxy: true }),
    ]
    const from = (port: number, address: string) => connect(port, ['websocket'], { 'x-forwarded-for': address })
    using(await from(one.port, '192.0.2.7'))
    using(await from(two.port, '192.0.2.7'))
    await expect(from(one.port, '192.0.2.7')).rejects.toThrow('too-fast')
    await expect(from(two.port, '192.0.2.7')).rejects.toThrow('too-fast')
    using(await from(two.port, '192.0.2.8'))
  })
})
