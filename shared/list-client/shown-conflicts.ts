/** Which conflicts a page shows, and what using the other version means for the list as it is now. */
import { END, sessionOf } from '../list/commands.ts'
import type { Command } from '../list/commands.ts'
import { awaits, textOf } from '../list/conflicts.ts'
import type { Conflict, RecordedConflict } from '../list/conflicts.ts'
import type { List } from '../list/list.ts'
import { changedBy } from '../list/order.ts'
import type { Setters, Slot } from '../list/order.ts'
import { personOf } from '../replica/session-name.ts'

export interface OpenConflict extends Conflict {
  /** The losing version is this browser's. */
  readonly isOwn: boolean
}

/** The viewing user and the connected people, by `personOf` ids. */
export interface Viewer {
  readonly person: string
  /** The people in connected tabs. */
  readonly present: ReadonlySet<string>
}

/**
 * G13: authors see a conflict until they resolve it. An absent author may never return, so meanwhile all other users
 * see it, until one of them dismisses it.
 */
export function shownTo(
  { person, present }: Viewer,
  conflicts: readonly RecordedConflict[],
  list: List,
): readonly OpenConflict[] {
  return conflicts.flatMap((conflict) => {
    const { id, what, authors } = conflict
    const isOwn = authors.includes(person)
    const isShown = awaits(conflict, person) && (isOwn || !authors.some((author) => present.has(author)))
    const use = isShown ? applicable(conflict, list) : null
    return use === null ? [] : [{ id, what, use, isOwn }]
  })
}

/** The commands that give the list the losing version now. Null if nothing is left to decide. */
export function applicable(conflict: RecordedConflict, list: List): readonly Command[] | null {
  const { use, authors } = conflict
  const [first] = use
  if (first === undefined || first.type === 'skip' || first.type === 'sort' || first.type === 'clear') return null
  if (first.type === 'rename') return first.name === list.name ? null : use
  if (first.type === 'add') {
    return first.after === null || list.order.find(first.after) !== null ? use : [{ ...first, after: END }]
  }
  const slot = list.order.find(first.id)
  // A text is still offered after its item was deleted, because the deleting user may never have seen that text.
  if (slot === null) return first.type === 'edit' || first.type === 'restore' ? [additionOf(conflict)] : null
  const isSetByAuthor = (what: keyof Setters): boolean => {
    const by = changedBy(slot, what)
    return by !== slot.item.id && authors.includes(personOf(sessionOf(by)?.[0] ?? by))
  }
  if (!use.some((command) => wouldChange(command, slot))) return null
  if (first.type === 'restore') return use
  if (slot.deleted) {
    return first.type === 'edit' && !isSetByAuthor('presence') ? [{ type: 'restore', id: first.id }, first] : null
  }
  if (first.type === 'check' && slot.item.heading) {
    return [{ type: 'convert', id: first.id, heading: false, wasDone: true }]
  }
  if (first.type === 'take') {
    return isSetByAuthor('holder') || slot.item.heading ? null : [{ ...first, from: slot.item.holder ?? null }]
  }
  return use
}

function additionOf(conflict: Conflict): Command {
  const heading = conflict.use.some((command) => command.type === 'convert' && command.heading)
  return { type: 'add', after: END, text: textOf(conflict), ...(heading && { heading }) }
}

function wouldChange(command: Command, { item, deleted }: Slot): boolean {
  if (command.type === 'edit') return command.text !== item.text
  if (command.type === 'check') return command.done !== item.done
  if (command.type === 'convert') return command.heading !== (item.heading === true)
  return command.type !== 'restore' || deleted
}
