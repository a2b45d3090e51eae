/** Computes the undo of a user's own command, which must not revert what others did since. */
import { unreachable } from '../assert.ts'
import { COMMANDS } from './commands.ts'
import type { Back, Command, CommandId } from './commands.ts'
import { conditionOf } from './conditions.ts'
import type { List } from './list.ts'
import type { Slot } from './order.ts'
import { headingOf, movementOf, startsSection } from './sections.ts'
import { inverseSort } from './sort.ts'

/**
 * The command that undoes `command`, whose id is `id`. Null if it changes nothing in `before`, the list that the user
 * saw when submitting it (the agreed list with their own earlier commands applied). The undo of an undo is the redo.
 * Only for accepted commands.
 *
 * Undone newest first, each step restores the setter ids of the step before, so that the next undo still applies. An
 * undo that comes too late is refused as `changed` (or `deleted`, `gone`) when it is applied.
 */
export function inverse(before: List, command: Command, id: CommandId): Command | null {
  switch (command.type) {
    case 'skip':
    case 'clear':
      return null
    case 'add':
      // The undo of a merging edit restores a setter that hides other users' words, so the text must match too.
      return { type: 'delete', id, untouched: true, if: [conditionOf({ id, text: command.text, done: false })] }
    case 'rename':
      if (command.name === before.name) return null
      return { type: 'rename', name: before.name, back: { from: command.back?.to ?? id, to: before.namedBy } }
    case 'sort': {
      const sort = inverseSort(before, command)
      return sort && { ...sort, back: { from: command.back?.to ?? id, to: before.sortedBy } }
    }
    case 'edit':
    case 'check':
    case 'convert':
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
  command: Command & { type: 'edit' | 'check' | 'convert' | 'move' | 'take' | 'delete' | 'restore' },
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
      return movementOf(before.order, slot, command) === null
        ? null
        : { type: 'move', id: item.id, ...placeOf(before, slot), back }
    case 'convert': {
      if (command.heading === (item.heading === true)) return null
      const previousState = {
        ...(item.done && { wasDone: true as const }),
        ...(item.holder !== undefined && { wasTaken: true as const }),
      }
      return { type: 'convert', id: item.id, heading: !command.heading, ...previousState, back }
    }
    case 'take': {
      const oldHolder = item.holder ?? null
      const newHolder = command.taken ? back.from : null
      const isNoop = command.back === undefined && !command.taken && command.from !== oldHolder
      return oldHolder === newHolder || isNoop
        ? null
        : { type: 'take', id: item.id, taken: oldHolder !== null, from: newHolder, back }
    }
    case 'delete':
      return slot.deleted ? null : { type: 'restore', id: item.id, back }
    case 'restore':
      return slot.deleted ? { type: 'delete', id: item.id, back } : null
    default:
      return unreachable(command)
  }
}

/**
 * The base text for an edit's undo, so that it reverts only the user's own words if others have changed the text since.
 */
function undoBase({ was, text }: Command & { type: 'edit' }): { readonly was?: string } {
  return was === undefined ? {} : { was: text }
}

type Place = Pick<Command & { type: 'move' }, 'after' | 'section'>

/** Where a slot is, in terms that still lead to the same section after its neighbour has moved. */
function placeOf(list: List, slot: Slot): Place {
  const after = slot.previous?.item.id ?? null
  if (!list.hasHeadings) return { after }
  const section = headingOf(slot.previous)?.item.id ?? null
  return startsSection(slot) ? { after: section } : { after, section }
}
