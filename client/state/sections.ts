/**
 * Places the user's adds and moves in the section that the user saw, whatever others do to the neighbouring rows
 * meanwhile.
 */
import { END } from '../../shared/list/commands.ts'
import type { Anchor, ItemId } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import { headingOf, startsSection } from '../../shared/list/sections.ts'
import type { NewItem } from '../view.ts'

/** The fields of an `add` or a `move` that say where the row goes. */
interface Place {
  readonly after: Anchor
  readonly section?: ItemId | null
}

/**
 * The place below row `after`. It names no section in a list without headings, so that the command is valid at
 * every level.
 */
export function placeAfter(list: List, after: ItemId | null): Place {
  const slot = after === null ? null : list.order.find(after)
  return list.hasHeadings && slot !== null ? { after, section: headingOf(slot)?.item.id ?? null } : { after }
}

/**
 * A heading below the last item of a section goes to that section's end, so that items which others add there stay
 * above it.
 */
export function placeOfHeading(list: List, after: ItemId | null): Place {
  const slot = after === null ? null : list.order.find(after)
  let next = slot === null ? list.order.first : slot.next
  while (next?.deleted === true) next = next.next
  const isLast = next === null || startsSection(next)
  return isLast ? { after: END, section: headingOf(slot)?.item.id ?? null } : placeAfter(list, after)
}

/** The end of this heading's section, or the place `below` one of its items. Null if it is not a heading any more. */
export function placeInSection(list: List, heading: ItemId | undefined, below: ItemId = END): Place | null {
  const slot = heading === undefined ? null : list.order.find(heading)
  return slot !== null && startsSection(slot) ? { after: below, section: slot.item.id } : null
}

/** The number of items, without headings. */
export function countItems(rows: readonly Pick<NewItem, 'heading'>[]): number {
  return rows.filter(({ heading }) => !heading).length
}
