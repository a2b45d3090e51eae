import fc from '../support/fast-check.ts'
import { expect, test } from 'vitest'
import { shareEqualParts } from '../../library/room/optimistic-state.ts'
import { edit, plain } from '../../shared/room/draft.ts'
import { compare, fits, largestPath, patched } from '../../shared/room/patch.ts'
import { pack, unpack } from '../../shared/wire/msgpack.ts'

const overWire = (value: unknown): unknown => {
  const read = unpack(pack(value), 1e6)
  return read.ok ? read.value : read
}

/** The state that another replica gets by applying the serialized patch. */
const patchedRemotely = (before: unknown, after: unknown, canMove = false): unknown =>
  patched(before, overWire(compare(before, after, canMove)), canMove)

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

test('O1: for any two states, the patch turns one into the other, with the same key order on every replica', async () => {
  await fc.assert(
    fc.property(tree, tree, (one, other) => {
      const [before, after] = [plain(one, 'one'), plain(other, 'other')]
      const here = patched(before, compare(before, after))
      expect(patchedRemotely(before, after)).toEqual(after)
      expect(pack(patchedRemotely(before, after))).toEqual(pack(here))
    }),
    { numRuns: 2_000 },
  )
})

test('O1: for any two arrays with many equal elements, the patch turns one into the other', async () => {
  const elements = fc.array(fc.constantFrom<unknown>(0, 1, '1', null, { a: 1 }, '{"a":1}', { a: 2 }, [1], [1, 2]), {
    maxLength: 30,
    size: 'max',
  })
  await fc.assert(
    fc.property(elements, elements, fc.boolean(), (one, other, canMove) => {
      expect(patchedRemotely(plain(one, 'one'), plain(other, 'other'), canMove)).toEqual(other)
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

test('O2: patched never throws for an invalid patch, and skips changes that do not fit', async () => {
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
    [[['seats', 'bytes'], new Uint8Array(1)]],
    'nonsense',
  ]
  for (const patch of invalidPatches) expect(patched(STATE, patch), JSON.stringify(patch)).toEqual(STATE)
  expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false)
  await fc.assert(
    fc.property(tree, tree, (state, patch) => void patched(plain(state, 'state'), patch)),
    { numRuns: 2_000 },
  )
})

test('O1: for any two states that share parts in any places, the patch with moves turns one into the other', async () => {
  const long = 'A text that is long enough to be worth a move. '.repeat(3)
  const card = plain({ art: [long, `${long}!`], back: { long: `${long}?` } }, 'card')
  const parts = [
    card,
    card.art,
    card.back,
    long,
    plain([card, 1], 'pair'),
    plain({ id: 1, text: `${long}.` }, 'note'),
    null,
    1,
  ]
  const { shared } = fc.letrec((tie) => ({
    shared: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom<unknown>(...parts),
      fc.array(tie('shared'), { maxLength: 6 }),
      fc.dictionary(fc.constantFrom('a', 'b', 'length', 'constructor'), tie('shared'), { noNullPrototype: true }),
    ),
  }))
  let moves = 0
  await fc.assert(
    fc.property(shared, shared, (before, after) => {
      const patch = compare([before], [after], true)
      moves += patch.filter((change) => change.length === 5).length
      expect(patched([before], overWire(patch), true)).toEqual([after])
      expect(pack(patched([before], overWire(patch), true))).toEqual(pack(patched([before], patch, true)))
    }),
    { numRuns: 150 },
  )
  expect(moves).toBeGreaterThan(15)
})

test('order and move have the documented encoding, and are skipped without the flag, as released builds skip them', () => {
  const patch = [
    [['queue'], 'order', [[5, 3], 0]],
    [['seats', '2'], null],
    [['seats'], 'move', ['2'], [], [1]],
  ]
  expect(patched(STATE, patch, true)).toEqual({
    ...STATE,
    queue: ['finn', 'eve', 'dov', 'ada'],
    seats: { 1: 'ada', 2: 'cleo' },
  })
  expect(patched(STATE, patch)).toEqual({ ...STATE, seats: { 1: 'ada', 2: null } })
})

test('O2: no sequence of valid and invalid moves throws, duplicates a value or leaves a part unfrozen', async () => {
  const before = plain({ a: [['x1', 'x2'], { a: 'x3' }, null, 'x4'], b: { a: null, b: [null, 'x5', null] } }, 'start')
  const key = fc.constantFrom<unknown>('a', 'b', 0, 0, 1, 2, -1, 'length', '__proto__', { toString: 1 })
  const path = fc.oneof(
    fc.constantFrom<unknown>([], ['a'], ['b'], ['b', 'b'], ['a', 0], ['a', 2], [0]),
    fc.array(key, { maxLength: 2 }),
  )
  const runs = fc.array(fc.oneof(key, fc.constantFrom([0, 1], [2, 0], [0, 2 ** 40], [0.5, 1], [])), { maxLength: 3 })
  const change = fc.oneof(
    fc.tuple(path),
    fc.tuple(path, fc.constant(null)),
    fc.tuple(path, fc.nat(2), fc.nat(2), fc.constant([null])),
    fc.tuple(path, fc.constant('order'), runs),
    fc.tuple(path, fc.constant('move'), runs, path, runs),
  )
  const isFrozen = (value: unknown): boolean =>
    Object.isFrozen(value) && (typeof value !== 'object' || Object.values(value ?? {}).every(isFrozen))
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 20, size: 'max' }), (patch) => {
      const after = patched(before, patch, true)
      const texts = JSON.stringify(after).match(/x\d/g) ?? []
      return new Set(texts).size === texts.length && isFrozen(after)
    }),
    { numRuns: 1_000 },
  )
})

