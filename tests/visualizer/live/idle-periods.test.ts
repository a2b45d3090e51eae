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

test('thinning drops old heartbeats except those near an election, and keeps all recent events', () => {
  const election: Event = { is: 'turn', at: 5_000, node: 'a', heard: [], said: [], now: { term: 2 } }
  const beats = Array.from({ length: 600 }, (_, nth) => beat(nth * 50))
  const events = [...beats, election].toSorted((a, b) => a.at - b.at)
  const remaining = thinned(events, 30_000).map(({ at }) => at)
  expect(remaining.filter((at) => at <= 20_000)).toEqual([
    4700, 4750, 4800, 4850, 4900, 4950, 5000, 5000, 5050, 5100, 5150, 5200, 5250, 5300,
  ])
  expect(remaining.filter((at) => at > 20_000)).toHaveLength(199)
})
