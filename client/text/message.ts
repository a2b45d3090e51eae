/** Formats a list for pasting into a chat or email. */
import type { NewItem } from '../view.ts'
import { linesIn } from './clean.ts'
import { asTitle } from './saved-copy.ts'

/** The list's name, then one checkbox line per item. */
export function asMessage(name: string, items: readonly NewItem[]): string {
  const lines = items.map(({ text, done }) => `${done ? '☑' : '☐'} ${linesIn(text).join('\n   ')}`)
  return [...(name === '' ? [] : [asTitle(name)]), ...lines].join('\n')
}
