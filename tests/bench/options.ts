/** The options of `npm run bench`, which README.md in this folder describes. */
import { parseArgs } from 'node:util'

/** In the order in which they run. The parts that no published table shows come last. */
export const PARTS = [
  'size',
  'core',
  'cluster',
  'latency',
  'stored-list',
  'transfer',
  'kept-room',
  'game-list',
  'front-page',
  'long-list',
  'tabs',
  'y',
  'throughput',
  'room',
  'keeper',
  'service',
  'play',
  'signaling',
  'crashes',
  'join',
  'class',
  'group',
  'backlog',
  'large-command',
  'rest',
  'sim',
  'machines',
  'wake',
  'oversized',
] as const
export type Part = (typeof PARTS)[number]

/** `oversized` needs a build of its own, and measures a list that no user can have. */
export const DEFAULT_PARTS: readonly Part[] = PARTS.filter((part) => part !== 'oversized')

const LATENCY_CASES = [
  'room',
  'link',
  'long-link',
  'keeper-link',
  'slow-cpu',
  'edit',
  'keeper-edit',
  'encrypted-link',
  'encrypted-edit',
  'postgres-edit',
  'encrypted-takeover',
] as const
export type LatencyCase = (typeof LATENCY_CASES)[number]

export const DEFAULT_ROUND_TRIP_MS = 100
export const DEFAULT_SERVICE_LOGS = [5_000, 50_000] as const
export const DEFAULT_PLAY_ROOMS = 200
/** `class` records these times for a tab that got no list, and for an edit that some tab did not get. */
export const CLASS_WAIT_LIMIT_MS = 120_000
export const CLASS_EDIT_LIMIT_MS = 20_000
const DEFAULT_PLAY_REAL_ROOMS = 12
/** Enough lists to stop, and rooms to expire. */
const SERVICE_LOGS_MIN = 500

export interface Options {
  /** Print one JSON object on the last line. */
  readonly json: boolean
  /** How often the leader's tab is closed. `crashes` takes a third as many samples of each fault. */
  readonly closings: number
  /** How long the log of a long list is. */
  readonly entries: number
  readonly parts: readonly Part[]
  /** The round-trip time of `latency`, in ms. */
  readonly roundTrip: number
  readonly cases: readonly LatencyCase[]
  /** How often `latency` measures each opening. */
  readonly samples: number
  /** `latency` also reports the steps of each opening. */
  readonly timeline: boolean
  /** `class` keeps every tab visible. */
  readonly allVisible: boolean
  /** The numbers of logs with which `service` measures. The part's process inherits them as SERVICE_LOGS. */
  readonly serviceLogs: readonly number[]
  /** The number of rooms in `play`. The part's process inherits it as PLAY_ROOMS. */
  readonly playRooms: number
  /** How many of them have real members: PLAY_REAL_ROOMS. */
  readonly playRealRooms: number
  /** The commit with which this one is compared. */
  readonly beside: string | null
  /** How often `--beside` measures each of the two commits. */
  readonly rounds: number
}

/** Throws for unknown options. */
export function readOptions(args: readonly string[], env: NodeJS.ProcessEnv = process.env): Options {
  const { values } = parseArgs({
    args: [...args],
    options: {
      json: { type: 'boolean', default: false },
      closings: { type: 'string', default: '30' },
      entries: { type: 'string', default: '100000' },
      only: { type: 'string', default: DEFAULT_PARTS.join(',') },
      'round-trip': { type: 'string', default: String(DEFAULT_ROUND_TRIP_MS) },
      case: { type: 'string' },
      samples: { type: 'string', default: '3' },
      timeline: { type: 'boolean', default: false },
      'all-visible': { type: 'boolean', default: false },
      beside: { type: 'string' },
      rounds: { type: 'string', default: '3' },
    },
  })
  const { json, closings, entries, only, samples, timeline, beside, rounds } = values
  return {
    json,
    closings: countOf('--closings', closings),
    entries: countOf('--entries', entries),
    parts: selected('--only', only, PARTS),
    roundTrip: countOf('--round-trip', values['round-trip'], 0),
    cases: selected('--case', values.case, LATENCY_CASES),
    samples: countOf('--samples', samples),
    timeline,
    allVisible: values['all-visible'],
    serviceLogs:
      env['SERVICE_LOGS']?.split(',').map((logs) => countOf('SERVICE_LOGS', logs, SERVICE_LOGS_MIN)) ??
      DEFAULT_SERVICE_LOGS,
    playRooms: countOf('PLAY_ROOMS', env['PLAY_ROOMS'] ?? String(DEFAULT_PLAY_ROOMS)),
    playRealRooms: countOf('PLAY_REAL_ROOMS', env['PLAY_REAL_ROOMS'] ?? String(DEFAULT_PLAY_REAL_ROOMS)),
    beside: beside ?? null,
    rounds: countOf('--rounds', rounds),
  }
}

/** The arguments with which another process measures `part` with the same options. */
export function argsFor(
  part: Part,
  { closings, entries, roundTrip, cases, samples, timeline, allVisible }: Options,
): readonly string[] {
  const values = { only: part, closings, entries, 'round-trip': roundTrip, case: cases.join(','), samples }
  const flags = [...(timeline ? ['--timeline'] : []), ...(allVisible ? ['--all-visible'] : [])]
  return [...Object.entries(values).map(([name, value]) => `--${name}=${value}`), ...flags]
}

/** The tables describe the default method, so a run with fewer samples or other conditions is not stored. */
export function isStored(part: Part, options: Options): boolean {
  const { closings, entries, roundTrip, cases, samples, timeline, allVisible } = options
  const defaults = readOptions([])
  if (closings < defaults.closings || entries !== defaults.entries) return false
  if (part === 'class') return !allVisible
  if (part === 'service') return options.serviceLogs.join() === DEFAULT_SERVICE_LOGS.join()
  if (part === 'play') {
    return options.playRooms === DEFAULT_PLAY_ROOMS && options.playRealRooms === DEFAULT_PLAY_REAL_ROOMS
  }
  const isDefault =
    roundTrip === defaults.roundTrip &&
    cases.length === defaults.cases.length &&
    samples >= defaults.samples &&
    !timeline
  const delayed = ['cluster', 'latency', 'stored-list', 'transfer', 'kept-room', 'game-list', 'front-page']
  return !delayed.includes(part) || isDefault
}

function countOf(option: string, value: string, least = 1): number {
  const count = Number(value)
  if (!Number.isInteger(count) || count < least) throw new Error(`${option} ${value} is no count`)
  return count
}

/** The names in a comma-separated list, in the order of `known`. Without a list, all are selected. */
function selected<Name extends string>(
  option: string,
  list: string | undefined,
  known: readonly Name[],
): readonly Name[] {
  const wanted = list?.split(',') ?? known
  const unknown = wanted.find((name) => !known.some((one) => one === name))
  if (unknown !== undefined) throw new Error(`${option}: ${unknown} is none of ${known.join(', ')}`)
  return known.filter((name) => wanted.includes(name))
}
