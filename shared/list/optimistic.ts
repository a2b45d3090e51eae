/** What the user sees: the agreed list with their own pending commands applied, in the order of submission. */
import { commandId, levelOf } from './commands.ts'
import type { Command, CommandId, CommandResult, ItemId } from './commands.ts'
import type { Item, List } from './list.ts'

export interface Pending {
  readonly session: string
  readonly seq: number
  readonly command: Command
}

export interface RefusedListCommand {
  readonly id: CommandId
  readonly command: Command
  readonly reason: Extract<CommandResult, { ok: false }>['reason']
}

export interface OptimisticList {
  readonly name: string
  /**
   * Unchanged items are the same objects as in the agreed view. Computed on demand, with a pass over the whole list.
   */
  readonly items: readonly Item[]
  /** The list with all pending commands applied, from which the next command's undo is computed. */
  readonly list: List
  /** The pending commands that `list` has refused. Their results will be the same, unless the agreed list changes. */
  readonly refused: readonly RefusedListCommand[]
}

/**
 * `pending` is in the order of submission and has no command that `agreed` has applied. `agreed` does not change.
 * `previous` is an earlier result. Its list is reused, so that the work does not depend on the number of items, and it
 * must not be used afterwards.
 */
export function overlay(
  level: number,
  agreed: List,
  pending: readonly Pending[],
  previous: OptimisticList | null = null,
): OptimisticList {
  const list = agreed.clone(previous?.list)
  const refused: RefusedListCommand[] = []
  for (const { session, seq, command } of pending) {
    const id = commandId(session, seq)
    // A pending command may be waiting for the list to rise to its level.
    const result = list.apply(Math.max(level, levelOf(command)), command, { id })
    if (!result.ok) refused.push({ id, command, reason: result.reason })
  }
  return {
    name: list.name,
    list,
    refused,
    get items() {
      return list.view().items
    },
  }
}

/** Null if the item is deleted or unknown. */
export function visibleItem(list: List, id: ItemId): Item | null {
  const slot = list.order.find(id)
  return slot === null || slot.deleted ? null : slot.item
}

/**
 * The nearest visible item above a deleted one, so that a row can be shown in its place. Null at the start, or if its
 * tombstone was evicted.
 */
export function visibleBefore(list: List, id: ItemId): ItemId | null {
  let slot = list.order.find(id)?.previous ?? null
  while (slot?.deleted === true) slot = slot.previous
  return slot?.item.id ?? null
}
