/** Rented databases: their addresses, and those that suspend themselves while nobody asks. */
import { rmSync, writeFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, onTestFinished, test } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { ownCertificate } from '../../server/http/certificate.ts'
import { createMarker } from '../../shared/wire/link-marker.ts'
import { proxyPostgres } from '../support/postgres-proxy.ts'
import { hasPostgres, query, TestPostgres } from '../support/postgres.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { randomToken, start } from './fixture.ts'
import { newFolder } from './folders.ts'
import { holder, OK, part, peekSocket, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE } from './stores.ts'

const strict = async ({ port }: { readonly port: number }) =>
  (await fetch(`http://localhost:${port}/healthz?strict`)).status

describe.runIf(hasPostgres)("Providers' addresses", () => {
  async function withTls() {
    const { key, cert } = await ownCertificate(null, ['localhost'])
    const postgres = await TestPostgres.start({ tls: `${key}\n${cert}` })
    onTestFinished(() => postgres.close())
    const authority = `${newFolder()}.pem`
    writeFileSync(authority, cert)
    return { keep: (await postgres.newDatabase()).replace('127.0.0.1', 'localhost'), authority }
  }

  async function spawned(settings: Record<string, string>) {
    const server = await spawnServer(emptyPage(), 0, 'localhost', [], { NODE_NO_WARNINGS: '1', ...settings })
    onTestFinished(() => void server.child.kill('SIGKILL'))
    return server
  }

  test('K63: a server connects with the parameters of Neon, PlanetScale and Heroku, and with a schema of its own', async () => {
    const { keep, authority } = await withTls()
    await query(keep, 'CREATE SCHEMA flotilla')
    const trusted = { NODE_EXTRA_CA_CERTS: authority }
    for (const [parameters, settings] of [
      ['?sslmode=require&channel_binding=require', trusted],
      ['?sslmode=verify-full&sslrootcert=system', trusted],
      ['', { PGSSLMODE: 'no-verify' }],
      ['?options=-c%20search_path%3Dflotilla', {}],
    ] as const) {
      const own = await storeSocket(await spawned({ KEEP: keep + parameters, ...settings }))
      expect([parameters, await own.keep()]).toEqual([parameters, OK])
    }
    expect(await query(keep, 'SELECT FROM flotilla.flotilla_logs')).toHaveLength(1)
  })

  test.each(['sslmode=verify-full', 'sslrootcert=system'])(
    'K63: with %s, an untrusted certificate is refused, and the log names sslrootcert',
    async (parameter) => {
      const logged: unknown[] = []
      await start(
        {},
        { keep: `${(await withTls()).keep}?${parameter}`, log: (_, { why } = {}) => void logged.push(why) },
      )
      expect(logged).toContainEqual(expect.stringMatching(/sslrootcert=FILE.*self.signed/))
    },
  )

  test('K63: a server goes on while the file of its sslrootcert is missing', async () => {
    const { keep, authority } = await withTls()
    const server = await spawned({ KEEP: `${keep}?sslmode=verify-full&sslrootcert=${authority}` })
    const holders = []
    for (let k = 0; k < 12; k++) holders.push(await roomHolder(server))
    rmSync(authority)
    const answers = await Promise.all(holders.map((own) => own.send(part(Buffer.alloc(20_000)))))
    expect(answers).toEqual(holders.map(() => OK))
  })

  test.each([
    'unsupported startup parameter: statement_timeout',
    "Feature not supported: RDS Proxy currently doesn't support the option statement_timeout.",
  ])('K63: a server connects through a pooler that answers "%s"', async (error) => {
    const refuses = (startup: Buffer) => (startup.includes('statement_timeout') ? error : null)
    const { address } = await proxyPostgres(await DATABASE.create(), { refuses })
    expect(await (await storeSocket(await start({}, { keep: address }))).keep()).toEqual(OK)
  })
})

