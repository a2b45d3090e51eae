/** Commands that are above their list's level (C32): the level that each needs, and its form at a lower one. */
import type { LevelNeed } from '../host/hosted-replica.ts'
import { CONFLICT_LEVEL, LIMITS, PUSH_LEVEL, SECTION_LEVEL } from '../limits.ts'
import { forLevel, levelOf, type Command } from '../list/commands.ts'
import { isFields, parseCommand } from '../list/parse.ts'
import { parseAddressCommand } from '../list/push-addresses.ts'
import { parseReplace } from '../list/replacement.ts'
import { parseUnion } from '../list/union.ts'

/** See `OnDemand`. `value` is an unpacked command of any kind, and `levelMax` the highest level of this build. */
export function levelNeededBy(value: unknown, levelMax: number): LevelNeed {
  switch (isFields(value) ? value['type'] : null) {
    case 'replace':
      // An older tab must not be able to prevent a replacement, since it may be the one that should lose access.
      return parseReplace(value, levelMax) === null ? null : 'forced'
    case 'subscribe':
    case 'unsubscribe':
      return parseAddressCommand(value, levelMax) === null ? null : PUSH_LEVEL
    case 'union':
      return levelNeededByUnion(value)
    default: {
      const command = parseCommand(value, SECTION_LEVEL)
      return command.ok && levelOf(command.value) === SECTION_LEVEL ? SECTION_LEVEL : null
    }
  }
}

function levelNeededByUnion(value: unknown): LevelNeed {
  const union = parseUnion(value, CONFLICT_LEVEL)
  if (union !== null) return union.conflicts === undefined ? null : CONFLICT_LEVEL
  return parseUnion(value, SECTION_LEVEL) === null ? null : SECTION_LEVEL
}

/** A page's own command as it counts at `level`. Null if the list neither has the level for it nor would rise to it. */
export function ownCommandAt(level: number, command: Command): Command | null {
  return levelOf(command) <= level || levelOf(command) === SECTION_LEVEL ? forLevel(level, command) : null
}

/** The command for a list that stays at `level`. Null if it has no form there. */
export function downgraded(level: number, command: Command): Command | null {
  const older = withoutSections(command)
  return levelOf(older) > level ? null : forLevel(level, older)
}

/** The text of a heading in a list that cannot have headings. */
export function headingAsText(text: string): string {
  return text.length < LIMITS.itemText ? `${text}:` : text
}

/**
 * A list below level 6 has no sections. A new heading becomes an item there, so that its text and the adds below it are
 * not lost.
 */
function withoutSections(command: Command): Command {
  if (command.type === 'add' && command.heading) {
    const { heading: _, ...item } = command
    return withoutSections({ ...item, text: headingAsText(item.text) })
  }
  if (command.type !== 'add' && command.type !== 'move') return command
  const { section: _, ...rest } = command
  return rest
}
