/** Brings tables that were laid out for paper into the usual shape: one item in a row, and one sign for a checkbox. */
import { HEADING_MARK } from '../text/heading.ts'
import { readMark } from '../text/marks.ts'
import { struckText } from './line-states.ts'
import { isBox, isText, type Rows } from './table-cells.ts'
import { roleOf } from './table-header.ts'

/** The most columns that one of several lists side by side may have. */
const GROUP_WIDTH_MAX = 6

export const normalizeRows = (rows: Rows): Rows => stacked(rows.map((row) => row.map(withPlainBox)))

/** Whether the row has nothing but a Markdown heading, which is how a cell that spans a whole row arrives. */
export const isHeadingRow = (row: readonly string[]): boolean => /^##? [^\t\n]+$/.test(row.join('\t').trim())

/** A choice such as "☒ Yes ☐ No" becomes the chosen word. */
function withPlainBox(cell: string): string {
  const choices = /^[☐☑☒]/.test(cell) ? cell.split(/(?=[☐☑☒])/) : []
  if (choices.length > 1 && choices.every((one) => isBox(one.slice(1).trim()))) {
    return (
      choices
        .find((one) => !one.startsWith('☐'))
        ?.slice(1)
        .trim() ?? '☐'
    )
  }
  const sign = struckText(cell) ?? cell
  const mark = sign.length > 6 || /^[✓✔✅]/.test(sign) ? null : readMark(sign)
  if (mark?.text !== '' || mark.done === null) return cell
  return mark.done ? '☑' : '☐'
}

/** Puts lists that stand side by side below each other. */
function stacked(rows: Rows): Rows {
  const body = rows.filter((row) => !isHeadingRow(row))
  const [first = []] = body
  const width = body.reduce((most, row) => Math.max(most, row.length), 0)
  if (width > GROUP_WIDTH_MAX ** 2) return rows
  const columns = Array.from({ length: width }, (_, at) => at).filter((at) =>
    body.some((row) => (row[at] ?? '') !== ''),
  )
  const kindOf = (at: number): string => {
    const cells = body.slice(body.length > 1 ? 1 : 0).flatMap((row) => row[at] || [])
    if (cells.length === 0) cells.push(first[at] ?? '')
    if (cells.every((cell) => /^[☐☑]$/.test(cell))) return 'box'
    return cells.every(isBoxedItem) ? 'item' : cells.some(isText) ? 'text' : 'other'
  }
  const [kinds, names] = [columns.map(kindOf), columns.map((at) => first[at] ?? '')]
  for (let size = 1; size <= Math.min(GROUP_WIDTH_MAX, columns.length / 2); size++) {
    const repeats = (values: readonly string[]): boolean =>
      values.length % size === 0 && values.every((one, at) => one === values[at % size])
    const groups = Array.from({ length: columns.length / size }, (_, at) => columns.slice(at * size, (at + 1) * size))
    if (repeats(names) && names.some((name) => roleOf(name) === 'item')) return stack(rows, groups, null)
    if (!repeats(kinds) || !(kinds.includes('item') || (kinds.includes('box') && kinds.includes('text')))) continue
    if (names.some((name) => typeof readMark(name)?.done === 'boolean')) return stack(rows, groups, null)
    const hasCaptions = names.filter(Boolean).length === groups.length && names.every((name) => roleOf(name) !== 'item')
    if (hasCaptions) return stack(rows, groups, first)
  }
  return rows
}

function isBoxedItem(cell: string): boolean {
  const mark = readMark(cell)
  return typeof mark?.done === 'boolean' && isText(mark.text)
}

/** `captions`: the row that names each group. Rows stay below the heading that spans them. */
function stack(rows: Rows, groups: readonly (readonly number[])[], captions: readonly string[] | null): Rows {
  const starts = rows.flatMap((row, at) => (at === 0 || isHeadingRow(row) ? [at] : []))
  const pick = (row: readonly string[], group: readonly number[]): readonly string[] => {
    const cells = group.map((at) => row[at] ?? '')
    return row === captions ? [HEADING_MARK + cells.join('')] : cells
  }
  return starts
    .map((from, nth) => rows.slice(from, starts[nth + 1]))
    .flatMap((part) => [
      ...part.filter(isHeadingRow),
      ...groups.flatMap((group) => part.filter((row) => !isHeadingRow(row)).map((row) => pick(row, group))),
    ])
    .filter((row) => row.some(Boolean))
}
