/** The rows of the result tables: which figure each shows, what it is compared with, and its aim. */
import { round } from './figures.ts'
import {
  CLASS_EDIT_LIMIT_MS,
  CLASS_WAIT_LIMIT_MS,
  DEFAULT_PLAY_ROOMS,
  DEFAULT_ROUND_TRIP_MS,
  DEFAULT_SERVICE_LOGS,
} from './options.ts'

export type Quantity = readonly [value: number, unit: string]

export interface TableRow {
  readonly measurement: string
  readonly result: Quantity
  /** The result as a ratio or in round trips. If it is given, the aim applies to it. */
  readonly relative?: Quantity
  readonly comparison?: readonly [what: string, value: number]
  /** Shown only in aims.md. */
  readonly aim?: readonly [bound: 'under' | 'at most' | 'at least', limit: number]
  /** Shown in place of the result if the measurement hit its time limit. */
  readonly timedOut?: string
  /** More is better. */
  readonly isRate?: true
}

export type FigureLookup = (figure: string) => number
type Details = Omit<TableRow, 'measurement' | 'result'>

const TWO_FRAMES_MS = 2_000 / 60

const atMost = (limit: number): Details => ({ aim: ['at most', limit] })
const logsOf = (count: number): string => `${count.toLocaleString('en')} logs`

export const SECTIONS = [
  { heading: `With a round trip (R) of ${DEFAULT_ROUND_TRIP_MS} ms`, rows: rowsWithDelay },
  { heading: 'Without network delay', rows: rowsWithoutDelay },
  { heading: 'Failover among five voters, without network delay', rows: failoverRows },
  { heading: 'Long lists and many tabs', rows: rowsAtScale },
  {
    heading: 'Thirty devices without direct links (simulated)',
    rows: groupRows,
  },
  { heading: `A server with ${logsOf(DEFAULT_SERVICE_LOGS[1])}`, rows: serviceRows },
  { heading: `A server with ${DEFAULT_PLAY_ROOMS} rooms in play`, rows: playRows },
  { heading: 'Downloads (gzip) and resources', rows: resourceRows },
] as const

export function allRows(at: FigureLookup): readonly TableRow[] {
  return SECTIONS.flatMap(({ rows }) => rows(at))
}

/** The README's rows. Their wording needs no knowledge of the design, and all are measured with network delay. */
export function headlineRows(at: FigureLookup): readonly TableRow[] {
  const { versus } = buildersFor(at)
  const row = (measurement: string, figure: string, peer: string, theirs: string): TableRow =>
    versus(measurement, figure, 'ms', [peer, theirs])
  const [formed, failover] = clusterRows(at)
  return [
    formed,
    row('An edit reaches another browser', 'latency_follower_edit_ms', 'y-webrtc', 'latency_edit_y_webrtc_ms'),
    failover,
    row('A newcomer to a room has its state', 'latency_room_join_ms', 'y-webrtc', 'latency_room_join_y_webrtc_ms'),
    row(
      'The same with the processor slowed 4×, as on a phone',
      'latency_slow_room_join_ms',
      'y-webrtc',
      'latency_slow_room_join_y_webrtc_ms',
    ),
    row(
      'Reopening a stored list of 100 items on that processor, until its rows are painted',
      'latency_slow_reopen_ms',
      'y-indexeddb',
      'latency_slow_reopen_yjs_ms',
    ),
    row(
      'The same, until it can be edited',
      'latency_slow_reopen_editable_ms',
      'y-indexeddb',
      'latency_slow_reopen_yjs_ms',
    ),
    row(
      'A first visit to a list that only the server has',
      'latency_keeper_link_ms',
      'y-websocket',
      'latency_link_y_websocket_ms',
    ),
    versus(
      'A player returns to a 100 kB game that the server keeps, and downloads',
      'kept_room_return_down_kb',
      'KiB',
      ['y-websocket', 'kept_room_y_websocket_return_down_kb'],
    ),
  ]
}

function clusterRows(at: FigureLookup): readonly [formed: TableRow, failover: TableRow] {
  const { row } = buildersFor(at)
  return [
    row('Two more browsers open the link, and all three vote', 'cluster_formed_ms', 'ms'),
    row("The leader's tab closes, and the next edit is agreed", 'cluster_failover_edit_ms', 'ms'),
  ]
}

