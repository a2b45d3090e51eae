/**
 * The keeper's hourly work, which runs beside the requests: it finishes failed or interrupted Stops and replacements,
 * forgets lists whose data never arrived, and expires rooms (K53).
 */
import { reasonOf } from '../log.ts'
import { transact, type KeeperContext } from './context.ts'
import type { Decisions } from './decisions.ts'
import { forgetIf } from './forget.ts'
import type { ReplacedLists } from './replaced-lists.ts'
import type { CatalogTransaction } from './store.ts'

/** Enough deletions to share a sync, and few enough to leave the store to the tabs. */
const CONCURRENCY = 8

export class Sweeper {
  readonly #context: KeeperContext
  readonly #decisions: Decisions
  readonly #replaced: ReplacedLists
  #running: Promise<void> = Promise.resolve()
  #timer: NodeJS.Timeout | undefined
  #isClosed = false

  constructor(context: KeeperContext, decisions: Decisions, replaced: ReplacedLists) {
    this.#context = context
    this.#decisions = decisions
    this.#replaced = replaced
  }

  /** Sweeps now, and from then on periodically. Resolves after the first sweep, and never rejects. */
  start(): Promise<void> {
    this.#running = this.#sweep().then(() => {
      if (!this.#isClosed) this.#timer = setTimeout(() => void this.start(), this.#context.limits.sweepEvery).unref()
    })
    return this.#running
  }

  /** Cuts a running sweep short. */
  close(): Promise<void> {
    this.#isClosed = true
    clearTimeout(this.#timer)
    return this.#running
  }

  async #sweep(): Promise<void> {
    const { store, logs, log } = this.#context
    if (store.isNew) return
    logs.dropIdleLocks()
    const steps = [
      () => store.expiryClock.check(),
      () => this.#replaced.checkAll(),
      async () => this.#forEach(await store.catalog.pendingStops(), (tx) => this.#decisions.finishStop(tx)),
      () => this.#forgetEmpty(),
      () => store.logs.saveUse(),
      () => this.#expireRooms(),
      () => this.#decisions.dropSurplusStops(),
      () => store.purge('due'),
      () => store.catalog.measure(),
    ]
    for (const step of steps) {
      if (!this.#isClosed) await step().catch((error: unknown) => log('not-forgotten', { why: reasonOf(error) }))
    }
  }

  async #forgetEmpty(): Promise<void> {
    const { store, limits } = this.#context
    const { catalog } = store
    const keptBy = store.expiryClock.cutoff(limits.arrivesWithin)
    if (keptBy === null) return
    await this.#forEach(await catalog.withoutData(keptBy), (tx) =>
      forgetIf(this.#context, tx, 'nobody has brought it', async () => !(await tx.hasData())),
    )
  }

  async #expireRooms(): Promise<void> {
    const { store, logs, limits } = this.#context
    const { catalog } = store
    const cutoff = store.expiryClock.cutoff(limits.roomsExpireAfter)
    if (cutoff === null) return
    await this.#forEach(await catalog.roomsUsedBy(cutoff), (tx) =>
      forgetIf(this.#context, tx, 'the room has expired', () => !logs.isInUse(tx.id) && tx.usedAt <= cutoff),
    )
  }

  /** Runs a transaction for each id. */
  async #forEach(ids: readonly string[], task: (tx: CatalogTransaction) => Promise<unknown>): Promise<void> {
    const remaining = ids.values()
    const work = async (): Promise<void> => {
      for (const id of remaining) {
        if (!this.#isClosed) await transact(this.#context, 'not-forgotten', id, (tx) => task(tx).then(() => null))
      }
    }
    await Promise.all(Array.from({ length: CONCURRENCY }, work))
  }
}
