import fc from '../support/fast-check.ts'
import { expect, test } from 'vitest'
import { edit, plain } from '../../shared/room/draft.ts'
import { compare, patched } from '../../shared/room/patch.ts'
import { pack, unpack } from '../../shared/wire/msgpack.ts'

const overWire = (value: unknown): unknown => {
  const read = unpack(pack(value), 1e6)
  return read.ok ? read.value : read
}

/** The state that another replica gets by applying the serialized patch. */
const patchedRemotely = (before: unknown, after: unknown): unknown => patched(before, overWire(compare(before, after)))

const text = fc.string({ maxLength: 3 }).filter((one) => one !== '__proto__')
const { tree } = fc.letrec((tie) => ({
  tree: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, true, 0, 1.5, -7, 2 ** 40),
    text,
    fc.array(tie('tree'), { maxLength: 5 }),
    fc.dictionary(text, tie('tree'), { maxKeys: 5 }),
  ),
}))

test('O1: for any two states, the patch turns one into the other, with the same key order on every replica', () => {
  fc.assert(
    fc.property(tree, tree, (one, other) => {
      const [before, after] = [plain(one, 'one'), plain(other, 'other')]
      const here = patched(before, compare(before, after))
      expect(patchedRemotely(before, after)).toEqual(after)
      expect(pack(patchedRemotely(before, after))).toEqual(pack(here))
    }),
    { numRuns: 2_000 },
  )
})

test('O1: for any two arrays with many equal elements, the patch turns one into the other', () => {
  const elements = fc.array(fc.constantFrom<unknown>(0, 1, '1', null, { a: 1 }, '{"a":1}', { a: 2 }, [1], [1, 2]), {
    maxLength: 30,
    size: 'max',
  })
  fc.assert(
    fc.property(elements, elements, (one, other) => {
      expect(patchedRemotely(plain(one, 'one'), plain(other, 'other'))).toEqual(other)
    }),
    { numRuns: 2_000 },
  )
})

const STATE = plain(
  {
    board: [
      ['', ''],
      ['', ''],
    ],
    queue: ['ada', 'ben', 'cleo', 'dov', 'eve', 'finn'],
    seats: { 1: 'ada' },
    log: [] as object[],
  },
  'start',
)
const patchOf = (change: (draft: typeof STATE) => void): unknown => compare(STATE, edit(STATE, change).state)

test('compare produces small patches for assignments, splices and queue shifts', () => {
  expect(patchOf((draft) => void (draft.seats[1] = 'ben'))).toEqual([[['seats', '1'], 'ben']])
  expect(patchOf((draft) => void (draft.board[1]![0] = 'x'))).toEqual([[['board', 1, 0], 'x']])
  expect(patchOf((draft) => void draft.queue.splice(2, 1))).toEqual([[['queue'], 2, 1, []]])
  expect(patchOf((draft) => void (draft.queue = [...draft.queue.slice(1), 'gil']))).toEqual([
    [['queue'], 0, 1, []],
    [['queue'], 5, 0, ['gil']],
  ])
  expect(patchOf((draft) => void (draft.queue = ['zoe', ...draft.queue.slice(0, 5)]))).toEqual([
    [['queue'], 0, 0, ['zoe']],
    [['queue'], 6, 1, []],
  ])
  expect(patchOf((draft) => void (draft.board[0] = ['x', 'o']))).toEqual([
    [
      ['board', 0],
      ['x', 'o'],
    ],
  ])
  expect(patchOf(() => {})).toEqual([])
})

test('O6: patched preserves the identity of unchanged parts', () => {
  const after = patchedRemotely(STATE, edit(STATE, (draft) => void (draft.board[1]![0] = 'x')).state) as typeof STATE
  expect(after.board[0]).toBe(STATE.board[0])
  expect(after.queue).toBe(STATE.queue)
  expect(Object.isFrozen(after.board[1])).toBe(true)
})

test('O2: patched never throws for an invalid patch, and skips changes that do not fit', () => {
  const invalidPatches = [
    [[['queue', 99], 'x']],
    [[['queue', 'length'], 0]],
    [[['queue'], 9, 9, ['x']]],
    [[['seats', '1', 'deeper'], 'x']],
    [[['__proto__', 'polluted'], 'x']],
    [[['seats', '__proto__'], {}]],
    [[[{ toString: 1 }], 'x']],
    [[['seats', 'deep'], [[[[[[[[[[[]]]]]]]]]]]]],
    [7, null, [], [[]], [[], 1, 2, 3, 4]],
    'nonsense',
  ]
  for (const patch of invalidPatches) expect(patched(STATE, patch), JSON.stringify(patch)).toEqual(STATE)
  expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false)
  fc.assert(
    fc.property(tree, tree, (state, patch) => void patched(plain(state, 'state'), patch)),
    { numRuns: 2_000 },
  )
})
