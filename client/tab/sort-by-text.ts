/** Sort A to Z. Loaded on demand. */
import type { List } from '../../shared/list/list.ts'
import { sortCommand, type Sort } from '../../shared/list/sort.ts'

/** The command that sorts each section by the collation of `locale`, with numbers in numeric order. Null if the list is sorted already. */
export function sortByText(list: List, locale: string | undefined): Sort | null {
  const { compare } = collatorFor(locale)
  return sortCommand(list, (one, other) => compare(one.text, other.text))
}

function collatorFor(locale: string | undefined): Intl.Collator {
  try {
    return new Intl.Collator(locale, { numeric: true })
  } catch {
    // Some browsers report a malformed language tag, such as "en-US@posix".
    return new Intl.Collator(undefined, { numeric: true })
  }
}
