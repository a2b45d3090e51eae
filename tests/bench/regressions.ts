/** Finds the published figures that have become worse. */
import type { Results } from './results.ts'
import { allRows, type TableRow } from './table-rows.ts'
import { comparisonOf, format, lookupIn } from './tables.ts'

const TOLERATED_FACTOR = 1.2

/** A line for each row that is more than a fifth worse in `after`. */
export function regressions(before: Results, after: Results): readonly string[] {
  const oldRows = allRows(lookupIn(before))
  return allRows(lookupIn(after)).flatMap((row, k) => {
    const old = oldRows[k]!
    return costOf(row) > TOLERATED_FACTOR * costOf(old)
      ? [`${row.measurement}: ${valuesOf(row)}, was ${valuesOf(old)}`]
      : []
  })
}

/** Relative to the row's comparison, if it has one, because a slower machine affects both. */
function costOf({ result: [value], comparison, isRate }: TableRow): number {
  const relative = value / (comparison?.[1] ?? 1)
  return isRate ? 1 / relative : relative
}

function valuesOf(row: TableRow): string {
  return format(row.result) + (row.comparison === undefined ? '' : ` (${comparisonOf(row)})`)
}
