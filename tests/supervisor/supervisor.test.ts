/** A single tab on in-memory storage: which nodes it hosts, and how it reports storage failures. */
import { describe, expect, test, vi } from 'vitest'
import { entriesAppended, type Transition } from '../../shared/host/transition.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { LIMITS } from '../../shared/limits.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from './machine.ts'
import { OrphanFixture, voting } from './orphan-fixture.ts'

const nameIn = (supervisor: ListClient): string => supervisor.replica.agreed.view().name

test('commands submitted together are not proposed one by one, and are appended in one step', async () => {
  const machine = await Machine.withList()
  const appended: number[] = []
  const transition = (step: Transition): void => void appended.push(entriesAppended(step).length)
  const supervisor = await ListClient.open(machine.options('t1'), () => {}, { transition })
  await machine.clock.pass(3_000)
  appended.length = 0
  const propose = vi.spyOn(supervisor.host, 'propose')
  const results = Array.from({ length: 50 }, (_, n) =>
    supervisor.submit(packCommand({ type: 'rename', name: `name ${n}` })),
  )
  expect(propose).toHaveBeenCalledTimes(1)
  await machine.clock.pass(0)
  await Promise.all(results)
  expect(appended.filter((count) => count > 0)).toEqual([50])
  expect(nameIn(supervisor)).toBe('name 49')
})

describe('K: finding the stored list', () => {
  test('a tab that reloads with an empty node adopts the node that holds the list', async () => {
    const machine = await Machine.withList()
    await machine.newcomer('newcomer')
    machine.remembered = 'newcomer'
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    expect(supervisor.status.hosted).toEqual(['newcomer'])
    await machine.clock.pass(5_000)
    expect(nameIn(supervisor)).toBe('Camping')
    expect(supervisor.status).toMatchObject({ majority: true, voters: ['founder'] })
  })

  test('a node whose log does not contain its own admission yet still replaces an empty node', async () => {
    const fixture = await new OrphanFixture().store('copy', 3, voting('far'))
    await fixture.machine.newcomer('newcomer')
    fixture.machine.remembered = 'newcomer'
    const supervisor = await ListClient.open(fixture.options, () => {})
    expect(supervisor.status.hosted).toEqual(['newcomer'])
    await fixture.machine.clock.pass(5_000)
    expect([supervisor.status.hosted, supervisor.host.main?.log.lastIndex]).toEqual([['copy'], 3])
  })

  test("a tab adopts the list's node once the tab that hosted it has died", async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const other = machine.locks.open()
    await other.take('node:founder', 0)
    other.answerFor(['founder'])
    const supervisor = await ListClient.open(options, () => {})
    await machine.clock.pass(2_000)
    expect(supervisor.phase).toEqual({ at: 'looking' })
    expect(supervisor.hadStored).toBe(false)
    machine.locks.die(other)
    await machine.clock.pass(3_000)
    expect(supervisor.phase).toEqual({ at: 'here' })
    expect(supervisor.hadStored).toBe(true)
    expect(nameIn(supervisor)).toBe('Camping')
  })

  test("J6: a journal older than the registry's incarnation is retired and reported as rolled back", async () => {
    const machine = await Machine.withList()
    const before = new Map(machine.storage.journals.get('founder'))
    const first = await ListClient.open(machine.options('t1'), () => {})
    await machine.clock.pass(2_000)
    first.leave()
    expect(await machine.registry.nodes(ROOM)).toMatchObject([{ node: 'founder', incarnation: 2, retired: false }])
    machine.storage.journals.set('founder', before)
    const second = await ListClient.open(machine.options('t2'), () => {})
    const damage = { type: 'rolled-back', incarnation: 1, remembered: 2 }
    expect(second.phase).toEqual({ at: 'stopped', why: { why: 'damaged', node: 'founder', damage } })
    expect(await machine.registry.nodes(ROOM)).toMatchObject([{ node: 'founder', retired: true }])
    expect(machine.storage.journals.has('founder')).toBe(true)
  })

  test('a tab that left a list no longer answers for its nodes', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const supervisor = await ListClient.open(options, () => {})
    expect(await options.locks!.ask('founder')).toBe(true)
    supervisor.leave()
    expect(await options.locks!.ask('founder')).toBe(false)
  })
})

