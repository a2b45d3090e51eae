/** Checks that no edge, and so no message, crosses a node's label. */
import { expect, test } from 'vitest'
import { boxAt, crosses, sidesOf } from '../../client/visualizer/labels.ts'
import { placesOf, type Place, type Space } from '../../client/visualizer/layout.ts'
import { drawn } from './fixture.ts'

const NAMES = ['ana', 'ben', 'chi', 'dov', 'eve']
const [WIDE, PHONE, PANEL] = [
  { width: 624, height: 412 },
  { width: 390, height: 400 },
  { width: 384, height: 276 },
]

/**
 * The number of `count` nodes whose label is crossed or out of bounds. `others`: how many are on the far side of a
 * partition.
 */
function badLabels(space: Space, count: number, others: number): number {
  const ids = NAMES.slice(0, count)
  const parts = others === 0 ? [ids] : [ids.slice(others), ids.slice(0, others)]
  const places = placesOf(
    ids.map((id) => drawn(id)),
    parts,
    space,
  )
  const sides = sidesOf(places, others > 0, space)
  const all = [...places.values()]
  const isWrong = (id: string, place: Place): boolean => {
    const box = boxAt(place, sides.get(id)!, space)
    const isOut = box.left < 0 || box.top < 0 || box.right > space.width || box.bottom > space.height
    return isOut || all.some((from, nth) => all.slice(nth + 1).some((to) => crosses(box, from, to)))
  }
  return [...places].filter(([id, place]) => isWrong(id, place)).length
}

test.each([
  [WIDE, 3, 0],
  [WIDE, 4, 0],
  [WIDE, 5, 0],
  [WIDE, 5, 1],
  [WIDE, 5, 2],
  [PHONE, 3, 0],
  [PHONE, 4, 0],
  [PHONE, 5, 0],
  [PHONE, 5, 2],
  [PANEL, 3, 0],
  [PANEL, 4, 0],
  [PANEL, 5, 0],
])(
  'no label is crossed or clipped in a diagram of %j with %i nodes, %i of them partitioned off',
  (space, count, others) => {
    expect(badLabels(space, count, others)).toBe(0)
  },
)
