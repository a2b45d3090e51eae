/** An encrypted log's pages in LevelDB, against a byte string. */
import { randomBytes } from 'node:crypto'
import fc from '../support/fast-check.ts'
import { expect, test, vi } from 'vitest'
import { PAGE_BYTES, PagedLog, peekLog } from '../../server/keeper/encrypted/paged-log.ts'
import { PART_BYTES } from '../../shared/keeper/encrypted/protocol.ts'
import { newFolder, withStorage } from './folders.ts'
import { part } from './store-socket.ts'

async function contentsOf(log: PagedLog): Promise<Buffer> {
  const parts: Uint8Array[] = []
  for (let offset = 0; offset < log.size; offset += PART_BYTES) parts.push(await log.read(offset))
  return Buffer.concat(parts)
}

const length = fc.constantFrom(1, 100, PAGE_BYTES - 1, PAGE_BYTES, PAGE_BYTES + 1, PART_BYTES)
const batch = fc.array(fc.tuple(length, fc.boolean(), fc.boolean()), { minLength: 1, maxLength: 4 })

test('K42: after any appends and crashes a log stores exactly its complete records, with one write per batch', () =>
  withStorage(newFolder(), async (storage) => {
    const write = vi.spyOn(storage, 'write')
    const property = fc.property(fc.array(fc.tuple(batch, fc.boolean())), async (steps) => {
      const room = crypto.randomUUID()
      let log = await PagedLog.open(storage, room)
      let expected = Buffer.alloc(0)
      let record: ReturnType<typeof part>[] = []
      for (const [drawn, crashes] of steps) {
        const parts = drawn.map(([length, more, isCheckpoint]) => {
          const one = part(randomBytes(length), { more, isCheckpoint: record[0]?.isCheckpoint ?? isCheckpoint })
          record.push(one)
          const before = one.isCheckpoint ? [] : [expected]
          if (!more) expected = Buffer.concat([...before, ...record.splice(0).map(({ bytes }) => bytes)])
          return one
        })
        write.mockClear()
        expect(await log.append(parts, Infinity)).toBeNull()
        expect(write).toHaveBeenCalledOnce()
        if (crashes) {
          record = []
          log = await PagedLog.open(storage, room)
          const pages = await storage.under(`record/${room}/`)
          expect(Buffer.concat(pages.map(([, page]) => page)).equals(expected)).toBe(true)
        }
        expect((await contentsOf(log)).equals(expected)).toBe(true)
      }
    })
    await fc.assert(property, { numRuns: 50 })
  }))

test('K46: a lost page reads as zeros, and the other pages keep their offsets', () =>
  withStorage(newFolder(), async (storage) => {
    const bytes = randomBytes(3 * PAGE_BYTES)
    await (await PagedLog.open(storage, 'a')).append([part(bytes)], Infinity)
    await storage.write([{ type: 'del', key: 'record/a/000000000001' }])
    expect(await contentsOf(await PagedLog.open(storage, 'a'))).toEqual(bytes.fill(0, PAGE_BYTES, 2 * PAGE_BYTES))
  }))

test('K21: a log at its size limit accepts a checkpoint, but no further record', () =>
  withStorage(newFolder(), async (storage) => {
    const log = await PagedLog.open(storage, 'a')
    expect(await log.append([part('full'), part('anew', { isCheckpoint: true })], 4)).toBeNull()
    expect(await log.append([part('!')], 4)).toBe('too-large')
  }))

test('K52: a refused batch leaves the size of a log as it is stored, even if it began with a checkpoint', () =>
  withStorage(newFolder(), async (storage) => {
    const log = await PagedLog.open(storage, 'a')
    await log.append([part('a long record')], Infinity)
    const batch = [part('!', { isCheckpoint: true }), part('x', { more: true }), part('y', { isCheckpoint: true })]
    expect([await log.append(batch, Infinity), log.size]).toEqual(['malformed', 'a long record'.length])
  }))

test('O31: a peek sees the whole of a checkpoint that is completed between its reads of the first and the last page', () =>
  withStorage(newFolder(), async (storage) => {
    const log = await PagedLog.open(storage, 'a')
    await log.append([part('old'), part('half ', { isCheckpoint: true, more: true })], Infinity)
    const keysUnder = storage.keysUnder.bind(storage)
    vi.spyOn(storage, 'keysUnder').mockImplementationOnce(async (...args) => {
      // A read of the last page that was sent at the same time has its answer by now.
      await keysUnder(...args)
      await log.append([part('and half', { isCheckpoint: true })], Infinity)
      return keysUnder(...args)
    })
    expect(String(Buffer.from((await peekLog(storage, 'a', 0, 100)).bytes))).toBe('half and half')
  }))
