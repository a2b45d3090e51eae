/** N14: readiness and recovery when Redis refuses writes, stops, or a connection to it dies without closing. */
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { freePort } from '../support/free-port.ts'
import { hasRedis } from '../support/redis.ts'
import { ended, joined, said, start, using } from './fixture.ts'
import { meet, ownRedis, statusOf, temporaryFolder } from './redis-fixture.ts'

/** A TCP proxy. `upstream` is the port for new connections; with null they are accepted and never answered. */
async function proxyTo(port: number) {
  const links: { readonly front: Socket; readonly back: Socket; role: 'commands' | 'subscriber' }[] = []
  const server = createServer((front) => {
    front.on('error', () => {})
    ended.push(() => front.destroy())
    if (proxy.upstream === null) return
    const back = connect(proxy.upstream, '127.0.0.1').on('error', () => front.end())
    const link: (typeof links)[number] = { front, back, role: 'commands' }
    links.push(link)
    front.on('data', (chunk) => String(chunk).includes('subscribe') && (link.role = 'subscriber'))
    front.pipe(back).pipe(front)
  }).listen(0, '127.0.0.1')
  ended.push(() => server.close())
  await once(server, 'listening')
  const proxy = {
    url: `redis://127.0.0.1:${(server.address() as AddressInfo).port}`,
    upstream: port as number | null,
    /** Drops the upstream side of a connection, and leaves the client's side open. */
    silence(role: 'commands' | 'subscriber'): void {
      for (const { front, back } of links.filter((link) => link.role === role)) {
        front.unpipe()
        back.unpipe().destroy()
      }
    },
  }
  return proxy
}

describe.runIf(hasRedis)('a Redis that refuses writes', () => {
  test.each([
    ['OOM', 'config set maxmemory 1', 'config set maxmemory 0'],
    ['MISCONF', 'bgsave', 'config set stop-writes-on-bgsave-error no'],
    ['READONLY', 'replicaof 127.0.0.1 PORT', 'replicaof no one'],
    ['NOREPLICAS', 'config set min-replicas-to-write 1', 'config set min-replicas-to-write 0'],
    ['NOPERM', 'acl setuser default resetkeys', 'acl setuser default allkeys'],
  ])(
    'N14: %s is a problem until it ends, while the servers stay ready and their tabs meet',
    async (code, cause, remedy) => {
      const folder = temporaryFolder()
      const redis = await ownRedis('--dir', folder, '--save', '3600 1')
      // A folder in the snapshot's place makes saving fail, even for root.
      mkdirSync(join(folder, 'dump.rdb'))
      const admin = redis.client()
      const run = ([name, ...args]: readonly string[]) => admin.call(name!, ...args)
      const reasons: unknown[] = []
      const one = await start({}, { redis: redis.url, log: (_, fields) => void reasons.push(fields?.['why']) })
      try {
        await run(cause.replace('PORT', String(await freePort())).split(' '))
        await expect.poll(() => admin.set('key', '').catch(String)).toContain(code)
        const two = await start({}, { redis: redis.url })
        await meet(one, two)
        expect(reasons.join()).toContain(code)
        for (const server of [one, two]) {
          expect([await statusOf(server, '/readyz'), await statusOf(server, '/readyz?strict')]).toEqual([200, 503])
        }
        await run(remedy.split(' '))
        await expect.poll(() => statusOf(one, '/readyz?strict')).toBe(200)
      } finally {
        // Redis does not exit while it cannot save.
        await admin.config('SET', 'save', '')
      }
    },
  )

  test('N14: a server moves to the new primary when its Redis has become a replica', async () => {
    const [old, next] = [await ownRedis(), await ownRedis()]
    const proxy = await proxyTo(old.port)
    const server = await start({}, { redis: proxy.url })
    proxy.upstream = next.port
    await old.client().replicaof('127.0.0.1', await freePort())
    await meet(server, await start({}, { redis: next.url }))
    await expect.poll(() => statusOf(server, '/readyz?strict')).toBe(200)
  })
})

describe.runIf(hasRedis)('a lost connection to Redis', () => {
  test.each([
    ['PUBLISH', '-publish'],
    ['the login', 'off'],
  ])('N14: a refusal of %s ends when Redis stops behind a proxy', async (_, rule) => {
    const redis = await ownRedis()
    const server = await start({}, { redis: (await proxyTo(redis.port)).url })
    const admin = redis.client()
    await admin.call('acl', 'setuser', 'default', rule)
    await admin.call('client', 'kill', 'user', 'default')
    admin.disconnect()
    await expect.poll(() => statusOf(server, '/readyz')).toBe(503)
    await redis.stop()
    await expect.poll(() => statusOf(server, '/readyz?strict')).toBe(200)
  })

  test('N14: a connection to a frozen Redis is logged and replaced, and its unanswered messages are not sent again', async () => {
    const redis = await ownRedis()
    const proxy = await proxyTo(redis.port)
    const events: string[] = []
    const server = await start({}, { redis: proxy.url, log: (event) => void events.push(event) })
    const other = using(await joined((await start({}, { redis: redis.url })).port, 'other'))
    const tab = using(await joined(server.port, 'tab'))
    await other.until(said('joined'))
    const signal = (byte: number) => tab.ask('signal', { to: 'other', bytes: Uint8Array.of(byte) })
    await expect.poll(() => signal(0)).toEqual({ ok: true })
    const texts: unknown[] = []
    const subscriber = redis.client().on('message', (_, text: string) => texts.push(text))
    await subscriber.subscribe('flotilla-db0')
    proxy.silence('commands')
    expect(await signal(1)).toEqual({ ok: true })
    await expect.poll(() => events, { timeout: 10_000 }).toContain('redis')
    using(await joined(server.port, 'later'))
    await expect.poll(() => texts.join(), { timeout: 10_000 }).toContain('"tab":"later"')
    expect(texts.join()).not.toContain(`"text":"${btoa('\x01')}"`)
  })

  test('N14: a subscriber connection that goes silent is replaced, and the server is not ready while that fails', async () => {
    const redis = await ownRedis()
    const proxy = await proxyTo(redis.port)
    const server = await start({}, { redis: proxy.url })
    proxy.upstream = null
    proxy.silence('subscriber')
    await expect.poll(() => statusOf(server, '/readyz')).toBe(503)
    proxy.upstream = redis.port
    await meet(server, await start({}, { redis: redis.url }))
    await expect.poll(() => statusOf(server, '/readyz?strict')).toBe(200)
  })
})
