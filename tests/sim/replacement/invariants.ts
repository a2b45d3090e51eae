/**
 * What the simulation of replaced links checks. It judges by what the users did and were shown, and by the lists'
 * contents.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import type { ConsentRequest } from '../../../shared/list-client/held-copies.ts'
import type { ListReplica } from '../../../shared/list-client/list-replica.ts'
import { sessionOf, type Command, type ItemId } from '../../../shared/list/commands.ts'
import { textOf } from '../../../shared/list/conflicts.ts'
import type { HistoryEvent } from '../../../shared/list/history.ts'
import { changedBy, type Slot } from '../../../shared/list/order.ts'
import { allSlots } from '../../../shared/list/sections.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { clientOf, personOn, textsOf, type LinkBrowsers } from './browsers.ts'

export const IS_NOTIFIED = 'a page with an old link that reaches the server learns of the replacement'
export const NEEDS_CONSENT = 'an edit of the excluded person enters a new list only if a user accepted it'
export const NOTHING_LOST = 'every edit reaches the newest list once'

/** The machine whose user has only the first link. */
export const EXCLUDED = 3
const NOTIFIED_WITHIN_MS: Millis = 1_500

/** An item keeps the first word of its text. */
export const keyOf = (text: string): string => text.split(' ')[0]!

export interface Change {
  readonly machine: SimMachine
  readonly key: string
  readonly command: Extract<Command, { type: 'edit' | 'check' | 'delete' }>
  readonly session: string
  readonly seq: number
  isAgreed: boolean
}

/** A change after which nobody touches the item, so it must take effect, and a conflict is not enough. */
interface LastChange extends Pick<Change, 'machine' | 'key'> {
  readonly command: Change['command'] | Extract<Command, { type: 'restore' }>
}

export class LinkInvariants {
  /** By the item's key. */
  readonly authors = new Map<string, SimMachine>()
  readonly changes: Change[] = []
  readonly lastChanges: LastChange[] = []
  /** The items that anybody has tried to delete. */
  readonly deletedItems = new Set<ItemId>()
  readonly answers = { accepted: 0, declined: 0 }
  readonly #browsers: LinkBrowsers
  /** The excluded person's edits that a successor started with, or that a user was shown and accepted. */
  readonly #allowed = new Set<string>()
  /** The other users' deletions that have removed an item from a successor. */
  readonly #deletions = new Set<Change>()
  readonly #acceptedItems: (readonly [key: string, by: SimMachine])[] = []
  /** `<machine> <key>` of the items that a user left out. */
  readonly #declined = new Set<string>()
  /** Since when the server has been able to tell each page, and through which page with a newer link. */
  #unnotified = new Map<SimPage, { readonly since: Millis; readonly witness: SimPage }>()

