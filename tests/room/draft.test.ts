import { expect, test } from 'vitest'
import { edit, plain, Unfit } from '../../shared/room/draft.ts'

const BOARD = plain({ seats: { 1: 'ada' }, rows: [{ free: [1, 2] }, { free: [3] }], title: 'Hall' }, 'start')

test('O6: edit leaves the old state unchanged and shares its unchanged parts', () => {
  const { state, answer } = edit(BOARD, (draft) => {
    draft.rows[1]!.free.push(4)
    return draft.rows.length
  })
  expect(state).toEqual({ ...BOARD, rows: [{ free: [1, 2] }, { free: [3, 4] }] })
  expect(BOARD.rows[1]).toEqual({ free: [3] })
  expect(state.rows[0]).toBe(BOARD.rows[0])
  expect(state.seats).toBe(BOARD.seats)
  expect(answer).toBe(2)
})

test('edit returns the same state object if the draft is only read, or changed and changed back', () => {
  const unchanged = edit(BOARD, (draft) => JSON.stringify(draft))
  expect(unchanged.state).toBe(BOARD)
  const changed = edit(BOARD, (draft) => {
    draft.title = 'Yard'
    draft.rows.push(draft.rows.shift()!)
    draft.rows.unshift(draft.rows.pop()!)
    draft.title = 'Hall'
  })
  expect(changed.state).toBe(BOARD)
})

test('parts of a draft can be moved, copied and returned as the answer', () => {
  const { state, answer } = edit(BOARD, (draft) => {
    const [first] = draft.rows.splice(0, 1)
    draft.rows.push({ ...first!, free: [...first!.free, 9] })
    return { first, all: draft.rows }
  })
  expect(state.rows).toEqual([{ free: [3] }, { free: [1, 2, 9] }])
  expect(answer).toEqual({ first: { free: [1, 2] }, all: state.rows })
  expect(Object.isFrozen((answer as { all: unknown }).all)).toBe(true)
})

test('O2: a change that throws leaves the state unchanged', () => {
  const change = (): unknown =>
    edit(BOARD, (draft) => {
      draft.title = 'half'
      throw new Error('no')
    })
  expect(change).toThrow('no')
  expect(BOARD.title).toBe('Hall')
})

const loop: Record<string, unknown> = {}
loop['self'] = loop
test.each([
  ['a function', { draw: () => {} }, 'state.x.draw is a function'],
  ['a date', [new Date(0)], 'state.x.0 is a Date'],
  ['a map', new Map(), 'state.x is a Map'],
  ['NaN', { n: 0 / 0 }, 'state.x.n is NaN'],
  ['a bigint', 1n, 'state.x is a bigint'],
  ['a hole in an array', Array.from({ length: 2 }), 'state.x.0 is undefined'],
  ['a __proto__ key', JSON.parse('{"__proto__": 1}'), 'state.x has a key __proto__'],
  ['a circular value', loop, 'state.x.self contains itself'],
])('edit rejects %s with a message that names its path and the allowed types', (_, value, message) => {
  const change = (): unknown => edit<{ x: unknown }>({ x: null }, (draft) => void (draft.x = value))
  expect(change).toThrow(Unfit)
  expect(change).toThrow(`${message}. Use null, booleans, finite numbers, texts, arrays and plain objects.`)
})

test.each([['\ud83d'], [{ '\ud83d': 1 }]])('edit rejects half a character in %j, and advises toWellFormed', (value) => {
  expect(() => edit<{ x: unknown }>({ x: null }, (draft) => void (draft.x = value))).toThrow(
    /state\.x has half a character\..*toWellFormed/,
  )
})

test('plain drops undefined properties and turns -0 into 0', () => {
  const state = plain({ gone: undefined, zero: -0 }, 'start')
  expect(Object.keys(state)).toEqual(['zero'])
  expect(Object.is(state.zero, 0)).toBe(true)
})

test('O2: edit throws for an async change and for an endless loop', () => {
  expect(() => edit({ n: 0 }, async (draft) => void draft.n++)).toThrow('returns its answer at once')
  const change = (): unknown =>
    edit({ n: 0 }, (draft) => {
      while (draft.n < 1) draft.n--
    })
  expect(change).toThrow('Does it end?')
})

test.each(['constructor', 'toString', 'valueOf', '__proto__'])('the name %s reads as undefined in an object that lacks it', (name) => {
  expect(edit<{ seats: Record<string, unknown> }>({ seats: {} }, ({ seats }) => [seats[name] === undefined, name in seats]).answer).toEqual(
    [true, false],
  )
})

test('a player named constructor gets points like any other', () => {
  const score = ({ points }: { points: Record<string, number> }, name: string) => (points[name] = (points[name] ?? 0) + 1)
  expect(edit({ points: {} }, (draft) => [score(draft, 'constructor'), score(draft, 'constructor')]).answer).toEqual([1, 2])
})

test.each([[{}], [[]]])('writing the key __proto__ into %j is refused, and leaves the prototypes unchanged', (players) => {
  const vote = (draft: { players: Record<string, { vote?: number }> }) => ((draft.players['__proto__'] ??= {}).vote = 5)
  expect(() => edit({ players: players as never }, vote)).toThrow('cannot have the key __proto__')
  expect([{}, []].map((one) => 'vote' in one)).toEqual([false, false])
})

test('drafts still support hasOwnProperty and conversion to text', () => {
  // oxlint-disable-next-line no-prototype-builtins, typescript/no-base-to-string -- released apps may do both
  const { answer } = edit(BOARD, ({ seats, rows }) => [seats.hasOwnProperty('1'), String(seats), String(rows[0]!.free)])
  expect(answer).toEqual([true, '[object Object]', '1,2'])
})
