/**
 * N14: how a server separates installations on one Redis, and reports a Redis that refuses it. Each test has its own
 * Redis.
 */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { createServer as createTlsServer } from 'node:tls'
import { createAdapter } from '@socket.io/redis-adapter'
import { Server } from 'socket.io'
import { describe, expect, test } from 'vitest'
import { ownCertificate } from '../../server/http/certificate.ts'
import { freePort } from '../support/free-port.ts'
import { hasRedis, startRedis } from '../support/redis.ts'
import { ended, joined, start, using } from './fixture.ts'
import { meet, ownRedis, statusOf, temporaryFolder } from './redis-fixture.ts'

/** Another socket.io server with the Redis adapter's default channels. */
async function socketIoApp(redis: Awaited<ReturnType<typeof ownRedis>>): Promise<Server> {
  const subscriber = redis.client()
  const app = new Server(createServer(), {
    adapter: createAdapter(redis.client(), subscriber, { requestsTimeout: 500 }),
  })
  await subscriber.ping()
  return app
}

describe.runIf(hasRedis)('installations that share a Redis', () => {
  test.each(['/1', '/0?keyPrefix=shop:'])(
    'N14: a server at %s shares no room with servers on database 0',
    async (path) => {
      const { url } = await ownRedis()
      const other = await start({}, { redis: url + path })
      await meet(await start({}, { redis: url }), await start({}, { redis: url }))
      expect(using(await joined(other.port, 'c')).answer).toMatchObject({ tabs: [] })
    },
  )

  test('N14: another socket.io app cannot reach or list the sockets', async () => {
    const redis = await ownRedis()
    const options = { redis: redis.url }
    const [one, two, app] = [await start({}, options), await start({}, options), await socketIoApp(redis)]
    const a = await meet(one, two)
    app.emit('news')
    app.serverSideEmit('news')
    expect(await app.fetchSockets().catch(() => [])).toEqual([])
    using(await joined(two.port, 'c'))
    await a.until(([, about]) => (about as { tab?: string }).tab === 'c')
    expect(a.received.map((event) => (event as unknown[])[0])).toEqual(['joined', 'joined'])
  })
})

describe.runIf(hasRedis)('a Redis that refuses commands', () => {
  test.each([
    ['channels', 503, ['resetchannels'], ['SUBSCRIBE', 'PUBLISH']],
    ['publishing', 503, ['-publish'], ['PUBLISH']],
    ['scripts', 200, ['-eval'], ['EVAL']],
  ])(
    'N14: a user without %s is logged once, with status %i at /readyz, until the permission is granted',
    async (_, status, rules, commands) => {
      const redis = await ownRedis()
      const admin = redis.client()
      await admin.call('acl', 'setuser', 'fleet', 'on', '>secret', '~*', '&*', '+@all', ...rules)
      const refusals: unknown[] = []
      const server = await start(
        {},
        {
          redis: redis.url.replace('//', '//fleet:secret@'),
          log: (event, fields) => {
            if (event === 'redis-refused') refusals.push(fields!['why'])
          },
        },
      )
      expect([await statusOf(server, '/readyz'), await statusOf(server, '/healthz')]).toEqual([status, 200])
      const denied = async () => Number(/errorstat_NOPERM:count=(\d+)/.exec(await admin.info('errorstats'))![1])
      await expect.poll(denied).toBeGreaterThan(commands.length)
      expect(refusals).toEqual(commands.map((command) => expect.stringContaining(`${command}: NOPERM`)))
      await admin.call('acl', 'setuser', 'fleet', '&*', '+@all')
      await expect.poll(() => statusOf(server, '/readyz?strict')).toBe(200)
      await meet(server, await start({}, { redis: redis.url }))
    },
  )

  test.each([
    ['no prefix', '', /~flotilla-\S+ &[^\s`]+/],
    ['a key prefix', '?keyPrefix=shop:', /~shop:\S+ &[^\s`]+/],
  ])('N14: the documented ACL for %s permits what the server needs', async (_, query, patterns) => {
    const [rules = ''] = patterns.exec(readFileSync(join(import.meta.dirname, '../../docs/scaling.md'), 'utf8')) ?? []
    const redis = await ownRedis()
    await redis.client().call('acl', 'setuser', 'fleet', 'on', '>secret', ...rules.split(' '), '+@all')
    const server = await start({}, { redis: redis.url.replace('//', '//fleet:secret@') + query })
    using(await joined(server.port, 'a'))
    expect(await statusOf(server, '/readyz?strict')).toBe(200)
  })

  test('N14: a refusal that begins later fails readiness, and an outage does not', async () => {
    const redis = await startRedis()
    const events: string[] = []
    const server = await start({}, { redis: redis.url, log: (event) => void events.push(event) })
    await redis.stop()
    await expect.poll(() => events).toContain('redis')
    expect(await statusOf(server, '/readyz')).toBe(200)
    const again = await startRedis(redis.port, ['--requirepass', 'secret'])
    ended.push(() => again.stop())
    await expect.poll(() => statusOf(server, '/readyz')).toBe(503)
  })
})

