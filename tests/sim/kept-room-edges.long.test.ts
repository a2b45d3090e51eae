/** Kept rooms across changes of version, while they open with `early`, and when players create them by name. */
import { beforeEach, expect, test, vi } from 'vitest'
import { HOUR } from './kept-room/deployment.ts'
import { unreportedOf } from './kept-room/finality-checker.ts'
import { readFromDisk } from './kept-room/read-log.ts'
import { Scenario, type ScenarioTab } from './kept-room/scenario.ts'

interface State {
  readonly words: string[]
  last?: string
}

const APP = {
  start: { words: [] },
  commands: {
    say: (state: State, word: string) => state.words.push(word),
    look: (_: State, length: number) => '.'.repeat(length),
    pad: (state: State, length: number) => void (state.last = '.'.repeat(length)),
  },
}
/** Throws on the empty board that a player may still have stored. */
const VERSION_2 = { version: 2, upgrade: (state: State) => void state.words.at(-1)!.toUpperCase() }

beforeEach(() => {
  for (const level of ['warn', 'error'] as const) vi.spyOn(console, level).mockImplementation(() => {})
  return () => void vi.restoreAllMocks()
})

async function newRoom(seed = 1) {
  const scenario = new Scenario<State>(APP, seed)
  const [ann, ben] = [scenario.newBrowser(), scenario.newBrowser()]
  await scenario.visit(ann, () => {}, { createsRoom: true })
  await scenario.visit(ben, () => {})
  return { scenario, ann, ben }
}

const sayUnawaited = (tab: ScenarioTab<State>, word: string): void =>
  tab.page.deliver(() => void tab.room!.do['say']!(word).catch(() => {}))

test('O4d: a pending command of a withdrawn version does not block its browser, and runs once that version returns', async () => {
  const { scenario, ann } = await newRoom()
  const newer = { version: 2, upgrade() {} }
  scenario.server.kill()
  await scenario.visit(ann, (tab) => sayUnawaited(tab, 'newer'), newer)
  scenario.server.start()
  expect(await scenario.visit(ann, (tab) => tab.do('say', 'older'))).toBe(1)
  const tab = await scenario.open(ann, newer)
  await scenario.wait(10_000)
  expect(tab.state.words).toEqual(['older', 'newer'])
})

test.each(['beside the upgrader', 'alone'])(
  'O4b: a browser whose old copy fails `upgrade` joins the upgraded room %s',
  async (others) => {
    for (let seed = 1; seed <= 2; seed++) {
      const { scenario, ann, ben } = await newRoom(seed)
      await scenario.visit(ann, async (tab) => [await tab.do('say', 'a1'), await tab.do('pad', 100_000)])
      const upgraded = await scenario.open(ann, VERSION_2)
      await upgraded.do('say', 'a2')
      if (others === 'alone') upgraded.close()
      await scenario.wait(seed * 130)
      Object.assign(scenario.deployment.routeOf(ben.index), { roundTrip: 200, up: 100, down: 100 })
      const tab = await scenario.open(ben, VERSION_2)
      await scenario.wait(10_000)
      expect([tab.status.waiting, tab.state.words]).toEqual([null, ['a1', 'a2']])
    }
  },
)

test('O34: with `early`, `waiting` is set while the state lacks the commands that were kept since a restore', async () => {
  const { scenario, ann, ben } = await newRoom()
  const backup = scenario.server.disk
  await scenario.visit(ben, (tab) => tab.do('say', 'b1'))
  await scenario.restore(backup)
  await scenario.visit(ann, async (tab) => [await tab.do('say', 'a1'), await tab.do('say', 'a2')])
  const tab = await scenario.open(ben, { early: true })
  const shown = new Set<string>()
  tab.room!.subscribe(({ waiting, state }) => waiting === null && shown.add(state.words.slice(0, 2).join()))
  await scenario.wait(10_000)
  expect([...shown]).toEqual(['a1,a2'])
})

