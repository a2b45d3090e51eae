/** Concurrent Keeps at a full server. The catalog does no I/O, so the tests decide the order of events. */
import { setImmediate as idle } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { AdmissionControl } from '../../server/keeper/admission.ts'
import type { KeeperContext, KeepOutcome } from '../../server/keeper/context.ts'
import { GrowthAllowance } from '../../server/keeper/growth-allowance.ts'
import { KEEPER_LIMITS } from '../../server/keeper/limits.ts'
import type { CatalogTransaction, NewList } from '../../server/keeper/store.ts'
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'

const ROOM: NewList = { kind: 'room', secret: null, tokenHash: '', markerId: '', checkpoint: new Uint8Array() }

/** A server whose places are all taken by unused rooms. */
class FullServer {
  /** The oldest first. */
  readonly rooms: Set<string>
  /** Awaited by an eviction that has freed its place. */
  afterEviction = (): Promise<void> => Promise.resolve()
  readonly #transactions = new KeyedQueue()
  readonly #admission: AdmissionControl

  constructor(ids: readonly string[]) {
    const rooms = (this.rooms = new Set(ids))
    const catalog = {
      get usage() {
        return { rooms: { count: rooms.size, bytes: 0 } }
      },
      measure: async () => {},
      oldestUnused: async (_: string, except: ReadonlySet<string>) => [...rooms].find((id) => !except.has(id)) ?? null,
      transact: this.transact.bind(this),
    }
    this.#admission = new AdmissionControl({
      store: { catalog },
      limits: { ...KEEPER_LIMITS, rooms: ids.length },
      logs: { isInUse: () => false, whileClosed: (_: string, task: () => Promise<boolean>) => task() },
      growth: { rooms: new GrowthAllowance(() => 0) },
      redis: null,
      log: () => {},
    } as unknown as KeeperContext)
  }

  keep(id: string): KeepOutcome {
    return this.transact(id, (tx) => this.#admission.admit(tx, ROOM, { on: true, at: 1, storedAt: 1 }, '127.0.0.1'))
  }

  transact<T>(id: string, task: (tx: CatalogTransaction) => Promise<T>): Promise<T> {
    const { rooms } = this
    const tx: Partial<CatalogTransaction> = {
      id,
      get entry() {
        return { kept: rooms.has(id) ? { ...ROOM, keptAt: 1 } : null, decision: null, isDamaged: false }
      },
      isMarkedUnused: async () => true,
      create: async (_list, _decision, max) => rooms.size < max && rooms.add(id).has(id),
      forget: () => {
        rooms.delete(id)
        return this.afterEviction()
      },
    }
    return this.#transactions.run(id, () => task(tx as CatalogTransaction))
  }
}

test('K54a: a Keep gets the place that it has freed, although another Keep arrives during each eviction', async () => {
  const server = new FullServer(Array.from({ length: 30 }, (_, at) => `unused ${at}`))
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
  const server = new FullServer(['chosen', 'other'])
  const deleteChosen = (): Promise<void> => server.transact('chosen', (tx) => idle().then(() => tx.forget()))
  // All of these are ahead of the eviction in the room's queue of transactions.
  const earlier = [deleteChosen(), server.keep('chosen'), deleteChosen(), server.keep('chosen')]
  expect(await server.keep('new')).toBeNull()
  expect(await Promise.all(earlier)).toEqual([undefined, null, undefined, null])
})
