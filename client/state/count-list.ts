/** Counts a list's open and unseen items, and remembers which ones this browser has shown (K15). */
import { sessionOf } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import { changedBy, type Item, type Slot } from '../../shared/list/order.ts'
import { isSessionOf } from '../../shared/replica/session-name.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { hash } from '../flags.ts'
import { read, write } from '../storage/web-storage.ts'
import { countsOf, type ListCounts } from './list-counts.ts'

interface Viewer {
  readonly room: string
  /** This browser's person id. */
  readonly me: string
  /** The user sees this state of the list. */
  readonly isShown: boolean
}

/** Nothing is unseen in the first state that a browser counts. */
export function countList(list: List, { room, me, isShown }: Viewer): ListCounts {
  const open: Slot[] = []
  let items = 0
  for (let slot = list.order.first; slot !== null; slot = slot.next) {
    if (slot.deleted || slot.item.heading) continue
    items++
    if (!slot.item.done) open.push(slot)
  }
  const counts = { name: list.name, items, open: open.length, unseen: 0 }
  const storageKey = shownKey(room)
  const before = isShown ? null : read('localStorage', storageKey)
  if (before === null) {
    write('localStorage', storageKey, open.map(keyOf).join(' '))
    return counts
  }
  const shown = new Set(before.split(' '))
  const isMine = (slot: Slot): boolean => isSessionOf(me, sessionOf(changedBy(slot, 'done'))?.[0] ?? '')
  return { ...counts, unseen: open.filter((slot) => !shown.has(keyOf(slot)) && !isMine(slot)).length }
}

/** True if the front page has counted something on the server that this copy lacks. */
export function lacksCounted(copy: List | null, record: ListRecord, me: string): boolean {
  const counted = countsOf(record)
  if (!counted?.version) return false
  const own = copy && countList(copy, { room: record.room, me, isShown: false })
  return (['name', 'items', 'open', 'unseen'] as const).some((what) => own?.[what] !== counted[what])
}

/** Returns a test of whether an item was open when this browser last showed the list. */
export function shownAsOpen(room: string): (slot: Slot) => boolean {
  const shown = new Set(read('localStorage', shownKey(room))?.split(' '))
  return (slot) => shown.has(keyOf(slot))
}

const shownKey = (room: string): string => `flotilla:shown:${room}`

/** Cached, because a list that is being edited is counted every second. */
const keys = new WeakMap<Item, string>()

/** A fifth of the id's length, because localStorage has room for only a few megabytes. */
function keyOf({ item }: Slot): string {
  let key = keys.get(item)
  if (key === undefined) keys.set(item, (key = hash(item.id).toString(36)))
  return key
}
