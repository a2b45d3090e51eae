/** Names stand where no line between boats, and so no message, crosses them. */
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

/** How many of this many boats have a name that is crossed or outside. `others`: so many are behind a cut. */
function wrongIn(room: Space, count: number, others: number): number {
  const ids = NAMES.slice(0, count)
  const parts = others === 0 ? [ids] : [ids.slice(others), ids.slice(0, others)]
  const places = placesOf(
    ids.map((id) => drawn(id)),
    parts,
    room,
  )
  const sides = sidesOf(places, others > 0, room)
  const all = [...places.values()]
  const isWrong = (id: string, place: Place): boolean => {
    const box = boxAt(place, sides.get(id)!, room)
    const isOut = box.left < 0 || box.top < 0 || box.right > room.width || box.bottom > room.height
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
])('in $width × $height, with %i boats of which %i are cut off', (room, count, others) => {
  expect(wrongIn(room, count, others)).toBe(0)
})
