import { expect, test } from 'vitest'
import { TraceCollector } from '../../../client/visualizer/live/collector.ts'
import type { NodeView } from '../../../shared/trace/types.ts'
import { frameKind } from '../../../shared/wire/envelope.ts'
import { encodeHello } from '../../../shared/wire/hello.ts'
import { encodeSeen } from '../../../shared/wire/trace-frames.ts'
import { encodeReport } from '../../../shared/wire/report.ts'
import { CLUSTER, first, HostFixture } from '../../host/fixture.ts'
import { SETTLED_ROOM } from '../fixture.ts'

test('a tab of an older build gets no watch request, and is drawn from its status report', async () => {
  const fixture = new HostFixture('n1')
  const old = {
    tab: 't2',
    machine: 't2',
    person: { id: 't2', name: 'Ben' },
    build: 'old',
    votes: true,
    levels: { min: 1, max: 1 },
    late: false,
  }
  fixture.listener.up(
    't2',
    encodeHello({ ...old, protocol: { min: 1, max: 3 }, cluster: CLUSTER, hosted: [first('n2')] }),
  )
  fixture.connect('t3', CLUSTER, first('n3'))
  const report = { node: 'n2', role: 'leader', term: 7, leader: 'n2', logLength: 40, commitIndex: 39 } as const
  fixture.listener.message('t2', encodeReport({ cluster: CLUSTER, nodes: [report] }))
  const collector = new TraceCollector(fixture.host, fixture.clock, SETTLED_ROOM, () => {})
  await fixture.pass(1_000)
  expect(fixture.sent.filter((frame) => frameKind(frame) === 'watch')).toHaveLength(1)
  const { timeline } = collector.timeline
  const drawn = timeline.frameAt(timeline.ends).nodes.find(({ id }) => id === 'n2')
  expect(drawn).toMatchObject({ state: 'up', role: 'leader', term: 7, commitIndex: 39, log: { first: 41, cells: [] } })
  collector.close()
})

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
