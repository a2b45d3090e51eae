/**
 * Keeps lists and rooms on the server, for users who never have them open at the same time (K10). This file only
 * connects the parts to each other and to the signaling server.
 */
import type { KeepDecision } from '../../shared/keeper/decision.ts'
import type { DecisionRequest } from '../../shared/keeper/encrypted/protocol.ts'
import { STOP_WITHIN } from '../../shared/keeper/headless-member.ts'
import type { Answer, DeleteRequest, Deletion, KeepRequest, KeepStatus } from '../../shared/signaling.ts'
import { reasonOf } from '../log.ts'
import type { RoomAccess } from '../signaling/room-consent.ts'
import type { ListKeeper, SharedDecisions, SharedLogs } from '../signaling/virtual-peers.ts'
import { AdmissionControl } from './admission.ts'
import type { KeeperContext, KeeperOptions, KeepOutcome } from './context.ts'
import { Decisions } from './decisions.ts'
import { HeldLogs } from './encrypted/held-logs.ts'
import { GrowthAllowance } from './growth-allowance.ts'
import { capacityOf, type Pool, type Usage } from './limits.ts'
import { MarkerArchive } from './marker-archive.ts'
import { ReplacedLists } from './replaced-lists.ts'
import { Requests } from './requests.ts'
import { StatusReports } from './status.ts'
import type { KeeperStore } from './store.ts'
import { Sweeper } from './sweeper.ts'

export class Keeper implements ListKeeper {
  readonly logs: HeldLogs
  readonly shared: SharedLogs | null
  readonly #context: KeeperContext
  readonly #status: StatusReports
  readonly #admission: AdmissionControl
  readonly #decisions: Decisions
  readonly #requests: Requests
  readonly #replaced: ReplacedLists
  readonly #sweeper: Sweeper
  readonly #markerArchive: MarkerArchive | undefined

  private constructor(store: KeeperStore, options: KeeperOptions) {
    const allowance = (pool: Pool): GrowthAllowance =>
      new GrowthAllowance(() => capacityOf(options.limits, pool).bytes - store.catalog.usage[pool].bytes)
    const growth = { lists: allowance('lists'), rooms: allowance('rooms') }
    this.logs = new HeldLogs({ ...options, store, growth, onHolderChanged: (id) => this.#status.update(id) })
    const context = { ...options, store, growth, logs: this.logs }
    const { shared } = store
    this.#context = context
    this.shared = shared && {
      prepare: (id) => shared.prepare(id),
      handle: (message) => shared.handle(message),
      keeperMoved: (id) => {
        this.#status.update(id)
        if (store.catalog.entry(id) !== undefined) void shared.prepare(id)
      },
    }
    this.#status = new StatusReports(context)
    this.#admission = new AdmissionControl(context)
    this.#decisions = new Decisions(context, this.#admission, ({ markerId }) => {
      this.#markerArchive?.open()
      this.#replaced.check(markerId)
    })
    this.#requests = new Requests(context, this.#decisions, this.#admission)
    this.#replaced = new ReplacedLists(context, this.#decisions)
    this.#sweeper = new Sweeper(context, this.#decisions, this.#replaced)
    this.#markerArchive = options.markers && new MarkerArchive(store.metadata, options.markers)
  }

  /** Rejects, and closes the store, if that is unusable. */
  static async open(store: KeeperStore, options: KeeperOptions): Promise<Keeper> {
    const keeper = new Keeper(store, options)
    try {
      await keeper.#load()
    } catch (error) {
      await keeper.close()
      throw error
    }
    return keeper
  }

  get lists(): ReadonlyMap<string, string> {
    return this.#context.store.readable?.secrets ?? new Map()
  }

  get decisions(): ReadonlyMap<string, KeepDecision> {
    return this.#context.store.readable?.decisions ?? new Map()
  }

