/** The item, done and section columns of a table, which start as the importer's guess. */
import type { Table } from '../../import/table.ts'
import type { ImportedLine } from '../../import/types.ts'

export class ColumnChoice {
  readonly table: Table
  /** Index in `table.columns`. */
  items: number
  /** Index in `table.boxes`, or null for no done column. */
  done: number | null
  /** Index in `table.sections`, or null for no sections. */
  sections: number | null
  readonly lines: readonly ImportedLine[]

  constructor(table: Table) {
    this.table = table
    this.items = $state(table.likely)
    this.done = $state(table.likelyBoxes)
    this.sections = $state(table.likelySections)
    this.lines = $derived(table.linesOf(this.items, this.done, this.sections))
  }
}
