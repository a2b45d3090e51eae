/** Reads and parses the files or the text of one import, within the size limits. Every failure becomes a refusal. */
import { LINES_MAX, LINE_LENGTH_MAX, OFFERED_ITEMS_MAX, TOTAL_LINES_MAX } from '../text/size.ts'
import { readArchive, type ArchiveFailure } from './archives.ts'
import type { EncodingChoice, EncodingOptions } from './encoding-detector.ts'
import { selectFiles, withoutDuplicates } from './file-names.ts'
import { ByteBudget, decodeFile, detectBinary, type FileText, type ImportFailure } from './file-text.ts'
import { findCopies, linesOf, reportExcluded } from './found-lists.ts'
import { estimateLines } from './line-count.ts'
import { applyNoteIndexes } from './note-index.ts'
import { contentOf, listsIn, type FileContent } from './parse.ts'
import { mergeTaskFiles } from './task-files.ts'
import type { ImportedLine, ReportUnread, Unread } from './types.ts'

/** Whether everything goes into one list, or each list that is found becomes a new one. */
export type ImportTarget = 'one-list' | 'new-lists'

export interface ImportSource extends FileText {
  readonly content: Exclude<FileContent, { is: 'unknown' }>
}

/** A source that cannot be imported. `file` is empty for pasted text, and if the reason concerns all files together. */
export interface Refused {
  readonly file: string
  /** `nothing`: it contains no text that could become an item. */
  readonly why: ArchiveFailure | 'nothing'
}

