/**
 * The newest edits of each item since this tab opened the list. If an edit was made without having seen all of them,
 * they show whose words were lost.
 */
import type { CommandId, ItemId } from '../list/commands.ts'
import { wordsOf } from '../list/text-merge.ts'

const ITEMS_MAX = 1_000
const EDITS_MAX = 20

interface RecentEdit {
  /** The revision that this edit made. */
  readonly revision: number
  readonly by: CommandId
  readonly added: readonly string[]
}

export class RecentEdits {
  /** By item, most recently edited last. */
  readonly #edits = new Map<ItemId, readonly RecentEdit[]>()

  add(
    item: ItemId,
    { revision, by, before, after }: { revision: number; by: CommandId; before: string; after: string },
  ): void {
    const had = new Set(wordsOf(before))
    const added = wordsOf(after).filter((word) => !had.has(word))
    const edits = [...(this.#edits.get(item) ?? []), { revision, by, added }].slice(-EDITS_MAX)
    this.#edits.delete(item)
    this.#edits.set(item, edits)
    const [oldest] = this.#edits.keys()
    if (this.#edits.size > ITEMS_MAX) this.#edits.delete(oldest!)
  }

  /**
   * The edits after `revision` whose added words are not all in `text`. An edit that only removed words always counts.
   */
  missingIn(item: ItemId, revision: number, text: string): readonly CommandId[] {
    const there = new Set(wordsOf(text))
    const later = (this.#edits.get(item) ?? []).filter((edit) => edit.revision > revision)
    return later.filter(({ added }) => !added.length || !added.every((word) => there.has(word))).map(({ by }) => by)
  }
}
