/** Which stored nodes a tab opens, and what happens to those that it cannot open. */
import { describe, expect, test, vi } from 'vitest'
import { HeldLocks } from '../../shared/supervisor/held-locks.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { Orphans } from '../../shared/supervisor/orphans.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { encodeRecord } from '../../shared/wire/journal-record.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { ROOM } from './machine.ts'
import { grown, HERE, describeOpened, OrphanFixture, threeVoters, voting } from './orphan-fixture.ts'

describe('K2: opening orphans at start', () => {
  test('opens as many nodes as a majority needs, newest log first, when all voters are on this machine', async () => {
    const fixture = await threeVoters()
    expect(await fixture.open()).toBe('c a')
    expect(['a', 'b', 'c'].map((node) => fixture.held.has(`node:${node}`))).toEqual([true, false, true])
  })

  test('returns the first node before opening the others when none of them is known to be newer', async () => {
    const fixture = await threeVoters()
    for (const node of ['b', 'c']) await fixture.remember(node, 4)
    expect(await fixture.open()).toBe('a, then b')
    expect(['a', 'b', 'c'].map((node) => fixture.held.has(`node:${node}`))).toEqual([true, true, false])
  })

  test('does not wait for a retired node, however new its log is', async () => {
    const fixture = await threeVoters()
    for (const node of ['b', 'c']) await fixture.remember(node, 4)
    await fixture.machine.registry.putNode({
      node: 'old',
      room: ROOM,
      lastTerm: 9,
      lastIndex: 9,
      incarnation: 1,
      retired: true,
    })
    expect(await fixture.open()).toBe('a, then b')
  })

  test('reports a node that cannot be opened, even if another can be opened after it', async () => {
    const fixture = new OrphanFixture()
    const five = voting('a', 'b', 'c', 'd', 'e')
    await Promise.all(['a', 'b', 'c'].map((node, k) => fixture.store(node, 4 + k, five)))
    fixture.machine.remembered = 'a'
    fixture.damage('c')
    expect(await fixture.open()).toBe('b a | damaged')
  })

  test('opens only one node when another machine votes, or when other tabs complete the majority', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'b', 'far'))
    await fixture.store('b', 5, voting('a', 'b', 'far'))
    expect(await fixture.open()).toBe('b')
    expect(await (await (await threeVoters()).hostElsewhere('b')).open()).toBe('a')
  })

  test('opens only one node when its log has no configuration yet', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('z', 1)
    await fixture.store('a', 4, ...grown)
    fixture.machine.remembered = 'z'
    expect(await fixture.open()).toBe('z')
  })

  test('orders opened nodes by their actual logs, not by their registry records', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, ...grown)
    await fixture.store('b', 0)
    await fixture.remember('b', 9)
    fixture.machine.remembered = 'a'
    expect(await fixture.open()).toBe('a b')
  })

  test('reports and retires a damaged node that is opened after the first', async () => {
    const fixture = await threeVoters()
    fixture.damage('c')
    expect(await fixture.open()).toBe('a | damaged')
    expect(await fixture.stored()).toEqual(['a', 'b', 'c retired'])
    expect(fixture.held.has('node:c')).toBe(false)
  })
})

