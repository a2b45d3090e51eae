/**
 * The users who write a list's texts and names. Guards their edits as the page does, and checks that every text is one
 * that somebody wrote, and that every refused one is offered (`OfferChecker`).
 */
import { NAME } from '../../../client/view.ts'
import type { PendingCommand } from '../../../shared/host/proposals.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import type { ListClientEvents } from '../../../shared/list-client/list-client.ts'
import { commandId, forLevel } from '../../../shared/list/commands.ts'
import type { Command, CommandResult, ItemId } from '../../../shared/list/commands.ts'
import { guarded } from '../../../shared/list/guards.ts'
import type { List } from '../../../shared/list/list.ts'
import { FIRST_NAME } from '../../../shared/sim/client-history.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { OfferChecker, optimisticListOf } from './offer-checker.ts'

export const IS_WRITTEN = 'every text is one that somebody wrote'
export const IS_OFFERED = 'every refused text is offered to its author'

/** A longer text is replaced instead of extended. */
const EXTENDED_MAX = 40

export class Authors {
  /** How many texts were refused because another came first, and had to be offered. */
  offers = 0
  readonly #simulation: Simulation
  /** In a third of the seeds, every second edit is unguarded, as from a page of 1.2.0 or a script. */
  readonly #isMixed: boolean
  #edits = 0
  #extensions = 0
  readonly #firstTexts = new Map<ItemId, string>()
  /** The texts that users wrote for each value that was edited. Null once a merging edit was submitted. */
  readonly #written = new Map<ItemId, Set<string> | null>()
  readonly #checkers = new WeakMap<SimPage, OfferChecker>()
  /** The results that pages got while they were loading. */
  readonly #early = new WeakMap<SimPage, (readonly [PendingCommand, CommandResult])[]>()
  /** The pages that got a result since their last check. */
  readonly #unchecked = new WeakSet<SimPage>()
  readonly #checkedIndex = new WeakMap<SimPage, number>()

  constructor(simulation: Simulation, firstName = FIRST_NAME) {
    this.#firstTexts.set(NAME, firstName)
    this.#simulation = simulation
    this.#isMixed = simulation.options.seed % 3 === 0
  }

  /**
   * Makes an edit add its text before or after the one that its user saw, so that two concurrent edits could be merged.
   * Not in mixed seeds, where the other checkers could not tell which edits a merged text has.
   */
  extended(command: Command): Command {
    if (this.#isMixed || command.type !== 'edit' || command.back !== undefined) return command
    const { was, text } = command
    if (was === undefined || was.length > EXTENDED_MAX) return command
    return { ...command, text: this.#extensions++ % 2 === 0 ? `${was} ${text}` : `${text} ${was}` }
  }

  /** Returns the form in which the page must submit `command` as its next one. The page must have loaded. */
  prepare(page: SimPage, command: Command): Command {
    const client = page.client!
    const id = commandId(client.proposals.session, client.proposals.nextSeq)
    this.#checkerOf(page)?.given(id, command)
    if (command.type === 'add') this.#firstTexts.set(id, command.text)
    if ((command.type !== 'edit' && command.type !== 'rename') || command.back !== undefined) return command
    const seen = optimisticListOf(client).list
    const isUnguarded = this.#isMixed && this.#edits++ % 2 === 0
    // Simulated users may rename a list that has not arrived yet. Their undo then restores the empty name.
    if (command.type === 'rename' && seen.namedBy === null) this.#write(NAME, '', seen)
    if (command.type === 'rename') this.#write(NAME, command.name, seen)
    else if (isUnguarded && command.was !== undefined) this.#written.set(command.id, null)
    else this.#write(command.id, command.text, seen)
    return isUnguarded ? command : forLevel(client.replica.level, guarded(command, seen))
  }

  /** The listeners that a page's client needs, besides `handleApplied`. */
  eventsOf(page: SimPage): Required<Pick<ListClientEvents, 'handleResult' | 'handleClusterSwitch'>> {
    return {
      handleResult: (command, result) => this.handleResult(page, command, result),
      handleClusterSwitch: (index) => this.#checkerOf(page)?.versions.offers.handleClusterSwitch(index),
    }
  }

  handleResult(page: SimPage, pending: PendingCommand, result: CommandResult): void {
    const checker = this.#checkerOf(page)
    if (checker === null) return void this.#early.set(page, [...(this.#early.get(page) ?? []), [pending, result]])
    const command = page.client!.replica.readOwn(pending.bytes)
    if (command === null) return
    if (checker.handleResult(commandId(pending.session, pending.seq), command, result)) this.offers++
    this.#unchecked.add(page)
  }

  handleApplied(page: SimPage, applied: AppliedCommand): void {
    this.#checkerOf(page)?.handleApplied(applied)
  }

  /** Call whenever a page has changed. */
  check(page: SimPage): void {
    const checker = this.#written.size === 0 ? null : this.#checkerOf(page)
    if (checker === null) return
    const { agreed, lastApplied } = page.client!.replica
    if (!this.#unchecked.delete(page) && this.#checkedIndex.get(page) === lastApplied) return
    this.#checkedIndex.set(page, lastApplied)
    for (const [value, texts] of this.#written) {
      const text = textIn(agreed, value)
      if (text !== undefined && texts?.has(text) === false) {
        this.#simulation.fail(IS_WRITTEN, `${page.name} has "${text}", and users wrote ${JSON.stringify([...texts])}`)
      }
    }
    const problem = checker.problem()
    if (problem !== null) this.#simulation.fail(IS_OFFERED, `${page.name} ${problem}`)
  }

  /** Before its first edit, a value has the text with which it was created. */
  #write(value: ItemId, text: string, seen: List): void {
    if (!this.#written.has(value)) this.#written.set(value, new Set())
    const texts = this.#written.get(value)
    const first = texts?.size === 0 ? (this.#firstTexts.get(value) ?? textIn(seen, value)) : undefined
    if (first !== undefined) texts?.add(first)
    texts?.add(text)
  }

  #checkerOf(page: SimPage): OfferChecker | null {
    if (page.client === null) return null
    const known = this.#checkers.get(page)
    if (known !== undefined) return known
    const checker = new OfferChecker(page.client)
    this.#checkers.set(page, checker)
    for (const early of this.#early.get(page) ?? []) this.handleResult(page, ...early)
    return checker
  }
}

/** Undefined if the list lacks the value. */
function textIn(list: List, value: ItemId): string | undefined {
  if (value !== NAME) return list.order.find(value)?.item.text
  return list.namedBy === null ? undefined : list.name
}
