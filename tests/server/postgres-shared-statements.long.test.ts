/** Holders that share a statement: each has its own outcome, and none waits for another's row. */
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Batcher } from '../../server/keeper/postgres/batcher.ts'
import { Postgres } from '../../server/keeper/postgres/database.ts'
import { FencedStatements, type Fence } from '../../server/keeper/postgres/fenced-statements.ts'
import { INCARNATION } from '../../server/keeper/postgres/schema.ts'
import { logNothing } from '../../server/log.ts'
import { Problems } from '../../server/problems.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { hasPostgres } from '../support/postgres.ts'
import { start } from './fixture.ts'
import { holder } from './store-socket.ts'
import { DATABASE } from './stores.ts'

function newClock() {
  const clock = systemClock()
  onTestFinished(() => clock.close())
  return clock
}

test('K61: a request does not share a statement that was sent before it arrived', async () => {
  const sent: string[][] = []
  const send = (keys: readonly string[]) =>
    sent.push([...keys]) === 1 ? new Promise<never>(() => {}) : Promise.resolve(['b'])
  const batcher = new Batcher<string>({ clock: newClock(), keyOf: (key) => key, send })
  void batcher.add('a')
  await expect.poll(() => sent).toEqual([['a']])
  expect(await Promise.all(['b', 'c'].map((key) => batcher.add(key)))).toEqual([true, false])
  expect(sent).toEqual([['a'], ['b', 'c']])
})

async function heldLogs(count: number) {
  const keep = await DATABASE.create()
  const server = await start({}, { keep })
  for (let k = 0; k < count; k++) await holder(server)
  const database = new Postgres(keep, new Problems(logNothing), { connections: 8, timeout: 30_000 })
  onTestFinished(() => database.close())
  const fences = await database.query<Fence>(
    `SELECT id, hold, writes, ${INCARNATION} AS incarnation FROM flotilla_logs ORDER BY id`,
  )
  const statements = new FencedStatements(database, newClock())
  const write = (fence: Fence, key = 'new') =>
    statements.write({ ...fence, size: null, deleted: [], keys: [key], values: [Buffer.from(fence.id)] })
  const written = () =>
    database.query<{ id: string; xid: string }>(
      "SELECT id, xmin::text AS xid FROM flotilla_pages WHERE key = 'new' AND value = id::bytea ORDER BY id",
    )
  return { keep, fences, statements, write, written }
}

describe.runIf(hasPostgres)('A shared statement', () => {
  test('K61: a shared statement checks each fence for its grant, its count of writes and its start time', async () => {
    const { fences, statements, write, written } = await heldLogs(5)
    const [a, b, c, d, e] = fences as [Fence, Fence, Fence, Fence, Fence]
    const given = [a, b, { ...c, hold: crypto.randomUUID() }, { ...d, writes: 99 }, { ...e, incarnation: '0' }]
    const passed = [true, true, false, false, false]
    expect(await Promise.all(given.map((fence) => statements.check(fence)))).toEqual(passed)
    expect(await Promise.all(given.map((fence) => write(fence)))).toEqual(passed)
    const rows = await written()
    expect(rows).toEqual([a, b].map(({ id }) => ({ id, xid: rows[0]!.xid })))
  })

  test('K42: a shared statement leaves out a locked log, whose write waits alone for the grant and is refused', async () => {
    const { keep, fences, write, written } = await heldLogs(3)
    const granter = new pg.Client(keep)
    await granter.connect()
    onTestFinished(() => granter.end())
    await granter.query('BEGIN')
    await granter.query('UPDATE flotilla_logs SET hold = gen_random_uuid() WHERE id = $1', [fences[0]!.id])
    const [locked, ...others] = fences.map((fence) => write(fence))
    expect(await Promise.all(others)).toEqual([true, true])
    await granter.query('COMMIT')
    expect([await locked, (await written()).length]).toEqual([false, 2])
  })

  test('K61: a write that the database rejects does not fail the others of its shared statement', async () => {
    const { fences, write, written } = await heldLogs(3)
    const outcomes = await Promise.allSettled(fences.map((fence, k) => write(fence, k === 0 ? '\0' : 'new')))
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'fulfilled'])
    expect(await written()).toHaveLength(2)
  })
})
