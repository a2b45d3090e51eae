/**
 * Runs a member for each kept list while tabs are in its room, and closes it after they have left (K10) or when it
 * exceeds a limit (K21).
 */
import type { OpenSignaling } from '../../../shared/mesh/types.ts'
import { systemClock } from '../../../shared/adapters/clock.ts'
import { hasCopy } from '../../../shared/recovery/cluster-choice.ts'
import type { Clock, Millis } from '../../../shared/host/ports.ts'
import type { JoinRequest } from '../../../shared/signaling.ts'
import type { EditSecret } from '../../../shared/wire/share-link.ts'
import { reasonOf, type Logger } from '../../log.ts'
import type { TakeSeat } from '../../signaling/virtual-peers.ts'
import { Backoff, type Delays } from '../backoff.ts'
import { BufferGuard } from './buffer-guard.ts'
import { MeteredDisk } from './metered-disk.ts'
import type { ListQuota } from './list-quota.ts'
import { listToShed, memoryOf, type LimitRefusal, type ListUsage, type OpenListLimits } from '../open-list-limits.ts'
import { portsOn } from '../../../shared/keeper/ports.ts'
import { KeyedQueue } from '../../../shared/keeper/keyed-queue.ts'
import { localSignaling } from './local-signaling.ts'
import { serveList, type ServedList } from '../../../shared/keeper/list-member.ts'
import { HAND_OVER_WITHIN, type ReasonToClose } from '../../../shared/keeper/server-member.ts'
import type { KeeperStorage } from '../leveldb/storage.ts'

interface OpenListsOptions {
  readonly storage: KeeperStorage
  readonly limits: OpenListLimits
  readonly quota: ListQuota
  /** Undefined if the list is not kept. */
  readonly secretOf: (room: string) => EditSecret | undefined
  /** Called when an open list learns that its link was replaced. */
  readonly onReplaced?: (room: string) => void
  readonly takeSeat: TakeSeat
  readonly log: Logger
  readonly count: (event: string) => void
}

interface OpenList {
  readonly room: string
  readonly address: string | null
  readonly openedAt: Millis
  /** Resolves to null if the list could not be loaded. */
  readonly loaded: Promise<ServedList | null>
  /** Null until the list is loaded. */
  member: ServedList | null
  bytes: number
  /**
   * Total bytes of signals received since the list was opened: an upper bound on the memory held by incomplete
   * messages.
   */
  received: number
  /** Set while no tab is in the room. */
  cancelIdleClose: (() => void) | null
}

/** How long a list stays open after the last tab has left, to cover a reload or a brief app switch on a phone. */
const CLOSE_AFTER: Millis = 60_000
const RETRY: Delays = { first: 2_000, max: 60_000 }
/** Oversized lists are retried less often, because each attempt reads the whole list. */
const RETRY_LARGE: Delays = { first: 30_000, max: 600_000 }
/** A list that was open for this long has recovered from its earlier failures. */
const STABLE_AFTER: Millis = 600_000

export const CLOSE_REASON_TEXTS: Readonly<Record<ReasonToClose, string>> = {
  full: 'the disk is full',
  lost: 'the disk does not answer',
  copied: 'a tab has something newer from this server',
  stopped: 'the stored list is damaged',
}

export class OpenLists {
  readonly #options: OpenListsOptions
  readonly #clock: Clock & { close(): void }
  readonly #openPorts: ReturnType<typeof portsOn>
  readonly #open = new Map<string, OpenList>()
  /** Pending closes, by room id. A list is reopened only after its close has finished. */
  readonly #closing = new Map<string, Promise<void>>()
  /** Lists are loaded one at a time, because the size of each is known only once it has been read. */
  readonly #loading = new KeyedQueue()
  readonly #backoff: Backoff
  readonly #buffers: BufferGuard
  /** Lists that were closed for their size. A joining tab does not reopen them before their next retry. */
  readonly #oversized = new Map<string, LimitRefusal>()
  #isClosed = false

  constructor(options: OpenListsOptions, clock: Clock & { close(): void } = systemClock()) {
    this.#options = options
    this.#clock = clock
    this.#openPorts = portsOn(options.storage, clock)
    this.#backoff = new Backoff(clock)
    this.#buffers = new BufferGuard(options.limits.bufferBytes)
  }

  get size(): number {
    return this.#open.size
  }

