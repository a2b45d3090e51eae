/**
 * Keeps lists for people who never have them open at the same time (K10). It knows the link of each, and opens a list while tabs are in
 * its room. A list that nobody has open costs its link in memory.
 */
import type { Introduce } from '../../client/mesh/types.ts'
import { systemClock } from '../../library/clock.ts'
import type { Millis } from '../../shared/host/ports.ts'
import type { NodeRecord } from '../../shared/life/ports.ts'
import type { JoinRequest, KeepRequest, SignalingRefusal } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { isSecret, type EditSecret } from '../../shared/wire/link.ts'
import { AddressRate } from '../limits.ts'
import type { TakeSeat } from '../residents.ts'
import { reasonOf, type Logger } from '../log.ts'
import { KeeperDisk } from './disk.ts'
import { portsOn } from './ports.ts'
import { Queues } from './queues.ts'
import { KeeperRegistry } from './registry.ts'
import { seatedBy } from './seat.ts'
import { serveList, type ServedList } from './served-list.ts'
import { HAND_OVER_WITHIN, type ReasonToClose } from './server-member.ts'
import { KeeperStorage } from './storage.ts'

export interface KeeperLimits {
  /** The most lists. */
  readonly lists: number
  /** New ones an hour from one address. */
  readonly newAnHour: number
  /** With so many bytes in its folder, it takes no new ones. Those that it has may still grow. */
  readonly bytes: number
}

export const KEEPER_LIMITS: KeeperLimits = { lists: 1_000, newAnHour: 10, bytes: 1024 ** 3 }

interface KeeperOptions {
  /** Created when the first list is kept. */
  readonly folder: string
  /** What people call it: the name of the server. */
  readonly name: string
  readonly limits: KeeperLimits
  /** A connection to Redis, on which several servers count new lists together. Null: only this one. */
  readonly redis: object | null
  readonly takeSeat: TakeSeat
  readonly log: Logger
}

const HOUR = 3_600
/** How long it waits for a tab that can go on before it forgets a list. Without a voter, somebody would have to decide that they go on. */
const FORGET_WITHIN: Millis = 15_000
/** How long a list stays open after the last tab has left: a reload, or a phone that looks something up. */
const CLOSE_AFTER: Millis = 60_000
/** When a list that could not be stored is opened again. Somebody may have made room. */
const AGAIN_AFTER: Millis = 60_000
/** A list that nobody has brought by then is forgotten. */
const BROUGHT_WITHIN: Millis = 24 * HOUR * 1_000

export const TROUBLES: Readonly<Record<ReasonToClose, string>> = {
  full: 'the disk is full',
  lost: 'the disk does not answer',
  copied: 'a tab has something newer from this server',
  stopped: 'the stored list is damaged',
}

export class Keeper {
  readonly #options: KeeperOptions
  readonly #storage: KeeperStorage
  readonly #registry: KeeperRegistry
  readonly #clock = systemClock()
  readonly #openPorts: ReturnType<typeof portsOn>
  readonly #secrets = new Map<string, EditSecret>()
  readonly #served = new Map<string, Promise<ServedList | null>>()
  /** The lists that are being closed. Each opens again only after that. */
  readonly #ending = new Map<string, Promise<void>>()
  /** When the lists close in whose rooms nobody is left. */
  readonly #closing = new Map<string, () => void>()
  /** Requests to keep or forget a list, by its room. */
  readonly #requests = new Queues()
  readonly #newLists: AddressRate
  #isClosed = false

  private constructor(options: KeeperOptions) {
    this.#options = options
    this.#storage = new KeeperStorage(options.folder)
    this.#registry = new KeeperRegistry(this.#storage)
    const { limits, redis } = options
    this.#newLists = new AddressRate('new-lists', { perSecond: limits.newAnHour / HOUR, burst: limits.newAnHour }, redis)
    this.#openPorts = portsOn(this.#storage, this.#clock)
  }

