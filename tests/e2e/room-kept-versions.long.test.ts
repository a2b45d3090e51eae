/** A page with `room.js` of a release and a current page share a kept room on the current server. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import type { Body } from '../../shared/raft/types.ts'
import { pairedSince } from '../support/release-cases.ts'
import { ReleasedProgramCache } from '../support/released-programs.ts'
import type { Version } from '../support/releases.ts'
import { RoomEnvironment, settled, type RoomTab } from '../support/room-tab.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import { storedJournals } from '../support/stored-voters.ts'

type Build = Version | 'current'

const DEADLINE = { timeout: 60_000 }
const LARGE_RESULT = 20_000
const BATCH = 50
const RELEASES = pairedSince('1.0.0')

const released = new ReleasedProgramCache()
const rooms = new RoomEnvironment()
const opened: RoomTab[] = []
let server: SiteProcess

beforeAll(async () => {
  await rooms.address
  server = await serveKeeper()
  for (const release of RELEASES) {
    const { context } = await rooms.machine(release)
    await context.route('**/room.js', (route) => route.fulfill({ path: released.of(release).roomLibrary }))
  }
}, DEADLINE.timeout)
afterEach(() => Promise.all(opened.splice(0).map(({ page }) => page.close())))
afterAll(() => Promise.all([rooms.close(), server.close()]).finally(() => released.remove()))

/**
 * Opens the app in the browser of this build, or in a third one with the current build. A page that is alone holds the
 * log, also after another one joins.
 */
async function open(build: Build | 'newcomer', link = ''): Promise<RoomTab> {
  const options = `{
    keeper: 'server',
    server: '${server.url}flotilla/',
    start: { moves: [], count: 0 },
    commands: {
      move: (state, name) => state.moves.push(name),
      count: (state) => ++state.count,
      large: () => '.'.repeat(${LARGE_RESULT}),
      holder: () => new URLSearchParams(location.search).get('name'),
    },
  }`
  const tab = await rooms.open(build, build, link, options)
  opened.push(tab)
  return tab
}

const viewOf = ({ page }: RoomTab): Promise<{ readonly moves: readonly string[] }> =>
  page.evaluate('({ moves: room.state.moves, kept: room.kept, waiting: room.waiting })')

async function expectKept(tabs: readonly RoomTab[], moves: readonly string[]): Promise<void> {
  const expected = tabs.map(() => ({ moves, kept: true, waiting: null }))
  await expect.poll(() => Promise.all(tabs.map(viewOf)), DEADLINE).toEqual(expected)
}

/** Creates a kept room in which the holder and then the other page have made one move. */
async function startGame(build: Build, otherBuild: Build): Promise<{ holder: RoomTab; other: RoomTab; link: string }> {
  const holder = await open(build)
  await expectKept([holder], [])
  expect(await holder.do('move', 'first')).toBe(1)
  const { link } = await holder.view()
  const other = await open(otherBuild, link)
  expect(await other.do('move', 'second')).toBe(2)
  await expectKept([holder, other], ['first', 'second'])
  await settled([holder, other], { voters: 1 })
  return { holder, other, link }
}

/**
 * During an outage, the page of `goesOn` calls `goOn`, plays the `offline` moves and closes. The page of `holds` then plays the
 * `kept` moves as the holder, and the first one returns. Resolves to both pages and the link.
 */
async function splitAndReturn(
  goesOn: Build,
  holds: Build,
  { offline, kept }: Readonly<Record<'offline' | 'kept', readonly string[]>>,
): Promise<{ tabs: readonly RoomTab[]; link: string }> {
  const { holder: before, other: alone, link } = await startGame(holds, goesOn)
  await server.kill()
  try {
    await before.page.close()
    await expect.poll(async () => (await alone.view()).waiting, DEADLINE).toEqual({ for: 'server' })
    await alone.goOn()
    for (const [k, move] of offline.entries()) expect(await alone.do('move', move)).toBe(3 + k)
    await alone.page.close()
  } finally {
    await server.restart()
  }

  const holder = await open(holds, link)
  await expectKept([holder], ['first', 'second'])
  for (const [k, move] of kept.entries()) expect(await holder.do('move', move)).toBe(3 + k)
  await expectKept([holder], ['first', 'second', ...kept])
  return { tabs: [holder, await open(goesOn, link)], link }
}

