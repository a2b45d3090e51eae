/** Text on its way into and out of a script. */
import type { Readable } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'
import { decodeFile } from '../../client/import/file-text.ts'
import { clean, linesIn } from '../../client/text/clean.ts'
import { duplicateKey } from '../../client/text/duplicate-key.ts'
import { parseHeading } from '../../client/text/heading.ts'
import { readMark } from '../../client/text/marks.ts'
import { itemsOf, withoutBold } from '../../client/text/pasted.ts'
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
  const decoded = await decodeFile(bytes, { languages: [new Intl.Collator().resolvedOptions().locale] })
  if (!decoded.ok) throw new ScriptError('binary')
  return decoded.text
}

/**
 * The distinct items in a call's arguments, without a terminal's colour codes. Throws if there is none, or if one is
 * too long.
 */
export function itemTextsIn(verb: 'add' | 'check', given: readonly string[]): readonly string[] {
  const texts = given.map(stripVTControlCharacters)
  const distinct = new Map<string, string>()
  for (const item of texts.flatMap((text) => (verb === 'add' ? openItemsIn(text) : null) ?? linesOf(text))) {
    if (item.length > LIMITS.itemText) throw new ScriptError('too-long')
    if (!distinct.has(duplicateKey(item))) distinct.set(duplicateKey(item), item)
  }
  if (distinct.size === 0) throw new ScriptError(texts.flatMap(linesOf).length > 0 ? 'all-done' : 'empty')
  return [...distinct.values()]
}

const linesOf = (text: string): readonly string[] => linesIn(text).map(clean).filter(Boolean)

/** Reads a checklist as the page does. Null for a single line, and if the page would remove no line's marker. */
function openItemsIn(text: string): readonly string[] | null {
  const lines = linesOf(withoutBold(text))
  if (lines.length < 2) return null
  const items = itemsOf(text)
  const read = new Set(items.flatMap((item) => linesOf(item.text)))
  const isMarked = (line: string): boolean =>
    Boolean(readMark(line)?.text.match(/[\p{L}\p{N}\p{Extended_Pictographic}]/u))
  const isChecklist = lines.some((line) => isMarked(line) && !read.has(line) && parseHeading(line) === null)
  return isChecklist ? items.flatMap((item) => (item.done || item.heading === true ? [] : item.text)) : null
}

export const asLines = (lines: readonly string[]): string =>
  lines.map((line) => `${line.replaceAll(CONTROLS, ' ')}\n`).join('')

/** `JSON.stringify` escapes only the controls below U+0020. */
export const asJson = (value: object): string =>
  `${JSON.stringify(value).replaceAll(CONTROLS, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`
