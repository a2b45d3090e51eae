/**
 * Sections. A heading is an item in the list's one order, and its section reaches to the next heading that is not
 * deleted.
 */
import { END } from './commands.ts'
import type { Anchor, ItemId } from './commands.ts'
import type { Item, OrderReader, Slot } from './order.ts'

export function startsSection(slot: Slot): boolean {
  return slot.item.heading === true && !slot.deleted
}

/** The heading of the section that contains this slot, which may be the slot itself. Null above the first heading. */
export function headingOf(slot: Slot | null): Slot | null {
  let above = slot
  while (above !== null && !startsSection(above)) above = above.previous
  return above
}

/**
 * The last slot of the section that contains `slot`. Null stands for the start of the list, as argument and as result.
 */
function endOfSection(order: OrderReader, slot: Slot | null): Slot | null {
  let last = slot
  for (let next = slot === null ? order.first : slot.next; next !== null && !startsSection(next); next = next.next) {
    last = next
  }
  return last
}

interface Target {
  readonly after: Anchor
  readonly section?: ItemId | null
}

/** The slot after which an add or a move places its item. Null for the start. */
export function anchorOf(order: OrderReader, { after, section }: Target): Slot | null | 'gone' {
  const anchor = after === null ? null : after === END ? order.last : (order.find(after) ?? 'gone')
  const start = section === null ? null : section === undefined ? 'gone' : (order.find(section) ?? 'gone')
  if (start === 'gone') return anchor
  return anchor !== 'gone' && headingOf(anchor) === headingOf(start) ? anchor : endOfSection(order, start)
}

/** The slots from `slot` to `last` go after `previous`. */
interface Movement {
  readonly last: Slot
  readonly previous: Slot | null
}

/** What a move of this slot does. Null if it changes nothing. */
export function movementOf(order: OrderReader, slot: Slot, move: Target): Movement | null | 'gone' {
  const anchor = anchorOf(order, move)
  if (anchor === 'gone') return anchor
  const isSection = startsSection(slot)
  const last = isSection ? endOfSection(order, slot)! : slot
  const previous = isSection ? endOfSection(order, anchor) : anchor
  return previous === last || previous === slot.previous ? null : { last, previous }
}

/** In order, including deleted ones. */
export function allSlots(order: OrderReader): readonly Slot[] {
  const slots: Slot[] = []
  for (let slot = order.first; slot !== null; slot = slot.next) slots.push(slot)
  return slots
}

/**
 * The slots of each section without its heading, including deleted ones. The first array has those above the first
 * heading.
 */
export function sectionsOf(order: OrderReader): readonly (readonly Slot[])[] {
  const sections: Slot[][] = [[]]
  for (let slot = order.first; slot !== null; slot = slot.next) {
    if (startsSection(slot)) sections.push([])
    else sections.at(-1)!.push(slot)
  }
  return sections
}

/**
 * The heading that an item is under, or was under when it was deleted. In the second case, that heading may have been
 * deleted or converted since. Null if there was none, or if the list has evicted it.
 */
export function lastSectionOf({ order }: { readonly order: OrderReader }, id: ItemId): Item | null {
  const slot = order.find(id)
  if (slot?.deleted !== true) return headingOf(slot)?.item ?? null
  return slot.lastSection === null ? null : (order.find(slot.lastSection)?.item ?? null)
}

/** The heading into which this deleted one was merged (C37), or null. Only a merge gives a heading a last section. */
export function mergedInto({ order }: { readonly order: OrderReader }, id: ItemId): ItemId | null {
  const slot = order.find(id)
  return slot?.item.heading ? slot.lastSection : null
}
