/** The plainest oracle: with a single author, a list equals an array to which the same edits were applied. */
import { END, type Command } from '../../../shared/list/commands.ts'
import type { Item } from '../../../shared/list/list.ts'
import type { Prng } from '../../../shared/sim/prng.ts'

interface Row {
  text: string
  done: boolean
  /** Only such rows are edited. Their texts are unique, and so identify them even if a merge changes their ids. */
  readonly isOwn: boolean
}

const describe = (rows: readonly Pick<Item, 'text' | 'done'>[]): string =>
  JSON.stringify(rows.map(({ text, done }) => `${done ? '[x] ' : ''}${text}`))

export class ArrayChecker {
  readonly #rows: Row[]
  #texts = 0

  constructor(items: readonly Item[]) {
    this.#rows = items.map(({ text, done }) => ({ text, done, isOwn: false }))
  }

  /** Null if the items equal the array. */
  differenceFrom(items: readonly Item[]): string | null {
    const [found, expected] = [describe(items), describe(this.#rows)]
    return found === expected ? null : `${found} instead of ${expected}`
  }

  append(): Command {
    const text = this.#newText()
    this.#rows.push({ text, done: false, isOwn: true })
    return { type: 'add', after: END, text }
  }

  /** Applies a random edit to the array, and returns it as the command of a page that shows the same rows. */
  edit(shown: readonly Item[], prng: Prng): Command {
    const rows = this.#rows
    const itemOf = (row: Row): Item => shown.find(({ text }) => text === row.text)!
    const own = rows.filter(({ isOwn }) => isOwn)
    const kind = own.length === 0 ? 'add' : prng.pick(['add', 'add', 'tick', 'tick', 'text', 'move', 'delete'] as const)
    const text = this.#newText()
    const insert = (row: Row): string | null => {
      const anchor = prng.pick([null, END, ...own.filter((other) => other !== row)] as const)
      rows.splice(anchor === null ? 0 : anchor === END ? rows.length : rows.indexOf(anchor) + 1, 0, row)
      return anchor === null || anchor === END ? anchor : itemOf(anchor).id
    }
    if (kind === 'add') return { type: 'add', after: insert({ text, done: false, isOwn: true }), text }
    const row = prng.pick(own)
    const { id, revision, text: was } = itemOf(row)
    if (kind === 'tick') return { type: 'check', id, done: (row.done = !row.done) }
    if (kind === 'text') return { type: 'edit', id, revision, was, text: (row.text = text) }
    rows.splice(rows.indexOf(row), 1)
    return kind === 'delete' ? { type: 'delete', id } : { type: 'move', id, after: insert(row) }
  }

  #newText(): string {
    return `offline${++this.#texts}w`
  }
}
