/** Tests the message legend. */
import { expect, test } from 'vitest'
import { legendKinds, kindOf } from '../../client/visualizer/messages.ts'
import { messageLabel, votesLegend } from '../../client/visualizer/descriptions.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import { recordPractice } from '../../client/visualizer/practice/simulation.ts'

test('outside elections, the legend labels every kind of message in flight, including an edit forwarded to the leader', async () => {
  const actions = [
    { at: 400, action: { do: 'add', node: 'ben', text: 'Rope' } },
    { at: 600, action: { do: 'leave', node: 'ana' } },
  ] as const
  const timeline = new RecordingTimeline(await recordPractice({ seed: 1, nodes: 5, rules: 'ours', actions }, 900))
  const seen = new Set<string>()
  for (const { at } of timeline.events) {
    const frame = timeline.frameAt(at)
    if (votesLegend(frame) !== null) continue
    const kinds = new Set(frame.flights.map(kindOf).filter((kind) => !['ballot', 'granted', 'refused'].includes(kind)))
    for (const kind of kinds) seen.add(kind)
    expect([...kinds].filter((kind) => !legendKinds(frame).includes(kind))).toEqual([])
    for (const kind of legendKinds(frame)) expect(messageLabel(kind)).not.toBe('')
  }
  expect([...seen].toSorted()).toEqual(['beat', 'edit', 'entries', 'other', 'stored'])
})
