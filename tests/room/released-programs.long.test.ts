/**
 * Programs written against 0.3.0 and 0.4.0 give the same results as there, in `testRoom` and between two real members.
 */
import fastDeepEqual from 'fast-deep-equal'
import _ from 'lodash'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { testRoom } from '../../library/test.ts'
import { Machine } from '../supervisor/machine.ts'
import { open } from './opened-rooms.ts'
import {
  ARGUMENT,
  CALLBACK_PROGRAMS,
  enter,
  HANDLER_PROGRAMS,
  LIBRARY_PROGRAMS,
  namedPrograms,
  ORDINARY_TEXTS,
  START,
  type UntypedCommand,
} from './released-programs.ts'
import { Rooms } from './rooms.ts'

const NAMES = ['constructor', 'toString', 'valueOf', 'hasOwnProperty']

type Caller = (command: (...given: unknown[]) => unknown) => unknown

/** Stores the command's result in the state, so that it is replicated. */
const storing =
  (command: UntypedCommand): UntypedCommand =>
  (state, argument, context) =>
    void (state.out = command(state, argument, context))

async function inTestRoom(command: UntypedCommand, call: Caller, stored = {}): Promise<unknown> {
  const room = testRoom({ start: { ...START, ...stored }, commands: { run: storing(command) } })
  await call(room.as('ben').run)
  return room.state.out
}

/** A follower calls the command, and the leader runs it. */
async function inCluster(command: UntypedCommand, call: Caller, stored = {}): Promise<unknown> {
  const rooms = await Rooms.begin({ ...START, ...stored }, { commands: { run: storing(command) } })
  const [ada, ben] = [await open(rooms, rooms.first, 'ada', START), await open(rooms, new Machine(), 'ben', START)]
  await Promise.all([
    call(ben.room.do['run']!),
    rooms.until(() => ada.room.state.out !== null && ben.room.state.out !== null),
  ])
  expect(ada.room.state.out).toEqual(ben.room.state.out)
  return ben.room.state.out
}

describe.each([
  ['testRoom', inTestRoom, NAMES],
  ['a cluster', inCluster, ['constructor']],
] as const)('in %s', (_where, resultOf, names) => {
  test.each(Object.entries(LIBRARY_PROGRAMS))(
    'a command that uses %s gives the result of 0.3.0',
    async (_name, [command, result]) => {
      expect(await resultOf(command, (run) => run(ARGUMENT))).toEqual(result)
    },
  )

  test.each(Object.entries(CALLBACK_PROGRAMS))('a command works as a callback of %s', async (_name, call) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    expect(await resultOf((_state, argument) => argument, call)).toBe('a')
  })

  test.each(Object.entries(HANDLER_PROGRAMS))(
    'a command that is given %s runs without an argument, and warns once',
    async (_name, call) => {
      const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
      onTestFinished(() => warn.mockRestore())
      const twice: Caller = (run) => Promise.all([call(run), call(run)])
      expect(await resultOf((_state, argument) => typeof argument, twice)).toBe('undefined')
      expect(warn.mock.calls).toEqual([[expect.stringContaining('() => room.do.run()')]])
    },
  )

  test.each(ORDINARY_TEXTS)('a command sees the text "%s" only as it was typed', async (text) => {
    const seen = new Set<string>()
    const command: UntypedCommand = (state, given) => seen.add(given).add(state.text).size
    await resultOf(command, (run) => run(text), { text })
    expect([...seen]).toEqual([text])
  })

  test.each(Object.keys(namedPrograms('')))(
    'an inherited name is an ordinary key as in 0.4.0 when it is %s',
    async (source) => {
      for (const name of names) {
        const { command, argument, stored } = namedPrograms(name)[source]!
        expect(JSON.stringify(await resultOf(command, (run) => run(argument), stored))).toBe(`{"${name}":0}`)
      }
    },
  )
})

test.each(Object.entries(LIBRARY_PROGRAMS))(
  '%s is unaffected by texts that are inherited names',
  async (_name, [command, result]) => {
    for (const text of [...NAMES, '__proto__', NAMES.join(' ')]) {
      expect(await inTestRoom(command, (run) => run({ ...ARGUMENT, text }))).toEqual(result)
      expect(await inTestRoom(command, (run) => run(ARGUMENT), { text })).toEqual(result)
    }
  },
)

