/** Scripted merges and restores of a room that the server keeps. */
import { beforeEach, expect, test, vi } from 'vitest'
import { stateLimitFor } from '../../library/room/keeper-member.ts'
import { stateSize } from '../../shared/room/state-size.ts'
import type { SimMachine } from '../../shared/sim/machine.ts'
import { HOUR } from './kept-room/deployment.ts'
import { Scenario, type ScenarioTab } from './kept-room/scenario.ts'

interface Board {
  readonly words: string[]
  readonly pages: string[]
  strokes: number
}

type Tab = ScenarioTab<Board>

const MIB = 1_024 * 1_024
const KEPT = { kept: true, waiting: null }
const WRONG_TURN = 'That is not the current turn.'
const MERGED_WITHIN = 20_000

const APP = {
  start: { words: [], pages: [], strokes: 0 },
  commands: {
    say: (state: Board, word: string) => state.words.push(word),
    // A move names the turn that it answers, as in chess.
    move(state: Board, [turn, word]: readonly [number, string]) {
      if (turn !== state.words.length) throw new Error(WRONG_TURN)
      return state.words.push(word)
    },
    draw: (state: Board) => ++state.strokes,
    addPage: (state: Board, bytes: number) => state.pages.push(`${state.pages.length}`.padEnd(bytes, '.')),
    // Returns all pages, as an assignment in an arrow function does by accident.
    paint: (state: Board, k: number) => Object.assign(state.pages, { 0: `${k}` }),
  },
}

beforeEach(() => {
  for (const level of ['warn', 'error'] as const) vi.spyOn(console, level).mockImplementation(() => {})
  return () => void vi.restoreAllMocks()
})

test.each([
  { offline: 1, kept: 6 },
  { offline: 2, kept: 2 },
  { offline: 10, kept: 1 },
])('O27a: $kept kept moves stay in place when a browser returns with $offline from goOn', async ({ offline, kept }) => {
  const { scenario, ann, ben } = await newRoom()
  await duringOutage(scenario, ben, (tab) => move(tab, numbered('b', offline)))
  await scenario.visit(ann, (tab) => move(tab, numbered('a', kept)))
  await stay(scenario, ben)
  // Each move of the other side runs again. It succeeds only if its turn is still to come.
  const expected = [...numbered('a', kept), ...numbered('b', offline).slice(kept)]
  expect(await seenByNewcomer(scenario)).toEqual(expected)
})

test('O20: onLostChanges counts a move from goOn that fails when it runs again after its page has closed', async () => {
  const { scenario, ann, ben } = await newRoom()
  await duringOutage(scenario, ben, (tab) => move(tab, ['offline']))
  for (const word of numbered('k', 4)) await scenario.visit(ann, (tab) => move(tab, [word]))
  await stay(scenario, ben)
  expect(await seenByNewcomer(scenario)).toEqual(numbered('k', 4))
  expect([...new Set(scenario.losses.map(({ commands }) => commands))]).toEqual([1])
  expect(scenario.changedAnswers).toEqual([[0, 'offline']])
})

test('O20: onLostChanges counts a failed move from goOn that later commands push out of the history', async () => {
  const { scenario, ann, ben } = await newRoom()
  scenario.server.maxSize = 16 * MIB
  await duringOutage(scenario, ben, (tab) => move(tab, ['offline']).then(() => draw(tab, 80)))
  await scenario.visit(ann, (tab) => move(tab, ['kept']))
  await stay(scenario, ben)
  expect(await scenario.visit(ann, ({ state }) => [state.words, state.strokes])).toEqual([['kept'], 80])
  expect(scenario.losses).toMatchObject([
    { commands: 1, tasks: 0, failed: [{ command: 'move', argument: [0, 'offline'] }] },
  ])
})

