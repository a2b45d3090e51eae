import { contentOf, listsIn } from '../../client/import/parse.ts'
import type { NewItem } from '../../client/view.ts'

/** "✓" marks a done item, and "§" a heading. */
export const show = ({ text, done, heading }: NewItem): string =>
  `${heading === true ? '§' : ''}${done ? '✓' : ''}${text}`

/**
 * The import preview as one line, using the guessed item column. "(…)" marks a line excluded by default, and "<…>" a
 * format in which no list was found.
 */
export function preview(text: string, name = 'list.csv'): string {
  const content = contentOf(name, text)
  if (content.is === 'unknown') return `<${content.format}>`
  const lines = content.is === 'lines' ? content.lines : content.table.linesOf(content.table.likely)
  return lines.map((line) => (line.excluded ? `(${line.text})` : show(line))).join(' | ')
}

/** The new lists that a file would create, each as "name: items". */
export function asNewLists(text: string, name: string): readonly string[] {
  return listsIn(name, text).map((list) => `${list.name}: ${list.items.map(show).join(' | ')}`)
}
