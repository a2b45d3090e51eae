/** Opens files that contain others: archives, as list programs export them, and the workbooks and documents of office programs. */
import { unzipSync, type Unzipped } from 'fflate'
import { readMark } from '../text/marks.ts'
import { mayHaveLists, withoutTwins } from './file-names.ts'
import { FILE_BYTES, textOf, type Unread } from './file-text.ts'

export interface FileText {
  readonly file: string
  readonly text: string
}

const WORKBOOK = 'xl/workbook.xml'
const DOCUMENT = 'word/document.xml'
/** Other office programs and books say what they are in one of these. */
const OF_A_PROGRAM = ['[Content_Types].xml', 'mimetype', 'Index/Document.iwa']

/** The texts in the file, or why there are none. `languages`: those of the browser. */
export async function textsIn(
  file: string,
  bytes: Uint8Array<ArrayBuffer>,
  languages: readonly string[],
): Promise<readonly FileText[] | Unread> {
  try {
    const names = namesIn(bytes)
    if (names.includes(WORKBOOK)) return await sheetsIn(file, bytes)
    if (names.includes(DOCUMENT)) return documentIn(file, bytes)
    return OF_A_PROGRAM.some((name) => names.includes(name)) ? 'workbook' : archivedIn(bytes, languages)
  } catch {
    // It is damaged, protected by a password, or no archive that is known here.
    return 'workbook'
  }
}

function namesIn(bytes: Uint8Array): readonly string[] {
  const names: string[] = []
  unzipSync(bytes, { filter: ({ name }) => names.push(name) < 0 })
  return names
}

/** Null if the files would be too large. */
function unpacked(bytes: Uint8Array, isWanted: (name: string) => boolean): Unzipped | null {
  let size = 0
  const files = unzipSync(bytes, {
    filter: ({ name, originalSize }) => {
      if (isWanted(name)) size += originalSize
      return size <= FILE_BYTES && isWanted(name)
    },
  })
  return size <= FILE_BYTES ? files : null
}

/** `isWithin`: in another archive. */
function archivedIn(bytes: Uint8Array, languages: readonly string[], isWithin = false): readonly FileText[] | Unread {
  const files = unpacked(bytes, mayHaveLists)
  if (files === null) return 'too-large'
  const all = Object.entries(files).map(([name, content]) => ({ name, content }))
  return withoutTwins(all).flatMap(({ name, content }) => {
    if (/\.zip$/i.test(name)) {
      const inner = isWithin ? [] : archivedIn(content, languages, true)
      return typeof inner === 'string' ? [] : inner
    }
    const got = textOf(content, ...languages)
    return got.ok ? [{ file: name.replace(/^.*\//, ''), text: got.text }] : []
  })
}

/** Each sheet as a table, with tabs between quoted cells. */
async function sheetsIn(file: string, bytes: Uint8Array<ArrayBuffer>): Promise<readonly FileText[] | Unread> {
  if (unpacked(bytes, (name) => name.endsWith('.xml')) === null) return 'too-large'
  const { default: readWorkbook } = await import('read-excel-file/universal')
  const sheets = (await readWorkbook(new Blob([bytes]))).filter(({ data }) => data.length > 0)
  return sheets.map(({ sheet, data }) => ({
    file: sheets.length === 1 ? file : `${sheet}.xlsx`,
    text: ['sep=\t', ...data.map((cells) => cells.map((cell) => `"${written(cell).replaceAll('"', '""')}"`).join('\t'))].join('\n'),
  }))
}

function written(cell: unknown): string {
  if (cell instanceof Date) return cell.toISOString().slice(0, 10)
  if (typeof cell === 'boolean') return cell ? 'TRUE' : 'FALSE'
  return typeof cell === 'string' || typeof cell === 'number' ? String(cell) : ''
}

/** The paragraphs of a document of Word. */
function documentIn(file: string, bytes: Uint8Array): readonly FileText[] | Unread {
  const document = unpacked(bytes, (name) => name === DOCUMENT)?.[DOCUMENT]
  if (document === undefined) return 'too-large'
  const page = new DOMParser().parseFromString(new TextDecoder().decode(document), 'text/xml')
  // A box may have a cell of its own, before that of its words.
  const text = [...page.getElementsByTagName('w:p')].map(wordsOf).join('\n')
  return [{ file, text: text.replaceAll(/^([☐☑☒])\n(?![☐☑☒])/gm, '$1 ') }]
}

/** A paragraph that is crossed out is ticked. */
function wordsOf(paragraph: Element): string {
  const parts = [...paragraph.querySelectorAll('*')].filter(({ nodeName }) => /^w:(?:t|tab|br)$/.test(nodeName))
  const words = parts.map(({ nodeName, textContent }) => (nodeName === 'w:t' ? textContent : nodeName === 'w:br' ? '\n' : ' ')).join('')
  const isStruck = ({ parentElement: run }: Element): boolean =>
    [...(run?.getElementsByTagName('w:strike') ?? [])].some((strike) => !/^(?:0|false|off)$/.test(strike.getAttribute('w:val') ?? ''))
  const written = parts.filter(({ textContent }) => textContent.trim() !== '')
  return written.length > 0 && written.every(isStruck) && readMark(words.trim())?.isSure !== true ? `☑ ${words}` : words
}
