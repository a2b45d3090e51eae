import { expect, test } from 'vitest'
import { thinned } from '../../../client/visualizer/live/merged-timeline.ts'
import type { Event } from '../../../shared/trace/types.ts'

const beat = (at: number): Event => ({
  is: 'turn',
  at,
  node: 'a',
  heard: [{ type: 'AppendEntries', from: 'b', to: 'a', term: 1, key: `${at}`, entries: 0, yes: null }],
  said: [],
  now: { deadline: at + 200 },
})

test('of a calm long ago only the events near an election stay, and of the last minutes all', () => {
  const election: Event = { is: 'turn', at: 5_000, node: 'a', heard: [], said: [], now: { term: 2 } }
  const beats = Array.from({ length: 600 }, (_, nth) => beat(nth * 50))
  const events = [...beats, election].toSorted((a, b) => a.at - b.at)
  const kept = thinned(events, 30_000).map(({ at }) => at)
  expect(kept.filter((at) => at <= 20_000)).toEqual([4700, 4750, 4800, 4850, 4900, 4950, 5000, 5000, 5050, 5100, 5150, 5200, 5250, 5300])
  expect(kept.filter((at) => at > 20_000)).toHaveLength(199)
})
