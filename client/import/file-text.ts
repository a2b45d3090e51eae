/** Decodes a file's bytes as text, detecting binary formats and the character encoding. */
import type { SizeFailure } from '../text/size.ts'
import type { TextFormat } from './known-format.ts'
import { guessLegacyEncoding } from './legacy-encodings.ts'

/**
 * The most that one import reads, over all files and all levels of archives. A full list has at most 10 million
 * characters.
 */
export const FILE_BYTES = 20 * 1024 * 1024

/**
 * Why a file could not be imported. `workbook`: a native spreadsheet format or another archive. `unreadable`: any other
 * binary file. `code`: source code. `too-many-lines`: all lists together are too long. `failed`: an unexpected error.
 * The upper-case values name a format in which no list was found.
 */
export type ImportFailure =
  | 'too-large'
  | 'too-many-lines'
  | SizeFailure
  | 'failed'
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

/** The binary format that a file's first bytes identify, or null. */
export function detectBinary(bytes: Uint8Array): ImportFailure | null {
  const start = String.fromCharCode(...bytes.subarray(0, 4))
  return MAGIC_BYTES.find(([, magic]) => start.startsWith(magic))?.[0] ?? null
}

/** `languages`: the browser's languages, used to guess the encoding of a file that is neither Unicode nor ASCII. */
export function decodeFile(
  bytes: Uint8Array,
  ...languages: readonly string[]
): { readonly ok: true; readonly text: string } | { readonly ok: false; readonly why: ImportFailure } {
  if (bytes.length > FILE_BYTES) return { ok: false, why: 'too-large' }
  const binary = detectBinary(bytes)
  if (binary !== null) return { ok: false, why: binary }
  const start = String.fromCharCode(...bytes.subarray(0, 2))
  const utf16 = start.startsWith('\u00ff\u00fe')
    ? 'utf-16le'
    : start.startsWith('\u00fe\u00ff')
      ? 'utf-16be'
      : detectUtf16(bytes)
  if (utf16 !== null) return { ok: true, text: new TextDecoder(utf16).decode(bytes) }
  if (bytes.subarray(0, 4_096).includes(0)) return { ok: false, why: 'unreadable' }
  try {
    return { ok: true, text: new TextDecoder('utf-8', { fatal: true }).decode(unfoldCalendar(bytes)) }
  } catch {
    return { ok: true, text: new TextDecoder(guessLegacyEncoding(bytes, languages)).decode(bytes) }
  }
}

/** Unfolds iCalendar lines before decoding, because a fold may split a multi-byte character (RFC 5545, 3.1). */
function unfoldCalendar(bytes: Uint8Array): Uint8Array {
  if (!/^BEGIN:VCALENDAR/i.test(new TextDecoder().decode(bytes.subarray(0, 20)))) return bytes
  const isFold = (at: number): boolean => bytes[at] === 10 && (bytes[at + 1] === 32 || bytes[at + 1] === 9)
  return bytes.filter((byte, at) => !(isFold(at) || isFold(at - 1) || (byte === 13 && isFold(at + 1))))
}

/**
 * Detects UTF-16 without a byte order mark: in most texts, many characters have a zero byte, always on the same side.
 */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const start = bytes.subarray(0, 4_096)
  const zeros = [0, 0]
  start.forEach((byte, at) => byte === 0 && (zeros[at % 2]! += 1))
  const [even = 0, odd = 0] = zeros
  if (bytes.length % 2 === 1 || even + odd < start.length / 8) return null
  if (odd > 10 * even) return 'utf-16le'
  return even > 10 * odd ? 'utf-16be' : null
}
