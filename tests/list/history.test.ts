/** What a list remembers of the past of its items. */
import { describe, expect, test } from 'vitest'
import { LIMITS, PAST_LEVEL } from '../../shared/limits.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command, CommandId, Minutes } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { restore, snapshot } from '../../shared/list/snapshot.ts'
import { inverse } from '../../shared/list/undo.ts'

const NOON: Minutes = 29_000_000
const MILK = 'ada.1'

/** People with clocks and one list. */
class Kitchen {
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

  /** The deeds of an item, such as `+5 ben edited milk`. */
  told(item = MILK): readonly string[] {
    return this.list.past!.of(item).map(({ at, by, did, was }) => {
      const time = at === null ? '?' : `+${at - NOON}`
      return [time, by.split('.')[0], did, ...(was === null ? [] : [was])].join(' ')
    })
  }

  reload(): void {
    this.list = restore(JSON.parse(JSON.stringify(snapshot(this.list))))!
  }
}

describe('the past of an item', () => {
  test('C20: tells who did what, when, and which text an edit replaced', () => {
    const kitchen = new Kitchen()
    kitchen.now = NOON + 5
    kitchen.edit('ben', 'oat milk')
    kitchen.do('chi', { type: 'check', id: MILK, done: true })
    kitchen.do('ada', { type: 'check', id: MILK, done: false })
    kitchen.do('ben', { type: 'take', id: MILK, taken: true, from: null })
    kitchen.do('ben', { type: 'take', id: MILK, taken: false, from: 'ben.2' })
    kitchen.now = NOON + 9
    kitchen.do('chi', { type: 'delete', id: MILK })
    kitchen.do('ada', { type: 'restore', id: MILK })
    const all = [
      '+5 ben edited milk',
      '+5 chi finished',
      '+5 ada reopened',
      '+5 ben took',
      '+5 ben returned',
      '+9 chi deleted',
      '+9 ada restored',
    ]
    expect(kitchen.told()).toEqual(all)
    kitchen.reload()
    expect(kitchen.told()).toEqual(all)
    expect([kitchen.list.past!.addedAt(MILK), kitchen.list.past!.isWhole(MILK)]).toEqual([NOON, true])
  })

  test('C20: has nothing of what changed nothing, was refused, or only moved', () => {
    const kitchen = new Kitchen()
    kitchen.edit('ben', 'milk')
    kitchen.edit('ben', 'x'.repeat(LIMITS.itemText + 1))
    kitchen.do('ben', { type: 'check', id: MILK, done: false })
    kitchen.do('ben', { type: 'restore', id: MILK })
    kitchen.do('ben', { type: 'move', id: MILK, after: null })
    kitchen.do('ben', { type: 'check', id: 'ada.9', done: true })
    expect(kitchen.told()).toEqual([])
  })

  test('C20: names whoever undid something, and keeps the text that is gone with it', () => {
    const kitchen = new Kitchen()
    const undo = kitchen.edit('ben', 'oat milk')!
    kitchen.now = NOON + 2
    kitchen.do('ben', undo)
    expect(kitchen.told()).toEqual(['+0 ben edited milk', '+2 ben edited oat milk'])
  })

  test('C20: takes the edits of one page within a minute as one, and those of others by themselves', () => {
    const kitchen = new Kitchen()
    kitchen.edit('ben', 'milk, 1 bottle')
    kitchen.now = NOON + 1
    kitchen.do('ada', { type: 'check', id: MILK, done: true })
    kitchen.edit('ben', 'milk, 2 bottles')
    expect(kitchen.told()).toEqual(['+1 ada finished', '+1 ben edited milk'])
    kitchen.edit('ada', 'oat milk')
    kitchen.edit('ben', 'soy milk')
    kitchen.now = NOON + 3
    kitchen.edit('ben', 'rice milk')
    expect(kitchen.told().slice(2)).toEqual(['+1 ada edited milk, 2 bottles', '+1 ben edited oat milk', '+3 ben edited soy milk'])
  })

  test('C20: is known without times if nobody told them, and not at all from before level 4', () => {
    const kitchen = new Kitchen()
    kitchen.now = null
    kitchen.edit('ben', 'oat milk')
    kitchen.edit('ben', 'soy milk')
    expect(kitchen.told()).toEqual(['? ben edited milk', '? ben edited oat milk'])

    const older = new List()
    older.apply(PAST_LEVEL - 1, { type: 'add', after: null, text: 'milk' }, { id: MILK })
    older.apply(PAST_LEVEL - 1, { type: 'check', id: MILK, done: true }, { id: 'ada.2' })
    expect([older.past!.of(MILK), older.past!.isWhole(MILK), snapshot(older).past]).toEqual([[], false, undefined])
  })
})

