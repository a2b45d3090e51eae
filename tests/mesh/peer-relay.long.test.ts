/** Tests relaying through a third tab between two tabs without a direct link. Runs in virtual time. */
import { beforeEach, describe, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { FakeNetwork, type FakeNetworkTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

let clock: MemoryClock
let network: FakeNetwork

beforeEach(() => {
  clock = new MemoryClock()
  network = new FakeNetwork(clock)
})

async function linked(...names: readonly string[]): Promise<readonly FakeNetworkTab[]> {
  const tabs = names.map((name) => network.open(name))
  await clock.pass(100)
  for (const tab of tabs) expect(tab.eventLog).toHaveLength(names.length - 1)
  return tabs
}

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text)
const base64 = (text: string): string => Buffer.from(text).toString('base64')
/** True if both receive each other's messages. */
async function canExchangeMessages(one: FakeNetworkTab, other: FakeNetworkTab, text: string): Promise<boolean> {
  one.mesh.send(other.tab, bytesOf(text))
  other.mesh.send(one.tab, bytesOf(text))
  await clock.pass(10)
  return (
    other.eventLog.includes(`${one.tab} says ${base64(text)}`) &&
    one.eventLog.includes(`${other.tab} says ${base64(text)}`)
  )
}
const relayedCount = (tab: FakeNetworkTab): number => tab.mesh.counts['carried'] ?? 0

describe('N7: relaying through a third tab', () => {
  test('two tabs reconnect through a relay peer as soon as their direct link times out', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    network.part('a', 'b')
    await clock.pass(1_400)
    expect(a!.eventLog).toEqual(['up b', 'up c', 'down b', 'up b'])
    expect(await canExchangeMessages(a!, b!, 'round')).toBe(true)
    expect(relayedCount(c!)).toBeGreaterThan(0)
  })

  test('a relayed link stays up for five minutes while the direct link is cut', async () => {
    const [a, b] = await linked('a', 'b', 'c')
    network.part('a', 'b')
    await clock.pass(300_000)
    expect([a!.eventLog.length, b!.eventLog.length]).toEqual([4, 4])
    expect(await canExchangeMessages(a!, b!, 'still')).toBe(true)
  })

  test('two tabs switch to a relay peer when their direct link fails in one direction only', async () => {
    const [a, b] = await linked('a', 'b', 'c')
    network.blockIncoming('b', 'a')
    await clock.pass(2_500)
    expect(await canExchangeMessages(a!, b!, 'both ways')).toBe(true)
    await clock.pass(60_000)
    expect([
      a!.eventLog.filter((event) => event === 'up b').length,
      b!.eventLog.filter((event) => event === 'up a').length,
    ]).toEqual([2, 2])
  })

  test('a new tab that can reach only one of two tabs is relayed to the other within four seconds', async () => {
    const [a] = await linked('a', 'b')
    network.part('a', 'c')
    const c = network.open('c')
    await clock.pass(3_900)
    expect(await canExchangeMessages(a!, c, 'welcome')).toBe(true)
  })

  test('relaying stops as soon as the direct link is restored', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    network.part('a', 'b')
    for (const tab of [a!, b!]) for (const end of tab.ends) if (end.hasIce) end.hasIce = false
    await clock.pass(60_000)
    network.heal()
    // Unlike a real channel, this one has dropped the earlier HELLOs, so the link waits for its backoff (N3e).
    await clock.pass(4_500)
    const before = relayedCount(c!)
    expect(await canExchangeMessages(a!, b!, 'straight')).toBe(true)
    await clock.pass(10_000)
    expect(relayedCount(c!)).toBe(before)
  })

  test('another tab takes over relaying when the relay peer crashes', async () => {
    const [a, b, c, d] = await linked('a', 'b', 'c', 'd')
    network.part('a', 'b')
    await clock.pass(2_000)
    const [relayPeer, other] = relayedCount(c!) > 0 ? [c!, d!] : [d!, c!]
    for (const end of relayPeer.ends) end.isDead = true
    await clock.pass(2_500)
    expect(await canExchangeMessages(a!, b!, 'by another')).toBe(true)
    expect(relayedCount(other)).toBeGreaterThan(0)
  })

  test("a closing tab's farewell reaches a relayed peer before the link to the relay peer closes", async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    network.part('a', 'b')
    await clock.pass(2_000)
    a!.mesh.farewell([
      { tab: 'c', message: bytesOf('bye c') },
      { tab: 'b', message: bytesOf('bye b') },
    ])
    await clock.pass(10)
    expect(b!.eventLog.slice(-2)).toEqual([`a says ${base64('bye b')}`, 'down a'])
    expect(c!.eventLog.slice(-2)).toEqual([`a says ${base64('bye c')}`, 'down a'])
    expect(b!.mesh.links()).toContainEqual({ tab: 'a', state: 'gone' })
  })

  test('`cut` blocks relayed paths to a tab too, whereas `part` allows relaying', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    a!.mesh.cut(['b'])
    await clock.pass(60_000)
    expect([a!.eventLog, b!.eventLog]).toEqual([
      ['up b', 'up c', 'down b'],
      ['up a', 'up c', 'down a'],
    ])
    a!.mesh.heal()
    a!.mesh.part(['b'])
    await clock.pass(2_000)
    expect(await canExchangeMessages(a!, b!, 'over c')).toBe(true)
    expect(relayedCount(c!)).toBeGreaterThan(0)
  })
})

