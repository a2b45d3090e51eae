/** Servers that share a database: fencing, Keep and Stop across servers, and failures of the database. */
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { ServerOptions } from '../../server/server.ts'
import { createMarker } from '../../shared/wire/link-marker.ts'
import { hasPostgres, query, TestPostgres } from '../support/postgres.ts'
import { hasRedis } from '../support/redis.ts'
import { randomToken, said, start } from './fixture.ts'
import { newFolder } from './folders.ts'
import { peekTests } from './peek-suite.ts'
import { ownRedis } from './redis-fixture.ts'
import { holder, newKeeper, OK, part, peekSocket, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE } from './stores.ts'

type Socket = Awaited<ReturnType<typeof storeSocket>>

const SOON = { timeout: 20_000 }
const event =
  (type: string) =>
  ([name, value]: readonly unknown[]) =>
    name === 'store' && (value as { type: string }).type === type
const heard = ({ received }: Socket, matches: (said: readonly unknown[]) => boolean) =>
  (received as unknown[][]).filter(matches)
const problemsOf = async ({ port }: { port: number }) =>
  ((await (await fetch(`http://localhost:${port}/healthz`)).json()) as { problems: object }).problems

async function twoServers(options: Partial<ServerOptions> = {}) {
  const keep = options.keep ?? (await DATABASE.create())
  // Together, so that both try to create the schema.
  const [one, two] = await Promise.all([1, 2].map(() => start({}, { ...options, keep })))
  expect([one!.noKeeper, two!.noKeeper]).toEqual([null, null])
  return { one: one!, two: two!, keep }
}

async function ownPostgres() {
  const postgres = await TestPostgres.start()
  onTestFinished(() => postgres.close())
  return { postgres, keep: await postgres.newDatabase() }
}

/** Each of these would confirm an edit or answer a read. */
const CONFIRMATIONS = [
  ['an append', () => part('late')],
  ['a barrier', () => ({ type: 'barrier' })],
  ['a signal', (own: Socket) => ({ type: 'signal', to: own.tab, bytes: Buffer.from('agreed') })],
  ['a read', () => ({ type: 'read', offset: 0 })],
] as const

describe.runIf(hasPostgres)('One server', () => {
  peekTests(DATABASE)

  test('K60b: the status offers no readable Keep, and a secret is refused', async () => {
    const own = await storeSocket(await start({}, { keep: await DATABASE.create() }))
    expect(own.status()).toEqual({ store: { keeps: false, rooms: true, onlyEncrypted: true } })
    expect(await own.ask('keep', { secret: own.secret, on: true })).toEqual(refused('no-keeper'))
  })

  test.each(CONFIRMATIONS)('K61: %s is refused once the database has lost a write of the hold', async (_, request) => {
    const keep = await DATABASE.create()
    const own = await roomHolder(await start({}, { keep }))
    await query(keep, 'UPDATE flotilla_logs SET writes = writes - 1')
    expect(await own.send(request(own))).toEqual(refused('fenced'))
    expect([...heard(own, said('signal')), ...heard(own, event('barrier'))]).toEqual([])
  })

  test('G26: markers outlast a restart', async () => {
    const keep = await DATABASE.create()
    const before = await start({}, { keep })
    const own = await storeSocket(before)
    await own.ask('markers', [createMarker(own.secret, randomToken())])
    await before.close()
    expect(await (await storeSocket(await start({}, { keep }), own.secret)).keep()).toEqual(refused('not-stored'))
  })
})

