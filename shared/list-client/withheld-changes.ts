/**
 * Describes what a copy would change in the list beyond the user's own edits, so that the user can decide about it
 * (G25).
 */
import type { Command, CommandId, ItemId } from '../list/commands.ts'
import { textOf } from '../list/conflicts.ts'
import type { HistoryEvent } from '../list/history.ts'
import { changedBy, type NewSlot, type Setters, type Slot } from '../list/order.ts'
import { allSlots } from '../list/sections.ts'
import { contentDiffers } from '../list/item-fields.ts'
import { personOf } from '../replica/session-name.ts'
import { aboveIn, diffLists } from './diff.ts'
import { authorOf, PROPERTIES } from './orphaned-edits.ts'
import { OwnEdits } from './own-edits.ts'
import type { CopiedState } from './union-plan.ts'

type Verb = HistoryEvent['did'] | 'added' | 'moved' | 'renamed' | 'sorted' | 'cleared'

/** What happened to one item, or to the list as a whole. */
export interface WithheldChange {
  /** Present if the copy has the item. */
  readonly item?: ItemId
  /** The item's text or the list's name, as the copy has it. */
  readonly text: string
  /** The text that it would replace, if that is another. */
  readonly was: string | null
  /** `by` is a `personOf` id, or null if the author is unknown. */
  readonly events: readonly { readonly did: Verb; readonly by: string | null }[]
}

export function withheldChanges(old: CopiedState, now: CopiedState, person: string): readonly WithheldChange[] {
  const edits = new OwnEdits(old, now, person)
  if (!edits.withholdsAny) return []
  const items = allSlots(old.agreed.order).map((slot) => ({ item: slot.item.id, ...itemChange(edits, slot) }))
  return [...listChanges(edits), ...items, ...evictedDeletions(edits), ...losingTexts(edits, person)].filter(
    ({ events }) => events.length > 0,
  )
}

/** True if the command may have been made in response to the change, and so must not be applied before it. */
export function mayFollow(command: Command, { item, events }: WithheldChange): boolean {
  return 'id' in command
    ? command.id === item
    : command.type === 'rename' && events.some(({ did }) => did === 'renamed')
}

function listChanges({ old: { agreed: old }, now: { agreed: now }, isWithheld }: OwnEdits): readonly WithheldChange[] {
  const eventOf = (did: Verb, there: CommandId | null, here: CommandId | null): WithheldChange['events'] =>
    there !== null && there !== here && isWithheld(there) ? [{ did, by: authorOf(there) }] : []
  return [
    {
      text: old.name,
      was: now.name,
      events: old.name === now.name ? [] : eventOf('renamed', old.nameWentBackBy ?? old.namedBy, null),
    },
    {
      text: now.name,
      was: null,
      events: eventOf('sorted', old.sortWentBackBy ?? old.sortedBy, now.sortWentBackBy ?? now.sortedBy),
    },
    { text: now.name, was: null, events: eventOf('cleared', old.clearedBy, now.clearedBy) },
  ]
}

function itemChange(edits: OwnEdits, slot: Slot): WithheldChange {
  const { id, text } = slot.item
  const eventOf = (what: keyof Setters): WithheldChange['events'][number] => ({
    did: verbOf(what, slot),
    by: authorOf(edits.changerOf(slot, what)),
  })
  const own = edits.slotOf(slot)
  if (own === null) {
    // The user's own changes of such an item are listed too, because they can only follow it.
    const later = PROPERTIES.filter((what) => changedBy(slot, what) !== id).map(eventOf)
    const isWithdrawn = slot.deleted && later.every(({ by }) => by === authorOf(id))
    return { text, was: null, events: isWithdrawn ? [] : [{ did: 'added', by: authorOf(id) }, ...later] }
  }
  const changed = PROPERTIES.filter((what) => (what === 'place' ? isMoved(edits, slot) : differs(what, slot, own)))
  const isConverted = slot.item.heading !== own.item.heading
  const events = changed.map((what) => ({
    ...eventOf(what),
    ...(what === 'done' && isConverted && { did: 'edited' as const }),
  }))
  return { text, was: own.item.text === text ? null : own.item.text, events: slot.deleted && own.deleted ? [] : events }
}

function isMoved({ old, now, isWithheld }: OwnEdits, slot: Slot): boolean {
  const [by, inList] = [changedBy(slot, 'place'), now.agreed.order.find(slot.item.id)]
  if (inList === null || !isWithheld(by) || by === changedBy(inList, 'place')) return false
  return aboveIn(slot, now.agreed) !== aboveIn(inList, old.agreed)
}

function differs(what: Exclude<keyof Setters, 'place'>, a: NewSlot, b: NewSlot): boolean {
  if (what === 'presence') return a.deleted !== b.deleted
  return contentDiffers(what, a.item, b.item)
}

function verbOf(what: keyof Setters, { item, deleted }: Slot): Verb {
  switch (what) {
    case 'text':
      return 'edited'
    case 'done':
      return item.heading ? 'edited' : item.done ? 'finished' : 'reopened'
    case 'holder':
      return item.holder === undefined ? 'returned' : 'took'
    case 'place':
      return 'moved'
    case 'presence':
      return deleted ? 'deleted' : 'restored'
  }
}

/** The copy no longer knows who deleted an item whose tombstone it has evicted. */
function evictedDeletions({ old, now }: OwnEdits): readonly WithheldChange[] {
  const { commands, conflicts } = diffLists(old, now, 0)
  return [...commands.map(({ command }) => command), ...conflicts.flatMap(({ use }) => use)].flatMap((command) => {
    const slot =
      command.type === 'delete' && old.agreed.order.find(command.id) === null ? now.agreed.order.find(command.id) : null
    return slot === null ? [] : { text: slot.item.text, was: null, events: [{ did: 'deleted', by: null }] }
  })
}

/** Other people's texts that lost a conflict under the old link. The list would offer them to its users. */
function losingTexts({ old, now: { conflicts } }: OwnEdits, person: string): readonly WithheldChange[] {
  return old.conflicts.open
    .filter(
      ({ id, authors }) =>
        !authors.includes(personOf(person)) && conflicts.find(id) === null && !conflicts.isClosed(id),
    )
    .filter((conflict) => textOf(conflict) !== '')
    .map((conflict) => ({
      text: textOf(conflict),
      was: null,
      events: conflict.authors.map((by) => ({ did: 'edited', by })),
    }))
}
