import { describe, expect, test } from 'vitest'
import { afterStep, arrivedAfter, heldBack, inPlace, linesOf, moved, shiftOf } from '../../client/ui/rows/order.ts'
import type { Item } from '../../client/view.ts'

const AGREED = { is: 'agreed' } as const
/** 'a b c': items in this order, each with its letter as id and text. */
function list(ids: string): readonly Item[] {
  return ids.split(' ').map((id) => ({ id, text: id, revision: 1, done: false, status: AGREED }))
}
const idsOf = (items: readonly Item[]) => items.map((item) => item.id).join(' ')
const step = (id: string, to: 'up' | 'down' | 'top' | 'end', all = 'a b c d', visible = all) => {
  const after = afterStep(list(all), list(visible), id, to)
  return after === undefined ? 'stays' : idsOf(moved(list(all), id, after))
}

describe('UI 7 moving without dragging', () => {
  test('an item moves up, down, to the top and to the end, and stays put at the edges', () => {
    expect(step('c', 'up')).toBe('a c b d')
    expect(step('b', 'down')).toBe('a c b d')
    expect(step('c', 'top')).toBe('c a b d')
    expect(step('b', 'end')).toBe('a c d b')
    expect(step('a', 'up')).toBe('stays')
    expect(step('d', 'down')).toBe('stays')
    expect(step('d', 'end')).toBe('stays')
  })

  test('moving an item up or down skips hidden rows and passes the next visible one', () => {
    expect(step('d', 'up', 'a b c d', 'a d')).toBe('d a b c')
    expect(step('a', 'down', 'a b c d', 'a d')).toBe('b c d a')
  })
})

describe('UI 10.1 nothing moves under the pointer', () => {
  const tall = () => 40

  test('only rows added or removed above the anchor row shift it', () => {
    expect(shiftOf(list('a b c'), list('a b x c'), 'b', tall)).toEqual({ stays: true, px: 0 })
    expect(shiftOf(list('a b c'), list('x a b c'), 'b', tall)).toEqual({ stays: true, px: 40 })
    expect(shiftOf(list('a b c'), list('b c'), 'b', tall)).toEqual({ stays: true, px: -40 })
    expect(shiftOf(list('a b c'), list('a c'), 'b', tall)).toEqual({ stays: false, px: 0 })
  })

  test('while reordering is held back, rows keep their order but show updated texts', () => {
    const next = [{ ...list('x')[0]! }, ...list('c a').map((item) => ({ ...item, text: item.text.toUpperCase() }))]
    const shown = heldBack(list('a b c'), next)
    expect(idsOf(shown)).toBe('a b c')
    expect(shown.map((item) => item.text)).toEqual(['A', 'b', 'C'])
  })
})

describe('adding', () => {
  test('newly added items are found directly after their insertion point', () => {
    const before = list('a b')
    expect(arrivedAfter(before, list('a x y b'), 'a')).toEqual(['x', 'y'])
    expect(arrivedAfter(before, list('x a b'), null)).toEqual(['x'])
    expect(arrivedAfter(before, list('a b'), 'a')).toEqual([])
  })

  test('pasted lines become trimmed items, and empty lines are dropped', () => {
    expect(linesOf(' Milk\r\n\r\n Bread \n\u2028Eggs').map(({ text }) => text)).toEqual(['Milk', 'Bread', 'Eggs'])
  })
})

test('during an IME composition, rows are added and removed but existing rows keep their order', () => {
  expect(idsOf(inPlace(list('a b c d'), list('x d b y a z')))).toBe('x a z b y d')
  expect(idsOf(inPlace(list('a b'), list('x y a b')))).toBe('x y a b')
})
