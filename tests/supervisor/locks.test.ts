/** Which locks a tab holds, waits for and releases. */
import { describe, expect, test } from 'vitest'
import { MemoryDisk } from '../../shared/adapters/memory-storage.ts'
import type { Transition } from '../../shared/host/transition.ts'
import { createListNode } from '../../shared/list-client/create-list.ts'
import { HeldLocks } from '../../shared/supervisor/held-locks.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { LIMITS } from '../../shared/limits.ts'
import type { Input } from '../../shared/raft/step.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import type { MemoryLocks } from '../../shared/adapters/memory-locks.ts'
import { Machine, ROOM } from './machine.ts'

const add = (text: string): Uint8Array => packCommand({ type: 'add', text, after: null })
const IDENTITY = { node: 'a', machine: 'm', cluster: '0'.repeat(32), nonce: 'n', at: 0 }
const nextTask = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** Advances the clock in small steps, so that newly started work runs too. */
async function inSteps(machine: Machine, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 10) {
    await nextTask()
    await machine.clock.pass(10)
  }
}

/** True if another tab could take the lock of the node `founder` now. */
async function isFree(machine: Machine): Promise<boolean> {
  const document = machine.locks.open()
  const lock = await document.take('node:founder', 0)
  machine.locks.die(document)
  return lock !== null
}

describe('K1: reloading', () => {
  test('a reloaded page waits for the lock that the document it replaces still holds', async () => {
    const machine = await Machine.withList()
    machine.remembered = 'founder'
    const before = machine.locks.open()
    await before.take('node:founder', 0)
    const opening = ListClient.open(machine.options('t1'), () => {})
    await inSteps(machine, 100)
    machine.locks.die(before)
    await inSteps(machine, 100)
    const supervisor = await opening
    expect(supervisor.status.hosted).toEqual(['founder'])
  })

  test('a duplicated tab does not wait for its remembered node, because the tab that hosts the node answers', async () => {
    const machine = await Machine.withList()
    machine.remembered = 'founder'
    const first = machine.locks.open()
    await first.take('node:founder', 0)
    first.answerFor(['founder'])
    let isOpen = false
    void ListClient.open(machine.options('t2'), () => {}).then(() => (isOpen = true))
    await inSteps(machine, 500)
    expect(isOpen).toBe(true)
  })
})

describe('K5: unusable journals', () => {
  test('a damaged journal retires its node, stops the page, and no other node runs in its place', async () => {
    const machine = await Machine.withList()
    machine.storage.journals.get('founder')!.get(1)![20]! ^= 1
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    await machine.clock.pass(5_000)
    expect(supervisor.phase).toMatchObject({ at: 'stopped', why: { why: 'damaged', node: 'founder' } })
    expect(supervisor.status.hosted).toEqual([])
    expect(await machine.registry.nodes(ROOM)).toMatchObject([{ node: 'founder', retired: true }])
    expect(await isFree(machine)).toBe(true)
  })

  test('a disk error while opening a journal stops the page without retiring the node', async () => {
    const machine = await Machine.withList()
    const why = { type: 'aborted', why: 'test' } as const
    machine.disk.open = () => Promise.resolve({ ok: false, error: why })
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    expect(supervisor.phase).toEqual({ at: 'stopped', why: { why: 'storage', error: why } })
    expect(await machine.registry.nodes(ROOM)).toMatchObject([{ retired: false }])
  })

  test('K3: a node that is refused as a clone is retired, and its lock is released', async () => {
    const machine = await Machine.withList()
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    machine.net.refuse('t2', 't1', 'copied')
    await new Promise((resolve) => setTimeout(resolve, 20))
    await nextTask()
    expect(supervisor.phase).toMatchObject({ at: 'stopped', why: { why: 'copied' } })
    expect(await machine.registry.nodes(ROOM)).toMatchObject([{ node: 'founder', retired: true }])
    expect(await isFree(machine)).toBe(true)
  })
})

describe('K5: leaving', () => {
  test('leave() stops the hosted nodes once, and releases all locks', async () => {
    const machine = await Machine.withList()
    const seen: string[] = []
    const transition = ({ type }: Transition): void => void seen.push(type)
    const supervisor = await ListClient.open(machine.options('t1'), () => {}, { transition })
    await machine.clock.pass(1_000)
    expect(await isFree(machine)).toBe(false)
    supervisor.leave()
    expect(seen.slice(-2)).toEqual(['left', 'stopped'])
    supervisor.leave()
    await machine.clock.pass(1_000)
    expect(seen.filter((type) => type === 'left' || type === 'stopped')).toEqual(['left', 'stopped'])
    expect(await isFree(machine)).toBe(true)
    expect(machine.locks.held().size).toBe(0)
  })

  test("leaving while a node is being adopted releases that node's lock too", async () => {
    const machine = await Machine.withList()
    const before = machine.locks.open()
    await before.take('node:founder', 0)
    const options = machine.options('t1')
    const supervisor = await ListClient.open(options, () => {})
    const open = machine.disk.open.bind(machine.disk)
    machine.disk.open = async (node, begin) => {
      const opened = await open(node, begin)
      supervisor.leave()
      return opened
    }
    machine.locks.die(before)
    await machine.clock.pass(5_000)
    expect(supervisor.status.hosted).toEqual([])
    expect(machine.locks.held().size).toBe(0)
  })
})

