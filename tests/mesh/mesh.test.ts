/** Tests the mesh in virtual time. */
import fc from '../support/fast-check.ts'
import { beforeEach, describe, expect, test } from 'vitest'
import { decodeSignal, encodeSignal } from '../../shared/mesh/signals.ts'
import { LIMITS, TIMES } from '../../shared/limits.ts'
import { FakeNetwork, type FakeNetworkTab, type MemoryEnd } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

let clock: MemoryClock
let network: FakeNetwork

beforeEach(() => {
  clock = new MemoryClock()
  network = new FakeNetwork(clock)
})

async function linked(): Promise<readonly [FakeNetworkTab, FakeNetworkTab]> {
  const [a, b] = [network.open('a'), network.open('b')]
  await clock.pass(100)
  expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  return [a, b]
}

const last = (tab: FakeNetworkTab): MemoryEnd => tab.ends.at(-1)!
const send = (from: FakeNetworkTab, to: FakeNetworkTab, text: string): void =>
  from.mesh.send(to.tab, new TextEncoder().encode(text))
const base64 = (text: string): string => Buffer.from(text).toString('base64')

describe('Connecting', () => {
  test('N1 N2: the tab with the lower id makes the offer regardless of join order, and each two tabs share one connection', async () => {
    const b = network.open('b')
    await clock.pass(50)
    const a = network.open('a')
    const c = network.open('c')
    await clock.pass(100)
    expect([a.eventLog, b.eventLog, c.eventLog].map((eventLog) => eventLog.toSorted())).toEqual([
      ['up b', 'up c'],
      ['up a', 'up c'],
      ['up a', 'up b'],
    ])
    const offers = [a, b, c].map(({ signals }) =>
      signals.flatMap(({ to, bytes }) => (decodeSignal(bytes)?.type === 'offer' ? [to] : [])),
    )
    expect(offers.map((to) => to.toSorted())).toEqual([['b', 'c'], ['c'], []])
    expect([a, b, c].map(({ ends }) => ends.length)).toEqual([2, 2, 2])
  })

  test('a connection attempt times out after ten seconds and is retried with backoff', async () => {
    network.isBlocked = true
    network.signalsOnly()
    const [a, b] = [network.open('a'), network.open('b')]
    await clock.pass(9_900)
    expect([a.ends.length, b.ends.length]).toEqual([1, 1])
    await clock.pass(200_000)
    expect(a.ends.length).toBeGreaterThan(5)
    expect(a.ends.length).toBeLessThan(20)
    expect(a.ends.filter(({ isClosed: isOver }) => !isOver).length).toBeLessThanOrEqual(1)
    network.isBlocked = false
    a.mesh.retryNow()
    await clock.pass(RECONNECT_TIMEOUT)
    expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  })

  test('retryNow on the non-initiating tab makes the initiator reconnect at once', async () => {
    network.isBlocked = true
    network.signalsOnly()
    const [a, b] = [network.open('a'), network.open('b')]
    await clock.pass(100_000)
    network.isBlocked = false
    while (a.mesh.links()[0]!.state !== 'waiting') await clock.pass(10)
    b.mesh.retryNow()
    await clock.pass(50)
    expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  })

  test('signals with a wrong epoch, from the wrong side or from an invalid sender are dropped and counted', async () => {
    const [a, b] = await linked()
    const [offer] = a.signals
    const [answer] = b.signals
    b.receive('a', offer!.bytes)
    a.receive('b', answer!.bytes)
    a.receive('b', offer!.bytes)
    b.receive('a', encodeSignal({ type: 'candidates', epoch: 77, candidates: [] }))
    b.receive('b', offer!.bytes)
    await clock.pass(20_000)
    expect(b.mesh.counts).toMatchObject({ 'refused:epoch': 2, 'refused:stranger': 1, 'attempt:made': 1 })
    expect(a.mesh.counts).toMatchObject({ 'refused:epoch': 1, 'refused:wrong-side': 1, 'attempt:made': 1 })
    expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  })

  test('a new offer replaces a link that only the initiator has seen close', async () => {
    const [a, b] = await linked()
    // The initiator's end closes without the other side noticing.
    last(a).isDead = true
    last(a).close()
    await clock.pass(500)
    expect(a.eventLog).toEqual(['up b', 'down b', 'up b'])
    expect(b.eventLog).toEqual(['up a', 'down a', 'up a'])
    send(b, a, 'x')
    await clock.pass(10)
    expect(a.eventLog.at(-1)).toBe(`b says ${base64('x')}`)
  })

  test('offers from 10,000 forged tab ids do not grow the peer table beyond its limit', async () => {
    const [a] = await linked()
    for (let at = 0; at < 10_000; at += 1) {
      a.receive(`stranger${at}`, encodeSignal({ type: 'offer', epoch: 1, sdp: decodedSdp(a) }))
    }
    expect(a.mesh.links().length).toBeLessThanOrEqual(2 * LIMITS.roomTabs)
  })
})

