/** UI texts for import and export. */
import { textsOf } from '../../i18n/language.svelte.ts'
import { truncateToFit } from '../../../shared/graphemes.ts'
import { listNames, NAME_MAX } from './general.ts'
import { isolate } from './user-text.ts'

export const IMPORT_EXPORT = textsOf('importExport')
/** Export formats: the name of each and what it is good for. */
export const COPIES = textsOf('copies')
/** Texts for exporting all lists at once. */
export const EVERYTHING = textsOf('everything')

export function copiedText(items: number): string {
  return IMPORT_EXPORT.copied(items)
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
