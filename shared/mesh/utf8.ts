/** UTF-8 coding. */

export function encodeUtf8(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}

/** With `fatal`, malformed bytes throw instead of becoming replacement characters. */
export function decodeUtf8(bytes: Uint8Array, { fatal = false } = {}): string {
  return new TextDecoder('utf-8', { fatal }).decode(bytes)
}
