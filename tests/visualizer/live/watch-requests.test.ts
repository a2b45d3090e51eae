import { expect, test } from 'vitest'
import { TraceCollector } from '../../../client/visualizer/live/collector.ts'
import type { NodeView } from '../../../shared/trace/types.ts'
import { frameKind } from '../../../shared/wire/envelope.ts'
import { encodeSeen } from '../../../shared/wire/trace-frames.ts'
import { CLUSTER, first, HostFixture } from '../../host/fixture.ts'
import { SETTLED_ROOM } from '../fixture.ts'

test('a tab that briefly disconnects gets a new watch request, and its reports are ignored until the next full node view', async () => {
  const fixture = new HostFixture('n1')
  const fullView = {
    role: 'follower',
    votedFor: null,
    leader: null,
    votes: [],
    deadline: null,
    voters: ['n1', 'n2'],
  } as const
  const report = (now: Partial<NodeView>): void => {
    const until = fixture.clock.now()
    const event = { is: 'turn', at: until, node: 'n2', heard: [], said: [], now } as const
    fixture.listener.message('t2', encodeSeen({ cluster: CLUSTER, of: 'now', until, events: [event] }))
  }
  fixture.connect('t2', CLUSTER, first('n2'))
  const collector = new TraceCollector(fixture.host, fixture.clock, SETTLED_ROOM, () => {})
  const drawn = async () => {
    await fixture.pass(600)
    const { timeline } = collector.timeline
    return timeline.frameAt(timeline.ends).nodes.find(({ id }) => id === 'n2')
  }
  report({ ...fullView, term: 2, log: { first: 1, cells: [] }, commitIndex: 9 })
  expect(await drawn()).toMatchObject({ term: 2, commitIndex: 9 })
  fixture.listener.down('t2')
  fixture.connect('t2', CLUSTER, first('n2'))
  // The report of term 3 was lost with the link.
  report({ commitIndex: 10 })
  expect(await drawn()).toMatchObject({ term: 2, commitIndex: 9 })
  expect(fixture.sent.filter((frame) => frameKind(frame) === 'watch')).toHaveLength(2)
  report({ ...fullView, term: 3, log: { first: 1, cells: [] }, commitIndex: 11 })
  expect(await drawn()).toMatchObject({ term: 3, commitIndex: 11 })
  collector.close()
})
