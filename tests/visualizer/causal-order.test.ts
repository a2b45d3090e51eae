/** Events from several tabs, whose clocks differ slightly, are sorted so that causes come first. */
import { expect, test } from 'vitest'
import { inOrder } from '../../client/visualizer/live/causal-order.ts'
import type { Event, MessageSummary } from '../../shared/trace/types.ts'

const note = (from: string, to: string, type: MessageSummary['type']): MessageSummary => ({
  type,
  from,
  to,
  term: 3,
  key: '3',
  entries: 0,
  yes: null,
})
const ASKED = note('ana', 'ben', 'RequestVote')
const VOTE = note('ben', 'ana', 'RequestVoteReply')
const LEADS = note('ana', 'ben', 'AppendEntries')

const turn = (node: string, at: number, heard: readonly MessageSummary[], said: readonly MessageSummary[]): Event => ({
  is: 'turn',
  at,
  node,
  heard,
  said,
  now: {},
})
const told = (events: readonly Event[]) =>
  events.map((event) => (event.is === 'turn' ? `${event.node} ${event.said.map(({ type }) => type).join()}`.trim() : event.is))

test('no message arrives before it was sent, and its effects come later, too', () => {
  const [asks, votes, wins, follows] = [
    turn('ana', 100, [], [ASKED]),
    turn('ben', 96, [ASKED], [VOTE]),
    turn('ana', 101, [VOTE], [LEADS]),
    turn('ben', 97, [LEADS], []),
  ]
  const order = inOrder([votes, follows, asks, wins])
  expect(told(order)).toEqual(['ana RequestVote', 'ben RequestVoteReply', 'ana AppendEntries', 'ben'])
  expect(order.map(({ at }) => at)).toEqual(order.map(({ at }) => at).toSorted((a, b) => a - b))
  expect(order.at(-1)!.at).toBeLessThan(102)
})

test('events in order stay as they are, and a message of the same name much later is not taken for the cause', () => {
  const events = [turn('ben', 5, [ASKED], []), turn('ana', 4_000, [], [ASKED])]
  expect(inOrder(events)).toBe(events)
})