test('O20: after a restore, onLostChanges counts a failed kept move that later commands push out of the history', async () => {
  const { scenario, ann, ben } = await newRoom()
  scenario.server.maxSize = 16 * MIB
  await rollBack(scenario, ann, (tab) => move(tab, numbered('a', 90)))
  await scenario.visit(ben, (tab) => move(tab, ['since']).then(() => draw(tab, 80)))
  await stay(scenario, ann)
  expect(await scenario.visit(ann, ({ state }) => [state.words, state.strokes])).toEqual([numbered('a', 90), 80])
  expect(scenario.losses).toMatchObject([
    { commands: 1, tasks: 0, failed: [{ command: 'move', argument: [0, 'since'] }] },
  ])
})

test('O27a: kept commands beyond the history of 1 MiB survive the return of a browser that called goOn', async () => {
  const { scenario, ann, ben } = await newRoom()
  await duringOutage(scenario, ben, (tab) => tab.do('draw'))
  await scenario.visit(ann, async (tab) => {
    for (let k = 0; k < 200; k++) await tab.do('draw', 'stroke'.padEnd(15_000, '.'))
  })
  await stay(scenario, ben)
  expect(await scenario.visit(ann, ({ state }) => state.strokes)).toBe(201)
  expect(scenario.losses).toEqual([])
})

test.each(['server', false] as const)(
  'O26b: openRoom with keeper: %s never resolves with kept and the older state of a browser that called goOn',
  async (keeper) => {
    const { scenario, ann, ben } = await newRoom()
    await duringOutage(scenario, ben, (tab) => say(tab, numbered('b', 10)))
    await scenario.visit(ann, (tab) => say(tab, numbered('a', 6)))
    const tab = await scenario.open(ben, { keeper })
    const { kept, state } = tab.opened!
    expect([kept, state.words.slice(0, 6)]).toEqual([true, numbered('a', 6)])
    await scenario.wait(MERGED_WITHIN)
    expect([tab.state.words, tab.status]).toEqual([[...numbered('a', 6), ...numbered('b', 10)], KEPT])
  },
)

test('O5c: a move that was refused after a restore is not played when the newer state returns', async () => {
  const { scenario, ann, ben } = await newRoom()
  await rollBack(scenario, ann, (tab) => move(tab, ['ann']))
  await scenario.visit(ben, (tab) => expect(tab.do('move', [1, 'early'])).rejects.toThrow(WRONG_TURN))
  await stay(scenario, ann)
  await stay(scenario, ben)
  expect(await seenByNewcomer(scenario)).toEqual(['ann'])
})

test('O5c: a move that was refused after goOn is not played in the kept room', async () => {
  const { scenario, ann, ben } = await newRoom()
  await duringOutage(scenario, ben, (tab) => expect(tab.do('move', [1, 'early'])).rejects.toThrow(WRONG_TURN))
  await scenario.visit(ann, (tab) => move(tab, ['ann']))
  await stay(scenario, ben)
  expect(await seenByNewcomer(scenario)).toEqual(['ann'])
})

test.each([
  { lost: 3, since: 1, expected: ['a1', 'a2', 'a3', 'b1'] },
  { lost: 1, since: 3, expected: ['b1', 'b2', 'b3', 'a1'] },
])(
  'O27b: the longer side comes first when a restore lost $lost commands and $since were kept since',
  async ({ lost, since, expected }) => {
    const { scenario, ann, ben } = await newRoom()
    await rollBack(scenario, ann, (tab) => say(tab, numbered('a', lost)))
    await scenario.visit(ben, (tab) => say(tab, numbered('b', since)))
    await stay(scenario, ann)
    expect(await seenByNewcomer(scenario)).toEqual(expected)
  },
)

test('O27c: a guest that has the newer state after a restore gives it to the server without goOn', async () => {
  const { scenario } = await newRoom()
  const backup = scenario.server.disk
  const guest = await scenario.open(scenario.newBrowser({ isGuest: true }))
  await say(guest, numbered('g', 3))
  await scenario.restore(backup)
  await scenario.wait(60_000)
  expect([await guest.do('say', 'g4'), guest.status, guest.waitedFor.has('people')]).toEqual([4, KEPT, false])
  guest.close()
  await scenario.wait(HOUR)
  expect(await seenByNewcomer(scenario)).toEqual(numbered('g', 4))
})