  /** Opens the room's list, if it is kept, when a tab from `address` joins the room. */
  entered(room: string, address: string | null = null): void {
    const list = this.#open.get(room)
    if (list !== undefined) cancelIdleClose(list)
    if (this.#keeps(room)) void this.open(room, address)
  }

  /**
   * True while the list is still loading, or while a peer that has its share link is connected to this server's member.
   */
  isReceiving(room: string): boolean {
    const list = this.#open.get(room)
    return list !== undefined && (list.member === null || list.member.client.host.routes.peers.length > 0)
  }

  /** Hands every list over to its tabs. Nothing is opened afterwards. */
  async closeAll(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#open.keys(), ...this.#closing.keys()].map((room) => this.close(room, HAND_OVER_WITHIN)))
    this.#clock.close()
  }

  /** Resolves to null if the list cannot be opened now. Opening is then retried with backoff. */
  open(room: string, address: string | null = null): Promise<ServedList | null> {
    const known = this.#open.get(room)?.loaded
    if (known !== undefined || this.#isClosed) return known ?? Promise.resolve(null)
    const ending = this.#closing.get(room)
    if (ending !== undefined) return ending.then(() => (this.#keeps(room) ? this.open(room, address) : null))
    const refusal = this.#oversized.get(room) ?? this.#takeSlot(room, address)
    if (refusal !== null) {
      this.#options.count(`refused:${refusal}`)
      this.#retryLater(room, address, RETRY)
      return Promise.resolve(null)
    }
    const loaded = this.#loading.run('lists', () => this.#load(list))
    const list: OpenList = {
      room,
      address,
      openedAt: this.#clock.now(),
      loaded,
      member: null,
      bytes: 0,
      received: 0,
      cancelIdleClose: null,
    }
    this.#open.set(room, list)
    return loaded
  }

  /**
   * Closes a list without scheduling a retry. Waits up to `timeout` for the connected tabs to take over; 0 skips the
   * hand-over.
   */
  close(room: string, timeout: Millis): Promise<void> {
    this.#backoff.reset(room)
    this.#oversized.delete(room)
    return this.#end(room, timeout)
  }

  async #load(list: OpenList): Promise<ServedList | null> {
    const { quota, secretOf, onReplaced, log } = this.#options
    const secret = secretOf(list.room)
    if (secret === undefined || !this.#isOpen(list)) return null
    const opening = this.#openPorts()
    const measure = (): void =>
      this.#resize(list, disk.bytes + memoryOf(list.member?.client.replica.unfinishedParts ?? []))
    const disk: MeteredDisk = new MeteredDisk(opening.ports.disk, measure)
    const signalingFor = (request: JoinRequest): OpenSignaling =>
      localSignaling(this.#meteredJoin(list), request, this.#clock, () => this.#closeWhenIdle(list))
    const onFailure = (reason: ReasonToClose): void => void this.#handleFailure(list, reason)
    const beforeLoad = (): void => {
      measure()
      if (!this.#isOpen(list)) throw new Error('the list was closed')
    }
    try {
      await quota.checkSpace()
      const metered = { ...opening, ports: { ...opening.ports, disk } }
      list.member = await serveList(metered, secret, {
        signalingFor,
        hasUnlimitedSignals: true,
        onFailure,
        beforeLoad,
        onReplaced: () => onReplaced?.(list.room),
      })
      measure()
      return this.#isOpen(list) ? list.member : null
    } catch (error) {
      opening.release()
      if (!this.#isOpen(list)) return null
      log('not-opened', { why: reasonOf(error) })
      void this.#suspend(list, 0, RETRY)
      return null
    }
  }

  #meteredJoin(list: OpenList): TakeSeat {
    return (request, listener) =>
      this.#options.takeSeat(request, {
        ...listener,
        signal: (signal) => {
          list.received += signal.bytes.byteLength
          listener.signal(signal)
          this.#free(this.#buffers.excess(this.#clock.now()))
        },
      })
  }

  /** Evicts lists until their estimated memory use adds up to `bytes`. */
  #free(bytes: number): void {
    const weigh = (list: OpenList): number => list.bytes + list.received
    for (let left = bytes; left > 0 && this.size > 0;) {
      const list = this.#open.get(listToShed(this.#usage(weigh)))!
      left -= weigh(list)
      this.#evict(list, 'open-lists-too-large')
    }
  }

  #takeSlot(room: string, address: string | null): LimitRefusal | null {
    const { quota } = this.#options
    if (quota.growth.leftFor(address) === 0) return 'daily-growth'
    // A list has its slot exactly while it is in `#open`.
    const hasSlot = quota.takeSlot(room, address, {
      usage: () => this.#usageOf(this.#open.get(room)!),
      evict: () => this.#evict(this.#open.get(room)!, 'too-many-open-lists'),
    })
    return hasSlot ? null : 'too-many-open-lists'
  }

  #resize(list: OpenList, bytes: number): void {
    if (!this.#isOpen(list)) return
    const { limits, quota } = this.#options
    // What a list has while it loads was stored earlier.
    if (list.member !== null) quota.growth.add(list.address, bytes - list.bytes)
    list.bytes = bytes
    if (bytes > quota.listBytes()) this.#evict(list, 'list-too-large')
    else if (quota.growth.leftFor(list.address) === 0) this.#evict(list, 'daily-growth')
    while ([...this.#open.values()].reduce((sum, one) => sum + one.bytes, 0) > limits.openBytes) {
      this.#evict(this.#open.get(listToShed(this.#usage()))!, 'open-lists-too-large')
    }
  }

  /**
   * Closes a list that is over a limit; its stored data stays. An oversized list is not handed over, because it would
   * grow meanwhile.
   */
  #evict(list: OpenList, refusal: LimitRefusal): void {
    if (list.cancelIdleClose !== null && refusal !== 'list-too-large') return void this.close(list.room, 0)
    this.#options.count(`refused:${refusal}`)
    this.#options.log('over-limit', { why: refusal })
    if (refusal === 'too-many-open-lists') return void this.#suspend(list, HAND_OVER_WITHIN, RETRY)
    // A tab from another address may open it at once.
    if (refusal === 'daily-growth') return void this.#suspend(list, 0, RETRY_LARGE)
    this.#oversized.set(list.room, refusal)
    void this.#suspend(list, refusal === 'list-too-large' ? 0 : HAND_OVER_WITHIN, RETRY_LARGE)
  }

  /**
   * Closes a list whose member has failed. The tabs can continue without this node: two tabs automatically, a single
   * tab once its user forces a new cluster.
   */
  async #handleFailure(list: OpenList, reason: ReasonToClose): Promise<void> {
    if (!this.#isOpen(list)) return
    const { room, address } = list
    this.#options.log(reason === 'copied' ? 'restored' : 'not-stored', { why: CLOSE_REASON_TEXTS[reason] })
    if (reason !== 'copied') return this.#suspend(list, 0, RETRY)
    await this.#end(room, 0)
    if (this.#keeps(room)) (await this.open(room, address))?.forceWhenPossible()
  }

  /** Closes the list and schedules a retry. */
  #suspend({ room, address, openedAt }: OpenList, timeout: Millis, delays: Delays): Promise<void> {
    if (this.#clock.now() - openedAt >= STABLE_AFTER) this.#backoff.reset(room)
    this.#retryLater(room, address, delays)
    return this.#end(room, timeout)
  }

  #retryLater(room: string, address: string | null, delays: Delays): void {
    this.#backoff.failed(room, delays, () => {
      this.#oversized.delete(room)
      if (this.#keeps(room)) void this.open(room, address)
      else this.#backoff.reset(room)
    })
  }

  #closeWhenIdle(list: OpenList): void {
    cancelIdleClose(list)
    if (this.#isOpen(list)) {
      list.cancelIdleClose = this.#clock.wake(this.#clock.now() + CLOSE_AFTER, () => void this.close(list.room, 0))
    }
  }