function rowsWithDelay(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  /** Round trips are compared with their aim at the precision of the aim. */
  const trips = (name: string, limit: number): Details => ({
    relative: [round(at(`latency_${name}_trips`), Number.isInteger(limit) ? 0 : 1), 'R'],
    aim: ['at most', limit],
  })
  const yWebrtcEdit = ['y-webrtc', at('latency_edit_y_webrtc_ms')] as const
  return [
    ...clusterRows(at),
    versus(
      'A newcomer to a room has its state',
      'latency_room_join_ms',
      'ms',
      ['y-webrtc', 'latency_room_join_y_webrtc_ms'],
      {
        aim: ['under', 1],
      },
    ),
    row('A first visit to a list of 100 items, until it is editable', 'latency_link_ms', 'ms', trips('link', 11)),
    row('A first visit when only the server has the list', 'latency_keeper_link_ms', 'ms', {
      comparison: ['y-websocket', at('latency_link_y_websocket_ms')],
      ...trips('keeper_link', 9),
    }),
    versus('A first visit to a list of 4,900 items', 'latency_long_link_ms', 'ms', ['100 items', 'latency_link_ms'], {
      aim: ['under', 1.8],
    }),
    row('Reopening a stored list, until an edit is agreed', 'latency_reopen_agreed_ms', 'ms'),
    ...slowCpuRows(at),
    row("The leader's edit is agreed in another tab", 'latency_leader_edit_ms', 'ms', {
      comparison: yWebrtcEdit,
      ...trips('leader_edit', 0.6),
    }),
    row("The leader's edit is drawn there", 'latency_leader_edit_shown_ms', 'ms', {
      comparison: yWebrtcEdit,
    }),
    row("A follower's edit is agreed in another tab", 'latency_follower_edit_ms', 'ms', {
      comparison: yWebrtcEdit,
      ...trips('follower_edit', 1.1),
    }),
    row("A follower's edit is drawn there", 'latency_follower_edit_shown_ms', 'ms', { comparison: yWebrtcEdit }),
    versus(
      'An edit through a server that keeps the list is agreed in another tab',
      'latency_keeper_edit_ms',
      'ms',
      ['y-websocket', 'latency_edit_y_websocket_ms'],
      {
        aim: ['at most', 1.1],
      },
    ),
    ...encryptedRows(at),
    ...keptRoomRows(at),
  ]
}

function slowCpuRows(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  const yWebrtc = ['y-webrtc', 'latency_slow_room_join_y_webrtc_ms'] as const
  return [
    versus('With the CPU slowed 4×: a newcomer to a room has its state', 'latency_slow_room_join_ms', 'ms', yWebrtc),
    versus('With the CPU slowed 4×: a first visit to a list of 100 items', 'latency_slow_link_ms', 'ms', yWebrtc),
    versus('With the CPU slowed 4×: reopening that list, until its rows are painted', 'latency_slow_reopen_ms', 'ms', [
      'y-indexeddb',
      'latency_slow_reopen_yjs_ms',
    ]),
    versus('The same, until it can be edited', 'latency_slow_reopen_editable_ms', 'ms', [
      'y-indexeddb',
      'latency_slow_reopen_yjs_ms',
    ]),
    row('The same at the first opening of a build, which fills the code cache', 'latency_slow_reopen_first_ms', 'ms'),
  ]
}

function keptRoomRows(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  const yWebsocket = ['y-websocket', 'kept_room_y_websocket_return_ms'] as const
  return [
    row("A lone player's command is agreed in a room that the server keeps", 'kept_room_command_ms', 'ms', {
      relative: [at('kept_room_command_ms') / DEFAULT_ROUND_TRIP_MS, 'R'],
      comparison: ['y-websocket, to another tab', at('kept_room_y_websocket_edit_ms')],
      ...atMost(1.2),
    }),
    versus(
      'A returning player has opened that room, with 100 kB of state and `onPeople`',
      'kept_room_return_ms',
      'ms',
      yWebsocket,
    ),
    versus(
      'With `early`, the player has the stored state',
      'kept_room_early_return_shown_ms',
      'ms',
      ['y-websocket, the current state', yWebsocket[1]],
      atMost(1),
    ),
    versus('The same, compared with the stored state of Yjs', 'kept_room_early_return_shown_ms', 'ms', [
      'y-indexeddb',
      'kept_room_y_websocket_return_shown_ms',
    ]),
    versus('With `early`, the player has the current state', 'kept_room_early_return_ms', 'ms', yWebsocket),
    versus(
      '`readRoom` has read twenty games of 30 moves',
      'game_list_read_ms',
      'ms',
      ['`openRoom` of 0.6.0', 'game_list_open_released_ms'],
      atMost(0.25),
    ),
    row('The front page shows twelve encrypted lists', 'front_shown_ms', 'ms'),
    row('It has counted what others added to each', 'front_current_ms', 'ms', atMost(2_000)),
    row('It has found that none of them changed, after downloading', 'front_unchanged_down_kb', 'KiB'),
  ]
}

