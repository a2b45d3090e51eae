/** The rows of the result tables: which figure each shows, what it is compared with, and its aim. */
import { round } from './figures.ts'

export type Quantity = readonly [value: number, unit: string]

export interface TableRow {
  readonly measurement: string
  readonly result: Quantity
  /** The result as a ratio or in round trips. If it is given, the aim applies to it. */
  readonly relative?: Quantity
  readonly comparison?: readonly [what: string, value: number]
  readonly aim?: readonly [bound: 'under' | 'at most' | 'at least', limit: number]
  readonly isInReadme?: true
}

export type FigureLookup = (figure: string) => number
type Details = Omit<TableRow, 'measurement' | 'result'>

const TWO_FRAMES_MS = 2_000 / 60
const README = { isInReadme: true } as const

export function rowsWithDelay(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  /** Round trips are compared with their aim at the precision of the aim. */
  const trips = (name: string, limit: number): Details => ({
    relative: [round(at(`latency_${name}_trips`), Number.isInteger(limit) ? 0 : 1), 'R'],
    aim: ['at most', limit],
    ...README,
  })
  const yWebrtcEdit = ['y-webrtc', at('latency_edit_y_webrtc_ms')] as const
  return [
    versus('A newcomer to a room has its state', 'latency_room_join_ms', 'ms', ['y-webrtc', 'latency_room_join_y_webrtc_ms'], {
      aim: ['under', 1],
      ...README,
    }),
    row('A first visit to a list of 100 items, until it is editable', 'latency_link_ms', 'ms', trips('link', 11)),
    row('The same when only the server has the list', 'latency_keeper_link_ms', 'ms', {
      comparison: ['y-websocket', at('latency_link_y_websocket_ms')],
      ...trips('keeper_link', 9),
    }),
    versus('A first visit to a list of 4,900 items', 'latency_long_link_ms', 'ms', ['100 items', 'latency_link_ms'], {
      aim: ['under', 1.8],
      ...README,
    }),
    row('Reopening a stored list, until an edit is agreed', 'latency_reopen_agreed_ms', 'ms'),
    row("The leader's edit is agreed in another tab", 'latency_leader_edit_ms', 'ms', {
      comparison: yWebrtcEdit,
      ...trips('leader_edit', 0.6),
    }),
    row('The same, until its row is rendered', 'latency_leader_edit_shown_ms', 'ms'),
    row("A follower's edit is agreed in another tab", 'latency_follower_edit_ms', 'ms', {
      comparison: yWebrtcEdit,
      ...trips('follower_edit', 1.1),
    }),
    row('The same, until its row is rendered', 'latency_follower_edit_shown_ms', 'ms'),
    versus(
      'An edit through a keeper is agreed in another tab',
      'latency_keeper_edit_ms',
      'ms',
      ['y-websocket', 'latency_edit_y_websocket_ms'],
      {
        aim: ['at most', 1.1],
        ...README,
      },
    ),
  ]
}

