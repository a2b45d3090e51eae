/** One tab of one machine, alone: what it hosts, over memory. */
import { describe, expect, test, vi } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { LIMITS } from '../../shared/limits.ts'
import { Machine, ROOM } from './machine.ts'
import { Scene, voting } from './orphan-fixture.ts'

const nameIn = (supervisor: ListClient): string => supervisor.replica.agreed.view().name

describe('K: what is stored here is found, whatever a tab hosts by itself', () => {
  test('a tab reloaded before its new node heard anything takes the node that holds the list', async () => {
    const machine = await Machine.withList()
    await machine.newcomer('newcomer')
    machine.remembered = 'newcomer'
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    expect(supervisor.status.hosted).toEqual(['newcomer'])
    await machine.clock.pass(5_000)
    expect(nameIn(supervisor)).toBe('Camping')
    expect(supervisor.status).toMatchObject({ majority: true, voters: ['founder'] })
  })

  test('a copy whose log does not know its own node yet takes the place of a node that has received nothing', async () => {
    const fixture = await new Scene().store('copy', 3, voting('far'))
    await fixture.machine.newcomer('newcomer')
    fixture.machine.remembered = 'newcomer'
    const supervisor = await ListClient.open(fixture.options, () => {})
    expect(supervisor.status.hosted).toEqual(['newcomer'])
    await fixture.machine.clock.pass(5_000)
    expect([supervisor.status.hosted, supervisor.host.main?.log.lastIndex]).toEqual([['copy'], 3])
  })

  test('a tab that looked while another hosted the list takes it when that one has gone', async () => {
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

  test('J6: a journal that is older than a start which this browser remembers is retired, and says so', async () => {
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

describe('K: a browser that stores nothing is told of, and stops nothing else', () => {
  test('a registry that stops answering while the list opens ends in words', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const stored = await machine.registry.nodes(options.room)
    const nodes = vi.spyOn(machine.registry, 'nodes').mockRejectedValue(new Error('the database is gone'))
    nodes.mockResolvedValueOnce(stored)
    const supervisor = await ListClient.open(options, () => {})
    expect(supervisor.phase).toMatchObject({ at: 'stopped', why: { why: 'storage' } })
  })

  test('a list that does not open because its person is unknown holds no locks', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    machine.registry.person = () => Promise.reject(new Error('the database is gone'))
    await expect(ListClient.open(options, () => {})).rejects.toThrow('the database is gone')
    expect(await machine.locks.open().held()).toEqual(new Set())
  })

  test('an outbox that rejects keeps no list from opening', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    options.outbox.sessions = () => Promise.reject(new Error('the database is gone'))
    const supervisor = await ListClient.open(options, () => {})
    await machine.clock.pass(1_000)
    expect(nameIn(supervisor)).toBe('Camping')
  })
})

test('K4: a tab without room for a node of its own joins nothing, and says why', async () => {
  const [machine, other] = [await Machine.withList(), new Machine()]
  await ListClient.open(machine.options('t1'), () => {})
  other.disk.create = () => Promise.resolve({ ok: false, error: { type: 'full' } })
  const supervisor = await ListClient.open({ ...other.options('t2'), transport: machine.net.open('t2') }, () => {})
  for (let k = 0; k < 200 && supervisor.phase.at !== 'stopped'; k++) await new Promise((resolve) => setTimeout(resolve, 5))
  expect(supervisor.phase).toEqual({ at: 'stopped', why: { why: 'storage', error: { type: 'full' } } })
  expect(supervisor.status.hosted).toEqual([])
})

test('K1: the memory of a log is written when it changes, and again if that failed', async () => {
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
  expect(record).toMatchObject({ node: 'founder', lastIndex: supervisor.host.main!.log.lastIndex, incarnation: 2, retired: false })
  const known = asked.length
  await machine.clock.pass(10_000)
  expect(asked.length).toBe(known)
  expect(asked[2]).toBe(asked[1])
})

describe('K: what a page can say of its tab', () => {
  test('whether edits may be lost with it, since its browser has no room for them', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    let changes = 0
    const supervisor = await ListClient.open(options, () => changes++)
    expect([supervisor.lack, supervisor.hadStored, supervisor.phase]).toEqual([null, true, { at: 'here' }])
    options.outbox.put = () => Promise.reject(new NotStored({ type: 'full' }))
    const before = changes
    void supervisor.submit(new Uint8Array(LIMITS.entryBytes))
    expect(changes).toBe(before + 1)
    expect(supervisor.proposals.count).toBe(1)
    supervisor.leave()
    await new Promise((resolve) => setImmediate(resolve))
    expect(supervisor.lack).toBe('full')
  })

  test('the removal of its node is no storage trouble, and the lock is free', async () => {
    const machine = await Machine.withList()
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    supervisor.host.remove('founder')
    expect([supervisor.phase, supervisor.status.hosted]).toEqual([{ at: 'here' }, []])
    expect(machine.locks.held().has('node:founder')).toBe(false)
  })

  test('A4: a guest, which can hold no lock, asks for no vote', async () => {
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