describe('K1 C5: registry and outbox', () => {
  test("the registry records the last index and term of a node's log", async () => {
    const machine = await Machine.withList()
    await ListClient.open(machine.options('t1'), () => {})
    await machine.clock.pass(6_000)
    const [record] = await machine.registry.nodes(ROOM)
    expect(record!.lastIndex).toBeGreaterThan(3)
    expect(record!.lastTerm).toBeGreaterThan(1)
  })

  test('the outbox stores an edit until it is agreed, and then deletes it', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    // A slow journal keeps the edit pending for longer than the outbox waits.
    const open = machine.disk.open.bind(machine.disk)
    machine.disk.open = async (...args) => {
      const opened = await open(...args)
      if (!opened.ok) return opened
      const { journal } = opened.value
      const append = journal.append.bind(journal)
      journal.append = async (...record) => {
        await new Promise<void>((resolve) => machine.clock.wake(machine.clock.now() + 120, resolve))
        return append(...record)
      }
      return opened
    }
    const supervisor = await ListClient.open(options, () => {})
    void supervisor.submit(add('milk'))
    await machine.clock.pass(100)
    expect(await options.outbox.sessions(ROOM)).toMatchObject([{ settled: 0, commands: [{ seq: 1 }] }])
    await machine.clock.pass(3_000)
    expect(supervisor.replica.agreed.view().items).toMatchObject([{ text: 'milk' }])
    expect(await options.outbox.sessions(ROOM)).toMatchObject([{ settled: 1, commands: [] }])
  })

  test('C18: pending edits are written to the outbox at once when the page closes', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const supervisor = await ListClient.open(options, () => {})
    void supervisor.submit(add('milk'))
    supervisor.leave()
    expect(await options.outbox.sessions(ROOM)).toMatchObject([{ settled: 0, commands: [{ seq: 1 }] }])
  })

  test('a tab completes the outbox edits of a closed tab, but not those of a running one', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    await options.outbox.put(ROOM, 'gone', 1, add('of a tab that went'))
    await options.outbox.put(ROOM, 'going-on', 1, add('of a tab that goes on'))
    await machine.locks.open().take('session:going-on', 0)
    const opened = ListClient.open(options, () => {})
    for (let k = 0; k < 40; k++) await machine.clock.pass(100)
    const supervisor = await opened
    expect(supervisor.replica.agreed.view().items.map(({ text }) => text)).toEqual(['of a tab that went'])
  })

  test('a tab completes the outbox edits of another tab that closes later', async () => {
    const machine = await Machine.withList()
    const options = machine.options('t1')
    const other = machine.locks.open()
    await options.outbox.put(ROOM, 'other', 1, add('of a tab that went'))
    await other.take('session:other', 0)
    const opened = ListClient.open(options, () => {})
    for (let k = 0; k < 40; k++) await machine.clock.pass(100)
    const supervisor = await opened
    expect(supervisor.replica.agreed.view().items).toEqual([])
    machine.locks.die(other)
    await machine.clock.pass(10_000)
    expect(supervisor.replica.agreed.view().items).toMatchObject([{ text: 'of a tab that went' }])
  })

  test('an edit that exceeds the entry size limit is rejected as too long and not queued', async () => {
    const machine = await Machine.withList()
    const supervisor = await ListClient.open(machine.options('t1'), () => {})
    expect(await supervisor.submit(new Uint8Array(LIMITS.entryBytes + 1))).toEqual({ ok: false, reason: 'too-long' })
    expect(supervisor.proposals.count).toBe(0)
  })
})

test('T6: a tab notifies its nodes of a suspension after its clock jumps', async () => {
  const machine = await Machine.withList()
  const wasSuspended: boolean[] = []
  const transition = (seen: Transition): void => {
    if (seen.type === 'stepped') wasSuspended.push(seen.inputs.some(({ type }) => type === 'suspended'))
  }
  await ListClient.open(machine.options('t1'), () => {}, { transition })
  await machine.clock.pass(5_000)
  expect(wasSuspended).not.toContain(true)
  machine.clock.jump(60_000)
  await machine.clock.pass(1_000)
  expect(wasSuspended).toContain(true)
})

