/**
 * Entry point of the importer: finds the items in a saved copy, another app's export, a table, Markdown or plain lines.
 */
import { cleanLine, linesIn } from '../text/clean.ts'
import { truncateToFit } from '../../shared/graphemes.ts'
import { hasHeadings, parseHeading } from '../text/heading.ts'
import { readMark } from '../text/marks.ts'
import { copiesIn, isChat, itemsOf, withoutBold } from '../text/pasted.ts'
import { fileNameOf } from '../text/saved-copy.ts'
import type { ListCopy } from '../view.ts'
import { textsOf } from '../i18n/language.svelte.ts'
import { listsInCalendar } from './calendar.ts'
import { withoutBins } from './discarded.ts'
import { readWithTables, type DocumentLists } from './document.ts'
import { listsInRows } from './exported-rows.ts'
import { listNameFromFile } from './file-names.ts'
import { asLines, itemsAmong, type ImportedLine, type ImportedList, type ReportUnread } from './types.ts'
import { detectFormat, type TextFormat } from './known-format.ts'
import { withLeadingBoxes } from './line-states.ts'
import { hasBoxes, listsInLines, listsInMarkdown, plainCell } from './markdown.ts'
import { readPage, readXml } from './markup.ts'
import { listsInRecords } from './records.ts'
import { headingOf } from './sections.ts'
import { hasNamedColumns, rowsOf, tableOf, type Table } from './table.ts'
import { orgToMarkdown, convertTodoTxt } from './task-texts.ts'

const IMPORT_EXPORT = textsOf('importExport')

/** `unknown`: a machine-readable format in which no list was found. */
export type FileContent =
  | { readonly is: 'lines'; readonly lines: readonly ImportedLine[]; readonly uncertain: boolean }
  | { readonly is: 'table'; readonly table: Table }
  | { readonly is: 'unknown'; readonly format: TextFormat }

type Lists = DocumentLists & { readonly is: 'lists'; readonly isSavedCopy?: true }
type ReadText = Lists | Exclude<FileContent, { is: 'lines' }>

const NAME_MAX = 200
/** Includes .xlsx, because workbook sheets arrive here as tab-separated text. */
const TABLE_NAME = /\.(?:csv|tsv|tab|xlsx)$/i
/** A Markdown code fence around the whole text, as chat and note apps add. */
const FENCE = /^\s*```[\w-]*\r?\n([^]*?)\r?\n?```\s*$/
const EMPTY_JSON_COPY =
  /^\s*\{\s*"flotilla":\s*1,\s*"name":\s*("(?:[^"\\]|\\.){0,1000}"),\s*"items":\s*\[\s*\]\s*\}\s*$/
const MARKDOWN_NAME = /\.(?:md|markdown|mkd)$/i

/**
 * Parses text for import into an existing list. `file`: the file name, or empty for pasted text. If the text has
 * several lists, their names become headings.
 */
export function contentOf(file: string, text: string, report: ReportUnread = () => {}): FileContent {
  const read = readText(file, text, report)
  if (read.is !== 'lists') return read
  if (read.table !== undefined) return { is: 'table', table: read.table }
  const { lists } = read
  // A saved copy without sections gets none by default.
  const excluded = read.isSavedCopy === true && !lists.some(({ lines }) => hasHeadings(lines))
  const withName = ({ name, lines }: ImportedList): readonly ImportedLine[] => {
    if (lists.length === 1 || name === '') return lines
    const repeatsName = lines[0]?.excluded === true && lines[0].text === name
    return [{ ...headingOf(name), excluded }, ...lines.slice(repeatsName ? 1 : 0)]
  }
  // Items without a list come first, or they would continue the last section.
  const ordered = [...lists.filter(({ name }) => name === ''), ...lists.filter(({ name }) => name !== '')]
  const uncertain = lists.some((list) => list.uncertain === true)
  return { is: 'lines', lines: ordered.flatMap(withName), uncertain }
}

/** Parses text for import as new lists. An unnamed list is named after the file. */
export function listsIn(file: string, text: string): readonly (ListCopy & Pick<ImportedList, 'uncertain'>)[] {
  const read = readText(file, text, () => {})
  if (read.is === 'unknown') return []
  const lists =
    read.is === 'lists'
      ? read.lists
      : [{ name: '', lines: read.table.linesOf(read.table.likely), uncertain: read.table.uncertain }]
  return lists.flatMap(({ name, lines, uncertain }) => {
    const items = itemsAmong(lines)
    return items.length === 0 && name === ''
      ? []
      : [
          {
            name: truncateToFit(cleanLine(name || listNameFromFile(file)), NAME_MAX) || IMPORT_EXPORT.file,
            items,
            ...(uncertain === true && { uncertain }),
          },
        ]
  })
}

function readText(file: string, raw: string, report: ReportUnread): ReadText {
  // Check for saved copies first, because their items may resemble any other format.
  const copies = MARKDOWN_NAME.test(file) ? null : copiesIn(raw.replace(FENCE, '$1'))
  if (copies !== null) {
    return { is: 'lists', lists: copies.map(({ name, items }) => ({ name, lines: asLines(items) })), isSavedCopy: true }
  }
  const emptyList = nameOfEmptyCopy(file, raw)
  if (emptyList !== null) return { is: 'lists', lists: [{ name: emptyList, lines: [] }], isSavedCopy: true }
  const text = convertTodoTxt(file, raw.replace(FENCE, '$1'))
  const format = detectFormat(file, text)
  if (format !== null) {
    const read = readFormat(format, file, text.replace(/^\ufeff/, ''), report)
    const hasItems = ({ lines }: ImportedList): boolean => lines.some(({ excluded }) => !excluded)
    const lists = read.lists.filter(hasItems)
    if (lists.length === 0) return { is: 'unknown', format }
    for (const list of read.lists) if (!hasItems(list)) report({ name: list.name, why: 'unknown' })
    return { is: 'lists', ...read, lists }
  }
  // Bold marks would hide a title, a label or a list marker. The cells of a spreadsheet are literal.
  return readDocument(file, TABLE_NAME.test(file) ? text : withoutBold(text), report)
}