describe('K2: a page that opens with orphans', () => {
  async function opened(fixture: OrphanFixture): Promise<ListClient> {
    fixture.machine.registry.machine = () => Promise.resolve(HERE)
    return ListClient.open(fixture.options, () => {})
  }

  test('a page hosts the nodes that a majority needs, and remembers the one with the newest log', async () => {
    const fixture = await threeVoters()
    expect((await opened(fixture)).status.hosted).toEqual(['c', 'a'])
    expect(fixture.machine.remembered).toBe('c')
  })

  test('a page is ready with its first node, and hosts the others once they are open', async () => {
    const fixture = await threeVoters()
    for (const node of ['b', 'c']) await fixture.remember(node, 4)
    const { disk, clock } = fixture.machine
    const open = disk.open.bind(disk)
    let others = (): void => {}
    const asked = new Promise<void>((resolve) => (others = resolve))
    disk.open = async (node, begin) => {
      if (node !== 'a') await asked
      return open(node, begin)
    }
    const supervisor = await opened(fixture)
    expect([supervisor.phase, supervisor.status.hosted]).toEqual([{ at: 'here' }, ['a']])
    await clock.pass(1_000)
    others()
    await clock.pass(1_000)
    expect([supervisor.status.hosted, supervisor.status.role, supervisor.phase]).toEqual([
      ['a', 'b'],
      'leader',
      { at: 'here' },
    ])
  })

  test('a page continues with its first node when another is damaged, and later adopts a third', async () => {
    const fixture = await (await threeVoters()).store('no-voter', 9, ...grown)
    fixture.damage('c')
    const supervisor = await opened(fixture)
    expect([supervisor.phase, supervisor.status.hosted]).toEqual([{ at: 'here' }, ['a']])
    await fixture.machine.clock.pass(5_000)
    expect([supervisor.phase, supervisor.status.hosted]).toEqual([{ at: 'here' }, ['a', 'b']])
  })

  test('a page adopts another node when one of its nodes stops', async () => {
    const fixture = await threeVoters()
    const supervisor = await opened(fixture)
    await fixture.collide('a')
    expect([supervisor.phase, supervisor.status.hosted]).toEqual([{ at: 'here' }, ['c', 'b']])
    expect(fixture.held.has('node:a')).toBe(false)
  })

  test('a page stops with a storage error when its only node collides, and does not retire the node', async () => {
    const fixture = await new OrphanFixture().store('a', 4, voting('a'))
    const supervisor = await opened(fixture)
    await fixture.collide('a')
    expect([supervisor.phase, supervisor.status.hosted]).toEqual([
      { at: 'stopped', why: { why: 'storage', error: { type: 'collision' } } },
      [],
    ])
    expect(await fixture.stored()).toEqual(['a'])
  })

  test('a leaderless page adopts a node with a newer log soon, and one with an older log only after many attempts', async () => {
    const fixture = await new OrphanFixture().store('a', 4, voting('a', 'far'))
    await fixture.store('older', 3, voting('older'))
    fixture.machine.remembered = 'a'
    const supervisor = await opened(fixture)
    await fixture.machine.clock.pass(4_000)
    expect(supervisor.status.hosted).toEqual(['a'])
    await fixture.store('newer', 9, voting('far', 'newer'))
    await fixture.machine.clock.pass(1_000)
    expect(supervisor.status.hosted).toEqual(['a', 'newer'])
    // That node is its own majority, and stays only until it has passed its vote to the main node (A9).
    const add = vi.spyOn(supervisor.host, 'add')
    await fixture.machine.clock.pass(10_000)
    expect(add.mock.calls.map(([{ node }]) => node)).toEqual(['older'])
  })

  test('hadStored stays false when a page that joined as a new node later adopts a stored one', async () => {
    const fixture = new OrphanFixture()
    // The other tab has no majority and so no leader, which leaves the new node's log empty.
    const { machine: elsewhere } = await new OrphanFixture().store('other', 3, voting('other', 'far'))
    await ListClient.open(elsewhere.options('t0'), () => {})
    const supervisor = await ListClient.open({ ...fixture.options, transport: elsewhere.net.open('t1') }, () => {})
    for (let k = 0; k < 200 && supervisor.status.hosted.length === 0; k++) {
      await new Promise((resolve) => setTimeout(resolve, 5))
    }
    expect(supervisor.host.main?.log.lastIndex).toBe(0)
    await fixture.store('stored', 9, voting('stored'))
    elsewhere.net.crash('t0')
    for (let k = 0; k < 200 && supervisor.host.routes.peers.length > 0; k++) {
      await new Promise((resolve) => setTimeout(resolve, 5))
    }
    await fixture.machine.clock.pass(10_000)
    expect(supervisor.status.hosted[0]).toBe('stored')
    expect(supervisor.hadStored).toBe(false)
  })

  test('a page whose first node is damaged adopts no other, however long it waits', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'b'))
    await fixture.store('b', 5, voting('a', 'b'))
    fixture.damage('b')
    const supervisor = await opened(fixture)
    await fixture.machine.clock.pass(10_000)
    expect([supervisor.phase.at, supervisor.status.hosted]).toEqual(['stopped', []])
  })
})

