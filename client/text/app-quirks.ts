/** Converts what other programs add to copied lines, or write in their own way. */
import { isMessage, withoutStamps } from './chats.ts'
import { DONE_COLUMN, OPEN, TICKED } from './tick-words.ts'

/** A cell with several lines. Spreadsheets put it in quotes and double the quotes in it. */
const QUOTED_CELL = /(?<=^|[\t\r\n])"((?:[^"]|"")*[\r\n](?:[^"]|"")*)"(?=[\t\r\n]|$)/g
/** A spreadsheet's checkbox. */
const CHECKBOX = /^(?:TRUE|WAHR|VRAI|VERDADERO|VERO|VERDADEIRO|WAAR|PRAWDA|FALSE|FALSCH|FAUX|FALSO|ONWAAR|FAŁSZ)$/

export function withoutCells(text: string): string {
  return text.replaceAll(QUOTED_CELL, (cell, words: string, at: number) => {
    const plain = words.replaceAll('""', '"')
    // If one cell is the whole text or a message, its lines count. In a table, each cell is one line.
    return cell === text.trim() || isMessage(text.slice(text.lastIndexOf('\n', at) + 1, at))
      ? plain
      : plain.replaceAll(/\s*[\r\n]+\s*/g, ' ')
  })
}

/** `lines` are cleaned. */
export function withoutPrograms(lines: readonly string[]): readonly string[] {
  return withoutStamps(withBoxes(lines))
}

/** The first or the last column may have the ticks: checkboxes, or any words below a name that says so. */
function withBoxes(lines: readonly string[]): readonly string[] {
  const rows = lines.filter((line) => line !== '').map((line) => line.split('\t'))
  const [header = [], ...body] = rows
  if (rows.length === 0 || rows.some((row) => row.length < 2)) return lines
  for (const at of [0, -1]) {
    const cellOf = (row: readonly string[]): string => row.at(at)!.trim()
    const isNamed = DONE_COLUMN.test(cellOf(header)) && body.length > 0
    const fits = (row: readonly string[]): boolean =>
      isNamed ? /^$/.test(cellOf(row)) || TICKED.test(cellOf(row)) || OPEN.test(cellOf(row)) : CHECKBOX.test(cellOf(row))
    const ticked = isNamed ? body : rows
    if (!ticked.every(fits)) continue
    return ticked.map((row) => `[${TICKED.test(cellOf(row)) ? 'x' : ' '}] ${(at === 0 ? row.slice(1) : row.slice(0, -1)).join('\t')}`)
  }
  return lines
}
