/** Generates the result tables of docs/benchmarks.md and of the README from the stored figures. */
import { round } from './figures.ts'
import type { Results } from './results.ts'

interface Row {
  readonly measurement: string
  /** The name of the figure. */
  readonly figure: string
  readonly unit: string
  readonly comparison?: readonly [what: string, figure: string | number]
  /** In the row's unit. A function gives an aim that is relative to the comparison. */
  readonly aim?: readonly ['at most' | 'at least', number | ((comparison: number) => number)]
}

function rowsOf(at: (figure: string) => number): readonly Row[] {
  const row = (measurement: string, figure: string, unit: string, more: Partial<Row> = {}): Row => ({ measurement, figure, unit, ...more })
  const bound = (trips: number): number => trips * at('rtt_ms_p50') + at('write_ms_p50')
  const atMost = (aim: NonNullable<Row['aim']>[1]): Partial<Row> => ({ aim: ['at most', aim] })
  return [
    row("An edit is agreed, in the leader's tab", 'agreed_leader_ms_p50', 'ms', {
      comparison: ['one round trip and a write', bound(1)],
      ...atMost((lower) => 1.5 * lower),
    }),
    row("An edit is agreed, in a follower's tab", 'agreed_follower_ms_p50', 'ms', {
      comparison: ['two round trips and a write', bound(2)],
      ...atMost((lower) => 1.5 * lower),
    }),
    row('Another tab has received an edit, relative to Yjs', 'seen_pending_over_y_p50', '×', atMost(1)),
    row('Another tab shows an edit as agreed, relative to Yjs', 'seen_agreed_over_y_p50', '×', atMost(3)),
    row('Edits a second, relative to Yjs', 'edits_over_y', '×', { aim: ['at least', 3] }),
    row('Commits a second of the Raft core alone', 'core_commits_per_s', '', { aim: ['at least', 500_000] }),
    row("Failover after the leader's tab closes (five tabs)", 'handoff_ms_p50', 'ms', atMost(20)),
    row("Failover after the leader's browser is killed", 'crash_remote_ms_p50', 'ms', {
      comparison: ['the Raft paper', 171],
      ...atMost(171),
    }),
    row('The same at p99', 'crash_remote_ms_p99', 'ms', { comparison: ['the Raft paper', 415], ...atMost(415) }),
    row('Reload with 50,000 log entries', 'open_50k_ms', 'ms', atMost(2_000)),
    row('A stored list of 10,000 items is on screen', 'reopen_ms', 'ms', atMost(300)),
    row('A newcomer to 5,000 items votes', 'join_s_full', 's', atMost(1.5)),
    row('A newcomer to 10,000 items votes', 'join_s', 's', atMost(2)),
    row('Elections while it joins', 'join_elections', '', atMost(0)),
    row('Forty tabs join in turn: the longest wait for the list', 'class_40_in_turn_there_ms_max', 'ms', atMost(5_000)),
    row('Forty tabs join at once: the longest wait', 'class_40_at_once_there_ms_max', 'ms', atMost(30_000)),
    row('The slowest edit reaches all of forty tabs', 'class_40_in_turn_seen_ms_max', 'ms', atMost(1_000)),
    row('A newcomer to a room has its state', 'room_join_ms', 'ms', { comparison: ['y-webrtc', 'room_join_yjs_ms'] }),
    row('Traffic for one room command', 'room_bytes', 'bytes', { comparison: ['y-webrtc', 'room_bytes_yjs'] }),
    row('Opening a list that only the server has', 'keeper_1000_open_ms_p50', 'ms', {
      comparison: ['y-websocket', 'y_server_open_ms_p50'],
    }),
    row('An edit through a keeper', 'keeper_1000_edit_ms_p50', 'ms', { comparison: ['y-websocket', 'y_server_edit_ms_p50'] }),
    row('Download for the front page, by gzip', 'front_gzip_kb', 'kB', atMost(70)),
    row('Download for a first visit to a list, by gzip', 'page_gzip_kb', 'kB', atMost(150)),
  ]
}

/** docs/benchmarks.md with its section "Results" regenerated. */
export function withResults(page: string, results: Results): string {
  const at = lookupIn(results)
  const rows = rowsOf(at).map(({ measurement, figure, unit, comparison, aim }) => {
    const format = (value: number): string => `${rounded(value)} ${unit}`.trim().replace(' ×', '×')
    const [what, other] = comparison ?? ['', 0]
    const compared = typeof other === 'string' ? at(other) : other
    const cells = [measurement, format(at(figure)), comparison === undefined ? '' : `${what}: ${format(compared)}`]
    if (aim === undefined) return [...cells, '']
    const limit = typeof aim[1] === 'number' ? aim[1] : aim[1](compared)
    const isMet = aim[0] === 'at most' ? at(figure) <= limit : at(figure) >= limit
    return [...cells, `${aim[0]} ${format(limit)}: ${isMet ? 'met' : 'missed'}`]
  })
  const commits = [...new Set(Object.values(results).map(({ commit }) => commit))].join(', ')
  const lead = `Medians unless stated, measured on ${results.tabs!.machine}, at ${commits}.`
  return withSection(page, 'Results', lead, ['Measurement', 'Result', 'Comparison', 'Aim'], rows)
}

/** The README with its section "Figures" regenerated. */
export function withFigures(readme: string, results: Results): string {
  const at = lookupIn(results)
  const ms = (figure: string): string => `${rounded(at(figure))} ms`
  const rows = [
    [
      'An edit is agreed (three tabs)',
      `${ms('agreed_leader_ms_p50')} in the leader's tab, ${ms('agreed_follower_ms_p50')} in a follower's`,
    ],
    ['Edits a second, pipelined', rounded(at('edits_per_s'))],
    ["Failover after the leader's tab closes (five tabs)", ms('handoff_ms_p50')],
    ["Failover after the leader's browser is killed", ms('crash_remote_ms_p50')],
    ['A stored list of 5,000 items is on screen', ms('reopen_ms_full')],
    [
      'An idle tab (one of three)',
      `${round(100 * at('rest_3_cores_a_tab'), 1)} % of a core, ${rounded(at('rest_3_bytes_a_tab'))} bytes a second`,
    ],
  ]
  const { machine } = results.tabs!
  const [, cores] = /^(\d+) cores/.exec(machine) ?? []
  const [, chromium] = /Chromium (\d+)/.exec(machine) ?? []
  const lead = `Medians on ${cores} cores with Chromium ${chromium}, without network delay ([all results and the method](docs/benchmarks.md)).`
  return withSection(readme, 'Figures', lead, ['Measurement', 'Result'], rows)
}

function lookupIn(results: Results): (figure: string) => number {
  const figures = new Map(Object.values(results).flatMap((part) => Object.entries(part.figures)))
  return (figure) => {
    const value = figures.get(figure)
    if (value === undefined) throw new Error(`${figure} was never measured: run npm run bench`)
    return value
  }
}

/** Replaces everything between this heading and the next one by a sentence and a table. */
function withSection(
  page: string,
  heading: string,
  lead: string,
  columns: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const section = new RegExp(`(?<=\\n## ${heading}\\n\\n).*?(?=\\n## )`, 's')
  if (!section.test(page)) throw new Error(`the page has no section "${heading}"`)
  const table = [columns, columns.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`)
  return page.replace(section, () => [lead, '', ...table, ''].join('\n'))
}

/** To three significant digits, or two below ten. */
function rounded(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: value < 10 ? 2 : 3 })
}
