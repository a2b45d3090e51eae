/** Generates the result tables of docs/benchmarks.md and of the README from the stored figures. */
import { DEFAULT_ROUND_TRIP_MS, PARTS } from './options.ts'
import type { Results } from './results.ts'
import { rowsWithDelay, rowsWithoutDelay } from './table-rows.ts'
import type { FigureLookup, Quantity, TableRow } from './table-rows.ts'

const COLUMNS = ['Measurement', 'Result', 'Comparison', 'Aim']

/** docs/benchmarks.md with its section "Results" regenerated. */
export function withResults(page: string, results: Results): string {
  const at = lookupIn(results)
  return withSection(page, 'Results', [
    `Medians unless stated, measured on ${machineOf(results)}.`,
    `### With a round trip (R) of ${DEFAULT_ROUND_TRIP_MS} ms`,
    table(COLUMNS, rowsWithDelay(at).map(cellsOf)),
    '### Without network delay',
    table(COLUMNS, rowsWithoutDelay(at).map(cellsOf)),
    [`Measured at ${commitsOf(results)}.`, ...otherMachinesOf(results)].join(' '),
  ])
}

/** The README with its section "Figures" regenerated. */
export function withFigures(readme: string, results: Results): string {
  const at = lookupIn(results)
  const shortTable = (heading: string, rows: readonly TableRow[]): string =>
    table(
      [heading, 'Flotilla', 'Comparison'],
      rows.filter(({ isInReadme }) => isInReadme).map((row) => [row.measurement, format(row.result), comparisonOf(row)]),
    )
  const [, cores, chromium] = /^(\d+) cores.*Chromium (\d+)/.exec(machineOf(results)) ?? []
  return withSection(readme, 'Figures', [
    `Medians on ${cores} cores with Chromium ${chromium} ([all results and the method](docs/benchmarks.md)). An agreed edit is on the disks of a majority; Yjs shows an edit without waiting for any disk.`,
    shortTable(`With a round trip of ${DEFAULT_ROUND_TRIP_MS} ms`, rowsWithDelay(at)),
    shortTable('Without network delay', rowsWithoutDelay(at)),
  ])
}

function cellsOf(row: TableRow): readonly string[] {
  const { measurement, result, relative } = row
  const suffix = relative === undefined || Number.isNaN(relative[0]) ? '' : ` (${format(relative)})`
  return [measurement, format(result) + suffix, comparisonOf(row), verdictOf(row)]
}

function comparisonOf({ comparison, result: [, unit] }: TableRow): string {
  return comparison === undefined ? '' : `${comparison[0]}: ${format([comparison[1], unit])}`
}

function verdictOf({ aim, result, relative }: TableRow): string {
  if (aim === undefined) return ''
  const [[bound, limit], [value, unit]] = [aim, relative ?? result]
  const text = `${bound} ${format([limit, unit])}`
  if (Number.isNaN(value)) return text
  const isMet = { under: value < limit, 'at most': value <= limit, 'at least': value >= limit }[bound]
  return `${text}: ${isMet ? 'met' : 'missed'}`
}

/** A missing figure is NaN while some part has never run. After that it is a mistake in a row, and throws. */
function lookupIn(results: Results): FigureLookup {
  const figures = new Map(PARTS.flatMap((part) => Object.entries(results[part]?.figures ?? {})))
  const hasAllParts = PARTS.every((part) => part in results)
  return (figure) => {
    const value = figures.get(figure)
    if (value === undefined && hasAllParts) throw new Error(`no part reports ${figure}: run npm run bench`)
    return value ?? Number.NaN
  }
}

function machineOf(results: Results): string {
  return (results.latency ?? results.tabs)!.machine
}

/** Each commit, with the parts that were measured at it. */
function commitsOf(results: Results): string {
  const commits = new Set(PARTS.flatMap((part) => results[part]?.commit ?? []))
  const partsAt = (commit: string): string[] => PARTS.filter((part) => results[part]?.commit === commit).map((part) => `\`${part}\``)
  return [...commits].map((commit) => `${commit} (${partsAt(commit).join(', ')})`).join('; ')
}

/** A sentence for each machine other than the main one, because its figures cannot be compared with the rest. */
function otherMachinesOf(results: Results): readonly string[] {
  const others = new Set(PARTS.flatMap((part) => results[part]?.machine ?? []).filter((machine) => machine !== machineOf(results)))
  const partsOn = (machine: string): string[] => PARTS.filter((part) => results[part]?.machine === machine).map((part) => `\`${part}\``)
  return [...others].map((machine) => `${partsOn(machine).join(', ')} ran on ${machine}.`)
}

/** Replaces everything between this heading and the next one of its level. */
function withSection(page: string, heading: string, paragraphs: readonly string[]): string {
  const section = new RegExp(`(?<=\\n## ${heading}\\n\\n).*?(?=\\n## )`, 's')
  if (!section.test(page)) throw new Error(`the page has no section "${heading}"`)
  return page.replace(section, () => `${paragraphs.join('\n\n')}\n`)
}

function table(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  return [columns, columns.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')
}

/** To three significant digits, or two below ten. A ratio always gets three, so that a narrowly missed aim shows. */
function format([value, unit]: Quantity): string {
  if (Number.isNaN(value)) return 'not measured'
  const digits = value.toLocaleString('en', { maximumSignificantDigits: value < 10 && unit !== '×' ? 2 : 3 })
  return unit === '×' ? `${digits}×` : `${digits} ${unit}`.trim()
}
