/** Runs the importer without the application, because web pages and Word documents need the browser's parser. */
import { listsIn } from '../../../client/import/parse.ts'
import { readFiles } from '../../../client/import/read-sources.ts'
import type { Unread } from '../../../client/import/types.ts'
import { show } from '../preview.ts'

export interface ImportOutcome {
  /** The items of all lists, written as by `show`. */
  readonly items: string
  readonly names: readonly string[]
  /** What the preview names as not read, each as "reason: name". */
  readonly unread: readonly string[]
  /** The items for each column that the user can choose. */
  readonly columns: Readonly<Record<string, string>>
}

async function importFile(name: string, bytes: readonly number[]): Promise<ImportOutcome> {
  const unread: Unread[] = []
  const results = await readFiles([new File([Uint8Array.from(bytes)], name)], 'one-list', ['en'], (one) =>
    unread.push(one),
  )
  const sources = results.filter((one) => 'content' in one)
  const lists = sources.flatMap(({ file, text }) => listsIn(file, text))
  const columns = sources
    .flatMap(({ content }) => (content.is === 'table' ? [content.table] : []))
    .flatMap((table) =>
      table.columns.map(
        (column, at) =>
          [
            column,
            table
              .linesOf(at)
              .filter(({ excluded }) => !excluded)
              .map(show)
              .join(' | '),
          ] as const,
      ),
    )
  return {
    items: lists.flatMap(({ items }) => items.map(show)).join(' | '),
    names: lists.map((list) => list.name),
    unread: unread.map((one) => `${one.why}: ${one.name}`),
    columns: Object.fromEntries(columns),
  }
}

declare global {
  interface Window {
    importFile: typeof importFile
  }
}

window.importFile = importFile
