/** Pure functions for reordering items, and for deferring order changes on screen. */
import type { Destination } from '../list/keys.ts'
import { clean, linesIn } from '../../text/clean.ts'
import type { Item, ItemId, NewItem } from '../../view.ts'

/**
 * The item that `id` follows after a move step (null: at the start), or undefined if it would not move. Steps count visible items, but the
 * result is valid in `all`, which includes hidden ones.
 */
export function afterStep(all: readonly Item[], visible: readonly Item[], id: ItemId, step: Destination): ItemId | null | undefined {
  const at = visible.findIndex((item) => item.id === id)
  const before = visible[at - 1]
  const next = visible[at + 1]
  if (at < 0) return undefined
  if (step === 'up') return before === undefined ? undefined : predecessor(all, before.id)
  if (step === 'down') return next?.id
  if (step === 'top') return all[0]?.id === id ? undefined : null
  const last = all.at(-1)
  return last === undefined || last.id === id ? undefined : last.id
}

export function predecessor(all: readonly Item[], id: ItemId): ItemId | null {
  return all[all.findIndex((item) => item.id === id) - 1]?.id ?? null
}

export function moved(all: readonly Item[], id: ItemId, after: ItemId | null): readonly Item[] {
  const item = all.find((one) => one.id === id)
  if (item === undefined || after === id) return all
  const rest = all.filter((one) => one.id !== id)
  const at = after === null ? 0 : rest.findIndex((one) => one.id === after) + 1
  return [...rest.slice(0, at), item, ...rest.slice(at)]
}

export function sameOrder(a: readonly Item[], b: readonly Item[]): boolean {
  return a.length === b.length && a.every((item, at) => item.id === b[at]?.id)
}

/** The items of `shown` in their order, updated with the values from `next`. */
export function heldBack(shown: readonly Item[], next: readonly Item[]): readonly Item[] {
  const latest = new Map(next.map((item) => [item.id, item]))
  return shown.map((item) => latest.get(item.id) ?? item)
}

/** Applies the additions, deletions and values of `next`, but keeps the relative order of items that are already shown. */
export function inPlace(shown: readonly Item[], next: readonly Item[]): readonly Item[] {
  const latest = new Map(next.map((item) => [item.id, item]))
  const stay = shown.flatMap((item) => latest.get(item.id) ?? [])
  const staying = new Set(stay.map((item) => item.id))
  const arrived = new Map<ItemId | null, Item[]>()
  let above: ItemId | null = null
  for (const item of next) {
    if (staying.has(item.id)) above = item.id
    else arrived.set(above, [...(arrived.get(above) ?? []), item])
  }
  return [...(arrived.get(null) ?? []), ...stay.flatMap((item) => [item, ...(arrived.get(item.id) ?? [])])]
}

/** The new items directly below `after`, which are taken to be the result of the user's own add. */
export function arrivedAfter(before: ReadonlySet<ItemId>, next: readonly Item[], after: ItemId | null): readonly ItemId[] {
  const start = after === null ? 0 : next.findIndex((item) => item.id === after) + 1
  const arrived: ItemId[] = []
  for (const item of next.slice(start)) {
    if (before.has(item.id)) break
    arrived.push(item.id)
  }
  return arrived
}

/** How many px the anchor row would move, given the heights of the rows added and removed above it. */
export function shiftOf(
  shown: readonly Item[],
  next: readonly Item[],
  anchor: ItemId,
  heightOf: (id: ItemId) => number,
): { readonly stays: boolean; readonly px: number } {
  const at = next.findIndex((item) => item.id === anchor)
  const was = shown.findIndex((item) => item.id === anchor)
  if (at < 0 || was < 0) return { stays: false, px: 0 }
  const height = (items: readonly Item[]) => items.reduce((sum, item) => sum + heightOf(item.id), 0)
  return { stays: true, px: height(next.slice(0, at)) - height(shown.slice(0, was)) }
}

/** Converts typed lines to items, trimming them and dropping empty ones. */
export function linesOf(text: string): readonly NewItem[] {
  return linesIn(text)
    .map((line) => ({ text: clean(line), done: false }))
    .filter((item) => item.text !== '')
}
