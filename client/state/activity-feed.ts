/** What others did since this page opened. */
import type { Command } from '../../shared/list/commands.ts'
import type { ItemId, ActivityEntry, Person } from '../view.ts'

const NEWS_MAX = 50

export class NewsOfOthers {
  #all: readonly ActivityEntry[] = []
  #count = 0

  /** The newest is last. */
  get all(): readonly ActivityEntry[] {
    return this.#all
  }

  /** `text`: the text of the item. Null while the tab moves to another cluster, if the shown copy does not have the item yet. */
  add(
    command: Command,
    { by, item, text }: { readonly by: Person | null; readonly item: ItemId | null; readonly text: string | null },
  ): void {
    const did = deedOf(command)
    if (did === null) return
    const what = command.type === 'rename' ? command.name : (text ?? ('text' in command ? command.text : null))
    if (what === null) return
    this.#all = [...this.#all, { number: ++this.#count, by, did, item, what }].slice(-NEWS_MAX)
  }
}

// Describes somebody's command for the page.

/** Null if there is nothing to tell. */
function deedOf(command: Command): ActivityEntry['did'] | null {
  const did = {
    add: 'added',
    edit: 'edited',
    move: 'moved',
    delete: 'deleted',
    restore: 'added',
    rename: 'renamed',
    take: command.type === 'take' && command.taken ? 'took' : 'returned',
    skip: null,
    check: command.type === 'check' && command.done ? 'finished' : 'reopened',
  } as const
  return did[command.type]
}
