import { expect, test } from 'vitest'
import { blankFrame } from '../../../client/visualizer/playback/timeline.ts'
import { frameAfter } from '../../../client/visualizer/playback/apply-event.ts'
import type { Event, MessageSummary } from '../../../shared/trace/types.ts'

const message = (type: MessageSummary['type'], yes: boolean | null) => ({
  type,
  from: 'b',
  to: 'a',
  term: 3,
  key: '',
  entries: 0,
  yes,
})

function termAfter(now: object, heard: MessageSummary) {
  const steps = [
    { at: 0, is: 'turn', node: 'a', now: { term: 2 }, heard: [], said: [] },
    { at: 1, is: 'turn', node: 'a', now, heard: [heard], said: [] },
  ] as unknown as Event[]
  return steps.reduce((frame, step) => frameAfter(frame, step), blankFrame(0)).nodes[0]!.term
}

test('a node whose term change is missing from the trace is shown in the term that it wins or follows', () => {
  expect(termAfter({ role: 'leader' }, message('RequestVoteReply', true))).toBe(3)
  expect(termAfter({ leader: 'b' }, message('AppendEntries', null))).toBe(3)
})

test('a vote request alone does not raise the term that is shown, because it may be a pre-vote', () => {
  expect(termAfter({}, message('RequestVote', null))).toBe(2)
})
