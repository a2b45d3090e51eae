/** A17, A18: which members vote when the cluster has a keeper. A is the leader in every case. */
import { describe, expect, test } from 'vitest'
import { ask, askForTransfer } from './fixture.ts'
import type { Situation } from './fixture.ts'

const keeperLeads = { keepers: ['A'] }
const silent = { ago: 60_000 }

describe('A17: voters while a keeper leads', () => {
  test.each<[string, Situation, string]>([
    [
      'a leading keeper does not promote a single phone in use',
      { ...keeperLeads, voters: ['A'], learners: ['B'], used: ['B'] },
      'nothing',
    ],
    [
      'a leading keeper promotes the first of two phones in use',
      { ...keeperLeads, voters: ['A'], learners: ['B', 'C'], used: ['B', 'C'] },
      'A B / C',
    ],
    [
      'a leading keeper promotes the second of two phones in use',
      { ...keeperLeads, voters: ['A', 'B'], learners: ['C'], used: ['B', 'C'] },
      'A B C',
    ],
    [
      'a leading keeper does not treat two tabs of one machine as a pair',
      { ...keeperLeads, shares: true, voters: ['A'], learners: ['B1', 'B2'], used: ['B1', 'B2'] },
      'nothing',
    ],
    [
      'a leading keeper does not promote a third phone without a partner',
      { ...keeperLeads, voters: ['A', 'B', 'C'], learners: ['D'], used: ['B', 'C', 'D'] },
      'nothing',
    ],
    [
      'a leading keeper promotes at most two pairs',
      { ...keeperLeads, voters: ['A', 'B', 'C', 'D', 'E'], learners: ['F', 'G'], used: ['B', 'C', 'D', 'E', 'F', 'G'] },
      'nothing',
    ],
    [
      'a leading keeper keeps a voter that is visible but not in use',
      { ...keeperLeads, voters: ['A', 'B', 'C'], seen: ['B', 'C'], used: ['B'] },
      'nothing',
    ],
    [
      'a leading keeper does not promote a learner that is visible but not in use',
      { ...keeperLeads, voters: ['A'], learners: ['B', 'C'], seen: ['B', 'C'], used: ['B'] },
      'nothing',
    ],
    ['a leading keeper demotes a hidden voter', { ...keeperLeads, voters: ['A', 'B', 'C'], used: ['C'] }, 'A C / B'],
    [
      'a leading keeper demotes a voter whose partner was demoted',
      { ...keeperLeads, voters: ['A', 'C'], learners: ['B'], used: ['C'] },
      'A / B C',
    ],
    [
      'a leading keeper demotes an unresponsive voter',
      { ...keeperLeads, voters: ['A', 'B', 'C'], used: ['B', 'C'], known: { B: { ago: 2_000 } } },
      'A C / B',
    ],
    [
      'a leading keeper demotes a voter that has just disconnected',
      { ...keeperLeads, voters: ['A', 'B', 'C'], used: ['C'], tabs: [['A'], ['C']], known: { B: { ago: 60 } } },
      'A C / B',
    ],
    [
      'a leading keeper does not demote a disconnected voter until its partner has replied since',
      { ...keeperLeads, voters: ['A', 'B', 'C'], used: ['C'], tabs: [['A'], ['C']], known: { C: { ago: 60 } } },
      'nothing',
    ],
    [
      'a leading keeper promotes another phone in use to complete a pair',
      { ...keeperLeads, voters: ['A', 'C'], learners: ['B', 'D'], used: ['C', 'D'] },
      'A C D / B',
    ],
    [
      'a leading keeper demotes visible voters once no tab is in use',
      { ...keeperLeads, voters: ['A', 'B', 'C'], seen: ['B', 'C'], used: [] },
      'A C / B',
    ],
    [
      'a leading keeper changes nothing when both other voters are lost together',
      { ...keeperLeads, voters: ['A', 'B', 'C'], known: { B: silent, C: silent } },
      'nothing',
    ],
    [
      'a leading keeper pairs another keeper with a phone',
      { keepers: ['A', 'K'], voters: ['A'], learners: ['K', 'B'], used: ['K', 'B'] },
      'A K / B',
    ],
  ])('%s', (_, situation, expected) => {
    expect(ask(situation)).toBe(expected)
  })

  test('promotes a keeper before other learners, and makes it leader once it has caught up', () => {
    expect(ask({ keepers: ['K'], voters: ['A'], learners: ['B', 'K'], used: ['B', 'K'] })).toBe('A K / B')
    expect(ask({ keepers: ['K'], voters: ['A', 'B', 'C', 'D', 'E'], learners: ['K'], seen: ['K'] })).toBe('A B C D E K')
    expect(askForTransfer({ keepers: ['K'], voters: ['A', 'B', 'K'], used: ['A', 'B'] })).toBe('transfer to K')
    expect(ask({ keepers: ['K'], voters: ['A', 'K'], used: ['A'] })).toBe('K / A')
    expect(askForTransfer({ keepers: ['K'], voters: ['A', 'K'], known: { K: { matchIndex: 0 } } })).toBe('nothing')
  })

  test('A16a: promotes a keeper beside three voters although its round trip is long', () => {
    const known = { K: { measured: { roundTrip: 400, variation: 0, loss: 0 } } }
    expect(ask({ keepers: ['K'], voters: ['A', 'B', 'C'], learners: ['K'], known })).toBe('A B C K')
  })

  test('reserves the sixth vote for a keeper that is still catching up', () => {
    const voters = ['A', 'B', 'C', 'D', 'E']
    expect(ask({ keepers: ['K'], voters, learners: ['F', 'K'], known: { K: { matchIndex: 0 } } })).toBe('nothing')
  })

  test('a stopping keeper promotes only a tab that has replied since it began to stop', () => {
    expect(ask({ voters: ['A'], learners: ['B'], leaves: 50, known: { B: { ago: 10 } } })).toBe('A B')
    expect(ask({ voters: ['A'], learners: ['B'], leaves: 50, known: { B: { ago: 60 } } })).toBe('nothing')
  })

  test('a keeper does not transfer leadership to the device in use', () => {
    expect(askForTransfer({ ...keeperLeads, voters: ['A', 'B'], used: ['B'] })).toBe('nothing')
  })
})