describe('K1: which orphan is opened', () => {
  test('opens the next candidate when the best runs in another tab, and none when all are taken', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'far'))
    await fixture.store('b', 5, voting('a', 'far'))
    await fixture.hostElsewhere('b')
    expect(await fixture.open()).toBe('a')
    expect(await fixture.open()).toBe('')
  })

  test('opens a newer node in addition to the remembered one, so that the page does not show a stale state', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'far'))
    await fixture.store('b', 5, voting('a', 'far'))
    await fixture.store('c', 6, voting('a', 'far'))
    await fixture.hostElsewhere('c')
    fixture.machine.remembered = 'a'
    expect(await fixture.open()).toBe('b a')
  })

  test("opens the next candidate and deletes the registry record when a node's journal is missing", async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'far'))
    await fixture.remember('gone', 9)
    expect(await fixture.open()).toBe('a')
    expect(await fixture.stored()).toEqual(['a'])
    expect(fixture.held.has('node:gone')).toBe(false)
  })

  test('opens no other node in place of a damaged one until the next start', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'far'))
    await fixture.store('b', 5, voting('a', 'far'))
    fixture.damage('b')
    expect(await fixture.open()).toBe(' | damaged')
    expect(await fixture.stored()).toEqual(['a', 'b retired'])
    expect(await fixture.open()).toBe('a')
  })

  test('reports a storage error and opens nothing when the disk fails to open a journal', async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'far'))
    const open = fixture.machine.disk.open.bind(fixture.machine.disk)
    for (const error of [{ type: 'full' }, { type: 'collision' }, { type: 'aborted', why: 'test' }] as const) {
      fixture.machine.disk.open = () => Promise.resolve({ ok: false, error })
      const opened = await fixture.orphans.openAtStart(
        HERE,
        splitRecords(await fixture.machine.registry.nodes(ROOM)).nodes,
      )
      expect(opened).toEqual({ first: { nodes: [], failure: { why: 'storage', error } }, more: null })
    }
    fixture.machine.disk.open = open
    expect(await fixture.open()).toBe('a')
  })

  test("opens the next candidate without an error when the best node's journal is already retired", async () => {
    const fixture = new OrphanFixture()
    await fixture.store('a', 4, voting('a', 'far'))
    await fixture.store('b', 5, voting('a', 'far'))
    fixture.machine.storage.journals.get('b')!.set(2, encodeRecord(2, { kind: 'retired', why: 'test' }))
    expect(await fixture.open()).toBe('a')
    expect(await fixture.stored()).toEqual(['a', 'b retired'])
  })

  test('waits only for the lock of the remembered node, and for at most two seconds', async () => {
    const fixture = new OrphanFixture()
    const { clock } = fixture.machine
    await fixture.store('a', 4, voting('a', 'far'))
    await fixture.machine.locks.open().take('node:a', 0)
    expect(await fixture.open()).toBe('')
    fixture.machine.remembered = 'a'
    let opened: string | null = null
    void fixture.open().then((result) => (opened = result))
    await inSteps(clock, 1_990)
    expect(opened).toBe(null)
    await inSteps(clock, 20)
    expect(opened).toBe('')
  })
})

test('K5: a guest, which has no locks, opens no stored node', async () => {
  const { machine, options } = await new OrphanFixture().store('a', 4, voting('a'))
  const guest = new Orphans({ ...options, locks: null }, new HeldLocks(null))
  machine.remembered = 'a'
  expect(
    describeOpened((await guest.openAtStart(HERE, splitRecords(await machine.registry.nodes(ROOM)).nodes)).first),
  ).toBe('')
  const defaults = {
    cluster: null,
    hosted: [],
    linked: [],
    votersByAny: [],
    membersByAny: [],
    newest: null,
    isUrgent: true,
    trustsHeld: true,
  }
  expect(describeOpened(await guest.openNeeded({ configuration: voting('a'), ...defaults }))).toBe('')
})

/** Advances the clock in small steps, so that newly started work runs too. */
async function inSteps(clock: MemoryClock, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 10) {
    await new Promise((resolve) => setImmediate(resolve))
    await clock.pass(10)
  }
}
