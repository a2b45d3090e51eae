/** Finds section labels such as "[Dairy]". Unlike "Dairy:", such a line is a heading only above items. */
import { cleanLine } from './clean.ts'
import { parseHeading } from './heading.ts'
import { readMark } from './marks.ts'

const OPENING = /^\s*[[［]/
const BRACKETED = /^[[［]([^[\]［］"]+)[\]］]$/
/** One letter of an alphabet is a tick, such as the Cyrillic "х". One Chinese character is a word. */
const TICK = /^\p{Cased}$/u

/** Rewrites each "[Dairy]" above an item as "Dairy:". */
export function withBracketedLabels(lines: readonly string[]): readonly string[] {
  if (!lines.some((line) => OPENING.test(line))) return lines
  const filled = lines.flatMap((line, at) => (line.trim() === '' ? [] : [{ at, line, label: labelOf(line) }]))
  const margin = filled.reduce((least, { line }) => Math.min(least, indentOf(line)), Infinity)
  const startsWithLabel = filled[0]?.label !== null
  const rewritten = [...lines]
  for (const [nth, { at, line, label }] of filled.entries()) {
    const next = filled[nth + 1]
    if (label === null || next === undefined || next.label !== null || parseHeading(next.line) !== null) continue
    // An indented line continues an item. A blank line below shows a remark, unless the text is grouped by labels.
    if (indentOf(line) < margin + 2 && (next.at === at + 1 || startsWithLabel)) rewritten[at] = `${label}:`
  }
  return rewritten
}

function labelOf(line: string): string | null {
  // Only spaces may precede the bracket, because the Markdown reader marks lines of code with an invisible prefix.
  if (!OPENING.test(line)) return null
  const text = cleanLine(line)
  const content = BRACKETED.exec(text)?.[1]?.trim()
  if (content === undefined || !/\p{L}/u.test(content) || TICK.test(content)) return null
  // "[done]" is a checkbox, and "1. Dairy:" would be read as a numbered item.
  if (readMark(text) !== null || readMark(content) !== null) return null
  return parseHeading(content.replace(/[:：]?$/, ':'))
}

const indentOf = (line: string): number => /^\s*/.exec(line)![0].replaceAll('\t', '    ').length