test('O2: runs that repeat a large array are skipped, and a removed value moves only once', () => {
  const large = plain([Array.from({ length: 50_000 }, (_, k) => k), null, null], 'start')
  expect(patched(large, [[[0], 'order', Array.from({ length: 50_000 }, () => [0, 49_999])]], true)).toEqual(large)
  const after = patched(
    large,
    [
      [[0], null],
      [[], 'move', [1, 2], [], [0, 0]],
    ],
    true,
  ) as unknown[]
  expect(after.map((part) => part === large[0])).toEqual([false, true, false])
})

test('O2: a move cannot nest the state too deep, and compare leaves such a change for fits to refuse', () => {
  const deep = plain([[[[[[[[[['long '.repeat(99)]]]]]]]]]], 'deep')
  expect(compare([deep, 0], [0, [deep]], true).every(fits)).toBe(false)
  const patch = [
    [[0], 0],
    [[1], [null]],
    [[1], 'move', [0], [], [0]],
  ]
  expect(patched([deep, 0], patch, true)).toEqual([0, [null]])
})

test('patched adds 200,000 elements in one splice without overflowing the stack', () => {
  const added = Array.from({ length: 200_000 }, (_, k) => k)
  expect((patched(['a', 'b', 'c'], [[[], 1, 1, added]]) as unknown[]).join()).toBe(['a', ...added, 'c'].join())
})

test('largestPath names the part of the state that has most of a patch', () => {
  const pathOf = (after: object): string =>
    largestPath(compare([{ n: 0, game: { log: [], photo: '' } }, 0], [after, 1]))
  const long = 'x'.repeat(500)
  expect(pathOf({ n: 1, game: { log: [1], photo: long } })).toBe('state.game.photo')
  expect(pathOf({ n: 1, game: { log: [long], photo: long } })).toBe('state.game')
  expect(pathOf({ n: long, m: long, game: { log: [long], photo: '' } })).toBe('state')
})

test('O6: the optimistic state keeps the identity of reordered elements', () => {
  const before = plain([{ name: 'ada' }, { name: 'ben' }, { name: 'cleo' }], 'start')
  const after = shareEqualParts(before, structuredClone(before).toReversed())
  expect(after.map((one) => before.indexOf(one))).toEqual([2, 1, 0])
})
