/** Rooms that the `room.js` of a release has stored, or still has open. */
import { afterAll, expect, test } from 'vitest'
import { pairedSince } from '../support/release-cases.ts'
import { ReleasedProgramCache } from '../support/released-programs.ts'
import type { Version } from '../support/releases.ts'
import { RoomEnvironment, settled, until, type RoomTab } from '../support/room-tab.ts'

const released = new ReleasedProgramCache()
const rooms = new RoomEnvironment()
afterAll(async () => {
  await rooms.close()
  released.remove()
})

const todosApp = (length: number, more = ''): string => `{
  ${more}
  start: { count: 0, todos: Array.from({ length: ${length} }, (_, id) => ({ id, text: 'x'.repeat(60) })) },
  commands: {
    count: (state) => ++state.count,
    sort(state) { state.todos.sort((a, b) => ((a.id * 37) % 1009) - ((b.id * 37) % 1009)) },
  },
}`

async function open(machine: string, age: Version | 'current', link: string, app: string): Promise<RoomTab> {
  const { context } = await rooms.machine(machine)
  await context.unrouteAll()
  if (age !== 'current') {
    await context.route('**/room.js', (route) => route.fulfill({ path: released.of(age).roomLibrary }))
  }
  return rooms.open(machine, machine, link, app)
}

const stateOf = async (tab: RoomTab): Promise<string> => JSON.stringify((await tab.view()).state)
const asksForReload = async (tab: RoomTab): Promise<boolean> => (await tab.view()).waiting?.for === 'reload'

test('N12a: a room.js of 0.6.0 asks for a reload beside this build, and has its room after the reload', async () => {
  const app = todosApp(1)
  const old = await open('ada', '0.6.0', '', app)
  const { link } = await old.view()
  expect(await old.do('count')).toBe(1)
  const newcomer = await open('ben', 'current', link, app)
  await until('the released page asks for a reload', () => asksForReload(old))
  await old.page.close()

  const reloaded = await open('ada', 'current', link, app)
  expect([await reloaded.do('count'), await newcomer.do('count')]).toEqual([2, 3])
  for (const tab of [reloaded, newcomer]) await tab.page.close()
})

test('O12: a room that a large upgrade blocked in 0.3.0 recovers in the current one', async () => {
  const second = todosApp(
    20_000,
    `version: 2, upgrade(state) { for (const todo of state.todos) todo.note = 'y'.repeat(150) },`,
  )
  const first = await open('ada', '0.3.0', '', todosApp(20_000))
  const { link } = await first.view()
  await first.page.close()
  const blocked = await open('ada', '0.3.0', link, second)
  expect(await blocked.do('count')).toContain('Change less at once')
  await blocked.page.close()

  const tabs = [await open('ada', 'current', link, second), await open('ben', 'current', link, second)]
  for (const [k, tab] of tabs.entries()) expect(await tab.do('count')).toBe(k + 1)
  expect((await stateOf(tabs[1]!)).split('y'.repeat(150))).toHaveLength(20_001)
  for (const tab of tabs) await tab.page.close()
})

test.each(pairedSince('1.0.0').flatMap((release) => [[release, 'current'] as const, ['current', release] as const]))(
  'O11, O13: builds %s and %s share a room of format 2, and each fires timers when it leads',
  async (first, second) => {
    // The timer makes each odd count even.
    const app = todosApp(1_000, 'timers: { count: ({ count }) => (count % 2 === 1 ? count : null) },')
    const creator = await open('ada', first, '', app)
    const joiner = await open('ben', second, (await creator.view()).link, app)
    await settled([creator, joiner], { voters: 2 })
    expect([await joiner.do('sort'), await joiner.do('count')]).toEqual([undefined, 1])
    for (const tab of [creator, joiner]) {
      await until('the timer has fired', async () => (await tab.view()).state.count === 2)
    }
    expect(await stateOf(joiner)).toBe(await stateOf(creator))
    await creator.page.close()
    expect(await joiner.do('count')).toBe(3)
    await until('the timer has fired again', async () => (await joiner.view()).state.count === 4)
    await joiner.page.close()
  },
)
