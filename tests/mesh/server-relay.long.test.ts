/** Tests relaying through the signaling server, the last resort when no other path reaches a tab. */
import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { framesIn, ServerRelay } from '../../shared/mesh/server-relay.ts'
import { LIMITS } from '../../shared/limits.ts'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

describe('N10: relaying through the signaling server', () => {
  test('two tabs with no other path connect through the server within ten seconds, and directly once that is possible', async () => {
    const clock = new MemoryClock()
    const network = new FakeNetwork(clock)
    network.isBlocked = true
    const [a, b] = [network.open('a'), network.open('b')]
    await clock.pass(10_000)
    expect([a.eventLog, b.eventLog, a.mesh.reach]).toEqual([['up b'], ['up a'], 'linked'])
    expect([a.mesh.pathTo('b'), b.mesh.pathTo('a')]).toEqual(['server', 'server'])
    const large = Uint8Array.from({ length: 100_000 }, (_, at) => at % 251)
    a.mesh.send('b', large)
    await clock.pass(3_000)
    expect(b.eventLog.at(-1)).toBe('a says pattern:100000')
    network.isBlocked = false
    await clock.pass(25_000)
    expect(a.eventLog).toEqual(['up b', 'down b', 'up b'])
    expect(a.mesh.pathTo('b')).toBe('straight')
  })

  test('two tabs switch from the server relay to a relay peer when a third tab joins', async () => {
    const clock = new MemoryClock()
    const network = new FakeNetwork(clock)
    network.part('a', 'b')
    const [a, b] = [network.open('a'), network.open('b')]
    await clock.pass(10_000)
    expect(a.mesh.pathTo('b')).toBe('server')
    network.open('c')
    await clock.pass(10_000)
    expect([a.mesh.pathTo('b'), b.mesh.pathTo('a')]).toEqual([{ over: 'c' }, { over: 'c' }])
    expect(a.eventLog).toEqual(['up b', 'up c'])
  })

  test('twelve tabs that all depend on the rate-limited server relay lose no link under heartbeat traffic', async () => {
    const clock = new MemoryClock()
    const network = new FakeNetwork(clock)
    network.isBlocked = true
    const [leader, ...others] = Array.from({ length: 12 }, (_, at) => network.open(`tab${at}`))
    const [ask, answer] = [new Uint8Array(216), new Uint8Array(109)]
    for (let beat = 0; beat < 40 * 20; beat += 1) {
      for (const other of others) {
        leader!.mesh.send(other.tab, ask)
        other.mesh.send(leader!.tab, answer)
      }
      await clock.pass(50)
    }
    for (const { eventLog } of [leader!, ...others]) {
      expect(eventLog.filter((event) => /^(?:up|down) /.test(event))).toHaveLength(others.length)
    }
  })

  test('N3c: nine tabs on the server relay lose no link while one sends bulk data to each in turn', async () => {
    const clock = new MemoryClock()
    const network = new FakeNetwork(clock)
    network.isBlocked = true
    const [sender, ...others] = Array.from({ length: 9 }, (_, at) => network.open(`tab${at}`))
    await clock.pass(10_000)
    // At 64 KiB a second, a round of eight such signals takes longer than a direct link may be silent.
    for (let second = 0; second < 10; second += 1) {
      for (const { tab } of others) sender!.mesh.send(tab, new Uint8Array(10_000))
      await clock.pass(1_000)
    }
    for (const { eventLog } of others) {
      expect(eventLog.filter((event) => /^(?:up|down) tab0/.test(event))).toEqual(['up tab0'])
    }
  })

  test.each([
    { tabs: 7, maxBytes: 100, perSecond: 70 },
    { tabs: 7, maxBytes: 15_000, perSecond: 10 },
    { tabs: 29, maxBytes: 100, perSecond: 180 },
  ])(
    'after a burst, $tabs tabs get at most $perSecond signals and 64 KiB a second, with frames of up to $maxBytes bytes',
    async ({ tabs, maxBytes, perSecond }) => {
      const clock = new MemoryClock()
      const sent: { readonly at: number; readonly bytes: number }[] = []
      const relay = new ServerRelay({
        now: () => clock.now(),
        signal: (_, bytes) => sent.push({ at: clock.now(), bytes: bytes.byteLength }),
        involvesKeeper: () => false,
        hasUnlimitedSignals: false,
      })
      for (let at = 0; at < 30_000; at += 4) {
        relay.send(`tab${at % tabs}`, new Uint8Array((at * 37) % maxBytes))
        relay.tick()
        await clock.pass(4)
      }
      expect(sent.length).toBeGreaterThan(10 * perSecond)
      expect(sent.length).toBeLessThanOrEqual(30.5 * perSecond)
      expect(sent.reduce((sum, { bytes }) => sum + bytes, 0)).toBeLessThan(31 * 64 * 1024)
      expect(Math.max(...sent.map(({ bytes }) => bytes))).toBeLessThan(LIMITS.signalBytes)
    },
  )

  test('frames batched into signals are unpacked unchanged, and unpacking random bytes does not throw', async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 300 }), { minLength: 1, maxLength: 10 }), (frames) => {
        const signals: Uint8Array[] = []
        let now = 0
        const relay = new ServerRelay({
          now: () => now,
          signal: (_, bytes) => signals.push(bytes),
          involvesKeeper: () => false,
          hasUnlimitedSignals: false,
        })
        for (const frame of frames) relay.send('b', frame)
        now = 1_000
        relay.tick()
        expect(signals.flatMap((signal) => framesIn(signal) ?? [])).toEqual(frames)
      }),
    )
    await fc.assert(fc.property(fc.uint8Array(), (bytes) => void framesIn(bytes)))
  })

  test('the small frames of one task share a signal, and a reply soon after is not delayed', () => {
    const { relay, signals, advance } = pacedRelay({ toKeeper: false })
    for (const size of [1, 2, 3]) relay.send('b', new Uint8Array(size))
    advance()
    relay.send('b', new Uint8Array(4))
    advance()
    expect(signals.map((signal) => framesIn(signal)!.length)).toEqual([3, 1])
  })
})

