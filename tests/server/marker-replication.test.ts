/** G26: which markers servers send each other after a gap, on a channel in virtual time. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { MarkerReplication, type MarkerMessage } from '../../server/signaling/marker-replication.ts'
import { MarkerStore } from '../../shared/marker-store.ts'
import { randomToken } from './fixture.ts'

const DAY_MS = 86_400_000
const createMarkers = (count: number): readonly string[] =>
  Array.from({ length: count }, () => [randomToken(), randomToken(), randomToken()].join('.'))
const SHARED = createMarkers(1_200)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Starts a server for each list of markers. Like Redis, the channel delivers each message to all, in order. */
function cluster(lists: readonly (readonly string[])[], total = 20_000) {
  const batches: (readonly string[])[] = []
  const channel = { isUp: true }
  const servers = lists.map((markers, id) => {
    const store = new MarkerStore(() => 0, { total, perSource: total })
    for (const marker of markers) store.add(marker, marker)
    const replication = new MarkerReplication(store, (message) => publish(message, id))
    return { store, replication, markers: () => store.all.map(({ marker }) => marker) }
  })
  function publish(message: MarkerMessage, from: number): void {
    if (!channel.isUp) return
    if (message.is === 'markers') batches.push(message.markers.map(({ marker }) => marker))
    setTimeout(() => {
      for (const [id, { replication }] of servers.entries()) {
        if (id !== from && (!('to' in message) || message.to === String(id))) replication.handle(message, String(from))
      }
    })
  }
  return { servers, first: servers[0]!, last: servers.at(-1)!, batches, channel }
}

test('G26: servers that each missed a marker get both, although only one compares, and send few others', () => {
  const missed = createMarkers(2)
  const { servers, first, batches } = cluster([[...SHARED, missed[0]!], SHARED, [...SHARED, missed[1]!]])
  first.replication.synchronize()
  vi.runAllTimers()
  for (const { markers } of servers) expect(markers().slice(SHARED.length).toSorted()).toEqual(missed.toSorted())
  expect(batches.flat().length).toBeLessThan(SHARED.length / 10)
})

test('G26: a renewal that a server missed reaches it in the next comparison', () => {
  const { first, last, channel } = cluster([SHARED, SHARED])
  channel.isUp = false
  first.store.add(SHARED[0]!, SHARED[0]!, DAY_MS)
  channel.isUp = true
  last.replication.synchronize()
  vi.runAllTimers()
  expect(last.store.all[0]?.at).toBe(DAY_MS)
})

test('G26: two servers take turns to send an empty one their markers, in order and one batch at a time', () => {
  const { last, batches } = cluster([SHARED, SHARED, []])
  const random = vi.spyOn(Math, 'random').mockReturnValueOnce(0.5).mockReturnValue(0)
  last.replication.synchronize()
  while (batches.length === 0) vi.advanceTimersToNextTimer()
  expect(batches).toHaveLength(1)
  vi.runAllTimers()
  random.mockRestore()
  expect([last.markers(), batches.flat()]).toEqual([SHARED, SHARED])
})

test('G26: full stores that evict different markers stop sending after one comparison', () => {
  const { first, last, batches } = cluster([createMarkers(50), createMarkers(50)], 50)
  first.replication.synchronize()
  vi.runAllTimers()
  expect([first.markers().length, last.markers().length]).toEqual([50, 50])
  expect(batches.flat().length).toBeLessThanOrEqual(100)
})

test('G26: a server that shuts down sends its queued markers at once', () => {
  const { first, batches } = cluster([[]])
  for (const marker of SHARED) first.store.add(marker, marker)
  expect(batches).toHaveLength(1)
  first.replication.close()
  expect([batches.flat(), batches.length]).toEqual([SHARED, 4])
})
