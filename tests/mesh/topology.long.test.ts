/** N15, N16: tests the sparse topology of large rooms and its ping traffic. Runs in virtual time. */
import { beforeEach, expect, test } from 'vitest'
import { LIMITS, TIMES } from '../../shared/limits.ts'
import { FakeNetwork, type FakeNetworkTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { MemoryBrowser } from '../support/memory-local-channel.ts'

let clock: MemoryClock
let network: FakeNetwork

beforeEach(() => {
  clock = new MemoryClock()
  network = new FakeNetwork(clock)
  network.signalsOnly()
  network.topologyRules = { others: 3 }
})

/**
 * Opens a tab for each letter; capital letters are voters. The first four briefly form a small room, so they are fully
 * connected.
 */
function room(letters: string): readonly FakeNetworkTab[] {
  return Array.from(letters, (letter) => {
    const tab = network.open(letter)
    tab.mesh.vote(letter === letter.toUpperCase())
    return tab
  })
}

const links = ({ ends }: FakeNetworkTab): number => ends.filter((end) => !end.isClosed && end.isConnected()).length
const reached = ({ mesh }: FakeNetworkTab): number => mesh.links().filter(({ state }) => state === 'up').length

test('N15a: in a large room, voters connect to every tab and relay between non-voters', async () => {
  const tabs = room('aBcdEfg')
  await clock.pass(10_000)
  expect(tabs.map(links)).toEqual([4, 6, 4, 4, 6, 2, 2])
  expect(tabs.map(reached)).toEqual(tabs.map(() => 6))
  tabs[0]!.mesh.send('g', new TextEncoder().encode('hi'))
  await clock.pass(100)
  expect(tabs[6]!.eventLog).toContain(`a says ${Buffer.from('hi').toString('base64')}`)
})

test('N15: a newcomer to a large room awaits tabs until it has reached the last one', async () => {
  room('aBcdEf')
  await clock.pass(10_000)
  const newcomer = room('g')[0]!
  await clock.pass(2_000)
  expect([reached(newcomer), newcomer.mesh.awaitsTabs]).toEqual([2, true])
  await clock.pass(10_000)
  expect([reached(newcomer), newcomer.mesh.awaitsTabs]).toEqual([6, false])
})

test('O16: a mesh is connecting until it has a link to every tab in the room', async () => {
  room('aBcdEf')
  await clock.pass(10_000)
  const { mesh } = room('g')[0]!
  const phases = [mesh.isConnecting]
  for (const ms of [2_000, 10_000]) phases.push(await clock.pass(ms).then(() => mesh.isConnecting))
  expect(phases).toEqual([true, true, false])
})

test('O16: a mesh is no longer connecting once an attempt to reach the signaling server has failed', () => {
  const tab = network.open('a')
  tab.failToConnect()
  expect(tab.mesh.isConnecting).toBe(false)
})

test('N15a: a small room is a full mesh', async () => {
  const tabs = room('aBcd')
  await clock.pass(10_000)
  expect(tabs.map(links)).toEqual([3, 3, 3, 3])
})

test('N15a: a tab in a large room connects to every tab once it becomes a voter', async () => {
  const tabs = room('aBcdef')
  await clock.pass(10_000)
  for (const at of [0, 5]) tabs[at]!.mesh.vote(true)
  await clock.pass(5_000)
  expect(tabs.map(links)).toEqual([5, 5, 4, 4, 3, 5])
})

test('N15b: the non-voters in a large room reconnect to each other after all voters have left', async () => {
  const tabs = room('aBcdEfg')
  await clock.pass(10_000)
  const left = tabs.filter(({ tab }) => tab !== 'B' && tab !== 'E')
  for (const tab of tabs) if (!left.includes(tab)) tab.mesh.close()
  await clock.pass(20_000)
  expect(left.map(reached)).toEqual(left.map(() => 4))
})

test('N15b: all tabs in a large room reach each other even if there is no voter', async () => {
  const tabs = room('abcdef')
  await clock.pass(40_000)
  expect(tabs.map(reached)).toEqual(tabs.map(() => 5))
})

/**
 * Opens a room with the production threshold for large rooms. The first two tabs vote, and all tabs reach each other.
 */
async function roomOf(size: number): Promise<readonly FakeNetworkTab[]> {
  network.topologyRules = { ...network.topologyRules, others: LIMITS.linkedTabs }
  const tabs = room('ABcdefghijklmnopqrst'.slice(0, size))
  await clock.pass(60_000)
  expect(tabs.map(reached)).toEqual(tabs.map(() => size - 1))
  return tabs
}

const downs = (tabs: readonly FakeNetworkTab[]): readonly string[] =>
  tabs.flatMap(({ eventLog }) => eventLog.filter((one) => one.startsWith('down')))

test('N16a: twenty idle tabs send fewer frames than six would in a small room, and lose no link', async () => {
  const tabs = await roomOf(20)
  const sent = (): number => network.ends.reduce((sum, end) => sum + end.sent, 0)
  const [before, lost] = [sent(), downs(tabs)]
  await clock.pass(60_000)
  expect(sent() - before).toBeLessThan((6 * 5 * 60_000) / TIMES.ping)
  expect(downs(tabs)).toEqual(lost)
})

test('N16c: when most tabs leave a large room at once, the remaining tabs lose no link to each other', async () => {
  const tabs = await roomOf(20)
  await clock.pass(1_500)
  for (const { mesh } of tabs.slice(4)) mesh.close()
  await clock.pass(20_000)
  expect(downs(tabs.slice(0, 4)).filter((one) => /[ABcd]$/.test(one))).toEqual([])
})

// A relayed ping, sent once a minute, also reveals the crash. If none is due, only the relay peer's report does.
test.each([0, 20, 40])(
  'N16b: every tab in a large room detects a non-voter that crashes after %i idle seconds',
  async (seconds) => {
    const tabs = await roomOf(14)
    await clock.pass(seconds * 1_000)
    const [stay, last] = [tabs.slice(0, -1), tabs.at(-1)!]
    for (const end of last.ends) end.isDead = true
    last.leave()
    await clock.pass(40_000)
    expect(stay.map(reached)).toEqual(stay.map(() => 12))
  },
)

test("A17 N15: a keeper receives a tab's HELLO update at once, even in a large room", async () => {
  network.forwardSignal = (from, to, bytes) => network.deliver(from.tab, to, bytes)
  const keeper = network.open('0'.repeat(40))
  const [tab] = room('abcde')
  await clock.pass(10_000)
  tab!.mesh.setHello(new TextEncoder().encode('idle'), true)
  await clock.pass(500)
  expect(keeper.eventLog.at(-1)).toBe('hello a')
})

test('N16: a HELLO update arrives even if the relay peer leaves at that moment', async () => {
  const tabs = room('aBcdEfg')
  await clock.pass(10_000)
  const [from, to] = [tabs[5]!, tabs[6]!]
  const relayedCounts = (): readonly number[] => tabs.map(({ mesh }) => mesh.counts['carried'] ?? 0)
  const before = relayedCounts()
  from.mesh.send('g', new TextEncoder().encode('hi'))
  await clock.pass(10)
  const relayPeer = tabs.find((_, k) => relayedCounts()[k]! > before[k]!)!
  from.mesh.setHello(new TextEncoder().encode('renamed'))
  relayPeer.mesh.close()
  await clock.pass(20_000)
  expect(to.eventLog.filter((one) => one.endsWith(' f'))).toEqual(['up f', 'hello f'])
})

test('N15d: a voter links to a newcomer within seconds, although eight earlier tabs can never be reached', async () => {
  network.topologyRules = { ...network.topologyRules, others: LIMITS.linkedTabs }
  for (const blocked of 'bcdefghi') network.part('A', blocked)
  const [voter] = room('Abcdefghij')
  await clock.pass(7_000)
  expect(links(voter!)).toBe(1)
})

test('N15b: two tabs that have links but no common peer leave the server for a direct link', async () => {
  network.forwardSignal = (from, to, bytes) => network.deliver(from.tab, to, bytes)
  network.topologyRules = { ...network.topologyRules, others: 0 }
  network.part('A', 'd')
  network.part('B', 'c')
  const tab = room('ABcd')[2]!
  await clock.pass(10_000)
  expect(tab.mesh.pathTo('d')).toBe('server')
  await clock.pass(30_000)
  expect(tab.mesh.pathTo('d')).toBe('straight')
})

test('N16f: a HELLO that can wait passes a relay with the next message, and at once while messages flow', async () => {
  const [from, to] = room('aBcdEfg').slice(5) as [FakeNetworkTab, FakeNetworkTab]
  await clock.pass(10_000)
  const hellos = async (action: () => void) => {
    action()
    await clock.pass(100)
    return to.eventLog.filter((event) => event === 'hello f').length
  }
  expect(await hellos(() => from.mesh.setHello(Uint8Array.of(1), true))).toBe(0)
  expect(await hellos(() => from.mesh.send('g', Uint8Array.of(1)))).toBe(1)
  expect(await hellos(() => from.mesh.setHello(Uint8Array.of(2), true))).toBe(2)
})

test.each([
  ['separate devices', true, () => {}],
  ['one browser', false, () => (network.browser = new MemoryBrowser(clock))],
])('N16d: of twenty tabs on %s, all have met after eight seconds: %s', async (_, haveMet, prepare) => {
  prepare()
  network.topologyRules = { ...network.topologyRules, others: LIMITS.linkedTabs }
  const tabs = room('ABcdefghijklmnopqrst')
  await clock.pass(8_000)
  expect(tabs.every((tab) => reached(tab) === 19)).toBe(haveMet)
})

test('N16d: a tab is constrained by the tabs of its browser that reach the server after it', async () => {
  network.topologyRules = { ...network.topologyRules, others: LIMITS.linkedTabs }
  room('ABcdefghij')
  await clock.pass(1_000)
  network.browser = new MemoryBrowser(clock)
  network.hasSignaling = false
  const siblings = [...room('wxyz')]
  await clock.pass(100)
  for (const tab of siblings) {
    tab.arrive()
    await clock.pass(10)
  }
  const isConstrained = ({ mesh }: FakeNetworkTab) => mesh.broadcastEarly(Uint8Array.of(1)).length === 0
  expect(siblings.map(isConstrained)).toEqual([true, true, true, true])
  siblings.pop()!.mesh.close()
  await clock.pass(100)
  expect(siblings.map(isConstrained)).toEqual([false, false, false])
})

test('N16g: of two crowded browsers without links, the voters use the server long before the other tabs do', async () => {
  network = new FakeNetwork(clock)
  network.topologyRules = { others: LIMITS.linkedTabs }
  network.isBlocked = true
  const tabs = ['Abcdefghij', 'Klmnopqrst'].flatMap((letters) => {
    network.browser = new MemoryBrowser(clock)
    return room(letters)
  })
  await clock.pass(30_000)
  expect([tabs[0]!, tabs[10]!].map(reached)).toEqual([19, 19])
  await clock.pass(30_000)
  expect(reached(tabs[19]!)).toBeLessThan(19)
  await clock.pass(120_000)
  expect(tabs.map(reached)).toEqual(tabs.map(() => 19))
})

/** A leader and nineteen other tabs without direct links. */
async function blockedLeader(): Promise<FakeNetworkTab> {
  network = new FakeNetwork(clock)
  network.topologyRules = { others: LIMITS.linkedTabs }
  network.isBlocked = true
  const leader = room('Abcdefghijklmnopqrst')[0]!
  leader.mesh.vote(true, true)
  await clock.pass(30_000)
  return leader
}

/** Makes the timers of `tab` late for `ms`. */
async function overload(tab: FakeNetworkTab, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 1_000) {
    tab.stall(950)
    await clock.pass(1_000)
  }
}

