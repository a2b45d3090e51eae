/** Tests Keep and Stop on servers that share a Redis. Each test has its own Redis. */
import { Redis } from 'ioredis'
import { describe, expect, test, vi } from 'vitest'
import { RedisDecisions } from '../../server/signaling/redis-decisions.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { hasRedis, startRedis } from '../support/redis.ts'
import { cleanups, filesWith, isLedByKeeper, keepersOf, keptList, SOON, TestServer } from './keep-decisions.ts'
import { joined } from './fixture.ts'

const LONG = { timeout: 90_000 }

/** Starts a Redis, and one server for each given database number. */
async function installation(...databases: readonly number[]) {
  let redis = await startRedis()
  cleanups.push(() => redis.stop())
  const client = new Redis(redis.url).on('error', () => {})
  cleanups.push(() => client.disconnect())
  const servers: TestServer[] = []
  for (const database of databases) servers.push(await TestServer.start({ redis: `${redis.url}/${database}` }))
  const keptLists = (): Promise<number[]> => Promise.all(servers.map((server) => server.keptLists()))
  return {
    client,
    servers: servers as [TestServer, TestServer],
    keptLists,
    untilKept: (counts: readonly number[]) => vi.waitFor(async () => expect(await keptLists()).toEqual(counts), SOON),
    /** Stops Redis while `during` runs, and restarts it empty. */
    async withoutRedis(this: void, during: () => Promise<unknown>): Promise<void> {
      await redis.stop()
      await during().finally(async () => (redis = await startRedis(redis.port)))
    },
  }
}

