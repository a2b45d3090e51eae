import fc from '../support/fast-check.ts'
import { expect, test } from 'vitest'
import { LEVELS, LIMITS } from '../../shared/limits.ts'
import { END, type Command } from '../../shared/list/commands.ts'
import { List, type Item } from '../../shared/list/list.ts'
import { parseCommand } from '../../shared/list/parse.ts'
import { headingOf } from '../../shared/list/sections.ts'
import { restore, snapshot } from '../../shared/list/snapshot.ts'
import { sortCommand } from '../../shared/list/sort.ts'
import { inverse } from '../../shared/list/undo.ts'
import { packCommand, unpackCommand } from '../../shared/wire/commands.ts'
import { anyLevel6Command } from './arbitrary.ts'
import { SectionsFixture } from './sections-fixture.ts'

const byText = (one: Item, other: Item): number => Number(one.text > other.text) - Number(one.text < other.text)
const sortOf = (list: List): Command => sortCommand(list, byText)!

test('C35: a sort orders each section, and is undone and redone in one step', () => {
  const shop = new SectionsFixture('z y #B c a b #A e d')
  shop.do('ben', sortOf(shop.list))
  expect(shop.outline).toBe('y z #B a b c #A d e')
  expect(sortCommand(shop.list, byText)).toBe(null)
  expect(shop.undoAndRedo('ben')).toEqual({ undone: 'z y B c a b A e d', redone: 'y z B a b c A d e' })
})

test('C35: a sort keeps adds, edits, ticks, moves and deletes that were agreed before it', () => {
  const shop = new SectionsFixture('#A e d c b a #B h g f')
  const sort = sortOf(shop.list)
  shop.add('chi', 'new')
  shop.do('chi', { type: 'move', id: shop.id('c'), after: shop.id('A') })
  shop.do('chi', { type: 'move', id: shop.id('b'), after: shop.id('B') })
  shop.do('chi', { type: 'check', id: shop.id('e'), done: true })
  shop.do('chi', { type: 'edit', id: shop.id('d'), revision: 1, text: 'dd' })
  shop.do('chi', { type: 'delete', id: shop.id('g') })
  shop.do('ben', sort)
  expect(shop.outline).toBe('#A c a dd e✓ #B b f h new')
})

test('C35: the undo of a sort keeps later changes', () => {
  const shop = new SectionsFixture('d c b a #B')
  shop.do('ben', sortOf(shop.list))
  shop.do('chi', { type: 'move', id: shop.id('b'), after: END })
  shop.add('chi', 'new', null)
  shop.do('chi', { type: 'check', id: shop.id('a'), done: true })
  shop.undo('ben')
  expect(shop.outline).toBe('new d c a✓ #B b')
})

test("the undo of a sort is refused after another user's sort, and the undo of a sort that changed nothing is too", () => {
  const shop = new SectionsFixture('b c a')
  const [sort, before] = [sortOf(shop.list), shop.list.clone()]
  shop.do('ben', sort)
  shop.do('dov', sort)
  expect(shop.do('dov', inverse(before, sort, 'dov.1')!).ok).toBe(false)
  const backwards = sortCommand(shop.list, (one, other) => byText(other, one))!
  shop.do('chi', backwards)
  expect(shop.undo('ben')).toEqual({ ok: false, reason: 'changed' })
  expect(shop.outline).toBe('c b a')
})

test.each([
  ['before', '#A a b c d #B'],
  ['after', '#A b d #B a c'],
])('restoring a heading that was deleted %s the user sorted puts no foreign item under it', (when, expected) => {
  const shop = new SectionsFixture('#A d b #B c a')
  const early = sortOf(shop.list)
  shop.do('chi', { type: 'delete', id: shop.id('B') })
  shop.do('ben', when === 'before' ? sortOf(shop.list) : early)
  shop.undo('chi')
  expect(shop.outline).toBe(expected)
})

test('C35: the sort of a full list from 6,000 sessions fits into one entry, and so does its undo', () => {
  const list = new List()
  const session = (n: number): string => `${n}`.padStart(40, 's')
  for (let n = 0; n < LIMITS.items + LIMITS.tombstones; n++) {
    const [id, isDeleted] = [`${session(n)}.1`, n < LIMITS.tombstones]
    list.apply(
      LEVELS.max,
      { type: 'add', after: END, text: `${(n * 7919) % 6007}`, ...(isDeleted && { heading: true }) },
      { id },
    )
    if (isDeleted) list.apply(LEVELS.max, { type: 'delete', id }, { id: `${session(n)}.2` })
  }
  const transmitted = (command: Command): Command => {
    const unpacked = unpackCommand(packCommand({ ...command, at: 30_000_000 }))
    const parsed = parseCommand(unpacked.ok && unpacked.value, LEVELS.max)
    if (!parsed.ok) throw new Error('the command does not fit')
    return parsed.value
  }
  const [{ items }, sort, id] = [list.view(), sortOf(list), `${session(0)}.3`]
  const undo = inverse(list, sort, id)!
  list.apply(LEVELS.max, transmitted(sort), { id })
  expect(list.view().items).toEqual(items.toSorted(byText))
  list.apply(LEVELS.max, transmitted(undo), { id: `${session(0)}.4` })
  expect(list.view().items).toEqual(items)
})

test('C35: a sort and its undo change no item and no section, whatever is agreed in between', async () => {
  const commands = fc.array(anyLevel6Command, { maxLength: 15, size: 'max' })
  const contents = (list: List): unknown =>
    new Map(
      list
        .view()
        .items.map((item) => [item, headingOf(list.order.find(item.id))?.item.id] as const)
        .map((one) => [one[0].id, one]),
    )
  await fc.assert(
    fc.property(commands, commands, (first, second) => {
      const shop = new SectionsFixture('m l #A k j i h #B g f e #C d c')
      const sort = sortOf(shop.list)
      const undo = inverse(shop.list, sort, 'dov.1')!
      for (const [others, own] of [
        [first, sort],
        [second, undo],
      ] as const) {
        for (const command of others) shop.do('ben', command)
        const [before, restored] = [contents(shop.list), restore(snapshot(shop.list))!]
        restored.apply(LEVELS.max, own, { id: own === sort ? 'dov.1' : 'dov.2' })
        shop.do('dov', own)
        expect(contents(shop.list)).toEqual(before)
        expect(snapshot(restored)).toEqual(snapshot(shop.list))
      }
    }),
    { numRuns: 150, seed: 3 },
  )
})