/** The data of a picture that is embedded in Markdown or HTML. It can make one line megabytes long. */
const EMBEDDED_PICTURE = /([(<"']data:image\/[\w+]{1,10};base64,)[\w+/=]+/g
/** More spaces and line breaks in a row than an item can hold. Several parsers take quadratic time on them. */
const LONG_GAP = /(?<![ \r\n])[ \r\n]{2001}[ \r\n]*/g
const ALWAYS_REFUSED: ReadonlySet<Refused['why']> = new Set(['too-many-items', 'long-line', 'failed'])

export function readPasted(
  text: string,
  target: ImportTarget,
  report: ReportUnread = () => {},
): readonly (ImportSource | Refused)[] {
  return parseOrRefuse([{ file: '', text }], target, report)
}

/** Why pasted text is too large to be parsed or shown, or null. */
export function checkPasted(text: string, target: ImportTarget): Refused | null {
  const counted = count({ file: '', text }, target)
  return 'why' in counted ? counted : null
}

/** `languages`: the browser's languages. `report` gets whatever is neither read nor refused. Never rejects. */
export async function readFiles(
  files: readonly File[],
  target: ImportTarget,
  languages: readonly string[],
  report: ReportUnread = () => {},
  choice: EncodingChoice = {},
): Promise<readonly (ImportSource | Refused)[]> {
  const inFolders = files.flatMap((file) => (folderOf(file) !== '' ? [{ name: file.webkitRelativePath, file }] : []))
  const loose = files.filter((file) => folderOf(file) === '')
  const selected = [...selectFiles(inFolders, report).map(({ file }) => file), ...withoutDuplicates(loose, report)]
  if (selected.length === 0) return [{ file: '', why: 'nothing' }]
  const budget = new ByteBudget()
  const encodings = { ...choice, languages }
  const opened: (readonly (FileText | Refused)[])[] = []
  for (const file of selected) {
    opened.push(await open(file, budget, encodings, report).catch(() => [{ file: file.name, why: 'failed' }] as const))
  }
  return parseOrRefuse(opened.flat(), target, report)
}

const folderOf = (file: File): string => (file.webkitRelativePath || '').replace(/[^/]*$/, '')

async function open(
  from: File,
  budget: ByteBudget,
  encodings: EncodingOptions,
  report: ReportUnread,
): Promise<readonly (FileText | Refused)[]> {
  const file = from.name
  const start = new Uint8Array(await from.slice(0, 64 * 1024).arrayBuffer())
  const binary = detectBinary(start)
  if (binary === 'workbook') {
    const unreadable: Refused[] = []
    const unread: Unread[] = []
    const texts = await readArchive(file, from, encodings.languages, {
      ...encodings,
      budget,
      report: (one) => unread.push(one),
      onUnreadable: (inner, why) => unreadable.push({ file: inner, why }),
    })
    if (typeof texts === 'string') return [{ file, why: texts }]
    for (const one of unread) report(one)
    return texts.length + unreadable.length === 0
      ? [{ file, why: 'nothing' }]
      : [...texts.map((text) => ({ ...text, archive: file })), ...unreadable]
  }
  if (binary !== null) return [{ file, why: binary }]
  if (!budget.allows(from.size)) return [{ file, why: 'too-large' }]
  const decoded = await decodeFile(
    start.length === from.size ? start : new Uint8Array(await from.arrayBuffer()),
    encodings,
  )
  if (!decoded.ok) return [{ file, why: decoded.why }]
  budget.spend(from.size)
  const folder = folderOf(from)
  return [{ file, folder, text: decoded.text, ...(folder !== '' && { archive: folder.slice(0, folder.indexOf('/')) }) }]
}

/** Catches the exceptions of steps that work on all texts together, which no single file can be blamed for. */
function parseOrRefuse(
  opened: readonly (FileText | Refused)[],
  target: ImportTarget,
  report: ReportUnread,
): readonly (ImportSource | Refused)[] {
  try {
    return parseAll(opened, target, report)
  } catch {
    return [{ file: '', why: 'failed' }]
  }
}

/** Counts the lines of all texts before any of them is parsed. */
function parseAll(
  opened: readonly (FileText | Refused)[],
  target: ImportTarget,
  report: ReportUnread,
): readonly (ImportSource | Refused)[] {
  const counted = opened.map((one) => ('why' in one ? one : count(one, target)))
  const texts = counted.filter((one) => 'text' in one)
  const excess = checkTotal(
    texts.reduce((sum, { lines }) => sum + lines, 0),
    target,
  )
  if (excess !== null) return [{ file: '', why: excess }]
  const parsed = parseEach(mergeTaskFiles(applyNoteIndexes(texts, report)), target, report)
  const sources = parsed.filter((one) => 'content' in one)
  const copies = findCopies(sources)
  for (const source of sources) {
    if (copies.has(source)) report({ name: source.file, why: 'copy' })
    // The preview of one source for one list shows the excluded lines itself.
    else if (target === 'new-lists' || sources.length - copies.size > 1) reportExcluded(source, report)
  }
  const results = parsed.filter((one) => 'why' in one || !copies.has(one))
  const offered = results.reduce((sum, result) => sum + ('why' in result ? 0 : countItems(linesOf(result.content))), 0)
  if (target === 'one-list' && offered > OFFERED_ITEMS_MAX) return [{ file: '', why: 'too-many-items' }]
  return [...results, ...counted.filter((one) => 'why' in one)]
}

/**
 * Exports are full of files without a list. They are only named, but an archive or folder that has nothing else is
 * refused.
 */
function parseEach(
  texts: readonly FileText[],
  target: ImportTarget,
  report: ReportUnread,
): readonly (ImportSource | Refused)[] {
  const empty = new Set(texts.map(({ archive }) => archive))
  const kept = texts.flatMap((from) => {
    const unread: Unread[] = []
    const result = parse(from, target, (one) => unread.push(one))
    for (const one of unread) report({ ...one, name: one.name || ('why' in result ? from.file : '') })
    if (from.archive === undefined || !('why' in result) || ALWAYS_REFUSED.has(result.why)) {
      empty.delete(from.archive)
      return [result]
    }
    if (unread.length === 0 || unread.some(({ why }) => why !== 'deleted')) report({ name: from.file, why: 'unknown' })
    return []
  })
  return [...kept, ...Array.from(empty, (file = ''): Refused => ({ file, why: 'nothing' }))]
}

function count(from: FileText, target: ImportTarget): (FileText & { readonly lines: number }) | Refused {
  const { file } = from
  try {
    const text = from.text.replaceAll(EMBEDDED_PICTURE, '$1')
    const lines = estimateLines(file, text)
    if (lines === null) return { file, why: 'long-line' }
    const why = lines.longest > LINES_MAX ? 'too-many-items' : checkTotal(lines.total, target)
    return why === null ? { ...from, text: text.replaceAll(LONG_GAP, shortenGap), lines: lines.total } : { file, why }
  } catch {
    return { file, why: 'failed' }
  }
}

const shortenGap = (gap: string): string => (/[\r\n]/.test(gap) ? '\n\n' : ' ')

function checkTotal(lines: number, target: ImportTarget): ImportFailure | null {
  if (target === 'one-list') return lines > LINES_MAX ? 'too-many-items' : null
  return lines > TOTAL_LINES_MAX ? 'too-many-lines' : null
}

function parse({ file, text }: FileText, target: ImportTarget, report: ReportUnread): ImportSource | Refused {
  try {
    const content = contentOf(file, text, report)
    if (content.is === 'unknown') return { file, why: content.format }
    const lines = linesOf(content)
    // The saved copy of an empty list has only its name.
    const isEmpty = content.is === 'lines' && lines.length === 0
    if (isEmpty && (target === 'one-list' || listsIn(file, text).length === 0)) return { file, why: 'nothing' }
    if (lines.some((line) => line.text.length > LINE_LENGTH_MAX)) return { file, why: 'long-line' }
    return target === 'one-list' && countItems(lines) > OFFERED_ITEMS_MAX
      ? { file, why: 'too-many-items' }
      : { file, text, content }
  } catch {
    return { file, why: 'failed' }
  }
}

/**
 * Lines that are left out by default need no room in the list, but the preview still draws them, so they count half.
 */
const countItems = (lines: readonly ImportedLine[]): number =>
  lines.reduce((sum, { excluded }) => sum + (excluded ? 0.5 : 1), 0)
