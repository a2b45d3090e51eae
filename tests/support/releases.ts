/** The table of releases. Tests take their cases from it through release-cases.ts. */

export interface Release {
  readonly version: string
  readonly commit: string
  /** The N in the names of its archives, such as `released-page-N`. */
  readonly fixtures: number
  /** The level of the list in its `list` fixture. */
  readonly listLevel: number
  /** The `version` of its example Four in a row. Null if it has no such example. */
  readonly gameVersion: number | null
  /** The formats that it was the first to write. Null if it changed none. */
  readonly newFormats: string | null
  /** Why the gate keeps this release, although it changed no format. */
  readonly singledOutFor?: string
}

/** Oldest first. 0.2.0-dev was never released, but its data is tested like a release's. */
// prettier-ignore
export const RELEASES = [
  { version: '0.1.0', commit: 'd1d1027', fixtures: 2, listLevel: 2, gameVersion: null, newFormats: 'protocol 3, levels 1 and 2, the journal' },
  { version: '0.2.0-dev', commit: 'd7a43f6', fixtures: 3, listLevel: 3, gameVersion: null, newFormats: 'level 3' },
  { version: '0.2.0', commit: 'c2ae9ae', fixtures: 4, listLevel: 4, gameVersion: null, newFormats: "protocol 6, level 4, the registry's flags" },
  { version: '0.3.0', commit: '17beb1e', fixtures: 5, listLevel: 4, gameVersion: null, newFormats: "protocol 7, borrow and lend 2, the keeper's folder, rooms" },
  { version: '0.4.0', commit: '5f98917a', fixtures: 6, listLevel: 6, gameVersion: null, newFormats: 'protocol 9, levels 5 and 6, room format 2, the backup file' },
  { version: '0.5.0', commit: '569c7f13', fixtures: 7, listLevel: 6, gameVersion: null, newFormats: 'the encrypted log, link markers, the broadcast frame' },
  { version: '0.6.0', commit: 'eb13f229', fixtures: 8, listLevel: 6, gameVersion: 2, newFormats: 'kept rooms, the log cache' },
  { version: '0.7.0', commit: '94e200c8', fixtures: 9, listLevel: 6, gameVersion: 3, newFormats: 'protocol 10, the database' },
  { version: '1.0.0', commit: 'd78f125e', fixtures: 10, listLevel: 6, gameVersion: 3, newFormats: 'level 7, push addresses' },
  { version: '1.1.0', commit: '763ef553', fixtures: 11, listLevel: 6, gameVersion: 3, newFormats: null, singledOutFor: 'the only stored outbox without ranks' },
  { version: '1.1.1', commit: 'c347e37b', fixtures: 12, listLevel: 6, gameVersion: 3, newFormats: 'ranks in session names' },
  { version: '1.1.2', commit: 'f3bd27f2', fixtures: 13, listLevel: 6, gameVersion: 3, newFormats: null },
  { version: '1.1.3', commit: '5f49d6f0', fixtures: 14, listLevel: 6, gameVersion: 3, newFormats: null },
  { version: '1.1.4', commit: 'ae22cabc', fixtures: 15, listLevel: 6, gameVersion: 3, newFormats: null },
  { version: '1.1.5', commit: '8b52641e', fixtures: 16, listLevel: 6, gameVersion: 3, newFormats: null },
  { version: '1.1.6', commit: '929fc4df', fixtures: 17, listLevel: 6, gameVersion: 3, newFormats: null },
  { version: '1.2.0', commit: 'f0e0e765', fixtures: 18, listLevel: 6, gameVersion: 3, newFormats: 'the table of names' },
] as const satisfies readonly Release[]

export type Version = (typeof RELEASES)[number]['version']

/** Each kind of fixture, and the release from which all have it. */
const FIXTURES_SINCE = {
  list: '0.1.0',
  page: '1.0.0',
  programs: '0.3.0',
  folders: '0.3.0',
  room: '0.3.0',
  browsers: '0.4.0',
  database: '0.7.0',
  push: '1.0.0',
  outbox: '1.1.0',
} as const satisfies Record<string, Version>

export type FixtureKind = keyof typeof FIXTURES_SINCE

export const FIXTURE_KINDS = Object.keys(FIXTURES_SINCE) as readonly FixtureKind[]

/** Earlier pages are only told to reload. One is kept for each reason: no secret, an old protocol, an old level. */
export const REFUSED_PAGES = ['0.1.0', '0.3.0', '0.7.0'] as const satisfies readonly Version[]

export const VERSIONS: readonly Version[] = RELEASES.map(({ version }) => version)
export const PREVIOUS_RELEASE: Version = VERSIONS.at(-1)!

export const releaseOf = (version: Version): Release => RELEASES[VERSIONS.indexOf(version)]!

/** True if `version` is `first` or a later release. */
export const isSince = (version: Version, first: Version): boolean =>
  VERSIONS.indexOf(version) >= VERSIONS.indexOf(first)

export const hasFixture = (version: Version, kind: FixtureKind): boolean =>
  isSince(version, FIXTURES_SINCE[kind]) || (kind === 'page' && REFUSED_PAGES.some((refused) => refused === version))
