/**
 * Rooms with the real `room.js` of 0.3.0, which only knows room format 1, and of 0.4.0, which knows format
 * 2.
 */
import { afterAll, expect, test } from 'vitest'
import { IS_RELEASE_RUN } from '../support/release-cases.ts'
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
    editAndPush(state) { state.todos[0].text = 'edited'; state.todos.push({ id: state.todos.length, text: 'new' }) },
    removeTwo(state) { state.todos = state.todos.filter(({ id }) => id !== 5 && id !== 900) },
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

test('O11: a member on 0.3.0 applies small array patches, and asks for a reload once a sort needs format 2', async () => {
  const app = todosApp(1_000)
  // A screen is the only voter (O22a). A released voter could take the lead (L11, L13), and would refuse the sort.
  const leader = await open('ada', 'current', '', todosApp(1_000, 'keeper: true,'))
  const { link } = await leader.view()
  const old = await open('ben', '0.3.0', link, app)
  expect([await leader.do('editAndPush'), await old.do('removeTwo'), await old.do('count')]).toEqual([
    undefined,
    undefined,
    1,
  ])
  const before = await stateOf(old)
  await until('both have the same state', async () => (await stateOf(leader)) === before)
  expect([(await old.view()).waiting, (await leader.view()).waiting]).toEqual([null, null])

  expect([await leader.do('sort'), await leader.do('count')]).toEqual([undefined, 2])
  await until('the released member asks for a reload', () => asksForReload(old))
  expect(await stateOf(old)).toBe(before)
  const late = await open('cy', '0.3.0', link, app)
  await until('the released newcomer asks for a reload', () => asksForReload(late))

  await old.page.close()
  const reloaded = await open('ben', 'current', link, app)
  expect(await reloaded.do('count')).toBe(3)
  await until('both have the sorted state', async () => (await stateOf(reloaded)) === (await stateOf(leader)))
  for (const tab of [leader, reloaded, late]) await tab.page.close()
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

if (IS_RELEASE_RUN) {
  test('O11: a leader on 0.3.0 hands over to an app with timers of the same version, and asks for a reload', async () => {
    const old = await open('ada', '0.3.0', '', todosApp(1))
    const timed = await open('ben', 'current', (await old.view()).link, todosApp(1, 'timers: { count: () => 1 },'))
    await until('the timer has fired', async () => (await timed.view()).state.count === 1)
    expect([await asksForReload(old), await asksForReload(timed), (await old.view()).state.count]).toEqual([
      true,
      false,
      0,
    ])
  })

  test.each([
    ['0.4.0', 'current'],
    ['current', '0.4.0'],
  ] as const)(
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
}
