/** Timers, `onPeople` and the room's clock. Real nodes on an in-memory network. */
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { KnownPeople } from '../../library/room/known-people.ts'
import { LIMITS, REPLICA } from '../../shared/limits.ts'
import type { Context, Person, Rules } from '../../shared/room/rules.ts'
import { GRACE } from '../../shared/room/people-tracker.ts'
import { RoomClock } from '../../shared/room/room-clock.ts'
import { replicationOf, RoomReplica } from '../../shared/room/room-replica.ts'
import { packCall } from '../../shared/room/payload.ts'
import { dueCommand, personKey } from '../../shared/room/schedule.ts'
import { Machine } from '../supervisor/machine.ts'
import { Rooms, type RoomTab } from './rooms.ts'

interface State {
  first: number | null
  second: number | null
  /** What the room has run, in order. */
  runs: string[]
}

const START: State = { first: null, second: null, runs: [] }
const MINUTES = 60_000

const TIMERS = {
  commands: {
    set: (state: State, times: Partial<State>) => void Object.assign(state, times),
    setIn: (state: State, delay: number, { now }: Context) => (state.first = now + delay),
    first: (state: State) => void state.runs.push('first'),
    second: (state: State) => void state.runs.push('second'),
  },
  timers: { first: (state: State) => state.first, second: (state: State) => state.second },
}
const PEOPLE = {
  commands: {},
  onPeople: (state: State, people: readonly Person[]) => void state.runs.push(people.map(({ name }) => name).join()),
}

const runsIn = ({ replica }: RoomTab): readonly string[] => (replica.agreed as State).runs
const leads = ({ host }: RoomTab): boolean => host.hosted.some(({ role }) => role.name === 'leader')

/** A leader that completes commands at once, without a log. */
function leaderWith(given: Partial<Rules>): {
  readonly errors: readonly string[]
  run(name: string, argument: unknown): State
  /** Completes the room's own command at this time, several times over. */
  fireAt(time: number): State
} {
  let wall = 0
  const errors: string[] = []
  const rules = {
    ...TIMERS,
    version: 1,
    wall: () => wall,
    report: (message: string) => void errors.push(message),
    ...given,
  }
  const replica = new RoomReplica(replicationOf(1, REPLICA, 2), rules)
  replica.begin(START, 0)
  let position = replica.leaderExecution.applied()
  const complete = (bytes: Uint8Array): State => {
    const completion = replica.leaderExecution.complete(position, bytes)
    if (typeof completion === 'number') throw new Error(`The command needs level ${completion}.`)
    position = completion.state
    return position.value[0] as State
  }
  return {
    errors,
    run: (name, argument) => complete(packCall({ name, argument, by: 'ada', version: 1 })),
    fireAt(time) {
      wall = time
      return Array.from({ length: 4 }, () => complete(dueCommand(1))).at(-1)!
    },
  }
}

describe("the leader's decision", () => {
  test('O13: a timer fires at its time and once, even if its command leaves the time as it is', () => {
    const leader = leaderWith({})
    leader.run('set', { first: 100 })
    expect([99, 100, 500].map((time) => leader.fireAt(time).runs)).toEqual([[], ['first'], ['first']])
  })

  test('a timer does not fire after a command has cancelled or postponed it', () => {
    const leader = leaderWith({})
    leader.run('set', { first: 100, second: 100 })
    leader.run('set', { first: null, second: 300 })
    expect([200, 300].map((time) => leader.fireAt(time).runs)).toEqual([[], ['second']])
  })

  test('a timer fires again if it is cleared and then set to the same time', () => {
    const leader = leaderWith({})
    leader.run('set', { first: 100 })
    leader.fireAt(100)
    leader.run('set', { first: 100 })
    expect(leader.fireAt(100).runs).toEqual(['first'])
    for (const first of [null, 100]) leader.run('set', { first })
    expect(leader.fireAt(100).runs).toEqual(['first', 'first'])
  })

  test('overdue timers fire in the order of their times', () => {
    const leader = leaderWith({})
    leader.run('set', { first: 200, second: 100 })
    expect(leader.fireAt(900).runs).toEqual(['second', 'first'])
  })

  test("a timer's command gets no argument, an empty `by` and the current time", () => {
    const first = (state: State, argument: unknown, { by, now }: Context): void =>
      void state.runs.push(`${typeof argument} "${by}" ${now}`)
    const leader = leaderWith({ commands: { ...TIMERS.commands, first } })
    leader.run('set', { first: 100 })
    expect(leader.fireAt(150).runs).toEqual(['undefined "" 150'])
  })

  test.each<[string, (state: State) => unknown]>([
    ['throws', (state) => state.runs.push('first') && JSON.parse('{')],
    ['stores NaN', (state) => (state.first = NaN)],
    ['changes too much', (state) => state.runs.push('x'.repeat(LIMITS.roomChangeBytes))],
  ])('a timer whose command %s is reported once, and the next timer fires', (_, first) => {
    const leader = leaderWith({ commands: { ...TIMERS.commands, first } })
    leader.run('set', { first: 100, second: 200 })
    expect(leader.fireAt(200).runs).toEqual(['second'])
    expect(leader.errors).toEqual([expect.stringMatching(/^first failed: /)])
  })

  test.each<[string, () => unknown]>([
    ['throws', () => JSON.parse('{')],
    ['returns NaN', () => NaN],
    ['returns a text', () => '50'],
  ])('a timer whose function %s is reported and does not fire', (_, first) => {
    const leader = leaderWith({ timers: { ...TIMERS.timers, first } })
    leader.run('set', { second: 100 })
    expect(leader.fireAt(100).runs).toEqual(['second'])
    expect(leader.errors[0]).toContain('The timer first')
  })

  test('onPeople can store 64 people who show 1 KB each', () => {
    const people = Array.from({ length: LIMITS.roomTabs }, (_, k) => ({
      id: `${k}`.padEnd(32, 'p'),
      name: `${k}`.padEnd(1_000, 'n'),
    }))
    const leader = leaderWith({
      ...PEOPLE,
      timers: {},
      people: () => people.map((person) => ({ key: personKey(person), person })),
    })
    expect(leader.fireAt(0).runs).toEqual([people.map(({ name }) => name).join()])
  })
})

