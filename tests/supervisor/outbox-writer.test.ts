/** Which edits a tab stores, and when it deletes them. */
import { describe, expect, test } from 'vitest'
import { MemoryOutbox, MemoryStorage } from '../../shared/adapters/memory-storage.ts'
import { HeldLocks } from '../../shared/supervisor/held-locks.ts'
import type { Clock } from '../../shared/host/ports.ts'
import { OutboxWriter } from '../../shared/supervisor/outbox.ts'
import { TIMES } from '../../shared/limits.ts'
import { NotStored } from '../../shared/supervisor/ports.ts'
import { Machine, ROOM } from './machine.ts'

const nextTask = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** An outbox that records all writes and their times. */
class RecordingOutbox extends MemoryOutbox {
  readonly writes: string[] = []
  readonly #clock: Clock

  constructor(clock: Clock) {
    super(new MemoryStorage())
    this.#clock = clock
  }

  override put(room: string, session: string, seq: number, bytes: Uint8Array): Promise<void> {
    this.#record(`put ${session}.${seq}`)
    return super.put(room, session, seq, bytes)
  }

  override settle(room: string, session: string, settled: number): Promise<void> {
    this.#record(`settle ${session} ${settled}`)
    return super.settle(room, session, settled)
  }

  override drop(room: string, session: string): Promise<void> {
    this.#record(`drop ${session}`)
    return super.drop(room, session)
  }

  #record(what: string): void {
    this.writes.push(`${what} at ${this.#clock.now()}`)
  }
}

function setUp() {
  const machine = new Machine()
  const outbox = new RecordingOutbox(machine.clock)
  const writer = new OutboxWriter({ ...machine.options('t1'), outbox }, () => {})
  return { machine, keeper: writer, outbox, writes: outbox.writes }
}

const BYTES = Uint8Array.of(1)

describe('C18: OutboxWriter', () => {
  test('writes a command after 100 ms only if it is not agreed by then', async () => {
    const { machine, keeper: writer, outbox, writes } = setUp()
    writer.put('s', 1, BYTES)
    writer.settle('s', 1)
    await machine.clock.pass(2_000)
    expect(writes).toEqual([])
    writer.put('s', 2, BYTES)
    await machine.clock.pass(60)
    writer.put('s', 3, BYTES)
    await machine.clock.pass(39)
    expect(writes).toEqual([])
    writer.settle('s', 2)
    await machine.clock.pass(1)
    expect(writes).toEqual(['put s.3 at 2100', 'settle s 2 at 2100'])
    expect(await outbox.sessions(ROOM)).toMatchObject([{ session: 's', settled: 2, commands: [{ seq: 3 }] }])
  })

  test('flush() writes all pending commands at once', async () => {
    const { keeper: writer, outbox, writes } = setUp()
    writer.put('s', 1, BYTES)
    writer.put('s', 2, BYTES)
    writer.settle('s', 1)
    writer.flush()
    expect(writes).toEqual(['put s.2 at 0', 'settle s 1 at 0'])
    await nextTask()
    expect(await outbox.sessions(ROOM)).toMatchObject([{ session: 's', commands: [{ seq: 2 }] }])
  })

  test('deletes agreed commands after 500 ms, in one write per session with the newest seq', async () => {
    const { machine, keeper: writer, writes } = setUp()
    for (const seq of [1, 2, 3]) writer.put('s', seq, BYTES)
    writer.put('r', 1, BYTES)
    writer.flush()
    writes.length = 0
    writer.settle('s', 1)
    await machine.clock.pass(200)
    writer.settle('s', 2)
    writer.settle('r', 1)
    await machine.clock.pass(299)
    expect(writes).toEqual([])
    await machine.clock.pass(2_000)
    expect(writes).toEqual(['settle s 2 at 500', 'settle r 1 at 500'])
    writer.settle('s', 3)
    await machine.clock.pass(500)
    expect(writes.slice(2)).toEqual(['settle s 3 at 2999'])
    writer.put('s', 4, BYTES)
    writer.settle('s', 4)
    await machine.clock.pass(2_000)
    expect(writes).toHaveLength(3)
  })

  test('settles and drops a taken-over session without writing a filler command that was agreed in time', async () => {
    const { machine, keeper: writer, writes } = setUp()
    writer.settle('old', 7)
    await machine.clock.pass(500)
    writer.put('old', 8, BYTES)
    writer.settle('old', 8)
    writer.drop('old')
    await machine.clock.pass(2_000)
    expect(writes).toEqual(['settle old 7 at 500', 'drop old at 500'])
  })

  test('writes nothing more for a session that was dropped', async () => {
    const { machine, keeper: writer, outbox } = setUp()
    writer.put('s', 1, BYTES)
    writer.flush()
    await nextTask()
    expect(await outbox.sessions(ROOM)).toMatchObject([{ session: 's', commands: [{ seq: 1 }] }])
    writer.settle('s', 1)
    writer.put('s', 2, BYTES)
    writer.drop('s')
    await machine.clock.pass(2_000)
    expect(await outbox.sessions(ROOM)).toEqual([])
  })

  test('later commands neither extend nor shorten the write and delete delays', async () => {
    const { machine, keeper: writer, writes } = setUp()
    writer.put('s', 1, BYTES)
    await machine.clock.pass(50)
    writer.put('s', 2, BYTES)
    await machine.clock.pass(60)
    writer.put('s', 3, BYTES)
    await machine.clock.pass(500)
    expect(writes).toEqual(['put s.1 at 100', 'put s.2 at 100', 'put s.3 at 210'])
    writer.settle('s', 1)
    await machine.clock.pass(200)
    writer.settle('s', 2)
    await machine.clock.pass(310)
    writer.settle('s', 3)
    await machine.clock.pass(2_000)
    expect(writes.slice(3)).toEqual(['settle s 2 at 1110', 'settle s 3 at 1620'])
  })

  test('deletes stored commands even if no later command had to be written', async () => {
    const { machine, keeper: writer, writes } = setUp()
    writer.put('s', 1, BYTES)
    writer.flush()
    for (const [session, seq] of [
      ['s', 2],
      ['r', 1],
    ] as const) {
      writer.put(session, seq, BYTES)
      writer.settle(session, seq)
    }
    await machine.clock.pass(2_000)
    expect(writes).toEqual(['put s.1 at 0', 'settle s 2 at 500'])
  })

  test('dropping one session does not discard the pending writes of another', async () => {
    const { machine, keeper: writer, writes } = setUp()
    writer.put('s', 1, BYTES)
    writer.drop('r')
    await machine.clock.pass(2_000)
    expect(writes).toEqual(['drop r at 0', 'put s.1 at 100'])
  })

  test('calls its error callback when an outbox write fails', async () => {
    const machine = new Machine()
    const options = machine.options('t1')
    options.outbox.put = () => Promise.reject(new Error('full'))
    let failures = 0
    const writer = new OutboxWriter(options, () => failures++)
    writer.put('s', 1, BYTES)
    await machine.clock.pass(100)
    await nextTask()
    expect(failures).toBe(1)
  })
})

