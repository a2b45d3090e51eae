/** O1: a patch is about as large as the change, however the command wrote it. */
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { edit, plain } from '../../shared/room/draft.ts'
import { compare, patched } from '../../shared/room/patch.ts'
import { pack, unpack } from '../../shared/wire/msgpack.ts'
import fc from '../support/fast-check.ts'

const todo = (id: number) => ({ id, text: `A task with the number ${id}`, done: false, tags: ['home'] })
const LARGE = plain(
  {
    todos: Array.from({ length: 1_000 }, (_, id) => todo(id)),
    archive: [] as object[],
    deck: Array.from({ length: 20 }, (_, id) => ({
      id,
      art: `${id}`.repeat(2_000),
      pixels: Array.from({ length: 200 }, (__, k) => k * id),
    })),
    hands: { ada: [] as object[] },
    shown: null as object | null,
    rolls: Array.from({ length: 5_000 }, (_, k) => Math.floor(Math.abs(Math.sin(k)) * 1e4) % 6),
    scores: Object.fromEntries(Array.from({ length: 1_000 }, (_, k) => [`player ${k}`, k])),
  },
  'start',
)
type Large = typeof LARGE

/** Checks that the serialized patch reproduces the result, and returns its size in bytes. */
function patchBytes(change: (draft: Large) => unknown, canMove = false): number {
  const { state } = edit(LARGE, (draft) => void change(draft))
  const bytes = pack(compare(LARGE, state, canMove))
  const read = unpack(bytes, Infinity)
  expect(isDeepStrictEqual(patched(LARGE, read.ok && read.value, canMove), state)).toBe(true)
  return bytes.length
}

/** Each changes one element, near the position `at`. */
const OPERATIONS: Record<string, (state: Large, at: number) => unknown> = {
  edit: (state, at) => (state.todos[at]!.done = true),
  'edit by map': (state, at) => (state.todos = state.todos.map((one, k) => (k === at ? { ...one, done: true } : one))),
  'edit by spreading all': (state, at) =>
    (state.todos = state.todos.map((one, k) => ({ ...one, done: one.done || k === at }))),
  push: (state, at) => state.todos.push(todo(-at)),
  prepend: (state, at) => (state.todos = [todo(-at), ...state.todos]),
  insert: (state, at) => state.todos.splice(at, 0, todo(-at)),
  filter: (state, at) => (state.todos = state.todos.filter((_, k) => k !== at)),
  move: (state, at) => state.todos.push(...state.todos.splice(at, 1)),
  'remove a repeated number': (state, at) => state.rolls.splice(5 * at, 1),
  'insert a repeated number': (state, at) => state.rolls.splice(5 * at, 0, 3),
  'set a number': (state, at) => (state.rolls[5 * at] = 7),
  'set a key by spread': (state, at) => (state.scores = { ...state.scores, [`player ${at}`]: -1 }),
  'delete a key': (state, at) => delete state.scores[`player ${at}`],
}

test('O1: the patch of random array and object operations on a large state reproduces the result, and grows only with their number', async () => {
  const step = fc.tuple(fc.constantFrom(...Object.keys(OPERATIONS)), fc.nat(900))
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 8 }), (steps) => {
      expect(patchBytes((state) => steps.forEach(([name, at]) => OPERATIONS[name]!(state, at)))).toBeLessThan(
        120 * steps.length,
      )
    }),
    { numRuns: 40 },
  )
})

test('O1: editing the first of 1,000 elements and pushing another gives a patch of two changes', () => {
  const { state } = edit(LARGE, ({ todos }) => void ((todos[0]!.done = true), todos.push(todo(1_000))))
  expect(compare(LARGE, state)).toEqual([
    [['todos', 0, 'done'], true],
    [['todos'], 1_000, 0, [todo(1_000)]],
  ])
})

test('O1: an edit inside a large element stays small when its neighbour is added or removed', () => {
  const before = plain([{ name: 'first' }, LARGE], 'start') as [object, Large]
  for (const change of [(all: object[]) => all.push({}), (all: object[]) => all.shift()]) {
    const { state } = edit(before, (draft) => void ((draft[1].todos[5]!.done = true), change(draft)))
    expect(pack(compare(before, state)).length).toBeLessThan(60)
    expect(patched(before, compare(before, state))).toEqual(state)
  }
})

test('O1: removing every second of 1,000 elements costs a few bytes each', () => {
  expect(patchBytes((state) => (state.todos = state.todos.filter(({ id }) => id % 2 === 0)))).toBeLessThan(500 * 16)
})

test('O1: without moves, a large reordering still gives a correct patch', () => {
  expect(patchBytes((state) => state.rolls.sort((a, b) => a - b))).toBeLessThan(pack(LARGE.rolls).length + 20)
  expect(patchBytes((state) => (state.todos = state.todos.toReversed()))).toBeLessThan(pack(LARGE.todos).length + 20)
})

