/** Converts a list to and from plain values. Equal lists give equal snapshots, whichever commands led to them. */
import { LIMITS } from '../limits.ts'
import { REFUSALS } from './commands.ts'
import type { CommandId, CommandResult, ItemId, Refusal } from './commands.ts'
import { List } from './list.ts'
import type { NewSlot, WentBack } from './order.ts'
import { ListHistory } from './history.ts'
import type { HistorySnapshot } from './history.ts'
import { restoreSections, snapshotSections, type SectionsSnapshot } from './snapshot-sections.ts'
import { isCount, isFields, isId, isUnicodeText } from './parse.ts'
import { buildItem, ITEM_PROPERTIES, type NoFields } from './item-fields.ts'

/** id, text, revision, done, and the commands that set text, done, place and presence (null: the add itself). */
type ItemRecord = readonly [
  ItemId,
  string,
  number,
  boolean,
  CommandId | null,
  CommandId | null,
  CommandId | null,
  CommandId | null,
]

export interface ListSnapshot extends SectionsSnapshot {
  readonly version: 1
  readonly name: string
  readonly namedBy: CommandId | null
  /** All remembered items in order, including deleted ones. */
  readonly items: readonly ItemRecord[]
  /** The positions of deleted items in `items`, the earliest deleted first. */
  readonly deleted: readonly number[]
  /**
   * The last changes that were undos or redos: the item (-1 for the list), the property (its index in
   * `UNDO_PROPERTIES`, 0 for the name), and the command. Omitted if empty, and therefore always below level 3.
   */
  readonly wentBack?: readonly BackRecord[]
  /**
   * The items that were ever taken, even if they were given back. Omitted if empty, and therefore always below level 4.
   */
  readonly holders?: readonly HolderRecord[]
  /** The items' history. Omitted if empty, and therefore always below level 4. */
  readonly past?: HistorySnapshot
}

type BackRecord = readonly [item: number, what: number, by: CommandId]
/** The command that set the holder, and the undo or redo that did so last, if it was one. */
type HolderRecord = readonly [item: number, taken: boolean, by: CommandId, wentBackBy: CommandId | null]
const UNDO_PROPERTIES = ITEM_PROPERTIES.filter((property) => property !== 'holder')

export function snapshot(list: List): ListSnapshot {
  const items: ItemRecord[] = []
  const positions = new Map<ItemId, number>()
  const holders: HolderRecord[] = []
  const wentBack: BackRecord[] = list.nameWentBackBy === null ? [] : [[-1, 0, list.nameWentBackBy]]
  for (let slot = list.order.first; slot !== null; slot = slot.next) {
    // snapshotSections() stores the headings.
    const { id, text, revision, done, holder, heading: _, ...unstored } = slot.item
    const {
      text: textBy,
      done: doneBy,
      place: placeBy,
      presence: presenceBy,
      holder: holderBy,
      ...unstoredSetters
    } = slot.setBy
    unstored satisfies NoFields
    unstoredSetters satisfies NoFields
    const setter = (by: CommandId): CommandId | null => (by === id ? null : by)
    if (slot.deleted) positions.set(id, items.length)
    for (const [at, property] of UNDO_PROPERTIES.entries()) {
      const by = slot.wentBackBy[property]
      if (by !== undefined) wentBack.push([items.length, at, by])
    }
    const wentBackBy = slot.wentBackBy.holder ?? null
    if (holderBy !== id || wentBackBy !== null) holders.push([items.length, holder !== undefined, holderBy, wentBackBy])
    items.push([id, text, revision, done, setter(textBy), setter(doneBy), setter(placeBy), setter(presenceBy)])
  }
  const deleted = [...list.tombstones].map((id) => positions.get(id)!)
  const history = list.past?.snapshot(items.map(([id]) => id)) ?? null
  const optional = {
    ...(wentBack.length > 0 && { wentBack }),
    ...(holders.length > 0 && { holders }),
    ...(history !== null && { past: history }),
  }
  return { version: 1, name: list.name, namedBy: list.namedBy, items, deleted, ...optional, ...snapshotSections(list) }
}

