/** Extracts text from zip files: archives exported by list apps, Excel workbooks and Word documents. */
import { mayHaveLists, withoutDuplicates } from './file-names.ts'
import { ByteBudget, ImportError, decodeFile, type FileText, type ImportFailure } from './file-text.ts'
import { parseRelationships, readPart } from './office-parts.ts'
import { wordToText } from './word.ts'
import { WORKBOOK_PART, readWorkbook } from './workbook.ts'
import { Zip, type ZipEntry } from './zip.ts'

export interface ArchiveOptions {
  /** Shared by all files of one import. */
  readonly budget: ByteBudget
  /** Called for a file in the archive that may hold a list but cannot be read. The other files are still read. */
  readonly onUnreadable: (file: string, why: ImportFailure) => void
}

interface ArchiveContext extends ArchiveOptions {
  readonly languages: readonly string[]
  /** How many archives enclose this one. */
  readonly depth: number
}

/** Entries that identify other office documents and e-books, which are not supported. */
const OFFICE_MARKERS = ['[Content_Types].xml', 'mimetype', 'Index/Document.iwa']
const ZIP_NAME = /\.(?:zip|xlsx|docx)$/i
const DEPTH_MAX = 3

/** The texts in a zip file, or the reason it cannot be read. `languages`: the browser's languages. */
export function readArchive(
  file: string,
  content: Blob | Uint8Array<ArrayBuffer>,
  languages: readonly string[],
  options: ArchiveOptions = { budget: new ByteBudget(), onUnreadable: () => {} },
): Promise<readonly FileText[] | ImportFailure> {
  return readZip(file, content instanceof Blob ? content : new Blob([content]), { ...options, languages, depth: 0 }).catch(failureOf)
}

/** Any other error means that the file is damaged or not a supported archive. */
const failureOf = (error: unknown): ImportFailure => (error instanceof ImportError ? error.why : 'workbook')

async function readZip(file: string, blob: Blob, context: ArchiveContext): Promise<readonly FileText[]> {
  const zip = await Zip.open(blob, context.budget, context.languages)
  if (zip.find(WORKBOOK_PART) !== undefined) return readWorkbook(file, zip)
  const document = await findWordDocument(zip)
  if (document !== null) return [{ file, text: wordToText(await readPart(zip, document)) }]
  if (OFFICE_MARKERS.some((name) => zip.find(name) !== undefined)) throw new ImportError('workbook')
  if (context.depth > DEPTH_MAX) throw new ImportError('failed')
  const texts: (readonly FileText[])[] = []
  for (const entry of withoutDuplicates(zip.entries.filter(({ name }) => mayHaveLists(name))))
    texts.push(await readEntry(zip, entry, context))
  return texts.flat()
}

/** The path of the main part, if the package is a Word document. Word Online calls it document2.xml. */
async function findWordDocument(zip: Zip): Promise<string | null> {
  const main = parseRelationships(await readPart(zip, '_rels/.rels'), '').find(({ type }) => type === 'officeDocument')
  const part = main?.part ?? 'word/document.xml'
  // Presentations, drawings and binary workbooks have a main part too.
  return zip.find(part) !== undefined && !/^(?:ppt|visio|xl)\//.test(part) ? part : null
}

async function readEntry(zip: Zip, entry: ZipEntry, context: ArchiveContext): Promise<readonly FileText[]> {
  const file = entry.name.slice(entry.name.lastIndexOf('/') + 1)
  try {
    if (ZIP_NAME.test(file)) return await readZip(file, await zip.readNested(entry), { ...context, depth: context.depth + 1 })
    const decoded = decodeFile(await zip.read(entry), ...context.languages)
    if (decoded.ok) return [{ file, folder: entry.name.slice(0, -file.length), text: decoded.text }]
    context.onUnreadable(file, decoded.why)
  } catch (error) {
    // An exhausted budget or a password affects all remaining entries, so the archive is refused as a whole.
    if (context.budget.isExceeded || entry.isEncrypted) throw error
    context.onUnreadable(file, failureOf(error))
  }
  return []
}