test('with a full quota, commands wait in memory and are written in order later, and the error is reported and cleared', async () => {
  const machine = new Machine()
  const options = machine.options('t1')
  const put = options.outbox.put.bind(options.outbox)
  let isFull = true
  const written: number[] = []
  const errors: unknown[] = []
  options.outbox.put = (room, session, seq, bytes) => {
    if (isFull) return Promise.reject(new NotStored({ type: 'full' }))
    written.push(seq)
    return put(room, session, seq, bytes)
  }
  const writer = new OutboxWriter(options, (error) => errors.push(error))
  writer.put('s', 1, BYTES)
  await machine.clock.pass(200)
  await nextTask()
  writer.put('s', 2, BYTES)
  expect([written, errors.at(-1)]).toEqual([[], 'full'])

  isFull = false
  await machine.clock.pass(2 * TIMES.storeAgain)
  await nextTask()
  expect([written, errors.at(-1)]).toEqual([[1, 2], null])
})

describe('K5: HeldLocks', () => {
  test('a lock is held until it is released, and is then free for other tabs', async () => {
    const machine = new Machine()
    const [one, other] = [new HeldLocks(machine.locks.open()), new HeldLocks(machine.locks.open())]
    expect(one.has('a')).toBe(false)
    expect(await one.take('a', 0)).toBe(true)
    expect(one.has('a')).toBe(true)
    expect(await other.take('a', 0)).toBe(false)
    expect(other.has('a')).toBe(false)
    one.release('a')
    one.release('never held')
    expect(one.has('a')).toBe(false)
    expect(await other.take('a', 0)).toBe(true)
  })

  test('a guest cannot take a lock', async () => {
    const held = new HeldLocks(null)
    expect(await held.take('a', 0)).toBe(false)
    expect(held.has('a')).toBe(false)
  })
})

test('C18: a failed deletion is not repeated once the session has a new command', async () => {
  const { machine, keeper: writer, outbox } = setUp()
  const drop = outbox.drop.bind(outbox)
  outbox.drop = () => Promise.reject(new Error('the database is gone'))
  writer.drop('s')
  await nextTask()
  outbox.drop = drop
  writer.put('s', 2, BYTES)
  writer.retryDeletions()
  await machine.clock.pass(1_000)
  expect(await outbox.sessions(ROOM)).toMatchObject([{ session: 's', last: 2 }])
})
