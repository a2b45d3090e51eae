/** Reads lists in Markdown, as notes and documents are saved. */
import { linesIn } from '../text/clean.ts'
import { readMark } from '../text/marks.ts'
import { itemsOf } from '../text/pasted.ts'
import type { Found, FoundList } from './types.ts'

/** A heading above a line that is drawn. */
const UNDERLINED = /^(?![-*+>#|\s]|\d+[.)])(.+)\r?\n(?:(=+)|-+)[ \t]*$/gm
const HEADING = /^ {0,3}(#{1,6})\s+(?=\S)/
const ENTRY = /^\s*(?:[-*+]|\d+[.)])\s/
const CODE = /^(```|~~~)[^\n]*\n([^]*?)^\1/gm
const COMMENT = /^<!--[^]*?-->/gm
/** A line drawn between parts. */
const RULE = /^\s*([-*_])(?:\s*\1){2,}\s*$/
/** Markdown protects characters with a backslash. */
const PROTECTED = /\\([!-/:-@[-`{-~])/g
/** Some programs save the properties of a note above its text. */
const PROPERTIES = /^\ufeff?---[ \t]*\r?\n(?!- )(?:[^\n]*\n)*?---[ \t]*(?:\r?\n|$)/
/** Logseq writes the state of a task before its words, and properties below them. */
const STATE = /^(\s*- )(?:(DONE)|TODO|DOING|LATER|NOW) (?=\S)/gm
const PROPERTY = /^\s+[\w-]+:: .*$/gm
/** Stands for a line break within an item while the lines are read. */
const BREAK = '\ue000'
/** Before lines of code, so that they are no headings or entries. Cleaning removes it. */
const UNSEEN = '\u2060'
/** Protected characters stand from here on while the formatting is removed. */
const ASIDE = 0xe100
const SIGNS: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' }
/** Links between the notes of some programs, other links, bare addresses, and letters that are bold, slanted or code. */
const FORMATS: readonly (readonly [RegExp, string | ((all: string, words: string, address: string) => string)])[] = [
  [/!?\[\[(?:[^[\]|]*\|)?([^[\]|]+)\]\]/g, '$1'],
  [/!?\[([^[\]]*)\]\(\s*<?([^\s()<>]*(?:\([^\s()]*\)[^\s()<>]*)*)>?(?:\s+"[^"]*")?\s*\)/g, (_, words, address) => linkOf(words, address)],
  [/<(https?:\/\/[^\s<>]+)>/g, '$1'],
  [/(\*\*|__|~~)(?=\S)((?:(?!\1).)+)(?<=\S)\1/g, '$2'],
  [/(?<![\p{L}\p{N}*_])([*_])(?=\S)([^*_]+)(?<=\S)\1(?![\p{L}\p{N}*_])/gu, '$2'],
  [/`([^`]+)`/g, '$1'],
  [/<br ?\/?>/g, '\n'],
  [/<\/?(?:[abisu]|em|strong|span|mark|sub|sup|del|font)(?: [^<>]*)?>/g, ''],
  [/&(amp|lt|gt|quot|nbsp);/g, (_, name) => SIGNS[name]!],
]

interface MarkdownPart {
  readonly lines: string[]
  readonly is: 'entries' | 'heading' | 'words'
  /** Of a heading. */
  readonly level: number
}

/**
 * Several headings of the first level, each with entries, are several lists. Other headings between entries are lines as they are. In a
 * document with entries, the words around them are left out at first.
 */
export function listsInMarkdown(text: string): readonly FoundList[] {
  return listsInLines(text).map(({ name, lines }) => ({
    name: withoutFormatting(name),
    lines: lines.map((line) => ({ ...line, text: withoutFormatting(line.text) })),
  }))
}

export const hasBoxes = (text: string): boolean => linesIn(text).some(hasBox)
const hasBox = (line: string): boolean => typeof readMark(line.trim())?.done === 'boolean'

/** The words of a line. Links to other pages keep their address. */
export function withoutFormatting(text: string): string {
  const aside = text.replaceAll(PROTECTED, (_, character: string) => String.fromCharCode(ASIDE + character.charCodeAt(0)))
  const plain = FORMATS.reduce((words, [format, into]) => words.replaceAll(format, into as string), aside)
  return plain.replaceAll(/[\ue100-\ue17f]/g, (character) => String.fromCharCode(character.charCodeAt(0) - ASIDE))
}

function linkOf(words: string, address: string): string {
  if (words === '') return address
  return /^https?:/.test(address) && address !== words ? `${words} (${address})` : words
}

/** The same for lines without formatting. */
export function listsInLines(text: string): readonly FoundList[] {
  const whole = text
    .replace(PROPERTIES, '')
    .replaceAll(COMMENT, '')
    .replaceAll(CODE, (_, _fence, code: string) => code.replaceAll(/^[ \t]*(?=\S)/gm, UNSEEN))
    .replaceAll(PROPERTY, '')
    .replaceAll(STATE, (_, mark: string, done?: string) => `${mark}[${done === undefined ? ' ' : 'x'}] `)
    .replaceAll(UNDERLINED, (_, words: string, isFirst = '') => `${isFirst === '' ? '##' : '#'} ${words}`)
  const parts = partsOf(linesIn(whole).filter((line) => !RULE.test(line)))
  const starts = parts.flatMap(({ is, level }, at) => (is === 'heading' && level === 1 ? [at] : []))
  const sections = starts.map((from, nth) => parts.slice(from, starts[nth + 1]))
  const [first = 0] = starts
  const areLists = sections.length > 1 && sections.every((section) => section.some(({ is }) => is === 'entries'))
  if (!areLists || parts.slice(0, first).some(({ is }) => is === 'entries')) return [listOf(parts)]
  return sections.map(listOf)
}

function listOf(parts: readonly MarkdownPart[]): FoundList {
  const title = parts.findIndex(({ is }) => is === 'heading')
  const first = parts.findIndex(({ is }) => is === 'entries')
  const isTitled = title >= 0 && (first < 0 || title < first)
  return {
    name: isTitled ? (linesOf(parts[title]!, true)[0]?.text ?? '') : '',
    lines: parts.flatMap((part, at) => {
      const isSection = part.is === 'heading' && at > first && parts[at + 1]?.is === 'entries'
      return linesOf(part, first >= 0 && part.is !== 'entries' && !isSection)
    }),
  }
}

function partsOf(lines: readonly string[]): readonly MarkdownPart[] {
  const hasEntries = lines.some((line) => ENTRY.test(line))
  const parts: MarkdownPart[] = []
  for (const line of lines) {
    const last = parts.at(-1)
    const heading = HEADING.exec(line)
    const is = heading !== null ? 'heading' : !hasEntries || ENTRY.test(line) || (/^\S/.test(line) && hasBox(line)) ? 'entries' : 'words'
    // An indented line below an entry goes on it.
    if (is === 'words' && last?.is === 'entries' && /^\s{2,}\S/.test(line)) last.lines.push(last.lines.pop()! + BREAK + line.trim())
    else if (is !== 'heading' && last?.is === is) last.lines.push(line)
    else if (is !== 'words' || line.trim() !== '') parts.push({ lines: [line], is, level: heading?.[1]?.length ?? 0 })
  }
  return parts
}

function linesOf({ lines, is }: MarkdownPart, heading: boolean): readonly Found[] {
  const words = is === 'heading' ? lines.map((line) => line.replace(HEADING, '').replace(/\s+#+\s*$/, '')) : lines
  return itemsOf(words.join('\n')).map(({ text, done }) => {
    return { text: text.replaceAll(BREAK, '\n'), done, heading }
  })
}