test.each(['close', 'crash'] as const)(
  'O27c: nobody needs goOn after a restore, at whichever moment the page with the newer state ends by %s',
  async (end) => {
    const failures: string[] = []
    for (let after = end === 'close' ? 250 : 125; after <= 5_000; after += 250) {
      const { scenario, ann } = await newRoom()
      await rollBack(scenario, ann, (tab) => say(tab, numbered('a', 4)))
      const merging = scenario.load(ann)
      await scenario.wait(after)
      merging[end]()
      await scenario.wait(HOUR)
      const next = await scenario.open(scenario.newBrowser())
      const isAnswered = await next.do('say', 'next').then(Boolean, () => false)
      const isPlayable = isAnswered && next.status.kept && !next.waitedFor.has('people')
      next.close()
      await scenario.wait(HOUR)
      await stay(scenario, ann)
      const words = (await seenByNewcomer(scenario)).join(' ')
      if (!isPlayable || words !== 'a1 a2 a3 a4 next') {
        failures.push(`${after} ms: ${[...next.waitedFor].join()}: ${words}`)
      }
    }
    expect(failures).toEqual([])
  },
)

test.each([
  { name: 'of 3.2 MB', bytes: 3_200_000, bytesPerMs: null },
  { name: 'just under the limit of 4 MiB', bytes: stateLimitFor(16 * MIB) - 1_000, bytesPerMs: null },
  { name: 'of 3.2 MB on a connection of 100 kB/s', bytes: 3_200_000, bytesPerMs: 100 },
])('O27c: a restored room $name is kept again with its newest state', async ({ bytes, bytesPerMs }) => {
  const { scenario, ann } = await newRoom()
  scenario.server.maxSize = 16 * MIB
  await scenario.visit(ann, (tab) => grow(tab, bytes))
  await rollBack(scenario, ann, (tab) => say(tab, ['lost']))
  if (bytesPerMs !== null) Object.assign(scenario.deployment.routeOf(ann.index), { up: bytesPerMs, down: bytesPerMs })
  const tab = scenario.load(ann)
  await scenario.wait(bytesPerMs === null ? 60_000 : 300_000)
  expect(tab.room === null ? 'still opening' : tab.status).toEqual(KEPT)
  expect([await tab.do('say', 'next'), tab.status, tab.waitedFor.has('people')]).toEqual([2, KEPT, false])
  tab.close()
  await scenario.wait(HOUR)
  expect(await seenByNewcomer(scenario)).toEqual(['lost', 'next'])
})

test.each([
  { end: 'close', after: 1_000 },
  { end: 'close', after: 0 },
  { end: 'crash', after: 0 },
] as const)(
  'O28: results of 100 kB do not fill a log of 2 MiB when each page ends by $end $after ms after its answer',
  async ({ end, after }) => {
    const { scenario, ann } = await newRoom()
    scenario.server.maxSize = 2 * MIB
    await scenario.visit(ann, async (tab) => {
      for (const bytes of [1, 100_000]) await tab.do('addPage', bytes)
    })
    for (let k = 1; k <= 30; k++) {
      const tab = await scenario.open(ann)
      expect(await tab.do('paint', k)).toEqual([`${k}`, expect.any(String)])
      if (after > 0) await scenario.wait(after)
      tab[end]()
      await scenario.wait(HOUR)
    }
    const seen = await scenario.visit(scenario.newBrowser(), ({ state, status }) => [state.pages[0], status])
    expect([seen, scenario.losses]).toEqual([['30', KEPT], []])
  },
)