export function rowsWithoutDelay(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  const atMost = (limit: number): Details => ({ aim: ['at most', limit] })
  const lowerBound = (what: string, trips: number): Details => {
    const bound = trips * at('rtt_ms_p50') + at('write_ms_p50')
    return { comparison: [what, bound], ...atMost(1.5 * bound) }
  }
  const paper = (ms: number): Details => ({ comparison: ['the Raft paper', ms], ...atMost(ms) })
  return [
    row('A keystroke in a list of 4,990 items, with the CPU slowed 4×', 'long_list_key_just_opened_ms', 'ms', {
      ...atMost(TWO_FRAMES_MS),
      ...README,
    }),
    row('Ticking an item of that list', 'long_list_tick_ms', 'ms', atMost(TWO_FRAMES_MS)),
    row('The heap with that list', 'long_list_heap_mb', 'MB', { aim: ['under', 15] }),
    versus('Edits a second, pipelined', 'burst_edits_per_s', '', ['Yjs', 'y_edits_per_s'], { aim: ['at least', 3], ...README }),
    versus('Processor time for one of those edits, in three tabs', 'edit_cpu_ms', 'ms', ['Yjs', 'y_edit_cpu_ms'], atMost(1 / 3)),
    versus('Traffic for one room command', 'room_bytes', 'bytes', ['y-webrtc', 'room_bytes_yjs'], atMost(3)),
    versus('A newcomer to a room has its state', 'room_join_ms', 'ms', ['y-webrtc', 'room_join_yjs_ms']),
    versus('Opening a list that only the server has', 'keeper_1000_open_ms_p50', 'ms', ['y-websocket', 'y_server_open_ms_p50'], atMost(5)),
    versus('An edit through a keeper', 'keeper_1000_edit_ms_p50', 'ms', ['y-websocket', 'y_server_edit_ms_p50']),
    row("An edit is agreed, in the leader's tab", 'agreed_leader_ms_p50', 'ms', lowerBound('one round trip and a write', 1)),
    row("An edit is agreed, in a follower's tab", 'agreed_follower_ms_p50', 'ms', lowerBound('two round trips and a write', 2)),
    row('Another tab has received an edit, relative to Yjs', 'seen_pending_over_y_p50', '×', atMost(1)),
    row('Another tab shows an edit as agreed, relative to Yjs', 'seen_agreed_over_y_p50', '×', atMost(3)),
    row('Commits a second of the Raft core alone', 'core_commits_per_s', '', { aim: ['at least', 500_000] }),
    row("Failover after the leader's tab closes (five tabs)", 'handoff_ms_p50', 'ms', { ...atMost(20), ...README }),
    row("Failover after the leader's browser is killed", 'crash_remote_ms_p50', 'ms', { ...paper(171), ...README }),
    row('The same at p99', 'crash_remote_ms_p99', 'ms', paper(415)),
    row('Reload with 50,000 log entries', 'open_50k_ms', 'ms', atMost(2_000)),
    row('A stored list of 10,000 items is on screen', 'reopen_ms', 'ms', atMost(300)),
    row('A newcomer to 5,000 items votes', 'join_s_full', 's', atMost(1.5)),
    row('A newcomer to 10,000 items votes', 'join_s', 's', atMost(2)),
    row('Elections while it joins', 'join_elections', '', atMost(0)),
    row('Forty tabs join in turn: the longest wait for the list', 'class_40_in_turn_there_ms_max', 'ms', atMost(5_000)),
    row('Forty tabs join at once: the longest wait', 'class_40_at_once_there_ms_max', 'ms', atMost(30_000)),
    row('The slowest edit reaches all of forty tabs', 'class_40_in_turn_seen_ms_max', 'ms', atMost(1_000)),
    { measurement: 'Processor use of an idle tab (one of three)', result: [100 * at('rest_3_cores_a_tab'), '% of a core'] },
    row('Its traffic', 'rest_3_bytes_a_tab', 'bytes a second'),
    row('Download for the front page, by gzip', 'front_gzip_kb', 'kB', atMost(70)),
    row('Download for a first visit to a list, by gzip', 'page_gzip_kb', 'kB', atMost(150)),
  ]
}

interface RowBuilders {
  readonly row: (measurement: string, figure: string, unit: string, details?: Details) => TableRow
  /** A row with the ratio of its figure to another one. */
  readonly versus: (
    measurement: string,
    figure: string,
    unit: string,
    other: readonly [what: string, figure: string],
    details?: Details,
  ) => TableRow
}

function buildersFor(at: FigureLookup): RowBuilders {
  const row: RowBuilders['row'] = (measurement, figure, unit, details) => ({ measurement, result: [at(figure), unit], ...details })
  return {
    row,
    versus: (measurement, figure, unit, [what, other], details) =>
      row(measurement, figure, unit, { comparison: [what, at(other)], relative: [at(figure) / at(other), '×'], ...details }),
  }
}
