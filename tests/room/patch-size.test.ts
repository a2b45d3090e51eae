/** O1: a patch is about as large as the change, however the command wrote it. */
import { expect, test } from 'vitest'
import { edit, plain } from '../../shared/room/draft.ts'
import { compare, patched } from '../../shared/room/patch.ts'
import { pack, unpack } from '../../shared/wire/msgpack.ts'
import fc from '../support/fast-check.ts'

const todo = (id: number) => ({ id, text: `A task with the number ${id}`, done: false, tags: ['home'] })
const LARGE = plain(
  {
    todos: Array.from({ length: 1_000 }, (_, id) => todo(id)),
    rolls: Array.from({ length: 5_000 }, (_, k) => Math.floor(Math.abs(Math.sin(k)) * 1e4) % 6),
    scores: Object.fromEntries(Array.from({ length: 1_000 }, (_, k) => [`player ${k}`, k])),
  },
  'start',
)
type Large = typeof LARGE

/** Checks that the serialized patch reproduces the result, and returns its size in bytes. */
function patchBytes(change: (draft: Large) => unknown): number {
  const { state } = edit(LARGE, (draft) => void change(draft))
  const bytes = pack(compare(LARGE, state))
  const read = unpack(bytes, Infinity)
  expect(JSON.stringify(patched(LARGE, read.ok && read.value))).toBe(JSON.stringify(state))
  return bytes.length
}

/** Each changes one element, near the position `at`. */
const OPERATIONS: Record<string, (state: Large, at: number) => unknown> = {
  edit: (state, at) => (state.todos[at]!.done = true),
  'edit by map': (state, at) => (state.todos = state.todos.map((one, k) => (k === at ? { ...one, done: true } : one))),
  'edit by spreading all': (state, at) => (state.todos = state.todos.map((one, k) => ({ ...one, done: one.done || k === at }))),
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

test('O1: the patch of random array and object operations on a large state reproduces the result, and grows only with their number', () => {
  const step = fc.tuple(fc.constantFrom(...Object.keys(OPERATIONS)), fc.nat(900))
  fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 8 }), (steps) => {
      expect(patchBytes((state) => steps.forEach(([name, at]) => OPERATIONS[name]!(state, at)))).toBeLessThan(120 * steps.length)
    }),
    { numRuns: 60 },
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

test('O1: a reordering with too many moves to search still gives a correct patch', () => {
  expect(patchBytes((state) => state.rolls.sort((a, b) => a - b))).toBeLessThan(pack(LARGE.rolls).length + 20)
  expect(patchBytes((state) => (state.todos = state.todos.toReversed()))).toBeLessThan(pack(LARGE.todos).length + 20)
})

test('O6: elements that a command only copied keep their identity', () => {
  const { state } = edit(LARGE, (draft) => void (draft.todos = draft.todos.slice(1).map((one) => ({ ...one }))))
  expect((patched(LARGE, compare(LARGE, state)) as Large).todos[500]).toBe(LARGE.todos[501])
})
