/** Merging two forked copies of a list that has headings, was sorted, or had its suggestions cleared. */
import { describe, expect, test } from 'vitest'
import { applicable } from '../../shared/list-client/shown-conflicts.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import { LIMITS } from '../../shared/limits.ts'
import { END } from '../../shared/list/commands.ts'
import type { Command, ItemId } from '../../shared/list/commands.ts'
import { allSlots, lastSectionOf } from '../../shared/list/sections.ts'
import { sortCommand } from '../../shared/list/sort.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Copy } from '../supervisor/replicas.ts'

/** One user's edits in one copy. Items are named by their texts, and a text that begins with `#` is a heading. */
class User {
  readonly copy: Copy
  readonly #session: string

  constructor(copy: Copy, name: string) {
    this.copy = copy
    this.#session = `t0_${name}`
  }

  id(text: string): ItemId {
    return allSlots(this.copy.replica.agreed.order).find(({ item }) => item.text === text)!.item.id
  }

  do(command: Command): void {
    expect(this.copy.submit(this.#session, this.copy.replica.lastSeq(this.#session) + 1, command)).toMatchObject({
      ok: true,
    })
  }

  add(line: string, after?: string): void {
    const heading = line.startsWith('#')
    this.do({
      type: 'add',
      after: after === undefined ? END : this.id(after),
      text: line.replace('#', ''),
      ...(heading && { heading }),
    })
  }

  move(text: string, after: string | null): void {
    this.do({ type: 'move', id: this.id(text), after: after === null ? null : this.id(after) })
  }

  convert(text: string, heading: boolean): void {
    this.do({ type: 'convert', id: this.id(text), heading })
  }

  delete(text: string): void {
    this.do({ type: 'delete', id: this.id(text) })
  }

  take(text: string): void {
    this.do({ type: 'take', id: this.id(text), taken: true, from: null })
  }

  sort(): void {
    this.do(sortCommand(this.copy.replica.agreed, (one, other) => one.text.localeCompare(other.text, 'en'))!)
  }

  get lines(): string {
    const { items } = this.copy.replica.agreed.view()
    return items.map(({ text, heading }) => (heading ? `#${text}` : text)).join(' ')
  }
}

/** Ada works in the old copy, Ben in the surviving one. */
function forked(lines = '#Dairy milk cheese #Fruit pears apples'): readonly [ada: User, ben: User] {
  const ada = new User(new Copy(), 'ada')
  for (const line of lines.split(' ')) ada.add(line)
  return [ada, new User(ada.copy.clone(), 'ben')]
}

function merge({ copy: old }: User, { copy: now }: User): void {
  expect(now.merge(old, 't0_tab')).toMatchObject({ ok: true })
  now.reload()
  expect(unionOf(old.replica, now.replica, 0).commands).toEqual([])
}

type Edit = (user: User) => void