describe.runIf(hasPostgres)('Two servers without Redis', () => {
  test.each(CONFIRMATIONS)("K61: %s is refused after the other server's grant", async (_, request) => {
    const { one, two } = await twoServers()
    const own = await roomHolder(one)
    const other = await storeSocket(two, own.secret)
    expect(await other.acquire({ preempts: true })).toMatchObject({ bytes: Buffer.from('first move') })
    expect(await own.send(request(own))).toEqual(refused('fenced'))
    expect([...heard(own, said('signal')), ...heard(own, event('barrier'))]).toEqual([])
    expect([await other.send(part('!')), await other.log()]).toEqual([OK, 'first move!'])
  })

  test('K61: an idle holder is told that the other server has granted its log', async () => {
    const { one, two } = await twoServers()
    const own = await holder(one)
    expect(await (await storeSocket(two, own.secret)).log()).toBe('first')
    await own.until(event('fenced'))
  })

  test('K61: of holders that take a log from each other while they append, every acknowledged record stays', async () => {
    const { one, two } = await twoServers({ limits: { acquires: { perSecond: 1_000, burst: 1_000 } } })
    const { secret } = await holder(one)
    const acknowledged: string[] = []
    const write = async (own: Socket, name: string): Promise<void> => {
      for (let k = 0; k < 150; k++) {
        const text = ` ${name}${k}`
        if (k % 5 === 0) await own.acquire({ preempts: true })
        if (((await own.send(part(text))) as { ok: boolean }).ok) acknowledged.push(text.trim())
      }
    }
    const [a, b] = [await storeSocket(one, secret), await storeSocket(two, secret)]
    await Promise.all([write(a, 'a'), write(b, 'b')])
    const { bytes } = (await a.acquire({ preempts: true })) as { bytes: Buffer }
    const stored = String(bytes).split(' ')
    expect(stored.filter((text) => acknowledged.includes(text)).toSorted()).toEqual(acknowledged.toSorted())
    expect(acknowledged.length).toBeGreaterThan(0)
  })

  test('K60: of concurrent Keeps with different tokens, exactly one wins', async () => {
    const { one, two } = await twoServers()
    for (let round = 0; round < 10; round++) {
      const own = await storeSocket(one)
      const other = await storeSocket(two, own.secret)
      const answers = await Promise.all([own.keepRoom(), other.keepRoom({ token: randomToken() })])
      expect(answers).toEqual(expect.arrayContaining([OK, refused('malformed')]))
    }
  })

  test('K52: concurrent Keeps on both servers do not exceed the limit', async () => {
    const { one, two, keep } = await twoServers({ keepMaxRooms: 3 })
    await roomHolder(one)
    const sockets = await Promise.all([one, two, one, two, one, two].map((server) => storeSocket(server)))
    await Promise.all(sockets.map((own) => own.keepRoom()))
    expect((await DATABASE.commands(keep).inventory()).lists).toHaveLength(3)
  })

  test("K48: a Stop on one server waits for the handover of the other's holder, and then erases the log", async () => {
    const { one, two, keep } = await twoServers()
    const own = await holder(one)
    const stopped = (await storeSocket(two, own.secret)).stop()
    await own.until(event('stopping'))
    expect([own.status().store!.keeps, await own.send(part(' farewell'))]).toEqual([false, OK])
    await own.send({ type: 'release' })
    expect([await stopped, await DATABASE.pages(keep)]).toEqual([OK, []])
    expect([await own.keep(), await own.log()]).toEqual([OK, 'first'])
  })

  test("K11: a Keep that follows the other server's unfinished Stop starts a new log, which that Stop leaves alone", async () => {
    const { one, two } = await twoServers()
    const own = await holder(one)
    await own.send(part(' old'))
    const other = await storeSocket(two, own.secret)
    const stopped = own.stop()
    await own.until(event('stopping'))
    const kept = other.keep({ checkpoint: Buffer.from('new') })
    await own.send({ type: 'release' })
    expect([await stopped, await kept, await other.log()]).toEqual([OK, OK, 'new'])
  })

  test('K54a: a room that is held on one server does not give way on the other', async () => {
    const { one, two } = await twoServers({ keepMaxRooms: 1 })
    const own = await storeSocket(one)
    expect([await own.keepRoom(), await own.log()]).toEqual([OK, 'first'])
    expect(await (await storeSocket(two)).keepRoom()).toEqual(refused('too-many-lists'))
  })

  test('O31: a room can be read at a server at which none of its tabs is', async () => {
    const { one, two } = await twoServers()
    const { secret } = await roomHolder(one)
    expect(await (await peekSocket(two, secret)).peek()).toMatchObject({ bytes: Buffer.from('first move') })
  })
})

describe.runIf(hasPostgres && hasRedis)('Two servers with Redis', () => {
  async function heldOnOne() {
    const servers = await twoServers({ redis: (await ownRedis()).url })
    const own = await holder(servers.one)
    const other = await storeSocket(servers.two, own.secret)
    await expect.poll(() => other.status().store!.keeper, SOON).toBe(own.status().store!.keeper)
    return { ...servers, own, other }
  }

  test("K62: a holder that answers its server's probe keeps the log, and one that does not loses it", async () => {
    const { own, other } = await heldOnOne()
    const asking = other.acquire()
    await own.until(event('probe'))
    await own.send({ type: 'alive' })
    expect([await asking, await own.send(part('!'))]).toEqual([refused('held'), OK])
    await expect.poll(other.log, SOON).toBe('first!')
    await own.until(event('fenced'))
    await expect.poll(() => own.status().store!.keeper, SOON).toBe(other.status().store!.keeper)
  })

  test('K62: a visible tab takes the log from a hidden holder on the other server without a probe', async () => {
    const { own, other } = await heldOnOne()
    await own.send({ type: 'alive', isHidden: true })
    expect([await other.log(), heard(own, event('probe'))]).toEqual(['first', []])
  })

  test("K43: the keeper's signals reach a tab on the other server", async () => {
    const { own, other } = await heldOnOne()
    await own.until(event('joined'))
    await own.send({ type: 'signal', to: other.tab, bytes: Buffer.from('agreed') })
    expect(await other.until(said('signal'))).toMatchObject(['signal', { bytes: Buffer.from('agreed') }])
  })

  test('K60: a server that shuts down frees its logs', async () => {
    const { one, own, other, keep } = await heldOnOne()
    await own.send(part('!'))
    await one.close()
    expect(await query(keep, 'SELECT hold FROM flotilla_logs')).toEqual([{ hold: null }])
    await expect.poll(() => other.status().store!.keeper, SOON).toBeUndefined()
    expect(await other.log()).toBe('first!')
  })

  test('K22: a marker that arrives at one server stops the list that the other serves', async () => {
    const { own, other } = await heldOnOne()
    await other.ask('markers', [createMarker(own.secret, randomToken())])
    await own.until(event('stopping'))
    await expect.poll(() => [own, other].map((one) => one.status().store!.keeps), SOON).toEqual([false, false])
  })

  test('K60b: beside a server with a folder, a server reports it, serves its logs, and takes no new ones', async () => {
    const redis = (await ownRedis()).url
    const server = await start({}, { redis, keep: await DATABASE.create() })
    const [own, other] = [await holder(server), await storeSocket(server)]
    const withFolder = await start({}, { redis, keep: newFolder() })
    await expect.poll(() => problemsOf(server), SOON).toEqual({ 'mixed-stores': 1 })
    expect([other.status(), await other.keep(), await own.send(part('!'))]).toEqual([{}, refused('no-keeper'), OK])
    await withFolder.close()
    await expect.poll(() => problemsOf(server), SOON).toEqual({})
    expect(await other.keep()).toEqual(OK)
  })
})

