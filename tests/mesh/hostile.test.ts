/** A hostile signaling server may swap, repeat, reflect, invent and withhold signals. It learns nothing. */
import { beforeEach, describe, expect, test } from 'vitest'
import { decodeFrame } from '../../shared/mesh/frames.ts'
import { mintTab } from '../../shared/mesh/tab-id.ts'
import { encodeSignal } from '../../shared/mesh/signals.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { MemoryAir, type AirTab, type Secrecy } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const { signalKey } = keysOf('AAECAwQFBgcICQoLDA0ODw')
const idOf = (fill: number): string => mintTab(signalKey, new Uint8Array(12).fill(fill))
const [A, B] = [idOf(1), idOf(2)]
const MEMBER = 'hello of a member'
const ours: Secrecy = { signalKey, admits: (hello) => new TextDecoder().decode(hello) === MEMBER }
/** Lower and higher than every real id, so that the invented tab initiates or answers. */
const MADE_UP = ['0000', 'zzzz'] as const

let clock: MemoryClock
let air: MemoryAir

beforeEach(() => {
  clock = new MemoryClock()
  air = new MemoryAir(clock)
})

const framesAt = (tab: AirTab): readonly unknown[] => tab.ends.flatMap(({ heard }) => heard).map((bytes) => decodeFrame(bytes))

/** Between `a` and `b` are two pages with their names, each of which talks to the other one. */
function betweenThem(a: AirTab, b: AirTab): readonly AirTab[] {
  const [asA, asB] = [air.intrude(a.tab), air.intrude(b.tab)]
  air.carry = (from, to, bytes) => {
    if (from === a) asB.receive(a.tab, bytes)
    else if (from === b) asA.receive(b.tab, bytes)
    else air.deliver(from.tab, to, bytes)
  }
  return [asA, asB]
}

describe('N11: a signaling server that puts its own fingerprints into the signals', () => {
  test('is linked with both tabs of an older build, and reads their hellos', async () => {
    const spies = betweenThem(air.open('a'), air.open('b'))
    await clock.pass(30_000)
    expect(spies.map(({ told }) => told)).toEqual([['up b'], ['up a']])
  })

  test('hears nothing of tabs that know the secret, and they count what it made up', async () => {
    const [a, b] = [air.open(A, ours), air.open(B, ours)]
    const spies = betweenThem(a, b)
    await clock.pass(60_000)
    expect(spies.flatMap(framesAt)).toEqual([])
    expect([a, b, ...spies].flatMap(({ told }) => told)).toEqual([])
    const texts = [...a.signals, ...b.signals].map(({ bytes }) => Buffer.from(bytes).toString('latin1'))
    expect(texts.length).toBeGreaterThan(0)
    expect(texts.filter((text) => /fingerprint|offer|want/.test(text))).toEqual([])
    expect(b.mesh.counts['refused:seal']).toBeGreaterThan(0)
  })
})

test('signals that come again, late, or back to their sender change nothing', async () => {
  const [a, b] = [air.open(A, ours), air.open(B, ours)]
  const said: (() => void)[] = []
  air.carry = (from, to, bytes) => {
    const spread = (): void => {
      for (const [sender, receiver] of [
        [from.tab, to],
        [to, from.tab],
        [from.tab, from.tab],
      ] as const)
        air.deliver(sender, receiver, bytes)
    }
    said.push(spread)
    spread()
    spread()
  }
  await clock.pass(1_000)
  for (const spread of said.toReversed()) spread()
  await clock.pass(60_000)
  expect([a.told, b.told]).toEqual([[`up ${B}`], [`up ${A}`]])
  expect([a, b].map(({ mesh }) => mesh.counts['attempt:made'])).toEqual([1, 1])
})

describe('N12: a tab that does not show the secret', () => {
  test.each(MADE_UP)('is told to reload and nothing else, if it is called %s', async (name) => {
    const a = air.open(A, ours)
    const stranger = air.open(name)
    await clock.pass(60_000)
    expect(framesAt(stranger)).toEqual([{ ok: true, value: { type: 'refuse', reason: 'protocol' } }])
    expect([a.told, stranger.told]).toEqual([[], [`refused ${A}`]])
  })

  test.each(MADE_UP)('is linked once it hosts a member of the list, if it is called %s', async (name) => {
    const a = air.open(A, ours)
    const older = air.open(name)
    await clock.pass(1_000)
    expect(framesAt(older)).toEqual([])
    older.mesh.setHello(new TextEncoder().encode(MEMBER))
    await clock.pass(1_000)
    expect([a.told, older.told]).toEqual([[`up ${name}`], [`up ${A}`]])
  })

  test('is not believed when it says that this page is too old, or copied', async () => {
    const a = air.open(A, ours)
    const stranger = air.open('zzzz')
    await clock.pass(1_000)
    stranger.mesh.refuse(A, 'copied')
    await clock.pass(60_000)
    expect(a.told).toEqual([])
  })

  test('cannot speak openly under a name that shows it', async () => {
    const a = air.open(A, ours)
    air.open(B, ours)
    air.carry = () => {}
    await clock.pass(1_000)
    a.receive(B, encodeSignal({ type: 'want' }))
    expect(a.mesh.counts).toMatchObject({ 'refused:seal': 1 })
  })
})

test('a tab that withholds signals keeps others apart, and gains nothing', async () => {
  const [a, b] = [air.open(A, ours), air.open(B, ours)]
  air.carry = () => {}
  await clock.pass(60_000)
  expect([a.told, b.told, a.mesh.reach]).toEqual([[], [], 'apart'])
  air.carry = (from, to, bytes) => air.deliver(from.tab, to, bytes)
  await clock.pass(60_000)
  expect([a.told.at(-1), b.told.at(-1), a.mesh.wayTo(B)]).toEqual([`up ${B}`, `up ${A}`, 'straight'])
})

test('frames that it passes on as the last resort are heard once, unchanged, and by nobody else', async () => {
  air.isBlocked = true
  const [a, b] = [air.open(A, ours), air.open(B, ours)]
  const spy = air.open('zzzz')
  air.carry = (from, to, bytes) => {
    const changed = bytes.map((byte, at) => (at === bytes.length - 1 ? byte ^ 1 : byte))
    for (const receiver of [to, from.tab, spy.tab]) for (const copy of [changed, bytes, bytes]) air.deliver(from.tab, receiver, copy)
  }
  await clock.pass(15_000)
  expect([a.mesh.wayTo(B), b.mesh.wayTo(A)]).toEqual(['server', 'server'])
  a.mesh.send(B, new TextEncoder().encode('Tent'))
  await clock.pass(1_000)
  expect([a.told, b.told]).toEqual([[`up ${B}`], [`up ${A}`, `${A} says ${Buffer.from('Tent').toString('base64')}`]])
  expect([spy.told, framesAt(spy)]).toEqual([[], []])
})
