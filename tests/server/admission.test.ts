/** Concurrent Keeps. The catalog does no I/O, so the tests decide the order of events. */
import { setImmediate as idle } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { AdmissionControl } from '../../server/keeper/admission.ts'
import type { KeeperContext, KeepOutcome } from '../../server/keeper/context.ts'
import { GrowthAllowance } from '../../server/keeper/growth-allowance.ts'
import { KEEPER_LIMITS, type KeeperLimits, type Pool, type Usage } from '../../server/keeper/limits.ts'
import { poolOf, type CatalogTransaction, type NewList } from '../../server/keeper/store.ts'
import { MEGABYTE } from '../../server/signaling/limits.ts'
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'

const ROOM: NewList = { kind: 'room', secret: null, tokenHash: '', markerId: '', checkpoint: new Uint8Array() }
const LIST: NewList = { ...ROOM, kind: 'encrypted' }

const idsOf = (prefix: string, length: number): string[] => Array.from({ length }, (_, at) => `${prefix} ${at}`)

/** A server that keeps the unused rooms `ids`. By default they take all its places. */
class TestServer {
  /** The oldest first. */
  readonly rooms: Set<string>
  readonly lists = new Set<string>()
  /** Awaited by a creation before it looks for a place. */
  beforeCreation = (_id: string): Promise<void> => Promise.resolve()
  /** Awaited by an eviction that has freed its place. */
  afterEviction = (): Promise<void> => Promise.resolve()
  readonly #bytes: Record<Pool, number> = { lists: 0, rooms: 0 }
  readonly #transactions = new KeyedQueue()
  readonly #admission: AdmissionControl

  constructor(ids: readonly string[], limits: Partial<KeeperLimits> = {}) {
    const rooms = (this.rooms = new Set(ids))
    const usageOf = (pool: Pool): Usage => ({ count: this[pool].size, bytes: this.#bytes[pool] })
    const catalog = {
      get usage() {
        return { lists: usageOf('lists'), rooms: usageOf('rooms') }
      },
      stopCount: 0,
      measure: async () => {},
      oldestUnused: async (_: string, except: ReadonlySet<string>) => [...rooms].find((id) => !except.has(id)) ?? null,
      transact: this.transact.bind(this),
    }
    this.#admission = new AdmissionControl({
      store: { catalog, expiryClock: { cutoff: () => 1 } },
      limits: { ...KEEPER_LIMITS, rooms: ids.length, ...limits },
      logs: { isInUse: () => false, whileClosed: (_: string, task: () => Promise<boolean>) => task() },
      growth: { lists: new GrowthAllowance(() => 0), rooms: new GrowthAllowance(() => 0) },
      redis: null,
      log: () => {},
    } as unknown as KeeperContext)
  }

