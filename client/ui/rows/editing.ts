/** The text that is being typed into a row, and how it follows changes of the list and reloads of the page. Pure. */
import { predecessor } from './order.ts'
import { clean } from '../../text/clean.ts'
import type { Item, ItemId, Saw } from '../../view.ts'

/** The key of the row that is not an item yet. Item ids never begin with a space. */
export const DRAFT = ' draft'

/**
 * `from` and `revision`: the text that the user began to edit, and its revision. `sent`: the text that was submitted since, but has not
 * appeared in the list yet.
 */
export type Editing = { readonly text: string; readonly from: string; readonly caret: number } & (
  | { readonly what: 'item'; readonly id: ItemId; readonly revision: number; readonly sent?: string }
  /** `isAdded`: the text was already added as an item, which is not in the list yet. */
  | { readonly what: 'draft'; readonly after: ItemId | null; readonly isAdded?: true }
)

export type EditedItem = Editing & { readonly what: 'item' }

export function sawIn({ revision, from, sent }: EditedItem): Saw {
  return { revision, was: sent ?? from }
}

/** Whether there are words that were not submitted yet. */
export function hasTyped({ text, from, sent }: EditedItem): boolean {
  return clean(text) !== sent && text.trim() !== from.trim()
}

/** `items` replace `shown`. */
export function followed(editing: Editing, shown: readonly Item[], items: readonly Item[]): Editing {
  if (editing.what === 'item') {
    const item = items.find(({ id }) => id === editing.id)
    if (item === undefined) return editing
    // Nothing was typed yet, so the field shows the new text.
    if (editing.text === editing.from && item.text !== editing.from)
      return { ...editing, text: item.text, from: item.text, revision: item.revision }
    // Own words that were sent while the page was hidden get their revision only now.
    const isOwn = item.text === editing.from || item.text === editing.sent || item.text === clean(editing.text)
    return isOwn && item.revision !== editing.revision ? { ...editing, from: item.text, revision: item.revision } : editing
  }
  // A new line stays in its place when the item above it is deleted.
  const there = new Set(items.map(({ id }) => id))
  let { after } = editing
  while (after !== null && !there.has(after)) {
    if (!shown.some(({ id }) => id === after)) return editing
    after = predecessor(shown, after)
  }
  return after === editing.after ? editing : { ...editing, after }
}

/** The text that was being typed before a reload, to continue with it. Null if there is none. */
export function resumed(row: Editing): Editing | null {
  const caret = row.text.length
  if (clean(row.text) === '') return null
  if (row.what === 'draft') return row.isAdded ? null : { ...row, caret }
  // What a page sends while it goes may not have been kept. If it was, the list says so.
  const { sent: _, ...typed } = row
  return { ...typed, caret }
}

/** Scripts without spaces between words. */
const WITHOUT_SPACES = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u

/** The text of two lines as one, with a space between them where their script has one. The caret is between them. */
export function joinedTo(above: string, below: string): { readonly text: string; readonly caret: number } {
  const [last = '', next = ''] = [above.at(-1), below.trimStart()[0]]
  const isApart = last === '' || next === '' || /\s/.test(last) || (WITHOUT_SPACES.test(last) && WITHOUT_SPACES.test(next))
  const start = isApart ? above : `${above} `
  return { text: start + below.trimStart(), caret: start.length }
}
