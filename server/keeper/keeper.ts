/**
 * Keeps lists on the server for users who never have them open at the same time (K10). Persists each Keep and Stop
 * decision before acting on it (K11), and limits the number of lists. A list is kept either readable or encrypted, and
 * its `ListKind` stores and serves it. An app's room is kept like an encrypted list, but it needs consent, has places of
 * its own, and expires (K51 to K53).
 */
import type { Millis } from '../../shared/host/ports.ts'
import { decideOn, FINAL_STOP, isNewer, newest, type KeepDecision } from '../../shared/keeper/decision.ts'
import { HAND_OVER_WITHIN, STOP_WITHIN } from '../../shared/keeper/headless-member.ts'
import type { MarkerStore } from '../../shared/marker-store.ts'
import type { DecisionRequest } from '../../shared/keeper/encrypted/protocol.ts'
import type { KeepRequest, KeepStatus, SignalingRefusal } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { isSecret, type EditSecret } from '../../shared/wire/share-link.ts'
import { AddressRate } from '../signaling/limits.ts'
import { reasonOf, type Logger } from '../log.ts'
import type { Problems } from '../problems.ts'
import type { RoomAccess } from '../signaling/room-consent.ts'
import type { EncryptedLogs, ListKeeper, SharedDecisions, TakeSeat } from '../signaling/virtual-peers.ts'
import { DecisionStore } from './folder/decision-store.ts'
import { EncryptedLists } from './encrypted/encrypted-lists.ts'
import { expiryCutoff } from './encrypted/room-expiry.ts'
import type { KeptList, ListKind, LoadedList, RequestedList } from './list-kind.ts'
import { ListQuota } from './readable/list-quota.ts'
import { OPEN_LIST_LIMITS, type OpenListLimits } from './readable/open-list-limits.ts'
import { OpenLists } from './readable/open-lists.ts'
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'
import { MarkerArchive } from './marker-archive.ts'
import { ReadableLists } from './readable/readable-lists.ts'
import { ROOM_LIMITS, roomQuotaLimits, type KeptRoomLimits } from './room-limits.ts'
import { KeeperStorage } from './folder/storage.ts'
import { matchesHash } from './token-hash.ts'

export interface KeeperLimits extends OpenListLimits, KeptRoomLimits {
  /** The maximum number of kept lists. */
  readonly lists: number
  /** The maximum number of new lists per hour from one IP address. */
  readonly newAnHour: number
  /**
   * The folder size, without rooms, at which new lists are refused. Existing lists may still grow, within the limits for
   * open lists.
   */
  readonly bytes: number
  /** The maximum number of stored Stop decisions. */
  readonly stops: number
  /** A list whose data has not arrived this long after its Keep is forgotten. */
  readonly arrivesWithin: Millis
  /** The interval for dropping lists that never arrived, for expiring rooms, and for retrying failed deletions. */
  readonly sweepEvery: Millis
}

const HOUR: Millis = 3_600_000

export const KEEPER_LIMITS: KeeperLimits = {
  ...OPEN_LIST_LIMITS,
  ...ROOM_LIMITS,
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
  /** Refuses to keep lists, readable or encrypted. */
  readonly onlyRooms?: boolean
  /** A Redis connection, so that several servers share the rate limit on new lists. Null limits this server alone. */
  readonly redis: object | null
  /** The server's markers of replaced links, which are saved in the folder once that exists. */
  readonly markers?: MarkerStore
  readonly takeSeat: TakeSeat
  readonly log: Logger
  readonly problems: Problems
  readonly count?: (event: string) => void
}

/** What limits new lists, or new rooms. */
interface Places {
  readonly max: number
  readonly bytesMax: number
  readonly rate: AddressRate
  readonly quota: ListQuota
}

type Outcome = Promise<SignalingRefusal | null>

const STOP_FOR_GOOD = { on: false, isFinal: true } as const

