/**
 * Decides which edits get a timestamp. An item's history coalesces quick edits of one session, and keeps only the last
 * text. It spares an edit without a time, so one that removes words gets none (C39e).
 */
import type { Command, ItemId } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import { wordsOf } from '../../shared/list/text-merge.ts'

/** Edits are coalesced if their whole minutes differ by at most one. */
const COALESCED_WITHIN_MS = 120_000

export class EditTimes {
  /** When this page last edited each item with a timestamp. */
  readonly #editedAt = new Map<ItemId, number>()

  /** Call once for each submitted command. `before`: the list as the user sees it. */
  isTimed(command: Command, before: List): boolean {
    if (command.type !== 'edit') return true
    const isQuick = Date.now() - (this.#editedAt.get(command.id) ?? -Infinity) < COALESCED_WITHIN_MS
    if (isQuick && removesWords(before.order.find(command.id)?.item.text ?? '', command.text)) return false
    this.#editedAt.set(command.id, Date.now())
    return true
  }
}

const removesWords = (from: string, to: string): boolean => {
  const remaining = new Set(wordsOf(to))
  return wordsOf(from).some((word) => !remaining.has(word))
}
