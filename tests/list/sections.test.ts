import { describe, expect, test } from 'vitest'
import { LEVELS } from '../../shared/limits.ts'
import { END, type ItemId } from '../../shared/list/commands.ts'
import { overlay } from '../../shared/list/optimistic.ts'
import { lastSectionOf } from '../../shared/list/sections.ts'
import { restore, snapshot } from '../../shared/list/snapshot.ts'
import { inferResult } from '../../shared/list/was-applied.ts'
import { SectionsFixture } from './sections-fixture.ts'

const SHOP = 'bags #Dairy milk eggs #Fruit pears #Bakery rye'
const CHANGED = { ok: false, reason: 'changed' }

describe('C33: moving a heading', () => {
  test.each([
    ['Dairy', 'pears', 'bags #Fruit pears #Dairy milk eggs #Bakery rye'],
    ['Dairy', 'Fruit', 'bags #Fruit pears #Dairy milk eggs #Bakery rye'],
    ['Dairy', END, 'bags #Fruit pears #Bakery rye #Dairy milk eggs'],
    ['Bakery', 'milk', 'bags #Dairy milk eggs #Bakery rye #Fruit pears'],
    ['Bakery', null, 'bags #Bakery rye #Dairy milk eggs #Fruit pears'],
    ['Dairy', 'milk', SHOP],
    ['Dairy', null, SHOP],
  ])(
    'moving %s after %s takes its items along to a section boundary, and one undo reverts it',
    (heading, after, expected) => {
      const shop = new SectionsFixture(SHOP)
      shop.do('ben', {
        type: 'move',
        id: shop.id(heading),
        after: after === null || after === END ? after : shop.id(after),
      })
      expect(shop.outline).toBe(expected)
      shop.undo('ben')
      expect(shop.outline).toBe(SHOP)
    },
  )

  test('a deleted item moves with its section and is restored there', () => {
    const shop = new SectionsFixture(SHOP)
    shop.do('ben', { type: 'delete', id: shop.id('eggs') })
    shop.do('chi', { type: 'move', id: shop.id('Dairy'), after: END })
    shop.undo('ben')
    expect(shop.outline).toBe('bags #Fruit pears #Bakery rye #Dairy milk eggs')
  })

  test('the undo of a section move finds its place after the item above has moved away', () => {
    const shop = new SectionsFixture(SHOP)
    shop.do('ben', { type: 'move', id: shop.id('Fruit'), after: END })
    shop.do('chi', { type: 'move', id: shop.id('eggs'), after: shop.id('rye') })
    shop.undo('ben')
    expect(shop.outline).toBe('bags #Dairy milk #Fruit pears #Bakery rye eggs')
  })
})

test('C33: deleting a heading keeps its items, and the undo brings the section back', () => {
  const shop = new SectionsFixture(SHOP)
  shop.do('ben', { type: 'delete', id: shop.id('Fruit') })
  shop.do('chi', { type: 'move', id: shop.id('Bakery'), after: shop.id('eggs') })
  expect(shop.outline).toBe('bags #Dairy milk eggs pears #Bakery rye')
  shop.undo('ben')
  expect(shop.outline).toBe(SHOP)
})

describe('C34: placing an item in a section', () => {
  test('an item goes to the end of its section if its anchor is elsewhere or unknown', () => {
    const shop = new SectionsFixture(SHOP)
    const section = shop.id('Dairy')
    shop.do('ben', { type: 'add', after: shop.id('milk'), section, text: 'cream' })
    shop.do('ben', { type: 'add', after: END, section, text: 'butter' })
    shop.do('ben', { type: 'add', after: shop.id('rye'), section, text: 'brie' })
    shop.do('ben', { type: 'add', after: 'nobody.1', section: null, text: 'cash' })
    expect(shop.outline).toBe('bags cash #Dairy milk cream eggs butter brie #Fruit pears #Bakery rye')
  })

  test('the undo of a move returns an item to its section after its former neighbour has left', () => {
    const shop = new SectionsFixture(SHOP)
    shop.do('ben', { type: 'move', id: shop.id('eggs'), after: null })
    shop.do('chi', { type: 'move', id: shop.id('milk'), after: END })
    shop.undo('ben')
    expect(shop.outline).toBe('bags #Dairy eggs #Fruit pears #Bakery rye milk')
  })
})

