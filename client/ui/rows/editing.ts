/** The state of an inline edit, with pure functions that adapt it to list changes and page reloads. */
import { predecessor } from './order.ts'
import { clean } from '../../text/clean.ts'
import type { Item, ItemId, EditBase } from '../../view.ts'

/** The key of the draft row, which is not an item yet. Item ids never begin with a space. */
export const DRAFT = ' draft'

/**
 * `from` and `revision`: the text that the user began to edit, and its revision. `sent`: the text that was submitted
 * since, but has not appeared in the list yet.
 */
export type Editing = { readonly text: string; readonly from: string; readonly caret: number } & (
  | { readonly what: 'item'; readonly id: ItemId; readonly revision: number; readonly sent?: string }
  /** `isAdded`: the text has been submitted as a new item, which is not in the list yet. */
  | { readonly what: 'draft'; readonly after: ItemId | null; readonly isAdded?: true }
)

export type EditedItem = Editing & { readonly what: 'item' }

export function editBase({ revision, from, sent }: EditedItem): EditBase {
  return { revision, was: sent ?? from }
}

/** Whether the field has changes that were not submitted yet. */
export function hasTyped({ text, from, sent }: EditedItem): boolean {
  return clean(text) !== sent && text.trim() !== from.trim()
}

/** Adapts an edit to a list change from `shown` to a new version, whose items `find` looks up. */
export function rebaseEdit(editing: Editing, shown: readonly Item[], find: (id: ItemId) => Item | undefined): Editing {
  if (editing.what === 'item') {
    const item = find(editing.id)
    if (item === undefined) return editing
    // The user has not typed anything yet, so adopt the new text.
    if (editing.text === editing.from && item.text !== editing.from) {
      return { ...editing, text: item.text, from: item.text, revision: item.revision }
    }
    // The user's own text, submitted while the page was hidden, gets its revision only now.
    const isOwn = item.text === editing.from || item.text === editing.sent || item.text === clean(editing.text)
    return isOwn && item.revision !== editing.revision
      ? { ...editing, from: item.text, revision: item.revision }
      : editing
  }
  // A draft row keeps its position when the item above it is deleted.
  let { after } = editing
  while (after !== null && find(after) === undefined) {
    if (!shown.some(({ id }) => id === after)) return editing
    after = predecessor(shown, after)
  }
  return after === editing.after ? editing : { ...editing, after }
}

/** Restores an edit from before a reload. Null if there is nothing to continue. */
export function resumeEdit(row: Editing): Editing | null {
  const caret = row.text.length
  if (clean(row.text) === '') return null
  if (row.what === 'draft') return row.isAdded ? null : { ...row, caret }
  // Text submitted during unload may not have been persisted, so forget that it was sent. If it was, the list will show
  // it.
  const { sent: _, ...typed } = row
  return { ...typed, caret }
}

/** Scripts without spaces between words. */
const WITHOUT_SPACES = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u

/** Joins two lines, with a space unless their script uses none. The caret goes at the join. */
export function joinLines(above: string, below: string): { readonly text: string; readonly caret: number } {
  const [last = '', next = ''] = [above.at(-1), below.trimStart()[0]]
  const needsNoSpace =
    last === '' || next === '' || /\s/.test(last) || (WITHOUT_SPACES.test(last) && WITHOUT_SPACES.test(next))
  const start = needsNoSpace ? above : `${above} `
  return { text: start + below.trimStart(), caret: start.length }
}