test('K4: the first node of a new list starts in term 1, having voted for itself', async () => {
  const created = await createListNode(new MemoryDisk(), IDENTITY, 'Camping', 'session')
  expect(created).toMatchObject({ ok: true, value: { saved: { term: 1, votedFor: 'a', commitIndex: 3 } } })
})

test('K4: creating a list fails if the disk is too full for the first record', async () => {
  const [disk, full] = [new MemoryDisk(), { type: 'full' } as const]
  disk.create = () => Promise.resolve({ ok: false, error: full })
  expect(await createListNode(disk, IDENTITY, 'Camping', 'session')).toEqual({ ok: false, error: full })
})

test('K5: a lock that is granted after releaseAll() is released at once', async () => {
  const machine = await Machine.withList()
  const held = new HeldLocks(machine.locks.open())
  const taking = held.take('node:founder', 0)
  held.releaseAll()
  expect(await taking).toBe(false)
  expect(machine.locks.held().size).toBe(0)
})

test('K4: a tab that lost its storage joins as a new node', async () => {
  const [machine, other] = [await Machine.withList(), new Machine()]
  await ListClient.open(machine.options('t1'), () => {})
  other.remembered = 'lost'
  const supervisor = await ListClient.open({ ...other.options('t2'), transport: machine.net.open('t2') }, () => {})
  for (let k = 0; k < 200 && supervisor.status.hosted.length === 0; k++) {
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
  expect(supervisor.status.hosted.length).toBe(1)
  const [node] = supervisor.status.hosted
  expect(node).not.toBe('lost')
  // The node starts with the log that it fetched from the leader of term 2.
  expect(await other.registry.nodes(ROOM)).toMatchObject([
    { node, room: ROOM, lastTerm: 2, lastIndex: 5, incarnation: 1, retired: false },
  ])
})

test('A4: a guest joins a list without adding its node to the registry', async () => {
  const [machine, other] = [await Machine.withList(), new Machine()]
  await ListClient.open(machine.options('t1'), () => {})
  const guest = await ListClient.open(
    { ...other.options('t2'), locks: null, transport: machine.net.open('t2') },
    () => {},
  )
  for (let k = 0; k < 200 && guest.status.hosted.length === 0; k++) {
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
  expect([guest.status.hosted.length, guest.phase]).toEqual([1, { at: 'here' }])
  await other.clock.pass(5_000)
  expect(await other.registry.nodes(ROOM)).toEqual([])
})

test('K4: a tab with a damaged journal does not join as a new node, even with a connected peer', async () => {
  const [machine, other] = [await Machine.withList(), await Machine.withList()]
  await ListClient.open(machine.options('t1'), () => {})
  other.storage.journals.get('founder')!.get(1)![20]! ^= 1
  const supervisor = await ListClient.open({ ...other.options('t2'), transport: machine.net.open('t2') }, () => {})
  for (let k = 0; k < 200 && supervisor.host.routes.peers.length === 0; k++) {
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
  await nextTask()
  expect(supervisor.host.routes.peers.length).toBe(1)
  expect(supervisor.phase).toMatchObject({ at: 'stopped', why: { why: 'damaged' } })
  expect(supervisor.status.hosted).toEqual([])
})

test('K6: tabs of the same machine detect at once that a tab has died', async () => {
  const machine = await Machine.withList()
  const [dying, living] = [machine.options('t1'), machine.options('t2')]
  const goneInputs: Input[] = []
  const transition = (seen: Transition): void => {
    if (seen.type === 'stepped') goneInputs.push(...seen.inputs.filter(({ type }) => type === 'gone'))
  }
  await ListClient.open(dying, () => {})
  const supervisor = await ListClient.open(living, () => {}, { transition })
  while (supervisor.status.leader !== 'founder') await inSteps(machine, 10)
  // Wait for a tick, in which the supervisor starts watching the tabs of this browser.
  await inSteps(machine, 300)
  expect(goneInputs).toEqual([])
  machine.locks.die(dying.locks as MemoryLocks)
  await nextTask()
  expect(goneInputs).toEqual([{ type: 'gone', nodes: ['founder'], isCertain: true }])
})

test('K6: a tab of another machine is not reported as gone just because its lock is free here', async () => {
  const [machine, other] = [await Machine.withList(), new Machine()]
  const goneInputs: Input[] = []
  const transition = (seen: Transition): void => {
    if (seen.type === 'stepped') goneInputs.push(...seen.inputs.filter(({ type }) => type === 'gone'))
  }
  await ListClient.open(machine.options('t1'), () => {})
  const options = { ...other.options('t2'), transport: machine.net.open('t2') }
  const supervisor = await ListClient.open(options, () => {}, { transition })
  const bothPass = (ms: number): Promise<unknown> => Promise.all([inSteps(machine, ms), inSteps(other, ms)])
  while (supervisor.status.leader !== 'founder') await bothPass(10)
  await bothPass(1_000)
  expect(goneInputs).toEqual([])
})
