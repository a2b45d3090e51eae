/** Sort A to Z. Loaded on demand. */
import type { List } from '../../shared/list/list.ts'
import { sortCommand, type Sort } from '../../shared/list/sort.ts'

/** A keycap emoji begins with a digit, and "ℹ️" counts as a letter. Apostrophes belong to their words. */
const EMOJI_AND_MARKUP =
  /[\d#*]\uFE0F?\u20E3|[\p{Extended_Pictographic}\p{Regional_Indicator}\p{Ps}\p{Pe}"“”«»*_~`]|\p{Emoji_Modifier}|\p{Default_Ignorable_Code_Point}/gu
const LEADING_SYMBOLS = /^[^\p{L}\p{N}]+/u

/**
 * The command that sorts each section by the collation of `locale`, with numbers in numeric order. Null if the list is
 * sorted already.
 */
export function sortByText(list: List, locale: string | undefined): Sort | null {
  const { compare } = collatorFor(locale)
  const keys = new Map(list.view().items.map(({ id, text }) => [id, withoutDecoration(text)]))
  return sortCommand(
    list,
    (one, other) => compare(keys.get(one.id) ?? '', keys.get(other.id) ?? '') || compare(one.text, other.text),
  )
}

/** Empty for a text of symbols only, which therefore comes first. */
function withoutDecoration(text: string): string {
  return text.replace(EMOJI_AND_MARKUP, '').replace(LEADING_SYMBOLS, '').replaceAll(/\s+/g, ' ').trimEnd()
}

function collatorFor(locale: string | undefined): Intl.Collator {
  try {
    return new Intl.Collator(locale, { numeric: true })
  } catch {
    // A script may pass on the browser's malformed language tag, such as "en-US@posix".
    return new Intl.Collator(undefined, { numeric: true })
  }
}
