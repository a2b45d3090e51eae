/** One address cannot take the store from the others, and a class behind one address meets no limit. */
import { expect, test } from 'vitest'
import { MEGABYTE } from '../../server/signaling/limits.ts'
import { PART_BYTES } from '../../shared/keeper/encrypted/protocol.ts'
import { proxyPostgres } from '../support/postgres-proxy.ts'
import { hasPostgres } from '../support/postgres.ts'
import { randomToken, start } from './fixture.ts'
import { holder, OK, part, peekSocket, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE, describeEachStore } from './stores.ts'

type Socket = Awaited<ReturnType<typeof storeSocket>>

const times = <T>(count: number, make: () => Promise<T>) => Promise.all(Array.from({ length: count }, make))
const PART = Buffer.alloc(PART_BYTES)

/** Appends up to `bytes`, and returns how many were accepted. */
async function grow(own: Socket, bytes: number, flags = {}): Promise<number> {
  let grown = 0
  while (grown < bytes && ((await own.send(part(PART, flags))) as { ok: boolean }).ok) grown += PART_BYTES
  return grown
}

describeEachStore((store) => {
  const serve = async (limits = {}) => start(limits, { keep: await store.create(), keepMaxMb: 24, trustProxy: true })

  test("K56: an address adds at most a quarter of the free bytes a day, and another address's list still grows", async () => {
    const server = await serve()
    const [greedy, modest] = [await holder(server), await holder(server, undefined, { address: '192.0.2.2' })]
    const grown = await grow(greedy, 24 * MEGABYTE)
    // The pool's size is measured once a second, so the allowance may be a little higher.
    expect(grown / MEGABYTE).toSatisfy((megabytes: number) => megabytes > 5.9 && megabytes <= 8)
    expect(server.counts()).toMatchObject({ 'refused:daily-growth': 1 })
    expect(await (await storeSocket(server)).keep({ checkpoint: PART })).toEqual(refused('too-many-new-lists'))
    expect(await grow(modest, MEGABYTE)).toBeGreaterThanOrEqual(MEGABYTE)
    expect(await (await storeSocket(server, undefined, { address: '192.0.2.2' })).keep()).toEqual(OK)
  })

  test('K56: a log that is compacted again and again does not use up the allowance of its address', async () => {
    const own = await holder(await serve())
    for (let round = 0; round < 4; round++) {
      expect(await grow(own, 2.5 * MEGABYTE)).toBeGreaterThanOrEqual(2.5 * MEGABYTE)
      expect(await own.send(part('checkpoint', { isCheckpoint: true }))).toEqual(OK)
    }
  })

  test('K56: a checkpoint in parts is held to the allowance, so another address can still keep a list', async () => {
    const server = await serve()
    const own = await holder(server)
    const replaced = await grow(own, 2 * PART_BYTES)
    const grown = await grow(own, 25 * MEGABYTE, { isCheckpoint: true, more: true })
    expect(grown / MEGABYTE).toBeGreaterThan(5.9)
    // Until the pool is measured again, the allowance is a third of the pool and of the log that is replaced.
    expect(grown).toBeLessThanOrEqual((24 * MEGABYTE + replaced) / 3)
    expect(await (await storeSocket(server, undefined, { address: '192.0.2.2' })).keep()).toEqual(OK)
  })

  test('K56: a compaction in parts succeeds after the allowance is spent', async () => {
    const server = await serve()
    const [own, greedy] = [await holder(server), await holder(server)]
    await grow(own, 2 * MEGABYTE)
    expect(await grow(greedy, 24 * MEGABYTE)).toBeLessThan(8 * MEGABYTE)
    expect(await grow(own, MEGABYTE, { isCheckpoint: true, more: true })).toBeGreaterThanOrEqual(MEGABYTE)
    expect(await own.send(part('end', { isCheckpoint: true }))).toEqual(OK)
  })

  test.each([
    ['peeks', async (server: { port: number }) => (await peekSocket(server, randomToken())).peek({ length: 1 })],
    ['Stops', async (server: { port: number }) => (await storeSocket(server, undefined, { headers: {} })).stop()],
  ])('K57: tiny %s count against the rate of their address like larger requests', async (_, request) => {
    const server = await serve({ storeBytes: { perSecond: 1_024, burst: 96 * 1024 } })
    const answers: unknown[] = []
    for (let k = 0; k < 12; k++) {
      void request(server).then(
        (answer) => answers.push(answer),
        () => {},
      )
    }
    await expect.poll(() => answers, { timeout: 5_000 }).toContainEqual(refused('too-fast'))
    expect(await (await storeSocket(server)).keepRoom()).toEqual(OK)
  })

  test('K57: thirty pupils behind one address read twenty games each at once', async () => {
    const server = await serve()
    const { secret } = await roomHolder(server)
    const pupils = await times(30, () => peekSocket(server, secret))
    const answers = await Promise.all(pupils.map((own) => times(20, () => own.peek({ length: 8 * 1024 }))))
    expect(answers.flat().filter((answer) => !(answer as { ok: boolean }).ok)).toEqual([])
  })
})

test.runIf(hasPostgres)('K57: peeks for missing rooms share their statements', async () => {
  const proxy = await proxyPostgres(await DATABASE.create())
  const own = await peekSocket(await start({}, { keep: proxy.address }), randomToken())
  await times(400, () => own.peek({ room: randomToken(), length: 1 }))
  expect(proxy.statements.filter((text) => text.includes('xmin::text FROM flotilla_logs')).length).toBeLessThan(200)
})
