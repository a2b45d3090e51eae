/**
 * Keeps in sight what the user wrote and the list refused (C39): as an offer beside a value that had changed, and
 * otherwise as a row of its own. A pending command that the optimistic list refuses is shown in the same way, but is
 * stored only with its result.
 */
import type { ListReplica } from '../../shared/list-client/list-replica.ts'
import { END } from '../../shared/list/commands.ts'
import type { Command, CommandId, ItemId } from '../../shared/list/commands.ts'
import { hashOf } from '../../shared/list/conditions.ts'
import type { List } from '../../shared/list/list.ts'
import { visibleBefore, type OptimisticList, type RefusedListCommand } from '../../shared/list/optimistic.ts'
import { NAME, type Item, type Person } from '../view.ts'
import { subjectOf, type RefusedItem } from './items.ts'
import { isShownIn, offerOf, Offers, textIn, versionOf, type OfferedVersion, type Version } from './offers.ts'
import { Refusals, visibleRefusal } from './refused-edits.ts'

export interface OwnVersionSources {
  /** The list's room id. With null, nothing is persisted. */
  readonly room: string | null
  readonly replica: () => Pick<ListReplica, 'agreed' | 'lastApplied'>
  /** True for this page's commands that were refused. */
  readonly isUnapplied: (command: CommandId) => boolean
  readonly deletedBy: (item: ItemId) => Person | null
  /** The text of an item that the list has forgotten. Null if unknown. */
  readonly forgottenText: (item: ItemId) => string | null
}

export interface ShownVersions {
  readonly refused: readonly RefusedItem[]
  readonly offers: ReadonlyMap<ItemId, OfferedVersion>
}

/** The new offer for a value. Null ends the earlier one, and `undeleted` ends only that of a delete. */
interface OfferChange {
  readonly item: ItemId
  readonly offer: OfferedVersion | null | 'undeleted'
}

export class OwnVersions {
  readonly offers: Offers
  readonly #refusals: Refusals
  readonly #sources: OwnVersionSources
  /** Pending commands about which the user has decided, so their results offer nothing. */
  readonly #decided = new Set<CommandId>()

  constructor(sources: OwnVersionSources) {
    this.#sources = sources
    this.offers = new Offers(sources.room)
    this.#refusals = new Refusals(sources.room)
  }

  get isUnsaved(): boolean {
    return this.#refusals.isUnsaved || this.offers.isUnsaved
  }