/** The last of four tabs of one browser. It is constrained, so at first only the leader connects to it. */
function crowdedNewcomer(): FakeNetworkTab {
  network.browser = new MemoryBrowser(clock)
  return room('wxyz')[3]!
}

test('N18d: the leader of a large room reaches a newcomer through the server within a second', async () => {
  await blockedLeader()
  const newcomer = crowdedNewcomer()
  await clock.pass(1_000)
  expect(newcomer.eventLog).toContain('up A')
})

test('N18e: a leader whose timers are late opens no relayed connection until they have recovered', async () => {
  const leader = await blockedLeader()
  const newcomer = crowdedNewcomer()
  await overload(leader, 6_000)
  expect(newcomer.eventLog).not.toContain('up A')
  await clock.pass(3_500)
  expect(newcomer.eventLog).toContain('up A')
})

test('N18e: a leader whose timers are always late still opens a relayed connection to a newcomer', async () => {
  const leader = await blockedLeader()
  const newcomer = crowdedNewcomer()
  // As a voter, the newcomer would begin its own search three seconds after the leader's longest delay.
  newcomer.mesh.vote(true)
  await overload(leader, 25_000)
  expect(newcomer.eventLog).toContain('up A')
})

test('N18e: an overloaded voter that does not lead opens relayed connections as usual', async () => {
  const voter = await blockedLeader()
  voter.mesh.vote(true, false)
  const newcomer = crowdedNewcomer()
  await overload(voter, 12_000)
  expect(newcomer.eventLog).toContain('up A')
})