describe.runIf(hasPostgres)('A database that fails', () => {
  test('K63: while it is down, tabs still meet and nothing is confirmed; afterwards the server recovers', async () => {
    const { postgres, keep } = await ownPostgres()
    const server = await start({}, { keep })
    const [own, listed] = [await roomHolder(server), await holder(server)]
    listed.socket.disconnect()
    await postgres.kill()
    expect(await own.send({ type: 'barrier' })).toEqual(refused('not-stored'))
    await expect.poll(() => problemsOf(server), SOON).toEqual({ 'no-keeper': 1 })
    const [a, b] = [await storeSocket(server), await storeSocket(server, own.secret)]
    expect([a.status(), await a.keep(), await b.acquire()]).toEqual([
      { noFolder: true },
      refused('not-stored'),
      refused('not-stored'),
    ])
    expect(await b.ask('signal', { to: own.tab, bytes: Buffer.from('offer') })).toEqual(OK)
    await postgres.restart()
    await expect.poll(() => problemsOf(server), SOON).toEqual({})
    expect([a.status().store!.keeps, await a.keep(), await b.log()]).toEqual([false, OK, 'first move'])
  })

  test.runIf(process.platform === 'linux')(
    'K63: while it hangs, a tab can join, and learns its status afterwards',
    async () => {
      const { postgres, keep } = await ownPostgres()
      const server = await start({}, { keep })
      const thaw = postgres.freeze()
      const own = await storeSocket(server).finally(thaw)
      expect(own.status()).toEqual({ noFolder: true })
      await expect.poll(() => own.status().store, SOON).toMatchObject({ keeps: false })
    },
  )

  test('K63: a server that starts before its database serves it once it is up', async () => {
    const { postgres, keep } = await ownPostgres()
    await postgres.kill()
    const server = await start({}, { keep })
    const own = await storeSocket(server)
    expect([String(server.noKeeper), own.status()]).toEqual([
      expect.stringContaining('ECONNREFUSED'),
      { noFolder: true },
    ])
    await postgres.restart()
    await expect.poll(() => own.status().store, SOON).toMatchObject({ keeps: false })
    expect(await own.keep()).toEqual(OK)
  })

  test('K61: a failover to before a displacement revives neither holder, and undoes a Keep in the status', async () => {
    const { postgres, keep } = await ownPostgres()
    const { one, two } = await twoServers({ keep })
    const own = await roomHolder(one)
    const failOver = await postgres.standby()
    const later = await holder(two)
    await failOver()
    await expect.poll(() => later.status().store!.keeps, SOON).toBe(false)
    await expect.poll(() => problemsOf(one), SOON).toEqual({})
    // The row names this hold, with the right count of writes.
    expect(await own.send({ type: 'barrier' })).toEqual(refused('fenced'))
    expect(await later.send(part('!'))).toEqual(refused('fenced'))
    expect(await own.acquire({ keeper: newKeeper() })).toMatchObject({ bytes: Buffer.from('first move') })
  })

  test('K63: a statement that waits for a lock ends in the database too, so it neither takes effect nor keeps its connection', async () => {
    const keep = await DATABASE.create()
    const own = await holder(await start({}, { keep }))
    const locker = new pg.Client(keep)
    await locker.connect()
    await locker.query('BEGIN; LOCK TABLE flotilla_logs IN EXCLUSIVE MODE')
    const answer = await own.send(part('!'))
    const waiting = await query(
      keep,
      "SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE '%unnest%'",
    )
    await locker.end()
    expect([answer, waiting, await own.log()]).toEqual([refused('not-stored'), [], 'first'])
  })

  test('K63: a running server stops using a schema that a newer build has upgraded', async () => {
    const keep = await DATABASE.create()
    const server = await start({}, { keep })
    const own = await holder(server)
    await query(keep, "UPDATE flotilla_meta SET value = '2' WHERE key = 'schema'")
    await expect.poll(() => problemsOf(server), SOON).toEqual({ 'no-keeper': 1 })
    expect(await own.send(part('!'))).toEqual(refused('not-stored'))
  })
})
