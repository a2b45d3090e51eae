/**
 * Conditions of commands: what the user saw when choosing an action. A command whose conditions no longer hold is
 * refused (C30).
 */
import type { Command, Condition } from './commands.ts'
import type { Item, Order } from './order.ts'

/** The item still has this text, and is still done if `done` is true. */
export function conditionOf({ id, text, done }: Pick<Item, 'id' | 'text' | 'done'>): Condition {
  return { id, textHash: hashOf(text), ...(done && { done }) }
}

export function conditionsHold(order: Pick<Order, 'find'>, command: Command): boolean {
  if (command.if === undefined) return true
  // Deleting an item that is deleted already changes nothing, so there is nothing to protect.
  if (command.type === 'delete' && order.find(command.id)?.deleted !== false) return true
  return command.if.every(({ id, textHash, done }) => {
    const slot = order.find(id)
    return slot?.deleted === false && hashOf(slot.item.text) === textHash && (done === undefined || slot.item.done)
  })
}

export function withoutConditions(command: Command): Command {
  const { if: _, ...unconditional } = command
  return unconditional
}

/**
 * 32-bit FNV-1a over UTF-16 units. The texts themselves would not fit into one entry, and revisions differ between
 * reconciled clusters. It is part of level 5 and must never change.
 */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash >>> 0
}
