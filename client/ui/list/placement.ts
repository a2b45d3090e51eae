/** Decides whether a typed line is a heading, and which section a new line goes to. */
import type { Duplicates } from './duplicates.ts'
import type { Memory } from './memory.ts'
import { linesOf } from '../rows/order.ts'
import { parseHeading } from '../../text/heading.ts'
import type { ItemId, NewItem } from '../../view.ts'

/** Like `linesOf`, but a line such as "Dairy:" becomes a heading. */
export function typedLines(text: string): readonly NewItem[] {
  return linesOf(text).map((line) => {
    const heading = parseHeading(line.text)
    return heading === null ? line : { text: heading, done: false, heading: true }
  })
}

export interface Sections {
  readonly memory: Memory
  readonly list: Duplicates
  /** The list's last heading. Its section needs no mention, because new lines go to the end of the list anyway. */
  readonly last: ItemId
  /** The section for lines that are not remembered. Null for the end of the list. */
  readonly chosen: ItemId | null
}

/** Sends lines for the end of the list to the sections that they were last in. Lines below a heading among them stay with it. */
export function inSections(lines: readonly NewItem[], { memory, list, last, chosen }: Sections): readonly NewItem[] {
  const firstHeading = lines.findIndex(({ heading }) => heading)
  return lines.map((line, at) => {
    if (firstHeading >= 0 && at >= firstHeading) return line
    const section = memory.headingOf(line.text, list)?.id ?? chosen
    return section === null || section === last ? line : { ...line, section }
  })
}
