/** Collects the lists of all chosen files for a preview, and tells notes and second copies from the lists beside it. */
import { hasHeadings } from '../text/heading.ts'
import type { ListCopy } from '../view.ts'
import { extensionOf, listNameFromFile } from './file-names.ts'
import { listsIn, type FileContent } from './parse.ts'
import { headingOf } from './sections.ts'
import { bareName } from './table-header.ts'
import type { Table } from './table.ts'
import { asLines, type ImportedLine, type ReportUnread } from './types.ts'

export interface FoundList extends ListCopy {
  readonly uncertain: boolean
  /** Whether it seems to be notes or instructions beside the real lists, and is therefore excluded by default. */
  readonly isNotes: boolean
  /** The table that the items come from, if any. */
  readonly table: Table | null
}

interface ParsedFile {
  readonly file: string
  readonly text: string
  readonly content: FileContent
}

/** Names of sheets that explain, configure or sum up a workbook. */
const NOTES_NAME = new RegExp(
  `^(?:${[
    'notes?|instructions?|read ?me|about|help|info(?:rmation)?|how to(?: use.*)?|start(?: here)?|guide|legend|settings|summary|overview|copyright',
    'notiz(?:en)?|hinweise?|anleitung|erläuterung(?:en)?|hilfe|legende|einstellungen|übersicht|notas?|instrucciones|ayuda|léeme|leyenda|resumen',
    "remarques?|consignes|mode d['’]emploi|aide|lisez[ -]moi|légende|résumé|メモ|説明|使い方|注意事項|備考|はじめに|(?:ال)?(?:ملاحظات|تعليمات|إرشادات)",
  ].join('|')})$`,
  'iu',
)

export function listsInFiles(files: readonly ParsedFile[]): readonly FoundList[] {
  const lists = files.flatMap((source) => {
    const { file, content } = source
    const table = content.is === 'table' ? content.table : null
    const isNotes = table !== null && looksLikeNotes(listNameFromFile(file), table)
    return listsOf(source).map(({ name, items, uncertain = false }) => ({ name, items, uncertain, isNotes, table }))
  })
  const hasRealList = lists.some(({ isNotes, items }) => !isNotes && items.length > 0)
  return hasRealList ? lists : lists.map((list) => ({ ...list, isNotes: false }))
}

const parsedLists = new WeakMap<ParsedFile, ReturnType<typeof listsIn>>()

function listsOf(source: ParsedFile): ReturnType<typeof listsIn> {
  const lists = parsedLists.get(source) ?? listsIn(source.file, source.text)
  parsedLists.set(source, lists)
  return lists
}

export function linesOf(content: FileContent): readonly ImportedLine[] {
  if (content.is === 'unknown') return []
  return content.is === 'lines' ? content.lines : content.table.linesOf(content.table.likely)
}

/** The files whose lists are all in files of another format too, with the same names, items and ticks. */
export function findCopies(files: readonly ParsedFile[]): ReadonlySet<ParsedFile> {
  const copies = new Set<ParsedFile>()
  if (files.length < 2) return copies
  const formatOfList = new Map<string, string>()
  for (const source of files.toSorted((a, b) => listsOf(b).length - listsOf(a).length)) {
    const format = extensionOf(source.file)
    const keys = listsOf(source).map(({ name, items }) => JSON.stringify([name, items]))
    if (keys.length > 0 && keys.every((key) => (formatOfList.get(key) ?? format) !== format)) copies.add(source)
    else for (const key of keys) formatOfList.set(key, format)
  }
  return copies
}

/** Reports the lines of a file that its lists lack, apart from the names of lists and columns. */
export function reportExcluded(source: ParsedFile, report: ReportUnread): void {
  const names = new Set(listsOf(source).map(({ name }) => name))
  if (names.size === 0) return report({ name: source.file, why: 'unknown' })
  const titles = source.content.is === 'table' ? source.content.table.titles : []
  for (const name of titles) if (!names.has(name)) report({ name, why: 'aside' })
  for (const { text, excluded, kind } of linesOf(source.content)) {
    const isName =
      source.content.is === 'table' ? kind === undefined : names.has(text) || names.has(text.replace(/[:：]$/, ''))
    if (excluded && !isName) report({ name: text, why: 'aside' })
  }
}

function looksLikeNotes(name: string, table: Table): boolean {
  if (table.likelyBoxes !== null) return false
  const title = table.linesOf(table.likely)[0]?.text ?? ''
  const isNamedSo = [name, title].some((text) => NOTES_NAME.test(bareName(text.trim())))
  return table.hasItemHeader ? isNamedSo && table.isProse : isNamedSo || table.isProse
}

/**
 * The lines for importing several files into one list. Each list gets its name as a heading, which is optional unless
 * there are sections.
 */
export function linesOfLists(lists: readonly FoundList[]): readonly ImportedLine[] {
  const hasSections = lists.some(({ items, isNotes }) => !isNotes && hasHeadings(items))
  return lists.flatMap(({ name, items, isNotes }): readonly ImportedLine[] => [
    { ...headingOf(name), excluded: isNotes || !hasSections },
    ...(isNotes ? items.map((item): ImportedLine => ({ ...item, excluded: true, kind: 'note' })) : asLines(items)),
  ])
}
