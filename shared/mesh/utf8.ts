/** UTF-8 coding. Browsers and Node both have these two classes, but the language's own types do not declare them. */
declare const TextEncoder: new () => { encode(text: string): Uint8Array }
declare const TextDecoder: new (
  label: string,
  options: { readonly fatal: boolean },
) => { decode(bytes: Uint8Array): string }

export function encodeUtf8(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}

/** With `fatal`, malformed bytes throw instead of becoming replacement characters. */
export function decodeUtf8(bytes: Uint8Array, { fatal = false } = {}): string {
  return new TextDecoder('utf-8', { fatal }).decode(bytes)
}