  constructor(browsers: LinkBrowsers) {
    this.#browsers = browsers
    browsers.handleSuccessor = (state) => editsOfExcluded(state).forEach((edit) => this.#allowed.add(edit))
  }

  /** Call when the user gives an answer. Call the result once the page has stored it. */
  answer(machine: SimMachine, { changes }: ConsentRequest, isAccepted: boolean): () => void {
    this.answers[isAccepted ? 'accepted' : 'declined']++
    const events = changes.flatMap((change) => change.events.map((event) => ({ ...event, key: keyOf(change.text) })))
    for (const { key, did, by } of events) {
      if (!isAccepted) this.#declined.add(`${machine.index} ${key}`)
      else if (by === personOn(EXCLUDED)) this.#allowed.add(`${did} ${key}`)
    }
    // Another tab of the browser may have declined first.
    const added = events.filter(({ key, did }) => did === 'added' && !this.#declined.has(`${machine.index} ${key}`))
    return () => this.#acceptedItems.push(...added.map(({ key }) => [key, machine] as const))
  }

  serverRestarted(): void {
    this.#unnotified.clear()
  }

  /** Call often. `online`: the pages that reach the server. */
  check(online: readonly SimPage[]): void {
    const { simulation, pages } = this.#browsers
    const successors = pages.flatMap(({ seat, name }) => {
      const list = clientOf(seat)?.currentReplica
      return list?.link.predecessors === undefined ? [] : { name, list }
    })
    for (const { list } of successors) this.#recordDeletions(list)
    for (const { name, list } of successors) {
      const intruder = editsOfExcluded(list).find((edit) => !this.#isAllowed(edit, list))
      if (intruder !== undefined) simulation.fail(NEEDS_CONSENT, `${name} has "${intruder}"`)
    }
    const before = this.#unnotified
    this.#unnotified = new Map()
    for (const page of online.filter(({ seat }) => clientOf(seat)?.link.isReplaced === false)) {
      const witness = online.find((other) => this.#hasSuccessorOf(other, page))
      if (witness === undefined) continue
      const known = before.get(page)
      const since = known?.witness === witness ? known.since : simulation.now
      this.#unnotified.set(page, { since, witness })
      if (simulation.now - since > NOTIFIED_WITHIN_MS) {
        simulation.fail(IS_NOTIFIED, `${page.name} is not told by ${witness.name}`)
      }
    }
  }

  /**
   * Null if the machine's tabs show a list that can be edited, equal on all machines, with what its user did and
   * accepted.
   */
  problemOf(machine: SimMachine): string | null {
    const browsers = this.#browsers
    const lists: ListReplica[] = []
    for (const tab of machine.tabs) {
      const client = clientOf(tab)
      if (client === null) return `${tab.name} is closed`
      const { link, phase, replica, status } = client
      if (link.state.is !== 'current') return `${tab.name} is ${link.state.is}, ${phase.at}, led by ${status.leader}`
      if (client.proposals.count > 0) return `${tab.name} has pending commands`
      if (client.heldCopies.request !== null) return `${tab.name} still asks`
      if (new Set(textsOf(tab).map(keyOf)).size < textsOf(tab).length) return `${tab.name} has an item twice`
      const peers = browsers.pages.filter(({ seat }) => browsers.secretOf(seat) === browsers.secretOf(tab))
      const other = peers.find(
        ({ seat }) => JSON.stringify(clientOf(seat)?.replica.agreed.view()) !== JSON.stringify(replica.agreed.view()),
      )
      if (other !== undefined) return `${tab.name} differs from ${other.name}`
      lists.push(replica)
    }
    const own = [...browsers.durable].filter((key) => this.authors.get(key) === machine)
    const accepted = this.#acceptedItems.flatMap(([key, by]) => (by === machine ? key : []))
    const missing = [...own, ...accepted].filter((key) => !lists.some((list) => this.#hasItem(list, key)))
    if (missing.length > 0) return `it lacks ${missing.join()}`
    const lost =
      this.lastChanges.find((one) => one.machine === machine && !lists.some((list) => this.#showsChange(list, one))) ??
      this.changes.find(
        (one) => one.machine === machine && one.isAgreed && !lists.some((list) => this.#hasChange(list, one)),
      )
    return lost === undefined ? null : `it lacks ${JSON.stringify(lost.command)}`
  }

  /** Once a list has applied another user's deletion of an item, a merge may attribute it to the excluded person. */
  #isAllowed(edit: string, list: ListReplica): boolean {
    return (
      this.#allowed.has(edit) ||
      [...this.#deletions].some(({ key, session, seq }) => edit === `deleted ${key}` && list.lastSeq(session) >= seq)
    )
  }

  /** A session table alone would also count a deletion that was merged before its item, and so had no effect (G25c). */
  #recordDeletions({ agreed }: ListReplica): void {
    for (const change of this.changes) {
      const { machine, command, seq } = change
      if (command.type !== 'delete' || machine.index === EXCLUDED) continue
      // A command that follows its item gets a new session, and keeps its number.
      const isTheChange = ({ did, by }: HistoryEvent): boolean =>
        did === 'deleted' && by.includes(personOn(machine.index)) && sessionOf(by)?.[1] === seq
      if (agreed.past?.of(command.id).some(isTheChange) === true) this.#deletions.add(change)
    }
  }

  #hasSuccessorOf({ seat }: SimPage, old: SimPage): boolean {
    const browsers = this.#browsers
    const [secret, earlier] = [browsers.secretOf(seat), browsers.secretOf(old.seat)]
    return (
      secret !== earlier &&
      browsers.descends(secret, earlier) &&
      clientOf(seat)?.currentReplica.link.predecessors !== undefined
    )
  }

  #hasItem({ agreed, conflicts }: ListReplica, key: string): boolean {
    const slot = allSlots(agreed.order).find(({ item }) => keyOf(item.text) === key)
    if (slot === undefined) return conflicts.open.some((conflict) => keyOf(textOf(conflict)) === key)
    return !slot.deleted || this.deletedItems.has(slot.item.id)
  }

  /** A user who declines gives up the changes that depend on the declined ones. */
  #showsChange({ agreed }: ListReplica, { machine, key, command }: LastChange): boolean {
    if (this.#declined.has(`${machine.index} ${key}`)) return true
    const slot = agreed.order.find(command.id)
    if (slot === null || slot.deleted) return command.type === 'delete'
    if (command.type === 'edit') return slot.item.text === command.text
    return command.type === 'check' ? slot.item.done === command.done : command.type === 'restore'
  }

  /** A change may also end as a conflict, be overwritten, or stay out together with its item. */
  #hasChange({ agreed, conflicts }: ListReplica, { machine, key, command }: Change): boolean {
    const slot = agreed.order.find(command.id)
    if (slot === null || slot.deleted) return true
    if (this.authors.get(key) !== machine && this.#declined.has(`${machine.index} ${key}`)) return true
    if (conflicts.open.some(({ use }) => use.some((one) => 'id' in one && one.id === command.id))) return true
    return command.type === 'check' ? slot.item.done : command.type === 'edit' && slot.item.text !== key
  }
}

/** The visible effects of the excluded person's commands, such as `deleted item-7`. */
function editsOfExcluded({ agreed }: ListReplica): readonly string[] {
  const isTheirs = (id: string | null): boolean => id?.includes(personOn(EXCLUDED)) === true
  const editsOf = (slot: Slot): readonly (string | false)[] => {
    const { id, text, done } = slot.item
    if (slot.deleted) return [!isTheirs(id) && isTheirs(slot.setBy.presence) && 'deleted']
    return [
      isTheirs(id) && 'added',
      text.endsWith(personOn(EXCLUDED)) && 'edited',
      done && isTheirs(changedBy(slot, 'done')) && 'finished',
    ]
  }
  const ofItems = allSlots(agreed.order).flatMap((slot) =>
    editsOf(slot).flatMap((did) => (did ? `${did} ${keyOf(slot.item.text)}` : [])),
  )
  return isTheirs(agreed.namedBy) ? [...ofItems, `renamed ${agreed.name}`] : ofItems
}
