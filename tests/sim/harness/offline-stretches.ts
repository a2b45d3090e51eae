/**
 * A phone without a signal goes in and out of a pocket, while no other device edits. Each stretch is one page, which
 * edits and then freezes, reloads or crashes.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { TIMES } from '../../../shared/limits.ts'
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { pendingCommands } from '../../../shared/list-client/pending-commands.ts'
import { storedList } from '../../../shared/list-client/stored-list.ts'
import { forLevel, type Command } from '../../../shared/list/commands.ts'
import type { Item } from '../../../shared/list/list.ts'
import { overlay } from '../../../shared/list/optimistic.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { ArrayChecker } from '../checkers/array-checker.ts'
import { Violated } from './violated.ts'

const SHOWS_ARRAY = 'a single author sees the list that their edits give'
const AGREES_ARRAY = 'the agreed list of a single author is the one that their edits give'

/** Longer than the longest probe timeout (K41), and than a merge. */
const WITHIN: Millis = 120_000
/** By then a page has stored what it shows as agreed. */
const SAVED_AFTER: Millis = TIMES.commitHintPause + 500

export type Ending = 'suspend' | 'leave' | 'crash'

/** What differs between the simulations. */
export interface Phone {
  readonly simulation: Simulation
  readonly machine: SimMachine
  /** Loads the list in the phone's only tab. */
  open(): void
  setOnline(isOnline: boolean): void
  submit(page: SimPage, command: Command): void
  /** The default calls the page's method of that name. */
  end?(page: SimPage, how: Ending): void
  /** Begins a visit by the front page, in the phone's only tab. */
  visit?(): void
}

export class OfflineStretches {
  readonly #phone: Phone
  readonly #prng: Prng
  #array = new ArrayChecker([])
  /** What the open page had applied when it opened. */
  #appliedAtOpen = 0

  constructor(phone: Phone) {
    this.#phone = phone
    this.#prng = phone.simulation.prng('offline stretches')
  }

  /** `mayGoOn`: the user may press "Go on without it". */
  async run(mayGoOn = false): Promise<void> {
    await this.begin()
    await this.repeat(mayGoOn)
    this.#phone.setOnline(true)
    await this.expectAgreed()
  }

  /** Several stretches, in which the signal may return for a moment. Resolves to true if a cluster was forced. */
  async repeat(mayGoOn: boolean): Promise<boolean> {
    const prng = this.#prng
    const count = prng.pick([3, 4, 6])
    const goesOnAt = mayGoOn ? prng.below(2 * count) : count
    for (let k = 0; k < count; k++) {
      await this.edit(prng.pick([1, 1, 2, 3]))
      if (k === goesOnAt) await this.#goOn()
      else if (prng.chance(0.1)) await this.#flicker()
      await this.reopen()
    }
    await this.edit(prng.below(2))
    return goesOnAt < count
  }