  keep(id: string, list = ROOM): KeepOutcome {
    return this.transact(id, (tx) => this.#admission.admit(tx, list, { on: true, at: 1, storedAt: 1 }, '127.0.0.1'))
  }

  /** Delays the creation of these ids until the returned function is called. */
  hang(ids: readonly string[]): () => void {
    let resume: () => void
    const resumed = new Promise<void>((resolve) => (resume = resolve))
    this.beforeCreation = (id) => (ids.includes(id) ? resumed : Promise.resolve())
    return () => resume()
  }

  transact<T>(id: string, task: (tx: CatalogTransaction) => Promise<T>): Promise<T> {
    const { rooms } = this
    const tx: Partial<CatalogTransaction> = {
      id,
      get entry() {
        return { kept: rooms.has(id) ? { ...ROOM, keptAt: 1 } : null, decision: null, isDamaged: false }
      },
      usedAt: 1,
      isMarkedUnused: async () => true,
      create: async ({ kind, checkpoint }, _decision, max) => {
        await this.beforeCreation(id)
        const pool = poolOf(kind)
        if (this[pool].size >= max) return false
        this[pool].add(id)
        this.#bytes[pool] += checkpoint.length
        return true
      },
      forget: () => {
        rooms.delete(id)
        return this.afterEviction()
      },
    }
    return this.#transactions.run(id, () => task(tx as CatalogTransaction))
  }
}

test('K54a: a Keep gets the place that it has freed, although another Keep arrives during each eviction', async () => {
  const server = new TestServer(idsOf('unused', 30))
  const rivals: KeepOutcome[] = []
  server.afterEviction = async () => {
    if (rivals.length < 10) rivals.push(server.keep(`rival ${rivals.length}`))
    await idle()
  }
  expect(await server.keep('first')).toBeNull()
  for (const rival of rivals) expect(await rival).toBeNull()
  expect([rivals.length, server.rooms.size]).toEqual([10, 30])
})

test('K54a: a room that is deleted and kept again while it is chosen for eviction blocks no Keep', async () => {
  const server = new TestServer(['chosen', 'other'])
  const deleteChosen = (): Promise<void> => server.transact('chosen', (tx) => idle().then(() => tx.forget()))
  // All of these are ahead of the eviction in the room's queue of transactions.
  const earlier = [deleteChosen(), server.keep('chosen'), deleteChosen(), server.keep('chosen')]
  expect(await server.keep('new')).toBeNull()
  expect(await Promise.all(earlier)).toEqual([undefined, null, undefined, null])
})

test('K54a: Keeps that are slow to take the last free places do not take those that a later Keep frees', async () => {
  const server = new TestServer(idsOf('unused', 10), { rooms: 16 })
  const resumes: (() => void)[] = []
  server.beforeCreation = async (id) => {
    if (id.startsWith('slow')) await new Promise<void>((resolve) => resumes.push(resolve))
  }
  server.afterEviction = () => {
    resumes.shift()?.()
    return idle()
  }
  const outcomes = [...idsOf('slow', 6), ...idsOf('later', 7)].map((id) => server.keep(id))
  await idle()
  server.beforeCreation = () => Promise.resolve()
  // Any eviction that has begun gets its chance to lose its place.
  for (let k = 0; k < 10; k++) await idle()
  for (const resume of resumes) resume()
  expect(await Promise.all(outcomes)).toEqual(outcomes.map(() => null))
  expect(server.rooms.size).toBe(16)
})

test('K54a: a Keep that loses the last free place to another server evicts, and counts once against the rate', async () => {
  const server = new TestServer([], { rooms: 1, newRoomsAnHour: 1 })
  const resume = server.hang(['new'])
  const outcome = server.keep('new')
  await idle()
  server.rooms.add('of another server')
  resume()
  expect([await outcome, ...server.rooms]).toEqual([null, 'new'])
})

describe.each([
  ['rooms', ROOM, LIST, 'allRoomBytes'],
  ['lists', LIST, ROOM, 'bytes'],
] as const)('Simultaneous Keeps of %s', (pool, list, ofOtherPool, bytesLimit) => {
  const ids = idsOf('new', 4)
  const keepAll = (server: TestServer, bytes: number) =>
    Promise.all(ids.map((id) => server.keep(id, { ...list, checkpoint: new Uint8Array(bytes) })))

  test('K54a: a hung Keep blocks no other while its pool has a place for each', async () => {
    const server = new TestServer([], { rooms: 4, lists: 4 })
    const resume = server.hang(['other pool', 'new 0'])
    const outcomes = Promise.all([server.keep('other pool', ofOtherPool), keepAll(server, 100)])
    await idle()
    expect([...server[pool]]).toEqual(ids.slice(1))
    resume()
    expect((await outcomes).flat()).toEqual([null, null, null, null, null])
  })

  test('K52: simultaneous Keeps are refused once the earlier ones have filled the bytes of the pool', async () => {
    const server = new TestServer([], { rooms: 10, [bytesLimit]: 200 })
    expect(await keepAll(server, 100)).toEqual([null, null, 'too-many-lists', 'too-many-lists'])
  })

  test('K56: simultaneous Keeps from one address do not exceed its daily allowance', async () => {
    const server = new TestServer([], { rooms: 10 })
    expect(await keepAll(server, 2 * MEGABYTE)).toEqual([null, null, 'too-many-new-lists', 'too-many-new-lists'])
  })
})
