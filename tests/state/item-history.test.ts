import { expect, test } from 'vitest'
import { restoreTextCommands, deletedAt, historyOf } from '../../client/state/item-history.ts'
import type { ItemHistory, Person } from '../../client/view.ts'
import { PAST_LEVEL } from '../../shared/limits.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'

const MINUTE_MS = 60_000
const MILK = 'ada.1'

/** A list whose sessions are named after their users. Chi's person is unknown. */
class HistoryFixture {
  readonly list = new List()
  level = PAST_LEVEL
  #now = 100
  #seq = 0

  do(person: string, command: Command): this {
    const id = commandId(person, ++this.#seq)
    this.list.apply(this.level, this.level < PAST_LEVEL ? command : { ...command, at: (this.#now += 5) }, { id })
    return this
  }

  edit(person: string, text: string): this {
    return this.do(person, { type: 'edit', id: MILK, revision: 1, text })
  }

  get history(): ItemHistory {
    const personOf = (command: string) => {
      const [name] = command.split('.')
      return name === 'chi' ? null : ({ id: name, name } as Person)
    }
    return historyOf(this.list.order.find(MILK)!, this.list.past!, personOf)
  }

  /** The history as lines such as `ben edited 105: oat milk`. */
  get events(): readonly string[] {
    return this.history.events.map(({ by, did, at, text }) => {
      const time = at === null ? '' : ` ${at / MINUTE_MS}`
      return `${by?.name ?? 'somebody'} ${did}${time}${text === null ? '' : `: ${text}`}`
    })
  }
}

const add = { type: 'add', after: null, text: 'milk' } as const

test("an item's history lists each text with its author, newest first", () => {
  const fixture = new HistoryFixture()
    .do('ada', add)
    .edit('ben', 'oat milk')
    .do('chi', { type: 'check', id: MILK, done: true })
    .edit('ada', 'soy')
  expect(fixture.events).toEqual([
    'ada edited 120: soy',
    'somebody finished 115',
    'ben edited 110: oat milk',
    'ada added 105: milk',
  ])
  expect(fixture.history.isWhole).toBe(true)
})

test("an item's history shows changes from below level 4 without times, and is marked incomplete", () => {
  const fixture = new HistoryFixture()
  fixture.level = PAST_LEVEL - 1
  fixture.do('ada', add).edit('ben', 'oat milk').do('ben', { type: 'check', id: MILK, done: true })
  expect(fixture.events).toEqual(['ben finished', 'ben edited: oat milk', 'ada added'])
  fixture.level = PAST_LEVEL
  fixture.edit('ada', 'soy')
  expect(fixture.events).toEqual(['ada edited 105: soy', 'ben finished', 'somebody earlier: oat milk', 'ada added'])
  expect(fixture.history.isWhole).toBe(false)
})

test('a history timestamp in the future is capped at the current time', () => {
  const fixture = new HistoryFixture().do('ada', add)
  const before = Date.now()
  fixture.list.apply(PAST_LEVEL, { type: 'check', id: MILK, done: true, at: Number.MAX_SAFE_INTEGER }, { id: 'ben.9' })
  const at = fixture.history.events[0]!.at!
  expect(before <= at && at <= Date.now()).toBe(true)
})

test('an earlier text can be restored, also to a deleted item', () => {
  const fixture = new HistoryFixture().do('ada', add).edit('ben', 'oat milk')
  const use = (text: string) => {
    for (const command of restoreTextCommands(fixture.list.order.find(MILK)!, text)) fixture.do('chi', command)
  }
  use('milk')
  expect(fixture.list.view().items.map(({ text }) => text)).toEqual(['milk'])
  fixture.do('ada', { type: 'delete', id: MILK })
  expect(deletedAt(fixture.list.past, MILK)).toBe(120 * MINUTE_MS)
  use('oat milk')
  expect(fixture.list.view().items.map(({ text }) => text)).toEqual(['oat milk'])
})
