/** Extracts text from zip files: archives exported by list apps, Excel workbooks and Word documents. */
import type { EncodingChoice, EncodingOptions } from './encoding-detector.ts'
import { baseName, selectFiles } from './file-names.ts'
import { ByteBudget, ImportError, decodeFile, type FileText, type ImportFailure } from './file-text.ts'
import { parseRelationships, readPart, reportOtherParts } from './office-parts.ts'
import type { ReportUnread } from './types.ts'
import { readWord } from './word.ts'
import { WORKBOOK_PART, readWorkbook } from './workbook.ts'
import { DamagedZipError, Zip, type ZipEntry } from './zip.ts'

export type ArchiveFailure = ImportFailure | 'damaged'

export interface ArchiveOptions extends EncodingChoice {
  /** Shared by all files of one import. */
  readonly budget: ByteBudget
  /** Called for a file in the archive that may hold a list but cannot be read. The other files are still read. */
  readonly onUnreadable: (file: string, why: ArchiveFailure) => void
  readonly report: ReportUnread
}

interface ArchiveContext extends ArchiveOptions, EncodingOptions {
  /** How many archives enclose this one. */
  readonly depth: number
}

/** Entries that identify other office documents and e-books, which are not supported. */
const OFFICE_MARKERS = ['[Content_Types].xml', 'mimetype', 'Index/Document.iwa']
const ZIP_NAME = /\.(?:zip|xlsx|docx)$/i
const WORKBOOK_NAME = /^xl\/|workbook\.xml$/i
const DEPTH_MAX = 3

/** The texts in a zip file, or the reason it cannot be read. `languages`: the browser's languages. */
export function readArchive(
  file: string,
  content: Blob | Uint8Array<ArrayBuffer>,
  languages: readonly string[],
  options: ArchiveOptions = { budget: new ByteBudget(), onUnreadable: () => {}, report: () => {} },
): Promise<readonly FileText[] | ArchiveFailure> {
  return readZip(file, content instanceof Blob ? content : new Blob([content]), {
    ...options,
    languages,
    depth: 0,
  }).catch(failureOf)
}

/** Any other error means that the file is in a format that is not supported. */
const failureOf = (error: unknown): ArchiveFailure =>
  error instanceof ImportError ? error.why : error instanceof DamagedZipError ? 'damaged' : 'workbook'

async function readZip(file: string, blob: Blob, context: ArchiveContext): Promise<readonly FileText[]> {
  // Older Office files, and those with a password, are not zip files.
  if ((await blob.slice(0, 2).text()) !== 'PK') throw new ImportError('workbook')
  const zip = await Zip.open(blob, context.budget, context)
  const document = await findMainPart(zip)
  if (document !== null) await reportOtherParts(zip, context.report)
  if (document !== null && WORKBOOK_NAME.test(document)) return readWorkbook(file, zip, document, context.report)
  if (document !== null) return [{ file, text: await readWord(zip, document, context.report) }]
  if (OFFICE_MARKERS.some((name) => zip.find(name) !== undefined)) throw new ImportError('workbook')
  if (context.depth > DEPTH_MAX) throw new ImportError('failed')
  const texts: (readonly FileText[])[] = []
  for (const entry of selectFiles(zip.entries, context.report)) texts.push(await readEntry(zip, entry, context))
  return texts.flat()
}

/** The path of the main part, if the package is a workbook or a Word document. Word Online calls it document2.xml. */
async function findMainPart(zip: Zip): Promise<string | null> {
  const main = parseRelationships(await readPart(zip, '_rels/.rels'), '').find(({ type }) => type === 'officeDocument')
  const part = zip.find(WORKBOOK_PART)?.name ?? main?.part ?? 'word/document.xml'
  // Presentations, drawings and binary workbooks have a main part too.
  return zip.find(part) !== undefined && !/^(?:ppt|visio)\/|\.bin$/i.test(part) ? part : null
}

async function readEntry(zip: Zip, entry: ZipEntry, context: ArchiveContext): Promise<readonly FileText[]> {
  const file = baseName(entry.name)
  try {
    if (ZIP_NAME.test(file)) {
      return await readZip(file, await zip.readNested(entry), { ...context, depth: context.depth + 1 })
    }
    const decoded = await decodeFile(await zip.read(entry), context)
    if (decoded.ok) return [{ file, folder: entry.name.slice(0, -file.length), text: decoded.text }]
    context.onUnreadable(file, decoded.why)
  } catch (error) {
    // An exhausted budget or a password affects all remaining entries, so the archive is refused as a whole.
    if (context.budget.isExceeded || entry.isEncrypted) throw error
    // Damage refuses the innermost archive around it.
    if (error instanceof DamagedZipError && !ZIP_NAME.test(file)) throw error
    context.onUnreadable(file, failureOf(error))
  }
  return []
}
