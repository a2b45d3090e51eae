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
  /** The edit gave another text than its author wrote. */
  readonly isMerged: boolean
  readonly isUndo: boolean
  /** The item's text after the edit. */
  readonly after: string
}

type AppliedEdit = Omit<RecentEdit, 'added'> & { readonly before: string }

export class RecentEdits {
  /** By item, most recently edited last. */
  readonly #edits = new Map<ItemId, readonly RecentEdit[]>()

  add(item: ItemId, { before, ...edit }: AppliedEdit): void {
    const had = new Set(wordsOf(before))
    const added = wordsOf(edit.after).filter((word) => !had.has(word))
    const edits = [...(this.#edits.get(item) ?? []), { ...edit, added }].slice(-EDITS_MAX)
    this.#edits.delete(item)
    this.#edits.set(item, edits)
    const [oldest] = this.#edits.keys()
    if (this.#edits.size > ITEMS_MAX) this.#edits.delete(oldest!)
  }

  /** The newest edit that gave the item this text, other than an undo or a redo. */
  writerOf(item: ItemId, text: string): CommandId | null {
    return this.#edits.get(item)?.findLast(({ after, isUndo }) => after === text && !isUndo)?.by ?? null
  }

  wasMerged(item: ItemId, command: CommandId | null): boolean {
    return this.#edits.get(item)?.some(({ by, isMerged }) => by === command && isMerged) === true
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
