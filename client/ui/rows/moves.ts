/**
 * Where a row goes when the user moves it by a step or drops it. An item may enter any section. A heading passes only
 * whole sections.
 */
import type { Destination } from '../list/keys.ts'
import { afterStep, predecessor } from './order.ts'
import { sectionRange } from './sections.ts'
import type { Item, ItemId } from '../../view.ts'

export interface Arrangement {
  /** All rows in list order. */
  readonly items: readonly Item[]
  /** All rows in display order, which differs if done items are at the end. */
  readonly shown: readonly Item[]
  /** The rows of `shown` that are not hidden, folded or filtered out. */
  readonly visible: readonly Item[]
  /** Whether the moved item can be placed next to this row. Always true for a heading. */
  readonly isSibling: (row: Item) => boolean
}

export interface Drop {
  /** The row that the moved one will follow. Null at the start. */
  readonly after: ItemId | null
  /** The position in `visible` above which the moved row will appear. */
  readonly gap: number
}

/**
 * The row that `row` follows after a step (null: at the start), or undefined if it would not move. An item goes to the
 * top or end of its section first, and from there to that of the list.
 */
export function stepTarget(
  { items, shown, visible, isSibling }: Arrangement,
  row: Item,
  step: Destination,
): ItemId | null | undefined {
  if (row.heading) return sectionStep(items, visible, row, step)
  const [all, seen] = [shown.filter(isSibling), visible.filter(isSibling)]
  const at = seen.indexOf(row)
  if (at < 0) return undefined
  const { start, end } = sectionRange(seen, at)
  if (step === 'top' && seen[start]!.heading && at > start + 1) return seen[start]!.id
  if (step === 'end' && end < seen.length && at < end - 1) return seen[end - 1]!.id
  return afterStep(all, seen, row.id, step)
}

function sectionStep(
  items: readonly Item[],
  visible: readonly Item[],
  row: Item,
  step: Destination,
): ItemId | null | undefined {
  const headings = (step === 'up' || step === 'down' ? visible : items).filter(({ heading }) => heading)
  const at = headings.findIndex(({ id }) => id === row.id)
  const passed = headings[{ up: at - 1, down: at + 1, top: 0, end: headings.length - 1 }[step]]
  return at < 0 || passed === undefined || passed.id === row.id
    ? undefined
    : beside(items, passed, step === 'down' || step === 'end')
}

/**
 * The row to follow in order to be directly above or below the section of `row`. Undefined if another user has just
 * deleted `row`.
 */
function beside(items: readonly Item[], row: Item, below: boolean): ItemId | null | undefined {
  const at = items.findIndex(({ id }) => id === row.id)
  if (at < 0) return undefined
  const { start, end } = sectionRange(items, at)
  return items[(below ? end : start) - 1]?.id ?? null
}

/** The result of dropping `row` on the upper or lower half of `visible[to]`. Null if it would not move. */
export function dropTarget(arrangement: Arrangement, row: Item, to: number, below: boolean): Drop | null {
  const { shown, visible, isSibling } = arrangement
  const [from, over] = [visible.indexOf(row), visible[to]]
  if (from < 0 || over === undefined) return null
  let gap = below ? to + 1 : to
  if (row.heading) return sectionDrop(arrangement, from, to, gap)
  if (!isSibling(over)) return null
  // Next to a heading, skip the done or open items that the row is not displayed among.
  if (below) while (row.done && gap < visible.length && !isSibling(visible[gap]!)) gap++
  else while (!row.done && gap > 0 && !isSibling(visible[gap - 1]!)) gap--
  if (gap === from || gap === from + 1) return null
  return { after: below ? over.id : predecessor(shown.filter(isSibling), over.id), gap }
}

function sectionDrop({ items, visible }: Arrangement, from: number, to: number, pointer: number): Drop | null {
  const { start, end } = sectionRange(visible, to)
  // Above the items that have no heading, the section would take them in.
  const below = !visible[start]!.heading || pointer - start > end - pointer
  const gap = below ? end : start
  if (gap === from || gap === sectionRange(visible, from).end) return null
  const after = beside(items, visible[start]!, below)
  return after === undefined ? null : { after, gap }
}
