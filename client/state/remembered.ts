/**
 * What a list remembers for suggestions. It is derived from the items, tombstones and history, so all members have the
 * same, and their limits bound it.
 */
import type { Minutes } from '../../shared/list/commands.ts'
import type { ListHistory } from '../../shared/list/history.ts'
import type { List } from '../../shared/list/list.ts'
import type { OptimisticList } from '../../shared/list/optimistic.ts'
import type { Item, Slot } from '../../shared/list/order.ts'
import { lastSectionOf, startsSection } from '../../shared/list/sections.ts'
import type { RememberedItem } from '../view.ts'

const BRIEF: Minutes = 1

const cache = new WeakMap<OptimisticList, readonly RememberedItem[]>()

/** Includes pending edits, so that it also works without a majority. `past` is the agreed list's history. */
export function rememberedIn(overlay: OptimisticList, past: ListHistory | null): readonly RememberedItem[] {
  let all = cache.get(overlay)
  if (all === undefined) cache.set(overlay, (all = derive(overlay.list, past)))
  return all
}

function derive(list: List, past: ListHistory | null): readonly RememberedItem[] {
  const all: RememberedItem[] = []
  const add = (slot: Slot, section: Item | null): void => {
    if (!slot.cleared && !slot.item.heading) all.push(remember(slot, section, past))
  }
  for (const id of list.tombstones) add(list.order.find(id)!, lastSectionOf(list, id))
  let heading: Item | null = null
  for (let slot = list.order.first; slot !== null; slot = slot.next) {
    if (startsSection(slot)) heading = slot.item
    else if (!slot.deleted) add(slot, heading)
  }
  return all
}

function remember({ item, deleted }: Slot, section: Item | null, past: ListHistory | null): RememberedItem {
  const events = past?.of(item.id) ?? []
  const unticks = events.filter(({ did }) => did === 'reopened').length
  const [from, to] = [past?.addedAt(item.id) ?? null, events.at(-1)?.at ?? null]
  const isBrief = deleted && !item.done && unticks === 0 && from !== null && to !== null && to - from <= BRIEF
  return { text: item.text, times: 1 + unticks, section, isBrief }
}