describe('what is forgotten', () => {
  test('C20: is the oldest, ticks and texts by themselves, and an item then says that something is missing', () => {
    const kitchen = new Kitchen()
    kitchen.now = NOON + 1
    kitchen.edit('ben', 'oat milk')
    kitchen.now = NOON + 2
    const young = kitchen.next('ada')
    kitchen.list.apply(PAST_LEVEL, { type: 'add', after: null, text: 'salt', at: NOON + 2 }, { id: young })
    for (let n = 0; n <= LIMITS.pastDeeds; n++) kitchen.do('chi', { type: 'check', id: MILK, done: n % 2 === 0 })
    expect(kitchen.told()).toHaveLength(LIMITS.pastDeeds + 1)
    expect(kitchen.told().slice(0, 2)).toEqual(['+1 ben edited milk', '+2 chi reopened'])
    const { past } = kitchen.list
    expect([past!.isWhole(MILK), past!.isWhole(young)]).toEqual([false, true])

    const long = (n: number): string => `${n} `.padEnd(LIMITS.itemText, 'x')
    const texts = Math.floor(LIMITS.pastText / LIMITS.itemText)
    for (let n = 0; n <= texts + 1; n++) kitchen.edit(n % 2 === 0 ? 'ada' : 'ben', long(n))
    const edits = past!.of(MILK).filter(({ did }) => did === 'edited')
    expect(edits.length).toBeLessThanOrEqual(texts)
    expect(edits.at(-1)!.was).toBe(long(texts))
    kitchen.reload()
    expect(kitchen.list.past!.of(MILK)).toEqual(past!.of(MILK))
    expect([MILK, young].map((id) => kitchen.list.past!.isWhole(id))).toEqual([false, true])
  })

  test('C20: goes with an item that the list no longer remembers', () => {
    const kitchen = new Kitchen()
    kitchen.edit('ben', 'oat milk')
    kitchen.do('ben', { type: 'delete', id: MILK })
    for (let n = 0; n < LIMITS.tombstones; n++) {
      const id = kitchen.next('chi')
      kitchen.list.apply(PAST_LEVEL, { type: 'add', after: null, text: 'x' }, { id })
      kitchen.do('ben', { type: 'delete', id })
    }
    expect([kitchen.list.order.find(MILK), kitchen.told(), kitchen.list.past!.addedAt(MILK)]).toEqual([null, [], null])
  })
})

test('C20: only a past of the same items is read from a snapshot', () => {
  const kitchen = new Kitchen()
  kitchen.edit('ben', 'oat milk')
  const good = snapshot(kitchen.list)
  const past = good.past!
  const [deed] = past.deeds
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
    ...[[1], [0, 7], [0, 0, 1], [0, 0, 0, -1], [0, 0, 0, 1, 'noon'], [0, 0, 0, 1, 0, '\ud800'], [0, 0, 0, 1, 0, null], [0, 1]].map(
      (start) => ({ ...past, deeds: [[...start, ...deed!.slice(start.length)]] }),
    ),
    { ...past, deeds: [[0, 0, 0, 1, 0, 'x'.repeat(LIMITS.itemText + 1)]] },
    { ...past, deeds: Array.from({ length: LIMITS.pastDeeds + 1 }, () => [0, 1, 0, 1, 0]) },
  ]
  expect(bad.map((one) => restore({ ...good, past: one }))).toEqual(bad.map(() => null))
  expect(restore(good)).not.toBeNull()
})
