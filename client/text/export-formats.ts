/** Exports a list as Markdown or JSON. The plain-text format is in saved-copy.ts. */
import type { NewItem } from '../view.ts'
import { linesIn } from './clean.ts'
import { HEADING_MARK, quoteHeading } from './heading.ts'
import { formatItems } from './saved-copy.ts'

/** Characters to escape: Markdown would read them as formatting, and Logseq reads "name:: " as a property. */
const FORMATTING = /[\\`*_[\]<>#|~]|&(?=#?\w+;)|:(?=: )/g
/** At the start of a line, these would begin a Markdown list, heading or quote. */
const BLOCK_START = /^(\s*)([-+=>]|\d+(?=[.)]))/

export function asMarkdown(name: string, items: readonly NewItem[]): string {
  const title = name === '' ? [] : [`# ${escapeMarkdown(linesIn(name).join(' '))}`, '']
  const lines = formatItems(items, ({ text, done, heading }) =>
    heading === true
      ? HEADING_MARK + linesIn(quoteHeading(text)).map(escapeMarkdown).join('<br>')
      : `- [${done ? 'x' : ' '}] ${linesIn(text).map(escapeMarkdown).join('\n  ')}`,
  )
  return `${[...title, ...lines].join('\n')}\n`
}

function escapeMarkdown(line: string): string {
  return line
    .replaceAll(FORMATTING, '\\$&')
    .replace(BLOCK_START, (_, indent: string, mark: string) =>
      /\d/.test(mark) ? `${indent}${mark}\\` : `${indent}\\${mark}`,
    )
}

/** The `flotilla` field is the format version. Only a heading has the `heading` field. */
export function asJson(name: string, items: readonly NewItem[]): string {
  return `${JSON.stringify({ flotilla: 1, name, items: items.map(({ text, done, heading }) => ({ text, done, heading })) }, null, 2)}\n`
}