/** Three browsers that all vote. `skews`: how far each one's clock is ahead. */
async function three(
  rules: Omit<Rules, 'wall' | 'version'>,
  skews = [0, 0, 0],
): Promise<{ readonly rooms: Rooms; readonly tabs: RoomTab[]; readonly browsers: Machine[] }> {
  const rooms = await Rooms.begin(START, rules)
  const [browsers, tabs] = [[rooms.first, new Machine(), new Machine()], [] as RoomTab[]]
  for (const [k, name] of ['ada', 'ben', 'cleo'].entries()) {
    tabs.push(await rooms.tab(browsers[k]!, name, { skew: skews[k]!, me: { name } }))
  }
  await rooms.until(() => tabs.every(({ status }) => status.voters.length === 3 && status.leader !== null))
  expect(leads(tabs[0]!)).toBe(true)
  return { rooms, tabs, browsers }
}

describe('timers in a room', () => {
  test('a timer that became due while the room was closed fires when it opens, and not at the next opening', async () => {
    const rooms = await Rooms.begin(START, TIMERS)
    const before = await rooms.tab(rooms.first, 'before')
    await rooms.submitAndWait(before, 'setIn', 1_000)
    rooms.close(before)
    for (const name of ['second', 'third']) {
      await rooms.pass(2_000)
      const tab = await rooms.tab(rooms.first, name)
      await rooms.submitAndWait(tab, 'set', {})
      await rooms.pass(500)
      expect(runsIn(tab)).toEqual(['first'])
      rooms.close(tab)
    }
  })

  test('a room logs nothing while its timer is 40 days away', async () => {
    const rooms = await Rooms.begin(START, TIMERS)
    const tab = await rooms.tab(rooms.first, 'ada')
    await rooms.submitAndWait(tab, 'setIn', 40 * 24 * 60 * MINUTES)
    const { lastApplied } = tab.replica
    await rooms.pass(20_000)
    expect([tab.replica.lastApplied, runsIn(tab)]).toEqual([lastApplied, []])
  })

  test('a timer that fired on both sides of a split has run once after they reconcile', async () => {
    const { rooms, tabs } = await three(TIMERS)
    const [ada, ben, cleo] = tabs as [RoomTab, RoomTab, RoomTab]
    await rooms.submitAndWait(cleo, 'setIn', 3_000)
    await rooms.pass(300)
    cleo.host.options.transport.cut([ada, ben].map(({ host }) => host.options.tab))
    await rooms.until(() => cleo.canForceNewCluster)
    void cleo.forceNewCluster()
    await rooms.until(() => tabs.every((tab) => runsIn(tab).length > 0))
    expect(cleo.host.cluster).not.toBe(ada.host.cluster)
    cleo.host.options.transport.heal()
    await rooms.until(() =>
      tabs.every((tab) => tab.host.cluster === ada.host.cluster && tab.isReconciled && tab.proposals.count === 0),
    )
    await rooms.submitAndWait(ben, 'set', {})
    expect(runsIn(ben)).toEqual(['first'])
  })

  test.each([
    ['fast', [5 * MINUTES, 0, -MINUTES]],
    ['slow', [-5 * MINUTES, 0, MINUTES]],
  ])(
    "O15: all members read the leader's clock, and a countdown keeps its length after a %s leader has left",
    async (_, skews) => {
      const { rooms, tabs } = await three(TIMERS, skews)
      const [ada, ben, cleo] = tabs as [RoomTab, RoomTab, RoomTab]
      const [, endsAt] = await rooms.submitAndWait(ada, 'setIn', 8_000)
      await rooms.pass(4_000)
      const secondsLeft = (tab: RoomTab): number => Math.round(((endsAt as number) - rooms.now(tab)) / 1_000)
      expect(tabs.map(secondsLeft)).toEqual([4, 4, 4])
      rooms.close(ada)
      await rooms.pass(3_000)
      expect([leads(ben) || leads(cleo), secondsLeft(ben), secondsLeft(cleo), runsIn(ben)]).toEqual([true, 1, 1, []])
      await rooms.pass(1_300)
      expect(runsIn(ben)).toEqual(['first'])
    },
  )

  test("a room's clock does not go back when the device's clock is set back", () => {
    let wall = 10 * MINUTES
    const clock = new RoomClock(() => wall)
    const before = clock.now(0)
    wall -= 5 * MINUTES
    clock.now(0)
    wall += 700
    expect(clock.now(0) - before).toBe(700)
  })

  test("a browser remembers the offset of a room's clock for a day", () => {
    const notes = new Map<string, string>()
    new KnownPeople(notes, 'room').clockOffset = 5 * MINUTES
    expect(new KnownPeople(notes, 'room').clockOffset).toBe(5 * MINUTES)
    vi.setSystemTime(Date.now() + 25 * 60 * MINUTES)
    onTestFinished(() => void vi.useRealTimers())
    expect(new KnownPeople(notes, 'room').clockOffset).toBe(0)
  })
})