/** The name in the saved copy of an empty list: in its JSON, or alone in a text file of that name. Otherwise null. */
function nameOfEmptyCopy(file: string, text: string): string | null {
  const [, title] = /^(.+)\r?\n\r?\n$/.exec(text) ?? []
  if (title !== undefined && file === fileNameOf(title)) return title
  const [, name] = EMPTY_JSON_COPY.exec(text) ?? []
  return name === undefined ? null : (JSON.parse(name) as string) || IMPORT_EXPORT.file
}

/** Reads an outline, a table, Markdown or plain lines. */
function readDocument(file: string, text: string, report: ReportUnread): ReadText {
  const outline = orgToMarkdown(file, text, report)
  const markdown = { readLines: (lines: string) => listsInMarkdown(lines, report), plain: plainCell, report }
  if (outline !== null) {
    return { is: 'lists', ...(readWithTables(outline, markdown) ?? { lists: markdown.readLines(outline) }) }
  }
  const [isTable, isMarkdown, isWord] = [TABLE_NAME.test(file), MARKDOWN_NAME.test(file), /\.docx$/i.test(file)]
  const document = isTable
    ? null
    : readWithTables(text, isWord ? { readLines: (lines) => listsInLines(lines, { report }), report } : markdown)
  if (document !== null) return { is: 'lists', ...document }
  const rows = !isTable && (isChat(text) || (isMarkdown && hasBoxes(text))) ? null : rowsOf(text, isTable)
  const exported = rows === null ? null : listsInRows(rows, report)
  if (exported !== null) return { is: 'lists', lists: exported }
  const table = rows === null ? null : tableOf(rows, report)
  if (table === null && (isTable || hasNamedColumns(rows ?? []))) return { is: 'lists', lists: [] }
  if (table !== null && (isTable || table.columns.length > 1 || table.likelyBoxes !== null)) {
    return { is: 'table', table }
  }
  return {
    is: 'lists',
    lists: isMarkdown ? markdown.readLines(text) : listsInPlainText(withLeadingBoxes(text, report), isWord),
  }
}

function readFormat(format: TextFormat, file: string, text: string, report: ReportUnread): DocumentLists {
  if (format === 'JSON') return { lists: withoutBins(listsInRecords(text, listNameFromFile(file), report), report) }
  if (format === 'iCalendar') return { lists: withoutBins(listsInCalendar(text, report), report) }
  if (format === 'HTML') return readPage(text, report)
  return format === 'XML' ? readXml(text, report) : { lists: [] }
}

/** `marksTitle`: a single hash sign is used only for the document's title. */
function listsInPlainText(raw: string, marksTitle: boolean): readonly ImportedList[] {
  const text = withoutDeletedMessages(raw)
  const [first = '', ...others] = linesIn(text)
    .map(cleanLine)
    .filter((line) => line !== '')
  const lines = asLines(itemsOf(text))
  const [title, ...rest] = lines
  const isTitle =
    marksTitle && first.startsWith('# ') && rest.length > 0 && !others.some((line) => line.startsWith('# '))
  if (title === undefined || !(isTitle || isListName(first, others))) return [{ name: '', lines }]
  return [{ name: parseHeading(first) ?? first.replace(/[:：]$/, ''), lines: [{ ...title, excluded: true }, ...rest] }]
}

/**
 * The first line is the list's name if only the other items have checkboxes, or if it ends in a colon and only they
 * have list markers. A line that looks like the headings below it starts a section instead, unless it is the only
 * top-level Markdown heading.
 */
function isListName(first: string, others: readonly string[]): boolean {
  const isTopLevel = (line: string): boolean => line.startsWith('# ')
  const items = others.filter((line) => parseHeading(line) === null)
  if (parseHeading(first) !== null && (items.length < others.length || first.startsWith('##'))) {
    return isTopLevel(first) && !others.some(isTopLevel) && others.some((line) => line.startsWith('##'))
  }
  const isItemLine = (line: string): boolean => {
    const mark = readMark(line)
    return mark?.isSure === true && (mark.done !== null || /[:：]$/.test(first))
  }
  return items.length > 0 && readMark(first) === null && items.every(isItemLine)
}

/**
 * Placeholders for deleted messages in an exported chat. WhatsApp on Android writes them in the phone's language, after
 * the time and sender.
 */
const DELETED_MESSAGE = new RegExp(
  `^.{0,40}\\p{Nd}[:.]\\p{Nd}{2}.*:\\s(?:${[
    'This message was deleted|You deleted this message|Diese Nachricht wurde gelöscht|Du hast diese Nachricht gelöscht',
    'Ce message a été supprimé|Vous avez supprimé ce message|Se eliminó este mensaje|Eliminaste este mensaje|Mensagem apagada',
    'Questo messaggio è stato eliminato|Hai eliminato questo messaggio|Dit bericht is verwijderd|Данное сообщение удалено',
    'このメッセージは削除されました|تم حذف هذه الرسالة',
  ].join('|')})[.。]?$`,
  'gmu',
)

function withoutDeletedMessages(text: string): string {
  return text.replaceAll(DELETED_MESSAGE, '')
}