test('a sentence with "value of" is not misspelled for a command whose library looks up valueOf', async () => {
  const seen = new Set<string>()
  const command: UntypedCommand = (state, { text, pos }) => seen.add(text) && fastDeepEqual(state.pos, pos)
  expect(await inTestRoom(command, (run) => run({ ...ARGUMENT, text: 'the value of x' }))).toBe(true)
  expect([...seen]).toEqual(['the value of x'])
})

test('an inherited name is an ordinary key of a new object when it was typed in another letter case', async () => {
  const command: UntypedCommand = (state, text) => enter((state.scores = {}), text.split(' ')[1].toLowerCase())
  expect(JSON.stringify(await inTestRoom(command, (run) => run('the CONSTRUCTOR')))).toBe('{"constructor":0}')
})

test.each(NAMES)('lodash merge loses nothing in a command that also uses the name %s as a key', async (name) => {
  const command: UntypedCommand = (state, patch) => [
    enter((state.scores = {}), patch.name),
    _.merge(state, patch).players,
  ]
  expect(await inTestRoom(command, (run) => run({ ...ARGUMENT, name }))).toEqual([
    { [name]: 0 },
    { ada: { score: 1, level: 2 } },
  ])
})

test.each(NAMES)('a deep comparison works in a command that also uses the name %s as a key', async (name) => {
  const command: UntypedCommand = (state, given) => [
    fastDeepEqual(state.pos, given.pos) && enter(state.scores, given.name),
    fastDeepEqual(state.pos, { x: 1 }),
  ]
  expect(await inTestRoom(command, (run) => run({ ...ARGUMENT, name }))).toEqual([{ [name]: 0 }, true])
})

test.each(NAMES)('the name %s is an ordinary key in upgrade, a timer and onPeople, and as a person’s id', (name) => {
  const start = { stored: [name], upgraded: {}, timed: {}, joined: {}, called: {} }
  const room = testRoom(
    {
      start,
      version: 2,
      me: { name: '' },
      upgrade: (state) => void enter(state.upgraded, state.stored[0]!),
      onPeople: (state, people) => people.forEach((person) => enter(state.joined, person.name)),
      timers: { ring: () => 1 },
      commands: {
        ring: (state) => enter(state.timed, state.stored[0]!),
        call: (state, _none: void, { by }) => enter(state.called, by),
      },
    },
    { upgradeFrom: { version: 1, state: start } },
  )
  room.join('ada', { name })
  room.as(name).call()
  const entered = { [name]: 0 }
  expect(room.state).toEqual({ stored: [name], upgraded: entered, timed: entered, joined: entered, called: entered })
})

test('a randomly picked player named constructor gets a point in a new object, whatever each run of the command draws', async () => {
  for (let draws = 0; draws < 64; draws++) {
    let runs = 0
    const pick: UntypedCommand = (state, players) => {
      const [name, scores] = [players[(draws >> (runs++ % 6)) & 1], (state.scores = {} as Record<string, number>)]
      return (scores[name] = (scores[name] ?? 0) + 1)
    }
    expect(await inTestRoom(pick, (run) => run(['ada', 'constructor']))).toBe(1)
  }
})

const HOLDERS: Readonly<Record<string, UntypedCommand>> = {
  'the state': (state) => state.scores,
  'an array of the state': (state) => state.list,
  'a new object': (state) => (state.scores = {}),
  'a new array': (state) => (state.list = []),
  'a frozen object': (state) => (state.scores = Object.freeze({})),
  'the argument': (_state, argument) => argument,
  'a local object': () => ({}),
}

test.each(Object.entries(HOLDERS))('no typed name changes a built-in object through %s', async (_name, holderOf) => {
  const command: UntypedCommand = (state, argument, context) => {
    const holder = holderOf(state, argument, context) as Record<string, object>
    return Object.assign((holder[argument.name] ??= {}), { vote: 5, keys: 3 }) && 'done'
  }
  for (const name of Object.getOwnPropertyNames(Object.prototype)) {
    const builtIns = [{}, []].map((one): unknown => Reflect.get(one, name))
    const describeAll = (): unknown => builtIns.map((one) => Object.entries(Object.getOwnPropertyDescriptors(one)))
    const before = describeAll()
    const outcome = await inTestRoom(command, (run) => run({ name }), { list: [] }).catch(String)
    expect(describeAll()).toEqual(before)
    expect(outcome).toMatch(/^done$|Prefix keys that users type/)
  }
})