function encryptedRows(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  const edit = (measurement: string, name: string, details: Details): TableRow =>
    row(measurement, `latency_encrypted_${name}_edit_ms`, 'ms', {
      relative: [at(`latency_encrypted_${name}_edit_trips`), 'R'],
      ...details,
    })
  const opening = (measurement: string, name: string): TableRow =>
    versus(
      measurement,
      `latency_encrypted_${name}_agreed_ms`,
      'ms',
      ['kept readable', `latency_readable_${name}_agreed_ms`],
      atMost(1.3),
    )
  const yWebsocket: Details = { comparison: ['y-websocket', at('latency_edit_y_websocket_ms')] }
  return [
    edit("A lone user's edit is agreed in a list that the server keeps encrypted", 'lone', {
      comparison: ['kept readable', at('latency_readable_lone_edit_ms')],
      ...atMost(1.3),
    }),
    opening('A first visit to an encrypted list, until an edit is agreed', 'link'),
    opening('A second visit to an encrypted list, until an edit is agreed', 'return'),
    ...[64, 32].map((bandwidth) =>
      versus(
        `A second visit to 1,000 encrypted items at ${bandwidth} kbit/s, until an edit is agreed`,
        `transfer_encrypted_${bandwidth}_agreed_ms`,
        'ms',
        ['kept readable', `transfer_readable_${bandwidth}_agreed_ms`],
        bandwidth === 64 ? atMost(1.5) : {},
      ),
    ),
    row('300 offline edits are agreed at 64 kbit/s (simulated)', 'backlog_64_ms', 'ms', atMost(50_000)),
    row("A room's change of 1 MB is agreed over the server's relay (simulated)", 'large_command_ms', 'ms', {
      comparison: ["its bytes at the relay's rate", at('large_command_at_rate_ms')],
      ...atMost(25_000),
    }),
    edit('An edit by the tab that runs the encrypted keeper is agreed in another tab', 'holder', yWebsocket),
    edit("The other tab's edit is agreed in the first", 'other', yWebsocket),
    row(
      "The other tab's edit is agreed after the first one freezes",
      'latency_encrypted_takeover_ms',
      'ms',
      atMost(3_000),
    ),
  ]
}

function rowsWithoutDelay(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  const lowerBound = (what: string, trips: number): Details => {
    const bound = trips * at('rtt_ms_p50') + at('write_ms_p50')
    return { comparison: [what, bound], ...atMost(1.5 * bound) }
  }
  return [
    row(
      "An edit is agreed in the leader's tab",
      'agreed_leader_ms_p50',
      'ms',
      lowerBound('one round trip and a write', 1),
    ),
    row(
      "An edit is agreed in a follower's tab",
      'agreed_follower_ms_p50',
      'ms',
      lowerBound('two round trips and a write', 2),
    ),
    versus('Another tab has received an edit', 'seen_pending_ms_p50', 'ms', ['Yjs', 'seen_y_ms_p50'], atMost(1)),
    {
      measurement: 'Another tab knows that an edit is agreed',
      result: [at('seen_agreed_over_y_p50') * at('seen_y_ms_p50'), 'ms'],
      relative: [at('seen_agreed_over_y_p50'), '×'],
      comparison: ['Yjs', at('seen_y_ms_p50')],
      ...atMost(3),
    },
    versus('Edits a second, pipelined', 'burst_edits_per_s', '', ['Yjs', 'y_edits_per_s'], {
      aim: ['at least', 3],
      isRate: true,
    }),
    row('Commits a second of the Raft core alone', 'core_commits_per_s', '', {
      aim: ['at least', 500_000],
      isRate: true,
    }),
    versus('Joining a room', 'room_join_ms', 'ms', ['y-webrtc', 'room_join_yjs_ms']),
    versus('A room command reaches another browser', 'room_seen_ms_p50', 'ms', [
      'trystero',
      'room_seen_trystero_ms_p50',
    ]),
    versus(
      'Opening a list that only the server has',
      'keeper_1000_open_ms_p50',
      'ms',
      ['y-websocket', 'y_server_open_ms_p50'],
      atMost(5),
    ),
    versus('An edit through the server', 'keeper_1000_edit_ms_p50', 'ms', ['y-websocket', 'y_server_edit_ms_p50']),
  ]
}

