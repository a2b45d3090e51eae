/** What follows for a panel from elections that only some tabs report. */
import { expect, test } from 'vitest'
import { electionsOf } from '../../../client/visualizer/live/past-elections.ts'
import type { Event, NodeView } from '../../../shared/trace/types.ts'
import { drawn } from '../fixture.ts'

const NOBODY = { there: new Set<string>(), awaited: new Set<string>() }

function turn(node: string, at: number, now: Partial<NodeView> = {}, from: readonly string[] = []): Event {
  const heard = from.map((one) => ({ type: 'RequestVote', from: one, to: node, term: 1, key: `${at}`, entries: 0, yes: null }) as const)
  return { is: 'turn', at, node, heard, said: [], now }
}

test('a node that an election knows only from others has not gone if it reports later, also this tab’s own', () => {
  const { id: _, state: _state, timerSince: _since, ...portrait } = drawn('ana', { voters: ['ana', 'ben'] })
  const told = [{ tab: 'a', ahead: 0, events: [turn('ana', 0, portrait), turn('ana', 5, {}, ['ben'])] }]
  const goneIn = (events: readonly Event[]): readonly Event[] => events.filter((event) => event.is === 'gone')
  expect(goneIn(electionsOf(told, [], NOBODY))).toMatchObject([{ node: 'ben' }])
  expect(goneIn(electionsOf(told, [turn('ben', 900, portrait)], NOBODY))).toEqual([])
})

test('clocks that have drifted since an election are set by its own messages', () => {
  const asks = { type: 'RequestVote', from: 'ana', to: 'ben', term: 1, key: '1', entries: 0, yes: null } as const
  const votes = { ...asks, type: 'RequestVoteReply', from: 'ben', to: 'ana', yes: true } as const
  const ana: readonly Event[] = [
    { ...turn('ana', 100), said: [asks] } as Event,
    { ...turn('ana', 104, { role: 'leader' }), heard: [votes] } as Event,
  ]
  const ben: readonly Event[] = [{ ...turn('ben', 1_102), heard: [asks], said: [votes] } as Event]
  // Its clock was ahead by 1,000 ms then, and is by 700 now.
  const told = [
    { tab: 'b', ahead: 700, events: ben },
    { tab: 'a', ahead: 0, events: ana },
  ]
  const times = electionsOf(told, [], NOBODY).flatMap((event) => (event.is === 'turn' && event.heard.length > 0 ? [event.at] : []))
  expect(times.toSorted((a, b) => a - b)).toEqual([102, 104])
})
