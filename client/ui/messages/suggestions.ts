/** UI texts about suggestions, and about the section that an item goes to. */
import { textsOf } from '../../i18n/language.svelte.ts'
import { short } from './general.ts'
import { isolate } from './user-text.ts'

export const SUGGESTIONS = textsOf('suggestions')

/** "Added “Milk” to Dairy" */
export function addedToText(text: string, section: string): string {
  return SUGGESTIONS.addedTo(isolate(short(text)), isolate(short(section)))
}

/** "New items go to Dairy" */
export function goToText(section: string): string {
  return SUGGESTIONS.goTo(isolate(short(section, 20)))
}
