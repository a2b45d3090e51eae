/** UI texts for import and export. */
import type { Unread } from '../../import/file-text.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { count, listed, WORDS } from './general.ts'
import { ITEMS_MAX } from './items.ts'
import { theirs } from './user-text.ts'

export const IN_AND_OUT = textsOf('inAndOut')
/** Export formats: the name of each and what it is good for. */
export const COPIES = textsOf('copies')
const FAILURES = textsOf('unread')
/** Texts for exporting all lists at once. */
export const EVERYTHING = textsOf('everything')

/** Explains why an import failed. `nothing`: the source has no text that could become an item. */
export function unreadWords(why: Unread | 'nothing'): string {
  switch (why) {
    case 'nothing':
      return IN_AND_OUT.nothing
    case 'too-large':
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

export function linesWords(lines: number): string {
  return count(lines, 'line')
}

export function copiedWords(items: number): string {
  return IN_AND_OUT.copied(items)
}

export function addWords(items: number): string {
  return items === 0 ? WORDS.add : IN_AND_OUT.addItems(items)
}

/** `over`: how many items do not fit. */
export function noRoomWords(over: number): string {
  return IN_AND_OUT.noRoom(ITEMS_MAX, over)
}

/** Names the lists that could not be exported. Empty if there are none. */
export function notInCopy(lists: readonly { readonly name: string }[]): string {
  return lists.length === 0 ? '' : EVERYTHING.notIn(listed(lists.map(({ name }) => theirs(name))))
}