describe('C33: converting', () => {
  test('a heading loses the tick and the take of its item, and the undo returns both', () => {
    const shop = new SectionsFixture(SHOP)
    const id = shop.id('milk')
    shop.do('chi', { type: 'take', id, taken: true, from: null })
    shop.do('chi', { type: 'check', id, done: true })
    const before = shop.list.order.find(id)!.item
    shop.do('ben', { type: 'convert', id, heading: true })
    expect(shop.list.order.find(id)!.item).toEqual({ id, text: 'milk', revision: 1, done: false, heading: true })
    expect(shop.do('dov', { type: 'check', id, done: true })).toEqual(CHANGED)
    expect(shop.do('dov', { type: 'take', id, taken: true, from: null })).toEqual(CHANGED)
    shop.undo('ben')
    expect(shop.list.order.find(id)!.item).toEqual(before)
  })

  test("the undo of a conversion does not remove another user's tick", () => {
    const shop = new SectionsFixture(SHOP)
    shop.do('ben', { type: 'convert', id: shop.id('Fruit'), heading: false })
    shop.do('chi', { type: 'check', id: shop.id('Fruit'), done: true })
    expect(shop.undo('ben')).toEqual(CHANGED)
  })
})

describe('C36: what suggestions are derived from', () => {
  test('a deleted item keeps its last section when headings are added above it, moved and deleted', () => {
    const shop = new SectionsFixture(SHOP)
    const sectionOf = (id: ItemId): string | undefined => lastSectionOf(restore(snapshot(shop.list))!, id)?.text
    for (const text of ['bags', 'eggs']) shop.do('ben', { type: 'delete', id: shop.id(text) })
    shop.do('ben', { type: 'add', after: shop.id('milk'), text: 'Frozen', heading: true })
    shop.do('ben', { type: 'add', after: null, text: 'Till', heading: true })
    shop.do('ben', { type: 'move', id: shop.id('Dairy'), after: END })
    shop.do('ben', { type: 'delete', id: shop.id('Dairy') })
    expect(['bags', 'eggs', 'pears'].map((text) => sectionOf(shop.id(text)))).toEqual([undefined, 'Dairy', 'Fruit'])
  })

  test('a cleared item is suggested again once a user unticks it, but not after the undo of a tick', () => {
    const shop = new SectionsFixture('milk eggs')
    const ids = [shop.id('milk'), shop.id('eggs')]
    for (const id of ids) shop.do('ben', { type: 'check', id, done: true })
    shop.do('chi', { type: 'clear' })
    shop.do('chi', { type: 'check', id: shop.id('milk'), done: false })
    shop.undo('ben')
    expect(ids.map((id) => shop.list.order.find(id)!.cleared)).toEqual([false, true])
  })

  test('clear marks present and deleted items but not later ones, and has no undo', () => {
    const shop = new SectionsFixture('milk eggs')
    shop.do('ben', { type: 'delete', id: shop.id('eggs') })
    shop.do('chi', { type: 'clear' })
    const later = shop.add('ben', 'jam')
    const list = restore(snapshot(shop.list))!
    expect([shop.id('milk'), shop.id('eggs'), later].map((id) => list.order.find(id)!.cleared)).toEqual([
      true,
      true,
      false,
    ])
    expect(shop.undo('chi')).toBe(null)
    expect(['chi.1', 'chi.2'].map((id) => inferResult(list, { type: 'clear' }, id).ok)).toEqual([true, false])
  })
})

test('a pending heading is shown while the list is still at level 4', () => {
  const { list } = new SectionsFixture('milk')
  const { items } = overlay(4, list, [
    { session: 'me', seq: 1, command: { type: 'convert', id: 'ada.1', heading: true } },
  ])
  expect(items).toMatchObject([{ text: 'milk', heading: true }])
})

test.each([
  { headings: [9] },
  { headings: [0] },
  { cleared: [-1] },
  { lastSections: [[1, 'ada.1']] },
  { sortedBy: 7 },
  { clearedBy: '' },
])('a snapshot with the invalid field %j is rejected', (fields) => {
  const { list } = new SectionsFixture('milk eggs')
  list.apply(LEVELS.max, { type: 'check', id: 'ada.1', done: true }, { id: 'ben.1' })
  expect(restore({ ...snapshot(list), ...fields })).toBe(null)
})

test('a snapshot stays readable after a heading is deleted with a section and then restored', () => {
  const shop = new SectionsFixture(SHOP)
  shop.do('ben', { type: 'delete', id: shop.id('Fruit'), section: shop.id('Dairy') })
  shop.do('ben', { type: 'restore', id: shop.id('Fruit') })
  expect(restore(snapshot(shop.list))?.view()).toEqual(shop.list.view())
})
