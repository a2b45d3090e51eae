/** UI texts for import and export. */
import type { ArchiveFailure } from '../../import/archives.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { truncateToFit } from '../../../shared/graphemes.ts'
import { TOTAL_LINES_MAX } from '../../text/size.ts'
import { count, listNames, GENERAL, NAME_MAX } from './general.ts'
import { ITEMS_MAX, sizeFailureText } from './items.ts'
import { isolate } from './user-text.ts'

export const IMPORT_EXPORT = textsOf('importExport')
/** Export formats: the name of each and what it is good for. */
export const COPIES = textsOf('copies')
const FAILURES = textsOf('importFailures')
/** Texts for exporting all lists at once. */
export const EVERYTHING = textsOf('everything')

/** Explains why an import failed. `nothing`: the source has no text that could become an item. */
export function importFailureText(why: ArchiveFailure | 'nothing'): string {
  switch (why) {
    case 'nothing':
      return IMPORT_EXPORT.nothing
    case 'too-many-items':
    case 'long-line':
      return sizeFailureText(why)
    case 'too-many-lines':
      return FAILURES.tooManyLines(TOTAL_LINES_MAX)
    case 'too-large':
    case 'damaged':
    case 'failed':
    case 'no-detector':
    case 'workbook':
    case 'unreadable':
    case 'picture':
    case 'code':
      return FAILURES[why]
    case 'PDF':
    case 'RTF':
    case 'HTML':
    case 'XML':
    case 'JSON':
    case 'YAML':
    case 'vCard':
    case 'iCalendar':
      return FAILURES.format(why)
  }
}

export function lineCountText(lines: number): string {
  return count(lines, 'line')
}

export function copiedText(items: number): string {
  return IMPORT_EXPORT.copied(items)
}

export function addItemsLabel(items: number): string {
  return items === 0 ? GENERAL.add : IMPORT_EXPORT.addItems(items)
}

/** `over`: how many items do not fit. */
export function tooManyItemsText(over: number): string {
  return IMPORT_EXPORT.tooManyItems(ITEMS_MAX, over)
}

/** Names the lists that could not be exported. Empty if there are none. */
export function notInCopy(lists: readonly { readonly name: string }[]): string {
  return lists.length === 0 ? '' : EVERYTHING.notIn(listNames(lists.map(({ name }) => isolate(name))))
}

/** "Camping (copy)", or "Camping (copy 2)" if that is taken. A long name is shortened to stay within the limit. */
export function duplicateName(original: string, taken: readonly string[]): string {
  for (let nth = 1; ; nth++) {
    const format = (name: string) =>
      nth === 1 ? IMPORT_EXPORT.duplicateName(name) : IMPORT_EXPORT.nthDuplicateName(name, nth)
    const name = format(truncateToFit(original, NAME_MAX - format('').length)).trim()
    if (!taken.includes(name)) return name
  }
}
