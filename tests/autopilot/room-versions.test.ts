/** Which members vote in a room whose pages have different versions of the app (O4a). */
import { expect, test } from 'vitest'
import { SETTINGS } from '../support/cluster.ts'
import { ask, type Situation } from './fixture.ts'

/** The decisions in a room and in a list. */
const askBoth = (of: Situation): readonly string[] => [ask({ ...of, isRoom: true }), ask(of)]

test("O4a: in a room, a newer tab takes its browser's vote from an older one", () => {
  const of = { shares: true, newer: ['B2'] }
  expect(askBoth({ ...of, voters: ['A', 'B1'], learners: ['B2'] })).toEqual(['A B1 B2', 'nothing'])
  expect(askBoth({ ...of, voters: ['A', 'B1', 'B2'] })).toEqual(['A B2 / B1', 'A B1 / B2'])
  expect(askBoth({ ...of, voters: ['A', 'B2'], learners: ['B1'] })).toEqual(['nothing', 'nothing'])
})

test('O4a: a newer voter that is silent is demoted beside an older tab of its browser', () => {
  const of = { shares: true, isRoom: true, newer: ['B2'], known: { B2: { ago: 20_000 } } }
  expect(ask({ ...of, voters: ['A', 'B1', 'B2'] })).toBe('A B1 / B2')
})

test('O4a: in a room with five older voters, a newer learner replaces one of them', () => {
  const [voters, newer] = [['A', 'B', 'C', 'D', 'E'], ['N']]
  expect(askBoth({ voters, learners: ['L', 'N'], newer })).toEqual(['A B C D E N / L', 'nothing'])
  expect(askBoth({ voters: [...voters, 'N'], newer })).toEqual(['A B C D N / E', 'nothing'])
  expect(askBoth({ voters: ['A', 'B', 'C', 'D', 'N'], learners: ['E'], newer })).toEqual(['nothing', 'nothing'])
})

test('O4a: in a room, a newer learner with a long round trip votes unless a voter has its version', () => {
  const measured = { roundTrip: 2 * SETTINGS.electionMin, variation: 0, loss: 0 }
  const of = { voters: ['A', 'B', 'C'], learners: ['N'], known: { N: { measured } } }
  expect(askBoth({ ...of, newer: ['N'] })).toEqual(['A B C N', 'nothing'])
  expect(askBoth({ ...of, newer: ['N', 'B'] })).toEqual(['nothing', 'nothing'])
})
