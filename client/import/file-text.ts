/** Decodes a file's bytes as text, detecting binary formats and the character encoding. */
import type { SizeFailure } from '../text/size.ts'
import { loadDetector, type EncodingOptions } from './encoding-detector.ts'
import type { TextFormat } from './known-format.ts'
import { decodeLegacy } from './legacy-encodings.ts'

/**
 * The most that one import reads, over all files and all levels of archives. A full list has at most 10 million
 * characters.
 */
export const FILE_BYTES = 20 * 1024 * 1024

/**
 * Why a file could not be imported. `workbook`: a native spreadsheet format or another archive. `unreadable`: any other
 * binary file. `code`: source code. `too-many-lines`: all lists together are too long. `failed`: an unexpected error.
 * `no-detector`: the code that detects encodings could not be loaded. The upper-case values name a format in which no
 * list was found.
 */
export type ImportFailure =
  | 'too-large'
  | 'too-many-lines'
  | SizeFailure
  | 'failed'
  | 'no-detector'
  | 'workbook'
  | 'unreadable'
  | 'picture'
  | 'code'
  | 'PDF'
  | TextFormat

export interface FileText {
  /** The name of the file, or empty for pasted text. */
  readonly file: string
  readonly text: string
  /** The name of the chosen archive that contains the file. */
  readonly archive?: string
  /** The path of the file's folder within its archive. */
  readonly folder?: string
}

/** Ends the reading of an archive from any depth. */
export class ImportError extends Error {
  readonly why: ImportFailure

  constructor(why: ImportFailure) {
    super(why)
    this.why = why
  }
}

/** Counts the bytes that one import has read or unpacked. */
export class ByteBudget {
  #left = FILE_BYTES

  get isExceeded(): boolean {
    return this.#left < 0
  }

  allows(bytes: number): boolean {
    return bytes <= this.#left
  }

  /** Throws an ImportError once the budget is exceeded. */
  spend(bytes: number): void {
    this.#left -= bytes
    if (this.isExceeded) throw new ImportError('too-large')
  }
}

const MAGIC_BYTES: readonly (readonly [ImportFailure, string])[] = [
  ['workbook', 'PK\u0003\u0004'],
  ['workbook', '\u00d0\u00cf\u0011\u00e0'],
  ['PDF', '%PDF'],
  ['picture', '\u0089PNG'],
  ['picture', '\u00ff\u00d8\u00ff'],
  ['picture', 'GIF8'],
]

/** The binary format that a file's first bytes identify, or null. Without jschardet, so that archives open offline. */
export function detectBinary(bytes: Uint8Array): ImportFailure | null {
  const start = String.fromCharCode(...bytes.subarray(0, 4))
  return MAGIC_BYTES.find(([, magic]) => start.startsWith(magic))?.[0] ?? null
}

type DecodedFile = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly why: ImportFailure }

const UTF16_MARKS = new Map([
  ['\u00ff\u00fe', 'utf-16le'],
  ['\u00fe\u00ff', 'utf-16be'],
])

/** UTF-8, and UTF-16 with a byte order mark, need no detector, so they are decoded offline too. */
export async function decodeFile(bytes: Uint8Array, options: EncodingOptions): Promise<DecodedFile> {
  if (bytes.length > FILE_BYTES) return { ok: false, why: 'too-large' }
  const binary = detectBinary(bytes)
  if (binary !== null) return { ok: false, why: binary }
  const marked = UTF16_MARKS.get(String.fromCharCode(...bytes.subarray(0, 2)))
  if (marked !== undefined) return { ok: true, text: new TextDecoder(marked).decode(bytes) }
  const hasZeros = bytes.subarray(0, 4_096).includes(0)
  const utf8 = hasZeros ? null : decodeStrictly(unfoldCalendar(bytes), 'utf-8')
  if (utf8 !== null) return { ok: true, text: utf8 }
  const detector = await loadDetector(options)
  if (detector === null) return { ok: false, why: 'no-detector' }
  if (!hasZeros) return { ok: true, text: decodeLegacy(bytes, detector.legacyEncodingOf(bytes, 'text')) }
  const utf16 = detector.utf16Of(bytes)
  const text = utf16 === null ? null : decodeStrictly(bytes, utf16)
  return text === null ? { ok: false, why: 'unreadable' } : { ok: true, text }
}

/** Null if the bytes are not valid in that encoding. */
function decodeStrictly(bytes: Uint8Array, label: string): string | null {
  try {
    return new TextDecoder(label, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/** Unfolds iCalendar lines before decoding, because a fold may split a multi-byte character (RFC 5545, 3.1). */
function unfoldCalendar(bytes: Uint8Array): Uint8Array {
  if (!/^BEGIN:VCALENDAR/i.test(new TextDecoder().decode(bytes.subarray(0, 20)))) return bytes
  const isFold = (at: number): boolean => bytes[at] === 10 && (bytes[at + 1] === 32 || bytes[at + 1] === 9)
  return bytes.filter((byte, at) => !(isFold(at) || isFold(at - 1) || (byte === 13 && isFold(at + 1))))
}
