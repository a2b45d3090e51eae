/** Reconciles a list's push addresses with this browser's subscription, and removes those that have ended (C38). */
import type { Host } from '../host/host.ts'
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import type { AddressCommand } from '../list/push-addresses.ts'
import { ownerFor, sessionName } from '../replica/session-name.ts'
import { packCommand } from '../wire/commands.ts'
import type { ListReplica } from './list-replica.ts'

interface SyncClient {
  readonly host: Host
  readonly replica: ListReplica
  readonly link: { readonly isReplaced: boolean }
}

/**
 * How often one command is agreed or refused for one page in one cluster. Without a bound, seventeen browsers would evict
 * each other for ever, as would two clones of a profile.
 */
const ATTEMPTS_MAX = 3

export class AddressSync {
  readonly #client: SyncClient
  readonly #randomId: () => string
  readonly #gone = new Set<string>()
  readonly #attempts = new Map<string, number>()
  /** The commands have a session of their own that is never stored, so they cannot follow edits to a new link. */
  #session: string | null = null
  #own: string | null = null
  #mayAdd = true

  constructor(client: SyncClient, randomId: () => string) {
    this.#client = client
    this.#randomId = randomId
  }

  /** Call when a push service has said that a subscription has ended. */
  remove(address: string): void {
    this.#gone.add(address)
    this.update(this.#own, { mayAdd: this.#mayAdd })
  }

  /**
   * Call whenever the list may have changed, but not within a node's step. `own` is this browser's address, if any.
   * Without `mayAdd`, it stays in a list that has it, but is not added to one that lacks it.
   */
  update(own: string | null, { mayAdd = true } = {}): void {
    const { host, replica, link } = this.#client
    const { proposals, person, clock } = host.options
    this.#own = own
    this.#mayAdd = mayAdd
    if (link.isReplaced || !hasKnownLeader(host.main)) return this.#withdraw()
    if (this.#session !== null && proposals.pending().some(({ session }) => session === this.#session)) return
    this.#session = null
    const keyOf = ({ type, address }: AddressCommand): string => `${host.cluster} ${type} ${address}`
    const attemptsOf = (command: AddressCommand): number => this.#attempts.get(keyOf(command)) ?? 0
    const commands = this.#missingCommands().filter((command) => attemptsOf(command) < ATTEMPTS_MAX)
    if (commands.length === 0) return
    this.#session = sessionName(replica.time, ownerFor(person.id, this.#randomId()))
    const results = proposals.submitFirst(this.#session, commands.map(packCommand), clock.wall())
    for (const [k, command] of commands.entries()) {
      const key = keyOf(command)
      void results[k]!.then(() => this.#attempts.set(key, (this.#attempts.get(key) ?? 0) + 1))
    }
    host.propose()
  }

  #missingCommands(): readonly AddressCommand[] {
    const { addresses } = this.#client.replica
    const { machine } = this.#client.host.options
    const own = this.#own !== null && !this.#gone.has(this.#own) ? this.#own : null
    const ended = addresses.filter(([owner, address]) => this.#gone.has(address) || (owner === machine && own === null))
    const removals = ended.map(([, address]) => ({ type: 'unsubscribe', address }) as const)
    const isListed = own === null || addresses.some(([, address]) => address === own)
    return isListed || !this.#mayAdd ? removals : [...removals, { type: 'subscribe', machine, address: own }]
  }

  /** A command that cannot be agreed now would count as a pending edit. The next `update` submits it again. */
  #withdraw(): void {
    if (this.#session !== null) this.#client.host.options.proposals.abandon(this.#session)
    this.#session = null
  }
}
