/** Reads lists from Markdown notes and documents. */
import { stripMarkdownBold } from '../text/bold.ts'
import { withBracketedLabels } from '../text/bracketed-labels.ts'
import { cleanLine, linesIn } from '../text/clean.ts'
import { HEADING_MARK, readHeading } from '../text/heading.ts'
import { readCross, readMark } from '../text/marks.ts'
import { contextOf, itemsOf, type ListContext } from '../text/pasted.ts'
import type { NewItem } from '../view.ts'
import { keyOf, type Fields } from './fields.ts'
import { ENTRY, isEntry, struckText, withLeadingBoxes } from './line-states.ts'
import { nameOf } from './record-lists.ts'
import { doneStateOf, isDiscarded } from './record-state.ts'
import { headingOf } from './sections.ts'
import { isMostlyProse, type ImportedLine, type ImportedList, type ReportUnread } from './types.ts'

/** A setext heading: text underlined with = or -. */
const UNDERLINED = /^(?![-*+>#|\s]|\d+[.)])(.+)\r?\n(?:(=+)|-+)[ \t]*$/gm
const HEADING = /^ {0,3}(#{1,6})\s+(?=\S)/
const CODE = /^(```|~~~)[^\n]*\n([^]*?)^\1/gm
const COMMENT = /^<!--[^]*?-->/gm
/** A horizontal rule. */
const RULE = /^\s*([-*_])(?:\s*\1){2,}\s*$/
/** A backslash-escaped character. */
const ESCAPED = /\\([!-/:-@[-`{-~])/g
/** YAML front matter, which some apps save above a note's text. */
const FRONT_MATTER = /^\ufeff?---[ \t]*(?:\r\n|\r(?!\n)|\n)(?!- )[^]*?(?<=[\r\n])---[ \t]*(?:\r\n?|\n|$)/
/** A YAML field. Its value may continue on indented lines. */
const YAML_FIELD = /^([^\s:#][^:\n]*):(.*(?:\n[ \t].*)*)/gm
/** Logseq writes a task's properties below it. */
const LOGSEQ_PROPERTY = /^\s+[\w-]+:: .*$/gm
/** Placeholder for a line break inside an item while lines are parsed. */
const BREAK = '\ue000'
/** Invisible prefix that stops lines of code from parsing as headings or list entries. `clean` removes it. */
const CODE_PREFIX = '\u2060'
/** Escaped characters are shifted to this private-use range while formatting is stripped. */
const ESCAPE_OFFSET = 0xe100
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' }
/** Inline formatting and its replacement: wiki links, links, autolinks, bold, italics, code, HTML tags and entities. */
const FORMATS: readonly (readonly [RegExp, string | ((all: string, content: string, address: string) => string)])[] = [
  [/!?\[\[(?:[^[\]|]*\|)?([^[\]|]+)\]\]/g, '$1'],
  [
    /!?\[([^[\]]*)\]\(\s*<?([^\s()<>]*(?:\([^\s()]*\)[^\s()<>]*)*)>?(?:\s+"[^"]*")?\s*\)/g,
    (_, content, address) => linkOf(content, address),
  ],
  [/<(https?:\/\/[^\s<>]+)>/g, '$1'],
  [/.+/g, stripMarkdownBold],
  [/(__|~~)(?=\S)((?:(?!\1).)+)(?<=\S)\1/g, '$2'],
  [/(?<![\p{L}\p{N}*_])([*_])(?=\S)([^*_]+)(?<=\S)\1(?![\p{L}\p{N}*_])/gu, '$2'],
  [/`([^`]+)`/g, '$1'],
  [/<br ?\/?>/g, '\n'],
  [/<\/?(?:[abisu]|em|strong|span|mark|sub|sup|del|font)(?: [^<>]*)?>/g, ''],
  [/&(amp|lt|gt|quot|nbsp);/g, (_, name) => ENTITIES[name]!],
]

interface MarkdownPart {
  readonly lines: string[]
  readonly is: 'entries' | 'heading' | 'prose'
  /** Heading level; 0 for other parts. */
  readonly level: number
}

interface ReadOptions {
  readonly report: ReportUnread
  /** Removes inline formatting from a line. */
  readonly plain?: (text: string) => string
  /** Whether the document's title was found elsewhere, so that its first heading starts a section. */
  readonly hasTitle?: boolean
}

/**
 * If there are several top-level headings, each with list entries, each becomes its own list. Other headings below the
 * title start sections. In a document with entries, the surrounding prose is excluded by default.
 */
export function listsInMarkdown(text: string, report: ReportUnread): readonly ImportedList[] {
  if (isDiscarded(frontMatterOf(text))) {
    report({ name: nameOf(frontMatterOf(text)), why: 'deleted' })
    return []
  }
  const task = taskInNote(text, '', report)
  if (task !== null) return [{ name: '', lines: task }]
  const title = nameOf(frontMatterOf(text))
  const lists = listsInBody(text, report)
  if (title === '' || lists.length > 1) return lists
  // A note app's export also has notes that are only prose.
  const isProse = !hasBoxes(text) && !hasEntries(text)
  return lists.map((list) => ({ ...list, name: list.name || title, ...(isProse && { uncertain: true }) }))
}

/**
 * The lines of a note whose front matter has a done state: the task, then its checklist, with its other text excluded.
 * Null for any other note. `untitled`: the task's text if the front matter has no title.
 */
export function taskInNote(
  text: string,
  untitled: string,
  report: ReportUnread = () => {},
): readonly ImportedLine[] | null {
  const fields = frontMatterOf(text)
  const { done, source } = doneStateOf(fields)
  const title = nameOf(fields) || untitled
  // A status above a list describes the list.
  if (title === '' || isDiscarded(fields) || !(source === 'flag' || (source === 'status' && !hasEntries(text)))) {
    return null
  }
  const hasChecklist = hasBoxes(text)
  const body = listsInBody(text, report).flatMap(({ lines }) => lines)
  return [
    { text: title, done, excluded: false },
    ...body.map((line) => ({ ...line, excluded: line.excluded || !hasChecklist })),
  ]
}

/** The top-level fields of the front matter that have a scalar value. */
export function frontMatterOf(text: string): Fields {
  const fields = (FRONT_MATTER.exec(text)?.[0] ?? '').replaceAll(/\r\n?/g, '\n').matchAll(YAML_FIELD)
  return new Map(Array.from(fields, ([, name = '', value = '']) => [keyOf(name), scalarOf(value)]))
}

/** Unfolds and unquotes a YAML scalar. */
function scalarOf(value: string): string {
  const line = cleanLine(value.replace(/^\s*[>|][+-]?\n/, ''))
  if (/^'.*'$/.test(line)) return line.slice(1, -1).replaceAll("''", "'")
  return /^".*"$/.test(line) ? line.slice(1, -1).replaceAll(/\\(["\\])/g, '$1') : line
}

const listsInBody = (text: string, report: ReportUnread): readonly ImportedList[] =>
  listsInLines(text, { plain: withoutFormatting, report })

const hasEntries = (text: string): boolean => linesIn(text.replace(FRONT_MATTER, '')).some((line) => ENTRY.test(line))
export const hasBoxes = (text: string): boolean => linesIn(text).some(hasBox)
const hasBox = (line: string): boolean => typeof readMark(line.trim())?.done === 'boolean'

/** Strips inline formatting. Web links keep their URL. */
export function withoutFormatting(text: string): string {
  const masked = text.replaceAll(ESCAPED, (_, character: string) =>
    String.fromCharCode(ESCAPE_OFFSET + character.charCodeAt(0)),
  )
  const plain = FORMATS.reduce(
    (content, [format, replacement]) => content.replaceAll(format, replacement as string),
    masked,
  )
  return plain.replaceAll(/[\ue100-\ue17f]/g, (character) =>
    String.fromCharCode(character.charCodeAt(0) - ESCAPE_OFFSET),
  )
}

/** Like `withoutFormatting`, but a table cell that is crossed out stays so. */
export const plainCell = (cell: string): string =>
  struckText(cell) === null ? withoutFormatting(cell) : `~~${withoutFormatting(cell)}~~`

function linkOf(content: string, address: string): string {
  if (content === '') return address
  return /^https?:/.test(address) && address !== content ? `${content} (${address})` : content
}

/** Like `listsInMarkdown`, but leaves inline formatting to `options.plain`. */
export function listsInLines(text: string, options: ReadOptions): readonly ImportedList[] {
  const normalized = text
    .replace(FRONT_MATTER, '')
    .replaceAll(COMMENT, '')
    .replaceAll(CODE, (_, _fence, code: string) => code.replaceAll(/^[ \t]*(?=\S)/gm, CODE_PREFIX))
    .replaceAll(LOGSEQ_PROPERTY, '')
    .replaceAll(UNDERLINED, (_, content: string, isFirst = '') => `${isFirst === '' ? '##' : '#'} ${content}`)
  const lines = linesIn(withLeadingBoxes(normalized, options.report)).filter((line) => !RULE.test(line))
  const parts = partsOf(withBracketedLabels(lines))
  const starts = parts.flatMap(({ is, level }, at) => (is === 'heading' && level === 1 ? [at] : []))
  const sections = starts.map((from, nth) => parts.slice(from, starts[nth + 1]))
  const [first = 0] = starts
  const areLists = sections.length > 1 && sections.every((section) => section.some(({ is }) => is === 'entries'))
  if (!areLists || parts.slice(0, first).some(({ is }) => is === 'entries')) return [listOf(parts, options)]
  return sections.map((section) => listOf(section, { ...options, hasTitle: false }))
}

function listOf(
  parts: readonly MarkdownPart[],
  { plain = (text) => text, hasTitle = false }: ReadOptions,
): ImportedList {
  const title = hasTitle ? -1 : titleIn(parts)
  const first = parts.findIndex(({ is }) => is === 'entries')
  const entries = parts.flatMap(({ is, lines }) => (is === 'entries' ? lines.filter(isEntry) : []))
  const context = contextOf(entries)
  const read = parts.map((part, at) => itemsIn(part, plain, at === title, context))
  // A line such as "Dairy:" directly above entries. A single one above the first entries only introduces the list.
  const labels = new Set(
    parts.flatMap(({ is }, at) => (is === 'prose' && parts[at + 1]?.is === 'entries' ? (read[at]!.at(-1) ?? []) : [])),
  )
  const hasLabels = [...labels].filter(({ heading }) => heading).length > 1
  const isExcluded = (item: NewItem, at: number): boolean => {
    if (parts[at]!.is === 'prose') {
      return first >= 0 && !(item.heading === true && labels.has(item) && (hasLabels || at > first))
    }
    // A heading above nothing but prose belongs to that prose.
    const isAboveProse = parts[at + 1]?.is === 'prose' && parts[at + 2]?.is !== 'entries'
    return parts[at]!.is === 'heading' && first >= 0 && (at === title || isAboveProse)
  }
  const lines = read.flatMap((items, at) => items.map((item) => ({ ...item, excluded: isExcluded(item, at) })))
  return { name: read[title]?.[0]?.text ?? '', lines, ...(isMostlyProse(lines) && { uncertain: true }) }
}

/**
 * Index of the heading that names the list, or -1. It is above all entries, and is not the first of several sections of
 * its level.
 */
function titleIn(parts: readonly MarkdownPart[]): number {
  const at = parts.findIndex(({ is }) => is !== 'prose')
  if (parts[at]?.is !== 'heading') return -1
  const { level } = parts[at]
  const [next, ...later] = parts.slice(at + 1).filter(({ is }) => is !== 'prose')
  return level > 1 && next?.is === 'entries' && later.some((part) => part.is === 'heading' && part.level <= level)
    ? -1
    : at
}

function partsOf(lines: readonly string[]): readonly MarkdownPart[] {
  const isList = lines.some((line) => ENTRY.test(line))
  const hasSymbols = lines.filter(startsWithSymbol).length > 1
  const parts: MarkdownPart[] = []
  for (const line of lines) {
    const last = parts.at(-1)
    const heading = HEADING.exec(line)
    const isItem = !isList || isEntry(line) || (hasSymbols && startsWithSymbol(line))
    const is = heading !== null ? 'heading' : isItem ? 'entries' : 'prose'
    // An indented line below an entry continues that entry.
    if (is === 'prose' && last?.is === 'entries' && /^\s{2,}\S/.test(line)) {
      last.lines.push(last.lines.pop()! + BREAK + line.trim())
    } else if (is !== 'heading' && last?.is === is) last.lines.push(line)
    else if (is !== 'prose' || line.trim() !== '') parts.push({ lines: [line], is, level: heading?.[1]?.length ?? 0 })
  }
  return parts
}

/** Whether the line has a marker that Markdown does not know, such as "→" or "❌". */
const startsWithSymbol = (line: string): boolean =>
  !/^[-*+>]/.test(line) && (readCross(line) !== null || readMark(line)?.dash?.isApart === true)

function itemsIn(
  { lines, is }: MarkdownPart,
  plain: (text: string) => string,
  isTitle: boolean,
  context: ListContext,
): readonly NewItem[] {
  const content = is === 'heading' ? lines[0]!.replace(HEADING, '').replace(/(?<!\s)\s+#+\s*$/, '') : lines.join('\n')
  // A list's name keeps its colon.
  const heading =
    is !== 'heading' ? null : isTitle ? cleanLine(plain(content)) : readHeading(HEADING_MARK + plain(content))
  if (heading !== null) return heading === '' ? [] : [headingOf(heading)]
  return itemsOf(content, is === 'entries' ? context : undefined).map((item) => ({
    ...item,
    text: plain(item.text.replaceAll(BREAK, '\n')),
  }))
}
