import { expect, test } from 'vitest'
import { call, type Rules } from '../../shared/room/command-runner.ts'
import { edit, plain } from '../../shared/room/draft.ts'
import { isUsageError } from '../../shared/room/usage-error.ts'

const NAMES = ['constructor', 'toString', 'valueOf', 'hasOwnProperty']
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
  ['a circular value', loop, 'state.x.self contains itself'],
])('edit rejects %s with a message that names its path and the allowed types', (_, value, message) => {
  const change = (): unknown => edit<{ x: unknown }>({ x: null }, (draft) => void (draft.x = value))
  expect(change).toThrow(expect.toSatisfy(isUsageError))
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
  expect(() =>
    edit({ n: 0 }, async (draft) => {
      draft.n++
    }),
  ).toThrow('returns its answer at once')
  const change = (): unknown =>
    edit({ n: 0 }, (draft) => {
      while (draft.n < 1) draft.n--
    })
  expect(change).toThrow('Does it end?')
})

test.each([...NAMES, '__proto__'])('the typed name %s reads as undefined in an object that lacks it', (name) => {
  const start = { seats: {} as Record<string, unknown>, typed: name }
  expect(edit(start, ({ seats, typed }) => [seats[typed] === undefined, typed in seats]).answer).toEqual([true, false])
})

test('O1c: a player named constructor gets points like any other', () => {
  const score = ({ points }: { points: Record<string, number> }, name: string) =>
    (points[name] = (points[name] ?? 0) + 1)
  expect(edit({ points: {} }, (draft) => [score(draft, 'constructor'), score(draft, 'constructor')]).answer).toEqual([
    1, 2,
  ])
})

test.each([[{}], [[]]])(
  'writing the key __proto__ into %j is refused, and leaves the prototypes unchanged',
  (players) => {
    const vote = (draft: { players: Record<string, { vote?: number }> }) =>
      ((draft.players['__proto__'] ??= {}).vote = 5)
    expect(() => edit({ players: players as never }, vote)).toThrow('cannot have the key __proto__')
    expect([{}, []].map((one) => 'vote' in one)).toEqual([false, false])
  },
)

test('drafts still support hasOwnProperty and conversion to text', () => {
  // oxlint-disable-next-line no-prototype-builtins, typescript/no-base-to-string -- released apps may do both
  const { answer } = edit(BOARD, ({ seats, rows }) => [seats.hasOwnProperty('1'), String(seats), String(rows[0]!.free)])
  expect(answer).toEqual([true, '[object Object]', '1,2'])
})

type Points = Record<string, number>
interface Game {
  points?: Points
  rounds?: Record<string, Record<string, Points>>
  list?: { points: Points }[]
}

/** Ways in which a command gets an empty object of points. */
const POINTS: Record<string, (state: Game) => Points> = {
  'an object of the state': (state) => state.points!,
  'an object that the command assigned': (state) => ((state.points = {}), state.points),
  'the value of an assignment': (state) => (state.points = {}),
  'a chain of ??=': (state) => ((state.rounds!['a'] ??= {})['b'] ??= {}),
  'a spread copy in the state': (state) => (state.points = { ...state.points }),
  'a part of a new object': (state) => (state.list = [{ points: {} }])[0]!.points,
  'an element pushed to a new array': (state) => (
    (state.list = []),
    state.list.push({ points: {} }),
    state.list[0]!.points
  ),
}

test.each(Object.entries(POINTS))(
  'names from Object.prototype are ordinary keys of %s, and __proto__ is refused',
  (_, pointsOf) => {
    const start = plain<Game>({ points: {}, rounds: {} }, 'start')
    for (const name of NAMES) {
      const { state, answer } = edit(start, (draft) => {
        const points = pointsOf(draft)
        points[name] = (points[name] ?? 0) + 1
        return points
      })
      expect(JSON.stringify(answer)).toBe(`{"${name}":1}`)
      expect(JSON.stringify(state)).toContain(`{"${name}":1}`)
    }
    const vote = (draft: Game) =>
      (((pointsOf(draft) as unknown as Record<string, Points>)['__proto__'] ??= {})['vote'] = 5)
    expect(() => edit(start, vote)).toThrow('key __proto__. Prefix keys')
    expect('vote' in {}).toBe(false)
  },
)

