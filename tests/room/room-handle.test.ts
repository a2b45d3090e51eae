/** `room.do`, `optimistic`, `me`, `getSnapshot` and `leave`. Real nodes on an in-memory network. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { OptimisticState } from '../../library/room/optimistic-state.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { Machine } from '../supervisor/machine.ts'
import { open, type Opened } from './opened-rooms.ts'
import { Rooms } from './rooms.ts'

const START = { count: 0, items: [] as unknown[] }
type State = typeof START
let runs = 0
const commands = {
  add(state: State, step = 1) {
    runs++
    return (state.count += step)
  },
  describe: (_: State, argument: unknown) => String(argument),
  push: (state: State, item: unknown, { by }: { by: string }) => {
    if (by !== '') state.items.push(item)
  },
  reduce: (state: State) => ({ ...state, count: 9 }),
  copy: (state: State) => ({ ...state }),
}

/** Ada leads, and Ben is the other voter. */
async function two(): Promise<{ readonly rooms: Rooms; readonly ada: Opened<State>; readonly ben: Opened<State> }> {
  const rooms = await Rooms.begin(START, { commands })
  const ada = await open(rooms, rooms.first, 'ada', START)
  const ben = await open(rooms, new Machine(), 'ben', START)
  await rooms.until(() => ada.client.status.voters.length === 2)
  return { rooms, ada, ben }
}

async function settled<T>(rooms: Rooms, answers: readonly Promise<T>[]): Promise<readonly T[]> {
  let isSettled = false
  void Promise.allSettled(answers).then(() => (isSettled = true))
  await rooms.until(() => isSettled)
  return Promise.all(answers)
}

test('an omitted argument reaches the leader as undefined, so defaults apply, and null stays null', async () => {
  const { rooms, ben } = await two()
  const { add, describe } = ben.room.do
  const answers = [add!(), add!(undefined), describe!(), describe!(null)]
  expect(ben.room.optimistic.count).toBe(2)
  expect(await settled(rooms, answers)).toEqual([1, 2, 'undefined', 'null'])
})

test('further arguments of a call are ignored, with one warning for each command', async () => {
  const { rooms, ben } = await two()
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const answers = [0, 1, 1, null, { fast: true }].map((extra) => ben.room.do['add']!(2, extra))
  expect(await settled(rooms, [...answers, ben.room.do['describe']!('a', undefined)])).toEqual([2, 4, 6, 8, 10, 'a'])
  expect(warn.mock.calls).toEqual([[expect.stringContaining('add takes one argument and ignores the others')]])
})

test('a command can be the callback of map, forEach, Array.from or an event', async () => {
  const { rooms, ben } = await two()
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const answers: Promise<unknown>[] = []
  const push = (...given: unknown[]): number => answers.push(ben.room.do['push']!(...given))
  ;['a', 'b'].forEach(push)
  new Set(['c']).forEach(push)
  new Map([[{}, 'd']]).forEach(push)
  Array.from(['e', 'f', 'g'], push)
  push('h', new Event('change'))
  push('i', undefined)
  await settled(rooms, answers)
  expect(ben.room.state.items.join('')).toBe('abcdefghi')
})

test('a command that returns a changed copy of the state causes one warning', async () => {
  const { rooms, ben } = await two()
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  await settled(rooms, [ben.room.do['copy']!(), ben.room.do['reduce']!(), ben.room.do['reduce']!()])
  expect(warn.mock.calls).toEqual([[expect.stringContaining('reduce returns a new state')]])
})

test('calls in a loop show in `optimistic` at once, and each runs only a few times until all are agreed', async () => {
  const [{ rooms, ben }, calls] = [await two(), 500]
  runs = 0
  const answers = Array.from({ length: calls }, (_, k) => {
    const answer = ben.room.do['add']!()
    expect(ben.room.optimistic.count).toBe(k + 1)
    return answer
  })
  expect(runs).toBe(2 * calls)
  await settled(rooms, answers)
  expect([ben.room.state.count, ben.room.optimistic.count]).toEqual([calls, calls])
  expect(runs).toBeLessThan(10 * calls)
})

/** The state is a number, and a command adds 1. */
function counter(length: number) {
  const [clock, work, changed] = [new MemoryClock(), { runs: 0 }, vi.fn<() => void>()]
  const replay = (pending: readonly unknown[], state: unknown): unknown => {
    work.runs += pending.length
    return { count: (state as { count: number }).count + pending.length }
  }
  const queue = Array.from({ length }, () => ({ bytes: new Uint8Array(1) }))
  return { clock, work, changed, queue, optimistic: new OptimisticState(replay, clock, changed) }
}

test('2,000 pending commands that are agreed one by one run a few times each', () => {
  const { work, queue, optimistic } = counter(2_000)
  for (let count = 0; count <= queue.length; count++) {
    expect(optimistic.of({ count }, queue.slice(count))).toEqual({ count: queue.length })
  }
  expect(work.runs).toBeLessThan(6 * queue.length)
})

test("`optimistic` shows another member's change at once behind a short queue, and after a pause behind a long one", async () => {
  const [short, long, changedByOthers] = [counter(32), counter(100), { count: 5 }]
  for (const { optimistic, queue } of [short, long]) optimistic.of({ count: 0 }, queue)
  expect(short.optimistic.of(changedByOthers, short.queue)).toEqual({ count: 37 })
  long.optimistic.of(changedByOthers, long.queue)
  await long.clock.pass(250)
  expect(long.changed).toHaveBeenCalledOnce()
  expect(long.optimistic.of(changedByOthers, long.queue)).toEqual({ count: 105 })
})

test('leaving rejects a pending command, and one that nobody awaits causes no unhandled rejection', async () => {
  const { rooms, ben } = await two()
  const unhandled = vi.fn<() => void>()
  process.on('unhandledRejection', unhandled)
  onTestFinished(() => void process.off('unhandledRejection', unhandled))
  const answer = ben.room.do['add']!()
  void ben.room.do['add']!()
  await ben.room.leave()
  await rooms.pass(100)
  await expect(Promise.race([answer, Promise.resolve('still pending')])).rejects.toThrow('may still take effect')
  expect(unhandled).not.toHaveBeenCalled()
})

test('a command that is agreed while its member is leaving resolves', async () => {
  const { rooms } = await two()
  const { room } = await open(rooms, new Machine(), 'cleo', START, { beforeLeaving: () => rooms.pass(200) })
  const answer = room.do['add']!()
  await room.leave()
  expect(await answer).toBe(1)
})

test("`getSnapshot` works unbound, and returns the listeners' object until something changes", async () => {
  const { rooms, ben } = await two()
  const { getSnapshot, subscribe } = ben.room
  const received: unknown[] = []
  subscribe((snapshot) => received.push(snapshot))
  const first = getSnapshot()
  await rooms.pass(1_000)
  expect(getSnapshot()).toBe(first)
  await settled(rooms, [ben.room.do['add']!()])
  expect([first.state.count, getSnapshot().state.count]).toEqual([0, 1])
  expect(received[0]).toBe(first)
  expect(received.at(-1)).toBe(getSnapshot())
})

test("`me` is this user's entry of `people`, and follows `show`", async () => {
  const { rooms, ada, ben } = await two()
  const { me } = ben.room
  await settled(rooms, [ben.room.do['add']!()])
  expect(ben.room.me).toBe(me)
  ben.room.show({ name: 'Benjamin' })
  expect(ben.room.me).toEqual({ id: ada.room.people[1]!.id, name: 'Benjamin', isMe: true })
  expect(ben.room.me).toBe(ben.room.people[0])
})
