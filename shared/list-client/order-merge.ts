/**
 * Merges the orders of two diverged states of a list that has headings or was sorted (G15). An anchor is not enough
 * there, because the other state may have moved it to another section. So each item first gets its section, and then
 * the sections and their items are put in order.
 */
import type { ItemId } from '../list/commands.ts'
import type { List } from '../list/list.ts'
import { mergedInto } from '../list/sections.ts'

export type StateName = 'old' | 'now'

/** What the comparison of the two states found. */
export interface OrderChanges {
  /** The headings of the merged list. */
  readonly headings: ReadonlySet<ItemId>
  /** The items that the union adds to the new state, including deleted ones. */
  readonly added: ReadonlySet<ItemId>
  /** For each item of both states that was moved, the state whose move wins. */
  readonly movedBy: ReadonlyMap<ItemId, StateName>
  /**
   * The headings that only the old state has deleted and restored, or converted twice. Other sections may have passed
   * them meanwhile.
   */
  readonly reinstated: ReadonlySet<ItemId>
  /** The state whose order applies to the items that neither has moved. */
  readonly base: StateName
  /**
   * The state that decides if both have an unmoved item under different headings, and both headings are in both states.
   */
  readonly restructuredBy: StateName
}

/** A heading, or null for the items above the first one. */
type Section = ItemId | null

/** The ids of the merged list in order, including deleted items. */
export function mergeOrders(old: List, now: List, changes: OrderChanges): readonly ItemId[] {
  return new OrderMerge(old, now, changes).result()
}

interface Position {
  readonly isHeading: boolean
  /** The nearest heading above. */
  readonly section: Section
  /** The number of rows up to that heading. */
  readonly distance: number
  /** The nearest heading above that the merged list has too. */
  readonly mergedSection: Section
}

class OrderMerge {
  readonly #changes: OrderChanges
  readonly #lists: readonly List[]
  /** In the order of each state. */
  readonly #positions: Readonly<Record<StateName, ReadonlyMap<ItemId, Position>>>

  constructor(old: List, now: List, changes: OrderChanges) {
    this.#changes = changes
    this.#lists = [now, old]
    this.#positions = { old: positionsIn(old, changes.headings), now: positionsIn(now, changes.headings) }
  }

