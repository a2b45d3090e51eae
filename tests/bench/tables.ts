/** Generates the result tables of docs/benchmarks.md, the README and aims.md from the stored figures. */
import { DEFAULT_PARTS, DEFAULT_ROUND_TRIP_MS, type Part } from './options.ts'
import type { Results, Run } from './results.ts'
import { SECTIONS, allRows, headlineRows } from './table-rows.ts'
import type { FigureLookup, Quantity, TableRow } from './table-rows.ts'

const COLUMNS = ['Measurement', 'Flotilla', 'Comparison']

/** docs/benchmarks.md with its section "Results" regenerated. */
export function withResults(page: string, results: Results): string {
  const at = lookupIn(results)
  const runs = publishedRuns(results)
  const describe = (run: Run): string => `${nameOf(run)}, with ${run.machine}`
  const origin =
    runs.length === 1
      ? [`Medians unless stated, from one run of ${describe(runs[0]!)}.`]
      : [
          `Medians unless stated. The benchmark's parts come from ${runs.length} different runs:`,
          runs.map((run) => `- ${describe(run)}: \`${run.parts.join('`, `')}\``).join('\n'),
        ]
  const tables = SECTIONS.flatMap(({ heading, rows }) => [`### ${heading}`, table(COLUMNS, rows(at).map(cellsOf))])
  return withSection(page, 'Results', [...origin, ...tables])
}

/** The README with its section "Figures" regenerated. */
export function withFigures(readme: string, results: Results): string {
  const runs = publishedRuns(results)
  const distinct = (describe: (run: Run) => string): string => [...new Set(runs.map(describe))].join(' and ')
  const count = runs.length === 1 ? 'one run' : `${runs.length} runs`
  const machines = distinct(({ machine }) => machine.replace(/, Node .*(Chromium \d+).*/, ' and $1'))
  return withSection(readme, 'Figures', [
    `Medians from ${count} of ${distinct(nameOf)}, with ${machines} ([all results and the method](docs/benchmarks.md)). Flotilla counts an edit once it is on the disks of a majority; Yjs shows it without waiting for any disk. Whether a newcomer is faster with Flotilla or y-webrtc depends on the machine: on a slower one, y-webrtc clearly won.`,
    table(
      [`With a round trip of ${DEFAULT_ROUND_TRIP_MS} ms`, ...COLUMNS.slice(1)],
      headlineRows(lookupIn(results)).map((row) => [row.measurement, format(row.result), comparisonOf(row)]),
    ),
  ])
}

export function aimsPage(results: Results): string {
  const at = lookupIn(results)
  const tables = SECTIONS.flatMap(({ heading, rows }) => [
    `## ${heading}`,
    table(
      [...COLUMNS, 'Aim'],
      rows(at).flatMap((row) => (row.aim === undefined ? [] : [[...cellsOf(row), verdictOf(row)]])),
    ),
  ])
  const intro =
    '`npm run bench` writes this page from the aims in [table-rows.ts](table-rows.ts) and the [published results](../../docs/benchmarks.md).'
  return `${['# Performance aims', intro, ...tables].join('\n\n')}\n`
}

function cellsOf(row: TableRow): readonly string[] {
  const { measurement, result, relative } = row
  const suffix = relative === undefined || Number.isNaN(relative[0]) ? '' : ` (${format(relative)})`
  return [measurement, row.timedOut ?? format(result) + suffix, comparisonOf(row)]
}

export function comparisonOf({ comparison, result: [, unit] }: TableRow): string {
  return comparison === undefined ? '' : `${comparison[0]}: ${format([comparison[1], unit])}`
}

function verdictOf({ aim, result, relative, timedOut }: TableRow): string {
  if (aim === undefined) return ''
  const [[bound, limit], [value, unit]] = [aim, relative ?? result]
  const text = `${bound} ${format([limit, unit])}`
  if (Number.isNaN(value)) return text
  const isMet = { under: value < limit, 'at most': value <= limit, 'at least': value >= limit }[bound]
  return `${text}: ${isMet && timedOut === undefined ? 'met' : 'missed'}`
}

export function figuresIn(results: Results): ReadonlyMap<string, number> {
  return new Map(DEFAULT_PARTS.flatMap((part) => Object.entries(results[part]?.figures ?? {})))
}

/** A missing figure is NaN while some part has never run. After that it is a mistake in a row, and throws. */
function lookupIn(results: Results): FigureLookup {
  const figures = figuresIn(results)
  const hasAllParts = DEFAULT_PARTS.every((part) => part in results)
  return (figure) => {
    const value = figures.get(figure)
    if (value === undefined && hasAllParts) throw new Error(`no part reports ${figure}: run npm run bench`)
    return value ?? Number.NaN
  }
}

type RunWithParts = Run & { readonly parts: readonly Part[] }

/**
 * The runs whose figures the tables show. Download sizes belong to no run: a test compares them with the current build.
 */
function publishedRuns(results: Results): readonly RunWithParts[] {
  const shown: string[] = []
  allRows((figure) => {
    shown.push(figure)
    return Number.NaN
  })
  const runs = new Map<string, RunWithParts>()
  for (const part of DEFAULT_PARTS) {
    const measured = results[part]
    // Sizes and simulated times are the same on every machine.
    if (part === 'size' || part === 'group') continue
    if (measured === undefined || !shown.some((figure) => figure in measured.figures)) continue
    runs.set(measured.startedAt, { ...measured, parts: [...(runs.get(measured.startedAt)?.parts ?? []), part] })
  }
  return [...runs.values()]
}

function nameOf({ release, startedAt }: Run): string {
  return `Flotilla ${release} on ${startedAt.split('T')[0]}`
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
export function format([value, unit]: Quantity): string {
  if (Number.isNaN(value)) return 'not measured'
  const digits = value.toLocaleString('en', { maximumSignificantDigits: value < 10 && unit !== '×' ? 2 : 3 })
  return unit === '×' ? `${digits}×` : `${digits} ${unit}`.trim()
}