describe.runIf(hasRedis)('a Redis that is unusable at startup', () => {
  test('the message names a wrong password as the cause, without printing it', async () => {
    const { url } = await ownRedis('--requirepass', 'secret')
    const error = await start({}, { redis: url.replace('//', '//:hunter2@') }).catch(String)
    expect(error).toMatch(/refuses the user name or password in REDIS_URL \(WRONGPASS/)
    expect(error).not.toContain('hunter2')
    await expect(start({}, { redis: url })).rejects.toThrow(/refuses the user name or password/)
  })

  test('the message names a database that does not exist, and a closed port', async () => {
    await expect(start({}, { redis: `${(await ownRedis()).url}/99` })).rejects.toThrow(
      /refuses the connection \(ERR DB index/,
    )
    await expect(start({}, { redis: `redis://localhost:${await freePort()}` })).rejects.toThrow(
      /does not answer \(connect ECONNREFUSED/,
    )
  })

  test('cluster mode is refused, because Keep and Stop need two keys in one script', async () => {
    const { url } = await ownRedis(
      '--cluster-enabled',
      'yes',
      '--cluster-port',
      String(await freePort()),
      '--dir',
      temporaryFolder(),
    )
    await expect(start({}, { redis: url })).rejects.toThrow('runs in cluster mode')
  })

  test('a self-signed certificate is named as the cause, and accepted without verification', async () => {
    const { cert, key } = await ownCertificate(null, ['localhost'])
    const [pem, port] = [join(temporaryFolder(), 'redis.pem'), await freePort()]
    writeFileSync(pem, `${cert}\n${key}`)
    await ownRedis(
      '--tls-port',
      String(port),
      '--tls-cert-file',
      pem,
      '--tls-key-file',
      pem,
      '--tls-auth-clients',
      'no',
    )
    const redis = `rediss://127.0.0.1:${port}`
    await expect(start({}, { redis })).rejects.toThrow(/certificate that is not trusted \(self-signed certificate\)/)
    expect(await statusOf(await start({}, { redis, redisTlsVerify: false }), '/readyz')).toBe(200)
  })
})

test('a rediss:// connection sends the host name, by which hosted services route it', async () => {
  const names: string[] = []
  const service = createTlsServer({
    SNICallback(name, done) {
      names.push(name)
      done(new Error('unknown tenant'))
    },
  }).listen(0, 'localhost')
  ended.push(() => service.close())
  await once(service, 'listening')
  await expect(start({}, { redis: `rediss://localhost:${(service.address() as AddressInfo).port}` })).rejects.toThrow(
    'Redis at localhost',
  )
  expect(names).toContain('localhost')
})