describe('K: storage failures', () => {
  test('a registry failure while the list opens stops the tab with a storage error', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const stored = await machine.registry.nodes(options.room)
    const nodes = vi.spyOn(machine.registry, 'nodes').mockRejectedValue(new Error('the database is gone'))
    nodes.mockResolvedValueOnce(stored)
    const supervisor = await ListClient.open(options, () => {})
    expect(supervisor.phase).toMatchObject({ at: 'stopped', why: { why: 'storage' } })
  })

  test('opening rejects and holds no locks when the registry cannot return the person', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    machine.registry.person = () => Promise.reject(new Error('the database is gone'))
    await expect(ListClient.open(options, () => {})).rejects.toThrow('the database is gone')
    expect(await machine.locks.open().held()).toEqual(new Set())
  })

  test('a list opens even if its outbox cannot be read', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    options.outbox.sessions = () => Promise.reject(new Error('the database is gone'))
    const supervisor = await ListClient.open(options, () => {})
    await machine.clock.pass(1_000)
    expect(nameIn(supervisor)).toBe('Camping')
  })
})

test('K4: a tab whose disk is too full for a new node does not join, and reports a storage error', async () => {
  const [machine, other] = [await Machine.withList(), new Machine()]
  await ListClient.open(machine.options('t1'), () => {})
  other.disk.create = () => Promise.resolve({ ok: false, error: { type: 'full' } })
  const supervisor = await ListClient.open({ ...other.options('t2'), transport: machine.net.open('t2') }, () => {})
  for (let k = 0; k < 200 && supervisor.phase.at !== 'stopped'; k++) {
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
  expect(supervisor.phase).toEqual({ at: 'stopped', why: { why: 'storage', error: { type: 'full' } } })
  expect(supervisor.status.hosted).toEqual([])
})

test("K1: a node's registry record is written only when it changes, and again after a failed write", async () => {
  const machine = await Machine.withList()
  const putNode = machine.registry.putNode.bind(machine.registry)
  const asked: number[] = []
  machine.registry.putNode = (record) => {
    asked.push(record.lastIndex)
    return asked.length === 2 ? Promise.reject(new Error('busy')) : putNode(record)
  }
  const supervisor = await ListClient.open(machine.options('t1'), () => {})
  await machine.clock.pass(10_000)
  const [record] = await machine.registry.nodes(ROOM)
  expect(record).toMatchObject({
    node: 'founder',
    lastIndex: supervisor.host.main!.log.lastIndex,
    incarnation: 2,
    retired: false,
  })
  const known = asked.length
  await machine.clock.pass(10_000)
  expect(asked.length).toBe(known)
  expect(asked[2]).toBe(asked[1])
})

describe('K: the state that a tab reports', () => {
  test('reports a storage error when the quota is too full for a pending edit', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    let changes = 0
    const supervisor = await ListClient.open(options, () => changes++)
    expect([supervisor.storageError, supervisor.hadStored, supervisor.phase]).toEqual([null, true, { at: 'here' }])
    options.outbox.put = () => Promise.reject(new NotStored({ type: 'full' }))
    const before = changes
    void supervisor.submit(new Uint8Array(LIMITS.entryBytes))
    expect(changes).toBe(before + 1)
    expect(supervisor.proposals.count).toBe(1)
    supervisor.leave()
    await new Promise((resolve) => setImmediate(resolve))
    expect(supervisor.storageError).toBe('full')
  })

  test('removing a node releases its lock and does not stop the tab', async () => {
    const machine = await Machine.withList()
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    supervisor.host.remove('founder')
    expect([supervisor.phase, supervisor.status.hosted]).toEqual([{ at: 'here' }, []])
    expect(machine.locks.held().has('node:founder')).toBe(false)
  })

  test('A4: a guest, which has no locks, does not offer to vote', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const [guest, other] = [
      await ListClient.open({ ...options, locks: null }, () => {}),
      await ListClient.open(machine.options('t2'), () => {}),
    ]
    expect([guest.host.options.votes, other.host.options.votes]).toEqual([false, true])
    expect([guest.phase, guest.hadStored]).toEqual([{ at: 'looking' }, false])
    guest.leave()
    expect(other.status.hosted).toEqual(['founder'])
  })
})
