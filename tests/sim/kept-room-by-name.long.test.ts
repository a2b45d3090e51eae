/** The option `create` where the server has no log, but a browser has a copy of the room. */
import { beforeEach, expect, test, vi } from 'vitest'
import { Scenario, type ScenarioTab } from './kept-room/scenario.ts'

interface State {
  readonly deck: string[]
  readonly hand: unknown[]
}

let rolls = 0
const APP = {
  start: { deck: ['A', 'B', 'C'], hand: [] },
  commands: {
    draw: (state: State) => state.hand.push(state.deck.shift() ?? null),
    roll: (state: State) => state.hand.push(++rolls),
    refuse() {
      throw new Error('There is no game yet.')
    },
  },
}
const CREATE = { create: true }
const OPEN = { kept: true, waiting: null }
/** As with `start: { deck: shuffled() }`. */
const withDeck = (cards: string, create = true) => ({ create, start: { deck: cards.split(''), hand: [] } })

const warnings: unknown[] = []
beforeEach(() => {
  warnings.length = 0
  vi.spyOn(console, 'warn').mockImplementation((text) => void warnings.push(text))
  return () => void vi.restoreAllMocks()
})

function setUp() {
  const scenario = new Scenario<State>(APP)
  const stay = (tab: ScenarioTab<State>) => scenario.wait(20_000).then(() => tab.state)
  return { scenario, stay, ann: scenario.newBrowser(), ben: scenario.newBrowser() }
}

const draw = (count: number) => async (tab: ScenarioTab<State>) => {
  for (let k = 0; k < count; k++) await tab.do('draw')
}

async function expiredRoom(draws = 1, options = CREATE) {
  const fixture = setUp()
  await fixture.scenario.visit(fixture.ann, draw(draws), options)
  await fixture.scenario.removeLog('expiry')
  return fixture
}

test.each([0, 2])('O36b: an expired room with %i commands opens from the copy of its first visitor', async (draws) => {
  const { scenario, ann, ben } = await expiredRoom(draws)
  const first = await scenario.open(ann, CREATE)
  expect(first.status).toEqual(OPEN)
  expect(await (await scenario.open(ben, CREATE)).do('draw')).toBe(draws + 1)
  expect([[...first.waitedFor], warnings]).toEqual([[], []])
})

test('O36b: a newcomer with `create` opens an expired room whose keeper runs in a page without the option', async () => {
  const { scenario, ann, ben } = await expiredRoom()
  const first = await scenario.open(ann)
  await scenario.wait(60_000)
  expect(first.status.waiting).toBe('people')
  expect(await (await scenario.open(ben, CREATE)).do('draw')).toBe(2)
})

test.each([500, 1_500, 3_000, 4_500])(
  'O36b: a newcomer opens an expired room that a former player has left after %i ms',
  async (duration) => {
    const { scenario, ann, ben } = await expiredRoom()
    const first = scenario.load(ann, CREATE)
    await scenario.wait(duration)
    first.close()
    await scenario.wait(60_000)
    expect((await scenario.open(ben, CREATE)).status).toEqual(OPEN)
  },
)

test('O36b: `create` does not go on without the screen of a room that was never kept', async () => {
  const { scenario, ann, ben } = setUp()
  const screen = await scenario.open(ann, { createsRoom: true, keeper: true })
  await scenario.visit(ben, draw(2), { keeper: false })
  screen.crash()
  const tab = await scenario.open(ben, CREATE)
  await scenario.wait(60_000)
  expect(tab.status).toEqual({ kept: false, waiting: 'people' })
})

const WARNING = expect.stringContaining('`start` must be the same')

test.each([
  [0, true],
  [2, true],
  [2, false],
])(
  'O36c: a page warns if its copy with %i commands gives way to another `start` (create: %s)',
  async (draws, create) => {
    const { scenario, ann, ben, stay } = await expiredRoom(draws, withDeck('ABCDEF'))
    await scenario.visit(ben, draw(draws), withDeck('uvwxyz'))
    expect((await scenario.visit(ann, stay, withDeck('123456', create))).deck).toContain('z')
    expect(warnings).toEqual([WARNING])
  },
)

test("O36c: a newcomer's page warns if the room that it created gives way to an old copy", async () => {
  const { scenario, ann, ben, stay } = await expiredRoom(3, withDeck('ABCDEF'))
  await scenario.visit(ben, draw(1), withDeck('uvwxyz'))
  await scenario.visit(ann, stay, withDeck('123456'))
  warnings.length = 0
  expect((await scenario.visit(ben, stay, withDeck('123456'))).deck).toEqual(['E', 'F'])
  expect(warnings).toEqual([WARNING])
})

test.each([
  ['roll', [WARNING]],
  ['draw', []],
])(
  'O36c: a room that began unkept warns only if `%s` has another effect in the created room',
  async (name, expected) => {
    const { scenario, ann, ben, stay } = setUp()
    await scenario.visit(ann, (tab) => tab.do(name), { createsRoom: true, keeper: false })
    await scenario.visit(ben, (tab) => tab.do('refuse').catch(() => {}), CREATE)
    expect((await scenario.visit(ann, stay, CREATE)).hand).toHaveLength(1)
    expect(warnings).toEqual(expected)
  },
)

test.each([0, 1])('O36c: a copy with %i commands gets no warning if its own history went on', async (draws) => {
  const { scenario, ann, ben, stay } = setUp()
  for (const browser of [ann, ben]) await scenario.visit(browser, draw(draws), CREATE)
  await scenario.removeLog('expiry')
  await scenario.visit(ben, draw(1), CREATE)
  expect((await scenario.visit(ann, stay, CREATE)).hand).toHaveLength(2 * draws + 1)
  expect(warnings).toEqual([])
})
