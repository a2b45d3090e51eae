/** One tab of one machine, alone: what it hosts, over memory. */
import { describe, expect, test, vi } from 'vitest'
import { ListLives } from '../../shared/list-client/list-client.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { LIMITS } from '../../shared/limits.ts'
import { Machine, ROOM } from './machine.ts'
import { Scene, voting } from './orphan-fixture.ts'

const nameIn = (life: ListLives): string => life.replica.agreed.view().name

describe('K: what is stored here is found, whatever a tab hosts by itself', () => {
  test('a tab reloaded before its new node heard anything takes the node that holds the list', async () => {
    const machine = await Machine.withList()
    await machine.newcomer('newcomer')
    machine.remembered = 'newcomer'
    const life = await ListLives.open(machine.options('t1'), () => {})
    expect(life.status.hosted).toEqual(['newcomer'])
    await machine.clock.pass(5_000)
    expect(nameIn(life)).toBe('Camping')
    expect(life.status).toMatchObject({ majority: true, voters: ['founder'] })
  })

  test('a copy whose log does not know its own node yet takes the place of a node that has received nothing', async () => {
    const scene = await new Scene().store('copy', 3, voting('far'))
    await scene.machine.newcomer('newcomer')
    scene.machine.remembered = 'newcomer'
    const life = await ListLives.open(scene.options, () => {})
    expect(life.status.hosted).toEqual(['newcomer'])
    await scene.machine.clock.pass(5_000)
    expect([life.status.hosted, life.host.main?.log.lastIndex]).toEqual([['copy'], 3])
  })

  test('a tab that looked while another hosted the list takes it when that one has gone', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const other = machine.locks.open()
    await other.take('node:founder', 0)
    other.answerFor(['founder'])
    const life = await ListLives.open(options, () => {})
    await machine.clock.pass(2_000)
    expect(life.phase).toEqual({ at: 'looking' })
    expect(life.hadStored).toBe(false)
    machine.locks.die(other)
    await machine.clock.pass(3_000)
    expect(life.phase).toEqual({ at: 'here' })
    expect(life.hadStored).toBe(true)
    expect(nameIn(life)).toBe('Camping')
  })

  test('J6: a journal that is older than a start which this browser remembers is retired, and says so', async () => {
    const machine = await Machine.withList()
    const before = new Map(machine.storage.journals.get('founder'))
    const first = await ListLives.open(machine.options('t1'), () => {})
    await machine.clock.pass(2_000)
    first.leave()
    expect(await machine.registry.nodes(ROOM)).toMatchObject([{ node: 'founder', incarnation: 2, retired: false }])
    machine.storage.journals.set('founder', before)
    const second = await ListLives.open(machine.options('t2'), () => {})
    const damage = { type: 'rolled-back', incarnation: 1, remembered: 2 }
    expect(second.phase).toEqual({ at: 'stopped', why: { why: 'damaged', node: 'founder', damage } })
    expect(await machine.registry.nodes(ROOM)).toMatchObject([{ node: 'founder', retired: true }])
    expect(machine.storage.journals.has('founder')).toBe(true)
  })

  test('a tab that left a list no longer answers for its nodes', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const life = await ListLives.open(options, () => {})
    expect(await options.locks!.ask('founder')).toBe(true)
    life.leave()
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
    const life = await ListLives.open(options, () => {})
    expect(life.phase).toMatchObject({ at: 'stopped', why: { why: 'storage' } })
  })

  test('a list that does not open because its person is unknown holds no locks', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    machine.registry.person = () => Promise.reject(new Error('the database is gone'))
    await expect(ListLives.open(options, () => {})).rejects.toThrow('the database is gone')
    expect(await machine.locks.open().held()).toEqual(new Set())
  })

  test('an outbox that rejects keeps no list from opening', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    options.outbox.sessions = () => Promise.reject(new Error('the database is gone'))
    const life = await ListLives.open(options, () => {})
    await machine.clock.pass(1_000)
    expect(nameIn(life)).toBe('Camping')
  })
})

test('K4: a tab without room for a node of its own joins nothing, and says why', async () => {
  const [machine, other] = [await Machine.withList(), new Machine()]
  await ListLives.open(machine.options('t1'), () => {})
  other.disk.create = () => Promise.resolve({ ok: false, error: { type: 'full' } })
  const life = await ListLives.open({ ...other.options('t2'), transport: machine.net.open('t2') }, () => {})
  for (let k = 0; k < 200 && life.phase.at !== 'stopped'; k++) await new Promise((resolve) => setTimeout(resolve, 5))
  expect(life.phase).toEqual({ at: 'stopped', why: { why: 'storage', error: { type: 'full' } } })
  expect(life.status.hosted).toEqual([])
})

test('K1: the memory of a log is written when it changes, and again if that failed', async () => {
  const machine = await Machine.withList()
  const putNode = machine.registry.putNode.bind(machine.registry)
  const asked: number[] = []
  machine.registry.putNode = (record) => {
    asked.push(record.lastIndex)
    return asked.length === 2 ? Promise.reject(new Error('busy')) : putNode(record)
  }
  const life = await ListLives.open(machine.options('t1'), () => {})
  await machine.clock.pass(10_000)
  const [record] = await machine.registry.nodes(ROOM)
  expect(record).toMatchObject({ node: 'founder', lastIndex: life.host.main!.log.lastIndex, incarnation: 2, retired: false })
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
    const life = await ListLives.open(options, () => changes++)
    expect([life.lack, life.hadStored, life.phase]).toEqual([null, true, { at: 'here' }])
    options.outbox.put = () => Promise.reject(new NotStored({ type: 'full' }))
    const before = changes
    void life.submit(new Uint8Array(LIMITS.entryBytes))
    expect(changes).toBe(before + 1)
    expect(life.proposals.count).toBe(1)
    life.leave()
    await new Promise((resolve) => setImmediate(resolve))
    expect(life.lack).toBe('full')
  })

  test('the removal of its node is no storage trouble, and the lock is free', async () => {
    const machine = await Machine.withList()
    const life = await ListLives.open(machine.options('t1'), () => {})
    life.host.remove('founder')
    expect([life.phase, life.status.hosted]).toEqual([{ at: 'here' }, []])
    expect(machine.locks.held().has('node:founder')).toBe(false)
  })

  test('A4: a guest, which can hold no lock, asks for no vote', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const [guest, other] = [
      await ListLives.open({ ...options, locks: null }, () => {}),
      await ListLives.open(machine.options('t2'), () => {}),
    ]
    expect([guest.host.options.votes, other.host.options.votes]).toEqual([false, true])
    expect([guest.phase, guest.hadStored]).toEqual([{ at: 'looking' }, false])
    guest.leave()
    expect(other.status.hosted).toEqual(['founder'])
  })
})