test('O6: elements that a command only copied keep their identity', () => {
  const { state } = edit(LARGE, (draft) => void (draft.todos = draft.todos.slice(1).map((one) => ({ ...one }))))
  expect((patched(LARGE, compare(LARGE, state)) as Large).todos[500]).toBe(LARGE.todos[501])
})

type Operation = readonly [maxBytes: number, run: (state: Large, at: number) => unknown]
const byHash = (at: number) => (a: { id: number }, b: { id: number }) =>
  Math.sin(a.id * (at + 1)) - Math.sin(b.id * (at + 1))

/**
 * Operations that move values, with the bytes that each may add to a patch. An element that gets a new neighbour may
 * cost three.
 */
const MOVES: Record<string, Operation> = {
  reverse: [40, (state) => (state.todos = state.todos.toReversed())],
  rotate: [40, (state, at) => state.todos.push(...state.todos.splice(0, at))],
  sort: [3_100, (state, at) => state.todos.sort(byHash(at))],
  'sort copies': [3_100, (state, at) => (state.todos = state.todos.map((one) => ({ ...one })).toSorted(byHash(at)))],
  'reverse a deep copy': [
    40,
    (state) => (state.todos = (JSON.parse(JSON.stringify(state.todos)) as Large['todos']).toReversed()),
  ],
  'filter many': [400, (state, at) => (state.todos = state.todos.filter((_, k) => k % 50 !== at % 50))],
  'swap large cards': [60, ({ deck }) => ([deck[0], deck[5]] = [deck[5]!, deck[0]!])],
  'draw a card': [100, (state, at) => state.hands.ada.push(...state.deck.splice(at % 10, 1))],
  'draw and edit a card': [150, (state) => state.hands.ada.push({ ...state.deck.pop(), isUp: true })],
  'wrap a card': [120, (state) => (state.shown = { card: state.deck.shift() })],
}

test('O1: the patch of random edits, sorts and moves on a large state reproduces the result, and its size follows the change', async () => {
  const edits = Object.entries(OPERATIONS).map(([name, run]): [string, Operation] => [name, [140, run]])
  const all: Record<string, Operation> = { ...Object.fromEntries(edits), ...MOVES }
  const step = fc.tuple(fc.constantFrom(...Object.keys(all)), fc.nat(850))
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 6 }), (steps) => {
      const bytes = patchBytes((state) => steps.forEach(([name, at]) => all[name]![1](state, at)), true)
      expect(bytes).toBeLessThan(steps.reduce((sum, [name]) => sum + all[name]![0], 0))
    }),
    { numRuns: 30 },
  )
})

test.each<[string, ...Operation]>([
  ...Object.entries(MOVES).map(([name, operation]): [string, ...Operation] => [name, ...operation]),
  ['sort and edit every element', 20_000, (state) => state.todos.sort(byHash(1)).forEach((one) => (one.done = true))],
  [
    'move every second element to another array',
    2_500,
    (state) => {
      state.archive.push(...state.todos.filter(({ id }) => id % 2 === 0))
      state.todos = state.todos.filter(({ id }) => id % 2 === 1)
    },
  ],
  ['reverse 5,000 repeated numbers', 5_020, (state) => (state.rolls = state.rolls.toReversed())],
  ['exchange two arrays', 100, (state) => ([state.archive, state.todos] = [state.todos, []])],
  ['rename a key', 100, (state) => Object.assign(state, { points: state.scores, scores: undefined })],
  ['replace a large object by a small one', 40, (state) => (state.scores = { ada: {} } as never)],
])('O1: with moves, the operation "%s" takes under %i bytes', (_, maxBytes, run) => {
  expect(patchBytes((state) => run(state, 333), true)).toBeLessThan(maxBytes)
})

test('O1: editing every element and removing one from the middle costs only the edits', () => {
  const change = (state: Large) =>
    (state.todos = state.todos.filter(({ id }) => id !== 500).map((one) => ({ ...one, done: true })))
  expect(patchBytes(change)).toBeLessThan(1_000 * 18)
})

test('O6: with moves, sorted elements and a card that changes hands keep their identity', () => {
  const { state } = edit(LARGE, (draft) => void (draft.todos.sort(byHash(1)), draft.hands.ada.push(draft.deck.pop()!)))
  const read = unpack(pack(compare(LARGE, state, true)), Infinity)
  const after = patched(LARGE, read.ok && read.value, true) as Large
  expect(after.todos.every((one) => one === LARGE.todos[one.id])).toBe(true)
  expect(after.hands.ada[0]).toBe(LARGE.deck.at(-1))
})
