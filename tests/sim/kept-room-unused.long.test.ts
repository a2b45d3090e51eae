/** When a room's keeper declares its log unused, so that a full server may erase it. */
import { beforeEach, expect, test, vi } from 'vitest'
import { Scenario, type ScenarioTab } from './kept-room/scenario.ts'

interface State {
  readonly words: string[]
  present: number
  ticks: number
  tickAt: number
}

const APP = {
  start: { words: [], present: 0, ticks: 0, tickAt: 0 },
  commands: {
    say: (state: State, word: string) => state.words.push(word),
    nothing() {},
    refuse() {
      throw new Error('No.')
    },
  },
}

const BUSY_APP = {
  ...APP,
  commands: {
    ...APP.commands,
    tick(state: State, _?: unknown, context?: { readonly now: number }) {
      state.ticks++
      state.tickAt = context!.now + 100
    },
  },
  timers: { tick: (state: State) => state.tickAt },
  onPeople: (state: State, people: readonly unknown[]) => void (state.present = people.length),
}

beforeEach(() => {
  for (const level of ['warn', 'error'] as const) vi.spyOn(console, level).mockImplementation(() => {})
  return () => void vi.restoreAllMocks()
})

const look = (): void => {}

test.each([
  ['only commands', APP],
  ['a timer and onPeople', BUSY_APP],
])(
  'K54b: each visit with storage and without a command ends with a log that is declared unused, in an app with %s',
  async (_, app) => {
    const scenario = new Scenario<State>(app)
    const { server } = scenario
    const [ann, ben, guest] = [scenario.newBrowser(), scenario.newBrowser(), scenario.newBrowser({ isGuest: true })]
    await scenario.visit(ann, look, { createsRoom: true })
    expect(server.disk.isUnused).toBe(true)
    for (const browser of [ann, ann, guest, ben]) {
      const before = server.disk
      await scenario.visit(browser, look)
      expect(server.disk).not.toBe(before)
      // After a guest's visit, no browser may have a copy of `start`.
      expect(server.disk.isUnused === true).toBe(browser !== guest)
    }
  },
)

test('K54b: a log is declared unused if the page closes as soon as openRoom has resolved', async () => {
  const scenario = new Scenario<State>(BUSY_APP)
  const ann = scenario.newBrowser()
  for (const createsRoom of [true, false]) {
    const tab = await scenario.open(ann, { createsRoom })
    tab.close()
    await scenario.wait(60_000)
    expect(scenario.server.disk.isUnused).toBe(true)
  }
})

test('K54b: a log stays unused after its keeper was closed with a write in progress', async () => {
  const scenario = new Scenario<State>(BUSY_APP)
  const ann = scenario.newBrowser()
  await scenario.visit(ann, look, { createsRoom: true })
  for (let stay = 0; stay < 200; stay += 10) {
    const tab = await scenario.open(ann)
    await scenario.wait(stay)
    tab.close()
    await scenario.wait(60_000)
    expect(scenario.server.disk.isUnused).toBe(true)
  }
})

test('K54b: the upgrade to a new version of the app leaves a log unused', async () => {
  const app = {
    ...APP,
    version: 1,
    upgrade: (state: State) => {
      state.ticks++
    },
  }
  const scenario = new Scenario<State>(app)
  const ann = scenario.newBrowser()
  await scenario.visit(ann, look, { createsRoom: true })
  app.version = 2
  await scenario.visit(ann, (tab) => expect(tab.state.ticks).toBe(1))
  expect(scenario.server.disk.isUnused).toBe(true)
})

test.each([
  ['changes the state', (tab: ScenarioTab<State>) => tab.do('say', 'first')],
  ['changes nothing', (tab: ScenarioTab<State>) => tab.do('nothing')],
  ['is refused', (tab: ScenarioTab<State>) => expect(tab.do('refuse')).rejects.toThrow('No.')],
])('K54b: after a command that %s, a log is never declared unused again, even once it is compacted', async (_, act) => {
  const scenario = new Scenario<State>(BUSY_APP)
  const { server } = scenario
  const ann = scenario.newBrowser()
  await scenario.visit(ann, look, { createsRoom: true })
  let since = 0
  await scenario.visit(ann, async (tab) => {
    await act(tab)
    since = server.history.length
    // The timer's entries displace the command's.
    await scenario.wait(90_000)
  })
  await scenario.visit(scenario.newBrowser(), look)
  expect([...server.history.slice(since), server.disk].filter(({ isUnused }) => isUnused)).toEqual([])
})

test('K54b: a room that is kept again after it has expired is not declared unused if it had a command', async () => {
  const scenario = new Scenario<State>(APP)
  const { server } = scenario
  const ann = scenario.newBrowser()
  await scenario.visit(ann, (tab) => tab.do('say', 'first'), { createsRoom: true })
  await scenario.removeLog('expiry')
  const since = server.history.length
  const tab = await scenario.open(ann)
  await scenario.wait(10_000)
  tab.page.deliver(() => void tab.room!.goOn())
  expect(await scenario.wait(30_000, () => tab.status.kept)).toBe(true)
  expect([...server.history.slice(since), server.disk].filter(({ isUnused }) => isUnused)).toEqual([])
})
