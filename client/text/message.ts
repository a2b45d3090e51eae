/** Formats a list for pasting into a chat or email. */
import type { NewItem } from '../view.ts'
import { cleanLine, linesIn } from './clean.ts'
import { countItems, hasHeadings, HEADING_MARK, parseHeading, quoteHeading, readHeading } from './heading.ts'
import { readMark } from './marks.ts'
import { FORMULA } from './read-copy.ts'
import { asTitle, formatItems } from './saved-copy.ts'

/** The list's name, then one checkbox line per item, and a line such as "Dairy:" per heading. */
export function asMessage(name: string, items: readonly NewItem[]): string {
  const lines = formatItems(items, ({ text, done, heading }) =>
    heading === true ? asHeading(cleanLine(text)) : `${done ? '☑' : '☐'} ${linesIn(text).join('\n   ')}`,
  )
  // Without any checkbox, the name would be read as an item.
  const end = items.length > 0 && countItems(items) === 0 ? ['☐'] : []
  const title = asTitle(name)
  const looksLikeSection = hasHeadings(items) && parseHeading(title) !== null
  return [...(name === '' ? [] : [looksLikeSection ? `“${title}”` : title]), ...lines, ...end].join('\n')
}

/** Uses hash signs where a colon would not be read back as this heading. */
function asHeading(text: string): string {
  const isPlain = readHeading(`${text}:`) === text && readMark(`${text}:`) === null && !FORMULA.test(text)
  return isPlain ? `${text}:` : HEADING_MARK + quoteHeading(text)
}
