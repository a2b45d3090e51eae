/**
 * Keeps lists for people who never have them open at the same time (K10). It knows the link of each, and opens a list while tabs are in
 * its room. A list that nobody has open costs its link in memory.
 */
import type { Millis } from '../../shared/host/ports.ts'
import type { NodeRecord } from '../../shared/life/ports.ts'
import type { KeepRequest, SignalingRefusal } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { isSecret, type EditSecret } from '../../shared/wire/link.ts'
import { AddressRate } from '../limits.ts'
import type { TakeSeat } from '../residents.ts'
import { reasonOf, type Logger } from '../log.ts'
import type { Problems } from '../problems.ts'
import { KeeperDisk } from './disk.ts'
import { OpenLists } from './open-lists.ts'
import { Queues } from './queues.ts'
import { KeeperRegistry } from './registry.ts'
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
  readonly problems: Problems
}

const HOUR = 3_600
/** How long it waits for a tab that can go on before it forgets a list. Without a voter, somebody would have to decide that they go on. */
const FORGET_WITHIN: Millis = 15_000
/** A list that nobody has brought by then is forgotten. */
const BROUGHT_WITHIN: Millis = 24 * HOUR * 1_000

export class Keeper {
  readonly #options: KeeperOptions
  readonly #storage: KeeperStorage
  readonly #registry: KeeperRegistry
  readonly #secrets = new Map<string, EditSecret>()
  /** Requests to keep or forget a list, by its room. */
  readonly #requests = new Queues()
  readonly #newLists: AddressRate
  readonly #openLists: OpenLists

  private constructor(options: KeeperOptions) {
    this.#options = options
    this.#storage = new KeeperStorage(options.folder, options.problems)
    this.#registry = new KeeperRegistry(this.#storage)
    const { limits, redis } = options
    this.#newLists = new AddressRate('new-lists', { perSecond: limits.newAnHour / HOUR, burst: limits.newAnHour }, redis)
    this.#openLists = new OpenLists({ ...options, storage: this.#storage, secretOf: (room) => this.#secrets.get(room) })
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
    return this.#openLists.size
  }

  keeps(room: string): boolean {
    return this.#secrets.has(room)
  }

  /** A tab has entered this room. */
  entered(room: string): void {
    this.#openLists.entered(room)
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
    if ((await this.#openLists.open(room)) !== null) return null
    await this.#forget(room)
    return 'not-stored'
  }

  /** Lets the tabs that are there go on by themselves. */
  async close(): Promise<void> {
    await this.#openLists.closeAll()
    await this.#storage.close()
  }

  async #forget(room: string): Promise<SignalingRefusal | null> {
    this.#secrets.delete(room)
    try {
      await this.#openLists.close(room, FORGET_WITHIN)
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
