/** Tests the timeline of a cluster panel whose tab knows some nodes only from the reports of others. */
import { expect, test } from 'vitest'
import { TraceCollector } from '../../../client/visualizer/live/collector.ts'
import { readRecording, writeRecording } from '../../../client/visualizer/playback/recording-file.ts'
import { encodeSeen } from '../../../shared/wire/trace-frames.ts'
import { CLUSTER, first, HostFixture } from '../../host/fixture.ts'
import { narrateAll } from '../../support/narrate.ts'
import { drawn, SETTLED_ROOM } from '../fixture.ts'

/** A panel that is connected to n2, which names n3 as another voter, both now and in an earlier election. */
async function openPanel() {
  const fixture = new HostFixture('n1')
  const room = { awaitsTabs: true }
  fixture.connect('t2', CLUSTER, first('n2'))
  const collector = new TraceCollector(
    fixture.host,
    fixture.clock,
    { ...SETTLED_ROOM, awaitsTabs: () => room.awaitsTabs },
    () => {},
  )
  const report = (tab: string, node: string, of: 'now' | 'past', at = fixture.clock.now()): void => {
    const { id: _, state: _state, timerSince: _since, ...now } = drawn(node, { voters: ['n2', 'n3'] })
    const events = [{ is: 'turn', at, node, heard: [], said: [], now }] as const
    fixture.listener.message(tab, encodeSeen({ cluster: CLUSTER, of, until: at, events }))
  }
  const earlier = fixture.clock.now()
  await fixture.pass(2_000)
  report('t2', 'n2', 'now')
  report('t2', 'n2', 'past', earlier)
  const stateOfN3 = async (): Promise<string | undefined> => {
    await fixture.pass(2_000)
    const { timeline } = collector.timeline
    return timeline.frameAt(timeline.ends).nodes.find(({ id }) => id === 'n3')?.state
  }
  return { fixture, room, report, stateOfN3, recording: () => collector.timeline.timeline.recording }
}

test('a node that this tab has not met is unknown, is never narrated as gone, and can be saved', async () => {
  const { stateOfN3, recording } = await openPanel()
  expect(await stateOfN3()).toBe('unknown')
  expect(narrateAll(recording()).filter(({ text }) => /gone|back/.test(text))).toEqual([])
  expect(readRecording(writeRecording(recording())).ok).toBe(true)
})

test('an unknown node is up once its tab has connected', async () => {
  const { fixture, report, stateOfN3 } = await openPanel()
  expect(await stateOfN3()).toBe('unknown')
  fixture.connect('t3', CLUSTER, first('n3'))
  await fixture.pass(300)
  report('t3', 'n3', 'now')
  expect(await stateOfN3()).toBe('up')
})

test('an unknown node is gone once the room has no tab left that could host it', async () => {
  const { room, stateOfN3 } = await openPanel()
  expect(await stateOfN3()).toBe('unknown')
  room.awaitsTabs = false
  expect(await stateOfN3()).toBe('gone')
})
