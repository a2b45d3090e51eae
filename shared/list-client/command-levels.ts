/** Commands that are above their list's level (C32): the level that each needs, and its form at a lower one. */
import { SECTION_LEVEL } from '../limits.ts'
import { forLevel, levelOf, type Command } from '../list/commands.ts'

/** A page's own command as it counts at `level`. Null if the list neither has the level for it nor would rise to it. */
export function ownCommandAt(level: number, command: Command): Command | null {
  return levelOf(command) <= level || levelOf(command) === SECTION_LEVEL ? forLevel(level, command) : null
}