test('O34: with `early`, a page does not wait for people while it is still connecting to them', async () => {
  const scenario = new Scenario<State>(APP)
  const [ann, ben] = [scenario.newBrowser(), scenario.newBrowser()]
  await scenario.open(ann, { createsRoom: true, keeper: false })
  await scenario.visit(ben, () => scenario.wait(3_000), { keeper: false })
  scenario.deployment.routeOf(ben.index).roundTrip = 600
  const tab = await scenario.open(ben, { keeper: false, early: true })
  await scenario.wait(10_000)
  expect([tab.status.waiting, [...tab.waitedFor]]).toEqual([null, ['state']])
})

test('O17b: with `early`, leave() right after a command delivers that command', async () => {
  const { scenario, ann } = await newRoom()
  const tab = await scenario.open(ann, { early: true })
  sayUnawaited(tab, 'resign')
  tab.page.deliver(() => void tab.room!.leave())
  await scenario.wait(HOUR)
  expect(await readFromDisk(scenario.server.disk, APP as never)).toEqual({ words: ['resign'] })
})

test('O35: a command whose answer comes from a new cluster resolves only once `state` has it', async () => {
  const { scenario, ann, ben } = await newRoom()
  scenario.server.maxSize = 512 * 1_024
  const leaveResult = async (length: number): Promise<void> => {
    const visitor = await scenario.open(ann)
    await visitor.do('look', length)
    visitor.crash()
    await scenario.wait(20_000)
  }
  await leaveResult(50_000)
  const [holder, phone] = [await scenario.open(ann), await scenario.open(ben)]
  const route = scenario.deployment.routeOf(ben.index)
  const { down } = route
  const seen: (readonly string[])[] = []
  route.down = 0
  phone.page.deliver(() => void phone.room!.do['say']!('mine').then(() => seen.push(phone.state.words)))
  await scenario.wait(200)
  phone.sleep(0)
  await holder.do('say', 'later')
  holder.close()
  // The second visit begins with more results than the limit. The keeper drops the oldest, and moves.
  for (const length of [25_000, 0]) await leaveResult(length)
  route.down = down
  phone.thaw()
  await scenario.wait(10_000)
  expect([phone.client!.hasSwitched, seen]).toEqual([true, [['mine', 'later']]])
})

test('O36a: simultaneous creators get one room, in which each answer is final', async () => {
  const scenario = new Scenario<State>(APP)
  const tabs = [false, false, true].map((isGuest) => scenario.load(scenario.newBrowser({ isGuest }), { create: true }))
  expect(await scenario.wait(10_000, () => tabs.every(({ room }) => room !== null))).toBe(true)
  expect(tabs.map(({ opened }) => opened!.kept)).toEqual([true, true, true])
  for (const [k, tab] of tabs.entries()) expect(await tab.do('say', `word ${k}`)).toBe(k + 1)
  expect([scenario.changedAnswers, scenario.losses, tabs.flatMap(({ reasonsNotKept }) => [...reasonsNotKept])]).toEqual(
    [[], [], []],
  )
})

test('O36a: `create` joins a room that the server or a connected member has, and leaves its state alone', async () => {
  for (const keeper of ['server', false] as const) {
    const scenario = new Scenario<State>(APP)
    const first = await scenario.open(scenario.newBrowser(), { createsRoom: true, keeper })
    await first.do('say', 'first')
    if (keeper === 'server') first.close()
    const tab = await scenario.open(scenario.newBrowser(), { create: true })
    expect([await tab.do('say', 'second'), tab.client!.hasSwitched]).toEqual([2, false])
  }
})

test('O36a: `create` waits while the server is down, and creates the room once that is back', async () => {
  const scenario = new Scenario<State>(APP)
  scenario.server.kill()
  const tab = await scenario.open(scenario.newBrowser(), { create: true })
  expect(tab.status).toEqual({ kept: false, waiting: 'server' })
  scenario.server.start()
  expect([await tab.do('say', 'first'), tab.status]).toEqual([1, { kept: true, waiting: null }])
})

test('the finality checker lets a report of lost commands cover only as many earlier successes as it counts', () => {
  const [a, b, late] = [{ firstReport: 0 }, { firstReport: 0 }, { firstReport: 1 }]
  expect([unreportedOf([a, b], [2]), unreportedOf([a, b], [1]), unreportedOf([a, late], [5])]).toEqual([
    [],
    [b],
    [late],
  ])
})
