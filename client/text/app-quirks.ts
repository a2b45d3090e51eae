/** Normalizes text copied from spreadsheets and chat apps. */
import { isMessage, stripChatPrefixes } from './chats.ts'
import { DONE_COLUMN, OPEN_VALUE, DONE_VALUE } from './done-words.ts'

/** A multi-line cell. Spreadsheets quote it and double the quotes inside. */
const QUOTED_CELL = /(?<=^|[\t\r\n])"((?:[^"]|"")*[\r\n](?:[^"]|"")*)"(?=[\t\r\n]|$)/g
/** The localized TRUE or FALSE of a spreadsheet checkbox. */
const CHECKBOX = /^(?:TRUE|WAHR|VRAI|VERDADERO|VERO|VERDADEIRO|WAAR|PRAWDA|FALSE|FALSCH|FAUX|FALSO|ONWAAR|FAŁSZ)$/

export function unquoteCells(text: string): string {
  return text.replaceAll(QUOTED_CELL, (cell, content: string, at: number) => {
    const plain = content.replaceAll('""', '"')
    // Keep the line breaks if the cell is the whole text or a chat message. In a table, each cell becomes one line.
    return cell === text.trim() || isMessage(text.slice(text.lastIndexOf('\n', at) + 1, at))
      ? plain
      : plain.replaceAll(/\s*[\r\n]+\s*/g, ' ')
  })
}

/** Converts spreadsheet checkboxes and strips chat prefixes. `lines` must already be cleaned. */
export function normalizeAppLines(lines: readonly string[]): readonly string[] {
  return stripChatPrefixes(withBoxes(lines))
}

/** Converts a first or last column to "[x]" marks if it holds checkboxes, or done states under a matching header. */
function withBoxes(lines: readonly string[]): readonly string[] {
  const rows = lines.filter((line) => line !== '').map((line) => line.split('\t'))
  const [header = [], ...body] = rows
  if (rows.length === 0 || rows.some((row) => row.length < 2)) return lines
  for (const at of [0, -1]) {
    const cellOf = (row: readonly string[]): string => row.at(at)!.trim()
    const isNamed = DONE_COLUMN.test(cellOf(header)) && body.length > 0
    const fits = (row: readonly string[]): boolean =>
      isNamed
        ? /^$/.test(cellOf(row)) || DONE_VALUE.test(cellOf(row)) || OPEN_VALUE.test(cellOf(row))
        : CHECKBOX.test(cellOf(row))
    const ticked = isNamed ? body : rows
    if (!ticked.every(fits)) continue
    return ticked.map(
      (row) =>
        `[${DONE_VALUE.test(cellOf(row)) ? 'x' : ' '}] ${(at === 0 ? row.slice(1) : row.slice(0, -1)).join('\t')}`,
    )
  }
  return lines
}
