/** The item history that a list records (C20). */
import { describe, expect, test } from 'vitest'
import { LIMITS, PAST_LEVEL } from '../../shared/limits.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command, CommandId, Minutes } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { restore, snapshot } from '../../shared/list/snapshot.ts'
import { inverse } from '../../shared/list/undo.ts'

const NOON: Minutes = 29_000_000
const MILK = 'ada.1'

/** A list with one item, and a settable clock for the timestamps of commands. */
class HistoryFixture {
  list = new List()
  now: Minutes | null = NOON
  readonly #seqs = new Map<string, number>()

  constructor() {
    this.do('ada', { type: 'add', after: null, text: 'milk' })
  }

  do(person: string, command: Command, level = PAST_LEVEL): Command | null {
    const id = this.next(person)
    const undo = inverse(this.list, command, id)
    this.list.apply(level, this.now === null ? command : { ...command, at: this.now }, { id })
    return undo
  }

  edit(person: string, text: string): Command | null {
    return this.do(person, { type: 'edit', id: MILK, revision: 1, text })
  }

  next(person: string): CommandId {
    const seq = (this.#seqs.get(person) ?? 0) + 1
    this.#seqs.set(person, seq)
    return commandId(person, seq)
  }

  /** An item's history events as strings, such as `+5 ben edited milk`. */
  events(item = MILK): readonly string[] {
    return this.list.past!.of(item).map(({ at, by, did, was }) => {
      const time = at === null ? '?' : `+${at - NOON}`
      return [time, by.split('.')[0], did, ...(was === null ? [] : [was])].join(' ')
    })
  }

  reload(): void {
    this.list = restore(JSON.parse(JSON.stringify(snapshot(this.list))))!
  }
}

describe('item history', () => {
  test('C20: the history records who did what and when, and the text that an edit replaced', () => {
    const fixture = new HistoryFixture()
    fixture.now = NOON + 5
    fixture.edit('ben', 'oat milk')
    fixture.do('chi', { type: 'check', id: MILK, done: true })
    fixture.do('ada', { type: 'check', id: MILK, done: false })
    fixture.do('ben', { type: 'take', id: MILK, taken: true, from: null })
    fixture.do('ben', { type: 'take', id: MILK, taken: false, from: 'ben.2' })
    fixture.now = NOON + 9
    fixture.do('chi', { type: 'delete', id: MILK })
    fixture.do('ada', { type: 'restore', id: MILK })
    const all = [
      '+5 ben edited milk',
      '+5 chi finished',
      '+5 ada reopened',
      '+5 ben took',
      '+5 ben returned',
      '+9 chi deleted',
      '+9 ada restored',
    ]
    expect(fixture.events()).toEqual(all)
    fixture.reload()
    expect(fixture.events()).toEqual(all)
    expect([fixture.list.past!.addedAt(MILK), fixture.list.past!.isWhole(MILK)]).toEqual([NOON, true])
  })

  test('C20: the history omits moves, refused commands and commands that changed nothing', () => {
    const fixture = new HistoryFixture()
    fixture.edit('ben', 'milk')
    fixture.edit('ben', 'x'.repeat(LIMITS.itemText + 1))
    fixture.do('ben', { type: 'check', id: MILK, done: false })
    fixture.do('ben', { type: 'restore', id: MILK })
    fixture.do('ben', { type: 'move', id: MILK, after: null })
    fixture.do('ben', { type: 'check', id: 'ada.9', done: true })
    expect(fixture.events()).toEqual([])
  })

  test('C20: the history records an undo with its author and the text that it replaced', () => {
    const fixture = new HistoryFixture()
    const undo = fixture.edit('ben', 'oat milk')!
    fixture.now = NOON + 2
    fixture.do('ben', undo)
    expect(fixture.events()).toEqual(['+0 ben edited milk', '+2 ben edited oat milk'])
  })

  test("C20: the history coalesces one session's edits within a minute, but not those of different sessions", () => {
    const fixture = new HistoryFixture()
    fixture.edit('ben', 'milk, 1 bottle')
    fixture.now = NOON + 1
    fixture.do('ada', { type: 'check', id: MILK, done: true })
    fixture.edit('ben', 'milk, 2 bottles')
    expect(fixture.events()).toEqual(['+1 ada finished', '+1 ben edited milk'])
    fixture.edit('ada', 'oat milk')
    fixture.edit('ben', 'soy milk')
    fixture.now = NOON + 3
    fixture.edit('ben', 'rice milk')
    expect(fixture.events().slice(2)).toEqual([
      '+1 ada edited milk, 2 bottles',
      '+1 ben edited oat milk',
      '+3 ben edited soy milk',
    ])
  })

  test('C20: the history records commands without a timestamp, and nothing below level 4', () => {
    const fixture = new HistoryFixture()
    fixture.now = null
    fixture.edit('ben', 'oat milk')
    fixture.edit('ben', 'soy milk')
    expect(fixture.events()).toEqual(['? ben edited milk', '? ben edited oat milk'])

    const older = new List()
    older.apply(PAST_LEVEL - 1, { type: 'add', after: null, text: 'milk' }, { id: MILK })
    older.apply(PAST_LEVEL - 1, { type: 'check', id: MILK, done: true }, { id: 'ada.2' })
    expect([older.past!.of(MILK), older.past!.isWhole(MILK), snapshot(older).past]).toEqual([[], false, undefined])
  })
})

describe('history eviction', () => {
  test('C20: the oldest events are evicted, with separate budgets for texts and other events, and the item is marked incomplete', () => {
    const fixture = new HistoryFixture()
    fixture.now = NOON + 1
    fixture.edit('ben', 'oat milk')
    fixture.now = NOON + 2
    const young = fixture.next('ada')
    fixture.list.apply(PAST_LEVEL, { type: 'add', after: null, text: 'salt', at: NOON + 2 }, { id: young })
    for (let n = 0; n <= LIMITS.historyEvents; n++) fixture.do('chi', { type: 'check', id: MILK, done: n % 2 === 0 })
    expect(fixture.events()).toHaveLength(LIMITS.historyEvents + 1)
    expect(fixture.events().slice(0, 2)).toEqual(['+1 ben edited milk', '+2 chi reopened'])
    const { past } = fixture.list
    expect([past!.isWhole(MILK), past!.isWhole(young)]).toEqual([false, true])

    const long = (n: number): string => `${n} `.padEnd(LIMITS.itemText, 'x')
    const texts = Math.floor(LIMITS.pastText / LIMITS.itemText)
    for (let n = 0; n <= texts + 1; n++) fixture.edit(n % 2 === 0 ? 'ada' : 'ben', long(n))
    const edits = past!.of(MILK).filter(({ did }) => did === 'edited')
    expect(edits.length).toBeLessThanOrEqual(texts)
    expect(edits.at(-1)!.was).toBe(long(texts))
    fixture.reload()
    expect(fixture.list.past!.of(MILK)).toEqual(past!.of(MILK))
    expect([MILK, young].map((id) => fixture.list.past!.isWhole(id))).toEqual([false, true])
  })

  test("C20: an item's history is dropped when its tombstone is evicted", () => {
    const fixture = new HistoryFixture()
    fixture.edit('ben', 'oat milk')
    fixture.do('ben', { type: 'delete', id: MILK })
    for (let n = 0; n < LIMITS.tombstones; n++) {
      const id = fixture.next('chi')
      fixture.list.apply(PAST_LEVEL, { type: 'add', after: null, text: 'x' }, { id })
      fixture.do('ben', { type: 'delete', id })
    }
    expect([fixture.list.order.find(MILK), fixture.events(), fixture.list.past!.addedAt(MILK)]).toEqual([
      null,
      [],
      null,
    ])
  })
})

test('C20: restore rejects a snapshot whose history is malformed or does not match its items', () => {
  const fixture = new HistoryFixture()
  fixture.edit('ben', 'oat milk')
  const good = snapshot(fixture.list)
  const past = good.past!
  const [record] = past.deeds
  expect(past).toEqual({ added: [NOON], sessions: ['ben'], deeds: [[0, 0, 0, 1, NOON, 'milk']], incomplete: [] })
  const bad: readonly unknown[] = [
    null,
    { ...past, added: [] },
    { ...past, added: [-1] },
    { ...past, added: [1.5] },
    { ...past, sessions: [] },
    { ...past, sessions: [''] },
    { ...past, incomplete: [1] },
    { ...past, incomplete: null },
    { ...past, deeds: [7] },
    ...[
      [1],
      [0, 7],
      [0, 0, 1],
      [0, 0, 0, -1],
      [0, 0, 0, 1, 'noon'],
      [0, 0, 0, 1, 0, '\ud800'],
      [0, 0, 0, 1, 0, null],
      [0, 1],
    ].map((start) => ({ ...past, deeds: [[...start, ...record!.slice(start.length)]] })),
    { ...past, deeds: [[0, 0, 0, 1, 0, 'x'.repeat(LIMITS.itemText + 1)]] },
    { ...past, deeds: Array.from({ length: LIMITS.historyEvents + 1 }, () => [0, 1, 0, 1, 0]) },
  ]
  expect(bad.map((one) => restore({ ...good, past: one }))).toEqual(bad.map(() => null))
  expect(restore(good)).not.toBeNull()
})
