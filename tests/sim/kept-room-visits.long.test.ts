/** What a returning or new player of a kept room is told: `early`, `pending` and `whyNotKept`. */
import { beforeEach, expect, test, vi } from 'vitest'
import { HOUR } from './kept-room/deployment.ts'
import { Scenario } from './kept-room/scenario.ts'

interface State {
  readonly words: string[]
}

const APP = {
  start: { words: [] },
  commands: { say: (state: State, word: string) => state.words.push(word), nothing() {} },
}

beforeEach(() => {
  for (const level of ['warn', 'error'] as const) vi.spyOn(console, level).mockImplementation(() => {})
  return () => void vi.restoreAllMocks()
})

async function newRoom() {
  const scenario = new Scenario<State>(APP)
  const ann = scenario.newBrowser()
  await scenario.visit(ann, (tab) => tab.do('say', 'first'), { createsRoom: true })
  return { scenario, ann }
}

test('O34: early resolves with the stored state, and waiting is set until that state is current', async () => {
  const { scenario, ann } = await newRoom()
  await scenario.visit(scenario.newBrowser(), (tab) => tab.do('say', 'second'))
  const tab = await scenario.open(ann, { early: true })
  expect([tab.opened, tab.status.waiting]).toEqual([{ kept: false, state: { words: ['first'] } }, 'state'])
  expect(await scenario.wait(10_000, () => tab.status.waiting === null)).toBe(true)
  expect(tab.state.words).toEqual(['first', 'second'])
  expect([await tab.do('say', 'third'), tab.status.kept]).toEqual([3, true])
})

test('O34: early changes nothing for the creator of a room and for a newcomer', async () => {
  const scenario = new Scenario<State>(APP)
  for (const createsRoom of [true, false]) {
    const opened = await scenario.visit(scenario.newBrowser(), (tab) => tab.opened, { createsRoom, early: true })
    expect(opened).toEqual({ kept: true, state: { words: [] } })
  }
})

test.each([false, true])('O33: pending counts commands from before a reload, with early: %s', async (early) => {
  const { scenario, ann } = await newRoom()
  const before = await scenario.open(ann)
  scenario.server.kill()
  await scenario.wait(3_000)
  expect(before.room!.pending).toBe(0)
  before.page.deliver(() => {
    void before.room!.do['say']!('unsent')
    void before.room!.do['nothing']!()
  })
  await scenario.wait(1_000)
  expect(before.room!.getSnapshot().pending).toBe(2)
  before.close()
  await scenario.wait(HOUR)
  const after = await scenario.open(ann, { early })
  expect(after.room!.pending).toBe(2)
  scenario.server.start()
  expect(await scenario.wait(20_000, () => after.room!.pending === 0)).toBe(true)
  expect(after.state.words).toEqual(['first', 'unsent'])
})

test('O32: whyNotKept stays null while a room is created, visited, and waits for its server', async () => {
  const scenario = new Scenario<State>(APP)
  const ann = scenario.newBrowser()
  const tabs = [await scenario.open(ann, { createsRoom: true }), await scenario.open(scenario.newBrowser())]
  scenario.server.kill()
  tabs.push(await scenario.open(scenario.newBrowser()))
  scenario.server.start()
  await scenario.wait(20_000)
  expect(tabs.map((tab) => [[...tab.reasonsNotKept], tab.status.kept])).toEqual(tabs.map(() => [[], true]))
})

test.each(['delete', 'expiry'] as const)(
  'O32: after %s, a newcomer is told whether the room is deleted or missing, and no player waits for a person',
  async (fault) => {
    const { scenario, ann } = await newRoom()
    await scenario.removeLog(fault)
    const status = ({ room }: { room: { whyNotKept: unknown; waiting: unknown } | null }) => [
      room!.whyNotKept,
      room!.waiting,
    ]
    const code = fault === 'delete' ? 'deleted' : 'missing'
    expect(await scenario.visit(scenario.newBrowser(), status)).toEqual([code, { for: 'anybody' }])
    const tab = await scenario.open(ann)
    await scenario.wait(20_000)
    // Unless the room was deleted, this page can supply it.
    expect(status(tab)).toEqual([fault === 'delete' ? 'deleted' : null, { for: 'people', people: [] }])
  },
)