const RECONNECT_TIMEOUT = 15_000
function decodedSdp(tab: FakeNetworkTab): string {
  const signal = decodeSignal(tab.signals[0]!.bytes)
  return signal?.type === 'offer' ? signal.sdp : ''
}

describe('Link timeout after a second of silence', () => {
  test('pings keep a link up when there is no other traffic', async () => {
    const [a, b] = await linked()
    await clock.pass(60_000)
    expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
    expect(last(a).sent).toBeLessThan(60_000 / TIMES.ping + 10)
  })

  test('N3a: a crashed peer is detected one second after its last frame', async () => {
    const [a, b] = await linked()
    last(b).isDead = true
    await clock.pass(TIMES.linkLost - TIMES.ping - 1)
    expect(a.eventLog).toEqual(['up b'])
    await clock.pass(TIMES.ping + 2)
    expect(a.eventLog).toEqual(['up b', 'down b'])
  })

  test('N3b: a tab whose own timer stalls does not drop its link, because frames may be queued behind the timer', async () => {
    const [a, b] = await linked()
    a.stall(5_000)
    await clock.pass(10_000)
    expect(a.eventLog).toEqual(['up b'])
    // The peer cannot know about the stall, so it times out.
    expect(b.eventLog).toEqual(['up a', 'down a', 'up a'])
  })

  test('a tab whose timers are always late extends the timeout only once, and still detects a dead peer', async () => {
    const [a, b] = await linked()
    last(b).isDead = true
    for (let at = 0; at < 2; at += 1) {
      a.stall(1_500)
      await clock.pass(1_500)
    }
    expect(a.eventLog).toEqual(['up b', 'down b'])
  })

  test('messages sent during a cut are dropped, and a recovered link reports `up` before any message', async () => {
    const [a, b] = await linked()
    a.mesh.cut(['b'])
    await clock.pass(1_500)
    send(a, b, 'lost')
    send(b, a, 'lost')
    a.mesh.heal()
    await clock.pass(3)
    send(a, b, 'found')
    send(b, a, 'found')
    await clock.pass(10)
    expect(a.eventLog).toEqual(['up b', 'down b', 'up b', `b says ${base64('found')}`])
    expect(b.eventLog).toEqual(['up a', 'down a', 'up a', `a says ${base64('found')}`])
    expect([a.ends.length, b.ends.length]).toEqual([1, 1])
  })

  test('a link recovers from a long cut on the same connection, whichever side made the cut', async () => {
    const [a, b] = await linked()
    a.mesh.cut(['b'])
    await clock.pass(120_000)
    a.mesh.heal()
    await clock.pass(10)
    expect([a.eventLog.at(-1), b.eventLog.at(-1), a.ends.length]).toEqual(['up b', 'up a', 1])
    b.mesh.cut(['a'])
    await clock.pass(20_000)
    b.mesh.heal()
    await clock.pass(300)
    expect([a.eventLog.at(-1), b.eventLog.at(-1), a.ends.length]).toEqual(['up b', 'up a', 1])
  })

  test('a new connection replaces a silent link once ICE has lost the peer', async () => {
    const [a, b] = await linked()
    last(a).isDead = last(b).isDead = true
    last(a).hasIce = false
    await clock.pass(3_000)
    expect([a.eventLog, b.eventLog]).toEqual([
      ['up b', 'down b', 'up b'],
      ['up a', 'down a', 'up a'],
    ])
    expect([a.ends.map(({ isClosed: isOver }) => isOver), b.ends.map(({ isClosed: isOver }) => isOver)]).toEqual([
      [true, false],
      [true, false],
    ])
  })
})

