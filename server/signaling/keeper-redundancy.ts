/**
 * Ensures that two of the servers behind one address keep each list, each on its own disk. If one of the two is
 * replaced by an empty server, another takes its place while the list is open. Messages only speed this up: the stored
 * decisions are authoritative, and the servers compare them through Redis (K11).
 */
import { isNewer, type KeepDecision } from '../../shared/keeper/decision.ts'
import { RedisDecisions, type DecisionCommands } from './redis-decisions.ts'
import type { ListKeeper } from './virtual-peers.ts'
import { ServerKey } from './server-key.ts'

export type KeeperMessage =
  /** Redis has a new decision. */
  | { readonly is: 'decided'; readonly room: string }
  /**
   * Asks a server to keep a second copy. `secret` is encrypted for that server, and `key` is the sender's public key.
   */
  | {
      readonly is: 'copy'
      readonly to: string
      readonly room: string
      readonly at: number
      readonly secret: string
      readonly key: string
    }

export interface KeepingServer {
  readonly id: string
  /** The server's public key. */
  readonly key: string
}

interface RedundancyOptions {
  readonly redis: DecisionCommands
  readonly keeper: ListKeeper
  /** The number of keepers in the room, across all servers. */
  readonly keepersIn: (room: string) => number
  /** The other servers that keep lists. */
  readonly keeping: () => readonly KeepingServer[]
  readonly send: (message: KeeperMessage) => void
}

/** All decisions are compared with Redis once in this many ticks. Those of open lists are compared on every tick. */
const COMPARE_ALL_EVERY = 20
/** The maximum number of rooms per Redis request. */
const BATCH = 500

export class KeeperRedundancy {
  readonly #options: RedundancyOptions
  readonly #decisions: RedisDecisions
  readonly #key = new ServerKey()
  /**
   * Rooms that had only one keeper at the last tick. A second keeper that has just opened the list gets one tick to
   * join.
   */
  #singleKeeperRooms: ReadonlySet<string> = new Set()
  /** Rooms with a decision of this server that Redis does not have yet. */
  readonly #unsentRooms = new Set<string>()
  #ticksUntilAll = 0

  constructor(options: RedundancyOptions) {
    this.#options = options
    this.#decisions = new RedisDecisions(options.redis)
    options.keeper.shareDecisions({
      newest: async (room) => (await this.#exchange([room]).catch(() => []))[0] ?? null,
      decided: (room, decision) => void this.#publish(room, decision),
    })
  }

  get publicKey(): string {
    return this.#key.publicKey
  }

  /**
   * Compares decisions with Redis, and asks another server to keep open lists that have only one keeper. Call it every
   * few seconds.
   */
  tick(): void {
    const { keeper, keepersIn } = this.#options
    if ((this.#ticksUntilAll -= 1) <= 0) void this.compareAll()
    else {
      void this.#compare([
        ...new Set([...this.#unsentRooms, ...[...keeper.lists.keys()].filter((room) => keepersIn(room) > 0)]),
      ])
    }
    const singleKeeperRooms = [...keeper.lists.keys()].filter((room) => keepersIn(room) === 1)
    for (const room of singleKeeperRooms) if (this.#singleKeeperRooms.has(room)) this.#askAnother(room)
    this.#singleKeeperRooms = new Set(singleKeeperRooms)
  }

  /** Compares all decisions with Redis. Call it after each reconnect, because Redis may have lost data. */
  async compareAll(): Promise<void> {
    this.#ticksUntilAll = COMPARE_ALL_EVERY
    if (!(await this.#compare([...this.#options.keeper.decisions.keys()]))) this.#ticksUntilAll = 0
  }

  /** Handles a message that is addressed to this server or to all. */
  async handle(message: KeeperMessage): Promise<void> {
    const { keeper } = this.#options
    const { room } = message
    if (message.is === 'decided') {
      if (keeper.decisions.has(room)) await this.#compare([room])
      return
    }
    const secret = this.#key.decrypt(message.secret, message.key)
    if (secret !== null) await this.#takeCopy(room, secret, message.at)
  }

  async #takeCopy(room: string, secret: string, at: number): Promise<void> {
    const offer = { on: true, at }
    const winners = await this.#exchange([room]).catch(() => null)
    // Redis did not answer. The other server will ask again.
    if (winners === null) return
    const [winner = null] = winners
    const decision = winner === null || isNewer(offer, winner) ? offer : winner
    await this.#options.keeper.adopt(room, decision, secret)
  }

  async #publish(room: string, { on }: KeepDecision): Promise<void> {
    this.#unsentRooms.add(room)
    await this.#compare([room])
    if (on && this.#options.keepersIn(room) < 2) this.#askAnother(room)
  }

  /**
   * Syncs decisions with Redis: uploads those that are newer here, and adopts those that are newer there. Returns false
   * if it must be retried.
   */
  async #compare(rooms: readonly string[]): Promise<boolean> {
    const { keeper, send } = this.#options
    for (let first = 0; first < rooms.length; first += BATCH) {
      const batch = rooms.slice(first, first + BATCH)
      const winners = await this.#exchange(batch).catch(() => null)
      if (winners === null) return false
      for (const [k, room] of batch.entries()) {
        const [winner = null, local = null] = [winners[k], keeper.decisions.get(room)]
        if (winner !== null && local !== null && isNewer(winner, local)) void keeper.adopt(room, winner, null)
        if ((local === null || !isNewer(local, winner)) && this.#unsentRooms.delete(room)) send({ is: 'decided', room })
      }
    }
    return true
  }

  #exchange(rooms: readonly string[]): Promise<readonly (KeepDecision | null)[]> {
    return this.#decisions.exchange(rooms, (room) => this.#options.keeper.decisions.get(room) ?? null)
  }

  /** Asks another server to keep the list. Picks one at random, because any given server may be out of space. */
  #askAnother(room: string): void {
    const { keeper, keeping, send } = this.#options
    const servers = keeping()
    const [to, secret, decision] = [
      servers[Math.floor(Math.random() * servers.length)],
      keeper.lists.get(room),
      keeper.decisions.get(room),
    ]
    if (to === undefined || secret === undefined || decision?.on !== true) return
    const encrypted = this.#key.encrypt(secret, to.key)
    if (encrypted !== null) {
      send({ is: 'copy', to: to.id, room, at: decision.at, secret: encrypted, key: this.publicKey })
    }
  }
}