describe.runIf(hasPostgres)('A server without visitors', () => {
  /** The server's connections close once its polls have paused. */
  async function paused(keep: string, keeperLimits = {}) {
    const proxy = await proxyPostgres(keep)
    const server = await start({}, { keep: proxy.address, keeperLimits: { pausePollsAfter: 0, ...keeperLimits } })
    return { proxy, server, untilQuiet: () => expect.poll(proxy.connections).toBe(0) }
  }

  test('K65: a server sends nothing and closes its connections after the last tab has left, also when monitors ask', async () => {
    const { proxy, server, untilQuiet } = await paused(await DATABASE.create())
    ;(await holder(server)).socket.disconnect()
    await untilQuiet()
    const sent = proxy.statements.length
    for (const path of ['healthz', 'healthz?strict', 'readyz', 'metrics']) {
      expect((await fetch(`http://localhost:${server.port}/${path}`)).status).toBe(200)
    }
    // Longer than the interval of the polls.
    await delay(1_500)
    expect([proxy.statements.length, proxy.connections()]).toEqual([sent, 0])
  })

  test("K65: a paused server serves its first visitors after a wake of over five seconds, with another server's Stop and replaced link", async () => {
    const keep = await DATABASE.create()
    const { proxy, server, untilQuiet } = await paused(keep)
    const [kept, stopped, replaced, room] = [
      await holder(server),
      await holder(server),
      await holder(server),
      await roomHolder(server),
    ]
    for (const own of [kept, stopped, replaced, room]) own.socket.disconnect()
    await untilQuiet()

    const other = await start({}, { keep })
    const marker = createMarker(replaced.secret, randomToken())
    expect(await (await storeSocket(other, stopped.secret)).stop()).toEqual(OK)
    expect(await (await storeSocket(other)).ask('markers', [marker])).toEqual(OK)
    await expect.poll(async () => (await DATABASE.commands(keep).inventory()).lists).toHaveLength(2)
    await other.close()

    proxy.suspend(5_500)
    const peeked = (await peekSocket(server, room.secret)).peek()
    const [a, b, c] = await Promise.all(
      [kept, stopped, replaced].map(({ secret }) => storeSocket(server, secret, { isList: true })),
    )
    expect(await c!.keep()).toEqual(refused('not-stored'))
    expect(c!.joined).toMatchObject({ marker })
    expect([a, b, c].map((own) => own!.status().store?.keeps)).toEqual([true, false, false])
    expect([await a!.log(), await b!.acquire()]).toEqual(['first', refused('not-here')])
    expect(await peeked).toMatchObject({ bytes: Buffer.from('first move') })
    const health = await (await fetch(`http://localhost:${server.port}/healthz`)).json()
    expect(health).toEqual(expect.objectContaining({ ok: true, failures: {} }))
  })

  test('K65: `openRoom` waits for a database that takes five seconds to wake, and resolves with the kept state', async () => {
    const { proxy, server, untilQuiet } = await paused(await DATABASE.create())
    const app = { keeper: 'server', link: `http://localhost:${server.port}/`, start: { count: 0 } } as const
    const commands = { add: (state: { count: number }) => ++state.count }
    const first = await openRoom({ ...app, commands })
    await first.do.add()
    await first.leave()
    await untilQuiet()
    proxy.suspend(5_000)
    const room = await openRoom({ ...app, commands, link: first.link })
    onTestFinished(() => room.leave())
    expect([room.state.count, room.kept, await room.do.add()]).toEqual([1, true, 2])
  })

  test('K65: a paused server checks the schema before its sweep, and keeps polling while that is unsuitable', async () => {
    const keep = await DATABASE.create()
    const { server } = await paused(keep, { sweepEvery: 3_000 })
    await query(keep, "UPDATE flotilla_meta SET value = '2' WHERE key = 'schema'")
    await expect.poll(() => strict(server)).toBe(503)
    await query(keep, "UPDATE flotilla_meta SET value = '1' WHERE key = 'schema'")
    await expect.poll(() => strict(server)).toBe(200)
  })
})