/** Checks that both pages have these moves and can play on, and that the server alone then has every move. */
async function expectMerged({ tabs, link }: Awaited<ReturnType<typeof splitAndReturn>>, moves: readonly string[]) {
  await expectKept(tabs, moves)
  for (const [k, tab] of tabs.entries()) expect(await tab.do('move', tab.name)).toBe(moves.length + k + 1)
  const all = [...moves, ...tabs.map(({ name }) => name)]
  await expectKept(tabs, all)
  for (const { page } of tabs) await page.close()
  await expectKept([await open('newcomer', link)], all)
}

test.each(RELEASES.flatMap((release) => ([release, 'current'] as const).map((build) => [release, build] as const)))(
  'O26, O28a: a page of %s and a current one play in turn and agree on checksums after a large result, with the %s page as the holder',
  async (release, build) => {
    const { holder, other, link } = await startGame(build, build === release ? 'current' : release)
    const [older, newer] = build === release ? [holder, other] : [other, holder]
    const journalOf = async ({ page }: RoomTab) => (await storedJournals(page))[0]!
    const nodes = () =>
      Promise.all([older, newer].map((tab) => journalOf(tab).then(({ cluster, node }) => [cluster, node])))
    const isLogged = async (matches: (body: Body) => boolean): Promise<boolean> =>
      (await journalOf(older)).entries.some(({ body }) => matches(body))
    const nodesBefore = await nodes()

    // This is the current page's second command, so only a confirmation can settle it (C4).
    expect(await newer.do('large')).toHaveLength(LARGE_RESULT)
    await expect
      .poll(() => isLogged((body) => body.type === 'command' && body.command.header.settled === 2), DEADLINE)
      .toBe(true)
    expect(await older.do('large')).toHaveLength(LARGE_RESULT)
    // In batches, because a holder that is busy for a second may lose the log to the other page (K41).
    for (let sent = 0; sent < LIMITS.checksumEvery; sent += BATCH) {
      await older.page.evaluate(`Promise.all(Array.from({ length: ${BATCH} }, () => room.do.count()))`)
    }
    await expect.poll(() => isLogged(({ type }) => type === 'checksum'), DEADLINE).toBe(true)
    expect([await newer.do('move', 'third'), await older.do('move', 'fourth')]).toEqual([3, 4])
    await expectKept([older, newer], ['first', 'second', 'third', 'fourth'])
    // A node whose checksum differs is replaced (G10c).
    expect(await nodes()).toEqual(nodesBefore)
    expect(await other.do('holder')).toBe(build)

    await holder.page.close()
    expect([await other.do('move', 'fifth'), await other.do('holder')]).toEqual([5, other.name])
    await expectKept([other, await open(build, link)], ['first', 'second', 'third', 'fourth', 'fifth'])
  },
)

const SPLIT = { offline: ['offline 1', 'offline 2', 'offline 3'], kept: ['kept 1', 'kept 2'] }

test.each([
  ...RELEASES.map((release) => [release, 'current'] as const),
  ...RELEASES.map((release) => ['current', release] as const),
])(
  'O27a, O27d: kept moves keep their places when a %s page returns from `goOn` with more moves to a %s holder',
  async (goesOn, holds) => {
    await expectMerged(await splitAndReturn(goesOn, holds, SPLIT), ['first', 'second', ...SPLIT.kept, ...SPLIT.offline])
  },
)

test.each(RELEASES)(
  'O27d: both pages converge when one of %s returns from `goOn` to a current holder without moves of its own',
  async (release) => {
    await expectMerged(await splitAndReturn(release, 'current', { ...SPLIT, kept: [] }), [
      'first',
      'second',
      ...SPLIT.offline,
    ])
  },
)
