/**
 * The merged order that a union carries from level 6 on. Moves cannot express it: sorts and section moves relocate
 * items without changing their setters, and deleted items cannot be moved.
 */
import { SECTION_LEVEL } from '../limits.ts'
import type { CommandId, ItemId } from './commands.ts'
import { hashOf } from './conditions.ts'
import type { List } from './list.ts'
import { isCount, isFields, isId } from './parse.ts'
import { allSlots, startsSection } from './sections.ts'

/** Consecutive slots of the compared order, or an item that the union adds. */
type Run = readonly [start: number, count: number] | ItemId

/** A large order is divided among the parts of a union, which then differ only in `runs`. */
export interface UnionOrder {
  /** `orderHash` of the list that was compared. */
  readonly hash: number
  /** The list's `sortedBy` and `sortWentBackBy` afterwards. */
  readonly sort: SortSetters
  readonly runs: readonly Run[]
}

export type SortSetters = readonly [sortedBy: CommandId | null, wentBackBy: CommandId | null]

/** Describes the order `ids` in terms of the order of `comparedList`. */
export function encodeOrder(comparedList: List, ids: readonly ItemId[], sort: SortSetters): UnionOrder {
  const positions = new Map(idsOf(comparedList).map((id, at) => [id, at]))
  const runs: Run[] = []
  for (const id of ids) {
    const [at, last] = [positions.get(id), runs.at(-1)]
    if (at === undefined) runs.push(id)
    else if (typeof last === 'object' && last[0] + last[1] === at) runs[runs.length - 1] = [last[0], last[1] + 1]
    else runs.push([at, 1])
  }
  return { hash: orderHash(comparedList), sort, runs }
}

/**
 * The ids in their merged order. Null if `list` no longer has the order that was compared, or if the runs do not cover
 * it exactly once.
 */
export function decodeOrder(list: List, { hash, runs }: UnionOrder): readonly ItemId[] | null {
  const before = idsOf(list)
  const coveredCount = runs.reduce((sum, run) => sum + (typeof run === 'string' ? 0 : run[1]), 0)
  if (hash !== orderHash(list) || coveredCount !== before.length) return null
  return runs.flatMap((run) => (typeof run === 'string' ? run : before.slice(run[0], run[0] + run[1])))
}

/** Null if the value is not a valid `UnionOrder`, or if this level has none. */
export function parseOrder(value: unknown, level: number): UnionOrder | null {
  if (level < SECTION_LEVEL || !isFields(value) || Object.keys(value).length !== 3) return null
  const { hash, sort, runs } = value
  return isCount(hash) && isSortSetters(sort) && Array.isArray(runs) && runs.every(isRun) ? { hash, sort, runs } : null
}

/** All ids in order, including those of deleted items. */
export function idsOf({ order }: List): readonly ItemId[] {
  return allSlots(order).map(({ item }) => item.id)
}

/** Covers the order, the headings and the last sort. It is part of level 6 and must never change. */
function orderHash({ order, sortedBy, sortWentBackBy }: List): number {
  const slots = allSlots(order).map((slot) => (startsSection(slot) ? '#' : '-') + slot.item.id)
  return hashOf([sortWentBackBy ?? sortedBy ?? '', ...slots].join(' '))
}

function isRun(value: unknown): value is Run {
  return isId(value) || (Array.isArray(value) && value.length === 2 && value.every(isCount))
}

function isSortSetters(value: unknown): value is SortSetters {
  return Array.isArray(value) && value.length === 2 && value.every((setter) => setter === null || isId(setter))
}
