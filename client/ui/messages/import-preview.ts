/** UI texts for choosing and previewing an import. */
import type { ArchiveFailure } from '../../import/archives.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { TOTAL_LINES_MAX } from '../../text/size.ts'
import { count, GENERAL } from './general.ts'
import { IMPORT_EXPORT } from './import-export.ts'
import { ITEMS_MAX, sizeFailureText } from './items.ts'

const FAILURES = textsOf('importFailures')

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

export function addItemsLabel(items: number): string {
  return items === 0 ? GENERAL.add : IMPORT_EXPORT.addItems(items)
}

/** `over`: how many items do not fit. */
export function tooManyItemsText(over: number): string {
  return IMPORT_EXPORT.tooManyItems(ITEMS_MAX, over)
}