describe('N13: signals to a keeper', () => {
  test('an edit leaves at once although the tab acknowledges twenty heartbeats a second', () => {
    const { relay, signals, advance } = pacedRelay({ toKeeper: true })
    for (let at = 0; at < 10_000; at += 1) {
      const frames = Number(at % 50 === 0) + 2 * Number(at % 101 === 0)
      const before = signals.length
      for (let frame = 0; frame < frames; frame += 1) relay.send('keeper', new Uint8Array(200))
      expect(signals.length - before).toBe(frames)
      advance()
    }
  })

  test.each([
    { bytes: 100, perSecond: 200 },
    { bytes: 15_000, perSecond: 22 },
  ])('a flood of $bytes-byte frames is paced to $perSecond signals a second', ({ bytes, perSecond }) => {
    const { relay, signals, advance } = pacedRelay({ toKeeper: true })
    for (let at = 0; at < 9_500; at += 1) {
      relay.send('keeper', new Uint8Array(bytes))
      advance()
    }
    // The burst adds half a second.
    expect(Math.round(signals.length / 10)).toBe(perSecond)
  })
})

/** `advance` lets a millisecond pass. */
function pacedRelay({ toKeeper }: { readonly toKeeper: boolean }) {
  const signals: Uint8Array[] = []
  let now = 0
  const relay = new ServerRelay({
    now: () => now,
    signal: (_, bytes) => signals.push(bytes),
    involvesKeeper: () => toKeeper,
    hasUnlimitedSignals: false,
  })
  const advance = (): void => {
    now += 1
    relay.tick()
  }
  return { relay, signals, advance }
}
