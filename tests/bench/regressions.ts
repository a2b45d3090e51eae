/** Finds the published figures that have become worse. */
import type { Results } from './results.ts'
import { allRows, type TableRow } from './table-rows.ts'
import { comparisonOf, figuresIn, format } from './tables.ts'

const TOLERATED_FACTOR = 1.2

/** A line for each row that is more than a fifth worse in `after`. */
export function regressions(before: Results, after: Results): readonly string[] {
  const oldRows = rowsOf(before)
  return rowsOf(after).flatMap((row, k) => {
    const old = oldRows[k]!
    return costOf(row) > TOLERATED_FACTOR * costOf(old)
      ? [`${row.measurement}: ${valuesOf(row)}, was ${valuesOf(old)}`]
      : []
  })
}

/** Figures may be missing, because a row is new or only some cases have run. */
function rowsOf(results: Results): readonly TableRow[] {
  const figures = figuresIn(results)
  return allRows((figure) => figures.get(figure) ?? Number.NaN)
}

/** Relative to the row's comparison, if it has one, because a slower machine affects both. */
function costOf({ result: [value], comparison, isRate }: TableRow): number {
  const relative = value / (comparison?.[1] ?? 1)
  return isRate ? 1 / relative : relative
}

function valuesOf(row: TableRow): string {
  return (row.timedOut ?? format(row.result)) + (row.comparison === undefined ? '' : ` (${comparisonOf(row)})`)
}
