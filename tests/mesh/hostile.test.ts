/**
 * Tests the mesh against a hostile signaling server that swaps, replays, reflects, forges and withholds signals. The
 * server must learn nothing.
 */
import { beforeEach, describe, expect, test } from 'vitest'
import { decodeFrame, encodeFrame } from '../../shared/mesh/frames.ts'
import { generateTabId } from '../../shared/mesh/tab-id.ts'
import { encodeSignal } from '../../shared/mesh/signals.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { FakeNetwork, type FakeNetworkTab, type MemoryEnd, type Secrecy } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const { signalKey } = keysOf('AAECAwQFBgcICQoLDA0ODw')
const idOf = (fill: number): string => generateTabId(signalKey, new Uint8Array(12).fill(fill))
const [A, B] = [idOf(1), idOf(2)]
const ours: Secrecy = { signalKey }
/** Ids below and above every real id, so that the forged tab plays both the offerer and the answerer. */
const FORGED_IDS = ['0000', 'zzzz'] as const

let clock: MemoryClock
let network: FakeNetwork

beforeEach(() => {
  clock = new MemoryClock()
  network = new FakeNetwork(clock)
})

const framesAt = (tab: FakeNetworkTab): readonly unknown[] =>
  tab.ends.flatMap(({ receivedFrames: heard }) => heard).map((bytes) => decodeFrame(bytes))

/** Sets up a man in the middle: two impostors with the ids of `a` and `b` each receive the other real tab's signals. */
function manInTheMiddle(a: FakeNetworkTab, b: FakeNetworkTab): readonly FakeNetworkTab[] {
  const [asA, asB] = [network.impersonate(a.tab), network.impersonate(b.tab)]
  network.forwardSignal = (from, to, bytes) => {
    if (from === a) asB.receive(a.tab, bytes)
    else if (from === b) asA.receive(b.tab, bytes)
    else network.deliver(from.tab, to, bytes)
  }
  return [asA, asB]
}

describe('N11: a signaling server that substitutes its own DTLS fingerprints', () => {
  test('a man-in-the-middle server connects to two tabs that do not encrypt their signals, and reads their HELLOs', async () => {
    const spies = manInTheMiddle(network.open('a'), network.open('b'))
    await clock.pass(30_000)
    expect(spies.map(({ eventLog }) => eventLog)).toEqual([['up b'], ['up a']])
  })

  test('a man-in-the-middle server receives no frames from tabs that know the secret, and its forged signals are counted', async () => {
    const [a, b] = [network.open(A, ours), network.open(B, ours)]
    const spies = manInTheMiddle(a, b)
    await clock.pass(60_000)
    expect(spies.flatMap(framesAt)).toEqual([])
    expect([a, b, ...spies].flatMap(({ eventLog }) => eventLog)).toEqual([])
    const texts = [...a.signals, ...b.signals].map(({ bytes }) => Buffer.from(bytes).toString('latin1'))
    expect(texts.length).toBeGreaterThan(0)
    expect(texts.filter((text) => /fingerprint|offer|want/.test(text))).toEqual([])
    expect(b.mesh.counts['refused:seal']).toBeGreaterThan(0)
  })
})

test('replayed, delayed and reflected signals do not disturb a link or cause new attempts', async () => {
  const [a, b] = [network.open(A, ours), network.open(B, ours)]
  const replays: (() => void)[] = []
  network.forwardSignal = (from, to, bytes) => {
    const spread = (): void => {
      for (const [sender, receiver] of [
        [from.tab, to],
        [to, from.tab],
        [from.tab, from.tab],
      ] as const) {
        network.deliver(sender, receiver, bytes)
      }
    }
    replays.push(spread)
    spread()
    spread()
  }
  await clock.pass(1_000)
  for (const spread of replays.toReversed()) spread()
  await clock.pass(60_000)
  expect([a.eventLog, b.eventLog]).toEqual([[`up ${B}`], [`up ${A}`]])
  expect([a, b].map(({ mesh }) => mesh.counts['attempt:made'])).toEqual([1, 1])
})

