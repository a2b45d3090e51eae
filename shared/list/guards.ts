/** Guards, which keep a command from changing what its user has not seen (C30, C39). */
import type { Back, Command, ItemId } from './commands.ts'
import { conditionOf } from './conditions.ts'
import type { List } from './list.ts'

/**
 * Makes an edit, a rename or a delete conditional on its value being as in `seen`, the user's optimistic list. An undo
 * or a redo has its guard already.
 *
 * Texts are guarded with `back` instead of `if`, because the state machine checks it at every level.
 */
export function guarded(command: Command, seen: List): Command {
  if (command.type === 'rename' && seen.namedBy !== null) return { back: { from: seen.namedBy, to: null }, ...command }
  const slot = 'id' in command ? seen.order.find(command.id) : null
  if (command.type === 'edit' && command.back === undefined) {
    const { was, ...edit } = command
    // An edit that changes nothing must not become the setter. With its own text as the base, it overwrites nothing.
    if (edit.text === was || edit.text === slot?.item.text) return { ...edit, was: edit.text }
    // With `was`, the edit would be merged instead of refused.
    return { ...edit, back: { from: slot?.setBy.text ?? edit.id, to: null } }
  }
  const isUnguardedDelete = command.type === 'delete' && command.untouched !== true && command.if === undefined
  return isUnguardedDelete && slot !== null ? { ...command, if: [conditionOf(slot.item)] } : command
}

/** True if an edit would replace a text that arrived while its user was typing. */
export function isStale({ id, was, text }: Command & { type: 'edit' }, seen: List): boolean {
  const current = seen.order.find(id)?.item.text
  return was !== undefined && current !== undefined && was !== current && text !== was && text !== current
}

/** Makes a command conditional on these rows being as in `seen`. */
export function withRowConditions(rows: readonly ItemId[], command: Command, seen: List): Command {
  const conditions = rows.flatMap((id) => {
    const slot = seen.order.find(id)
    return slot === null || slot.deleted ? [] : [conditionOf(slot.item)]
  })
  return conditions.length === 0 ? command : { ...command, if: [...(command.if ?? []), ...conditions] }
}

/** The guard for an untick. Unlike a comparison of values, it also detects a tick that was removed and set again. */
export function unlessTickChanged(seen: List, id: ItemId): { readonly back?: Back } {
  const slot = seen.order.find(id)
  return slot === null ? {} : { back: { from: slot.setBy.done, to: null } }
}
