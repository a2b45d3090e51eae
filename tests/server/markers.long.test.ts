/** G26: how signaling servers store, limit and share the markers of replaced links. */
import { expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { MarkerStore } from '../../shared/marker-store.ts'
import { createMarker, idOfMarker, markerId, verifyMarker } from '../../shared/wire/link-marker.ts'
import { successorId } from '../../shared/wire/link-proofs.ts'
import { hasRedis, startRedis } from '../support/redis.ts'
import { ownRedis } from './redis-fixture.ts'
import { connect, ended, joined, randomToken, ROOM, said, start, using, type TestSocket } from './fixture.ts'

const DAY_MS = 86_400_000
const SECRET = 'A'.repeat(22)
const SUCCESSOR = successorId('Q'.repeat(22))
const [ID, MARKER] = [markerId(SECRET), createMarker(SECRET, SUCCESSOR)]

const junk = (count: number): readonly string[] =>
  Array.from({ length: count }, () => createMarker(randomToken(), SUCCESSOR))
const smallStore = (now = (): number => 0): MarkerStore => new MarkerStore(now, { total: 10, perSource: 6 })

function flood(store: MarkerStore, source: string, count = 20): void {
  for (const marker of junk(count)) store.add(marker, source)
}

async function watch(port: number): Promise<TestSocket & { readonly marker: string | undefined }> {
  const socket = using(await connect(port))
  const answer = await socket.ask('join', { room: ROOM, tab: randomToken(), token: randomToken(), markerId: ID })
  return { ...socket, marker: (answer as { marker?: string }).marker }
}

const publish = async (port: number, markers: unknown): Promise<unknown> =>
  using(await joined(port, randomToken(), randomToken())).ask('markers', markers)

test('G26: a marker and its id keep their format, because lists and folders store them', () => {
  expect([ID, MARKER]).toMatchInlineSnapshot(`
    [
      "JMzvsL39Y6NgquG2V4D1Rw",
      "_0iLQuyXVnXHVGDNNrCoyw.fcBZv2Eb8gOEwU08jXY9nA._n2VBgHZbDdQ3WkWzZdWXw",
    ]
  `)
})

test('G26: a marker ends only its own link, and a changed successor is not believed', () => {
  expect(verifyMarker(SECRET, MARKER)).toEqual({ successor: SUCCESSOR })
  expect(verifyMarker(randomToken(), MARKER)).toBeNull()
  expect(verifyMarker(SECRET, ID + MARKER.slice(ID.length))).toBeNull()
  expect(verifyMarker(SECRET, MARKER.replace(SUCCESSOR, randomToken()))).toEqual({ successor: null })
})

test('G26: floods neither displace a marker nor keep it out, even if one comes from its own address', () => {
  const store = smallStore()
  flood(store, 'one')
  expect(store.all).toHaveLength(6)
  flood(store, 'two')
  store.add(MARKER, 'home')
  for (const source of ['home', 'one', 'three', 'four']) flood(store, source)
  store.add(createMarker(SECRET, randomToken()), 'five')
  expect([store.get(ID), store.all.length]).toEqual([MARKER, 10])
})

test('G26: a marker that a flooder published first is not evicted with its junk once a member has published it', () => {
  const store = smallStore()
  flood(store, 'flooder', 5)
  store.add(MARKER, 'flooder')
  store.add(MARKER, 'home')
  flood(store, 'other')
  expect(store.get(ID)).toBe(MARKER)
})

test('G26: at a limit, markers that nobody has published for 90 days make space, and a renewed one stays', () => {
  let now = 0
  const store = smallStore(() => now)
  store.add(MARKER, 'office')
  flood(store, 'office')
  now = 60 * DAY_MS
  store.add(MARKER, 'office')
  now = 90 * DAY_MS
  const fresh = createMarker(randomToken(), SUCCESSOR)
  store.add(fresh, 'office')
  expect([store.get(ID), store.get(idOfMarker(fresh)), store.all.length]).toEqual([MARKER, fresh, 2])
})

test('G26: the server sends a marker to a tab that is connected and to one that joins later, but not to an older page', async () => {
  const { port } = await start()
  const [early, older] = [await watch(port), using(await joined(port, 'older'))]
  expect(await publish(port, [...junk(3), MARKER])).toEqual({ ok: true })
  expect([early.marker, await early.until(said('marker'))]).toEqual([undefined, ['marker', MARKER]])
  expect((await watch(port)).marker).toBe(MARKER)
  expect(older.received).toEqual([await older.until(said('joined'))])
})

test('G26: the server refuses markers that are malformed, too many, or from a socket that has not joined', async () => {
  const { port } = await start()
  for (const markers of [MARKER, null, [], [1], [`${MARKER}x`]]) {
    expect(await publish(port, markers)).toMatchObject({ refusal: 'malformed' })
  }
  expect(await using(await connect(port)).ask('markers', [MARKER])).toMatchObject({ refusal: 'not-joined' })
  const tab = using(await joined(port, 'a'))
  expect(await tab.ask('markers', junk(LIMITS.tabMarkers))).toEqual({ ok: true })
  expect(await tab.ask('markers', [MARKER])).toMatchObject({ refusal: 'too-large' })
  expect((await watch(port)).marker).toBeUndefined()
})

test.runIf(hasRedis).each(['up', 'down'])(
  'G26: a marker published while Redis is %s reaches another server, and one that starts later',
  async (state) => {
    let redis = await startRedis()
    ended.push(() => redis.stop())
    const [one, two] = [await start({}, { redis: redis.url }), await start({}, { redis: redis.url })]
    const tab = await watch(two.port)
    if (state === 'down') await redis.stop()
    await publish(one.port, [MARKER])
    if (state === 'down') redis = await startRedis(redis.port)
    expect(await tab.until(said('marker'))).toEqual(['marker', MARKER])
    await one.close()
    const { port } = await start({}, { redis: redis.url })
    await expect.poll(async () => (await watch(port)).marker, { timeout: 10_000 }).toBe(MARKER)
  },
)

test.runIf(hasRedis)(
  'G26: a marker published while Redis refuses messages reaches another server afterwards',
  async () => {
    const redis = await ownRedis()
    const [one, two] = [await start({}, { redis: redis.url }), await start({}, { redis: redis.url })]
    const admin = redis.client()
    await admin.call('acl', 'setuser', 'default', '-publish')
    await publish(one.port, [MARKER])
    await expect.poll(async () => JSON.stringify(await admin.call('acl', 'log'))).toContain('publish')
    await admin.call('acl', 'setuser', 'default', '+publish')
    await expect.poll(async () => (await watch(two.port)).marker, { timeout: 10_000, interval: 500 }).toBe(MARKER)
  },
)
