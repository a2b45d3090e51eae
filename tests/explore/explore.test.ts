/**
 * Checks the model checker's state reductions: in models small enough for a full search, they must not change the
 * results.
 */
import { expect, test } from 'vitest'
import { Keys, hash } from './keys.ts'
import { Moves } from './moves.ts'
import type { State, Model } from './state.ts'
import { initialState } from './initial-state.ts'

const NO_EVENTS = { events: {}, statesMax: Infinity, statesMin: 0 }
const TWO: Model = {
  name: 'two',
  ids: ['n1', 'n2'],
  voters: ['n1', 'n2'],
  bounds: { timeouts: 2, crashes: 1 },
  termMax: 2,
  ...NO_EVENTS,
}
const THREE: Model = {
  name: 'three',
  ids: ['n1', 'n2', 'n3'],
  voters: ['n1', 'n2', 'n3'],
  bounds: { timeouts: 2 },
  termMax: 1,
  ...NO_EVENTS,
}

test('dropping dead messages visits fewer states but reaches the same node states', () => {
  // Ignores messages that are held for a save.
  const nodes = ({ places, past }: State): string =>
    `${places.map(({ keys }) => keys[0]!.replace(/h.*@/, '@')).join('|')}|${past.led}`
  const [reduced, full] = [true, false].map((forgetsSpent) => {
    const moves = new Moves(TWO, 'all', { forgetsSpent })
    const all = visit(TWO, moves)
    return { count: all.length, nodes: new Set(all.map(nodes)) }
  })
  expect(reduced!.count).toBeLessThan(full!.count)
  expect(reduced!.nodes).toEqual(full!.nodes)
})

test('symmetry reduction visits states that differ only in node names once, and loses none', () => {
  const alike: Model = { ...THREE, alike: THREE.ids }
  const keys = new Keys(alike)
  const renamed = ({ places, flight, ...rest }: State): string => {
    return keys.of({
      ...rest,
      places: places.map((place) => ({ ...place, keys: [] })),
      flight: flight.map(({ message }) => keys.flying(message)),
    })
  }
  const apart = visit(THREE, new Moves(THREE, 'all'))
  const together = visit(alike, new Moves(alike, 'all'))
  expect(together.length).toBeLessThan(apart.length / 3)
  expect(new Set(apart.map(renamed))).toEqual(new Set(together.map(renamed)))
})

test('the state hash has no collisions among 10,000 similar keys', () => {
  const texts = Array.from({ length: 10_000 }, (_, k) => `n1|n2|${k}|`)
  expect(new Set(texts.map(hash)).size).toBe(texts.length)
})

/** All reachable states, each once. */
function visit(model: Model, moves: Moves): readonly State[] {
  const first = initialState(model, moves)
  const all = [first]
  const known = new Set([moves.keys.of(first)])
  for (const state of all) {
    for (const move of moves.from(state)) {
      const after = moves.after(state, move)
      const key = after === null ? '' : moves.keys.of(after)
      if (after === null || known.has(key)) continue
      known.add(key)
      all.push(after)
    }
  }
  return all
}
