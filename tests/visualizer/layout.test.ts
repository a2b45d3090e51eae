/** The positions of boats, and which of them reach each other. */
import { describe, expect, test } from 'vitest'
import { partsOf, placesOf } from '../../client/visualizer/layout.ts'
import { drawn, pictureOf } from './fixture.ts'

const FIVE = ['ana', 'ben', 'chi', 'dov', 'eve'].map((id) => drawn(id))
const ROOMS = [
  { width: 624, height: 560 },
  { width: 390, height: 400 },
  { width: 384, height: 284 },
  { width: 844, height: 250 },
]

describe('parts of a network', () => {
  test('one link that is cut leaves it whole, since others lead round it', () => {
    expect(partsOf(pictureOf({ nodes: FIVE, faults: [{ do: 'cut', some: ['ana'], others: ['ben'] }] }))).toHaveLength(1)
  })

  test('a partition parts it, the larger side first, each in the order of the crew', () => {
    const faults = [{ do: 'cut', some: ['ana', 'dov'], others: ['ben', 'chi', 'eve'] }] as const
    expect(partsOf(pictureOf({ nodes: FIVE, faults }))).toEqual([
      ['ben', 'chi', 'eve'],
      ['ana', 'dov'],
    ])
  })
})

describe('places', () => {
  test.each(ROOMS)('boats lie apart from each other and inside $width × $height, whole or cut', (room) => {
    const ids = FIVE.map(({ id }) => id)
    for (const parts of [[ids], [ids.slice(0, 3), ids.slice(3)], [ids.slice(0, 4), ids.slice(4)]]) {
      const places = [...placesOf(FIVE, parts, room).values()]
      expect(places).toHaveLength(5)
      for (const [nth, { x, y }] of places.entries()) {
        expect(x > 20 && x < room.width - 20 && y > 20 && y < room.height - 40).toBe(true)
        for (const other of places.slice(nth + 1)) expect(Math.hypot(x - other.x, y - other.y)).toBeGreaterThan(60)
      }
    }
  })
})