describe('Without the signaling server', () => {
  test('links and HELLO updates survive a signaling outage, and no second connection is made afterwards', async () => {
    const [a, b] = await linked()
    a.leave()
    b.leave()
    await clock.pass(30_000)
    a.mesh.setHello(new TextEncoder().encode('changed'))
    await clock.pass(10)
    expect(b.eventLog).toEqual(['up a', 'left a', 'hello a'])
    a.arrive()
    b.arrive()
    await clock.pass(30_000)
    expect([a.ends.length, b.ends.length]).toEqual([1, 1])
    expect(a.eventLog).toEqual(['up b', 'left b'])
  })

  test('the mesh does not reconnect to a tab that left the signaling room, and never to one that sent a farewell', async () => {
    const [a, b] = await linked()
    b.leave()
    last(a).isDead = last(b).isDead = true
    last(a).hasIce = last(b).hasIce = false
    last(a).close()
    await clock.pass(60_000)
    expect(a.ends.length).toBe(1)
    expect(a.mesh.links()).toEqual([])

    const c = network.open('c')
    await clock.pass(100)
    c.mesh.farewell([])
    await clock.pass(10)
    expect(a.eventLog.slice(-3)).toEqual(['up c', 'left c', 'down c'])
    // Simulates a stale socket left over from a broken connection.
    c.arrive()
    await clock.pass(60_000)
    expect(a.mesh.links()).toEqual([{ tab: 'c', state: 'gone' }])
  })
})

describe('Bulk and small messages', () => {
  const large = new Uint8Array(1024 * 1024)

  test('N4: a small message overtakes a queued large one', async () => {
    const [a, b] = await linked()
    last(a).load = LIMITS.bufferedBytes
    a.mesh.send('b', large)
    send(a, b, 'small')
    await clock.pass(10)
    expect(b.eventLog.at(-1)).toBe(`a says ${base64('small')}`)
    last(a).drain()
    await clock.pass(10)
    expect(b.eventLog).toHaveLength(3)
  })

  test('fragmentsFrom counts each fragment of a large message, and no small message', async () => {
    const [a, b] = await linked()
    send(a, b, 'small')
    await clock.pass(10)
    expect(b.mesh.fragmentsFrom('a')).toBe(0)
    a.mesh.send('b', large)
    await clock.pass(10)
    expect(b.mesh.fragmentsFrom('a')).toBeGreaterThanOrEqual(large.length / LIMITS.frameBytes)
  })

  test("messages are dropped and counted when the bulk queue or the channel's buffer is full", async () => {
    const [a, b] = await linked()
    last(a).load = LIMITS.bufferedBytes
    for (let at = 0; at < 20; at += 1) a.mesh.send('b', large)
    expect(a.mesh.counts['dropped:full']).toBe(12)
    last(a).load = LIMITS.bufferedBytes + 1
    send(a, b, 'too much')
    expect(a.mesh.counts['dropped:full']).toBe(13)
  })
})

describe('Malformed input', () => {
  test('a link stays up when it receives random frames, and counts the invalid ones', async () => {
    const [a, b] = await linked()
    const harmless = fc.uint8Array({ maxLength: 64 }).filter((bytes) => bytes[0] !== 7 && bytes[0] !== 8)
    await fc.assert(
      fc.property(harmless, (bytes) => last(b).receive(bytes)),
      { numRuns: 5_000 },
    )
    last(b).receive(null)
    last(b).receive(new Uint8Array(LIMITS.frameBytes + 1))
    await clock.pass(100)
    expect(b.mesh.counts).toMatchObject({ 'refused:not-binary': 1, 'refused:too-long': 1 })
    expect(b.mesh.counts['refused:unknown-type']).toBeGreaterThan(100)
    send(a, b, 'still here')
    await clock.pass(10)
    expect(b.eventLog.at(-1)).toBe(`a says ${base64('still here')}`)
  })

  test('links stay up when random or replayed signals arrive from any sender, and invalid ones are counted', async () => {
    const [a, b] = await linked()
    const junk = fc.oneof(
      fc.uint8Array(),
      fc.json().map((text) => new TextEncoder().encode(text)),
      fc.constantFrom(...a.signals, ...b.signals).map(({ bytes }) => bytes),
    )
    await fc.assert(
      fc.property(junk, fc.constantFrom('a', 'b', 'x', ''), (bytes, from) => {
        a.receive(from, bytes)
        b.receive(from, bytes)
      }),
      { numRuns: 2_000 },
    )
    await clock.pass(30_000)
    expect(a.mesh.counts['refused:signal']).toBeGreaterThan(100)
    expect([a.eventLog, b.eventLog]).toEqual([['up b'], ['up a']])
  })
})
