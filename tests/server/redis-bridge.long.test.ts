/** N14: several signaling servers behind one address share their rooms through Redis. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { RedisBridge } from '../../server/signaling/redis-bridge.ts'
import { join, leave, type Rooms } from '../../server/signaling/rooms.ts'
import { MarkerStore } from '../../shared/marker-store.ts'
import type { JoinRequest } from '../../shared/signaling.ts'
import { hasRedis, startRedis } from '../support/redis.ts'
import { connect, ended, joined, randomToken, ROOM, said, start, using } from './fixture.ts'

describe.runIf(hasRedis)('Signaling servers that share a Redis', () => {
  let redis: Awaited<ReturnType<typeof startRedis>>
  beforeAll(async () => {
    redis = await startRedis()
  })
  afterAll(() => redis.stop())

  const server = (options: object = {}) => start({}, { redis: redis.url, ...options })

  test('N14: tabs on two servers share a room, exchange signals, and see each other leave', async () => {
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

  test('N14: a server that starts later learns the tabs already on other servers', async () => {
    const one = await server()
    const a = using(await joined(one.port, 'a'))
    const two = await server()
    const b = using(await joined(two.port, 'b'))
    await a.until(said('joined'))
    expect(
      (b.answer as { tabs: string[] }).tabs.length +
        b.received.filter((event) => String(event) === 'joined,[object Object]').length,
    ).toBe(1)
  })

  test('N14: when a server stops, a tab that reconnects to another server stays in its room, and one that does not is reported as left', async () => {
    const [one, two] = [await server(), await server()]
    const a = using(await joined(one.port, 'a'))
    const token = randomToken()
    const b = using(await joined(two.port, 'b', ROOM, token))
    using(await joined(two.port, 'closed'))
    await a.until(([event, about]) => event === 'joined' && (about as { tab: string }).tab === 'closed')
    await two.close()
    await b.until(said('disconnect'))
    using(await joined(one.port, 'b', ROOM, token))
    expect(await a.until(said('left'))).toEqual(['left', { tab: 'closed' }])
    expect(using(await joined(one.port, 'c')).answer).toMatchObject({ ok: true, tabs: ['a', 'b'] })
    const heard = (event: string) => a.received.filter((one) => said(event)(one as readonly unknown[])).length
    expect([heard('joined'), heard('left')]).toEqual([3, 1])
  })

  test('N14: a tab keeps its room slot when a slow server belatedly announces its old socket joining and leaving', async () => {
    let deliver: (message: object) => unknown = () => null
    const connection = {
      onMessage: (listener: typeof deliver) => (deliver = listener),
      onGapEnded() {},
      publishHeartbeat() {},
      publish() {},
      end() {},
    }
    const bridge = new RedisBridge(connection as never, () => {})
    ended.push(() => bridge.end())
    const rooms: Rooms = new Map()
    const seat = (request: JoinRequest) => {
      const socket = randomToken()
      join(rooms, { ...request, socket }, { rooms: 9, roomTabs: 9 })
      return { joined: { tabs: [], ice: [] }, signal() {}, leave: () => void leave(rooms, { ...request, socket }) }
    }
    bridge.begin({ rooms, markers: new MarkerStore(Date.now), seat, deliver() {}, count() {} }, null)
    const placed = (socket: string) => ({ seat: { room: ROOM, tab: 'a', token: 'one token', socket }, address: null })
    deliver({ from: 'quick', is: 'seated', placed: placed('newer') })
    deliver({ from: 'slow', is: 'everybody', placed: [placed('older')], changes: 1 })
    deliver({ from: 'slow', is: 'left', socket: 'older' })
    expect([...(rooms.get(ROOM)?.keys() ?? [])]).toEqual(['a'])
    deliver({ from: 'quick', is: 'left', socket: 'newer' })
    expect(rooms.size).toBe(0)
  })

  test('N14: servers catch up on the joins and leaves that they missed during a Redis outage', async () => {
    const own = await startRedis()
    const [one, two] = [await server({ redis: own.url }), await server({ redis: own.url })]
    const a = using(await joined(one.port, 'a'))
    const earlyTab = using(await joined(two.port, 'early'))
    await a.until(said('joined'))
    await own.stop()
    earlyTab.socket.disconnect()
    using(await joined(two.port, 'late'))
    // Two sockets claim the same tab id with different tokens. Each server keeps its own.
    for (const { port } of [one, two]) expect(using(await joined(port, 'both')).answer).toMatchObject({ ok: true })
    const again = await startRedis(own.port)
    ended.push(() => again.stop())
    await a.until(said('left'))
    await a.until(([event, about]) => event === 'joined' && (about as { tab: string }).tab === 'late')
    expect(using(await joined(one.port, 'b')).answer).toMatchObject({ ok: true, tabs: ['a', 'both', 'late'] })
    expect(using(await joined(two.port, 'c')).answer).toMatchObject({ ok: true })
  })

  test('servers on one Redis share the connection rate limit of an address', async () => {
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
