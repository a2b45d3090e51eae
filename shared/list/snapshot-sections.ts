/**
 * The fields that level 6 added to a list's snapshot. Each is omitted if empty, so a list that uses none has the
 * snapshot of level 5.
 */
import type { CommandId, ItemId } from './commands.ts'
import type { List } from './list.ts'
import type { NewSlot } from './order.ts'
import { isCount, isId } from './parse.ts'

/** Numbers are positions in the snapshot's `items`. */
export interface SectionsSnapshot {
  readonly headings?: readonly number[]
  /** The deleted items that were under a heading, each with that heading. */
  readonly lastSections?: readonly SectionRecord[]
  /** The items that are excluded from suggestions. */
  readonly cleared?: readonly number[]
  readonly clearedBy?: CommandId
  readonly sortedBy?: CommandId
  readonly sortWentBackBy?: CommandId
}

type SectionRecord = readonly [item: number, heading: ItemId]

export function snapshotSections({ order, clearedBy, sortedBy, sortWentBackBy }: List): SectionsSnapshot {
  const headings: number[] = []
  const lastSections: SectionRecord[] = []
  const cleared: number[] = []
  for (let slot = order.first, at = 0; slot !== null; slot = slot.next, at++) {
    if (slot.item.heading) headings.push(at)
    if (slot.lastSection !== null) lastSections.push([at, slot.lastSection])
    if (slot.cleared) cleared.push(at)
  }
  return {
    ...(headings.length > 0 && { headings }),
    ...(lastSections.length > 0 && { lastSections }),
    ...(cleared.length > 0 && { cleared }),
    ...(clearedBy !== null && { clearedBy }),
    ...(sortedBy !== null && { sortedBy }),
    ...(sortWentBackBy !== null && { sortWentBackBy }),
  }
}

type Restored = Pick<List, 'clearedBy' | 'sortedBy' | 'sortWentBackBy'> & { readonly items: readonly NewSlot[] }

/** Completes the slots that were read from the other fields of `snapshot`. Null if a field is invalid. */
export function restoreSections(
  snapshot: Readonly<Record<string, unknown>>,
  slots: readonly NewSlot[],
): Restored | null {
  const {
    headings = [],
    lastSections = [],
    cleared = [],
    clearedBy = null,
    sortedBy = null,
    sortWentBackBy = null,
  } = snapshot
  const isPosition = (at: unknown): at is number => isCount(at) && at < slots.length
  const canBeHeading = (at: unknown): boolean =>
    isPosition(at) && !slots[at]!.item.done && slots[at]!.item.holder === undefined
  const isRecord = (value: unknown): value is SectionRecord =>
    Array.isArray(value) && value.length === 2 && isPosition(value[0]) && slots[value[0]]!.deleted && isId(value[1])
  if (
    !Array.isArray(headings) ||
    !headings.every(canBeHeading) ||
    !Array.isArray(cleared) ||
    !cleared.every(isPosition)
  ) {
    return null
  }
  if (!Array.isArray(lastSections) || !lastSections.every(isRecord)) return null
  if (!isSetter(clearedBy) || !isSetter(sortedBy) || !isSetter(sortWentBackBy)) return null
  const items = [...slots]
  for (const at of headings as readonly number[]) {
    items[at] = { ...items[at]!, item: { ...items[at]!.item, heading: true } }
  }
  for (const [at, lastSection] of lastSections) items[at] = { ...items[at]!, lastSection }
  for (const at of cleared) items[at] = { ...items[at]!, cleared: true }
  return { items, clearedBy, sortedBy, sortWentBackBy }
}

function isSetter(value: unknown): value is CommandId | null {
  return value === null || isId(value)
}
