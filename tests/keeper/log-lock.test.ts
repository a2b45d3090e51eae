/** The server's lock on an encrypted log, with a disk whose writes the test completes. */
import { expect, test } from 'vitest'
import { LogLock } from '../../server/keeper/encrypted/log-lock.ts'
import { LogStream } from '../../shared/keeper/encrypted/log-stream.ts'
import { PART_BYTES, type HolderRequest } from '../../shared/keeper/encrypted/protocol.ts'
import type { SignalingRefusal } from '../../shared/signaling.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const settle = () => new Promise((resolve) => setImmediate(resolve))
const append = (size = 1) =>
  ({ type: 'append', bytes: new Uint8Array(size), more: false, isCheckpoint: false }) as const
const signal = (to: string) => ({ type: 'signal', to, bytes: new Uint8Array(1) }) as const

function newTab() {
  const events: string[] = []
  return { address: '', events, emit: ({ type }: { type: string }) => void events.push(type) }
}

/** Ann holds the log. */
async function heldLog() {
  const clock = new MemoryClock()
  const server = { size: 0, forwarded: [] as string[], writes: [] as ((refusal: SignalingRefusal | null) => void)[] }
  const lock = new LogLock({
    clock,
    wallTime: () => 1_000.5,
    openLog: async () => ({
      size: server.size,
      maxSize: 99,
      read: async () => new Uint8Array(0),
      async append(parts) {
        const refusal = await new Promise<SignalingRefusal | null>((resolve) => server.writes.push(resolve))
        if (refusal === null) for (const { bytes } of parts) server.size += bytes.length
        return refusal
      },
      close() {},
    }),
    takeSeat: () => ({ joined: { tabs: [], ice: [] }, signal: (to) => void server.forwarded.push(to), leave() {} }),
    changed() {},
  })
  const ann = newTab()
  await lock.acquire(ann, { keeper: 'ann' })
  const send = async (...requests: HolderRequest[]) => {
    for (const request of requests) void lock.request(ann, request)
    await settle()
  }
  const finishWrite = async (refusal: SignalingRefusal | null = null) => {
    server.writes.shift()!(refusal)
    await settle()
  }
  return { clock, server, lock, ann, send, finishWrite }
}

test("K41: a grant reports the server's time in whole milliseconds, and the log's size limit", async () => {
  const { lock, ann } = await heldLog()
  expect(await lock.acquire(ann, { keeper: 'ann2' })).toMatchObject({ ok: true, now: 1_000, maxSize: 99 })
})

test('K43: a signal is forwarded only once the appends before it are durable, and waiting appends share a write', async () => {
  const { server, send, finishWrite } = await heldLog()
  await send(signal('a'), append(), signal('b'))
  await send(append(), signal('c'), append(), signal('d'))
  expect(server.forwarded).toEqual(['a'])
  await finishWrite()
  expect(server.forwarded).toEqual(['a', 'b'])
  await finishWrite()
  expect(server).toEqual({ size: 3, forwarded: ['a', 'b', 'c', 'd'], writes: [] })
})

test('K42: nothing is stored or forwarded after a refused append', async () => {
  const { server, lock, send, finishWrite } = await heldLog()
  await send(append(), signal('a'))
  await finishWrite('not-stored')
  await send(append(), signal('b'))
  expect([lock.keeper, server]).toEqual([null, { size: 0, forwarded: [], writes: [] }])
})

test("K42: a new holder gets the log after its predecessor's write in progress, and the predecessor is fenced", async () => {
  const { clock, server, lock, send, finishWrite } = await heldLog()
  await send(append(5), signal('a'))
  const grant = lock.acquire(newTab(), { keeper: 'ben' })
  await clock.pass(1_000)
  await finishWrite()
  expect(await grant).toMatchObject({ ok: true, size: 5 })
  await send(signal('b'), append())
  expect(server).toEqual({ size: 5, forwarded: [], writes: [] })
})

test('K41: a holder that answers the probe keeps the log, even while its write is slow', async () => {
  const { lock, ann, send } = await heldLog()
  await send(append())
  const grant = lock.acquire(newTab(), { keeper: 'ben' })
  expect(ann.events).toEqual(['probe'])
  await lock.request(ann, { type: 'alive' })
  expect([await grant, lock.keeper]).toEqual([{ ok: false, refusal: 'held' }, 'ann'])
})

/** Tabs displace each other in turn, and each displaced one answers after this delay. Returns the seconds of each. */
async function takeoverTimes(answerAfter: number) {
  const { clock, lock, ann } = await heldLog()
  let holder = ann
  const takeOver = async (keeper: string) => {
    const [start, displaced] = [clock.now(), holder]
    holder = newTab()
    void lock.acquire(holder, { keeper })
    while (lock.keeper !== keeper && clock.now() - start < 60_000) await clock.pass(500)
    const seconds = (clock.now() - start) / 1_000
    await clock.pass(answerAfter)
    await lock.request(displaced, { type: 'alive' })
    return seconds
  }
  const seconds = []
  for (const keeper of 'abcdef') seconds.push(await takeOver(keeper))
  await clock.pass(60_000)
  return [...seconds, await takeOver('g')]
}

test('K41: the probe timeout doubles with each slow holder up to 16 s, and is reset after a quiet minute', async () => {
  expect(await takeoverTimes(500)).toEqual([1, 2, 4, 8, 16, 16, 1])
})

test('K41: holders that were suspended do not raise the probe timeout', async () => {
  expect(await takeoverTimes(6_000)).toEqual([1, 1, 1, 1, 1, 1, 1])
})