describe('A18: a keeper that is about to leave', () => {
  test.each<[string, Situation, string]>([
    [
      'a leaving keeper promotes a tab and not another leaving keeper',
      { leaving: ['A', 'K'], voters: ['A'], learners: ['K', 'B'] },
      'A B / K',
    ],
    [
      'a leaving keeper prefers a tab in use as its successor',
      { leaving: ['A'], voters: ['A'], learners: ['B', 'C'], used: ['C'] },
      'A C / B',
    ],
    [
      'a leaving keeper prefers a staying keeper to a tab as its successor',
      { leaving: ['A'], keepers: ['K'], voters: ['A'], learners: ['B', 'K'], used: ['B'] },
      'A K / B',
    ],
    [
      'a leaving keeper demotes another leaving keeper before itself',
      { leaving: ['A', 'K'], voters: ['A', 'K', 'B'] },
      'A B / K',
    ],
    [
      'a leaving keeper demotes itself once all other voters are staying',
      { leaving: ['A'], voters: ['A', 'B'] },
      'B / A',
    ],
    [
      'a leaving keeper keeps its vote while the other voter is unresponsive',
      { leaving: ['A'], voters: ['A', 'B'], known: { B: { ago: 2_000 } } },
      'nothing',
    ],
    [
      'a leaving keeper keeps its vote while it is the only voter',
      { leaving: ['A', 'K'], voters: ['A'], learners: ['K'] },
      'nothing',
    ],
    ['a leading tab demotes a leaving keeper', { leaving: ['K'], voters: ['A', 'K'] }, 'A / K'],
  ])('%s', (_, situation, expected) => {
    expect(ask(situation)).toBe(expected)
  })
})

describe('K45: an encrypted keeper', () => {
  const encrypted = { ...keeperLeads, votesAlone: true, used: ['B', 'C', 'D', 'E', 'F'] }

  test.each([1, 2, 3, 4, 5])('an encrypted keeper demotes one of %i other voters although all are in use', (count) => {
    const others = encrypted.used.slice(0, count)
    expect(ask({ ...encrypted, voters: ['A', ...others] })).toBe(`${['A', ...others.slice(1)].join(' ')} / B`)
  })

  test.each<[string, Situation, string]>([
    ['an encrypted keeper promotes no pair of phones', { voters: ['A'], learners: ['B', 'C'] }, 'nothing'],
    [
      'an encrypted keeper demotes a silent voter first',
      { voters: ['A', 'B', 'C'], known: { C: { ago: 2_000 } } },
      'A B / C',
    ],
    ['an encrypted keeper demotes another keeper', { keepers: ['A', 'K'], voters: ['A', 'K', 'B'] }, 'A B / K'],
    [
      'an encrypted keeper does not pair another keeper with a phone',
      { keepers: ['A', 'K'], voters: ['A'], learners: ['K', 'B'] },
      'nothing',
    ],
    [
      'K48: a stopping encrypted keeper promotes a successor',
      { keepers: [], leaving: ['A'], voters: ['A'], learners: ['B'] },
      'A B',
    ],
    [
      'K48: a stopping encrypted keeper demotes itself once it has a successor',
      { keepers: [], leaving: ['A'], voters: ['A', 'B'] },
      'B / A',
    ],
  ])('%s', (_, situation, expected) => {
    expect(ask({ ...encrypted, ...situation })).toBe(expected)
  })

  test.each([true, false])(
    'a leading keeper does not transfer leadership to another keeper (encrypted: %s)',
    (votesAlone) => {
      expect(askForTransfer({ votesAlone, keepers: ['A', 'K'], voters: ['A', 'K', 'B'], used: ['B'] })).toBe('nothing')
    },
  )
})
