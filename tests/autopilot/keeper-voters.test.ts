/** A17: who votes beside a keeper that leads. A leads in all situations. */
import { describe, expect, test } from 'vitest'
import { ask, askForTransfer } from './fixture.ts'
import type { Situation } from './fixture.ts'

const kept = { keepers: ['A'] }
const silent = { ago: 60_000 }

describe('A17: beside a keeper', () => {
  test.each<[string, Situation, string]>([
    ['one phone in use has no vote', { ...kept, voters: ['A'], learners: ['B'], used: ['B'] }, 'nothing'],
    ['two in use get one each: the first', { ...kept, voters: ['A'], learners: ['B', 'C'], used: ['B', 'C'] }, 'A B / C'],
    ['and the second', { ...kept, voters: ['A', 'B'], learners: ['C'], used: ['B', 'C'] }, 'A B C'],
    [
      'two tabs of one machine are no pair',
      { ...kept, shares: true, voters: ['A'], learners: ['B1', 'B2'], used: ['B1', 'B2'] },
      'nothing',
    ],
    ['a third in use waits for a partner', { ...kept, voters: ['A', 'B', 'C'], learners: ['D'], used: ['B', 'C', 'D'] }, 'nothing'],
    [
      'two pairs at most',
      { ...kept, voters: ['A', 'B', 'C', 'D', 'E'], learners: ['F', 'G'], used: ['B', 'C', 'D', 'E', 'F', 'G'] },
      'nothing',
    ],
    ['who is only visible keeps the vote', { ...kept, voters: ['A', 'B', 'C'], seen: ['B', 'C'], used: ['B'] }, 'nothing'],
    ['who is only visible gets none', { ...kept, voters: ['A'], learners: ['B', 'C'], seen: ['B', 'C'], used: ['B'] }, 'nothing'],
    ['a hidden one loses it', { ...kept, voters: ['A', 'B', 'C'], used: ['C'] }, 'A C / B'],
    ['and then its partner', { ...kept, voters: ['A', 'C'], learners: ['B'], used: ['C'] }, 'A / B C'],
    ['a lost one loses it', { ...kept, voters: ['A', 'B', 'C'], used: ['B', 'C'], known: { B: { ago: 2_000 } } }, 'A C / B'],
    [
      'one whose link was lost a moment ago does',
      { ...kept, voters: ['A', 'B', 'C'], used: ['C'], tabs: [['A'], ['C']], known: { B: { ago: 60 } } },
      'A C / B',
    ],
    [
      'not before the other one has answered later',
      { ...kept, voters: ['A', 'B', 'C'], used: ['C'], tabs: [['A'], ['C']], known: { C: { ago: 60 } } },
      'nothing',
    ],
    ['a third one in use takes its place', { ...kept, voters: ['A', 'C'], learners: ['B', 'D'], used: ['C', 'D'] }, 'A C D / B'],
    ['nobody votes once the list comes to rest', { ...kept, voters: ['A', 'B', 'C'], seen: ['B', 'C'], used: [] }, 'A C / B'],
    ['both are lost at once: it waits for one', { ...kept, voters: ['A', 'B', 'C'], known: { B: silent, C: silent } }, 'nothing'],
    ['another keeper and a phone are a pair', { keepers: ['A', 'K'], voters: ['A'], learners: ['K', 'B'], used: ['K', 'B'] }, 'A K / B'],
  ])('%s', (_, situation, expected) => {
    expect(ask(situation)).toBe(expected)
  })

  test('a keeper gets a vote before others, and leads as soon as it has everything', () => {
    expect(ask({ keepers: ['K'], voters: ['A'], learners: ['B', 'K'], used: ['B', 'K'] })).toBe('A K / B')
    expect(ask({ keepers: ['K'], voters: ['A', 'B', 'C', 'D', 'E'], learners: ['K'], seen: ['K'] })).toBe('A B C D E K')
    expect(askForTransfer({ keepers: ['K'], voters: ['A', 'B', 'K'], used: ['A', 'B'] })).toBe('transfer to K')
    expect(ask({ keepers: ['K'], voters: ['A', 'K'], used: ['A'] })).toBe('K / A')
    expect(askForTransfer({ keepers: ['K'], voters: ['A', 'K'], known: { K: { matchIndex: 0 } } })).toBe('nothing')
  })

  test('a keeper that ends gives its vote only to a tab that has answered since', () => {
    expect(ask({ voters: ['A'], learners: ['B'], leaves: 50, known: { B: { ago: 10 } } })).toBe('A B')
    expect(ask({ voters: ['A'], learners: ['B'], leaves: 50, known: { B: { ago: 60 } } })).toBe('nothing')
  })

  test('a keeper does not hand over to the device in use', () => {
    expect(askForTransfer({ ...kept, voters: ['A', 'B'], used: ['B'] })).toBe('nothing')
  })
})

describe('A18: a keeper that is about to leave', () => {
  test.each<[string, Situation, string]>([
    [
      'gives a vote to a tab, and none to another keeper that leaves',
      { leaving: ['A', 'K'], voters: ['A'], learners: ['K', 'B'] },
      'A B / K',
    ],
    ['prefers a tab in use as its successor', { leaving: ['A'], voters: ['A'], learners: ['B', 'C'], used: ['C'] }, 'A C / B'],
    [
      'prefers a keeper that stays to a tab',
      { leaving: ['A'], keepers: ['K'], voters: ['A'], learners: ['B', 'K'], used: ['B'] },
      'A K / B',
    ],
    ['takes the vote of another keeper that leaves before its own', { leaving: ['A', 'K'], voters: ['A', 'K', 'B'] }, 'A B / K'],
    ['becomes a learner once the other voters stay', { leaving: ['A'], voters: ['A', 'B'] }, 'B / A'],
    [
      'keeps its vote while the other voter does not answer',
      { leaving: ['A'], voters: ['A', 'B'], known: { B: { ago: 2_000 } } },
      'nothing',
    ],
    ['keeps its vote while it is the only voter', { leaving: ['A', 'K'], voters: ['A'], learners: ['K'] }, 'nothing'],
    ['loses its vote when a tab leads', { leaving: ['K'], voters: ['A', 'K'] }, 'A / K'],
  ])('%s', (_, situation, expected) => {
    expect(ask(situation)).toBe(expected)
  })
})
