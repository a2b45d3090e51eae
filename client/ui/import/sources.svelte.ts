/** The input of an import dialog: pasted text or files, read and parsed. */
import { browserLanguages } from '../../i18n/browser-languages.ts'
import type { EncodingChoice } from '../../import/encoding-detector.ts'
import type { EncodingUse, LegacyEncoding } from '../../import/legacy-encodings.ts'
import {
  checkPasted,
  readFiles,
  readPasted,
  type ImportSource,
  type ImportTarget,
  type Refused,
} from '../../import/read-sources.ts'
import type { Unread } from '../../import/types.ts'

type DetectedEncodings = Readonly<Record<EncodingUse, readonly LegacyEncoding[]>>

const NONE_DETECTED: DetectedEncodings = { text: [], names: [] }

export class Sources {
  /** The pasted text. */
  text = $state.raw('')
  /** The names of the chosen files and folders. */
  files = $state.raw<readonly string[]>([])
  unread = $state.raw<readonly Unread[]>([])
  /** The legacy encodings of the chosen files. */
  detected = $state.raw(NONE_DETECTED)
  /** The encodings that the user chose instead. */
  chosen = $state.raw<NonNullable<EncodingChoice['chosen']>>({})
  readonly #target: ImportTarget
  #picked: readonly File[] = []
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
    this.#picked = []
    this.detected = NONE_DETECTED
    this.chosen = {}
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
    this.type('')
    this.files = [...new Set(what.map(({ name, webkitRelativePath }) => webkitRelativePath.split('/')[0] || name))]
    this.#picked = what
    await this.#readPicked()
  }

  /** Reads the files again. Without an encoding, it is detected. */
  async chooseEncoding(use: EncodingUse, encoding: LegacyEncoding | undefined): Promise<void> {
    this.chosen = { ...this.chosen, [use]: encoding }
    await this.#readPicked()
  }

  async #readPicked(): Promise<void> {
    const { chosen } = this
    const unread: Unread[] = []
    const detected = { text: new Set(this.detected.text), names: new Set(this.detected.names) }
    const read = await readFiles(this.#picked, this.#target, browserLanguages(), (one) => unread.push(one), {
      chosen,
      onDetected: (use, encoding) => detected[use].add(encoding),
    })
    // Ignore the result if the user has chosen another source or encoding in the meantime.
    if (this.chosen !== chosen) return
    this.#read = read
    this.unread = unread
    this.detected = { text: [...detected.text], names: [...detected.names] }
  }
}
