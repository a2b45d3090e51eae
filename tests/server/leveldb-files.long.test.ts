/** Tests the reader for LevelDB's files against LevelDB itself, and with many kinds of damage. */
import { randomBytes } from 'node:crypto'
import { cpSync, readFileSync, rmSync } from 'node:fs'
import { ClassicLevel } from 'classic-level'
import { expect, test } from 'vitest'
import type { OnDamage } from '../../server/keeper/leveldb/encoding.ts'
import { recordsIn } from '../../server/keeper/leveldb/log-file.ts'
import { withSnapshot } from '../../server/keeper/leveldb/snapshot.ts'
import { dataBlocksOf } from '../../server/keeper/leveldb/table-file.ts'
import { changeFile, fileIn, flipped, newFolder, put, recordsOf, releasedFolder, withStorage } from './folders.ts'

function snapshotOf(folder: string): Promise<{ records: Record<string, string>; damage: readonly string[] }> {
  return withSnapshot(folder, async (snapshot) => {
    const records: Record<string, string> = {}
    for await (const [key, value] of snapshot.records()) records[key] = Buffer.from(value).toString('hex')
    return { records, damage: snapshot.damage }
  })
}

function read(reader: typeof recordsIn, file: Buffer): { readonly bytes: Buffer; readonly outcomes: string } {
  const outcomes = new Set<string>()
  const onDamage: OnDamage = (outcome) => void outcomes.add(outcome)
  return { bytes: Buffer.concat(reader(file, onDamage)), outcomes: [...outcomes].join() }
}

test('a database snapshot is consistent while LevelDB writes, deletes and compacts', async () => {
  const folder = newFolder()
  const database = new ClassicLevel<string, Buffer>(folder, { valueEncoding: 'buffer', writeBufferSize: 64 * 1024 })
  await database.open()
  const model: Record<string, string> = {}
  const states = new Map<string, Record<string, string>>()
  const write = async (step: number): Promise<void> => {
    const [key, deleted] = [`key/${(step * 7) % 23}`, `key/${(step * 11 + 1) % 23}`]
    const value =
      step % 2 === 0 ? randomBytes((step * 997) % 40_000) : Buffer.alloc((step * 997) % 70_000, `text ${step} `)
    delete model[deleted]
    Object.assign(model, { [key]: value.toString('hex'), step: Buffer.from(String(step)).toString('hex') })
    states.set(model['step']!, { ...model })
    await database
      .batch()
      .del(deleted)
      .put(key, value)
      .put('step', Buffer.from(String(step)))
      .write()
  }
  await write(0)
  let step = 1
  for (let round = 0; round < 12; round++) {
    const writing = async (): Promise<void> => {
      for (let k = 0; k < 15; k++) await write(step++)
    }
    const [{ records, damage }] = await Promise.all([snapshotOf(folder), writing()])
    expect({ records, damage }).toEqual({ records: states.get(records['step']!), damage: [] })
  }
  await database.close()
  expect((await snapshotOf(folder)).records).toEqual(model)
})

test.each([
  ['table', /\.ldb$/, dataBlocksOf],
  ['write-ahead log', /\.log$/, recordsIn],
  ['manifest', /^MANIFEST/, recordsIn],
])('K31: a wrong byte anywhere in a %s is corrected and reported', (kind, name, reader) => {
  const file = readFileSync(fileIn(releasedFolder(), name))
  const intact = read(reader, file)
  expect(intact.outcomes).toBe('')
  // No checksum covers a table's footer. A change there is either noticed or has no effect.
  const mayBeHarmless = (at: number): boolean => kind === 'table' && at >= file.length - 48
  const wrong = [...file.keys()].filter((at) => {
    const { bytes, outcomes } = read(reader, flipped(file, at, at % 3 === 0 ? 0xff : 1 << (at % 8)))
    return (outcomes !== 'corrected' && !mayBeHarmless(at)) || !bytes.equals(intact.bytes)
  })
  expect(wrong).toEqual([])
})

test('K31: a truncated table is reported, and its blocks before the cut are still read', () => {
  const file = readFileSync(fileIn(releasedFolder(), /\.ldb$/))
  const intact = read(dataBlocksOf, file).bytes
  for (let length = 0; length < file.length; length += 13) {
    const { bytes, outcomes } = read(dataBlocksOf, file.subarray(0, length))
    expect(bytes.equals(intact.subarray(0, bytes.length))).toBe(true)
    expect(outcomes).toMatch(bytes.length < intact.length ? /^lost$/ : /^(lost|corrected)$/)
  }
  expect(read(dataBlocksOf, file.subarray(0, -1))).toEqual({ bytes: intact, outcomes: 'corrected' })
})