describe('onPeople in a room', () => {
  test('O14: onPeople gets an arrival at once, a departure after the grace period, and nothing for a reload', async () => {
    const { rooms, tabs, browsers } = await three(PEOPLE)
    const [ada, ben, cleo] = tabs as [RoomTab, RoomTab, RoomTab]
    const arrivals = runsIn(ada)
    expect(arrivals.at(-1)).toBe('ada,ben,cleo')
    rooms.close(ben)
    await rooms.pass(GRACE / 2)
    await rooms.tab(browsers[1]!, 'ben-again', { me: { name: 'ben' } })
    await rooms.pass(GRACE)
    rooms.close(cleo)
    await rooms.pass(GRACE - 500)
    expect(runsIn(ada)).toEqual(arrivals)
    await rooms.pass(1_000)
    await rooms.tab(new Machine(), 'dan', { me: { name: 'dan' } })
    await rooms.pass(300)
    expect(runsIn(ada)).toEqual([...arrivals, 'ada,ben', 'ada,ben,dan'])
  })

  test('a new leader reports that the old one has left', async () => {
    const { rooms, tabs } = await three(PEOPLE)
    const arrivals = runsIn(tabs[0]!)
    rooms.close(tabs[0]!)
    await rooms.pass(GRACE + 2_000)
    expect(runsIn(tabs[1]!)).toEqual([...arrivals, 'ben,cleo'])
  })

  test('after everybody has reloaded, the leader does not drop a person who connects later', async () => {
    const { rooms, tabs, browsers } = await three(PEOPLE)
    const arrivals = runsIn(tabs[0]!)
    for (const tab of tabs.toReversed()) rooms.close(tab)
    await rooms.pass(2 * GRACE)
    const open = (k: number, name: string): Promise<RoomTab> =>
      rooms.tab(browsers[k]!, `${name}-again`, { me: { name } })
    const [ada, ben] = [await open(0, 'ada'), await open(1, 'ben')]
    await rooms.until(() => leads(ada) || leads(ben))
    await rooms.pass(GRACE / 2)
    await open(2, 'cleo')
    await rooms.pass(GRACE)
    expect(runsIn(ada)).toEqual(arrivals)
  })

  test('a moving cursor logs nothing, and a typed name runs onPeople once', async () => {
    const rooms = await Rooms.begin(START, PEOPLE)
    const me = { name: 'a', x: 0 }
    const tab = await rooms.tab(rooms.first, 'ada', { me })
    await rooms.until(() => runsIn(tab).length > 0)
    const { lastApplied } = tab.replica
    for (const change of [...Array.from({ length: 10 }, (_, x) => ({ x })), { name: 'ad' }, { name: 'ada' }]) {
      Object.assign(me, change)
      tab.host.resendHello()
      await rooms.pass(300)
    }
    await rooms.pass(2_000)
    expect([runsIn(tab), tab.replica.lastApplied]).toEqual([['a', 'ada'], lastApplied + 1])
  })
})
