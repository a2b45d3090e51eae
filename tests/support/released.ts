/**
 * What released builds stored in a Chromium. The page created a list and six items; one was ticked, one moved, one
 * deleted, one edited, and the list was renamed. 3,000 further commands caused a snapshot. A second machine joined,
 * voted and crashed. Then an item was added and another ticked, and these two edits wait in the outbox. Each file has
 * every store of `flotilla`, every record of the journal (bytes as base64), and the status of the page. In the later
 * builds, the other machine also edited an item. In d7a43f6 an edit was undone, and from c2ae9ae on an item was taken.
 * From 5f98917a on, two headings were added, one on each side of the snapshot, and the list was sorted.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { ConsoleItem, ConsoleSection } from '../../client/tab/console.ts'

export type StoredValue = { readonly bytes: string } | number | Readonly<Record<string, unknown>>
export type StoredRows = readonly (readonly [IDBValidKey, StoredValue])[]

export interface Released extends StoredBrowser {
  readonly agreed: {
    readonly name: string
    readonly node: string
    /** The secret of the list. */
    readonly link: string
    readonly items: readonly ConsoleItem[]
    readonly sections?: readonly ConsoleSection[]
    readonly pending: readonly Readonly<Record<string, unknown>>[]
  }
}

export interface StoredBrowser {
  readonly localStorage?: Readonly<Record<string, string>>
  readonly origin: Readonly<Record<'settings' | 'lists' | 'nodes' | 'commands' | 'settled', StoredRows>>
  /** The journal records, by node id. */
  readonly journals: Readonly<Record<string, StoredRows>>
  /** The parts of each cached log by offset, by room id. Since eb13f229. */
  readonly logs?: Readonly<Record<string, StoredRows>>
  /** The push subscriptions, by scope. Since d78f125e. `fillStorage` omits them, because a scope names the port. */
  readonly subscriptions?: StoredRows
}

/** Two kept lists at level 7, each with the item Rye. Since d78f125e. */
export interface ReleasedPush {
  readonly lists: Readonly<Record<'encrypted' | 'readable', SubscribedList>>
  /** The keeper's folder, with its files as base64. */
  readonly files: Readonly<Record<string, string>>
}

interface SubscribedList {
  readonly secret: string
  /** One browser subscribed before 3,000 commands caused a snapshot, and another one afterwards. */
  readonly addresses: readonly (readonly [machine: string, address: string])[]
  /** The browser that subscribed first. */
  readonly browser: StoredBrowser
}

/** What `editInOfflinePages` leaves behind. Since 763ef553. */
export interface ReleasedOutbox {
  readonly secret: string
  readonly browser: StoredBrowser
  /** The keeper's folder, with its files as base64. */
  readonly files: Readonly<Record<string, string>>
}

/**
 * The released builds, by commit. The first is 0.1.0 (protocol 3), the second creates lists at level 3, the third has
 * protocol 6 and level 4, the fourth protocol 7, and the fifth (0.4.0) protocol 9 and level 6. The sixth
 * is 0.5.0, the seventh 0.6.0, the eighth 0.7.0, the ninth 1.0.0, the tenth 1.1.0, the eleventh 1.1.1, the twelfth
 * 1.1.2, and the thirteenth 1.1.3. A build's position gives the number of its fixtures, so only append.
 */
export const BUILDS = [
  'd1d1027',
  'd7a43f6',
  'c2ae9ae',
  '17beb1e',
  '5f98917a',
  '569c7f13',
  'eb13f229',
  '94e200c8',
  'd78f125e',
  '763ef553',
  'c347e37b',
  'f3bd27f2',
  '5f49d6f0',
] as const
export type Build = (typeof BUILDS)[number]

/** The kind and the build of each list in a `ReleasedPush`. */
export const PUSH_LISTS = BUILDS.slice(BUILDS.indexOf('d78f125e')).flatMap((build) =>
  (['encrypted', 'readable'] as const).map((kind) => [kind, build] as const),
)

export type FixtureKind =
  | 'list'
  | 'browsers'
  | 'room'
  | 'folders'
  | 'database'
  | 'push'
  | 'outbox'
  | 'page'
  | 'programs'

/** The N in the names of a build's fixtures. The first build has 2, which its names omit. */
export const fixtureNumber = (build: Build): number => BUILDS.indexOf(build) + 2

export const fixtureName = (kind: FixtureKind, number: number): string =>
  `released${kind === 'list' ? '' : `-${kind}`}${number === 2 ? '' : `-${number}`}`

export const fixtureFile = (name: string): string =>
  join(import.meta.dirname, '../fixtures/archives', `${name}.json.gz`)

export function released(build: Build = 'd1d1027'): Released {
  return fixtureOf('list', build) as Released
}

export function fixtureOf(kind: FixtureKind, build: Build): unknown {
  return readFixture(fixtureName(kind, fixtureNumber(build)))
}

/** The contents of `<name>.json.gz` in tests/fixtures/archives. Released code wrote these files, so never regenerate them. */
export function readFixture(name: string): unknown {
  return JSON.parse(gunzipSync(readFileSync(fixtureFile(name))).toString())
}

export function bytesIn(value: StoredValue): Uint8Array {
  if (typeof value !== 'object' || !('bytes' in value)) throw new Error('no bytes')
  return new Uint8Array(Buffer.from(String(value.bytes), 'base64'))
}