test('a write-ahead log that ends within a record, as after a crash, is not reported as damaged', () => {
  const file = readFileSync(fileIn(releasedFolder(), /\.log$/))
  for (let length = 0; length < file.length; length += 3) {
    expect(read(recordsIn, file.subarray(0, length)).outcomes).toBe('')
  }
})

test.each([
  ['write-ahead log', 7, /\.log$/],
  ['write-ahead log', 70_000, /\.log$/],
  ['manifest', 4_096, /^MANIFEST/],
])('K31: a %s that ends in %i zeros, as after a power cut, is not reported as damaged', async (_, zeros, name) => {
  const folder = releasedFolder()
  changeFile(fileIn(folder, name), (bytes) => Buffer.concat([bytes, Buffer.alloc(zeros)]))
  const records = await recordsOf(releasedFolder())
  expect(await snapshotOf(folder)).toEqual({ records, damage: [] })
  expect(await recordsOf(folder)).toEqual(records)
})

test.each([
  ['from a sector to the end are an unfinished write', 4_096, undefined, 0],
  ['from a block to the end are an unfinished write', 32_768, undefined, 0],
  ['before further data are damage', 32_768, 65_536, 1],
  ['within the last sector are damage', 70_000, undefined, 1],
])("K31: in a write-ahead log's last record, zeros %s", async (_, from, to, damagedFiles) => {
  const folder = newFolder()
  await withStorage(folder, (storage) => storage.write([put('last', 'x'.repeat(70_000))]))
  changeFile(fileIn(folder, /\.log$/), (bytes) => bytes.fill(0, from, to))
  const { records, damage } = await snapshotOf(folder)
  expect(damage).toHaveLength(damagedFiles)
  expect([records, await recordsOf(folder)]).toEqual([{ version: '31' }, { version: '31' }])
})

test('K31: a destroyed write-ahead log record is reported, and later records are still read', async () => {
  const folder = newFolder()
  await withStorage(folder, async (storage) => {
    for (const key of ['a', 'b', 'c']) await storage.write([put(key, key.repeat(20))])
  })
  changeFile(fileIn(folder, /\.log$/), (bytes) => bytes.fill(0, bytes.indexOf('bbbb'), bytes.indexOf('bbbb') + 10))
  await withStorage(folder, async (storage) => {
    expect(await storage.keysUnder('')).toEqual(['a', 'c', 'version'])
    expect(storage.problems.current).toEqual({ 'damaged-folder': 1 })
  })
})

test.each([
  ['an empty CURRENT', (folder: string) => changeFile(fileIn(folder, /^CURRENT/), () => Buffer.alloc(0))],
  ['a missing manifest', (folder: string) => rmSync(fileIn(folder, /^MANIFEST/))],
  [
    'a truncated manifest',
    (folder: string) => changeFile(fileIn(folder, /^MANIFEST/), (bytes) => bytes.subarray(0, -10)),
  ],
  ['a manifest of zeros', (folder: string) => changeFile(fileIn(folder, /^MANIFEST/), (bytes) => bytes.fill(0))],
])('K31: %s is reported, and no record is lost', async (_, damage) => {
  const folder = releasedFolder()
  damage(folder)
  expect((await snapshotOf(folder)).damage).toHaveLength(1)
  expect(await recordsOf(folder)).toEqual(await recordsOf(releasedFolder()))
})

test.each([[/\.ldb$/], [/\.log$/]])('K31: a missing database file matching %s is reported', async (name) => {
  const folder = releasedFolder()
  rmSync(fileIn(folder, name))
  expect((await snapshotOf(folder)).damage).toEqual([expect.stringMatching(/is missing$/)])
})

test('K31: an old copy unpacked over a newer database opens as the old copy, not as a mix of both', async () => {
  const [folder, copy] = [releasedFolder(), releasedFolder()]
  for (const key of ['later', 'latest']) await withStorage(folder, (storage) => storage.write([put(key, 'x')]))
  cpSync(copy, folder, { recursive: true })
  expect((await snapshotOf(folder)).damage).toEqual([expect.stringContaining('another state of the folder')])
  expect(await recordsOf(folder)).toEqual(await recordsOf(copy))
})
