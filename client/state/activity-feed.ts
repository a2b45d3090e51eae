/** The activity feed: changes made by others since this page opened. */
import type { Command } from '../../shared/list/commands.ts'
import type { ItemId, ActivityEntry, Person } from '../view.ts'
import { isMergeCommand } from './section-merge.ts'

const MAX_ENTRIES = 50

interface Subject {
  readonly by: Person | null
  readonly item: ItemId | null
  /** The item's text. It is null while the tab switches clusters, if the displayed copy does not have the item yet. */
  readonly text: string | null
  readonly heading?: true | undefined
}

export class ActivityFeed {
  #all: readonly ActivityEntry[] = []
  #count = 0

  /** Oldest entry first. */
  get all(): readonly ActivityEntry[] {
    return this.#all
  }

  add(command: Command, { by, item, text, heading }: Subject): void {
    const did = verbOf(command)
    if (did === null || isMergeCommand(command)) return
    const what =
      command.type === 'rename'
        ? command.name
        : command.type === 'sort'
          ? ''
          : (text ?? ('text' in command ? command.text : null))
    if (what === null) return
    this.#all = [...this.#all, { number: ++this.#count, by, did, item, what, ...(heading && { heading }) }].slice(
      -MAX_ENTRIES,
    )
  }
}

/** The feed's verb for a command. Null for commands that the feed omits. */
function verbOf(command: Command): ActivityEntry['did'] | null {
  const did = {
    add: 'added',
    edit: 'edited',
    convert: 'edited',
    move: 'moved',
    sort: 'sorted',
    clear: null,
    delete: 'deleted',
    restore: 'added',
    rename: 'renamed',
    take: command.type === 'take' && command.taken ? 'took' : 'returned',
    skip: null,
    check: command.type === 'check' && command.done ? 'finished' : 'reopened',
  } as const
  return did[command.type]
}
