import { expect, test } from 'vitest'
import { bringingBack, deletedAt, historyOf } from '../../client/state/item-history.ts'
import type { ItemHistory, Person } from '../../client/view.ts'
import { PAST_LEVEL } from '../../shared/limits.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'

const MINUTE_MS = 60_000
const MILK = 'ada.1'

/** A list whose sessions are named after their people. Chi is unknown. */
class Kitchen {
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

  /** `ben edited 105: oat milk` */
  get told(): readonly string[] {
    return this.history.deeds.map(({ by, did, at, text }) => {
      const time = at === null ? '' : ` ${at / MINUTE_MS}`
      return `${by?.name ?? 'somebody'} ${did}${time}${text === null ? '' : `: ${text}`}`
    })
  }
}

const add = { type: 'add', after: null, text: 'milk' } as const

test('a history has who wrote each text, the newest first', () => {
  const kitchen = new Kitchen().do('ada', add).edit('ben', 'oat milk').do('chi', { type: 'check', id: MILK, done: true }).edit('ada', 'soy')
  expect(kitchen.told).toEqual(['ada edited 120: soy', 'somebody finished 115', 'ben edited 110: oat milk', 'ada added 105: milk'])
  expect(kitchen.history.isWhole).toBe(true)
})

test('a history tells what is known from before level 4, without times, and that there was more', () => {
  const kitchen = new Kitchen()
  kitchen.level = PAST_LEVEL - 1
  kitchen.do('ada', add).edit('ben', 'oat milk').do('ben', { type: 'check', id: MILK, done: true })
  expect(kitchen.told).toEqual(['ben finished', 'ben edited: oat milk', 'ada added'])
  kitchen.level = PAST_LEVEL
  kitchen.edit('ada', 'soy')
  expect(kitchen.told).toEqual(['ada edited 105: soy', 'ben finished', 'somebody earlier: oat milk', 'ada added'])
  expect(kitchen.history.isWhole).toBe(false)
})

test('what was done by a clock that is ahead was done now', () => {
  const kitchen = new Kitchen().do('ada', add)
  const before = Date.now()
  kitchen.list.apply(PAST_LEVEL, { type: 'check', id: MILK, done: true, at: Number.MAX_SAFE_INTEGER }, { id: 'ben.9' })
  const at = kitchen.history.deeds[0]!.at!
  expect(before <= at && at <= Date.now()).toBe(true)
})

test('an earlier text comes back with one step, also to a deleted item', () => {
  const kitchen = new Kitchen().do('ada', add).edit('ben', 'oat milk')
  const use = (text: string) => {
    for (const command of bringingBack(kitchen.list.order.find(MILK)!, text)) kitchen.do('chi', command)
  }
  use('milk')
  expect(kitchen.list.view().items.map(({ text }) => text)).toEqual(['milk'])
  kitchen.do('ada', { type: 'delete', id: MILK })
  expect(deletedAt(kitchen.list.past, MILK)).toBe(120 * MINUTE_MS)
  use('oat milk')
  expect(kitchen.list.view().items.map(({ text }) => text)).toEqual(['oat milk'])
})