test('K41: a visible tab displaces a hidden holder without a probe, and a hidden tab does not', async () => {
  const { lock, ann } = await heldLog()
  await lock.request(ann, { type: 'alive', isHidden: true })
  const refused = lock.acquire(newTab(), { keeper: 'ben', isHidden: true })
  await lock.request(ann, { type: 'alive', isHidden: true })
  expect(await refused).toEqual({ ok: false, refusal: 'held' })
  expect(await lock.acquire(newTab(), { keeper: 'cy' })).toMatchObject({ ok: true })
  expect(ann.events).toEqual(['probe', 'fenced'])
})

test("K48: a tab whose user pressed Stop displaces a live holder, also during another tab's probe", async () => {
  const { lock } = await heldLog()
  const other = lock.acquire(newTab(), { keeper: 'ben' })
  await lock.acquire(newTab(), { keeper: 'cy', preempts: true })
  expect([await other, lock.keeper]).toEqual([{ ok: false, refusal: 'held' }, 'cy'])
})

test('what a closing page has sent is stored before its log is free', async () => {
  const { server, lock, ann, send, finishWrite } = await heldLog()
  await send(append())
  await send(append())
  lock.disconnected(ann)
  await finishWrite()
  await finishWrite()
  expect([lock.keeper, server.size]).toEqual([null, 2])
})

test('a holder that exceeds the window is fenced', async () => {
  const { lock, send } = await heldLog()
  await send(...Array.from({ length: 6 }, () => append(PART_BYTES)))
  expect(lock.keeper).toBeNull()
})

test("a holder's stream uploads a megabyte to a slow disk within the window", async () => {
  const { server, lock, ann, finishWrite } = await heldLog()
  const stream = new LogStream(
    { request: (request) => lock.request(ann, request as HolderRequest) },
    { now: () => 0 },
    () => {},
  )
  void stream.append({ bytes: new Uint8Array(2 ** 20), isCheckpoint: true })
  void stream.send(signal('a'))
  await settle()
  while (server.writes.length > 0) await finishWrite()
  expect(server).toMatchObject({ size: 2 ** 20, forwarded: ['a'] })
})

test.each(['releases it', 'stays silent'])(
  'K48: after a Stop nobody gets the log, and it closes if the holder %s',
  async (how) => {
    const { clock, lock, ann, send } = await heldLog()
    const closed = lock.close(10_000)
    expect(await lock.acquire(newTab(), { keeper: 'ben' })).toEqual({ ok: false, refusal: 'not-here' })
    await settle()
    expect([ann.events, lock.keeper]).toEqual([['stopping'], 'ann'])
    await (how === 'releases it' ? send({ type: 'release' }) : clock.pass(10_000))
    await closed
    expect(lock.keeper).toBeNull()
  },
)

test("K62: a holder that answers the probe for another server's tab keeps the log", async () => {
  const { lock, ann } = await heldLog()
  const stays = lock.defend(false)
  await lock.request(ann, { type: 'alive' })
  expect([await stays, lock.keeper, ann.events]).toEqual([true, 'ann', ['probe']])
})

test('K62: a silent holder is fenced for another server, which gets its answer only after the write in progress', async () => {
  const { clock, server, lock, send, finishWrite } = await heldLog()
  await send(append(5), signal('a'))
  const answers: boolean[] = []
  void lock.defend(false).then((stays) => answers.push(stays))
  await clock.pass(1_000)
  expect([lock.keeper, answers]).toEqual([null, []])
  await finishWrite()
  expect([answers, server.size, server.forwarded, lock.isIdle]).toEqual([[false], 5, [], true])
})

test('K62: a fenced holder whose last write hangs does not keep another server from the log', async () => {
  const { clock, lock, send } = await heldLog()
  await send(append(5))
  void lock.defend(false)
  await clock.pass(1_000)
  expect(await lock.defend(false)).toBe(false)
})

test("K62: another server's visible tab displaces a hidden holder without a probe, and its hidden tab does not", async () => {
  const { lock, ann } = await heldLog()
  await lock.request(ann, { type: 'alive', isHidden: true })
  const stays = lock.defend(true)
  await lock.request(ann, { type: 'alive', isHidden: true })
  expect([await stays, await lock.defend(false), ann.events]).toEqual([true, false, ['probe', 'fenced']])
})

test("K62: another server's tab is refused while a local tab waits for the probe", async () => {
  const { clock, lock } = await heldLog()
  void lock.acquire(newTab(), { keeper: 'ben' })
  expect(await lock.defend(false)).toBe(true)
  await clock.pass(1_000)
  expect(lock.keeper).toBe('ben')
})

test("K62: a local tab is refused during the probe for another server's tab, unless its user pressed Stop", async () => {
  const { lock } = await heldLog()
  const stays = lock.defend(false)
  expect(await lock.acquire(newTab(), { keeper: 'ben' })).toEqual({ ok: false, refusal: 'held' })
  await lock.acquire(newTab(), { keeper: 'cy', preempts: true })
  expect([await stays, lock.keeper]).toEqual([true, 'cy'])
})

test("K62: another server's tab does not interrupt a holder that hands over after a Stop", async () => {
  const { lock, ann } = await heldLog()
  void lock.close(10_000)
  await settle()
  expect([await lock.defend(false), ann.events]).toEqual([true, ['stopping']])
})

test('K62: a server whose holder has released the log tells another server at once that it is free', async () => {
  const { lock, send } = await heldLog()
  await send({ type: 'release' })
  expect(await lock.defend(false)).toBe(false)
})
