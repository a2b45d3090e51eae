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
  const host = {
    main: draw('A follower t2  1 2 |', voters),
    hosted: [{ id: 'A' }],
    routes: { tabOf: () => null, peers: [] },
    options: { votes: true },
  }
  const client = {
    host: host as unknown as Host,
    canForceNewCluster: true,
    forced: 0,
    read: (): Promise<unknown> => Promise.resolve(),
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
  const holder = { afterHandover: async (): Promise<'not-current'> => 'not-current' }
  const requests = new KeepRequests({ clock, client, server, holder, secret: 'secret', stop, lostKeepers })
  requests.update()
  return { clock, host, client, server, stop, requests }
}

const KEPT = { keeps: true, decidedAt: 100 }

test('K12: after Stop, a tab forces a new cluster once if the keeper was the only voter, and remembers the Stop', async () => {
  const { clock, client, stop, requests } = tabWith(['K'], KEPT)
  await requests.stop(['K'])
  await clock.pass(60_000)
  expect([client.forced, stop.value]).toEqual([1, { at: 900, nodes: [] }])
})

test('K12: after Stop, a tab forces a new cluster although its log names no keeper', async () => {
  const { clock, client, requests } = tabWith(['A', 'B'], KEPT)
  await requests.stop([])
  await clock.pass(60_000)
  expect(client.forced).toBe(1)
})

test('K12: a Stop is no consent any more once the tab has seen a leader without a keeper', async () => {
  const { clock, host, client, requests } = tabWith(['A'], KEPT)
  host.main = draw('A leader t2  1 2 |', ['A'])
  await requests.stop(['K'])
  host.main = draw('A follower t2  1 2 |', ['A', 'B'])
  await clock.pass(60_000)
  expect(client.forced).toBe(0)
})

test.each(['cannot make a linearizable read', 'is a lone guest'])(
  'K13: a tab that %s sends the Stop of a readable list only after a confirmation',
  async (why) => {
    const { clock, host, client, server, stop, requests } = tabWith(['K'], KEPT)
    if (why === 'is a lone guest') host.options.votes = false
    else client.read = () => new Promise(() => {})
    const failure = requests.stop(['K'])
    await clock.pass(10_000)
    expect([await failure, server.sent, stop.value]).toEqual(['not-current', [], null])
    expect(await requests.stop(['K'], { isConfirmed: true })).toBeNull()
    expect(server.sent).toHaveLength(1)
  },
)

test.each([true, false])(
  'K13: the next page finishes an unsent Stop only after a linearizable read (%s)',
  async (reads) => {
    const first = tabWith(['K'], KEPT)
    first.client.read = () => new Promise(() => {})
    void first.requests.stop(['K'])
    first.requests.close()
    const next = tabWith(['K'], {}, first.stop.value)
    if (!reads) next.client.read = first.client.read
    next.server.keepStatus = KEPT
    next.requests.update()
    await new Promise(setImmediate)
    await next.clock.pass(60_000)
    expect([first.server.sent, next.server.sent]).toEqual([
      [],
      reads ? [{ secret: 'secret', on: false, repeats: 101 }] : [],
    ])
  },
)

test('K13: if an encrypted keeper cannot hand over, the page asks before it repeats a Stop, and can cancel it', async () => {
  const { server, stop, requests } = tabWith(['A'], { decidedAt: 100, store: { keeps: true } }, { at: 500, nodes: [] })
  await new Promise(setImmediate)
  expect([server.sent, requests.needsConfirmation]).toEqual([[], true])
  requests.cancelStop()
  expect([stop.value, requests.needsConfirmation]).toEqual([null, false])
})

test('K13: a confirmed Stop that never arrived is not repeated blindly, because edits may have been agreed since', async () => {
  const { clock, client, server, requests } = tabWith(['K'], KEPT)
  client.read = () => new Promise(() => {})
  server.refusal = 'no-reply'
  await requests.stop(['K'], { isConfirmed: true })
  server.keepStatus = { ...KEPT }
  requests.update()
  await clock.pass(60_000)
  expect([server.sent.length, requests.needsConfirmation]).toEqual([1, true])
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
  await new Promise(setImmediate)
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

test('K12: a remembered Stop is repeated against an earlier Keep, and dropped after a later one', () => {
  const remembered = { at: 500, nodes: [] }
  expect(tabWith(['A'], KEPT, remembered).server.sent).toEqual([{ secret: 'secret', on: false, repeats: 500 }])
  const later = tabWith(['A'], { keeps: true, decidedAt: 501 }, remembered)
  expect([later.server.sent, later.stop.value]).toEqual([[], null])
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
