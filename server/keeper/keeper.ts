/**
 * Keeps lists on the server for users who never have them open at the same time (K10). Persists each Keep and Stop
 * decision before acting on it (K11), and opens a list while tabs are in its room. A closed list costs only its secret
 * in memory.
 */
import type { Millis } from '../../shared/host/ports.ts'
import { decideOn, FINAL_STOP, isNewer, newest, type KeepDecision } from '../../shared/keeper/decision.ts'
import { HAND_OVER_WITHIN, STOP_WITHIN } from '../../shared/keeper/headless-member.ts'
import type { MarkerStore } from '../../shared/marker-store.ts'
import { lastOf, readJournal } from '../../shared/supervisor/stored-log.ts'
import { stateOf } from '../../shared/supervisor/node-state.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import type { KeepRequest, KeepStatus, SignalingRefusal } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { markerId } from '../../shared/wire/link-marker.ts'
import { isSecret, type EditSecret } from '../../shared/wire/share-link.ts'
import { AddressRate } from '../signaling/limits.ts'
import { reasonOf, type Logger } from '../log.ts'
import type { Problems } from '../problems.ts'
import type { ListKeeper, SharedDecisions, TakeSeat } from '../signaling/virtual-peers.ts'
import { DecisionStore } from './decision-store.ts'
import { KeeperDisk } from '../../shared/keeper/disk.ts'
import { OPEN_LIST_LIMITS, type OpenListLimits } from './open-list-limits.ts'
import { OpenLists } from './open-lists.ts'
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'
import { MarkerArchive } from './marker-archive.ts'
import { KeeperRegistry } from '../../shared/keeper/registry.ts'
import { KeeperStorage } from './storage.ts'

export interface KeeperLimits extends OpenListLimits {
  /** The maximum number of kept lists. */
  readonly lists: number
  /** The maximum number of new lists per hour from one IP address. */
  readonly newAnHour: number
  /**
   * The folder size at which new lists are refused. Existing lists may still grow, within the limits for open lists.
   */
  readonly bytes: number
  /** The maximum number of stored Stop decisions. */
  readonly stops: number
  /** A list whose data has not arrived this long after its Keep is forgotten. */
  readonly arrivesWithin: Millis
  /** The interval for dropping lists that never arrived and for retrying failed deletions. */
  readonly sweepEvery: Millis
}

const HOUR: Millis = 3_600_000

export const KEEPER_LIMITS: KeeperLimits = {
  ...OPEN_LIST_LIMITS,
  lists: 1_000,
  newAnHour: 10,
  bytes: 1024 ** 3,
  stops: 10_000,
  arrivesWithin: 24 * HOUR,
  sweepEvery: HOUR,
}

interface KeeperOptions {
  /** The storage folder. It is created when the first list is kept. */
  readonly folder: string
  /** The keeper's display name, which is the server's name. */
  readonly name: string
  readonly limits: KeeperLimits
  /** A Redis connection, so that several servers share the rate limit on new lists. Null limits this server alone. */
  readonly redis: object | null
  /** The server's markers of replaced links, which are saved in the folder once that exists. */
  readonly markers?: MarkerStore
  readonly takeSeat: TakeSeat
  readonly log: Logger
  readonly problems: Problems
  readonly count?: (event: string) => void
}

type Outcome = Promise<SignalingRefusal | null>

export class Keeper implements ListKeeper {
  readonly #options: KeeperOptions
  readonly #storage: KeeperStorage
  readonly #registry: KeeperRegistry
  readonly #disk: KeeperDisk
  readonly #decisions: DecisionStore
  readonly #markerArchive: MarkerArchive | undefined
  readonly #unwatchMarkers: ((() => void) | undefined)[] = []
  readonly #secrets = new Map<string, EditSecret>()
  /** The time of the Keep for each list whose data is not known to have arrived, oldest first. */
  readonly #awaited = new Map<string, Millis>()
  /** Serializes, per room, every operation that changes whether a list is kept. */
  readonly #requests = new KeyedQueue()
  readonly #watchers = new Map<string, Set<(status: KeepStatus) => void>>()
  readonly #newLists: AddressRate
  /** Rate-limits Stops for lists that no server is known to keep. */
  readonly #unknownStops: AddressRate
  readonly #openLists: OpenLists
  #others: SharedDecisions | null = null
  #sweepTimer: NodeJS.Timeout | undefined
  /** Set when a list that never arrived was deleted. The next sweep purges all such lists at once. */
  #needsPurge = false
  /** True until the folder exists. Reads are skipped meanwhile, because even a read would create it. */
  #isNew: boolean