  shownIn({ list, refused: expected }: OptimisticList): ShownVersions {
    const rows = new Map(this.#refusals.all.map((row) => [row.item.id, row]))
    const offers = new Map(this.offers.all.map((offer) => [offer.item, offer]))
    const expectedIds = new Set(expected.map(({ id }) => id))
    const isUnapplied = (id: CommandId): boolean => expectedIds.has(id) || this.#sources.isUnapplied(id)
    for (const refusal of expected) {
      // An unknown item may still arrive, with a snapshot or a union.
      if (refusal.reason === 'gone' || this.#decided.has(refusal.id)) continue
      const row = this.#rowFor(refusal, (item) => rows.has(item))
      const change = offerAfter(refusal, list, isUnapplied)
      if (row !== null) rows.set(row.item.id, row)
      if (change === null) continue
      const offer = changed(offers.get(change.item), change)
      if (offer === null) offers.delete(change.item)
      else offers.set(change.item, offer)
    }
    for (const offer of offers.values()) if (!isShownIn(list, offer)) offers.delete(offer.item)
    return { refused: [...rows.values()], offers }
  }

  /** Stores what a refused command would have written. */
  record(refusal: RefusedListCommand): void {
    if (this.#decided.delete(refusal.id)) return
    const row = this.#rowFor(refusal, (item) => this.#refusals.get(item) !== undefined)
    if (row !== null) this.#refusals.set(row.item.id, row)
    const change = offerAfter(refusal, this.#sources.replica().agreed, this.#sources.isUnapplied)
    if (change !== null) this.#store(change)
  }

  /** True if a refusal in `list` needs no toast, because the offer for its text says what happened. */
  isExplained(refusal: RefusedListCommand, list: List): boolean {
    return refusal.command.type !== 'delete' && offerAfter(refusal, list, this.#sources.isUnapplied) !== null
  }

  /** Offers a version that was never submitted, because it would replace a newer value of `list`. */
  offer(version: Version, list: List): void {
    this.#store({ item: version.item, offer: offerOf(version, list) })
  }

  /** Removes the offers and rows for these values, also those of the pending commands that `overlay` refuses. */
  dismiss(items: readonly ItemId[], overlay: Pick<OptimisticList, 'refused'>): void {
    const dismissed = new Set(items)
    for (const { id, command } of overlay.refused) {
      if (dismissed.has(subjectOf(command, id) ?? NAME)) this.#decided.add(id)
    }
    this.offers.delete(...items)
    for (const item of items) this.#refusals.delete(item)
  }

  /** Shows these rows below another one. */
  setAnchor(rows: readonly RefusedItem[], after: ItemId | null): void {
    this.#refusals.setAnchor(new Set(rows.map(({ item }) => item.id)), after)
  }

  #store(change: OfferChange): void {
    const current = this.offers.all.find(({ item }) => item === change.item)
    const offer = changed(current, change)
    if (offer === null) this.offers.delete(change.item)
    else this.offers.add([offer], this.#sources.replica().lastApplied)
  }

  #rowFor({ id, command, reason }: RefusedListCommand, hasRow: (item: ItemId) => boolean): RefusedItem | null {
    const why = visibleRefusal(reason)
    if (why === null) return null
    const { agreed } = this.#sources.replica()
    const item = subjectOf(command, id) ?? id
    // The earlier row may have the only copy of the user's own text.
    if (!('text' in command) && hasRow(item)) return null
    const known = agreed.order.find(item)?.item
    // An untick asks for the item, so it is offered again if another user has deleted it.
    const isWanted =
      command.type === 'restore' || (command.type === 'check' && !command.done && command.back === undefined)
    const text = 'text' in command ? command.text : isWanted ? (known?.text ?? this.#sources.forgottenText(item)) : null
    if (text === null) return null
    const done = command.type !== 'check' && known?.done === true
    const heading = command.type === 'add' ? command.heading : known?.heading
    const status = { is: 'refused', why, by: this.#sources.deletedBy(item) } as const
    const drawn: Item = { id: item, text, revision: 0, done, ...(heading && { heading }), status }
    const from = command.type === 'edit' ? command.back?.from : undefined
    return { item: drawn, after: anchorOf(command, item, agreed), ...(from !== undefined && { from }) }
  }
}

/** How a command that `list` has refused changes the offer for its value. Null if it has no bearing on it. */
function offerAfter(
  { command, reason }: RefusedListCommand,
  list: List,
  isUnapplied: (command: CommandId) => boolean,
): OfferChange | null {
  if (reason !== 'changed' && reason !== 'skipped') return null
  const back = 'back' in command ? command.back : undefined
  const isUndoOfRefused = back !== undefined && isUnapplied(back.from)
  if (command.type === 'restore') return isUndoOfRefused ? { item: command.id, offer: 'undeleted' } : null
  const version = versionOf(command)
  if (version === null) return null
  const { item, text } = version
  if (command.type === 'delete') return isEditedSince(command, list) ? { item, offer: offerOf(version, list) } : null
  // A join has conditions, and no words of its own.
  if (back === undefined || command.if !== undefined) return null
  // An undo or a redo counts only within a series of refused edits, of which the last text is offered.
  if (back.to === null ? text !== '' : isUnapplied(back.to)) {
    return { item, offer: textIn(list, item) === text ? null : offerOf(version, list) }
  }
  return isUndoOfRefused ? { item, offer: null } : null
}

function changed(current: OfferedVersion | undefined, { offer }: OfferChange): OfferedVersion | null {
  const text = current?.text ?? current?.earlierText
  if (current === undefined || text === undefined) return offer === 'undeleted' ? null : offer
  if (offer === 'undeleted') return { item: current.item, text, session: current.session }
  return offer?.text === null ? { ...offer, earlierText: text } : offer
}

/** True for the user's own delete, as opposed to a part of a join or an undo, of an item that has another text now. */
function isEditedSince(command: Command & { type: 'delete' }, list: List): boolean {
  const [seen, ...others] = command.if ?? []
  const text = textIn(list, command.id)
  const isPlain = command.back === undefined && command.untouched !== true && others.length === 0
  return isPlain && seen !== undefined && text !== null && hashOf(text) !== seen.textHash
}

/** The item below which a refused text is shown. */
function anchorOf(command: Command, item: ItemId, list: List): ItemId | null {
  if (command.type !== 'add') return visibleBefore(list, item)
  return command.after === END ? (list.view().items.at(-1)?.id ?? null) : command.after
}