  result(): readonly ItemId[] {
    const { headings, added, base } = this.#changes
    const items = [...this.#positions.now.keys(), ...added].filter((id) => !headings.has(id))
    const sections = new Map(items.map((id) => [id, this.#sectionOf(id)]))
    const [inBase, inOther] = [base, opposite(base)].map((side) =>
      groupBySection(this.#positions[side].keys(), sections),
    )
    const itemsOf = (section: Section): readonly ItemId[] =>
      mergeSequences(
        inBase!.get(section) ?? [],
        inOther!.get(section) ?? [],
        (id) => this.#placedBy(id) === opposite(base),
      )
    return [...itemsOf(null), ...this.#orderedHeadings().flatMap((heading) => [heading, ...itemsOf(heading)])]
  }

  #orderedHeadings(): readonly ItemId[] {
    const { headings, reinstated, movedBy } = this.#changes
    const of = (side: StateName): readonly ItemId[] =>
      [...this.#positions[side].keys()].filter((id) => headings.has(id) && this.#isHeading(side, id))
    const isFromOld = (id: ItemId): boolean =>
      this.#isHeading('old', id) &&
      (!this.#isHeading('now', id) || (movedBy.get(id) ?? (reinstated.has(id) ? 'old' : 'now')) === 'old')
    return mergeSequences(of('now'), of('old'), isFromOld)
  }

  #sectionOf(id: ItemId): Section {
    const placedBy = this.#placedBy(id)
    if (placedBy !== null) return this.#sectionIn(placedBy, id)
    const [old, now] = [this.#position('old', id), this.#position('now', id)]
    // A former heading stays where it was deleted or converted.
    if (old.isHeading !== now.isHeading) return (old.isHeading ? now : old).mergedSection
    return this.#sectionIn(this.#sideFor(old, now), id)
  }

  /** The state that decides the section of an item that neither has moved: the one that changed a heading around it. */
  #sideFor(old: Position, now: Position): StateName {
    const { headings, movedBy, restructuredBy } = this.#changes
    const isNew = ({ section }: Position, other: StateName): boolean =>
      section !== null && headings.has(section) && !this.#isHeading(other, section)
    if (isNew(old, 'now')) return isNew(now, 'old') && now.distance <= old.distance ? 'now' : 'old'
    if (isNew(now, 'old')) return 'now'
    // The items of a section that one state moved stay there, even if the other state has removed its heading.
    if (now.section !== null && !headings.has(now.section)) return movedBy.get(now.section) === 'now' ? 'now' : 'old'
    if (old.section !== null && !headings.has(old.section)) return movedBy.get(old.section) === 'old' ? 'old' : 'now'
    return restructuredBy
  }

  /**
   * The item's section in one state. If the other state has removed that heading, the section to which its items belong
   * now.
   */
  #sectionIn(side: StateName, id: ItemId): Section {
    const { section } = this.#position(side, id)
    if (section === null || this.#changes.headings.has(section)) return section
    return this.#survivorOf(section) ?? this.#position(this.#placedBy(section) ?? opposite(side), section).mergedSection
  }

  /**
   * The remaining heading into which this one was merged, or null. One state may have merged it into a heading that the
   * other merged.
   */
  #survivorOf(heading: ItemId): ItemId | null {
    const chain = new Set([heading])
    for (const id of chain) {
      if (this.#changes.headings.has(id)) return id
      for (const list of this.#lists) chain.add(mergedInto(list, id) ?? id)
    }
    return null
  }

  /** The state that added or moved the item. Null if neither did. */
  #placedBy(id: ItemId): StateName | null {
    if (!this.#positions.old.has(id)) return 'now'
    return this.#positions.now.has(id) ? (this.#changes.movedBy.get(id) ?? null) : 'old'
  }

  #isHeading(side: StateName, id: ItemId): boolean {
    return this.#positions[side].get(id)?.isHeading === true
  }

  /** The state must have the item. */
  #position(side: StateName, id: ItemId): Position {
    return this.#positions[side].get(id)!
  }
}

function positionsIn({ order }: List, mergedHeadings: ReadonlySet<ItemId>): ReadonlyMap<ItemId, Position> {
  const positions = new Map<ItemId, Position>()
  let section: Section = null
  let mergedSection: Section = null
  let distance = 0
  for (let slot = order.first; slot !== null; slot = slot.next) {
    const { id, heading } = slot.item
    const isHeading = heading === true && !slot.deleted
    if (!slot.deleted) distance += 1
    positions.set(id, { isHeading, section, distance, mergedSection })
    if (!isHeading) continue
    section = id
    distance = 0
    if (mergedHeadings.has(id)) mergedSection = id
  }
  return positions
}

/** Leaves out the ids that have no section. */
function groupBySection(
  ids: Iterable<ItemId>,
  sections: ReadonlyMap<ItemId, Section>,
): ReadonlyMap<Section, readonly ItemId[]> {
  const groups = new Map<Section, ItemId[]>()
  for (const id of ids) {
    const section = sections.get(id)
    if (section === undefined) continue
    if (!groups.has(section)) groups.set(section, [])
    groups.get(section)!.push(id)
  }
  return groups
}

/**
 * The ids in the order of `base`, except that those for which `isFromOther` holds follow the id that they follow in
 * `other`.
 */
function mergeSequences(
  base: readonly ItemId[],
  other: readonly ItemId[],
  isFromOther: (id: ItemId) => boolean,
): readonly ItemId[] {
  const followers = new Map(other.flatMap((id, at) => (isFromOther(id) ? [[other[at - 1] ?? null, id] as const] : [])))
  const merged: ItemId[] = []
  for (const anchor of [null, ...base.filter((id) => !isFromOther(id))]) {
    if (anchor !== null) merged.push(anchor)
    for (let id = followers.get(anchor); id !== undefined; id = followers.get(id)) merged.push(id)
  }
  return merged
}

function opposite(side: StateName): StateName {
  return side === 'old' ? 'now' : 'old'
}