  async #end(room: string, timeout: Millis): Promise<void> {
    const list = this.#open.get(room)
    if (list === undefined) return this.#closing.get(room)
    this.#open.delete(room)
    this.#options.quota.releaseSlot(room)
    cancelIdleClose(list)
    const ended = list.loaded
      .then(async () => {
        await list.member?.close(timeout)
      })
      .finally(() => this.#closing.delete(room))
    this.#closing.set(room, ended)
    return ended
  }

  #usage(weigh = (list: OpenList): number => list.bytes): readonly ListUsage[] {
    return [...this.#open.values()].map((list) => ({ ...this.#usageOf(list), bytes: weigh(list) }))
  }

  #usageOf(list: OpenList): ListUsage {
    return {
      room: list.room,
      address: list.address,
      bytes: list.bytes,
      isIdle: list.cancelIdleClose !== null,
      isEmpty: list.member !== null && !hasCopy(list.member.client.host) && !this.isReceiving(list.room),
    }
  }

  /** False once this instance has been closed, even if the same list was reopened since. */
  #isOpen(list: OpenList): boolean {
    return this.#open.get(list.room) === list
  }

  #keeps(room: string): boolean {
    return this.#options.secretOf(room) !== undefined
  }
}

function cancelIdleClose(list: OpenList): void {
  list.cancelIdleClose?.()
  list.cancelIdleClose = null
}
