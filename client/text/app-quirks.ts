/** Normalizes text copied from spreadsheets and chat apps. */
import { isMessage } from './chats.ts'

/** A multi-line cell. Spreadsheets quote it and double the quotes inside. */
const QUOTED_CELL = /(?<=^|[\t\r\n])"((?:[^"]|"")*[\r\n](?:[^"]|"")*)"(?=[\t\r\n]|$)/g

export function unquoteCells(text: string): string {
  return text.replaceAll(QUOTED_CELL, (cell, content: string, at: number) => {
    const plain = content.replaceAll('""', '"')
    // Keep the line breaks if the cell is the whole text or a chat message. In a table, each cell becomes one line.
    return cell === text.trim() || isMessage(text.slice(text.lastIndexOf('\n', at) + 1, at))
      ? plain
      : plain.replaceAll(/\s*[\r\n]+\s*/g, ' ')
  })
}
