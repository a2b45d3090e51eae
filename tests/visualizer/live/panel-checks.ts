/** Checks of an open cluster panel that hold for any seed. */
import { expect } from 'vitest'
import { TraceCollector } from '../../../client/visualizer/live/collector.ts'
import type { RecordingTimeline } from '../../../client/visualizer/playback/timeline.ts'
import { RecordingTranscript } from '../../../client/visualizer/transcript.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { SETTLED_ROOM } from '../fixture.ts'
import { SimTabs } from './fixture.ts'

/** Opens a panel and collects its sentences while the timeline grows. */
export function readAlong(
  page: SimPage,
  changed?: (timeline: RecordingTimeline, texts: readonly string[]) => void,
): { readonly real: TraceCollector; readonly sentences: () => readonly string[] } {
  let timeline: RecordingTimeline | null = null
  let story: RecordingTranscript | null = null
  const collector = new TraceCollector(page.client!.host, page.clock, SETTLED_ROOM, (now) => {
    if (now.timeline !== timeline) [timeline, story] = [now.timeline, new RecordingTranscript(now.timeline, null)]
    story!.read()
    changed?.(now.timeline, textsOf(story!))
  })
  return { real: collector, sentences: () => textsOf(story!) }
}

const textsOf = (story: RecordingTranscript): readonly string[] =>
  story.until(Infinity).sentences.map(({ text }) => text)

export async function checkLiveTranscript(seed: number): Promise<void> {
  const tabs = await SimTabs.open(seed, 5)
  const old = tabs.leader!
  const viewer = tabs.pages.find((page) => page !== old.page)!
  const { real: collector, sentences } = readAlong(viewer)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.node.id)
  await tabs.pass(6_000)
  const afterwards = new RecordingTranscript(collector.timeline.timeline, null)
  afterwards.read()
  expect(sentences()).toEqual(textsOf(afterwards))
  const { id, currentTerm } = tabs.leader!.node
  for (const expected of [
    `${old.node.id} is gone.`,
    `requests votes for term ${currentTerm}.`,
    `for ${id} in term ${currentTerm}.`,
    `It leads term ${currentTerm}.`,
  ]) {
    expect(sentences().join('\n')).toContain(expected)
  }
  collector.close()
}

export async function checkFirstFrames(seed: number): Promise<void> {
  const tabs = await SimTabs.open(seed, 3, 'one and another')
  const { id, currentTerm } = tabs.leader!.node
  const nodes = tabs.pages
    .flatMap((page) => page.nodes.map(({ id: node }) => `${node} up, ${id} leads term ${currentTerm}`))
    .toSorted()
  for (const page of tabs.pages) {
    const [frames, texts] = [new Set<string>(), new Set<string>()]
    const { real: collector } = readAlong(page, (timeline, sentences) => {
      const drawn = timeline
        .frameAt(timeline.ends)
        .nodes.map(({ id: node, state, leader, term }) => `${node} ${state}, ${leader} leads term ${term}`)
      frames.add(drawn.toSorted().join('; '))
      for (const text of sentences) texts.add(text)
    })
    await tabs.pass(5_000)
    collector.close()
    expect([...frames]).toEqual([nodes.join('; ')])
    expect([...texts].filter((text) => /gone|back/.test(text))).toEqual([])
  }
}