  /** `isNew`: the folder does not exist yet, and nothing is written. Rejects if another process uses the folder, or it cannot be read. */
  static async open(options: KeeperOptions, isNew: boolean): Promise<Keeper> {
    const keeper = new Keeper(options)
    if (isNew) return keeper
    for (const { room, secret } of await keeper.#registry.lists()) keeper.#secrets.set(room, secret)
    await keeper.#forgetUnbrought()
    return keeper
  }

  /** The secret of each list, by its room. */
  get lists(): ReadonlyMap<string, EditSecret> {
    return this.#secrets
  }

  /** The number of lists. */
  get size(): number {
    return this.#secrets.size
  }

  /** How many of them are open. */
  get open(): number {
    return this.#served.size
  }

  keeps(room: string): boolean {
    return this.#secrets.has(room)
  }

  /** A tab has entered this room. */
  entered(room: string): void {
    this.#closing.get(room)?.()
    this.#closing.delete(room)
    if (this.keeps(room)) void this.#serve(room)
  }

  /** Null if it is done. `room` and `address` are those of the tab that asks; without an address, another server has counted it. */
  keep(request: KeepRequest, room: string, address: string | null): Promise<SignalingRefusal | null> {
    return this.#requests.run(room, () => this.#keep(request, room, address))
  }

  async #keep({ secret, on }: KeepRequest, room: string, address: string | null): Promise<SignalingRefusal | null> {
    if (!isSecret(secret) || keysOf(secret).room !== room) return 'malformed'
    if (on === this.keeps(room)) return null
    if (!on) return this.#forget(room)
    const { limits } = this.#options
    if (this.size >= limits.lists || (await this.#storage.size().catch(() => 0)) >= limits.bytes) return 'too-many-lists'
    if (address !== null && !(await this.#newLists.take(address))) return 'too-many-new-lists'
    this.#secrets.set(room, secret)
    try {
      await this.#registry.setPersonName(this.#options.name)
      await this.#registry.putList({ room, secret, name: '', visitedAt: Date.now(), items: 0, pending: 0, agreedAt: null })
    } catch (error) {
      this.#secrets.delete(room)
      this.#options.log('not-kept', { why: reasonOf(error) })
      return 'not-stored'
    }
    if ((await this.#serve(room)) !== null) return null
    await this.#forget(room)
    return 'not-stored'
  }

  /** Lets the tabs that are there go on by themselves. */
  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#served.keys()].map((room) => this.#close(room, HAND_OVER_WITHIN)))
    await this.#storage.close()
    this.#clock.close()
  }

  #serve(room: string): Promise<ServedList | null> {
    const known = this.#served.get(room)
    if (known !== undefined || this.#isClosed) return known ?? Promise.resolve(null)
    const ending = this.#ending.get(room)
    if (ending !== undefined) return ending.then(() => (this.keeps(room) ? this.#serve(room) : null))
    const opening = this.#openPorts()
    const introduceBy = (request: JoinRequest): Introduce =>
      seatedBy(this.#options.takeSeat, request, this.#clock, () => this.#closeSoon(room))
    const open = async (): Promise<ServedList> => {
      if (!(await this.#storage.hasRoom())) throw new Error('the disk is nearly full')
      return serveList(opening, this.#secrets.get(room)!, introduceBy, true, (trouble) => void this.#giveUp(room, trouble))
    }
    const opened = open().catch((error: unknown) => {
      this.#options.log('not-opened', { why: reasonOf(error) })
      opening.release()
      this.#served.delete(room)
      this.#serveLater(room)
      return null
    })
    this.#served.set(room, opened)
    return opened
  }

  /** Without this node, the tabs can go on: a pair by itself, one tab when its user decides so. */
  async #giveUp(room: string, trouble: ReasonToClose): Promise<void> {
    this.#options.log(trouble === 'copied' ? 'restored' : 'not-stored', { why: TROUBLES[trouble] })
    await this.#close(room, 0)
    if (trouble !== 'copied') return this.#serveLater(room)
    if (this.keeps(room)) (await this.#serve(room))?.goOn()
  }

  #serveLater(room: string): void {
    this.#clock.wake(this.#clock.now() + AGAIN_AFTER, () => this.keeps(room) && void this.#serve(room))
  }

  #closeSoon(room: string): void {
    this.#closing.get(room)?.()
    const close = (): void => {
      this.#closing.delete(room)
      void this.#close(room, 0)
    }
    this.#closing.set(room, this.#clock.wake(this.#clock.now() + CLOSE_AFTER, close))
  }

  async #close(room: string, patience: Millis): Promise<void> {
    const served = this.#served.get(room)
    this.#served.delete(room)
    const ended = served?.then((list) => list?.close(patience)) ?? this.#ending.get(room)
    if (ended === undefined) return
    this.#ending.set(room, ended)
    await ended
    this.#ending.delete(room)
  }

  async #forget(room: string): Promise<SignalingRefusal | null> {
    this.#secrets.delete(room)
    try {
      await this.#close(room, FORGET_WITHIN)
      // The list has just noted where its log ends.
      await this.#storage.settled()
      await this.#remove(room, await this.#registry.nodes(room))
      return null
    } catch (error) {
      this.#options.log('not-forgotten', { why: reasonOf(error) })
      return 'not-stored'
    }
  }

  async #remove(room: string, nodes: readonly NodeRecord[]): Promise<void> {
    const disk = new KeeperDisk(this.#storage)
    for (const { node } of nodes) await disk.remove(node)
    await this.#registry.forgetList(room)
  }

  async #forgetUnbrought(): Promise<void> {
    for (const { room, visitedAt } of await this.#registry.lists()) {
      if (Date.now() - visitedAt < BROUGHT_WITHIN) continue
      const nodes = await this.#registry.nodes(room)
      if (nodes.some(({ lastIndex }) => lastIndex > 0)) continue
      this.#secrets.delete(room)
      await this.#remove(room, nodes)
    }
  }
}
