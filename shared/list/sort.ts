/**
 * The `sort` command. Collation differs between browsers, so the sender computes the order, and the command lists the
 * items in that order. Their ids would not fit into one entry, so each item is named by a three-byte hash of its id and
 * of the command that placed it. An item that was added or moved concurrently therefore matches no key and keeps its
 * position.
 */
import { LIMITS } from '../limits.ts'
import type { Command } from './commands.ts'
import { hashOf } from './conditions.ts'
import type { Item, Order, OrderReader, Slot } from './order.ts'
import { allSlots, sectionsOf } from './sections.ts'

export type Sort = Command & { readonly type: 'sort' }

export const KEY_BYTES = 3
/** An entry has room for the keys of a full list and of this many deleted headings. */
const DELETED_HEADINGS_MAX = 200

interface Ordered {
  readonly order: OrderReader
}

/**
 * The command that sorts every section by `compare`. Equal items keep their order. Null if the list is sorted already.
 */
export function sortCommand({ order }: Ordered, compare: (a: Item, b: Item) => number): Sort | null {
  let isSorted = true
  const slots = sectionsOf(order).flatMap((section) => {
    const items = section.filter(({ deleted }) => !deleted)
    const sorted = items.toSorted((a, b) => compare(a.item, b.item))
    isSorted &&= sorted.every((slot, at) => slot === items[at])
    // Deleted headings go last. Otherwise restoring one would put an arbitrary part of the sorted items under it.
    return [...sorted, ...section.filter(isDeletedHeading)]
  })
  return isSorted ? null : encode(order, slots)
}

/** The command that returns the slots that `sort` lists to their present order. Null if `sort` would move nothing. */
export function inverseSort({ order }: Ordered, sort: Sort): Sort | null {
  const ranks = ranksOf(order, sort)
  const sections = sectionsOf(order)
  if (sections.every((section) => rearranged(section, ranks).every((slot, at) => slot === section[at]))) return null
  const listed = sections.flat().filter((slot) => ranks.has(slot))
  return { type: 'sort', salt: sort.salt, keys: packKeys(listed, sort.salt) }
}

/** Rearranges the listed slots within their current sections. Returns true if any slot moved. */
export function applySort(order: Order, sort: Sort): boolean {
  const ranks = ranksOf(order, sort)
  const { version } = order
  for (const section of sectionsOf(order)) {
    let previous = section[0]?.previous ?? null
    for (const slot of rearranged(section, ranks)) {
      if (slot.previous !== previous) order.move(slot, previous)
      previous = slot
    }
  }
  return order.version !== version
}

/** The listed slots exchange positions among themselves. */
function rearranged(section: readonly Slot[], ranks: ReadonlyMap<Slot, number>): readonly Slot[] {
  const listed = section.filter((slot) => ranks.has(slot)).toSorted((a, b) => ranks.get(a)! - ranks.get(b)!)
  let next = 0
  return section.map((slot) => (ranks.has(slot) ? listed[next++]! : slot))
}

/**
 * The position of each listed slot in the command. A key counts once, so that the inverse is never longer than the
 * command.
 */
function ranksOf(order: OrderReader, { salt, keys }: Sort): ReadonlyMap<Slot, number> {
  const byKey = new Map(allSlots(order).map((slot) => [keyOf(slot, salt), slot]))
  const ranks = new Map<Slot, number>()
  for (let at = 0; at < keys.length; at += KEY_BYTES) {
    const slot = byKey.get((keys[at]! << 16) | (keys[at + 1]! << 8) | keys[at + 2]!)
    if (slot !== undefined) ranks.set(slot, at)
  }
  return ranks
}

/** Uses the first salt that gives all slots different keys. In a full list, about one salt in three does. */
function encode(order: OrderReader, slots: readonly Slot[]): Sort {
  const everySlot = allSlots(order)
  let salt = 0
  while (new Set(everySlot.map((slot) => keyOf(slot, salt))).size < everySlot.length) salt += 1
  let spareKeys = LIMITS.items + DELETED_HEADINGS_MAX - slots.filter(({ deleted }) => !deleted).length
  const listed = slots.filter(({ deleted }) => !deleted || spareKeys-- > 0)
  return { type: 'sort', salt, keys: packKeys(listed, salt) }
}

function packKeys(slots: readonly Slot[], salt: number): Uint8Array {
  return Uint8Array.from(
    slots.map((slot) => keyOf(slot, salt)).flatMap((key) => [key >>> 16, (key >>> 8) & 0xff, key & 0xff]),
  )
}

/** Part of level 6: it must never change. The length keeps the two ids apart. */
function keyOf({ item, setBy }: Slot, salt: number): number {
  const hash = hashOf(`${salt} ${item.id.length} ${item.id}${setBy.place}`)
  return (hash ^ (hash >>> 24)) & 0xffffff
}

function isDeletedHeading({ item, deleted }: Slot): boolean {
  return deleted && item.heading === true
}