describe('N12c: a tab whose id does not prove the secret', () => {
  const RELOAD = { ok: true, value: { type: 'refuse', reason: 'protocol' } }

  test.each(FORGED_IDS)('an unproven tab with id %s receives nothing but a request to reload', async (name) => {
    const a = network.open(A, ours)
    const stranger = network.open(name)
    await clock.pass(60_000)
    expect(framesAt(stranger)).toEqual([RELOAD])
    expect([a.eventLog, stranger.eventLog]).toEqual([[], [`refused ${A}`]])
  })

  test.each(FORGED_IDS)('an unproven tab with id %s gets no message, however it is sent', async (name) => {
    const a = network.open(A, ours)
    const stranger = network.open(name)
    const message = new TextEncoder().encode('Tent')
    for (let ms = 0; ms < 1_000; ms++) {
      a.mesh.setHello(Uint8Array.of(ms))
      a.mesh.send(name, message)
      a.mesh.sendLowPriority(name, message)
      expect([a.mesh.sendEarly(message), a.mesh.broadcastEarly(message)]).toEqual([null, []])
      await clock.pass(1)
    }
    expect(framesAt(stranger)).toEqual([RELOAD])
  })

  test('an unproven tab is refused only after its first frame, which shows that its end of the channel is open', async () => {
    const a = network.open(A, ours)
    const stranger = network.open('zzzz')
    while (stranger.ends.length === 0) await clock.pass(1)
    const [end] = stranger.ends as [MemoryEnd]
    const send = end.send.bind(end)
    end.send = () => true
    await clock.pass(2_000)
    expect(framesAt(stranger)).toEqual([])
    send(encodeFrame({ type: 'ping' }))
    await clock.pass(1_000)
    expect([framesAt(stranger), a.eventLog]).toEqual([[RELOAD], []])
  })

  test('a refusal from an unproven tab is ignored', async () => {
    const a = network.open(A, ours)
    const stranger = network.open('zzzz')
    while (stranger.ends.length === 0) await clock.pass(1)
    const [end] = stranger.ends as [MemoryEnd]
    const send = end.send.bind(end)
    end.send = () => send(encodeFrame({ type: 'refuse', reason: 'copied' }))
    await clock.pass(60_000)
    expect([framesAt(a), a.eventLog]).toEqual([[{ ok: true, value: { type: 'refuse', reason: 'copied' } }], []])
  })

  test('a plaintext signal sent under a proven tab id is refused', async () => {
    const a = network.open(A, ours)
    network.open(B, ours)
    network.forwardSignal = () => {}
    await clock.pass(1_000)
    a.receive(B, encodeSignal({ type: 'want' }))
    expect(a.mesh.counts).toMatchObject({ 'refused:seal': 1 })
  })
})

test('tabs stay unconnected while the server withholds their signals, and connect directly once it stops', async () => {
  const [a, b] = [network.open(A, ours), network.open(B, ours)]
  network.forwardSignal = () => {}
  await clock.pass(60_000)
  expect([a.eventLog, b.eventLog, a.mesh.reach]).toEqual([[], [], 'apart'])
  network.forwardSignal = (from, to, bytes) => network.deliver(from.tab, to, bytes)
  await clock.pass(60_000)
  expect([a.eventLog.at(-1), b.eventLog.at(-1), a.mesh.pathTo(B)]).toEqual([`up ${B}`, `up ${A}`, 'straight'])
})

test('a server-relayed message is delivered once, intact and only to its addressee, even if the server replays, modifies and misroutes it', async () => {
  network.isBlocked = true
  const [a, b] = [network.open(A, ours), network.open(B, ours)]
  const spy = network.open('zzzz')
  network.forwardSignal = (from, to, bytes) => {
    const changed = bytes.map((byte, at) => (at === bytes.length - 1 ? byte ^ 1 : byte))
    for (const receiver of [to, from.tab, spy.tab]) {
      for (const copy of [changed, bytes, bytes]) network.deliver(from.tab, receiver, copy)
    }
  }
  await clock.pass(15_000)
  expect([a.mesh.pathTo(B), b.mesh.pathTo(A)]).toEqual(['server', 'server'])
  a.mesh.send(B, new TextEncoder().encode('Tent'))
  await clock.pass(1_000)
  expect([a.eventLog, b.eventLog]).toEqual([
    [`up ${B}`],
    [`up ${A}`, `${A} says ${Buffer.from('Tent').toString('base64')}`],
  ])
  expect([spy.eventLog, framesAt(spy)]).toEqual([[], []])
})
