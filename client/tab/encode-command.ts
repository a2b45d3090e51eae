/** Encodes a command for the list's feature level, with a timestamp in minutes from this device's clock. */
import { forLevel } from '../../shared/list/commands.ts'
import type { Command } from '../../shared/list/commands.ts'
import { toWellFormed } from '../../shared/unicode.ts'
import { packCommand } from '../../shared/wire/commands.ts'

const MINUTE_MS = 60_000

export function bytesOf(command: Command, level: number, isTimed = true): Uint8Array {
  const { at: _, ...untimed } = withWellFormedText(command)
  const time = isTimed && { at: Math.max(0, Math.floor(Date.now() / MINUTE_MS)) }
  return packCommand(forLevel(level, { ...untimed, ...time }))
}

/** Replaces unpaired surrogates, which a truncated string may contain, because every decoder would reject them. */
function withWellFormedText(command: Command): Command {
  switch (command.type) {
    case 'add':
      return { ...command, text: toWellFormed(command.text) }
    case 'edit': {
      const was = command.was === undefined ? {} : { was: toWellFormed(command.was) }
      return { ...command, ...was, text: toWellFormed(command.text) }
    }
    case 'rename':
      return { ...command, name: toWellFormed(command.name) }
    case 'check':
    case 'move':
    case 'convert':
    case 'sort':
    case 'clear':
    case 'take':
    case 'delete':
    case 'restore':
    case 'skip':
      return command
    default:
      // oxlint-disable-next-line typescript/no-unsafe-never -- an exhaustiveness check
      return command satisfies never
  }
}
