/** An error leads to the line of the app that threw it, in `testRoom` and in a real room. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { errorLogger } from '../../library/room/error-logger.ts'
import { prepareCall } from '../../library/room/prepare-call.ts'
import { testRoom } from '../../library/test.ts'
import { Machine } from '../supervisor/machine.ts'
import { open, type Opened } from './opened-rooms.ts'
import { Rooms } from './rooms.ts'

interface State {
  player: { points: number } | null
}

const start: State = { player: null }
const readPoints = (state: State): number => state.player!.points
const commands = {
  readPoints,
  set: (state: State, player: State['player']) => void (state.player = player),
  refuse(state: State): never {
    throw new Error(state.player === null ? 'Nobody.' : 'Somebody.')
  },
  explain(): never {
    throw new Error('No.', { cause: { seat: 9 } })
  },
}
const BUG = expect.objectContaining({ stack: expect.stringMatching(/^TypeError: .*\n.*readPoints.*stacks\.test\.ts/) })
const TASKS = [
  ["a timer's command", { timers: { readPoints: () => 0 } }],
  ["a timer's function", { timers: { set: readPoints } }],
  ['onPeople', { onPeople: readPoints }],
] as const

test("O2: in testRoom, the stack of a command's error has the command and its caller", () => {
  const playRound = (): number => testRoom({ start, commands }).as('ada').readPoints()
  expect(playRound).toThrow(BUG)
  expect(playRound).toThrow(expect.objectContaining({ stack: expect.stringContaining('playRound') }))
})

test.each(TASKS)('in testRoom, an error of %s has its stack', (_, task) => {
  expect(() => testRoom({ start, commands, ...task }).join('ada')).toThrow(BUG)
})

test('in testRoom, an error of upgrade has its stack', () => {
  expect(() =>
    testRoom({ start, commands, version: 2, upgrade: readPoints }, { upgradeFrom: { version: 1, state: start } }),
  ).toThrow(BUG)
})

test.each([...TASKS, ['upgrade', { upgrade: readPoints }] as const])(
  'a real room logs an error of %s once, with its stack',
  async (_, task) => {
    const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
    onTestFinished(() => logged.mockRestore())
    const rooms = await Rooms.begin(start, { commands, ...task, report: errorLogger() })
    await rooms.submitAndWait(await rooms.tab(rooms.first, 'ada', { version: 2 }), 'set', null, 2)
    await rooms.pass(3_000)
    expect(logged.mock.calls).toEqual([[expect.stringContaining('failed'), BUG]])
  },
)

type Commands = Opened<State>['room']['do']

async function rejection(
  state: State,
  play: (leader: Commands, follower: Commands) => Promise<unknown>[],
): Promise<Error> {
  const rooms = await Rooms.begin(state, { commands })
  const [ada, ben] = [await open(rooms, rooms.first, 'ada', state), await open(rooms, new Machine(), 'ben', state)]
  const errors: Error[] = []
  Promise.all(play(ada.room.do, ben.room.do)).catch((error: Error) => errors.push(error))
  await rooms.until(() => errors.length > 0)
  return errors[0]!
}

test("O2: a rejection has the command's error as its cause, even if the next command repairs the state", async () => {
  const error = await rejection(start, (_, ben) => [ben['readPoints']!(), ben['set']!({ points: 1 })])
  expect(error.cause).toEqual(BUG)
  expect(Object.keys(error)).not.toContain('cause')
})

test("O2: a rejection has a cause if the command failed only because another person's came first", async () => {
  const error = await rejection({ player: { points: 1 } }, (ada, ben) => [ada['set']!(null), ben['readPoints']!()])
  expect(error.cause).toEqual(BUG)
})

test("O2: a local error that differs from the leader's is not given as the cause", async () => {
  const error = await rejection(start, (ada, ben) => [ada['set']!({ points: 1 }), ben['refuse']!()])
  expect(error.cause).toMatchObject({ message: 'Somebody.' })
})

test("O2: a command's own plain cause is not replaced", () => {
  const call = prepareCall({ version: 1, commands, wall: () => 0 }, 'explain', [], 'ada', start)
  expect(call.errorFor([1, 'No.', { cause: { seat: 9 } }], start).cause).toEqual({ seat: 9 })
})

test('a command that is given an instance of a class is rejected with an ordinary Error', async () => {
  const error = await rejection(start, (ada) => [ada['set']!(new Date())])
  expect(error.message).toMatch(/^argument is a Date/)
  expect(error.constructor).toBe(Error)
})
