/** The encrypted log's records and the store on top of them, against a server that changes them. */
import { expect, test } from 'vitest'
import { withoutSecret } from '../../shared/keeper/encrypted/decisions.ts'
import { readStoreRequest } from '../../shared/keeper/encrypted/protocol.ts'
import { decodeLog, encodeLogRecord } from '../../shared/keeper/encrypted/records.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import fc from '../support/fast-check.ts'
import { joined, KEY, MemoryLog } from './memory-log.ts'

const put = (key: string, size = 1) => ({ type: 'put', key, value: new Uint8Array(size).fill(size) }) as const

/** Appends one record for each key. */
function logOf(keys: string, records: Uint8Array[] = []) {
  const log = Object.assign(new MemoryLog(), { records })
  const store = log.open()
  for (const key of keys) log.write(store, [put(key)])
  return log.records
}

function keysIn(records: readonly Uint8Array[]) {
  const log = decodeLog(KEY, joined(records))
  return typeof log === 'string' ? log : log.records.flatMap(({ changes }) => changes.map(([key]) => key)).join('')
}

test.each([
  ['skipped', [0, 1, 3], 'ab'],
  ['reordered', [0, 2, 1, 3], 'a'],
  ['repeated', [0, 1, 1, 2], 'ab'],
  ['offered as the checkpoint', [1, 2, 3], 'unreadable'],
])('K46: a log ends where a record is %s', (_, order, keys) => {
  const records = logOf('abcd')
  expect(keysIn(order.map((k) => records[k]!))).toBe(keys)
})

test('O26e: a log whose contents fit its size limit never exceeds that limit', () => {
  const log = new MemoryLog()
  const store = log.open(5_000)
  for (let writes = 0; writes < 10; writes++) {
    log.write(store, [put('a', 2_000)])
    expect(joined(log.records).length).toBeLessThanOrEqual(5_000)
  }
})

test('K46: records of two forks of a log cannot be spliced', () => {
  const base = logOf('a')
  expect(keysIn([...logOf('b', base), logOf('xy', base)[2]!])).toBe('ab')
})

test('K46: a changed byte or a cut anywhere leaves exactly the records before it', () => {
  const records = logOf('abc')
  const whole = joined(records)
  for (const [at, byte] of whole.entries()) {
    const intact = 'abc'.slice(0, Math.floor(at / records[0]!.length)) || 'unreadable'
    expect(keysIn([whole.with(at, byte ^ 3)])).toBe(intact)
    expect(keysIn([whole.subarray(0, at)])).toBe(intact)
  }
})

test("K46: invented bytes and another list's log are unreadable", async () => {
  expect(keysIn([encodeLogRecord(new Uint8Array(32), null, [])])).toBe('unreadable')
  await fc.assert(
    fc.property(fc.uint8Array({ max: 2, maxLength: 600, size: 'max' }), (bytes) => keysIn([bytes]) === 'unreadable'),
  )
})

test('K46: the first write after a damaged record replaces the log', () => {
  expect(keysIn(logOf('c', [...logOf('ab'), Uint8Array.of(1, 2, 3)]))).toBe('abc')
})

test('K47: an authentic record of a later version makes the whole log unusable', () => {
  const records = logOf('ab')
  expect(keysIn([...records, encodeLogRecord(KEY, records[1]!, [], 2)])).toBe('newer')
})

test('an encrypted store has the same contents after any writes, checkpoints and restarts', async () => {
  const step = fc.tuple(fc.constantFrom('a', 'b', '__proto__'), fc.option(fc.nat(12_000)), fc.boolean())
  const holds = fc.property(fc.array(step, { minLength: 10, maxLength: 30 }), async (steps) => {
    const [log, sizes] = [new MemoryLog(), new Map<string, number>()]
    let store = log.open()
    for (const [key, size, restarts] of steps) {
      log.write(store, [size === null ? { type: 'del', key } : put(key, size)])
      if (size === null) sizes.delete(key)
      else sizes.set(key, size)
      if (restarts) store = log.open()
    }
    expect(new Map((await log.open().under('')).map(([key, value]) => [key, value.length]))).toEqual(sizes)
  })
  await fc.assert(holds, { numRuns: 20 })
})

test('an encrypted log does not grow while one value is overwritten', () => {
  const log = new MemoryLog()
  const store = log.open()
  for (let k = 0; k < 300; k++) log.write(store, [put('a', 1_000)])
  expect(joined(log.records).length).toBeLessThan(20_000)
})

test.each([{ on: true }, { on: false }, { on: false, repeats: 7 }, { on: false, isFinal: true }] as const)(
  'K49: the store request for %j is valid, and contains neither secret nor name',
  async (request) => {
    const [secret, replaces] = [createSecret(new Uint8Array(16).fill(1)), createSecret(new Uint8Array(16).fill(2))]
    const sent = await withoutSecret({ ...request, secret, replaces }, 'Pantry server', () => 'id')
    expect(readStoreRequest(sent)).toEqual(sent)
    const text = JSON.stringify(sent, (_, value) =>
      value instanceof Uint8Array ? Buffer.from(value).toString() : value,
    )
    for (const word of [secret, replaces, 'Pantry']) expect(text).not.toContain(word)
  },
)
