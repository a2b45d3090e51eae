/** Tests the causal ordering of events from tabs whose clocks differ slightly. */
import { expect, test } from 'vitest'
import { inCausalOrder } from '../../client/visualizer/live/causal-order.ts'
import type { Event, MessageSummary } from '../../shared/trace/types.ts'

const message = (from: string, to: string, type: MessageSummary['type']): MessageSummary => ({
  type,
  from,
  to,
  term: 3,
  key: '3',
  entries: 0,
  yes: null,
})
const ASKED = message('ana', 'ben', 'RequestVote')
const VOTE = message('ben', 'ana', 'RequestVoteReply')
const LEADS = message('ana', 'ben', 'AppendEntries')

const step = (node: string, at: number, heard: readonly MessageSummary[], said: readonly MessageSummary[]): Event => ({
  is: 'turn',
  at,
  node,
  heard,
  said,
  now: {},
})
const summarize = (events: readonly Event[]) =>
  events.map((event) =>
    event.is === 'turn' ? `${event.node} ${event.said.map(({ type }) => type).join()}`.trim() : event.is,
  )

test('causal ordering moves a receive after its send, and delays the events that depend on it', () => {
  const [asks, votes, wins, follows] = [
    step('ana', 100, [], [ASKED]),
    step('ben', 96, [ASKED], [VOTE]),
    step('ana', 101, [VOTE], [LEADS]),
    step('ben', 97, [LEADS], []),
  ]
  const order = inCausalOrder([votes, follows, asks, wins])
  expect(summarize(order)).toEqual(['ana RequestVote', 'ben RequestVoteReply', 'ana AppendEntries', 'ben'])
  expect(order.map(({ at }) => at)).toEqual(order.map(({ at }) => at).toSorted((a, b) => a - b))
  expect(order.at(-1)!.at).toBeLessThan(102)
})

test('causal ordering leaves ordered events unchanged, and ignores a much later message with the same key', () => {
  const events = [step('ben', 5, [ASKED], []), step('ana', 4_000, [], [ASKED])]
  expect(inCausalOrder(events)).toBe(events)
})