test.each(['the holder', 'another page'])(
  'O28c: every command in a burst from %s gets its result, although the results together exceed the log',
  async (sender) => {
    const { scenario, ann, ben } = await newRoom()
    scenario.server.maxSize = 2 * MIB
    const holder = await scenario.open(ann)
    for (const bytes of [1, 100_000]) await holder.do('addPage', bytes)
    const tab = sender === 'the holder' ? holder : await scenario.open(ben)
    const results: unknown[] = []
    for (let k = 1; k <= 30; k++) {
      void tab.room!.do['paint']!(k).then(
        (pages) => results.push((pages as string[])[0]),
        (error: unknown) => results.push(error),
      )
    }
    await scenario.wait(60_000, () => results.length === 30)
    expect([results, await tab.do('draw'), tab.status]).toEqual([numbered('', 30), 1, KEPT])
  },
)

test('O26b: nobody waits for people while a tab on a slow link restores a large log', async () => {
  const { scenario, ann, ben } = await newRoom()
  scenario.server.maxSize = 16 * MIB
  await scenario.visit(ann, (tab) => grow(tab, 1.5 * MIB))
  await scenario.visit(ben, () => {})
  await rollBack(scenario, ann, (tab) => say(tab, ['restored']))
  const fast = await scenario.open(ben)
  Object.assign(scenario.deployment.routeOf(ann.index), { up: 50, down: 200 })
  const slow = scenario.load(ann)
  await scenario.wait(300_000, () => fast.state.words.length > 0 && fast.status.kept)
  expect(fast.state.words).toEqual(['restored'])
  expect([...fast.waitedFor, ...slow.waitedFor]).not.toContain('people')
})

/** A kept room that two browsers have stored. No page is open. */
async function newRoom(): Promise<{ scenario: Scenario<Board>; ann: SimMachine; ben: SimMachine }> {
  const scenario = new Scenario<Board>(APP)
  const [ann, ben] = [scenario.newBrowser(), scenario.newBrowser()]
  await scenario.visit(ann, () => {}, { createsRoom: true })
  await scenario.visit(ben, () => {})
  return { scenario, ann, ben }
}

/** While the server is down, the browser calls `goOn`, acts, and closes its page. */
async function duringOutage(
  scenario: Scenario<Board>,
  browser: SimMachine,
  act: (tab: Tab) => Promise<unknown>,
): Promise<void> {
  scenario.server.kill()
  await scenario.visit(browser, async (tab) => {
    await scenario.wait(3_000)
    tab.goOn()
    await scenario.wait(2_000)
    await act(tab)
  })
  scenario.server.start()
}

/** The browser acts in the kept room. Then the operator restores a backup from before that visit. */
async function rollBack(
  scenario: Scenario<Board>,
  browser: SimMachine,
  act: (tab: Tab) => Promise<unknown>,
): Promise<void> {
  const backup = scenario.server.disk
  await scenario.visit(browser, act)
  await scenario.restore(backup)
}

/** A visit that is long enough for a merge. */
async function stay(scenario: Scenario<Board>, browser: SimMachine): Promise<void> {
  await scenario.visit(browser, () => scenario.wait(MERGED_WITHIN))
}

function seenByNewcomer(scenario: Scenario<Board>): Promise<readonly string[]> {
  return scenario.visit(scenario.newBrowser(), ({ state }) => state.words)
}

async function say(tab: Tab, words: readonly string[]): Promise<void> {
  for (const word of words) await tab.do('say', word)
}

async function move(tab: Tab, words: readonly string[]): Promise<void> {
  for (const word of words) await tab.do('move', [tab.state.words.length, word])
}

/** Each stroke takes 15 kB of the history. */
async function draw(tab: Tab, strokes: number): Promise<void> {
  for (let k = 0; k < strokes; k++) await tab.do('draw', 'stroke'.padEnd(15_000, '.'))
}

async function grow(tab: Tab, bytes: number): Promise<void> {
  for (let missing = bytes; missing > 100; missing = bytes - stateSize(tab.state)) {
    await tab.do('addPage', Math.min(missing, 200_000))
  }
}

function numbered(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, k) => `${prefix}${k + 1}`)
}