function failoverRows(at: FigureLookup): readonly TableRow[] {
  const { row } = buildersFor(at)
  const paper = (what: string, ms: number): Details => ({ comparison: [what, ms], ...atMost(ms) })
  return [
    row("The next edit is agreed after the leader's tab closes", 'handoff_edit_ms_p50', 'ms'),
    row('After that tab crashes', 'crash_local_edit_ms_p50', 'ms'),
    row('After its browser is killed', 'crash_told_edit_ms_p50', 'ms'),
    row('After a kill that no signaling server reports', 'crash_remote_edit_ms_p50', 'ms'),
    row("All know the next leader after the leader's tab closes", 'handoff_ms_p50', 'ms', atMost(20)),
    row('All know it after an unreported kill', 'crash_remote_ms_p50', 'ms', paper('the Raft paper', 171)),
    row('The slowest of those', 'crash_remote_ms_max', 'ms'),
  ]
}

function rowsAtScale(at: FigureLookup): readonly TableRow[] {
  const { row } = buildersFor(at)
  return [
    row('A keystroke in a list of 4,990 items, with the CPU slowed 4×', 'long_list_key_just_opened_ms', 'ms', {
      ...atMost(TWO_FRAMES_MS),
    }),
    row('Ticking an item of that list', 'long_list_tick_ms', 'ms', atMost(TWO_FRAMES_MS)),
    row('The heap with that list', 'long_list_heap_mb', 'MB', { aim: ['under', 15] }),
    row('Reload with 50,000 log entries', 'open_50k_ms', 'ms', atMost(2_000)),
    row('A stored list of 5,000 items is on screen', 'reopen_ms_full', 'ms', atMost(300)),
    row('A newcomer to 5,000 items votes', 'join_s_full', 's', atMost(1.5)),
    row('Elections while it joins', 'join_elections_full', '', atMost(0)),
    ...fortyTabRows(at),
  ]
}

function fortyTabRows(at: FigureLookup): readonly TableRow[] {
  const { row } = buildersFor(at)
  const arrival = (how: string, name: string, aim: number): TableRow => {
    const without = at(`class_40_${name}_without`)
    return row(
      `Forty tabs on one computer join ${how}: the longest wait for the list`,
      `class_40_${name}_there_ms_max`,
      'ms',
      {
        ...atMost(aim),
        ...(without > 0 && { timedOut: `${without} of 40 had no list after ${CLASS_WAIT_LIMIT_MS / 60_000} minutes` }),
      },
    )
  }
  const slowestEdit = (measurement: string, name: string, details: Details = {}): TableRow => {
    const figure = `class_40_${name}_seen_ms_max`
    return row(measurement, figure, 'ms', {
      ...details,
      ...(at(figure) >= CLASS_EDIT_LIMIT_MS && { timedOut: 'not before the measurement ended' }),
    })
  }
  return [
    arrival('in turn', 'in_turn', 5_000),
    arrival('at once', 'at_once', 30_000),
    row('Forty devices join at once (simulated, with R = 100 ms and no processor time)', 'group_at_once_wait_ms', 'ms'),
    slowestEdit('The slowest edit reaches forty tabs that joined in turn', 'in_turn', atMost(1_000)),
    slowestEdit('The same if they joined at once', 'at_once'),
  ]
}

function groupRows(at: FigureLookup): readonly TableRow[] {
  const { row } = buildersFor(at)
  return [
    row("The longest wait for the list, or for a room's state", 'group_wait_ms', 'ms', atMost(2_000)),
    row('An edit reaches all', 'group_edit_ms', 'ms', atMost(700)),
    row("The same when the leader's tab has just closed", 'group_failover_ms', 'ms', atMost(2_000)),
    row('All see each other, after the last arrival', 'group_met_ms', 'ms', atMost(15_000)),
    row('If only the first ten are blocked: the others have direct links', 'group_linked_ms', 'ms', atMost(30_000)),
    row('Signals a second at the server, in use', 'group_signals_in_use', '', atMost(300)),
    row('Signals a second at the server, idle', 'group_signals_idle', '', atMost(60)),
    row('Sixty-four devices, unkept list only: the longest wait', 'group_full_wait_ms', 'ms'),
    row("The last one's first edit reaches all sixty-four", 'group_full_edit_ms', 'ms'),
  ]
}

