/** `testRoom` from `flotilla/test`. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, expectTypeOf, test } from 'vitest'
import { defineRoom } from '../../library/room/define-room.ts'
import { testRoom } from '../../library/test.ts'

const quiz = defineRoom({
  start: {
    ends: null as number | null,
    hint: null as number | null,
    events: [] as [string, number][],
    here: [] as string[],
    notes: [''],
  },
  me: { name: 'Somebody' },
  commands: {
    ask(state, seconds: number, { by, now }) {
      if (state.ends !== null) throw Object.assign(new RangeError('Wait.'), { code: 'busy', events: state.events })
      state.ends = now + seconds * 1_000
      state.hint = now + seconds * 500
      return { by }
    },
    close(state, _: void, { now }) {
      state.events.push(['close', now])
      state.ends = null
    },
    hint: (state, _: void, { now }) => void state.events.push(['hint', now]),
    note: (state, note: string) => state.notes.push(note),
    fill: (state, length: number) => void state.notes.push('x'.repeat(length)),
  },
  timers: { close: (state) => state.ends, hint: (state) => state.hint },
  onPeople(state, people) {
    state.here = people.map(({ id, name }) => `${id}: ${name}`)
  },
})

test('a command returns its typed result at once, and unchanged parts of the frozen state keep their identity', () => {
  const room = testRoom(quiz)
  const before = room.state
  expect(room.as('ada').ask(20)).toEqual({ by: 'ada' })
  expect([room.state.ends, before.ends, Object.isFrozen(room.state)]).toEqual([room.now() + 20_000, null, true])
  expect(room.state.notes).toBe(before.notes)
  expectTypeOf(room.as('ada').ask).toEqualTypeOf<(argument: number) => { by: string }>()
  expectTypeOf(room.as('ada').close).toBeCallableWith()
  expectTypeOf(room.state.ends).toEqualTypeOf<number | null>()
})

test("a command that throws changes nothing, and the test gets the error's name and fields", () => {
  const room = testRoom(quiz)
  room.as('ada').ask(20)
  const before = room.state
  expect(() => room.as('ben').ask(5)).toThrow(
    expect.objectContaining({ name: 'RangeError', message: 'Wait.', code: 'busy', events: [] }),
  )
  expect(room.state).toBe(before)
})

test('the limits of a real room apply to arguments and changes', () => {
  const ada = testRoom(quiz).as('ada')
  expect(() => ada.note('x'.repeat(20_000))).toThrow('note was given 20 KB')
  expect(() => ada.note(new Date() as never)).toThrow('argument is a Date')
  expect(() => ada.fill(5_000_000)).toThrow('This command changes and returns')
  expect(ada.note('short')).toBe(2)
})

test('advance fires each timer once, in order and at its own time', () => {
  const room = testRoom(quiz, { now: 1_000 })
  room.as('ada').ask(20)
  room.advance(9_999)
  expect(room.state.events).toEqual([])
  room.advance(60_001)
  expect(room.state.events).toEqual([
    ['hint', 11_000],
    ['close', 21_000],
  ])
  expect(room.now()).toBe(71_000)
})

test('a timer that a command sets to the present fires before the call returns', () => {
  const room = testRoom(quiz)
  room.as('ada').ask(0)
  expect(room.state.ends).toBeNull()
})

test('a repeating timer fires for each interval, and commands still run after a year', () => {
  const DAY = 86_400_000
  const room = testRoom(
    {
      start: { next: DAY, days: 0 },
      commands: { tick: (state) => ((state.next += DAY), ++state.days) },
      timers: { tick: ({ next }) => next },
    },
    { now: 0 },
  )
  room.advance(365 * DAY)
  expect(room.as('ada').tick()).toBe(366)
})

test('advance throws if a timer fails, returns no time, or fires without end', () => {
  const start = { at: 10 }
  const roomWith = (tick: (state: typeof start) => unknown) =>
    testRoom({ start, commands: { tick }, timers: { tick: ({ at }) => at } }, { now: 0 })
  expect(() => roomWith(() => JSON.parse('{')).advance(10)).toThrow(expect.objectContaining({ name: 'SyntaxError' }))
  expect(() => roomWith((state) => (state.at = 'soon' as never)).advance(10)).toThrow(
    'The timer tick must return a finite number of ms, or null.',
  )
  expect(() => roomWith((state) => state.at--).advance(10)).toThrow('times at once')
})

test("join and leave run onPeople, with the definition's presence as the default", () => {
  const room = testRoom(quiz)
  room.join('ada', { name: 'Ada' })
  room.join('ben')
  expect(room.state.here).toEqual(['ada: Ada', 'ben: Somebody'])
  room.join('ben', { name: 'Ben' })
  room.leave('ada')
  expect(room.state.here).toEqual(['ben: Ben'])
  room.leave('ben')
  expect(room.state.here).toEqual([])
})

test('a test can begin with a state of its own, or upgrade a large one of an older version', () => {
  const todos = Array.from({ length: 2_000 }, (_, k) => ({ text: `todo ${k}` }))
  const app = defineRoom({
    start: { todos: [] as { text: string; from?: number }[] },
    commands: { count: (state) => state.todos.filter(({ from }) => from === 2).length },
    version: 3,
    upgrade(state, from) {
      if (from === 1) throw new Error('Too old.')
      for (const todo of state.todos) todo.from = from
    },
  })
  expect(testRoom(app, { state: { todos } }).state).toEqual({ todos })
  expect(
    testRoom(app, { upgradeFrom: { version: 2, state: { todos } } })
      .as('ada')
      .count(),
  ).toBe(2_000)
  expect(() => testRoom(app, { upgradeFrom: { version: 1, state: { todos } } })).toThrow('Too old.')
  expect(() => testRoom(app, { upgradeFrom: { version: 3, state: { todos } } })).toThrow('`upgradeFrom.version`')
})

test('testRoom names a wrong definition, time or person', () => {
  const room = testRoom(quiz)
  expect(() => testRoom({ start: 0 } as never)).toThrow('`start` must be')
  expect(() => testRoom(quiz, { now: NaN })).toThrow('`now` must be')
  expect(() => room.advance(-1)).toThrow('`advance` must be')
  expect(() => room.as(undefined as never)).toThrow('id must be a name')
  expect(() => room.leave('cy')).toThrow('cy has not joined')
})

test('flotilla/test loads no native module, socket or Node module', () => {
  const [files, packages] = [new Set([join(import.meta.dirname, '../../library/test.ts')]), new Set<string>()]
  for (const file of files) {
    for (const [, from] of readFileSync(file, 'utf8').matchAll(
      /^(?:import|export) (?!type )(?:[^'=]*? from )?'(.+)'$/gm,
    )) {
      if (from!.startsWith('.')) files.add(join(dirname(file), from!))
      else packages.add(from!.split('/')[0]!)
    }
  }
  expect([...packages].toSorted()).toEqual(['@msgpack', '@noble'])
})

test('onPeople can call a command through `this`', () => {
  const room = testRoom({
    start: { seated: [] as string[] },
    onPeople(state, people, context) {
      for (const { id } of people) this.take(state, id, context)
    },
    commands: { take: (state, id: string) => state.seated.push(id) },
  })
  room.join('ada')
  expect(room.state.seated).toEqual(['ada'])
})

test('O23e: testRoom delivers a message to the others who have joined, or to one of them', () => {
  const room = testRoom({ start: {}, commands: {} })
  for (const id of ['ada', 'ben', 'cy']) room.join(id)
  room.send('ada', { wave: 1 })
  room.send('ada', 'offer', { to: 'ben' })
  room.send('ada', 'early', { to: 'dee' })
  room.join('dee')
  expect(['ada', 'ben', 'cy', 'dee'].map((id) => room.received(id))).toEqual([
    [],
    [
      [{ wave: 1 }, 'ada'],
      ['offer', 'ada'],
    ],
    [[{ wave: 1 }, 'ada']],
    [],
  ])
  expect(() => room.send('ada', 'card', { to: undefined as never })).toThrow('{ to: person.id }')
  expect(() => room.send('ada', 'x'.repeat(5_000))).toThrow('the limit is 4096')
})

test('O39: onRefused gets the refused command of a person who has left when they join again, and no other', () => {
  const refusals: unknown[] = []
  const room = testRoom({
    ...quiz,
    onRefused(refusal) {
      if (refusal.command === 'ask') expectTypeOf(refusal.argument).toEqualTypeOf<number>()
      refusals.push(refusal)
    },
  })
  room.join('ben')
  room.as('ada').ask(1)
  expect(() => room.as('ben').ask(2)).toThrow('Wait.')
  room.leave('ben')
  room.as('ben').ask(3)
  room.as('ben').note('accepted')
  expect(refusals).toEqual([])
  room.join('ben')
  room.join('ben')
  expect(refusals).toEqual([{ command: 'ask', argument: 3, error: expect.objectContaining({ code: 'busy' }) }])
  expect(() => room.as('ben').ask(4)).toThrow('Wait.')
})

test('without onRefused, the refused command of a person who has left throws', () => {
  const room = testRoom(quiz)
  room.join('ben')
  room.leave('ben')
  room.as('ada').ask(1)
  expect(() => room.as('ben').ask(2)).toThrow('Wait.')
})
