/** Tests what is inferred about past elections that only some tabs report. */
import { expect, test } from 'vitest'
import { electionsOf } from '../../../client/visualizer/live/past-elections.ts'
import type { Event, NodeView } from '../../../shared/trace/types.ts'
import { drawn } from '../fixture.ts'

const NONE_PRESENT = { there: new Set<string>(), awaited: new Set<string>() }

function step(node: string, at: number, now: Partial<NodeView> = {}, from: readonly string[] = []): Event {
  const heard = from.map(
    (one) => ({ type: 'RequestVote', from: one, to: node, term: 1, key: `${at}`, entries: 0, yes: null }) as const,
  )
  return { is: 'turn', at, node, heard, said: [], now }
}

test('a node without a report of a past election is inferred to be gone, unless it reports later', () => {
  const { id: _, state: _state, timerSince: _since, ...view } = drawn('ana', { voters: ['ana', 'ben'] })
  const reports = [{ tab: 'a', ahead: 0, events: [step('ana', 0, view), step('ana', 5, {}, ['ben'])] }]
  const goneIn = (events: readonly Event[]): readonly Event[] => events.filter((event) => event.is === 'gone')
  expect(goneIn(electionsOf(reports, [], NONE_PRESENT, () => false))).toMatchObject([{ node: 'ben' }])
  expect(goneIn(electionsOf(reports, [step('ben', 900, view)], NONE_PRESENT, () => false))).toEqual([])
})

test('the clock offsets of a past election are estimated from its own messages, despite later drift', () => {
  const asks = { type: 'RequestVote', from: 'ana', to: 'ben', term: 1, key: '1', entries: 0, yes: null } as const
  const votes = { ...asks, type: 'RequestVoteReply', from: 'ben', to: 'ana', yes: true } as const
  const ana: readonly Event[] = [
    { ...step('ana', 100), said: [asks] } as Event,
    { ...step('ana', 104, { role: 'leader' }), heard: [votes] } as Event,
  ]
  const ben: readonly Event[] = [{ ...step('ben', 1_102), heard: [asks], said: [votes] } as Event]
  // Ben's clock was 1,000 ms ahead then, and is 700 ms ahead now.
  const reports = [
    { tab: 'b', ahead: 700, events: ben },
    { tab: 'a', ahead: 0, events: ana },
  ]
  const times = electionsOf(reports, [], NONE_PRESENT, () => false).flatMap((event) =>
    event.is === 'turn' && event.heard.length > 0 ? [event.at] : [],
  )
  expect(times.toSorted((a, b) => a - b)).toEqual([102, 104])
})
