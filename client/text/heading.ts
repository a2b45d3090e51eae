/** Reads and writes section headings as lines of text. Only new input is parsed, never a stored item. */
import type { NewItem } from '../view.ts'
import { clean } from './clean.ts'
import { readMark } from './marks.ts'

const HASHES = /^[#＃]{1,6}\s+(.+?)(?: #+)?$/u
const COLON = /[:：]$/
/** Bold text from a chat, with the colon inside or after it. */
const BOLD = /^(\*\*?|__)([^*_]+)\1([:：]?)$/
/** A longer text before a colon is a sentence. Chinese and Japanese need about half as many characters. */
const LABEL_MAX = { words: 6, width: 48 }
const WIDE = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/gu
/** A second colon, the end of a sentence, a URL scheme, a drive letter, or an emoticon such as "D:" or "sorry ):". */
const NOT_A_LABEL = /[:：。!?！？؟]|\b(?:https?|s?ftp|mailto)$|^>?[a-z]$|[(（[;=/\\|'-]$|^[^(（]*[)）]$/i

/**
 * The heading's text without its hash signs or colon, for a line such as "Dairy:" or "# Dairy". Null for any other
 * line.
 */
export function parseHeading(line: string): string | null {
  const cleaned = clean(line)
  if (cleaned.includes('\n')) return null
  const afterHashes = HASHES.exec(cleaned)?.[1]
  const content = (afterHashes ?? cleaned).replace(BOLD, '$2$3')
  const text = clean(content.replace(COLON, ''))
  if (text === '' || typeof readMark(text)?.done === 'boolean') return null
  return afterHashes !== undefined || (COLON.test(content) && isLabel(text)) ? text : null
}

function isLabel(text: string): boolean {
  const mark = readMark(text)
  if (mark?.isSure === true || mark?.dash?.isApart === true) return false
  const isShort = text.split(/\s+/).length <= LABEL_MAX.words && text.replaceAll(WIDE, '..').length <= LABEL_MAX.width
  return isShort && /[\p{L}\p{Extended_Pictographic}]/u.test(text) && !NOT_A_LABEL.test(text)
}

export const hasHeadings = (items: readonly NewItem[]): boolean => items.some(({ heading }) => heading === true)

/** The number of items, without the headings. */
export const countItems = (items: readonly NewItem[]): number => items.filter(({ heading }) => heading !== true).length

/** What an export writes before a heading. A single hash sign is left for the list's name. */
export const HEADING_MARK = '## '

/**
 * A heading's text for an export, in quotes if `parseHeading` would change or reject it, as it does with "Note:" and
 * "[x] Milk".
 */
export const quoteHeading = (text: string): string => (needsQuotes(text) ? `“${text}”` : text)

/** Like `parseHeading`, but also undoes `quoteHeading`, and accepts an exported heading that has several lines. */
export function readHeading(line: string): string | null {
  if (line.startsWith(HEADING_MARK) && line.includes('\n')) return clean(line.slice(HEADING_MARK.length))
  const text = parseHeading(line)
  return text !== null && hasAddedQuotes(text) ? text.slice(1, -1) : text
}

const hasAddedQuotes = (text: string): boolean => /^“.+”$/u.test(text) && needsQuotes(text.slice(1, -1))
const needsQuotes = (text: string): boolean =>
  !text.includes('\n') && (parseHeading(HEADING_MARK + text) !== text || hasAddedQuotes(text))