  private constructor(options: KeeperOptions, isNew: boolean) {
    const { limits, redis } = options
    this.#options = options
    this.#isNew = isNew
    this.#storage = new KeeperStorage(options.folder, options.problems)
    this.#registry = new KeeperRegistry(this.#storage)
    this.#disk = new KeeperDisk(this.#storage)
    this.#decisions = new DecisionStore(this.#storage, limits.stops)
    this.#markerArchive = options.markers && new MarkerArchive(this.#storage, options.markers)
    const rate = { perSecond: (1_000 * limits.newAnHour) / HOUR, burst: limits.newAnHour }
    this.#newLists = new AddressRate('new-lists', rate, redis)
    this.#unknownStops = new AddressRate('unknown-stops', rate, redis)
    const secretOf = (room: string): EditSecret | undefined => this.#secrets.get(room)
    const onReplaced = (room: string): void => void this.#stopReplaced(room)
    this.#openLists = new OpenLists({ count() {}, ...options, storage: this.#storage, secretOf, onReplaced })
  }

  /**
   * With `isNew`, the folder does not exist yet and nothing is written. Rejects if the folder is unreadable or another
   * process is using it.
   */
  static async open(options: KeeperOptions, isNew: boolean): Promise<Keeper> {
    const keeper = new Keeper(options, isNew)
    try {
      if (!isNew) await keeper.#load()
    } catch (error) {
      await keeper.close()
      throw error
    }
    await keeper.#sweep()
    keeper.#sweepTimer = setInterval(() => void keeper.#sweep(), options.limits.sweepEvery).unref()
    return keeper
  }

  /** The secret of each kept list, by room id. */
  get lists(): ReadonlyMap<string, EditSecret> {
    return this.#secrets
  }

  get decisions(): ReadonlyMap<string, KeepDecision> {
    return this.#decisions.all
  }

  /** The number of kept lists. */
  get size(): number {
    return this.#secrets.size
  }

  /** The number of kept lists that are open. */
  get open(): number {
    return this.#openLists.size
  }

  keeps(room: string): boolean {
    return this.#secrets.has(room)
  }

  statusOf(room: string): KeepStatus {
    const decision = this.#decisions.get(room)
    return { keeps: this.keeps(room), ...(decision === null ? {} : { decidedAt: decision.at }) }
  }

  watch(room: string, listener: (status: KeepStatus) => void): () => void {
    const listeners = this.#watchers.get(room) ?? new Set()
    this.#watchers.set(room, listeners.add(listener))
    return () => void (listeners.delete(listener) && listeners.size === 0 && this.#watchers.delete(room))
  }

  shareDecisions(others: SharedDecisions): void {
    this.#others = others
  }

  entered(room: string, address: string | null = null): void {
    this.#openLists.entered(room, address)
  }

  async keep(request: KeepRequest, room: string, address: string | null): Outcome {
    const { secret, replaces } = request
    if (!isSecretOf(room, secret)) return 'malformed'
    // The old list goes first, because the new one may need its place.
    if (replaces !== undefined && replaces !== secret && isSecret(replaces)) {
      await this.#stopReplaced(keysOf(replaces).room, address)
    }
    const refusal = await this.#requests.run(room, () => this.#decide(room, request, secret, address))
    if (this.#decisions.all.size > this.size + this.#options.limits.stops) await this.#dropSurplusStops()
    return refusal
  }

  /** The operator's Stop, which needs no secret. */
  stop(room: string): Outcome {
    return this.#requests.run(room, () => this.#decide(room, { on: false }, this.#secrets.get(room) ?? null, null))
  }

  async adopt(room: string, decision: KeepDecision, secret: string | null): Outcome {
    if (secret !== null && !isSecretOf(room, secret)) return 'malformed'
    return this.#requests.run(room, async () => {
      const known = this.#decisions.get(room)
      if (known !== null && isNewer(known, decision)) return null
      const isKnown = known !== null && !isNewer(decision, known)
      if (decision.on) return isKnown && this.keeps(room) ? null : this.#keep(room, decision, secret, null)
      if (known === null || isKnown) return null
      if (this.keeps(room)) this.#options.log('forgotten', { why: 'it was stopped on another server' })
      return this.#stop(room, decision)
    })
  }

