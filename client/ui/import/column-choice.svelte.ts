/** The item, done, section and amount columns of a table, which start as the importer's guess. */
import type { Table } from '../../import/table.ts'
import type { ImportedLine, Unread } from '../../import/types.ts'

export class ColumnChoice {
  readonly table: Table
  /** Index in `table.columns`. */
  items: number
  /** Index in `table.boxes`, or null for no done column. */
  done: number | null
  /** Index in `table.sections`, or null for no sections. */
  sections: number | null
  /** Index in `table.amounts`, or null for no amounts. */
  amounts: number | null
  readonly lines: readonly ImportedLine[]
  /** The columns and rows that this choice leaves out. */
  readonly unread: readonly Unread[]

  constructor(table: Table) {
    this.table = table
    this.items = $state(table.likely)
    this.done = $state(table.likelyBoxes)
    this.sections = $state(table.likelySections)
    this.amounts = $state(table.likelyAmounts)
    this.lines = $derived(table.linesOf(this.items, this.done, this.sections, this.amounts))
    this.unread = $derived(table.unreadOf(this.items, this.done, this.sections, this.amounts))
  }
}
