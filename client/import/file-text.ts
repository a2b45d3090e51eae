/** Decodes a file's bytes as text, detecting binary formats and the character encoding. */
import type { TextFormat } from './known-format.ts'
import { guessLegacyEncoding } from './legacy-encodings.ts'

/** Larger files are rejected. A full list has at most 10 million characters. */
export const FILE_BYTES = 20 * 1024 * 1024

/**
 * Why a file could not be imported. `workbook`: a native spreadsheet format or another archive. `unreadable`: any other binary file.
 * `code`: source code. The upper-case values name a format in which no list was found.
 */
export type ImportFailure = 'too-large' | 'workbook' | 'unreadable' | 'picture' | 'code' | 'PDF' | TextFormat

const MAGIC_BYTES: readonly (readonly [ImportFailure, string])[] = [
  ['workbook', 'PK\u0003\u0004'],
  ['workbook', '\u00d0\u00cf\u0011\u00e0'],
  ['PDF', '%PDF'],
  ['picture', '\u0089PNG'],
  ['picture', '\u00ff\u00d8\u00ff'],
  ['picture', 'GIF8'],
]

/** `languages`: the browser's languages, used to guess the encoding of a file that is neither Unicode nor ASCII. */
export function decodeFile(
  bytes: Uint8Array,
  ...languages: readonly string[]
): { readonly ok: true; readonly text: string } | { readonly ok: false; readonly why: ImportFailure } {
  if (bytes.length > FILE_BYTES) return { ok: false, why: 'too-large' }
  const start = String.fromCharCode(...bytes.subarray(0, 4))
  const known = MAGIC_BYTES.find(([, magic]) => start.startsWith(magic))
  if (known !== undefined) return { ok: false, why: known[0] }
  const utf16 = start.startsWith('\u00ff\u00fe') ? 'utf-16le' : start.startsWith('\u00fe\u00ff') ? 'utf-16be' : detectUtf16(bytes)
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

/** Detects UTF-16 without a byte order mark: in most texts, many characters have a zero byte, always on the same side. */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const start = bytes.subarray(0, 4_096)
  const zeros = [0, 0]
  start.forEach((byte, at) => byte === 0 && (zeros[at % 2]! += 1))
  const [even = 0, odd = 0] = zeros
  if (bytes.length % 2 === 1 || even + odd < start.length / 8) return null
  if (odd > 10 * even) return 'utf-16le'
  return even > 10 * odd ? 'utf-16be' : null
}
