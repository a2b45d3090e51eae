/** Frames between two tabs without a link are carried by a third one, in virtual time. */
import { beforeEach, describe, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { MemoryAir, type AirTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

let clock: MemoryClock
let air: MemoryAir

beforeEach(() => {
  clock = new MemoryClock()
  air = new MemoryAir(clock)
})

async function linked(...names: readonly string[]): Promise<readonly AirTab[]> {
  const tabs = names.map((name) => air.open(name))
  await clock.pass(100)
  for (const tab of tabs) expect(tab.told).toHaveLength(names.length - 1)
  return tabs
}

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text)
const says = (text: string): string => Buffer.from(text).toString('base64')
/** True if both receive each other's messages. */
async function areInTouch(one: AirTab, other: AirTab, word: string): Promise<boolean> {
  one.mesh.send(other.tab, bytesOf(word))
  other.mesh.send(one.tab, bytesOf(word))
  await clock.pass(10)
  return other.told.includes(`${one.tab} says ${says(word)}`) && one.told.includes(`${other.tab} says ${says(word)}`)
}
const carried = (tab: AirTab): number => tab.mesh.counts['carried'] ?? 0

describe('N7: frames go over a third tab if there is no direct link', () => {
  test('two that lost each other are in touch again as soon as they know it', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    air.part('a', 'b')
    await clock.pass(1_400)
    expect(a!.told).toEqual(['up b', 'up c', 'down b', 'up b'])
    expect(await areInTouch(a!, b!, 'round')).toBe(true)
    expect(carried(c!)).toBeGreaterThan(0)
  })

  test('it stays up for as long as it is needed', async () => {
    const [a, b] = await linked('a', 'b', 'c')
    air.part('a', 'b')
    await clock.pass(300_000)
    expect([a!.told.length, b!.told.length]).toEqual([4, 4])
    expect(await areInTouch(a!, b!, 'still')).toBe(true)
  })

  test('a tab that hears the other but is not heard is helped as fast', async () => {
    const [a, b] = await linked('a', 'b', 'c')
    air.deafen('b', 'a')
    await clock.pass(2_500)
    expect(await areInTouch(a!, b!, 'both ways')).toBe(true)
    await clock.pass(60_000)
    expect([a!.told.filter((event) => event === 'up b').length, b!.told.filter((event) => event === 'up a').length]).toEqual([2, 2])
  })

  test('a newcomer that reaches only one of two has both within four seconds', async () => {
    const [a] = await linked('a', 'b')
    air.part('a', 'c')
    const c = air.open('c')
    await clock.pass(3_900)
    expect(await areInTouch(a!, c, 'welcome')).toBe(true)
  })

  test('a direct link takes over as soon as there is one, and nothing is carried any more', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    air.part('a', 'b')
    for (const tab of [a!, b!]) for (const end of tab.ends) if (end.hasIce) end.hasIce = false
    await clock.pass(60_000)
    air.heal()
    await clock.pass(500)
    const before = carried(c!)
    expect(await areInTouch(a!, b!, 'straight')).toBe(true)
    await clock.pass(10_000)
    expect(carried(c!)).toBe(before)
  })

  test('another tab takes over from a carrier that goes, without a word or with one', async () => {
    const [a, b, c, d] = await linked('a', 'b', 'c', 'd')
    air.part('a', 'b')
    await clock.pass(2_000)
    const [carrier, other] = carried(c!) > 0 ? [c!, d!] : [d!, c!]
    for (const end of carrier.ends) end.isDead = true
    await clock.pass(2_500)
    expect(await areInTouch(a!, b!, 'by another')).toBe(true)
    expect(carried(other)).toBeGreaterThan(0)
  })

  test('a farewell goes the long way too, before the carrier hears its own', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    air.part('a', 'b')
    await clock.pass(2_000)
    a!.mesh.farewell([
      { tab: 'c', message: bytesOf('bye c') },
      { tab: 'b', message: bytesOf('bye b') },
    ])
    await clock.pass(10)
    expect(b!.told.slice(-2)).toEqual([`a says ${says('bye b')}`, 'down a'])
    expect(c!.told.slice(-2)).toEqual([`a says ${says('bye c')}`, 'down a'])
    expect(b!.mesh.links()).toContainEqual({ tab: 'a', state: 'gone' })
  })

  test('a tab that is cut off by the fault switch is reached by no other way', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    a!.mesh.cut(['b'])
    await clock.pass(60_000)
    expect([a!.told, b!.told]).toEqual([
      ['up b', 'up c', 'down b'],
      ['up a', 'up c', 'down a'],
    ])
    a!.mesh.heal()
    a!.mesh.part(['b'])
    await clock.pass(2_000)
    expect(await areInTouch(a!, b!, 'over c')).toBe(true)
    expect(carried(c!)).toBeGreaterThan(0)
  })
})

