/** Detects encodings with jschardet, which is too large to load before a file needs it. */
import { encodingsOf, type EncodingUse, type LegacyEncoding } from './legacy-encodings.ts'

export interface EncodingChoice {
  /** The user's choices, which replace detection. */
  readonly chosen?: { readonly [use in EncodingUse]?: LegacyEncoding | undefined }
  readonly onDetected?: (use: EncodingUse, encoding: LegacyEncoding) => void
}

export interface EncodingOptions extends EncodingChoice {
  /** The browser's languages, which limit the encodings that are considered. */
  readonly languages: readonly string[]
}

export interface EncodingDetector {
  legacyEncodingOf(bytes: Uint8Array, use: EncodingUse): LegacyEncoding
  /** TextDecoder's label for UTF-16 without a byte order mark, or null for anything else. */
  utf16Of(bytes: Uint8Array): string | null
}

/** jschardet scores no more than this. */
const SAMPLE_BYTES = 16 * 1024
const CONTEXT_BYTES = 64
const SPACE = 0x20
const CARRIAGE_RETURN = 0x0d
const WHITESPACE: ReadonlySet<number> = new Set([0x09, 0x0a, CARRIAGE_RETURN])
const UTF16_LABELS = new Map([
  ['utf-16-le', 'utf-16le'],
  ['utf-16-be', 'utf-16be'],
])

/** Null if the library cannot be loaded. */
export async function loadDetector({
  languages,
  chosen,
  onDetected,
}: EncodingOptions): Promise<EncodingDetector | null> {
  const library = await import('jschardet').catch(() => null)
  if (library === null) return null
  const detect = (bytes: Uint8Array, ids: readonly string[]): string | null =>
    library.chardet.detect(bytes, { includeEncodings: ids, noMatchEncoding: ids[0]!, compatNames: false }).encoding
  return {
    legacyEncodingOf(bytes, use) {
      if (chosen?.[use] !== undefined) return chosen[use]
      const candidates = encodingsOf(languages, use)
      const detected = detect(
        sampleOf(bytes),
        candidates.map(({ id }) => id),
      )
      const encoding = candidates.find(({ id }) => id === detected) ?? candidates[0]!
      onDetected?.(use, encoding)
      return encoding
    },
    utf16Of: (bytes) =>
      UTF16_LABELS.get(detect(bytes.subarray(0, SAMPLE_BYTES), ['ascii', ...UTF16_LABELS.keys()]) ?? '') ?? null,
  }
}

/**
 * The non-ASCII bytes with their surroundings, however late in the file they are. Control characters and the file's
 * start are masked, because jschardet takes a text that ends in Ctrl-Z or begins with "BMW" for a binary file.
 */
function sampleOf(bytes: Uint8Array): Uint8Array {
  const sample = [CARRIAGE_RETURN]
  for (let at = 0, end = 0; at < bytes.length && sample.length < SAMPLE_BYTES; at++) {
    if (bytes[at]! < 0x80) continue
    sample.push(...bytes.subarray(Math.max(end, at - CONTEXT_BYTES), at + CONTEXT_BYTES))
    end = at + CONTEXT_BYTES
  }
  return Uint8Array.from(sample, (byte) => (byte < 0x20 && !WHITESPACE.has(byte) ? SPACE : byte))
}
