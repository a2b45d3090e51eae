/** Extracts text from zip files: archives exported by list apps, Excel workbooks and Word documents. */
import { unzipSync, type Unzipped } from 'fflate'
import { readMark } from '../text/marks.ts'
import { mayHaveLists, withoutDuplicates } from './file-names.ts'
import { FILE_BYTES, decodeFile, type ImportFailure } from './file-text.ts'

export interface FileText {
  readonly file: string
  readonly text: string
}

const WORKBOOK = 'xl/workbook.xml'
const DOCUMENT = 'word/document.xml'
/** Entries that identify other office documents and e-books, which are not supported. */
const OFFICE_MARKERS = ['[Content_Types].xml', 'mimetype', 'Index/Document.iwa']

/** The texts in a zip file, or the reason it cannot be read. `languages`: the browser's languages. */
export async function readArchive(
  file: string,
  bytes: Uint8Array<ArrayBuffer>,
  languages: readonly string[],
): Promise<readonly FileText[] | ImportFailure> {
  try {
    const names = entryNames(bytes)
    if (names.includes(WORKBOOK)) return await readSheets(file, bytes)
    if (names.includes(DOCUMENT)) return readWordDocument(file, bytes)
    return OFFICE_MARKERS.some((name) => names.includes(name)) ? 'workbook' : readEntries(bytes, languages)
  } catch {
    // The file is corrupt, password-protected or not a supported archive.
    return 'workbook'
  }
}

function entryNames(bytes: Uint8Array): readonly string[] {
  const names: string[] = []
  unzipSync(bytes, { filter: ({ name }) => names.push(name) < 0 })
  return names
}

/** Unzips the wanted entries. Returns null if together they exceed FILE_BYTES. */
function unzip(bytes: Uint8Array, isWanted: (name: string) => boolean): Unzipped | null {
  let size = 0
  const files = unzipSync(bytes, {
    filter: ({ name, originalSize }) => {
      if (isWanted(name)) size += originalSize
      return size <= FILE_BYTES && isWanted(name)
    },
  })
  return size <= FILE_BYTES ? files : null
}

/** `isNested`: the archive is inside another one. Only one level of nesting is opened. */
function readEntries(bytes: Uint8Array, languages: readonly string[], isNested = false): readonly FileText[] | ImportFailure {
  const files = unzip(bytes, mayHaveLists)
  if (files === null) return 'too-large'
  const all = Object.entries(files).map(([name, content]) => ({ name, content }))
  return withoutDuplicates(all).flatMap(({ name, content }) => {
    if (/\.zip$/i.test(name)) {
      const inner = isNested ? [] : readEntries(content, languages, true)
      return typeof inner === 'string' ? [] : inner
    }
    const decoded = decodeFile(content, ...languages)
    return decoded.ok ? [{ file: name.replace(/^.*\//, ''), text: decoded.text }] : []
  })
}

/** Converts each sheet to tab-separated text with quoted cells. */
async function readSheets(file: string, bytes: Uint8Array<ArrayBuffer>): Promise<readonly FileText[] | ImportFailure> {
  if (unzip(bytes, (name) => name.endsWith('.xml')) === null) return 'too-large'
  const { default: readWorkbook } = await import('read-excel-file/universal')
  const sheets = (await readWorkbook(new Blob([bytes]))).filter(({ data }) => data.length > 0)
  return sheets.map(({ sheet, data }) => ({
    file: sheets.length === 1 ? file : `${sheet}.xlsx`,
    text: ['sep=\t', ...data.map((cells) => cells.map((cell) => `"${cellText(cell).replaceAll('"', '""')}"`).join('\t'))].join('\n'),
  }))
}

function cellText(cell: unknown): string {
  if (cell instanceof Date) return cell.toISOString().slice(0, 10)
  if (typeof cell === 'boolean') return cell ? 'TRUE' : 'FALSE'
  return typeof cell === 'string' || typeof cell === 'number' ? String(cell) : ''
}

/** Reads a Word document, one line per paragraph. */
function readWordDocument(file: string, bytes: Uint8Array): readonly FileText[] | ImportFailure {
  const document = unzip(bytes, (name) => name === DOCUMENT)?.[DOCUMENT]
  if (document === undefined) return 'too-large'
  const page = new DOMParser().parseFromString(new TextDecoder().decode(document), 'text/xml')
  // A checkbox may be in its own table cell, before the cell with its text.
  const text = [...page.getElementsByTagName('w:p')].map(paragraphText).join('\n')
  return [{ file, text: text.replaceAll(/^([☐☑☒])\n(?![☐☑☒])/gm, '$1 ') }]
}

/** The text of a Word paragraph. A fully struck-through paragraph gets a ticked box. */
function paragraphText(paragraph: Element): string {
  const parts = [...paragraph.querySelectorAll('*')].filter(({ nodeName }) => /^w:(?:t|tab|br)$/.test(nodeName))
  const content = parts.map(({ nodeName, textContent }) => (nodeName === 'w:t' ? textContent : nodeName === 'w:br' ? '\n' : ' ')).join('')
  const isStruck = ({ parentElement: run }: Element): boolean =>
    [...(run?.getElementsByTagName('w:strike') ?? [])].some((strike) => !/^(?:0|false|off)$/.test(strike.getAttribute('w:val') ?? ''))
  const written = parts.filter(({ textContent }) => textContent.trim() !== '')
  return written.length > 0 && written.every(isStruck) && readMark(content.trim())?.isSure !== true ? `☑ ${content}` : content
}
