/**
 * When Keep or Stop makes a tab force a new cluster, or repeat its Stop. The tab's node is A, and the keeper's is K.
 */
import { expect, test } from 'vitest'
import type { Host } from '../../shared/host/host.ts'
import { KeepRequests, type RememberedStop } from '../../shared/keeper/keep-requests.ts'
import type { KeepFailure, KeepRequest, KeepStatus } from '../../shared/signaling.ts'
import { draw } from '../support/cluster.ts'
import { MemoryClock } from '../support/memory-clock.ts'

/** A leaderless tab with no peers. */
function tabWith(
  voters: readonly string[],
  keepStatus: KeepStatus,
  remembered: RememberedStop | null = null,
  lostKeepers = { value: [] },
) {
  const clock = new MemoryClock()
  const host = { main: draw('A follower t2  1 2 |', voters), routes: { tabOf: () => null } }
  const client = {
    host: host as unknown as Host,
    canForceNewCluster: true,
    forced: 0,
    async forceNewCluster() {
      client.forced++
      host.main = draw('A leader t2  1 2 |', ['A'])
      return true
    },
  }
  const server = {
    keepStatus,
    refusal: null as KeepFailure | null,
    sent: [] as KeepRequest[],
    async keep(request: KeepRequest) {
      server.sent.push(request)
      if (server.refusal === null) server.keepStatus = { keeps: request.on, decidedAt: request.repeats ?? 900 }
      return server.refusal
    },
  }
  const stop = { value: remembered }
  const requests = new KeepRequests({ clock, client, server, secret: 'secret', stop, lostKeepers })
  requests.update()
  return { clock, client, server, stop, requests }
}

const KEPT = { keeps: true, decidedAt: 100 }

test('K12: after Stop, a tab forces a new cluster once if the keeper was the only voter, and remembers the Stop', async () => {
  const { clock, client, stop, requests } = tabWith(['K'], KEPT)
  await requests.stop(['K'])
  await clock.pass(60_000)
  expect([client.forced, stop.value]).toEqual([1, { at: 900, nodes: [] }])
})

test('K12: after Stop, a tab waits for a missing device with which it could elect a leader', async () => {
  const { clock, client, requests } = tabWith(['A', 'B', 'K'], KEPT)
  await requests.stop(['K'])
  await clock.pass(60_000)
  expect(client.forced).toBe(0)
})

test('K12: a Stop that the server refused is not remembered, and no new cluster is forced', async () => {
  const { clock, client, server, stop, requests } = tabWith(['K'], KEPT)
  server.refusal = 'not-stored'
  await requests.stop(['K'])
  await clock.pass(60_000)
  expect([client.forced, stop.value]).toEqual([0, null])
})

test.each([
  ['forces a new cluster if the server carried it out', { keeps: false, decidedAt: 900 }, []],
  ['repeats it if the server never received it', { ...KEPT }, [{ secret: 'secret', on: false, repeats: 101 }]],
])('K12: after a Stop without a reply, a tab that reconnects %s', async (_, status, repeated) => {
  const { clock, client, server, requests } = tabWith(['K'], KEPT)
  server.refusal = 'no-reply'
  await requests.stop(['K'])
  await clock.pass(60_000)
  expect(client.forced).toBe(0)
  server.refusal = null
  server.keepStatus = status
  requests.update()
  await clock.pass(60_000)
  expect([client.forced, server.sent.slice(1)]).toEqual([1, repeated])
})

test('K12: on its next visit, the browser that pressed Stop forces a new cluster only after the server confirms the Stop', async () => {
  const { clock, client, server, requests } = tabWith(['K'], {}, { at: 101, nodes: ['K'] })
  await clock.pass(60_000)
  expect(client.forced).toBe(0)
  server.keepStatus = { keeps: false, decidedAt: 900 }
  requests.update()
  await clock.pass(60_000)
  expect(client.forced).toBe(1)
})

test('K12: a remembered Stop is repeated against an earlier Keep, dropped after a later one, and not sent to an older server', () => {
  const remembered = { at: 500, nodes: [] }
  expect(tabWith(['A'], KEPT, remembered).server.sent).toEqual([{ secret: 'secret', on: false, repeats: 500 }])
  const later = tabWith(['A'], { keeps: true, decidedAt: 501 }, remembered)
  expect([later.server.sent, later.stop.value]).toEqual([[], null])
  expect(tabWith(['A'], { keeps: true }, remembered).server.sent).toEqual([])
})

test.each([
  ['forces a new cluster if a missing keeper was the only voter', ['K'], false, 1],
  ['waits for a missing device', ['A', 'B'], false, 0],
  ['waits if the server had the list all along', ['K'], true, 0],
])('K12: after Keep, a tab %s', async (_, voters, keeps, forced) => {
  const { clock, client, requests } = tabWith(voters, { keeps })
  await requests.keep(['K'])
  await clock.pass(60_000)
  expect(client.forced).toBe(forced)
})

test.each([
  { refusal: null, status: KEPT, forced: 1 },
  { refusal: 'no-reply', status: KEPT, forced: 1 },
  { refusal: 'no-reply', status: { keeps: false }, forced: 0 },
  { refusal: 'not-stored', status: KEPT, forced: 0 },
  { refusal: null, status: {}, forced: 0 },
] as const)(
  'K12: the next page finishes a Keep of a lost list only if the server carried it out (%j)',
  async ({ refusal, status, forced }) => {
    const lostKeepers = { value: [] }
    const first = tabWith(['K'], { keeps: false }, null, lostKeepers)
    first.server.refusal = refusal
    await first.requests.keep(['K'])
    first.requests.close()
    const next = tabWith(['K'], status, null, lostKeepers)
    await next.clock.pass(60_000)
    expect(next.client.forced).toBe(forced)
  },
)
