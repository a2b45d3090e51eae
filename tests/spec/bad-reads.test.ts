/**
 * Self-test of the specification checker: reads that could miss an entry agreed earlier. Each names the guard that must
 * fail.
 */
import { describe, expect, test } from 'vitest'
import { acks, appends, answers, asks, entry } from './history.ts'
import type { History } from './history.ts'
import type { AppendEntries, ReadIndexReply } from './state.ts'
import { campaign, grant, guardOf, trio } from './trio.ts'
import { print } from './print.ts'

const READ = { type: 'read', id: 1 } as const
const ANSWER = { id: 1, index: 6 } as const
const APPLIED = { type: 'applied', index: 6 } as const

const beats = (sentAt: number): readonly AppendEntries[] =>
  ['n2', 'n3'].map((to) => appends('n1', to, 2, '6@2', [], 6, sentAt))

/** n1 receives a read and sends heartbeats to confirm its leadership. */
function asked(): History {
  return trio().step('n1', { inputs: [READ, APPLIED], sent: beats(10) })
}

/** n2 acknowledges the first of these heartbeats. */
function acknowledged(history: History, [beat]: readonly AppendEntries[]): History {
  return history.receive('n2', beat!, { sent: [acks(beat!, 6)] })
}

describe('reads in the specification', () => {
  test('the checker accepts a read confirmed by one of two followers', () => {
    const history = acknowledged(asked(), beats(10))
    history.receive('n1', acks(beats(10)[0]!, 6), { answered: [ANSWER] })
    expect(print(history.deviation)).toBe('a behaviour of the specification')
  })

  test("the checker accepts a follower's read that is confirmed through the leader", () => {
    const question = { type: 'ReadIndex', from: 'n3', to: 'n1', term: 2, id: 1 } as const
    const reply: ReadIndexReply = { type: 'ReadIndexReply', from: 'n1', to: 'n3', term: 2, id: 1, index: 6 }
    const history = trio()
      .step('n3', { inputs: [READ, APPLIED], sent: [question] })
      .receive('n1', question, { sent: beats(10) })
    acknowledged(history, beats(10))
      .receive('n1', acks(beats(10)[0]!, 6), { sent: [reply] })
      .receive('n3', reply, { answered: [ANSWER] })
    expect(print(history.deviation)).toBe('a behaviour of the specification')
  })

  const quorumGuard = 'ConfirmRead: a majority of the voters in force vouches for it, itself only if it votes'

  test('the checker rejects a read that the leader answers without confirmation', () => {
    const history = trio().step('n1', { inputs: [READ, APPLIED], answered: [ANSWER] })
    expect(guardOf(history)).toBe(quorumGuard)
  })

  test('the checker rejects a read confirmed by a heartbeat sent before the read arrived', () => {
    const history = trio()
      .step('n1', { sent: beats(10) })
      .step('n1', { inputs: [READ, APPLIED], sent: beats(20) })
    acknowledged(history, beats(10)).receive('n1', acks(beats(10)[0]!, 6), { answered: [ANSWER] })
    expect(guardOf(history)).toBe(quorumGuard)
  })

  test('the checker rejects a read confirmed by an ack whose send time is also that of an earlier heartbeat', () => {
    const history = trio()
      .step('n1', { sent: beats(10) })
      .step('n1', { inputs: [READ, APPLIED], sent: beats(10) })
    acknowledged(history, beats(10)).receive('n1', acks(beats(10)[0]!, 6), { answered: [ANSWER] })
    expect(guardOf(history)).toBe(quorumGuard)
  })

  test('the checker rejects a read answered before its index is applied', () => {
    const history = trio().step('n1', { inputs: [READ], sent: beats(10) })
    acknowledged(history, beats(10)).receive('n1', acks(beats(10)[0]!, 6), { answered: [ANSWER] })
    expect(guardOf(history)).toBe('AnswerRead: it is applied here')
  })

  test('the checker rejects a read that a follower answers without asking the leader', () => {
    const history = trio().step('n2', { inputs: [READ, APPLIED], answered: [ANSWER] })
    expect(guardOf(history)).toBe('ConfirmRead: it leads')
  })

  test('the checker rejects a read answered by a leader that has not committed in its term', () => {
    const history = grant(campaign(trio(), 'n2'), 'n3', 'n2')
    const noop = entry(3, 'noop')
    const after = { role: 'leader', votes: [], matchIndex: [], nextIndex: [] } as const
    history.receive('n2', answers(asks('n2', 'n3', 3, '6@2'), true), { after, entries: [noop], save: true })
    const beat = appends('n2', 'n3', 3, '6@2', [], 6, 10)
    history.step('n2', { inputs: [READ, APPLIED], sent: [beat] })
    history.receive('n3', beat, { after: { leader: 'n2' }, sent: [acks(beat, 6)] })
    history.receive('n2', acks(beat, 6), { after: { matchIndex: [['n3', 6]] }, answered: [ANSWER] })
    expect(guardOf(history)).toBe('ConfirmRead: it committed an entry of its own term before')
  })

  test('the checker rejects an ack that echoes a later send time than its request had', () => {
    const [beat] = beats(10)
    const history = asked().receive('n2', beat!, { sent: [{ ...acks(beat!, 6), sentAt: 11 }] })
    expect(guardOf(history)).toBe('AnswerAppend: it brings back when that was sent')
  })
})
