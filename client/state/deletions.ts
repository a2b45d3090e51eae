/**
 * Remembers the items that this page deleted, for undo. A list retains only its newest tombstones (LIMITS.tombstones),
 * so undo re-adds older items as new items in their old places. Earlier undo steps are then redirected to the new ids.
 */
import { END, sessionOf } from '../../shared/list/commands.ts'
import type { Anchor, Command, CommandId, ItemId } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import type { Item, Setters, Slot } from '../../shared/list/order.ts'
import type { NoFields } from '../../shared/list/item-fields.ts'
import { LIMITS } from '../../shared/limits.ts'

/** An item just before it was deleted. */
interface Deleted {
  readonly item: Item
  readonly setBy: Setters
  readonly above: ItemId | null
}

/** Submits a command of the current step. Returns its id, or null if it was refused at once. */
export type Submit = (command: Command) => CommandId | null

export class Deletions {
  readonly #deleted = new Map<ItemId, Deleted>()
  /**
   * For items re-added after their tombstone was dropped: maps each command that set a value to the command that set it
   * again.
   */
  readonly #replacements = new Map<CommandId, CommandId>()
  readonly #isOwn: (session: string) => boolean

  /** `isOwn` tests whether a session belongs to this page. Only this page's own takes can be repeated. */
  constructor(isOwn: (session: string) => boolean) {
    this.#isOwn = isOwn
  }

  /** Records an item's state. Call just before it is deleted, restored, ticked or unticked. */
  remember({ item, setBy, previous }: Slot): void {
    this.#deleted.set(item.id, { item, setBy, above: previous?.item.id ?? null })
  }

  textOf(id: ItemId): string | null {
    return this.#deleted.get(id)?.item.text ?? null
  }

  /** Submits an undo or redo step. `list` must always reflect the commands submitted so far. */
  submitStep(step: readonly Command[], list: List, submit: Submit): void {
    const forgotten = new Set(
      step.flatMap((command) => (command.type === 'restore' && this.#isForgotten(command.id, list) ? command.id : [])),
    )
    for (const id of forgotten) if (this.#isForgotten(id, list)) this.#addWithThoseAbove(id, forgotten, list, submit)
    for (const command of step) {
      if (command.type !== 'restore' || !forgotten.has(command.id)) submit(this.#withNewestIds(command))
    }
  }

  /** Whether the list stays within LIMITS.items after this step restores its items. */
  fitsLimit(step: readonly Command[], list: List): boolean {
    const isHere = (id: ItemId): boolean => list.order.find(this.#newest(id))?.deleted === false
    const back = step.filter((command) => command.type === 'restore' && !isHere(command.id)).length
    const gone = step.filter((command) => command.type === 'delete' && isHere(command.id)).length
    return back <= gone || list.size + back - gone <= LIMITS.items
  }

  #isForgotten(id: ItemId, list: List): boolean {
    return this.#deleted.has(id) && list.order.find(this.#newest(id)) === null
  }

  /** Re-adds the missing items above this one first, so that each item's anchor exists. */
  #addWithThoseAbove(id: ItemId, forgotten: ReadonlySet<ItemId>, list: List, submit: Submit): void {
    const missing: Deleted[] = []
    let above: Anchor = id
    while (above !== null && above !== END && list.order.find(this.#newest(above)) === null) {
      const deleted = this.#deleted.get(above)
      if (deleted !== undefined && forgotten.has(above)) missing.push(deleted)
      // The item above was not deleted by this page, so its position is unknown.
      above = deleted === undefined ? END : deleted.above
    }
    let after = above === null ? null : this.#newest(above)
    for (const deleted of missing.toReversed()) after = this.#add(deleted, after, submit) ?? after
  }

  #add({ item, setBy }: Deleted, after: Anchor, submit: Submit): ItemId | null {
    const { id, text, done, holder, heading, revision: _, ...unrestored } = item
    unrestored satisfies NoFields
    const added = submit({ type: 'add', after, text, ...(heading && { heading }) })
    if (added === null) return null
    const ticked = done ? submit({ type: 'check', id: added, done }) : null
    const isMine = holder !== undefined && this.#isOwn(sessionOf(holder)?.[0] ?? '')
    const taken = isMine ? submit({ type: 'take', id: added, taken: true, from: null }) : null
    for (const by of Object.values(setBy)) this.#replacements.set(by, added)
    if (ticked !== null) this.#replacements.set(setBy.done, ticked)
    if (taken !== null) this.#replacements.set(setBy.holder, taken)
    this.#replacements.set(id, added)
    return added
  }

  #newest(id: CommandId): CommandId {
    let newest = id
    for (let next = this.#replacements.get(id); next !== undefined; next = this.#replacements.get(next)) newest = next
    return newest
  }

  /** The command with its item ids and reverted command ids mapped to those of the re-added items. */
  #withNewestIds(command: Command): Command {
    const newest = <Id extends CommandId | null>(id: Id): Id | CommandId => (id === null ? id : this.#newest(id))
    const renamed = { ...command }
    if ('id' in renamed) Object.assign(renamed, { id: newest(renamed.id) })
    if ('after' in renamed) Object.assign(renamed, { after: newest(renamed.after) })
    if ('section' in renamed && renamed.section !== undefined) renamed.section = newest(renamed.section)
    if ('from' in renamed) Object.assign(renamed, { from: newest(renamed.from) })
    if ('back' in renamed && renamed.back !== undefined) {
      Object.assign(renamed, { back: { from: newest(renamed.back.from), to: newest(renamed.back.to) } })
    }
    if (renamed.if !== undefined) renamed.if = renamed.if.map((one) => ({ ...one, id: newest(one.id) }))
    return renamed
  }
}
