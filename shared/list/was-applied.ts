/**
 * Infers from the list's contents whether a command was applied. After its session has expired, this is the only
 * evidence.
 */
import { COMMANDS } from './commands.ts'
import type { Command, CommandId, CommandResult } from './commands.ts'
import type { List } from './list.ts'

/**
 * The command's result if the list shows that it was applied. Otherwise `unknown`: it may have been applied and then
 * overwritten.
 */
export function inferResult(list: List, command: Command, id: CommandId): CommandResult {
  if (command.type === 'skip') return { ok: false, reason: 'skipped' }
  if (command.type === 'rename' || command.type === 'sort' || command.type === 'clear') {
    const setter = { rename: list.namedBy, sort: list.sortedBy, clear: list.clearedBy }[command.type]
    return setter === id ? { ok: true, id: null, revision: null, overwrote: false } : UNKNOWN
  }
  const slot = list.order.find(command.type === 'add' ? id : command.id)
  if (slot === null || (command.type !== 'add' && slot.setBy[COMMANDS[command.type].sets] !== id)) return UNKNOWN
  return { ok: true, id: slot.item.id, revision: slot.item.revision, overwrote: false }
}

const UNKNOWN: CommandResult = { ok: false, reason: 'unknown' }
