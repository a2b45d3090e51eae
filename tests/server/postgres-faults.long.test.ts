/** A server that is left alone while its database is full, read-only, limited, emptied or missing. */
import { execFileSync, spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { chownSync, mkdtempSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { KEEPER_LIMITS } from '../../server/keeper/limits.ts'
import { KeeperService } from '../../server/keeper/service.ts'
import { logNothing } from '../../server/log.ts'
import { Problems } from '../../server/problems.ts'
import type { ServerOptions } from '../../server/server.ts'
import { MarkerStore } from '../../shared/marker-store.ts'
import { freePort } from '../support/free-port.ts'
import { proxyPostgres } from '../support/postgres-proxy.ts'
import { hasPostgres, PASSWORD, query, TestPostgres } from '../support/postgres.ts'
import { start } from './fixture.ts'
import { holder, OK, part, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE } from './stores.ts'

const TABLES = 'flotilla_meta, flotilla_pages, flotilla_logs, flotilla_usage, flotilla_changes'
const mayMount = process.platform === 'linux' && spawnSync('unshare', ['--mount', 'true']).status === 0
const nameOf = (keep: string): string => keep.split('/').at(-1)!
const times = <T>(count: number, make: (k: number) => Promise<T>) =>
  Promise.all(Array.from({ length: count }, (_, k) => make(k)))

async function serve(keep: string, options: Partial<ServerOptions> = {}) {
  const logged: string[] = []
  const log: ServerOptions['log'] = (event, { why, problem } = {}) => void logged.push(`${event}: ${why ?? problem}`)
  const server = await start({}, { keep, log, trustProxy: true, ...options })
  const health = () => fetch(`http://localhost:${server.port}/healthz?strict`)
  return {
    ...server,
    logged,
    strict: async () => (await health()).status,
    problems: async () => Object.keys(((await (await health()).json()) as { problems: object }).problems),
  }
}

async function ownPostgres() {
  const postgres = await TestPostgres.start()
  onTestFinished(() => postgres.close())
  return { keep: await postgres.newDatabase(), admin: postgres.addressOf('postgres') }
}

/** The address for a new user who owns the database. */
async function asOwner(keep: string, options = ''): Promise<string> {
  const name = `owner_${nameOf(keep)}`
  await query(
    keep,
    `CREATE USER ${name} PASSWORD '${PASSWORD}' ${options}; ALTER DATABASE ${nameOf(keep)} OWNER TO ${name}`,
  )
  return keep.replace('//postgres:', `//${name}:`)
}

describe.runIf(hasPostgres)('A database that stores nothing', () => {
  test.runIf(mayMount)(
    'K63b: a full disk fails the strict health check until there is space, although small writes succeed',
    async () => {
      const disk = mkdtempSync(join(tmpdir(), 'flotilla-disk-'))
      execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=4m,mode=700', 'tmpfs', disk])
      onTestFinished(() => {
        execFileSync('umount', ['--lazy', disk])
        rmdirSync(disk)
      })
      chownSync(disk, 65_534, 65_534)
      const { keep } = await ownPostgres()
      await query(keep, `CREATE TABLESPACE small LOCATION '${disk}'`)
      await query(keep, `ALTER DATABASE ${nameOf(keep)} SET default_tablespace = small`)
      const proxy = await proxyPostgres(keep)
      const server = await serve(proxy.address)
      const own = await holder(server)
      expect(() => writeFileSync(join(disk, 'filler'), Buffer.alloc(4 * 2 ** 20))).toThrow('ENOSPC')

      expect([await own.send(part(randomBytes(40_000))), await own.log()]).toEqual([refused('not-stored'), 'first'])
      expect(await server.strict()).toBe(503)
      await expect.poll(() => proxy.statements.filter((text) => text.includes('DO $$')).length).toBeGreaterThan(1)
      expect(server.logged.filter((line) => /^(write-failed|resolved)/.test(line))).toEqual([
        expect.stringContaining('No space left'),
      ])

      rmSync(join(disk, 'filler'))
      await expect.poll(server.strict).toBe(200)
      expect(await query(keep, 'SELECT sum(count)::int AS logs FROM flotilla_usage')).toEqual([{ logs: 1 }])
    },
  )

  test('K63b: while commits wait for a standby, the strict health check fails, polls go on, and backends do not pile up', async () => {
    const { keep, admin } = await ownPostgres()
    const server = await serve(await asOwner(keep), { keeperLimits: { connections: 4 } })
    const holders = await times(3, () => roomHolder(server))
    const setStandby = async (names: string): Promise<void> => {
      await query(admin, `ALTER SYSTEM SET synchronous_standby_names = '${names}'`)
      await query(admin, 'SELECT pg_reload_conf()')
    }
    const waiting = () =>
      query(admin, "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND datname = $1", nameOf(keep))
    await setStandby('absent')
    // The checkpointer applies the setting a little later.
    await expect.poll(() => holders[0]!.send(part(randomBytes(20_000)))).toEqual(refused('not-stored'))
    expect(await server.problems()).toEqual(['write-failed'])
    expect(server.logged).toContainEqual(expect.stringMatching(/^write-failed: .*synchronous standby/))

    await Promise.all(holders.slice(1).map((own) => own.send(part('!'))))
    const before = await waiting()
    await expect
      .poll(async () => (await waiting()).filter(({ pid }) => before.some((one) => one['pid'] === pid)))
      .toEqual([])
    expect((await waiting()).length).toBeLessThanOrEqual(3)
    expect(await server.problems()).toEqual(['write-failed'])
    await setStandby('')
    await expect.poll(server.strict).toBe(200)
  })

  test('K63b: a read-only database is reported, and the grants that it refused are released by one statement', async () => {
    const { keep, admin } = await ownPostgres()
    const proxy = await proxyPostgres(keep)
    const server = await serve(proxy.address, { limits: { acquires: { perSecond: 1_000, burst: 1_000 } } })
    const own = await storeSocket(server)
    await own.keep()
    const setReadOnly = async (value: string): Promise<void> => {
      await query(admin, `ALTER SYSTEM SET default_transaction_read_only = ${value}`)
      await query(admin, 'SELECT pg_reload_conf()')
    }
    await setReadOnly('on')
    await expect.poll(server.problems).toEqual(['write-failed'])
    for (let k = 0; k < 20; k++) expect(await own.acquire()).toEqual(refused('not-stored'))
    proxy.statements.length = 0
    await setReadOnly('off')
    await expect.poll(server.strict).toBe(200)
    expect(proxy.statements.filter((text) => text.includes('SET hold = NULL')).length).toBeLessThan(5)
    expect(await own.log()).toBe('first')
  })

  test('K63b: a lock on the totals that its owner has abandoned fails the strict health check', async () => {
    const keep = await DATABASE.create()
    const server = await serve(keep)
    const locker = new pg.Client(keep)
    await locker.connect()
    await locker.query('BEGIN; SELECT FROM flotilla_usage FOR UPDATE')
    const own = await storeSocket(server)
    const seen = [await own.keep(), await server.strict()]
    await locker.end()
    expect(seen).toEqual([refused('not-stored'), 503])
    await expect.poll(server.strict).toBe(200)
  })
})

describe.runIf(hasPostgres)('A limit on connections', () => {
  /** Large appends share no statement, so each wants a connection. */
  async function burst(servers: readonly { readonly port: number }[]) {
    const holders = []
    for (let k = 0; k < 60; k++) {
      holders.push(await roomHolder(servers[k % servers.length]!, undefined, { address: `192.0.2.${k}` }))
    }
    const answers = await Promise.all(holders.map((own) => times(4, () => own.send(part(randomBytes(20_000))))))
    return answers.flat().filter((answer) => !(answer as { ok: boolean }).ok)
  }

  test.each([20, 6])('K63c: two servers refuse no append when their user may have %i connections', async (limit) => {
    const keep = await asOwner(await DATABASE.create(), `CONNECTION LIMIT ${limit}`)
    const servers = [await serve(keep), await serve(keep)]
    expect(await burst(servers)).toEqual([])
    expect(await Promise.all(servers.map((server) => server.problems()))).toEqual([[], []])
  })

  test('K63c: a server opens no more connections than `keepConnections`', async () => {
    const proxy = await proxyPostgres(await DATABASE.create())
    expect(await burst([await serve(proxy.address, { keepConnections: 3 })])).toEqual([])
    expect(proxy.connections()).toBeLessThanOrEqual(3)
  })
})

describe.runIf(hasPostgres)('An emptied database', () => {
  const WAYS = [
    'TRUNCATE flotilla_logs CASCADE',
    `TRUNCATE ${TABLES}`,
    `DROP TABLE ${TABLES}`,
    'DROP SCHEMA public CASCADE; CREATE SCHEMA public',
  ]

  test.each(WAYS)('K63d: a full server that starts after `%s` has room again', async (statement) => {
    const keep = await DATABASE.create()
    const before = await serve(keep, { keepMaxRooms: 1 })
    await roomHolder(before)
    await before.close()
    await query(keep, statement)
    const server = await serve(keep, { keepMaxRooms: 1 })
    expect(await server.problems()).toEqual([])
    expect(await (await roomHolder(server)).log()).toBe('first move')
  })

  test.each(WAYS)(
    'K63d: after `%s`, a running server reports the loss, tells its tabs, and has room again',
    async (statement) => {
      const keep = await DATABASE.create()
      const server = await serve(keep, { keepMaxRooms: 1 })
      const own = await storeSocket(server)
      await own.keepRoom()
      await expect.poll(server.problems).toEqual(['full'])
      // A poll that began after the Keep has seen the room.
      const polled =
        "SELECT FROM pg_stat_activity WHERE datname = current_database() AND query LIKE 'SELECT pg_current_snapshot%' AND query_start > $1"
      const [{ now }] = (await query(keep, 'SELECT now()')) as [{ now: Date }]
      await expect.poll(() => query(keep, polled, now)).not.toEqual([])
      // Taking this lock first rules out a deadlock with a poll.
      await query(keep, `LOCK flotilla_logs; ${statement}`)
      await expect.poll(server.problems).toEqual(['database-lost'])
      expect([own.status().store!.keeps, await own.keepRoom(), await own.log()]).toEqual([false, OK, 'first'])
    },
  )
})

test.runIf(hasPostgres)(
  'K60c: an open transaction does not make each poll read the rows that have changed since it began',
  async () => {
    const keep = await DATABASE.create()
    const proxy = await proxyPostgres(keep)
    const server = await serve(proxy.address)
    const open = new pg.Client(keep)
    await open.connect()
    onTestFinished(() => open.end())
    await open.query('BEGIN; SELECT pg_current_xact_id()')
    await holder(server)
    const count = (text: string): number => proxy.statements.filter((one) => one.includes(text)).length
    const twoPolls = (): Promise<void> => {
      proxy.statements.length = 0
      return expect.poll(() => count('DISTINCT id FROM flotilla_changes')).toBeGreaterThan(1)
    }
    await twoPolls()
    await twoPolls()
    expect(count('xmin::text FROM flotilla_logs')).toBe(0)
  },
)

test('K63: a keeper that cannot open its database leaves no listener on the markers', async () => {
  const markers = new MarkerStore(Date.now)
  const unsubscribe = vi.fn<() => void>()
  const subscribe = vi.spyOn(markers, 'onArrived').mockReturnValue(unsubscribe)
  const service = await KeeperService.open({
    location: `postgres://app@127.0.0.1:${await freePort()}/app`,
    name: '',
    limits: KEEPER_LIMITS,
    redis: null,
    markers,
    takeSeat: () => expect.unreachable(),
    count() {},
    log: logNothing,
    problems: new Problems(logNothing),
  })
  expect([service.keeper, subscribe.mock.calls.length, unsubscribe.mock.calls.length]).toEqual([null, 1, 1])
})
