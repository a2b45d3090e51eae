/** N18: a message that is sent before there is a link, and the large reply to it. */
import { expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { encodeBroadcast } from '../../shared/wire/broadcast-frame.ts'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const ROUND_TRIP = 100
/** The event log shows it in base64, as `aGk=`. */
const HI = new TextEncoder().encode('hi')

/** `b` has just joined the room of `a`. */
async function joined() {
  const clock = new MemoryClock()
  const network = new FakeNetwork(clock)
  network.roundTrip = ROUND_TRIP
  const a = network.open('a')
  await clock.pass(1_000)
  const b = network.open('b')
  await clock.pass(ROUND_TRIP)
  return { clock, network, a, b }
}

test('N18a: an early message arrives with the first signal, and the direct link later replaces the relayed one', async () => {
  const { clock, a, b } = await joined()
  expect(b.mesh.sendEarly(HI)).toBe('a')
  await clock.pass(ROUND_TRIP)
  expect(a.eventLog).toEqual(['up b', 'b says aGk='])
  a.mesh.send('b', HI)
  await clock.pass(ROUND_TRIP)
  expect(b.eventLog).toEqual(['up a', 'a says aGk='])
  expect([a.mesh.pathTo('b'), b.mesh.pathTo('a')]).toEqual(['straight', 'straight'])
  await clock.pass(10_000)
  expect(a.eventLog).toEqual(['up b', 'b says aGk=', 'down b', 'up b'])
})

test('N18a: an early message is sent again if the direct link comes up first', async () => {
  const { clock, network, a, b } = await joined()
  network.signalsOnly()
  b.mesh.sendEarly(HI)
  await clock.pass(10_000)
  expect(a.eventLog).toEqual(['up b', 'b says aGk='])
})

test('N18c: a reply of 1 MiB passes the server at once, and a further one at the normal rate', async () => {
  const { clock, network, a, b } = await joined()
  network.isBlocked = true
  b.mesh.sendEarly(HI)
  await clock.pass(ROUND_TRIP)
  const large = Uint8Array.from({ length: 1024 * 1024 }, (_, at) => at % 251)
  for (let k = 0; k < 2; k++) a.mesh.send('b', large)
  await clock.pass(ROUND_TRIP)
  expect(b.eventLog).toEqual(['up a', `a says pattern:${large.length}`])
  expect(a.signals.length).toBeLessThan(2 * LIMITS.roomTabs)
  await clock.pass(30_000)
  expect(b.eventLog).toHaveLength(3)
})

test('N18a: nothing is sent early in an empty room, and each tab is asked by eight newcomers', async () => {
  const clock = new MemoryClock()
  const network = new FakeNetwork(clock)
  network.topologyRules = { others: 1 }
  const asked = []
  for (const name of 'abcdefghijk') {
    const { mesh } = network.open(name)
    await clock.pass(1)
    asked.push(mesh.sendEarly(HI) ?? '-')
  }
  expect(asked.join('')).toBe('-aaaaaaaabb')
})

/** Like `joined`, but `a` has a relayed connection to `b`, and their direct link is still connecting. */
async function relayed() {
  const fixture = await joined()
  fixture.b.mesh.sendEarly(HI)
  await fixture.clock.pass(ROUND_TRIP)
  return fixture
}

const broadcastOf = (value: number): Uint8Array => encodeBroadcast([new TextEncoder().encode(String(value))])
const eventOf = (message: Uint8Array): string => `a says ${Buffer.from(message).toString('base64')}`
const messagesIn = (eventLog: readonly string[]): string[] => eventLog.filter((event) => event.includes('says'))

test('O23f: messages that wait for the server go over the direct link once it is up, in order', async () => {
  const { clock, a, b } = await relayed()
  await clock.pass(4 * ROUND_TRIP)
  // These signals spend the credit that a low-priority one needs.
  for (let k = 0; k < 4; k++) {
    a.mesh.send('b', HI)
    await clock.pass(1)
  }
  expect(a.eventLog).not.toContain('down b')
  const messages = [1, 2, 3].map(broadcastOf)
  for (const message of messages) expect(a.mesh.sendLowPriority('b', message)).toBe(true)
  await clock.pass(10_000)
  expect(messagesIn(b.eventLog).slice(-3)).toEqual(messages.map(eventOf))
})

test('O23f: each message of a steady stream arrives once while the direct link replaces the relayed one', async () => {
  const { clock, a, b } = await relayed()
  const messages = Array.from({ length: 100 }, (_, at) => broadcastOf(at))
  for (const message of messages) {
    expect(a.mesh.sendLowPriority('b', message)).toBe(true)
    await clock.pass(15)
  }
  await clock.pass(10_000)
  expect(b.eventLog).toContain('down a')
  // The last signal may be overtaken.
  expect(messagesIn(b.eventLog).toSorted()).toEqual(messages.map(eventOf).toSorted())
})

test.each([
  ['a message of room.send is delivered', broadcastOf(1), true],
  ['any other message is dropped, to keep the order', HI, false],
])('O23f: if the server is slower than the new direct link, %s', async (_, message, isDelivered) => {
  const { clock, network, a, b } = await relayed()
  await clock.pass(2 * ROUND_TRIP)
  network.forwardSignal = (from, to, bytes) =>
    void clock.wake(clock.now() + 1_000, () => network.deliver(from.tab, to, bytes))
  if (message === HI) a.mesh.send('b', message)
  else a.mesh.sendLowPriority('b', message)
  await clock.pass(10_000)
  expect(b.eventLog).toEqual(['up a', 'down a', 'up a', ...(isDelivered ? [eventOf(message)] : [])])
})