describe.each(['old', 'new'])('G15: with the first edit in the %s copy and the second in the other', (first) => {
  test.each<[string, Edit, Edit, string]>([
    [
      'an added item stays in its section when its neighbour is moved away',
      (user) => user.add('eggs', 'cheese'),
      (user) => user.move('cheese', 'apples'),
      '#Dairy milk eggs #Fruit pears apples cheese',
    ],
    [
      'an added item moves with its section',
      (user) => user.add('figs', 'apples'),
      (user) => user.move('Fruit', null),
      '#Fruit pears apples figs #Dairy milk cheese',
    ],
    [
      'an item that is moved to another section stays there after a sort',
      (user) => user.move('pears', 'Dairy'),
      (user) => user.sort(),
      '#Dairy pears cheese milk #Fruit apples',
    ],
    [
      'a section move and a sort both survive',
      (user) => user.move('Fruit', null),
      (user) => user.sort(),
      '#Fruit apples pears #Dairy cheese milk',
    ],
    [
      'a converted heading keeps its items after a sort',
      (user) => user.convert('milk', true),
      (user) => user.sort(),
      '#Dairy #milk cheese #Fruit apples pears',
    ],
    [
      'an item added at the end stays out of a section that is added at the end',
      (user) => user.add('figs'),
      (user) => ['#Bakery', 'rolls'].forEach((line) => user.add(line)),
      '#Dairy milk cheese #Fruit pears apples figs #Bakery rolls',
    ],
    [
      'an item added under a deleted heading stays with its neighbours',
      (user) => user.add('figs', 'pears'),
      (user) => user.delete('Fruit'),
      '#Dairy milk cheese pears figs apples',
    ],
  ])('%s, without a conflict', (_, one, other, expected) => {
    const [ada, ben] = forked()
    one(first === 'old' ? ada : ben)
    other(first === 'old' ? ben : ada)
    merge(ada, ben)
    expect([ben.lines, ben.copy.replica.conflicts.open]).toEqual([expected, []])
  })

  test('a clear covers what the other copy deleted, but not what was added after it', () => {
    const [ada, ben] = forked('milk')
    const [clearing, other] = first === 'old' ? [ada, ben] : [ben, ada]
    other.add('pills')
    other.delete('pills')
    clearing.do({ type: 'clear' })
    clearing.add('eggs')
    merge(ada, ben)
    const suggested = allSlots(ben.copy.replica.agreed.order).filter(({ cleared }) => !cleared)
    expect(suggested.map(({ item }) => item.text)).toEqual(['eggs'])
  })

  test('a conversion and a take of one item conflict', () => {
    const [ada, ben] = forked('milk')
    ;(first === 'old' ? ada : ben).convert('milk', true)
    ;(first === 'old' ? ben : ada).take('milk')
    merge(ada, ben)
    const { agreed, conflicts } = ben.copy.replica
    expect(ben.lines).toBe(first === 'old' ? 'milk' : '#milk')
    expect(conflicts.open.map((one) => applicable(one, agreed))).toEqual([
      [{ type: 'convert', id: ben.id('milk'), heading: first === 'old' }],
    ])
  })
})

test('G15: a deleted item keeps the section that it was last in, although that heading was deleted too', () => {
  const [ada, ben] = forked()
  for (const text of ['pears', 'Fruit']) ada.delete(text)
  merge(ada, ben)
  expect(lastSectionOf(ben.copy.replica.agreed, ben.id('pears'))?.text).toBe('Fruit')
})

test('G9, G15: the losing move of an item leads to its section, although its neighbour has left it', () => {
  const [ada, ben] = forked()
  ada.move('milk', 'apples')
  ben.move('milk', 'cheese')
  ben.move('apples', 'Dairy')
  merge(ada, ben)
  for (const command of ben.copy.replica.conflicts.open.flatMap(({ use }) => use)) ben.do(command)
  expect(ben.lines).toBe('#Dairy apples cheese #Fruit pears milk')
})

test('G15: a union is refused if the order has changed since the comparison', () => {
  const [ada, ben] = forked()
  ada.add('eggs', 'cheese')
  const union = unionOf(ada.copy.replica, ben.copy.replica, 0)
  ben.move('cheese', 'apples')
  expect(ben.copy.merge(ada.copy, 't0_late', union)).toEqual({ ok: false, reason: 'changed' })
  merge(ada, ben)
  expect(ben.lines).toBe('#Dairy milk eggs #Fruit pears apples cheese')
})

test('G15b: the sort of a full list is merged in several parts', () => {
  const [ada, ben] = forked(Array.from({ length: LIMITS.items }, (_, at) => String(20_000 - at)).join(' '))
  ada.sort()
  expect(unionOf(ada.copy.replica, ben.copy.replica, 0).commands.length).toBeGreaterThan(1)
  merge(ada, ben)
  expect(ben.lines).toBe(ada.lines)
})

test('G15: a pending addition under a heading that the old copy converted is held back until that copy is merged', () => {
  const [ada, ben] = forked()
  ada.convert('milk', true)
  const bytes = packCommand({ type: 'add', after: END, text: 'cream', section: ada.id('milk') })
  const isEarly = (): boolean => ben.copy.replica.isEarly({ session: 't0_chi', seq: 1, bytes, since: 0 })
  expect(isEarly()).toBe(true)
  merge(ada, ben)
  expect(isEarly()).toBe(false)
})

test('G9: a heading that the other cluster added as an item under the same id is a conflict', () => {
  const [ada, ben] = forked('milk')
  ada.add('#Dairy')
  new User(ben.copy, 'ada').add('Dairy:')
  merge(ada, ben)
  expect(ben.copy.replica.conflicts.open.flatMap(({ use }) => use)).toContainEqual({
    type: 'convert',
    id: ada.id('Dairy'),
    heading: true,
  })
})