test.each([[JSON.parse('{"__proto__": 1}')], [Object.assign({}, JSON.parse('{"__proto__": {"vote": 1}}'))]])(
  'an object that got the key __proto__ outside the state is refused with advice',
  (value: unknown) => {
    expect(() => edit<{ x?: unknown }>({}, (draft) => void (draft.x = value))).toThrow(
      'state.x has a key __proto__. Prefix keys',
    )
  },
)

test('a command gets a copy of its argument, without the inherited keys that it names, which structuredClone accepts', () => {
  const argument = { points: { ada: 1 }, names: NAMES }
  const read = (_: unknown, given: { points: Points; names: string[] }) => [
    given.names.filter((name) => given.points[name]),
    structuredClone(given),
    given.points['ada']!++,
  ]
  const rules = { commands: { read } } as unknown as Rules
  const { answer } = edit({}, (draft) => call(rules, 'read', draft, argument, { by: 'ada', now: 0 }))
  expect(answer).toEqual([[], argument, 1])
  expect(argument.points.ada).toBe(1)
})

test('the state and the objects that a command assigned are ordinary objects afterwards, also if it throws', () => {
  const defaults = { rules: { rounds: 3 } }
  const assign = (draft: { x?: object; typed: string }): unknown => [draft.typed, (draft.x = defaults)]
  const start: { x?: object; typed: string } = { typed: 'constructor' }
  const { state } = edit(start, assign)
  expect(() => edit(start, (draft) => (assign(draft), JSON.parse('')))).toThrow(SyntaxError)
  expect([state, defaults]).toStrictEqual([{ ...start, x: { rules: { rounds: 3 } } }, { rules: { rounds: 3 } }])
  expect([state, defaults.rules].map((one) => Object.getPrototypeOf(one) === Object.prototype)).toEqual([true, true])
})

test('a command that calls hasOwnProperty on a new object, or freezes it, runs once and succeeds', () => {
  let runs = 0
  const { state, answer } = edit<{ x?: object }>({}, (draft) => {
    runs++
    const x = Object.freeze((draft.x = { a: 1 }))
    // oxlint-disable-next-line no-prototype-builtins, typescript/no-base-to-string -- released apps may do both
    return [x.hasOwnProperty('a'), x.hasOwnProperty('b'), String(x), x instanceof Object]
  })
  expect([state, answer, runs]).toStrictEqual([{ x: { a: 1 } }, [true, false, '[object Object]', true], 1])
})

test('structuredClone of a draft throws an error that says what to write instead', () => {
  expect(() => edit(BOARD, (draft) => structuredClone(draft.rows))).toThrow(expect.toSatisfy(isUsageError))
  expect(() => edit(BOARD, (draft) => structuredClone({ ...draft }))).toThrow('Use JSON.parse(JSON.stringify(value))')
})

test('the caller of edit can set the read limit, and the message advises against nested searches', () => {
  const read = (draft: typeof BOARD): unknown => draft.title + draft.title
  expect(() => edit(BOARD, read, 1)).toThrow(/read the state 1 times.*Set or Map/)
  expect(edit(BOARD, read, 2).answer).toBe('HallHall')
})

test('edit notices a change that only removes a key or an element', () => {
  expect(edit<{ a?: number | undefined }>({ a: 1 }, (draft) => void (draft.a = undefined)).state).toStrictEqual({})
  expect(edit([1, 2], (draft) => draft.pop()).state).toEqual([1])
})

test('a command runs once if it never reads the stored texts that mention an inherited name', () => {
  let runs = 0
  edit({ chat: ['What is a constructor?'], points: { valueOf: 1, ada: 0 } }, ({ chat, points }) => {
    runs++
    chat.push('A function.')
    points.ada++
  })
  expect(runs).toBe(1)
})