/** Null if the value is not a valid snapshot of a list. */
export function restore(value: unknown): List | null {
  if (!isFields(value)) return null
  const { version, name, namedBy, items, deleted, wentBack = [], holders = [] } = value
  if (version !== 1 || !isText(name, LIMITS.listName) || !(namedBy === null || isId(namedBy))) return null
  if (!Array.isArray(items) || !items.every(isItemRecord)) return null
  const ids = items.map(([id]) => id)
  if (!isDistinct(ids)) return null
  if (!Array.isArray(deleted) || !deleted.every((at) => isCount(at) && at < items.length) || !isDistinct(deleted)) {
    return null
  }
  if (deleted.length > LIMITS.tombstones || items.length - deleted.length > LIMITS.items) return null
  if (!Array.isArray(wentBack) || !wentBack.every((record) => isBackRecord(record, items.length))) return null
  if (!Array.isArray(holders) || !holders.every((record) => isHolderRecord(record, items.length))) return null
  if (!isDistinct(holders.map(([item]) => item))) return null
  const history = value['past'] === undefined ? new ListHistory() : ListHistory.restore(value['past'], ids)
  if (history === null) return null
  const deletedPositions = new Set<number>(deleted)
  const holderAt = new Map<number, HolderRecord>(holders.map((record) => [record[0], record]))
  const undos = new Map<number, WentBack>()
  for (const [item, property, by] of wentBack) undos.set(item, { ...undos.get(item), [UNDO_PROPERTIES[property]!]: by })
  for (const [item, , , by] of holderAt.values()) if (by !== null) undos.set(item, { ...undos.get(item), holder: by })
  const slots = items.map((record, at) => ({
    ...itemFromRecord(record, deletedPositions.has(at), holderAt.get(at)),
    wentBackBy: undos.get(at),
  }))
  const tombstones = deleted.map((at: number) => slots[at]!.item.id)
  const sections = restoreSections(value, slots)
  return (
    sections &&
    List.of({ name, namedBy, nameWentBackBy: undos.get(-1)?.text ?? null, ...sections, tombstones, past: history })
  )
}

/** Parses a command result from a snapshot. Null if it is invalid. */
export function readResult(value: unknown): CommandResult | null {
  if (!isFields(value)) return null
  const { ok, id, revision, overwrote, reason } = value
  if (ok === false) return isRefusal(reason) ? { ok, reason } : null
  if (ok !== true || typeof overwrote !== 'boolean') return null
  if (id === null && revision === null) return { ok, id, revision, overwrote }
  return isId(id) && isCount(revision) ? { ok, id, revision, overwrote } : null
}

function itemFromRecord(
  record: ItemRecord,
  deleted: boolean,
  [, taken, holder]: HolderRecord | readonly [] = [],
): NewSlot {
  const [id, text, revision, done, textBy, doneBy, placeBy, presenceBy] = record
  const setBy = {
    text: textBy ?? id,
    done: doneBy ?? id,
    place: placeBy ?? id,
    presence: presenceBy ?? id,
    holder: holder ?? id,
  }
  // restoreSections() marks the headings.
  const item = buildItem({
    id,
    text,
    revision,
    done,
    holder: taken === true ? setBy.holder : undefined,
    heading: undefined,
  })
  return { item, setBy, deleted }
}

function isItemRecord(value: unknown): value is ItemRecord {
  if (!Array.isArray(value) || value.length !== 8) return false
  const record = value as readonly unknown[]
  const [id, revision] = [record[0], record[2]]
  const isShaped =
    isId(id) &&
    isText(record[1], LIMITS.itemText) &&
    isCount(revision) &&
    revision >= 1 &&
    typeof record[3] === 'boolean'
  const isSetter = (by: unknown): boolean => by === null || (isId(by) && by !== id)
  return isShaped && isSetter(record[4]) && isSetter(record[5]) && isSetter(record[6]) && isSetter(record[7])
}

function isBackRecord(value: unknown, itemCount: number): value is BackRecord {
  if (!Array.isArray(value) || value.length !== 3) return false
  const [item, property, by] = value as readonly unknown[]
  if (item === -1) return property === 0 && isId(by)
  return isCount(item) && item < itemCount && isCount(property) && property < UNDO_PROPERTIES.length && isId(by)
}

function isHolderRecord(value: unknown, itemCount: number): value is HolderRecord {
  if (!Array.isArray(value) || value.length !== 4) return false
  const [item, taken, by, wentBackBy] = value as readonly unknown[]
  return (
    isCount(item) &&
    item < itemCount &&
    typeof taken === 'boolean' &&
    isId(by) &&
    (wentBackBy === null || isId(wentBackBy))
  )
}

function isText(value: unknown, max: number): value is string {
  return isUnicodeText(value) && value.length <= max
}

function isDistinct(values: readonly unknown[]): boolean {
  return new Set(values).size === values.length
}

function isRefusal(value: unknown): value is Refusal {
  return REFUSALS.some((reason) => reason === value)
}
