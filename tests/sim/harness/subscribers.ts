/** Users who switch push notifications on and off, subscriptions that expire, and senders who find that out (C38). */
import { PUSH_LEVEL } from '../../../shared/limits.ts'
import { AddressSync } from '../../../shared/list-client/address-sync.ts'
import { ListClient } from '../../../shared/list-client/list-client.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'

/** Lower seeds run without subscribers, because tests pin them to the faults that they once found. The seeds of a database begin anew at a million. */
export const FIRST_SUBSCRIBER_SEED = 100_001
const hasSubscribers = (seed: number): boolean => seed % 1_000_000 >= FIRST_SUBSCRIBER_SEED && seed % 5 !== 0

export const STAYS_WITH_LINK = 'no push address reaches another link'
export const IS_RECONCILED = 'the list has the address of every subscribed browser, and of no other that is open'

const TICK_MS = 500
const RECONCILED_WITHIN_MS = 30_000

export class Subscribers {
  readonly #simulation: Simulation
  readonly #pages: () => readonly SimPage[]
  readonly #roomOf: (page: SimPage) => string
  readonly #syncs = new WeakMap<SimPage, AddressSync>()
  /** The address of each browser, by room and machine id. */
  readonly #subscriptions = new Map<string, string>()
  readonly #ended = new Set<string>()
  #presses = 0
  #isQuiet = false

  /** Starts the workload if the seed has one. */
  constructor(simulation: Simulation, pages: () => readonly SimPage[], roomOf = (page: SimPage) => page.options.room) {
    this.#simulation = simulation
    this.#pages = pages
    this.#roomOf = roomOf
    if (!hasSubscribers(simulation.options.seed)) return
    const prng = simulation.prng('subscribers')
    const startsAt = prng.between(0, 20_000)
    const tick = (): void => {
      const open = this.#open
      if (!this.#isQuiet && simulation.now >= startsAt && open.length > 0 && prng.chance(0.3)) {
        this.#act(prng.pick(open), prng.below(10))
      }
      for (const page of open) this.#update(page)
      simulation.after(TICK_MS, tick)
    }
    simulation.after(TICK_MS, tick)
  }

  /** Call before the run waits for all members to agree. Pages still reconcile their addresses. */
  stop(): void {
    this.#isQuiet = true
  }

  /** Call once all pages have a leader. */
  async check(): Promise<void> {
    const simulation = this.#simulation
    if (this.#presses === 0) return
    const wrong = (): readonly string[] =>
      this.#open.flatMap((page) => {
        const { link, replica, host } = page.client as ListClient
        const listed = replica.addresses.find(([machine]) => machine === host.options.machine)?.[1]
        const own = this.#subscriptions.get(this.#keyOf(page))
        const mayLack = link.isReplaced || host.main === null
        return listed === own || mayLack ? [] : `${page.name} has ${own}, and its list ${listed}`
      })
    await simulation.run(simulation.now + RECONCILED_WITHIN_MS, () => wrong().length === 0)
    for (const problem of wrong()) simulation.fail(IS_RECONCILED, problem)
  }

  get #open(): readonly SimPage[] {
    return this.#pages().filter(({ client, isFrozen, isAlive }) => client instanceof ListClient && isAlive && !isFrozen)
  }

  #keyOf(page: SimPage): string {
    return `${this.#roomOf(page)} ${page.client!.host.options.machine}`
  }

  #act(page: SimPage, kind: number): void {
    if (page.options.replication.levels.max < PUSH_LEVEL) return
    const key = this.#keyOf(page)
    if (kind >= 7) {
      const { addresses } = (page.client as ListClient).replica
      for (const [, address] of addresses) if (this.#ended.has(address)) this.#syncs.get(page)?.remove(address)
      return this.#simulation.answered()
    }
    const current = this.#subscriptions.get(key)
    if (current !== undefined) this.#ended.add(current)
    if (kind >= 5 || page.home.isGuest === true) this.#subscriptions.delete(key)
    else this.#subscriptions.set(key, `${key} ${++this.#presses}`)
    this.#simulation.trace(page.name, `has the subscription ${this.#subscriptions.get(key)}`)
  }

  #update(page: SimPage): void {
    const [simulation, client] = [this.#simulation, page.client as ListClient]
    if (page.options.replication.levels.max < PUSH_LEVEL) return
    const { addresses } = client.replica
    for (const [, address] of addresses) {
      if (!address.startsWith(`${this.#roomOf(page)} `)) simulation.fail(STAYS_WITH_LINK, `${page.name} has ${address}`)
    }
    if (!this.#syncs.has(page)) this.#syncs.set(page, new AddressSync(client, () => simulation.randomId()))
    page.deliver(() => this.#syncs.get(page)!.update(this.#subscriptions.get(this.#keyOf(page)) ?? null))
    simulation.answered()
  }
}
