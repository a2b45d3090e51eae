/** The leader runs each command once, and all others apply its patch. Real nodes on an in-memory network. */
import { expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { Machine } from '../supervisor/machine.ts'
import { Rooms } from './rooms.ts'
import type { RoomTab } from './rooms.ts'

interface Counter {
  count: number
  lastNow: number
  prng: number[]
}

const RULES = {
  commands: {
    add: (state: Counter) => ++state.count,
    twice(state: Counter) {
      return [this.add(state), this.add(state)]
    },
    roll: (state: Counter) => void state.prng.push(Math.random()),
    look: (state: Counter, _: unknown, { now }: { now: number }) => (state.lastNow = now),
    refuse: () => {
      throw new Error('Not now')
    },
    grow: (state: Counter, size: number) => void (state.prng = Array.from({ length: size }, (_, k) => k / 3)),
  },
}
const START: Counter = { count: 0, lastNow: 0, prng: [] }

const leads = ({ host }: RoomTab): boolean => host.hosted.some(({ role }) => role.name === 'leader')

/** Three browsers with a tab each, all of them voters. */
async function three(): Promise<{ readonly rooms: Rooms; readonly tabs: RoomTab[] }> {
  const rooms = await Rooms.begin(START, RULES)
  const tabs = [await rooms.tab(rooms.first, 'ada')]
  for (const name of ['ben', 'cleo']) tabs.push(await rooms.tab(new Machine(), name))
  await rooms.until(() => tabs.every(({ status }) => status.voters.length === 3 && status.leader !== null))
  return { rooms, tabs }
}

test('O1: all replicas have the same state even if a command uses Math.random, and the caller gets the result', async () => {
  const { rooms, tabs } = await three()
  expect(await rooms.submitAndWait(tabs[1]!, 'add')).toEqual([0, 1])
  expect(await rooms.submitAndWait(tabs[2]!, 'roll')).toEqual([0])
  expect(await rooms.submitAndWait(tabs[0]!, 'refuse')).toEqual([1, 'Not now'])
  expect(await rooms.submitAndWait(tabs[0]!, 'twice')).toEqual([0, [2, 3]])
  await rooms.pass(200)
  const [first, ...others] = tabs.map(({ replica }) => replica.agreed as Counter)
  expect(first).toMatchObject({ count: 3, prng: [expect.any(Number)] })
  for (const other of others) expect(other).toEqual(first)
})

test('O1: a counter never returns a number twice while leaders leave', async () => {
  const { rooms, tabs } = await three()
  const answers: unknown[] = []
  for (let round = 0; round < 12; round++) {
    for (const tab of tabs) {
      for (let k = 0; k < 3; k++) void rooms.submit(tab, 'add').then(([, answer]) => answers.push(answer))
    }
    await rooms.pass(round * 7)
    const leader = tabs.findIndex(leads)
    if (round % 4 === 1 && leader >= 0 && tabs.length > 1) {
      const gone = tabs[leader]!
      gone.leave()
      await rooms.pass(3_000)
      tabs.splice(leader, 1)
    }
  }
  await rooms.until(() => tabs.every(({ proposals }) => proposals.count === 0))
  expect(new Set(answers).size).toBe(answers.length)
  const counts = tabs.map(({ replica }) => (replica.agreed as Counter).count)
  expect(new Set(counts).size).toBe(1)
  expect(counts[0]).toBeGreaterThanOrEqual(Math.max(...(answers as number[])))
})

test("O3: a room's time never decreases, even if the next leader's clock is behind", async () => {
  const rooms = await Rooms.begin(START, RULES)
  const ahead = await rooms.tab(rooms.first, 'ahead', { skew: 60_000 })
  const [, first] = await rooms.submitAndWait(ahead, 'look')
  ahead.leave()
  const behind = await rooms.tab(rooms.first, 'behind')
  const [, second] = await rooms.submitAndWait(behind, 'look')
  await rooms.pass(1_000)
  const [, third] = await rooms.submitAndWait(behind, 'look')
  expect(second).toBeGreaterThanOrEqual(first as number)
  expect((third as number) - (second as number)).toBeGreaterThanOrEqual(1_000)
})

test("the optimistic state includes pending commands, and converges after another member's command comes first", async () => {
  const { rooms, tabs } = await three()
  const [alone, ...others] = tabs.toSorted((a, b) => Number(leads(a)) - Number(leads(b)))
  alone!.host.options.transport.cut(others.map(({ host }) => host.options.tab))
  for (let k = 0; k < 2; k++) void rooms.submit(alone!, 'add')
  await rooms.submitAndWait(others[1]!, 'add')
  const expected = (): unknown => (alone!.replica.expected(alone!.proposals.pending()) as Counter).count
  expect([(alone!.replica.agreed as Counter).count, expected()]).toEqual([0, 2])
  alone!.host.options.transport.heal()
  await rooms.until(() => alone!.proposals.count === 0)
  expect([(alone!.replica.agreed as Counter).count, expected()]).toEqual([3, 3])
})

test('O2: a command whose patch exceeds the limit is refused with a message that states the limit and the path', async () => {
  const rooms = await Rooms.begin(START, RULES)
  const tab = await rooms.tab(rooms.first, 'ada')
  const [isRefused, why] = await rooms.submitAndWait(tab, 'grow', 150_000)
  expect([isRefused, why]).toEqual([
    1,
    expect.stringContaining(`room for ${LIMITS.roomChangeBytes / 1024}. Most of it is in state.prng.`),
  ])
  expect(await rooms.submitAndWait(tab, 'add')).toEqual([0, 1])
})

test('O4: a tab with a newer version becomes leader and upgrades the state, and older tabs stop', async () => {
  const upgrade = (state: Counter, from: number): void => void (state.prng = [from])
  const rooms = await Rooms.begin(START, { ...RULES, upgrade })
  const old = await rooms.tab(rooms.first, 'old')
  expect(await rooms.submitAndWait(old, 'add')).toEqual([0, 1])
  const young = await rooms.tab(new Machine(), 'young', { version: 2 })
  await rooms.until(() => (young.replica.agreed as Counter).count === 1)
  expect((young.replica.agreed as Counter).prng).toEqual([1])
  expect(await rooms.submitAndWait(young, 'add', null, 2)).toEqual([0, 2])
  expect(leads(young)).toBe(true)
  expect(young.replica.agreed).toMatchObject({ count: 2, prng: [1] })
  expect([young.replica.isOutdated, old.replica.stop?.type]).toEqual([false, 'level'])
})