  /** `open` counts only what is open on this server. */
  usageOf(pool: Pool): Usage & { readonly open: number } {
    const { catalog, readable } = this.#context.store
    const members = pool === 'lists' ? (readable?.openCount ?? 0) : 0
    return { ...catalog.usage[pool], open: this.logs.openCounts[pool] + members }
  }

  keeps(id: string): boolean {
    return (this.#context.store.catalog.entry(id)?.kept ?? null) !== null
  }

  keepsRoom(id: string): boolean {
    return this.#context.store.catalog.entry(id)?.kept?.kind === 'room'
  }

  statusOf(id: string): KeepStatus {
    return this.#status.statusOf(id)
  }

  watch(id: string, listener: (status: KeepStatus) => void): () => void {
    return this.#status.watch(id, listener)
  }

  shareDecisions(others: SharedDecisions): void {
    this.#decisions.others = others
  }

  entered(id: string, address: string | null = null): void {
    this.#context.store.readable?.entered(id, address)
  }

  async keep(
    request: KeepRequest | DecisionRequest,
    id: string,
    address: string | null,
    access: RoomAccess = 'refused',
  ): KeepOutcome {
    const refusal = await this.#requests.handle(request, id, address, access)
    const hasDecision = (this.#context.store.catalog.entry(id)?.decision ?? null) !== null
    if (hasDecision && refusal === null) await this.#attempt(() => this.#decisions.dropSurplusStops())
    this.#admission.checkCapacity()
    return refusal
  }

  async deleteRoom(request: DeleteRequest, address: string | null, access: RoomAccess): Promise<Answer<Deletion>> {
    const answer = await this.#requests.deleteRoom(request, address, access)
    this.#admission.checkCapacity()
    return answer
  }

  /** The operator's Stop, which needs no secret, and leaves nothing in the store's files. */
  async delete(id: string): KeepOutcome {
    return (await this.#requests.stop(id, false)) ?? this.#attempt(() => this.#context.store.purge('now'))
  }

  adopt(id: string, decision: KeepDecision, secret: string | null): KeepOutcome {
    return this.#requests.adopt(id, decision, secret)
  }

  /** Resolves after the first sweep, and never rejects. */
  startSweeping(): Promise<void> {
    return this.#sweeper.start().then(() => this.#admission.checkCapacity())
  }

  /** Call every second. Reports or clears problems, and never rejects. */
  async check(): Promise<void> {
    await this.#context.store.check()
    this.#status.checkOffer()
    this.#admission.checkCapacity()
  }

  /** Hands the open readable lists over to their connected tabs, and closes the store. */
  async close(): Promise<void> {
    const { store } = this.#context
    await Promise.all([this.#sweeper.close(), this.#replaced.close(), store.readable?.closeAll(), this.logs.closeAll()])
    await this.#markerArchive?.close()
    await store.close()
  }

  async #load(): Promise<void> {
    const { store } = this.#context
    await store.load({
      changed: (id) => {
        this.#status.update(id)
        // Another server may have carried out the Stop.
        if (this.shared !== null && !this.keeps(id) && this.logs.isInUse(id)) void this.logs.close(id, STOP_WITHIN)
      },
      wanted: async (id, isHidden) => this.logs.lockOf(id)?.defend(isHidden) ?? false,
      mayBeDisplaced: (id) => this.logs.lockOf(id)?.verify(),
      replaced: (id) => void this.#requests.stop(id, true),
      resumed: async () => this.#markerArchive?.load(),
      deletionRequested: (id) => this.delete(id),
    })
    if (store.isNew) return
    await store.expiryClock.load()
    await this.#markerArchive?.load()
    this.#markerArchive?.open()
  }

  #attempt(deletion: () => Promise<void>): KeepOutcome {
    return deletion().then(
      () => null,
      (error: unknown) => {
        this.#context.log('not-forgotten', { why: reasonOf(error) })
        return 'not-stored'
      },
    )
  }
}