function serviceRows(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  const [small, large] = DEFAULT_SERVICE_LOGS
  const growth = (measurement: string, name: string, unit: string, details: Details = {}): TableRow =>
    versus(measurement, `service_${large}_${name}`, unit, [logsOf(small), `service_${small}_${name}`], details)
  const rate = (measurement: string, name: string, details: Details = {}): TableRow =>
    row(measurement, `service_${large}_${name}_per_s`, '', {
      comparison: [logsOf(small), at(`service_${small}_${name}_per_s`)],
      isRate: true,
      ...details,
    })
  const inDatabase = (measurement: string, name: string): TableRow =>
    row(measurement, `service_postgres_${name}_per_s`, '', {
      comparison: ['a folder', at(`service_${large}_${name}_per_s`)],
      isRate: true,
    })
  return [
    growth('Start-up, until it listens', 'start_ms', 'ms'),
    growth('Memory, without mapped files', 'anonymous_mb', 'MB'),
    growth("A new room's Keep", 'keep_ms_p50', 'ms', atMost(2)),
    growth("An encrypted list's Stop", 'stop_ms_p50', 'ms', atMost(2)),
    growth("A room's expiry", 'expiry_ms', 'ms', atMost(2)),
    rate('Appends a second of one holder', 'appends_1'),
    rate('Appends a second of 100 holders', 'appends_100'),
    inDatabase('Appends a second of one holder, in PostgreSQL', 'appends_1'),
    inDatabase('Appends a second of 100 holders, in PostgreSQL', 'appends_100'),
    rate('Appends a second of one holder, with syncs 5 ms slower', 'slow_appends_1'),
    rate('Appends a second of 100 holders, with syncs 5 ms slower', 'slow_appends_100', { aim: ['at least', 3_440] }),
  ]
}

function playRows(at: FigureLookup): readonly TableRow[] {
  const { row } = buildersFor(at)
  return Object.entries({ folder: 'a folder', postgres: 'PostgreSQL' }).flatMap(([name, store]) => {
    const unanswered = at(`play_${name}_unanswered`)
    const limit: Details = unanswered > 0 ? { timedOut: `moves without an answer at the end: ${unanswered}` } : {}
    return [
      row(`A move is agreed, with ${store}`, `play_${name}_move_ms_p50`, 'ms', limit),
      row(`A move at p99, with ${store}`, `play_${name}_move_ms_p99`, 'ms', { aim: ['under', 250], ...limit }),
    ]
  })
}

function resourceRows(at: FigureLookup): readonly TableRow[] {
  const { row, versus } = buildersFor(at)
  return [
    row('The front page', 'front_gzip_kb', 'KiB', atMost(70)),
    row('A first visit to a list', 'page_gzip_kb', 'KiB', atMost(150)),
    row("The encrypted keeper's code", 'keeper_gzip_kb', 'KiB'),
    row('Its log of 100 items, at the first visit', 'latency_encrypted_log_kb', 'KiB'),
    row('A second visit to 1,000 encrypted items downloads', 'transfer_encrypted_return_down_kb', 'KiB', {
      comparison: ['kept readable', at('transfer_readable_return_down_kb')],
      ...atMost(30),
    }),
    row('A first visit to them uploads', 'transfer_encrypted_first_up_kb', 'KiB', {
      comparison: ['kept readable', at('transfer_readable_first_up_kb')],
      ...atMost(30),
    }),
    row('A returning player of a kept room with 100 kB of state downloads', 'kept_room_return_down_kb', 'KiB', {
      comparison: ['y-websocket', at('kept_room_y_websocket_return_down_kb')],
      ...atMost(20),
    }),
    versus('The room library', 'room_gzip_kb', 'KiB', ['Yjs with its providers', 'room_gzip_yjs_kb']),
    versus('Traffic for one room command', 'room_bytes', 'bytes', ['y-webrtc', 'room_bytes_yjs'], atMost(3)),
    versus(
      'Processor time for a pipelined edit, in three tabs',
      'edit_cpu_ms',
      'ms',
      ['Yjs', 'y_edit_cpu_ms'],
      atMost(1 / 3),
    ),
    {
      measurement: 'Processor use of an idle tab (one of three)',
      result: [100 * at('rest_3_cores_a_tab'), '% of a core'],
    },
    row('Traffic of an idle tab', 'rest_3_bytes_a_tab', 'bytes a second'),
    versus('Server memory for each of 4,000 tabs', 'signaling_4000_kb_a_tab', 'KiB', [
      'y-webrtc',
      'y_signaling_4000_kb_a_tab',
    ]),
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
  const row: RowBuilders['row'] = (measurement, figure, unit, details) => ({
    measurement,
    result: [at(figure), unit],
    ...details,
  })
  return {
    row,
    versus: (measurement, figure, unit, [what, other], details) =>
      row(measurement, figure, unit, {
        comparison: [what, at(other)],
        relative: [at(figure) / at(other), '×'],
        ...details,
      }),
  }
}