export class Keeper implements ListKeeper {
  readonly #options: KeeperOptions
  readonly #storage: KeeperStorage
  readonly #readable: ReadableLists
  readonly #encrypted: EncryptedLists
  readonly #kinds: readonly ListKind[]
  readonly #decisions: DecisionStore
  readonly #markerArchive: MarkerArchive | undefined
  readonly #unwatchMarkers = new Map<string, () => void>()
  readonly #kept = new Map<string, KeptList>()
  /** The time of the Keep for each list whose data is not known to have arrived, oldest first. */
  readonly #awaited = new Map<string, Millis>()
  /** Serializes, per room, every operation that changes whether a list is kept. */
  readonly #requests = new KeyedQueue()
  readonly #watchers = new Map<string, Set<(status: KeepStatus) => void>>()
  readonly #listPlaces: Places
  readonly #roomPlaces: Places
  /** Rate-limits Stops for lists that no server is known to keep. */
  readonly #unknownStops: AddressRate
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
    this.#decisions = new DecisionStore(this.#storage, limits.stops)
    this.#markerArchive = options.markers && new MarkerArchive(this.#storage, options.markers)
    const hourly = (name: string, burst: number): AddressRate =>
      new AddressRate(name, { perSecond: (1_000 * burst) / HOUR, burst }, redis)
    this.#unknownStops = hourly('unknown-stops', limits.newAnHour)
    const hasSpace = (): Promise<boolean> => this.#storage.hasSpace()
    const roomBytes = async (): Promise<number> => this.#encrypted.roomBytes
    const listBytes = async (): Promise<number> => Math.max(0, (await this.#storage.size()) - this.#encrypted.roomBytes)
    this.#listPlaces = {
      max: limits.lists,
      bytesMax: limits.bytes,
      rate: hourly('new-lists', limits.newAnHour),
      quota: new ListQuota({ hasSpace, size: listBytes }, limits),
    }
    this.#roomPlaces = {
      max: limits.rooms,
      bytesMax: limits.allRoomBytes,
      rate: hourly('new-rooms', limits.newRoomsAnHour),
      quota: new ListQuota({ hasSpace, size: roomBytes }, roomQuotaLimits(limits)),
    }
    const common = { count() {}, ...options, storage: this.#storage, quota: this.#listPlaces.quota }
    const openLists = new OpenLists({
      ...common,
      secretOf: (room) => this.#kept.get(room)?.secret ?? undefined,
      onReplaced: (room) => void this.#stopReplaced(room),
    })
    this.#readable = new ReadableLists(this.#storage, openLists, options.name)
    this.#encrypted = new EncryptedLists({
      ...common,
      roomQuota: this.#roomPlaces.quota,
      isKept: (room) => this.#keepsEncrypted(room),
      onHolderChanged: (room) => this.#notify(room),
    })
    this.#kinds = [this.#readable, this.#encrypted]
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

  get lists(): ReadonlyMap<string, EditSecret> {
    return new Map([...this.#kept].flatMap(([room, { secret }]) => (secret === null ? [] : [[room, secret]])))
  }

  get logs(): EncryptedLogs {
    return this.#encrypted
  }

  get decisions(): ReadonlyMap<string, KeepDecision> {
    return this.#decisions.all
  }

  /** The number of kept lists. */
  get size(): number {
    return this.#keptIn(this.#listPlaces).length
  }

  /** The number of kept lists that are open. */
  get open(): number {
    return this.#listPlaces.quota.open
  }

  /** How many rooms are kept and open, and the bytes of their logs. */
  get rooms(): { readonly size: number; readonly open: number; readonly bytes: number } {
    const places = this.#roomPlaces
    return { size: this.#keptIn(places).length, open: places.quota.open, bytes: this.#encrypted.roomBytes }
  }

  keeps(room: string): boolean {
    return this.#kept.has(room)
  }

  keepsRoom(room: string): boolean {
    return this.#kept.get(room)?.isRoom === true
  }

  statusOf(room: string): KeepStatus {
    const decision = this.#decisions.get(room)
    const keeps = this.#keepsEncrypted(room)
    const keeper = this.#encrypted.lockOf(room)?.keeper ?? null
    const isEncrypted = this.keeps(room) ? keeps : this.#encrypted.isDamaged(room)
    const decidedAt = decision?.at ?? (keeps ? this.#encrypted.recordOf(room)?.keptAt : undefined)
    const rooms = this.#options.redis === null
    return {
      ...(!isEncrypted && { keeps: this.keeps(room) }),
      ...(decidedAt !== undefined && { decidedAt }),
      ...(decision?.hadLink === true && { hadLink: true }),
      ...(this.#offersEncryption(room) && { store: { keeps, rooms, ...(keeper !== null && { keeper }) } }),
    }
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
    this.#readable.entered(room, address)
  }

  async keep(
    request: KeepRequest | DecisionRequest,
    room: string,
    address: string | null,
    access: RoomAccess = 'refused',
  ): Outcome {
    const isTokenKeep = 'type' in request && request.type === 'keep'
    if (isTokenKeep && request.isRoom) {
      return this.#requests.run(room, () => this.#keepRoom(request, room, address, access))
    }
    if (this.#options.onlyRooms === true && (isTokenKeep || 'secret' in request)) return 'no-keeper'
    const refusal = await ('secret' in request
      ? this.#requestBySecret(request, room, address)
      : this.#requestByToken(request, room, address))
    if (this.#decisions.all.size > this.size + this.#options.limits.stops) await this.#dropSurplusStops()
    return refusal
  }

  /** The operator's Stop, which needs no secret. */
  stop(room: string): Outcome {
    return this.#requests.run(room, () => this.#decide(room, { on: false }, null, null))
  }

  async adopt(room: string, decision: KeepDecision, secret: string | null): Outcome {
    if (secret !== null && !isSecretOf(room, secret)) return 'malformed'
    return this.#requests.run(room, async () => {
      const known = this.#decisions.get(room)
      if (known !== null && isNewer(known, decision)) return null
      const isKnown = known !== null && !isNewer(decision, known)
      const requested = secret === null ? null : this.#readable.requested(room, secret)
      if (decision.on) return isKnown && this.keeps(room) ? null : this.#keep(room, decision, requested, null)
      if (known === null || isKnown) return null
      if (this.keeps(room)) this.#options.log('forgotten', { why: 'it was stopped on another server' })
      return this.#stop(room, decision)
    })
  }

  /** Hands the open readable lists over to their connected tabs, and closes the storage. */
  async close(): Promise<void> {
    clearInterval(this.#sweepTimer)
    for (const unwatch of this.#unwatchMarkers.values()) unwatch()
    await Promise.all(this.#kinds.map((kind) => kind.closeAll()))
    await this.#requests.settled()
    this.#markerArchive?.close()
    await this.#storage.close()
  }

  #keepsEncrypted(room: string): boolean {
    return this.#kept.get(room)?.kind === this.#encrypted
  }

  #placesOf(list: KeptList): Places {
    return list.isRoom === true ? this.#roomPlaces : this.#listPlaces
  }

  #keptIn(places: Places): readonly string[] {
    return [...this.#kept].filter(([, list]) => this.#placesOf(list) === places).map(([room]) => room)
  }

  /** Several servers cannot share a log or check each other's tokens. With Redis, only existing logs are served. */
  #offersEncryption(room: string): boolean {
    return this.#options.redis === null || this.#keepsEncrypted(room) || this.#encrypted.isDamaged(room)
  }

  async #requestBySecret(request: KeepRequest, room: string, address: string | null): Outcome {
    const { secret, replaces } = request
    if (!isSecretOf(room, secret)) return 'malformed'
    // The old list goes first, because the new one may need its place.
    if (replaces !== undefined && replaces !== secret && isSecret(replaces)) {
      await this.#stopReplaced(keysOf(replaces).room, address)
    }
    return this.#requests.run(room, async () => {
      if (this.#keepsEncrypted(room)) return 'not-stored'
      return this.#decide(room, request, this.#readable.requested(room, secret), address)
    })
  }

  async #requestByToken(request: DecisionRequest, room: string, address: string | null): Outcome {
    const replaces = request.type === 'keep' ? request.replaces : undefined
    if (replaces !== undefined && replaces.room !== room) {
      await this.#requestByToken({ type: 'stop', token: replaces.token, isFinal: true }, replaces.room, address)
    }
    return this.#requests.run(room, async () => {
      const kept = this.#kept.get(room)
      if (kept === undefined && !this.#offersEncryption(room)) return 'no-keeper'
      if (kept !== undefined && !matchesHash(request.token, kept.tokenHash)) return 'malformed'
      if (request.type === 'keep') {
        const isReplaced = this.#options.markers?.get(request.markerId) !== undefined
        if (isReplaced || kept?.kind === this.#readable || kept?.isRoom === true) return 'not-stored'
        return this.#decide(room, { on: true }, this.#encrypted.requested(room, request), address)
      }
      // Without a list, the token cannot be checked. Such a Stop clears damaged records, but must not ban the list.
      const isFinal = kept !== undefined && request.isFinal === true
      const stop = { on: false, ...(request.repeats !== undefined && { repeats: request.repeats }) }
      return this.#decide(room, isFinal ? STOP_FOR_GOOD : stop, null, address)
    })
  }

  /**
   * No user has pressed anything, so this Keep overrules no decision, and is not stored as one. A room whose record is
   * gone, for whatever reason, can therefore be kept again.
   */
  async #keepRoom(
    request: DecisionRequest & { type: 'keep' },
    room: string,
    address: string | null,
    access: RoomAccess,
  ): Outcome {
    const { redis, markers } = this.#options
    const kept = this.#kept.get(room)
    if (kept?.isRoom === true) return matchesHash(request.token, kept.tokenHash) ? null : 'malformed'
    const isDecided = this.#decisions.get(room) !== null || markers?.get(request.markerId) !== undefined
    if (access === 'refused' || redis !== null || isDecided) return 'no-keeper'
    // A readable list whose records are damaged may have no decision.
    if (!this.#isNew && (await this.#readable.hasRecords(room).catch(() => true))) return 'not-stored'
    const requested = this.#encrypted.requested(room, request)
    return this.#keep(room, { on: true, at: Date.now() }, requested, access === 'unlimited' ? null : address)
  }

  /** Deletes a list whose link was replaced, for good. Resolves once its place is free. */
  #stopReplaced(room: string, address: string | null = null): Outcome {
    return this.#requests.run(room, () => this.#decide(room, STOP_FOR_GOOD, null, address))
  }

  /** An encrypted list's marker id is a tab's claim, so it ends only the Keep that made that claim. */
  #stopMarked(room: string, list: KeptList): Outcome {
    return this.#requests.run(room, async () =>
      list.kind === this.#readable || this.#kept.get(room) === list
        ? this.#decide(room, STOP_FOR_GOOD, null, null)
        : null,
    )
  }

  async #load(): Promise<void> {
    await this.#decisions.load()
    const readable = await this.#readable.load()
    const lists = new Map(readable.map((list) => [list.room, list]))
    for (const list of await this.#encrypted.load()) {
      if (!lists.has(list.room)) lists.set(list.room, list)
      else {
        this.#options.log('forgotten', { why: 'an older version has kept this encrypted list readable since' })
        await this.#tryChange('not-forgotten', null, () => this.#encrypted.delete(list.room))
        this.#needsPurge = true
      }
    }
    for (const list of [...lists.values()].toSorted((a, b) => a.keptAt - b.keptAt)) await this.#resume(list)
    await this.#markerArchive?.load()
    this.#markerArchive?.open()
  }

  /** Keeps a list from the folder, unless it was stopped. */
  async #resume(list: LoadedList): Promise<void> {
    const { room, keptAt, isRoom = false } = list
    const decision = this.#decisions.get(room)
    if (decision?.remains === 'pending') return
    // A version that knows no encrypted lists leaves their records behind at a Stop.
    const isLeftOver = list.kind === this.#encrypted && decision?.on === false && (isRoom || decision.at >= keptAt)
    if (isLeftOver || decision?.at === FINAL_STOP) return this.#decisions.put(room, decision, 'pending')
    // A server version that stores no decisions started keeping this list, perhaps after a Stop that is still stored.
    if (decision?.on !== true && !isRoom) {
      this.#decisions.assumeKept(room, Math.max(Math.floor(keptAt), (decision?.at ?? 0) + 1))
    }
    this.#add(room, list)
    this.#awaited.set(room, keptAt)
  }

  #add(room: string, list: KeptList): void {
    const { markers } = this.#options
    this.#kept.set(room, list)
    if (markers === undefined) return
    // Only its marker reveals that a list was replaced if it is encrypted, or comes from an older backup.
    const stop = (): void => void this.#stopMarked(room, list)
    this.#unwatchMarkers.set(room, markers.watch(list.markerId, stop))
    if (markers.get(list.markerId) !== undefined) stop()
  }

  #remove(room: string): void {
    this.#kept.delete(room)
    this.#unwatchMarkers.get(room)?.()
    this.#unwatchMarkers.delete(room)
  }

  /** Turns a Keep or Stop request into a decision, applies it, and publishes it to the other servers. */
  async #decide(
    room: string,
    request: Omit<KeepRequest, 'secret'>,
    requested: RequestedList | null,
    address: string | null,
  ): Outcome {
    const known = newest((await this.#others?.newest(room)) ?? null, this.#decisions.get(room))
    const isFinal = request.isFinal === true || known?.at === FINAL_STOP
    if (isFinal && request.on) return 'not-stored'
    // Anyone who knows a room id can keep it encrypted under an invented token, so that must not lead to a ban.
    const decision =
      isFinal && !this.#keepsEncrypted(room) ? { on: false, at: FINAL_STOP } : decideOn(request, known, Date.now())
    if (decision === null) return null
    const secret = (requested?.list ?? this.#kept.get(room))?.secret ?? null
    const publish = (): void => this.#others?.decided(room, decision, secret)
    if (decision.on) {
      const refusal = await this.#keep(room, decision, requested, address)
      if (refusal === null) publish()
      return refusal
    }
    if (known?.on !== true && this.#decisions.get(room) === null && !(await this.#hasStoredData(room))) {
      if (this.#others === null) return null
      // Store the Stop anyway: another server may keep the list while Redis is unreachable.
      if (address !== null && !(await this.#unknownStops.take(address))) return 'too-fast'
    }
    if (isFinal && this.keeps(room)) this.#options.log('forgotten', { why: 'its link was replaced' })
    else if (request.repeats !== undefined && this.keeps(room)) {
      this.#options.log('forgotten', { why: 'a browser has repeated an earlier Stop' })
    }
    return this.#stop(room, decision, publish, isFinal)
  }

  async #keep(room: string, decision: KeepDecision, requested: RequestedList | null, address: string | null): Outcome {
    const unerased = await this.#finishStop(room)
    if (unerased !== null) return unerased
    if (this.keeps(room)) return this.#tryChange('not-kept', room, () => this.#decisions.put(room, decision))
    // Other servers keep the list again, so the Stop stored here is obsolete.
    if (requested === null) return this.#tryChange('not-kept', room, () => this.#decisions.remove(room))
    const { list } = requested
    const refusal = await this.#reserve(room, list, address)
    if (refusal !== null) return refusal
    const failure = await this.#tryChange('not-kept', room, async () => {
      try {
        // The list may have been kept the other way until its record was damaged.
        for (const kind of this.#kinds) {
          if (kind !== list.kind && (await kind.hasRecords(room))) await this.#erase(room, [kind])
        }
        if (list.isRoom !== true) await this.#decisions.put(room, decision)
        await requested.save(decision)
      } catch (error) {
        this.#remove(room)
        throw error
      }
    })
    if (failure !== null) return failure
    this.#markerArchive?.open()
    this.#awaited.set(room, Date.now())
    if (await list.kind.open(room, address)) return null
    return (await this.#forgetIfAwaited(room, 'it could not be opened')) ? 'not-stored' : null
  }

  /**
   * Reserves a slot for a list. If none is free, evicts the oldest list whose data never arrived, because any client
   * can invent such lists.
   */
  async #reserve(room: string, list: KeptList, address: string | null): Outcome {
    const places = this.#placesOf(list)
    const { max, bytesMax, rate, quota } = places
    // Only a room from this computer has no address.
    const isFull = (): boolean => (list.isRoom !== true || address !== null) && this.#keptIn(places).length >= max
    this.#isNew = false
    if ((await quota.storedBytes()) >= bytesMax || !quota.hasSlot(address)) return 'too-many-lists'
    const unused = isFull() ? await this.#oldestUnused(places) : undefined
    if (unused === null) return 'too-many-lists'
    if (address !== null && !(await rate.take(address))) return 'too-many-new-lists'
    if (unused !== undefined) {
      await this.#requests.run(unused, () => this.#forgetIfAwaited(unused, 'another list needed its place'))
    }
    if (isFull()) return 'too-many-lists'
    this.#add(room, list)
    return null
  }

  async #oldestUnused(places: Places): Promise<string | null> {
    for (const room of this.#awaited.keys()) {
      const list = this.#kept.get(room)
      if (list === undefined || this.#placesOf(list) !== places) continue
      if (!list.kind.isReceiving(room) && !(await this.#hasArrived(room))) return room
    }
    return null
  }

  /** Stops keeping a list. `stored` is called once the decision is durable. If storing fails, the list is unchanged. */
  async #stop(room: string, decision: KeepDecision, stored = (): void => {}, isReplaced = false): Outcome {
    const failure = await this.#tryChange('not-forgotten', room, async () => {
      const remains = (await this.#hasStoredData(room)) ? 'pending' : (this.#decisions.get(room)?.remains ?? 'none')
      await this.#decisions.put(room, decision, remains, this.#kept.get(room)?.kind === this.#readable)
      this.#isNew = false
      this.#remove(room)
      this.#awaited.delete(room)
      stored()
    })
    if (failure !== null) return failure
    return this.#finishStop(room, isReplaced)
  }

  /** Hands the list over to its tabs and erases it, if its Stop is stored and the deletion is still pending. */
  async #finishStop(room: string, isReplaced = false): Outcome {
    const stop = this.#decisions.get(room)
    if (stop?.remains !== 'pending') return null
    // The status of a damaged encrypted list changes once more when its records are gone.
    return this.#tryChange('not-forgotten', this.#encrypted.isDamaged(room) ? room : null, async () => {
      const timeout = isReplaced || stop.at === FINAL_STOP ? HAND_OVER_WITHIN : STOP_WITHIN
      for (const kind of this.#kinds) await kind.close(room, timeout)
      await this.#erase(room, this.#kinds)
      await this.#decisions.put(room, stop, 'erased')
    })
  }

  /** Removes a closed list from the folder's files. */
  async #erase(room: string, kinds: readonly ListKind[]): Promise<void> {
    // A node that was being created when the list closed is registered late, so repeat until no record is left.
    do {
      for (const kind of kinds) await kind.delete(room)
      await this.#storage.purge()
    } while (await hasRecords(room, kinds))
  }

  /**
   * Whether any data of the list may be stored. Also true if its record is damaged and its secret therefore unknown.
   */
  async #hasStoredData(room: string): Promise<boolean> {
    const decision = this.#decisions.get(room)
    if (this.#encrypted.isDamaged(room)) return true
    if (decision !== null) return decision.on || decision.remains === 'pending'
    return !this.#isNew && hasRecords(room, this.#kinds).catch(() => true)
  }

  /**
   * Finishes failed or interrupted Stops and replacements, forgets lists whose data never arrived, and expires rooms.
   * Never rejects.
   */
  async #sweep(): Promise<void> {
    for (const [room, list] of this.#kept) {
      const hasMarker = this.#options.markers?.get(list.markerId) !== undefined
      if (hasMarker || (list.isRoom !== true && (await this.#readable.isReplaced(room)))) {
        await this.#stopMarked(room, list)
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
    await this.#tryChange('not-forgotten', null, () => this.#expireRooms())
    await this.#dropSurplusStops()
    if (!this.#needsPurge) return
    this.#needsPurge = false
    if ((await this.#tryChange('not-forgotten', null, () => this.#storage.purge())) !== null) this.#needsPurge = true
  }

  async #expireRooms(): Promise<void> {
    const period = this.#options.limits.roomsExpireAfter
    const rooms = this.#keptIn(this.#roomPlaces)
    if (rooms.length === 0 || period === Infinity) return
    this.#encrypted.saveUseOfHeld()
    const cutoff = await expiryCutoff(this.#storage, period)
    for (const room of rooms) {
      await this.#requests.run(room, async () => {
        if (!this.keeps(room) || !this.#encrypted.isUnusedSince(room, cutoff)) return
        this.#remove(room)
        await this.#encrypted.close(room, 0)
        await this.#forget(room, this.#encrypted, 'the room has expired')
      })
    }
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
   * Forgets a list whose data has not arrived. This is not a Stop, because other servers may have the list.
   */
  async #forgetIfAwaited(room: string, why: string): Promise<boolean> {
    const list = this.#kept.get(room)
    if (list === undefined || (await this.#hasArrived(room))) return false
    this.#remove(room)
    await list.kind.close(room, 0)
    await this.#storage.settled()
    if (await this.#hasArrived(room, list)) {
      // The data arrived while the list was being closed.
      this.#add(room, list)
      void list.kind.open(room, null)
      this.#notify(room)
      return false
    }
    await this.#forget(room, list.kind, why)
    return true
  }

  /** Deletes a closed list without a Stop. */
  async #forget(room: string, kind: ListKind, why: string): Promise<void> {
    this.#awaited.delete(room)
    this.#options.log('forgotten', { why })
    await this.#tryChange('not-forgotten', room, async () => {
      await kind.delete(room)
      this.#needsPurge = true
      await this.#decisions.remove(room)
    })
  }

  async #hasArrived(room: string, list = this.#kept.get(room)): Promise<boolean> {
    if (this.#awaited.has(room) && (await list?.kind.hasData(room)) === true) this.#awaited.delete(room)
    return !this.#awaited.has(room)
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
      if (room !== null) this.#notify(room)
    }
  }

  #notify(room: string): void {
    for (const listener of this.#watchers.get(room) ?? []) listener(this.statusOf(room))
  }
}

const hasRecords = async (room: string, kinds: readonly ListKind[]): Promise<boolean> =>
  (await Promise.all(kinds.map((kind) => kind.hasRecords(room)))).includes(true)

const isSecretOf = (room: string, secret: string): secret is EditSecret =>
  isSecret(secret) && keysOf(secret).room === room
