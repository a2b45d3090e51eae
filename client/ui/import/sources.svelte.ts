/** The input of an import dialog: pasted text or files, read and parsed. */
import { browserLanguages } from '../../i18n/browser-languages.ts'
import {
  checkPasted,
  readFiles,
  readPasted,
  type ImportSource,
  type ImportTarget,
  type Refused,
} from '../../import/read-sources.ts'
import type { Unread } from '../../import/types.ts'

export class Sources {
  /** The pasted text. */
  text = $state.raw('')
  /** The names of the chosen files and folders. */
  files = $state.raw<readonly string[]>([])
  unread = $state.raw<readonly Unread[]>([])
  readonly #target: ImportTarget
  #read = $state.raw<readonly (ImportSource | Refused)[]>([])
  /** Why the latest text was kept out of the field. What the field held before stays valid. */
  #refusedPaste = $state.raw<Refused | null>(null)
  readonly good: readonly ImportSource[] = $derived(this.#read.filter((one) => 'content' in one))
  readonly refused: readonly Refused[] = $derived(
    this.#refusedPaste === null ? this.#read.filter((one) => 'why' in one) : [this.#refusedPaste],
  )

  constructor(target: ImportTarget) {
    this.#target = target
  }

  /**
   * Whether a text is small enough to be put into the field, whose layout would otherwise freeze the page. If not,
   * shows why.
   */
  admit(text: string): boolean {
    this.#refusedPaste = checkPasted(text, this.#target)
    return this.#refusedPaste === null
  }

  /** Reads the text that is in the field. */
  type(text: string): void {
    this.#refusedPaste = null
    this.text = text
    this.files = []
    const unread: Unread[] = []
    this.#read = text.trim() === '' ? [] : readPasted(text, this.#target, (one) => unread.push(one))
    this.unread = unread
  }

  /** Reads what was chosen, dropped, or pasted outside the field. */
  async load(what: readonly File[] | string): Promise<void> {
    if (typeof what === 'string') {
      if (this.admit(what)) this.type(what)
      return
    }
    const names = [...new Set(what.map(({ name, webkitRelativePath }) => webkitRelativePath.split('/')[0] || name))]
    const unread: Unread[] = []
    this.type('')
    this.files = names
    const read = await readFiles(what, this.#target, browserLanguages(), (one) => unread.push(one))
    // Ignore the result if the user has chosen another source in the meantime.
    if (this.files !== names) return
    this.#read = read
    this.unread = unread
  }
}
