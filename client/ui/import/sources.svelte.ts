/** The input of an import dialog: pasted text or files, read and parsed. */
import { contentOf, type FileContent } from '../../import/parse.ts'
import { withoutDuplicates } from '../../import/file-names.ts'
import { FILE_BYTES, decodeFile, type ImportFailure } from '../../import/file-text.ts'
import { readArchive } from '../../import/archives.ts'

export interface ImportSource {
  /** The name of the file, or empty for pasted text. */
  readonly file: string
  readonly text: string
  readonly content: Exclude<FileContent, { is: 'unknown' }>
}

/** A source that cannot be imported. `nothing`: it contains no text that could become an item. */
export interface Refused {
  readonly file: string
  readonly why: ImportFailure | 'nothing'
}

export class Sources {
  /** The pasted text. */
  text = $state.raw('')
  /** The names of the chosen files. */
  files = $state.raw<readonly string[]>([])
  #read = $state.raw<readonly (ImportSource | Refused)[]>([])
  readonly good: readonly ImportSource[] = $derived(this.#read.filter((one) => 'content' in one))
  readonly refused: readonly Refused[] = $derived(this.#read.filter((one) => 'why' in one))

  async load(what: readonly File[] | string): Promise<void> {
    const files = typeof what === 'string' ? [] : withoutDuplicates(what)
    const names = files.map(({ name }) => name)
    this.text = typeof what === 'string' ? what : ''
    this.files = names
    this.#read = this.text.trim() === '' ? [] : [read('', this.text)]
    if (files.length === 0) return
    const all = await Promise.all(files.map(readFile))
    // Ignore the result if the user has chosen another source in the meantime.
    if (this.files === names) this.#read = all.flat()
  }
}

async function readFile(from: File): Promise<readonly (ImportSource | Refused)[]> {
  const file = from.name
  if (from.size > FILE_BYTES) return [{ file, why: 'too-large' }]
  const buffer = await from.arrayBuffer().catch(() => null)
  if (buffer === null) return [{ file, why: 'unreadable' }]
  const bytes = new Uint8Array(buffer)
  const decoded = decodeFile(bytes, ...navigator.languages)
  if (decoded.ok) return [read(file, decoded.text)]
  const texts = decoded.why === 'workbook' ? await readArchive(file, bytes, navigator.languages) : decoded.why
  if (typeof texts === 'string') return [{ file, why: texts }]
  const good = texts.map((one) => read(one.file, one.text)).filter((one) => 'content' in one)
  return good.length > 0 ? good : [{ file, why: 'nothing' }]
}

function read(file: string, text: string): ImportSource | Refused {
  const content = contentOf(file, text)
  if (content.is === 'unknown') return { file, why: content.format }
  return content.is === 'lines' && content.lines.length === 0 ? { file, why: 'nothing' } : { file, text, content }
}
