/** What the legend explains. */
import { expect, test } from 'vitest'
import { explained, kindOf } from '../../client/visualizer/messages.ts'
import { messageWords, votesLegend } from '../../client/visualizer/messages-text.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import { recordPractice } from '../../client/visualizer/practice/simulation.ts'

test('every message that is drawn without a vote under way has its words, also an edit on its way to the leader', async () => {
  const deeds = [
    { at: 400, deed: { do: 'add', node: 'ben', text: 'Rope' } },
    { at: 600, deed: { do: 'leave', node: 'ana' } },
  ] as const
  const film = new RecordingTimeline(await recordPractice({ seed: 1, nodes: 5, rules: 'ours', deeds }, 900))
  const seen = new Set<string>()
  for (const { at } of film.events) {
    const picture = film.pictureAt(at)
    if (votesLegend(picture) !== null) continue
    const kinds = new Set(picture.flights.map(kindOf).filter((kind) => !['ballot', 'granted', 'refused'].includes(kind)))
    for (const kind of kinds) seen.add(kind)
    expect([...kinds].filter((kind) => !explained(picture).includes(kind))).toEqual([])
    for (const kind of explained(picture)) expect(messageWords(kind)).not.toBe('')
  }
  expect([...seen].toSorted()).toEqual(['beat', 'edit', 'entries', 'other', 'stored'])
})