describe("N8: limits on a relay peer's load", () => {
  const sentBy = (tab: FakeNetworkTab): number => tab.ends.reduce((sum, end) => sum + end.sentBytes, 0)

  test('a relay peer forwards about as much as its own traffic when the relayed tabs send at the same rate', async () => {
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
    network.part('a', 'b')
    await clock.pass(2_000)
    const all = await talk()
    expect(all).toBeGreaterThan(own)
    // The relay peer receives as much as it sends. Each fragment also has a tab id and encryption overhead.
    expect(all - own).toBeLessThan(2.2 * own)
  })

  test('a relay peer drops traffic beyond its relay budget', async () => {
    const names = ['a', 'b', 'd', 'e', 'f']
    const [c, ...others] = await linked('c', ...names)
    for (const one of names) for (const other of names) if (one < other) network.part(one, other)
    await clock.pass(2_000)
    const before = sentBy(c!)
    for (let second = 0; second < 20; second += 1) {
      for (const one of others) for (const to of names) if (to !== one.tab) one.mesh.send(to, new Uint8Array(200_000))
      await clock.pass(1_000)
    }
    expect(c!.mesh.counts['dropped:carried']).toBeGreaterThan(0)
    expect(sentBy(c!) - before).toBeLessThan((1 + 20 / 4 + 1) * 1024 * 1024)
  })

  test('tabs that are three hops apart use the server relay, because peer relaying is limited to two hops', async () => {
    const [a, b, c, d] = await linked('a', 'b', 'c', 'd')
    network.part('a', 'b')
    network.part('a', 'd')
    network.part('b', 'c')
    await clock.pass(10_000)
    expect(await canExchangeMessages(a!, d!, 'over c')).toBe(true)
    expect(await canExchangeMessages(b!, c!, 'over d')).toBe(true)
    expect([a!.mesh.pathTo('b'), b!.mesh.pathTo('a')]).toEqual(['server', 'server'])
  })

  test('a large relayed message arrives intact, and excess traffic is dropped at the sender rather than at the relay peer', async () => {
    const [a, b, c] = await linked('a', 'b', 'c')
    network.part('a', 'b')
    await clock.pass(2_000)
    const large = Uint8Array.from({ length: 300_000 }, (_, at) => at % 251)
    a!.mesh.send('b', large)
    await clock.pass(3_000)
    expect(b!.eventLog.at(-1)).toBe('a says pattern:300000')
    for (let at = 0; at < 100; at += 1) a!.mesh.send('b', new Uint8Array(LIMITS.messageBytes / 4))
    expect(a!.mesh.counts['dropped:full']).toBeGreaterThan(50)
    await clock.pass(1_000)
    expect(c!.mesh.counts['dropped:carried']).toBe(undefined)
  })
})