  /** The phone gets the list, and loses its signal. */
  async begin(): Promise<void> {
    this.#phone.open()
    await this.expect('a phone gets the list', () => this.#isCurrent)
    await this.wait(SAVED_AFTER)
    this.#array = new ArrayChecker(this.#shown)
    this.#appliedAtOpen = this.#client.replica.lastApplied
    this.#phone.simulation.trace(this.#page.name, 'loses its signal')
    this.#phone.setOnline(false)
  }

  async edit(count: number): Promise<void> {
    for (let k = 0; k < count; k++) {
      const command = this.#array.edit(this.#shown, this.#prng)
      this.#phone.submit(this.#page, forLevel(this.#client.replica.level, command))
      await this.wait(this.#prng.pick([1, 30, 200]))
      this.#check(SHOWS_ARRAY, 'the page', this.#shown)
    }
  }

  /** Adds an item at the end, even if the page does not show the earlier edits yet. */
  append(): void {
    this.#phone.submit(this.#page, this.#array.append())
  }

  /** Ends the page, and opens the next one. The page and the front page must still show every edit. */
  async reopen(): Promise<void> {
    await this.close()
    if (this.#phone.visit !== undefined && this.#prng.chance(0.3)) {
      this.#phone.visit()
      await this.wait(this.#prng.between(0, 500))
      await this.#end('leave')
    }
    await this.open()
    this.#check(SHOWS_ARRAY, 'the next page', this.#shown)
    const { options } = this.#page
    let stored: readonly Item[] | undefined
    void storedList(options, options.room).then((list) => (stored = list?.items ?? []))
    await this.expect('the front page reads the list', () => stored !== undefined)
    this.#check(SHOWS_ARRAY, 'the front page', stored!)
  }

  async open(): Promise<void> {
    this.#phone.open()
    await this.expect('the list opens', () => (this.#phone.machine.pages[0]?.client?.replica.lastApplied ?? 0) > 0)
    this.#appliedAtOpen = this.#client.replica.lastApplied
  }

  async close(): Promise<void> {
    const how = this.#prng.pick(['suspend', 'suspend', 'leave', 'crash'] as const)
    // A page that dies may lose its last writes, and the array would not know which.
    if (this.#client.replica.lastApplied !== this.#appliedAtOpen) await this.wait(SAVED_AFTER)
    if (how !== 'suspend') await this.expect('edits are stored', () => this.#isStored)
    await this.#end(how)
  }

  async expectAgreed(): Promise<void> {
    await this.expect('waiting edits are agreed', () => this.#isCurrent)
    this.checkAgreed(this.#page)
  }

  /** For edits that reach the page's list only through a merge, of which the page gives no sign beforehand. */
  async expectMerged(): Promise<void> {
    await this.wait(WITHIN, () => this.#isCurrent && this.#array.differenceFrom(this.#shown) === null)
    await this.wait(SAVED_AFTER)
    await this.expectAgreed()
  }

  checkAgreed({ name, client }: SimPage): void {
    this.#check(AGREES_ARRAY, name, client!.replica.agreed.view().items)
  }

  /** Resolves to `isDone()`. */
  async wait(duration: Millis, isDone: () => boolean = () => false): Promise<boolean> {
    const { simulation } = this.#phone
    simulation.after(0, () => simulation.answered())
    await simulation.run(simulation.now)
    await simulation.run(simulation.now + duration, isDone)
    this.#throwIfViolated()
    return isDone()
  }

  async expect(invariant: string, isDone: () => boolean): Promise<void> {
    if (await this.wait(WITHIN, isDone)) return
    this.#phone.simulation.fail(invariant, JSON.stringify(this.#page.client?.status))
    this.#throwIfViolated()
  }

  /** Presses "Go on without it", once the page offers that. */
  async #goOn(): Promise<void> {
    const client = this.#client
    if (!(client instanceof ListClient) || !(await this.wait(20_000, () => client.canForceNewCluster))) return
    this.#phone.simulation.trace(this.#page.name, 'goes on without the others')
    void client.forceNewCluster()
    await this.expect('a forced cluster agrees on the waiting edits', () => this.#isCurrent)
    this.#check(SHOWS_ARRAY, 'the page', this.#shown)
  }

  /** The signal returns for too short a time to agree on everything. */
  async #flicker(): Promise<void> {
    const count = this.#client.proposals.count
    this.#phone.setOnline(true)
    await this.wait(5_000, () => this.#client.proposals.count < count)
    this.#phone.setOnline(false)
    await this.wait(SAVED_AFTER)
  }

  async #end(how: Ending): Promise<void> {
    const page = this.#page
    if (this.#phone.end === undefined) page[how]()
    else this.#phone.end(page, how)
    await this.wait(this.#prng.pick(how === 'crash' ? [100, 1_000] : [0, 20, 1_000]))
    page.thaw()
  }

  get #page(): SimPage {
    return this.#phone.machine.pages[0]!
  }

  get #client(): NonNullable<SimPage['client']> {
    return this.#page.client!
  }

  get #shown(): readonly Item[] {
    const { replica } = this.#client
    return overlay(replica.level, replica.agreed, pendingCommands(this.#client)).items
  }

  get #isStored(): boolean {
    const stored = [...this.#page.storage.sessions]
    return this.#client.proposals
      .pending()
      .every(({ session, seq }) => stored.some(([name, { commands }]) => name.endsWith(session) && commands.has(seq)))
  }

  get #isCurrent(): boolean {
    const client = this.#phone.machine.pages[0]?.client ?? null
    if (client === null || (client instanceof ListClient && !client.isReconciled)) return false
    const { replica, proposals, host, status } = client
    return (
      proposals.count === 0 &&
      status.leader !== null &&
      replica.lastApplied > 0 &&
      replica.lastApplied === host.main?.log.lastIndex
    )
  }

  #check(invariant: string, who: string, items: readonly Item[]): void {
    const difference = this.#array.differenceFrom(items)
    if (difference !== null) this.#phone.simulation.fail(invariant, `${who} has ${difference}`)
    this.#throwIfViolated()
  }

  #throwIfViolated(): void {
    const { violation } = this.#phone.simulation
    if (violation !== null) throw new Violated(`${violation.invariant}: ${violation.detail}`)
  }
}
