/** A list for chats and mails. */
import type { NewItem } from '../view.ts'
import { linesIn } from './clean.ts'
import { asTitle } from './saved-copy.ts'

/** The name, then a line for each item. */
export function asMessage(name: string, items: readonly NewItem[]): string {
  const lines = items.map(({ text, done }) => `${done ? '☑' : '☐'} ${linesIn(text).join('\n   ')}`)
  return [...(name === '' ? [] : [asTitle(name)]), ...lines].join('\n')
}
