/**
 * A list that people ask to keep is kept by two of the servers behind one address, each on its own disk. If one of the two is replaced by
 * an empty server, another one takes its place while the list is open. Messages only make this quick: what counts are the stored decisions,
 * which the servers compare through Redis (K11).
 */
import { isNewer, type KeepDecision } from '../../shared/keeper/decision.ts'
import { readKeepRequest, type KeepRequest } from '../../shared/signaling.ts'
import { RedisDecisions, type DecisionCommands } from './redis-decisions.ts'
import type { ListKeeper } from './virtual-peers.ts'
import { ServerKey } from './server-key.ts'

export type KeeperMessage =
  /** Redis has a new decision. */
  | { readonly is: 'decided'; readonly room: string }
  /** Asks a server to keep the list, too. `secret` is encrypted for it, and `key` is the sender's. */
  | { readonly is: 'copy'; readonly to: string; readonly room: string; readonly at: number; readonly secret: string; readonly key: string }
  /** Both of them from and to servers that do not number their decisions. `to`: null for all. */
  | { readonly is: 'keep'; readonly to: string | null; readonly request: KeepRequest; readonly room: string }

export interface KeepingServer {
  readonly id: string
  /** Its public key. Undefined for a server that does not number its decisions. */
  readonly key: string | undefined
}

interface Others {
  readonly redis: DecisionCommands
  readonly keeper: ListKeeper
  /** How many keepers sit in this room, on all servers. */
  readonly keepersIn: (room: string) => number
  /** The other servers that keep lists. */
  readonly keeping: () => readonly KeepingServer[]
  readonly send: (message: KeeperMessage) => void
}

/** How often all decisions are compared, in calls of `look`. Those of open lists are compared at each. */
const COMPARE_ALL_EVERY = 20
/** Rooms in one request to Redis. */
const BATCH = 500

export class KeeperRedundancy {
  readonly #others: Others
  readonly #decisions: RedisDecisions
  readonly #key = new ServerKey()
  /** Rooms in which no other keeper sat at the last look. One that has just been opened gets time to come. */
  #single: ReadonlySet<string> = new Set()
  /** Rooms with a decision of this server that Redis does not have yet. */
  readonly #unsent = new Set<string>()
  #looksUntilAll = 0

  constructor(others: Others) {
    this.#others = others
    this.#decisions = new RedisDecisions(others.redis)
    others.keeper.shareDecisions({
      newest: async (room) => (await this.#exchange([room]).catch(() => []))[0] ?? null,
      decided: (room, decision, secret) => void this.#publish(room, decision, secret),
    })
  }

  get publicKey(): string {
    return this.#key.publicKey
  }

  /** Compares decisions, and looks for open lists that no other server keeps. Call it every few seconds. */
  look(): void {
    const { keeper, keepersIn } = this.#others
    if ((this.#looksUntilAll -= 1) <= 0) void this.compareAll()
    else void this.#compare([...new Set([...this.#unsent, ...[...keeper.lists.keys()].filter((room) => keepersIn(room) > 0)])])
    const single = [...keeper.lists.keys()].filter((room) => keepersIn(room) === 1)
    for (const room of single) if (this.#single.has(room)) this.#askAnother(room)
    this.#single = new Set(single)
  }

  /** Call it whenever Redis has been away, because it may have lost something. */
  async compareAll(): Promise<void> {
    this.#looksUntilAll = COMPARE_ALL_EVERY
    if (!(await this.#compare([...this.#others.keeper.decisions.keys()]))) this.#looksUntilAll = 0
  }

  /** A message of the server `from`, for this one or for all. */
  async handle(message: KeeperMessage, from: string): Promise<void> {
    const { keeper } = this.#others
    const { room } = message
    if (message.is === 'decided') return void (keeper.decisions.has(room) && (await this.#compare([room])))
    if (message.is === 'copy') {
      const secret = this.#key.decrypt(message.secret, message.key)
      return void (secret !== null && (await this.#takeCopy(room, secret, message.at)))
    }
    const request = readKeepRequest(message.request)
    if (request === null) return
    if (!request.on) return void (keeper.keeps(room) && (await keeper.keep(request, room, null)))
    // The older server may have missed a Stop. Of a press there, Redis knows already.
    if ((await this.#takeCopy(room, request.secret, 0)) === 'stopped') this.#sendToOlder(from, room, { ...request, on: false })
  }

  async #takeCopy(room: string, secret: string, at: number): Promise<'stopped' | undefined> {
    const offered = { on: true, at }
    const answers = await this.#exchange([room]).catch(() => null)
    // The other server asks again.
    if (answers === null) return undefined
    const [known = null] = answers
    const decision = known === null || isNewer(offered, known) ? offered : known
    await this.#others.keeper.adopt(room, decision, secret)
    return decision.on ? undefined : 'stopped'
  }

  async #publish(room: string, { on }: KeepDecision, secret: string | null): Promise<void> {
    this.#unsent.add(room)
    await this.#compare([room])
    if (on) return this.#others.keepersIn(room) < 2 ? this.#askAnother(room) : undefined
    for (const { id, key } of this.#others.keeping()) if (key === undefined && secret !== null) this.#sendToOlder(id, room, { secret, on })
  }

  /** Gives Redis the decisions that are newer here, and follows those that are newer there. False if that has to be tried again. */
  async #compare(rooms: readonly string[]): Promise<boolean> {
    const { keeper, send } = this.#others
    for (let first = 0; first < rooms.length; first += BATCH) {
      const batch = rooms.slice(first, first + BATCH)
      const winners = await this.#exchange(batch).catch(() => null)
      if (winners === null) return false
      for (const [k, room] of batch.entries()) {
        const [winner = null, own = null] = [winners[k], keeper.decisions.get(room)]
        if (winner !== null && own !== null && isNewer(winner, own)) void keeper.adopt(room, winner, null)
        if ((own === null || !isNewer(own, winner)) && this.#unsent.delete(room)) send({ is: 'decided', room })
      }
    }
    return true
  }

  #exchange(rooms: readonly string[]): Promise<readonly (KeepDecision | null)[]> {
    return this.#decisions.exchange(rooms, (room) => this.#others.keeper.decisions.get(room) ?? null)
  }

  /** Any of them, because one may have no space for it. */
  #askAnother(room: string): void {
    const { keeper, keeping, send } = this.#others
    const servers = keeping()
    const [to, secret, decision] = [servers[Math.floor(Math.random() * servers.length)], keeper.lists.get(room), keeper.decisions.get(room)]
    if (to === undefined || secret === undefined || decision?.on !== true) return
    if (to.key === undefined) return this.#sendToOlder(to.id, room, { secret, on: true })
    const encrypted = this.#key.encrypt(secret, to.key)
    if (encrypted !== null) send({ is: 'copy', to: to.id, room, at: decision.at, secret: encrypted, key: this.publicKey })
  }

  #sendToOlder(to: string, room: string, request: KeepRequest): void {
    this.#others.send({ is: 'keep', to, room, request })
  }
}
