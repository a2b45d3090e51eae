/** Tests node positions and the detection of partitions. */
import { describe, expect, test } from 'vitest'
import { partsOf, placesOf } from '../../client/visualizer/layout.ts'
import { drawn, frameOf } from './fixture.ts'

const FIVE = ['ana', 'ben', 'chi', 'dov', 'eve'].map((id) => drawn(id))
const SIZES = [
  { width: 624, height: 560 },
  { width: 390, height: 400 },
  { width: 384, height: 284 },
  { width: 844, height: 250 },
]

describe('partsOf', () => {
  test('one cut link is not a partition while other nodes connect its ends', () => {
    expect(partsOf(frameOf({ nodes: FIVE, faults: [{ do: 'cut', some: ['ana'], others: ['ben'] }] }))).toHaveLength(1)
  })

  test('a partition gives two parts, the larger first, each in participant order', () => {
    const faults = [{ do: 'cut', some: ['ana', 'dov'], others: ['ben', 'chi', 'eve'] }] as const
    expect(partsOf(frameOf({ nodes: FIVE, faults }))).toEqual([
      ['ben', 'chi', 'eve'],
      ['ana', 'dov'],
    ])
  })
})

describe('placesOf', () => {
  test.each(SIZES)('nodes stay apart and inside a $width × $height diagram, with or without a partition', (space) => {
    const ids = FIVE.map(({ id }) => id)
    for (const parts of [[ids], [ids.slice(0, 3), ids.slice(3)], [ids.slice(0, 4), ids.slice(4)]]) {
      const places = [...placesOf(FIVE, parts, space).values()]
      expect(places).toHaveLength(5)
      for (const [nth, { x, y }] of places.entries()) {
        expect(x > 20 && x < space.width - 20 && y > 20 && y < space.height - 40).toBe(true)
        for (const other of places.slice(nth + 1)) expect(Math.hypot(x - other.x, y - other.y)).toBeGreaterThan(60)
      }
    }
  })
})