describe('N8: a carrier is a help, not a victim', () => {
  const sentBy = (tab: AirTab): number => tab.ends.reduce((sum, end) => sum + end.sentBytes, 0)

  test('it passes on no more than it says and hears itself, where two others talk as much as it does', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    const talk = async (): Promise<number> => {
      const before = sentBy(c!)
      for (let beat = 0; beat < 200; beat += 1) {
        for (const other of ['b', 'c']) a!.mesh.send(other, new Uint8Array(1_000))
        for (const other of [b!, c!]) other.mesh.send('a', new Uint8Array(1_000))
        await clock.pass(50)
      }
      return sentBy(c!) - before
    }
    const own = await talk()
    air.part('a', 'b')
    await clock.pass(2_000)
    const all = await talk()
    expect(all).toBeGreaterThan(own)
    // The carrier receives as much as it sends. Each piece also has names and a seal.
    expect(all - own).toBeLessThan(2.2 * own)
  })

  test('if many want more of it than that, the rest is dropped', async () => {
    const names = ['a', 'b', 'd', 'e', 'f']
    const [c, ...others] = await linked('c', ...names)
    for (const one of names) for (const other of names) if (one < other) air.part(one, other)
    await clock.pass(2_000)
    const before = sentBy(c!)
    for (let second = 0; second < 20; second += 1) {
      for (const one of others) for (const to of names) if (to !== one.tab) one.mesh.send(to, new Uint8Array(200_000))
      await clock.pass(1_000)
    }
    expect(c!.mesh.counts['dropped:carried']).toBeGreaterThan(0)
    expect(sentBy(c!) - before).toBeLessThan((1 + 20 / 4 + 1) * 1024 * 1024)
  })

  test('nothing makes more than two hops', async () => {
    const [a, b, c, d] = await linked('a', 'b', 'c', 'd')
    air.part('a', 'b')
    air.part('a', 'd')
    air.part('b', 'c')
    await clock.pass(10_000)
    expect(await areInTouch(a!, d!, 'over c')).toBe(true)
    expect(await areInTouch(b!, c!, 'over d')).toBe(true)
    expect([a!.mesh.wayTo('b'), b!.mesh.wayTo('a')]).toEqual(['server', 'server'])
  })

  test('more than it can bear is dropped at its source, and a large message arrives whole', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    air.part('a', 'b')
    await clock.pass(2_000)
    const large = Uint8Array.from({ length: 300_000 }, (_, at) => at % 251)
    a!.mesh.send('b', large)
    await clock.pass(3_000)
    expect(b!.told.at(-1)).toBe('a says pattern:300000')
    for (let at = 0; at < 100; at += 1) a!.mesh.send('b', new Uint8Array(LIMITS.messageBytes / 4))
    expect(a!.mesh.counts['dropped:full']).toBeGreaterThan(50)
    await clock.pass(1_000)
    expect(c!.mesh.counts['dropped:carried']).toBe(undefined)
  })
})
