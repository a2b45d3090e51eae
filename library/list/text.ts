/** Text on its way into and out of a script. */
import type { Readable } from 'node:stream'
import { decodeFile } from '../../client/import/file-text.ts'
import { clean, linesIn } from '../../client/text/clean.ts'
import { duplicateKey } from '../../client/text/duplicate-key.ts'
import { LIMITS } from '../../shared/limits.ts'
import { ScriptError } from './errors.ts'

const INPUT_BYTES = 64 * 1024
/** What a terminal would obey: control characters, line separators, and bidi embeddings, overrides and isolates. */
const CONTROLS = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu

/** Detects the encoding as an import does. Leaves an oversized stream open, so that a request can still be answered. */
export async function readText(stream: Readable): Promise<string> {
  let bytes = Buffer.alloc(0)
  for await (const chunk of stream.iterator({ destroyOnReturn: false })) {
    bytes = Buffer.concat([bytes, chunk as Buffer])
    if (bytes.length > INPUT_BYTES) throw new ScriptError('too-large')
  }
  const decoded = decodeFile(bytes, new Intl.Collator().resolvedOptions().locale)
  if (!decoded.ok) throw new ScriptError('binary')
  return decoded.text
}

/** The distinct lines of a call. Throws if there is none, or if one is too long. */
export function itemTextsIn(text: string): readonly string[] {
  const lines = new Map<string, string>()
  for (const line of linesIn(text).map(clean)) {
    if (line.length > LIMITS.itemText) throw new ScriptError('too-long')
    if (line !== '' && !lines.has(duplicateKey(line))) lines.set(duplicateKey(line), line)
  }
  if (lines.size === 0) throw new ScriptError('empty')
  return [...lines.values()]
}

export const asLines = (lines: readonly string[]): string =>
  lines.map((line) => `${line.replaceAll(CONTROLS, ' ')}\n`).join('')

/** `JSON.stringify` escapes only the controls below U+0020. */
export const asJson = (value: object): string =>
  `${JSON.stringify(value).replaceAll(CONTROLS, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`
