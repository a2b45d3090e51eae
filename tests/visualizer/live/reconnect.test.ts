/**
 * Tests the timeline of a cluster panel after a link went down and up again, as it does when a direct link replaces a
 * relayed one.
 */
import { expect, test } from 'vitest'
import { TraceCollector } from '../../../client/visualizer/live/collector.ts'
import type { Event, NodeView } from '../../../shared/trace/types.ts'
import { encodeSeen } from '../../../shared/wire/trace-frames.ts'
import { CLUSTER, first, HostFixture } from '../../host/fixture.ts'
import { SETTLED_ROOM } from '../fixture.ts'

const FOLLOWER: NodeView = {
  role: 'follower',
  term: 2,
  votedFor: null,
  leader: null,
  votes: [],
  deadline: null,
  log: { first: 1, cells: [] },
  commitIndex: 0,
  voters: ['n2', 'n3'],
}

/** A panel that watches tab t2 with node n2 and tab t3 with node n3. Both have reported that they follow in term 2. */
async function openPanel() {
  const fixture = new HostFixture('n1')
  fixture.connect('t2', CLUSTER, first('n2'))
  fixture.connect('t3', CLUSTER, first('n3'))
  const collector = new TraceCollector(fixture.host, fixture.clock, SETTLED_ROOM, () => {})
  const step = (node: string, now: Partial<NodeView>): Event => ({
    is: 'turn',
    at: fixture.clock.now(),
    node,
    heard: [],
    said: [],
    now,
  })
  const report = (tab: string, of: 'now' | 'past', ...events: readonly Event[]): void =>
    fixture.listener.message(tab, encodeSeen({ cluster: CLUSTER, of, until: events.at(-1)!.at, events }))
  /** Closes the panel once it has drawn all reports. Returns the distinct states that it drew for a node. */
  const statesOf = async (node: string): Promise<readonly string[]> => {
    await fixture.pass(2_000)
    collector.close()
    const { timeline } = collector.timeline
    const drawn = timeline.events.flatMap(({ at }) => timeline.frameAt(at).nodes.filter(({ id }) => id === node))
    return drawn.map(({ role, term }) => `${role} ${term}`).filter((state, k, all) => state !== all[k - 1])
  }
  report('t2', 'now', step('n2', FOLLOWER))
  report('t3', 'now', step('n3', FOLLOWER))
  await fixture.pass(300)
  return { fixture, step, report, statesOf, collector }
}

test("a step that was lost with a link is taken from the tab's election history, even if the panel ticks before the next report", async () => {
  const { fixture, step, report, statesOf } = await openPanel()
  const lost = step('n2', { role: 'candidate', term: 3 })
  fixture.listener.down('t2')
  fixture.connect('t2', CLUSTER, first('n2'))
  await fixture.pass(300)
  // The tab sends this report before it receives the new watch request.
  const won = step('n2', { role: 'leader' })
  report('t2', 'now', won)
  await fixture.pass(300)
  report('t2', 'now', step('n2', { ...FOLLOWER, role: 'leader', term: 3 }))
  report('t2', 'past', lost, won)
  expect(await statesOf('n2')).toEqual(['follower 2', 'candidate 3', 'leader 3'])
})

test("a reconnected tab's election history does not overwrite a node that has been reporting its own steps", async () => {
  const { fixture, step, report, statesOf } = await openPanel()
  fixture.listener.down('t2')
  report('t3', 'now', step('n3', { role: 'candidate', term: 3 }))
  await fixture.pass(300)
  const history = [step('n2', FOLLOWER), step('n2', { term: 3, votedFor: 'n3' })]
  await fixture.pass(50)
  report('t3', 'now', step('n3', { role: 'leader' }))
  fixture.connect('t2', CLUSTER, first('n2'))
  await fixture.pass(300)
  report('t2', 'now', step('n2', { ...FOLLOWER, term: 3 }))
  report('t2', 'past', ...history)
  expect(await statesOf('n3')).toEqual(['follower 2', 'candidate 3', 'leader 3'])
})

test('V9: a node that a tab stopped while its watch restarted is gone until another tab adopts it, and outlives the first tab', async () => {
  const { fixture, step, report, collector } = await openPanel()
  report('t2', 'now', step('n4', FOLLOWER))
  await fixture.pass(100)
  fixture.listener.down('t2')
  fixture.connect('t2', CLUSTER, first('n2'))
  const stoppedAt = fixture.clock.now()
  report('t2', 'now', { is: 'gone', at: stoppedAt, node: 'n4' })
  await fixture.pass(300)
  fixture.connect('t4', CLUSTER, first('n4'))
  await fixture.pass(300)
  report('t4', 'now', step('n4', FOLLOWER))
  await fixture.pass(300)
  report('t2', 'now', step('n2', FOLLOWER))
  fixture.listener.down('t2')
  await fixture.pass(3_000)
  collector.close()
  const { timeline } = collector.timeline
  const stateAt = (at: number) => timeline.frameAt(at).nodes.find(({ id }) => id === 'n4')?.state
  expect([stateAt(stoppedAt + 100), stateAt(timeline.ends)]).toEqual(['gone', 'up'])
})
