/** UI texts about items: their status, and why an edit was refused. */
import { textsOf } from '../../i18n/language.svelte.ts'
import { charactersFrom } from '../../../shared/graphemes.ts'
import type { SizeFailure } from '../../text/size.ts'
import type { Item, Person, EditRefusal, Stored, Typist } from '../../view.ts'
import { nameOf } from './general.ts'

export const TEXT_MAX = 2_000

export const ITEMS_MAX = 5_000

export const ITEM = textsOf('items')
/** Texts for the bulk actions on done items. */
export const ALL_DONE = textsOf('allDone')
export const SECTIONS = textsOf('sections')

/** The label of the commit progress ring around a checkbox. */
export function pendingText({ storedIn, of }: Stored): string {
  return ITEM.pendingBrief(storedIn, of)
}

/** The status line in an item's menu. `storedAt`: how many tabs store its latest agreed change, if known. */
export function itemStatusText({ status }: Item, storedAt: Stored | null): string {
  if (status.is === 'pending') return ITEM.pending(status.storedIn, status.of)
  if (status.is === 'refused') return ITEM.refused
  return storedAt === null ? ITEM.agreed : ITEM.agreedIn(storedAt.storedIn, storedAt.of)
}

/** Says who else is editing an item. `too`: this user is editing it as well. */
export function typingText({ by, me }: Typist, too: boolean): string {
  if (me) return ITEM.youType
  return too ? ITEM.isTypingToo(nameOf(by)) : ITEM.isTyping(nameOf(by))
}

/**
 * The limit is in UTF-16 units, of which an emoji takes several. For such texts, the message says how many characters
 * to remove.
 */
export function tooLong(text: string): string {
  // Skip the grapheme count for very long texts.
  const isCounted = text.length <= 10 * TEXT_MAX && charactersFrom(text, 0) < text.length
  const over = isCounted ? charactersFrom(text, TEXT_MAX) : 0
  return over > 0 ? ITEM.tooLongBy(over) : ITEM.tooLong(TEXT_MAX)
}

/** Explains why a pasted or imported text is too large for a list. */
export function sizeFailureText(why: SizeFailure): string {
  return why === 'long-line' ? ITEM.lineTooLong(TEXT_MAX) : ITEM.tooManyLines(ITEMS_MAX)
}

/** Explains why an edit was refused. `text`: the item's text. */
export function refusalText(why: EditRefusal, by: Person | null, text = ''): string {
  switch (why) {
    case 'deleted':
      return by === null ? ITEM.wasDeleted : ITEM.theyDeleted(nameOf(by))
    case 'gone':
      return ITEM.wasDeletedLongAgo
    case 'too-long':
      return tooLong(text)
    case 'full':
      return ITEM.isFull(ITEMS_MAX)
    case 'unknown':
      return ITEM.mayNotBeAgreed
  }
}
