/**
 * Finds out which of two diverged states moved, sorted or restructured what, and gives a union the merged order (G15).
 */
import { LEVELS, SECTION_LEVEL } from '../limits.ts'
import type { CommandId, ItemId } from '../list/commands.ts'
import type { List } from '../list/list.ts'
import { changedBy } from '../list/order.ts'
import type { Setters } from '../list/order.ts'
import { allSlots, startsSection } from '../list/sections.ts'
import { encodeOrder, idsOf } from '../list/union-order.ts'
import type { UnionOrder } from '../list/union-order.ts'
import type { IdentifiedCommand } from '../list/union.ts'
import { mergeOrders } from './order-merge.ts'
import type { OrderChanges, StateName } from './order-merge.ts'

export interface Diverged {
  readonly old: List
  readonly now: List
  readonly oldLevel: number
  /** True if the other state is known not to have seen this command of `side`. */
  readonly isOnlyIn: (side: StateName, id: CommandId) => boolean
  /** True if this command of the old state must not take effect. */
  readonly isWithheld: (id: CommandId) => boolean
  /** True if the old state's setter wins over the new state's. */
  readonly isOldNewer: (there: CommandId, here: CommandId | null) => boolean
}

/** False if the anchors of additions and moves are enough to merge the orders, as they are at every level. */
export function needsMergedOrder(states: Diverged): boolean {
  const usesSections = (list: List): boolean =>
    list.sortedBy !== null || allSlots(list.order).some(({ item }) => item.heading)
  return (
    usesSections(states.old) ||
    usesSections(states.now) ||
    (states.oldLevel >= SECTION_LEVEL && isRestructured(states, 'old'))
  )
}

/** The order for a union with these commands. Null if the new state has it already. */
export function diffOrders(states: Diverged, commands: readonly IdentifiedCommand[]): UnionOrder | null {
  const { old, now } = states
  const [oldSort, newSort] = [lastSortOf(old), lastSortOf(now)]
  const adoptsSort = oldSort !== null && states.isOldNewer(oldSort, newSort)
  const isSortedNow = newSort !== null && states.isOnlyIn('now', newSort)
  const restructuredBy = isRestructured(states, 'old') && !isRestructured(states, 'now') ? 'old' : 'now'
  const isSortWithheld = oldSort !== null && states.isWithheld(oldSort)
  const base = adoptsSort ? 'old' : isSortedNow || isSortWithheld ? 'now' : restructuredBy
  const added = new Set(commands.flatMap(({ id, command }) => (command.type === 'add' ? id : [])))
  const ids = mergeOrders(old, now, {
    headings: headingsAfter(now, commands),
    added,
    ...movesOf(states),
    base,
    restructuredBy,
  })
  const before = idsOf(now)
  if (!adoptsSort && ids.every((id, at) => id === before[at])) return null
  const { sortedBy, sortWentBackBy } = adoptsSort ? old : now
  return encodeOrder(now, ids, [sortedBy, sortWentBackBy])
}

function movesOf({ old, now, isOldNewer }: Diverged): Pick<OrderChanges, 'movedBy' | 'reinstated'> {
  const movedBy = new Map<ItemId, StateName>()
  const reinstated = new Set<ItemId>()
  for (const slot of allSlots(old.order)) {
    const { id } = slot.item
    const here = now.order.find(id)
    if (here === null) continue
    const isNewer = (what: keyof Setters): boolean => isOldNewer(changedBy(slot, what), changedBy(here, what))
    if (changedBy(slot, 'place') !== changedBy(here, 'place')) movedBy.set(id, isNewer('place') ? 'old' : 'now')
    if (startsSection(slot) && (isNewer('presence') || isNewer('done'))) reinstated.add(id)
  }
  return { movedBy, reinstated }
}

/** True if only this state may have added, moved, deleted, restored or converted some heading. */
function isRestructured(states: Diverged, side: StateName): boolean {
  const other = side === 'old' ? states.now : states.old
  return allSlots(states[side].order).some((slot) => {
    const isChanged = (what: keyof Setters): boolean => states.isOnlyIn(side, changedBy(slot, what))
    if (slot.item.heading || other.order.find(slot.item.id)?.item.heading) {
      return (['place', 'presence', 'done'] as const).some(isChanged)
    }
    // An item may have been a heading in between, and have moved with its section.
    return (['place', 'done'] as const).every((what) => changedBy(slot, what) !== slot.item.id && isChanged(what))
  })
}

function headingsAfter(list: List, commands: readonly IdentifiedCommand[]): ReadonlySet<ItemId> {
  const merged = list.clone()
  for (const { id, command } of commands) merged.apply(LEVELS.max, command, { id })
  return new Set(merged.view().items.flatMap(({ id, heading }) => (heading ? id : [])))
}

function lastSortOf({ sortedBy, sortWentBackBy }: List): CommandId | null {
  return sortWentBackBy ?? sortedBy
}
