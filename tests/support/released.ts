/**
 * Reads the fixtures of releases. The kind `list` is what a release stored in a Chromium. The page created a list and six items; one was ticked, one moved, one
 * deleted, one edited, and the list was renamed. 3,000 further commands caused a snapshot. A second machine joined,
 * voted and crashed. Then an item was added and another ticked, and these two edits wait in the outbox. Each file has
 * every store of `flotilla`, every record of the journal (bytes as base64), and the status of the page. After
 * 0.1.0, the other machine also edited an item. In 0.2.0-dev an edit was undone, and from 0.2.0 on an item was taken.
 * From 0.4.0 on, two headings were added, one on each side of the snapshot, and the list was sorted.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { ConsoleItem, ConsoleSection } from '../../client/tab/console.ts'
import { releaseOf, type FixtureKind, type Version } from './releases.ts'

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
  /** The parts of each cached log by offset, by room id. Since 0.6.0. */
  readonly logs?: Readonly<Record<string, StoredRows>>
  /** The push subscriptions, by scope. Since 1.0.0. `fillStorage` omits them, because a scope names the port. */
  readonly subscriptions?: StoredRows
}

/** Two kept lists at level 7, each with the item Rye. Since 1.0.0. */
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

/** What `editInOfflinePages` leaves behind. Since 1.1.0. */
export interface ReleasedOutbox {
  readonly secret: string
  readonly browser: StoredBrowser
  /** The keeper's folder, with its files as base64. */
  readonly files: Readonly<Record<string, string>>
}

/** These archives were recorded before the names had today's pattern. */
const IRREGULAR_NAMES: Readonly<Record<string, string>> = {
  'released-2': 'released',
  'released-page-2': 'released-page',
  'released-folders-5': 'released-folders',
  'released-room-5': 'released-room-journal',
}

/** `number` is a release's `fixtures`. */
export function fixtureName(kind: FixtureKind, number: number): string {
  const name = kind === 'list' ? `released-${number}` : `released-${kind}-${number}`
  return IRREGULAR_NAMES[name] ?? name
}

export const fixtureFile = (name: string): string =>
  join(import.meta.dirname, '../fixtures/archives', `${name}.json.gz`)

export const released = (version: Version): Released => fixtureOf('list', version) as Released

export function fixtureOf(kind: FixtureKind, version: Version): unknown {
  return readFixture(fixtureName(kind, releaseOf(version).fixtures))
}

/** The contents of `<name>.json.gz` in tests/fixtures/archives. Released code wrote these files, so never regenerate them. */
export function readFixture(name: string): unknown {
  return JSON.parse(gunzipSync(readFileSync(fixtureFile(name))).toString())
}

export function bytesIn(value: StoredValue): Uint8Array {
  if (typeof value !== 'object' || !('bytes' in value)) throw new Error('no bytes')
  return new Uint8Array(Buffer.from(String(value.bytes), 'base64'))
}