describe.runIf(hasRedis).concurrent('Keep and Stop on servers that share a Redis', () => {
  for (const [state, restAfter] of [
    ['active', Infinity],
    ['idle', 500],
  ] as const) {
    test(
      `A18: after a Stop on one of two servers, the tab of an ${state} list becomes the only voter of the same cluster`,
      LONG,
      async () => {
        const { servers, untilKept } = await installation(0, 0)
        const { tab, secret } = await keptList(servers[0], 2, new NodeBrowser(servers[0].port, { restAfter }))
        await vi.waitFor(() => expect(tab.client.status.voters).toHaveLength(restAfter === Infinity ? 3 : 1), SOON)
        const { cluster } = tab.client.host
        expect(await tab.keep(false)).toBeNull()
        await untilKept([0, 0])
        await tab.until(() => keepersOf(tab).length === 0)
        expect(tab.client.status.voters).toEqual([tab.client.status.id])
        expect(await tab.add('Lamp')).toMatchObject({ ok: true })
        expect(tab.client.host.cluster).toBe(cluster)
        await vi.waitFor(() => expect(servers.flatMap(({ folder }) => filesWith(folder, secret))).toEqual([]), SOON)
      },
    )
  }

  test(
    'K11: a Stop made during a Redis outage reaches the other server afterwards, which logs the deletion',
    LONG,
    async () => {
      const { servers, keptLists, untilKept, withoutRedis } = await installation(0, 0)
      const { tab } = await keptList(servers[0], 2)
      await withoutRedis(async () => {
        expect(await tab.keep(false)).toBeNull()
        expect(await keptLists()).toEqual([0, 1])
      })
      await untilKept([0, 0])
      expect(servers[1].events).toContain('forgotten')
    },
  )

  test('K11: a Keep wins over an earlier Stop that reappears in Redis', LONG, async () => {
    const { client, servers, keptLists } = await installation(0)
    const { tab, secret } = await keptList(servers[0])
    expect(await tab.keep(false)).toBeNull()
    const legacyKey = `flotilla-forgotten-${keysOf(secret).room}`
    await vi.waitFor(async () => expect(await client.exists(legacyKey)).toBe(1), SOON)
    const keys = await client.keys(`*${keysOf(secret).room}`)
    const dump = await client.mget(keys)
    expect(await tab.keep(true)).toBeNull()
    await tab.until(isLedByKeeper)
    await servers[0].restart(() => client.mset(Object.fromEntries(keys.map((key, k) => [key, dump[k]!]))))
    await vi.waitFor(async () => expect(await client.exists(legacyKey)).toBe(0), SOON)
    expect(await keptLists()).toEqual([1])
  })

  test('K11: a server restored from a backup made before a Stop deletes the list again', LONG, async () => {
    const { servers, untilKept } = await installation(0)
    const { tab } = await keptList(servers[0])
    const restore = await servers[0].backUp()
    await tab.until(isLedByKeeper)
    expect(await tab.keep(false)).toBeNull()
    tab.close()
    await restore()
    await untilKept([0])
  })

  test('K11: a server obeys a Stop that 0.3.0 stored in the legacy Redis key', LONG, async () => {
    const { client, servers, untilKept } = await installation(0)
    const { secret } = await keptList(servers[0])
    await client.set(`flotilla-forgotten-${keysOf(secret).room}`, '', 'EX', 90 * 24 * 60 * 60)
    await untilKept([0])
  })

  test('K11: a Stop whose legacy Redis key is lost still holds, and gets that key back', async () => {
    const { client } = await installation()
    const decisions = new RedisDecisions(client)
    const stop = { on: false, at: 5 }
    await decisions.exchange(['room'], () => stop)
    expect(await client.del('flotilla-forgotten-room')).toBe(1)
    expect(await decisions.exchange(['room'], () => null)).toEqual([stop])
    expect(await client.get('flotilla-forgotten-room')).toBe('stop 5')
  })

  test('K11: no Redis message contains the secret of a list that two servers keep and then stop', LONG, async () => {
    const { client, servers, untilKept } = await installation(0, 0)
    const messages: Buffer[] = []
    client.on('pmessageBuffer', (_pattern, _channel, message: Buffer) => messages.push(message))
    await client.psubscribe('*')
    const { tab, secret } = await keptList(servers[0], 2)
    await tab.keep(false)
    await untilKept([0, 0])
    expect(messages).not.toEqual([])
    expect(messages.filter((message) => message.includes(secret))).toEqual([])
  })

  test('K11: a server on another database of the same Redis shares no rooms or lists', LONG, async () => {
    const { servers, keptLists } = await installation(0, 0, 1)
    const { secret } = await keptList(servers[0], 2)
    const { answer, socket } = await joined(servers.at(-1)!.port, 'a', keysOf(secret).room)
    socket.disconnect()
    expect(answer).toMatchObject({ tabs: [] })
    expect(await keptLists()).toEqual([1, 1, 0])
  })

  test(
    "G4: if the server with the only vote is lost, the user can force a new cluster from the other server's copy",
    LONG,
    async () => {
      const { servers } = await installation(0, 0)
      const { tab, secret } = await keptList(servers[0], 2, new NodeBrowser(servers[0].port, { restAfter: 500 }))
      // Wait for the disks, because a keeper becomes a member before the list is stored.
      for (const { folder } of servers) await vi.waitFor(() => expect(filesWith(folder, 'Tent')).not.toEqual([]), SOON)
      await vi.waitFor(() => expect(tab.client.status.voters).toHaveLength(1), SOON)
      tab.close()
      await Promise.all(servers.map((server) => server.close()))
      // Try both servers, because either may have been the voter.
      const offers: boolean[] = []
      for (const server of servers) {
        await server.restart()
        const next = await new NodeBrowser(server.port).open(secret)
        await vi.waitFor(() => expect(next.items).toEqual(['Tent']), SOON)
        await vi.waitFor(() => expect(isLedByKeeper(next) || next.client.canForceNewCluster).toBe(true), SOON)
        offers.push(await next.client.forceNewCluster())
        expect(await next.add('Lamp')).toMatchObject({ ok: true })
        next.close()
        await server.close()
      }
      expect(offers).toContain(true)
    },
  )
})
