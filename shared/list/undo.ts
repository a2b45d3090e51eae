/** Computes the undo of a user's own command, which must not revert what others did since. */
import { unreachable } from '../assert.ts'
import { COMMANDS, END } from './commands.ts'
import type { Anchor, Back, Command, CommandId } from './commands.ts'
import type { List } from './list.ts'
import type { Slot } from './order.ts'

/**
 * The command that undoes `command`, whose id is `id`. Null if it changes nothing in `before`, the list that the user saw when submitting
 * it (the agreed list with their own earlier commands applied). The undo of an undo is the redo. Only for accepted commands.
 *
 * Undone newest first, each step restores the setter ids of the step before, so that the next undo still applies. An undo that comes too
 * late is refused as `changed` (or `deleted`, `gone`) when it is applied.
 */
export function inverse(before: List, command: Command, id: CommandId): Command | null {
  switch (command.type) {
    case 'skip':
      return null
    case 'add':
      return { type: 'delete', id, untouched: true }
    case 'rename':
      if (command.name === before.name) return null
      return { type: 'rename', name: before.name, back: { from: command.back?.to ?? id, to: before.namedBy } }
    case 'edit':
    case 'check':
    case 'move':
    case 'take':
    case 'delete':
    case 'restore': {
      const slot = before.order.find(command.id)
      return slot === null ? null : inverseOnItem(before, slot, command, id)
    }
    default:
      return unreachable(command)
  }
}

function inverseOnItem(
  before: List,
  slot: Slot,
  command: Command & { type: 'edit' | 'check' | 'move' | 'take' | 'delete' | 'restore' },
  id: CommandId,
): Command | null {
  const { item } = slot
  const back: Back = { from: command.back?.to ?? id, to: slot.setBy[COMMANDS[command.type].sets] }
  switch (command.type) {
    case 'edit':
      return command.text === item.text
        ? null
        : { type: 'edit', id: item.id, revision: item.revision + 1, ...undoBase(command), text: item.text, back }
    case 'check':
      return command.done === item.done ? null : { type: 'check', id: item.id, done: item.done, back }
    case 'move':
      return isInPlace(before, slot, command.after) ? null : { type: 'move', id: item.id, after: slot.previous?.item.id ?? null, back }
    case 'take': {
      const had = item.holder ?? null
      const has = command.taken ? back.from : null
      const isNoop = command.back === undefined && !command.taken && command.from !== had
      return had === has || isNoop ? null : { type: 'take', id: item.id, taken: had !== null, from: has, back }
    }
    case 'delete':
      return slot.deleted ? null : { type: 'restore', id: item.id, back }
    case 'restore':
      return slot.deleted ? { type: 'delete', id: item.id, back } : null
    default:
      return unreachable(command)
  }
}

/** The base text for an edit's undo, so that it reverts only the user's own words if others have changed the text since. */
function undoBase({ was, text }: Command & { type: 'edit' }): { readonly was?: string } {
  return was === undefined ? {} : { was: text }
}

function isInPlace(before: List, slot: Slot, after: Anchor): boolean {
  if (after === END) return before.order.last === slot
  return after === slot.item.id || after === (slot.previous?.item.id ?? null)
}
