/** A list for other programs: as Markdown, and complete as JSON. For the readable copy, see saved-copy.ts. */
import type { NewItem } from '../view.ts'
import { linesIn } from './clean.ts'

/** Markdown would read these as formatting, and Logseq "name:: " as a property. */
const FORMATTING = /[\\`*_[\]<>#|~]|&(?=#?\w+;)|:(?=: )/g
/** At the start of a line, these begin a list, a heading or a quote. */
const BEGINS = /^(\s*)([-+=>]|\d+(?=[.)]))/

export function asMarkdown(name: string, items: readonly NewItem[]): string {
  const title = name === '' ? [] : [`# ${asWritten(linesIn(name).join(' '))}`, '']
  const lines = items.map(({ text, done }) => `- [${done ? 'x' : ' '}] ${linesIn(text).map(asWritten).join('\n  ')}`)
  return `${[...title, ...lines].join('\n')}\n`
}

function asWritten(line: string): string {
  return line
    .replaceAll(FORMATTING, '\\$&')
    .replace(BEGINS, (_, indent: string, mark: string) => (/\d/.test(mark) ? `${indent}${mark}\\` : `${indent}\\${mark}`))
}

/** `flotilla`: the version of this format. */
export function asJson(name: string, items: readonly NewItem[]): string {
  return `${JSON.stringify({ flotilla: 1, name, items: items.map(({ text, done }) => ({ text, done })) }, null, 2)}\n`
}