  /** Hands the open lists over to their connected tabs, and closes the storage. */
  async close(): Promise<void> {
    clearInterval(this.#sweepTimer)
    for (const unwatch of this.#unwatchMarkers) unwatch?.()
    await this.#openLists.closeAll()
    await this.#requests.settled()
    this.#markerArchive?.close()
    await this.#storage.close()
  }

  /** Deletes a list whose link was replaced, for good. Resolves once its place is free. */
  #stopReplaced(room: string, address: string | null = null): Outcome {
    return this.#requests.run(room, () => {
      if (this.keeps(room)) this.#options.log('forgotten', { why: 'its link was replaced' })
      return this.#decide(room, { on: false, isFinal: true }, this.#secrets.get(room) ?? null, address)
    })
  }

  async #load(): Promise<void> {
    await this.#decisions.load()
    for (const { room, secret, visitedAt } of (await this.#registry.lists()).toReversed()) {
      const decision = this.#decisions.get(room)
      if (decision?.remains === 'pending') continue
      if (decision?.at === FINAL_STOP) {
        await this.#decisions.put(room, decision, 'pending')
        continue
      }
      // A server version that stores no decisions started keeping this list, perhaps after a Stop that is still stored.
      if (decision?.on !== true) {
        this.#decisions.assumeKept(room, Math.max(Math.floor(visitedAt), (decision?.at ?? 0) + 1))
      }
      this.#secrets.set(room, secret)
      this.#awaited.set(room, visitedAt)
      // The folder may come from a backup that is older than the replacement, and nobody may ever open the old link
      // again.
      this.#unwatchMarkers.push(this.#options.markers?.watch(markerId(secret), () => void this.#stopReplaced(room)))
    }
    await this.#markerArchive?.load()
    this.#markerArchive?.open()
  }

  /** Turns a Keep or Stop request into a decision, applies it, and publishes it to the other servers. */
  async #decide(
    room: string,
    request: Omit<KeepRequest, 'secret'>,
    secret: EditSecret | null,
    address: string | null,
  ): Outcome {
    const known = newest((await this.#others?.newest(room)) ?? null, this.#decisions.get(room))
    const isFinal = request.isFinal === true || known?.at === FINAL_STOP
    if (isFinal && request.on) return 'not-stored'
    const decision = isFinal ? { on: false, at: FINAL_STOP } : decideOn(request, known, Date.now())
    if (decision === null) return null
    const publish = (): void => this.#others?.decided(room, decision, secret)
    if (decision.on) {
      const refusal = await this.#keep(room, decision, secret, address)
      if (refusal === null) publish()
      return refusal
    }
    if (known?.on !== true && this.#decisions.get(room) === null && !(await this.#hasStoredData(room))) {
      if (this.#others === null) return null
      // Store the Stop anyway: another server may keep the list while Redis is unreachable.
      if (address !== null && !(await this.#unknownStops.take(address))) return 'too-fast'
    }
    if (request.repeats !== undefined && this.keeps(room)) {
      this.#options.log('forgotten', { why: 'a browser has repeated an earlier Stop' })
    }
    return this.#stop(room, decision, publish)
  }

  async #keep(room: string, decision: KeepDecision, secret: EditSecret | null, address: string | null): Outcome {
    const unerased = await this.#finishStop(room)
    if (unerased !== null) return unerased
    if (this.keeps(room)) return this.#tryChange('not-kept', room, () => this.#decisions.put(room, decision))
    // Other servers keep the list again, so the Stop stored here is obsolete.
    if (secret === null) return this.#tryChange('not-kept', room, () => this.#decisions.remove(room))
    const refusal = await this.#reserve(room, secret, address)
    if (refusal !== null) return refusal
    const failure = await this.#tryChange('not-kept', room, async () => {
      try {
        await this.#decisions.put(room, decision)
        await this.#registry.setPersonName(this.#options.name)
        await this.#registry.putList({
          room,
          secret,
          name: '',
          visitedAt: Date.now(),
          items: 0,
          pending: 0,
          agreedAt: null,
        })
      } catch (error) {
        this.#secrets.delete(room)
        throw error
      }
    })
    if (failure !== null) return failure
    this.#markerArchive?.open()
    this.#awaited.set(room, Date.now())
    if (
      (await this.#openLists.open(room, address)) === null &&
      (await this.#forgetIfAwaited(room, 'it could not be opened'))
    ) {
      return 'not-stored'
    }
    return null
  }

  /**
   * Reserves a slot for a list. If none is free, evicts the oldest list whose data never arrived, because any client
   * can invent such lists.
   */
  async #reserve(room: string, secret: EditSecret, address: string | null): Outcome {
    const { limits } = this.#options
    this.#isNew = false
    if ((await this.#storage.size().catch(() => 0)) >= limits.bytes || !this.#openLists.hasSlot(address)) {
      return 'too-many-lists'
    }
    const unused = this.size < limits.lists ? undefined : await this.#oldestUnused()
    if (unused === null) return 'too-many-lists'
    if (address !== null && !(await this.#newLists.take(address))) return 'too-many-new-lists'
    if (unused !== undefined) {
      await this.#requests.run(unused, () => this.#forgetIfAwaited(unused, 'another list needed its place'))
    }
    if (this.size >= limits.lists) return 'too-many-lists'
    this.#secrets.set(room, secret)
    return null
  }

  async #oldestUnused(): Promise<string | null> {
    for (const room of this.#awaited.keys()) {
      if (!this.#openLists.isReceiving(room) && !(await this.#hasArrived(room))) return room
    }
    return null
  }

  /** Stops keeping a list. `stored` is called once the decision is durable. If storing fails, the list is unchanged. */
  async #stop(room: string, decision: KeepDecision, stored = (): void => {}): Outcome {
    const failure = await this.#tryChange('not-forgotten', room, async () => {
      const remains = (await this.#hasStoredData(room)) ? 'pending' : (this.#decisions.get(room)?.remains ?? 'none')
      await this.#decisions.put(room, decision, remains)
      this.#isNew = false
      this.#secrets.delete(room)
      this.#awaited.delete(room)
      stored()
    })
    if (failure !== null) return failure
    return this.#finishStop(room)
  }

  /** Hands the list over to its tabs and erases it, if its Stop is stored and the deletion is still pending. */
  async #finishStop(room: string): Outcome {
    const stop = this.#decisions.get(room)
    if (stop?.remains !== 'pending') return null
    return this.#tryChange('not-forgotten', null, async () => {
      await this.#openLists.close(room, stop.at === FINAL_STOP ? HAND_OVER_WITHIN : STOP_WITHIN)
      // A node that was being created when the list closed is registered late, so repeat until no record is left.
      do {
        await this.#delete(room)
        await this.#storage.purge()
      } while (await this.#registry.hasRecords(room))
      await this.#decisions.put(room, stop, 'erased')
    })
  }

  /** Deletes the records of a list, which must be closed. The bytes stay in the folder's files until the next purge. */
  async #delete(room: string): Promise<void> {
    // Wait for the registry write that the list made when it closed.
    await this.#storage.settled()
    for (const key of splitRecords(await this.#registry.nodes(room)).contentKeys) await this.#disk.remove(key)
    await this.#registry.forgetList(room)
  }

  /**
   * Whether any data of the list may be stored. Also true if its record is damaged and its secret therefore unknown.
   */
  async #hasStoredData(room: string): Promise<boolean> {
    const decision = this.#decisions.get(room)
    if (decision !== null) return decision.on || decision.remains === 'pending'
    return !this.#isNew && this.#registry.hasRecords(room).catch(() => true)
  }

  /**
   * Finishes failed or interrupted Stops and replacements, and forgets lists whose data never arrived. Never rejects.
   */
  async #sweep(): Promise<void> {
    for (const room of this.#secrets.keys()) {
      if (splitRecords(await this.#registry.nodes(room).catch(() => [])).link.replacedBy !== null) {
        await this.#stopReplaced(room)
      }
    }
    for (const [room, { remains }] of this.#decisions.all) {
      if (remains === 'pending') await this.#requests.run(room, () => this.#finishStop(room))
    }
    for (const room of this.#awaited.keys()) {
      await this.#requests.run(room, async () => {
        const isOverdue = Date.now() - (this.#awaited.get(room) ?? Infinity) >= this.#options.limits.arrivesWithin
        if (isOverdue) await this.#forgetIfAwaited(room, 'nobody has brought it')
      })
    }
    await this.#dropSurplusStops()
    if (!this.#needsPurge) return
    this.#needsPurge = false
    if ((await this.#tryChange('not-forgotten', null, () => this.#storage.purge())) !== null) this.#needsPurge = true
  }

  async #dropSurplusStops(): Promise<void> {
    for (const [room, stop] of this.#decisions.surplus()) {
      await this.#requests.run(room, async () => {
        if (this.#decisions.get(room) === stop) {
          await this.#tryChange('not-forgotten', null, () => this.#decisions.remove(room))
        }
      })
    }
  }

  /**
   * Forgets a list for which only the secret is stored. This is not a Stop, because other servers may have the list.
   */
  async #forgetIfAwaited(room: string, why: string): Promise<boolean> {
    const secret = this.#secrets.get(room)
    if (secret === undefined || (await this.#hasArrived(room))) return false
    this.#secrets.delete(room)
    await this.#openLists.close(room, 0)
    await this.#storage.settled()
    if (await this.#hasArrived(room)) {
      // The data arrived while the list was being closed.
      this.#secrets.set(room, secret)
      void this.#openLists.open(room)
      return false
    }
    this.#awaited.delete(room)
    this.#options.log('forgotten', { why })
    await this.#tryChange('not-forgotten', room, async () => {
      await this.#delete(room)
      this.#needsPurge = true
      await this.#decisions.remove(room)
    })
    return true
  }

  /**
   * False only if every journal of the list is missing or provably empty. The registry's hints may be seconds behind.
   */
  async #hasArrived(room: string): Promise<boolean> {
    if (!this.#awaited.has(room)) return true
    const stored = await this.#registry.nodes(room).catch(() => null)
    if (stored === null) return true
    const { nodes, hasOnlyNodes } = splitRecords(stored)
    let isEmpty = hasOnlyNodes
    for (const record of nodes) {
      if (!isEmpty) break
      const read =
        record.lastIndex === 0 && stateOf(record) === 'usable' ? await readJournal(this.#disk, record.node) : null
      isEmpty = read !== null && (read.ok ? lastOf(read.value).lastIndex === 0 : read.error === 'missing')
    }
    if (!isEmpty) this.#awaited.delete(room)
    return !isEmpty
  }

  /** Runs a storage change and logs a failure as `event`. Then notifies the tabs in `room` of the list's status. */
  async #tryChange(event: 'not-kept' | 'not-forgotten', room: string | null, change: () => Promise<void>): Outcome {
    try {
      await change()
      return null
    } catch (error) {
      this.#options.log(event, { why: reasonOf(error) })
      return 'not-stored'
    } finally {
      if (room !== null) for (const listener of this.#watchers.get(room) ?? []) listener(this.statusOf(room))
    }
  }
}

const isSecretOf = (room: string, secret: string): secret is EditSecret =>
  isSecret(secret) && keysOf(secret).room === room
