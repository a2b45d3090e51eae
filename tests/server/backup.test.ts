import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { restoreBackup, writeBackup } from '../../server/keeper/folder/folder-backup.ts'
import { encodeStoreRecord, type StoreRecord } from '../../server/keeper/store-record.ts'
import {
  changeFile,
  fileIn,
  filesIn,
  flipped,
  modeOf,
  newFolder,
  put,
  recordsOf,
  releasedFolder,
  withStorage,
} from './folders.ts'
import { isPosix } from '../support/platform.ts'

async function backupOf(folder: string): Promise<string> {
  const file = newFolder()
  await writeBackup(folder, file)
  return file
}

test.skipIf(!isPosix).each(['keeper', 'room'] as const)(
  'K32: a backup of a %s folder restores the same records, in files of mode 600',
  async (kind) => {
    const [folder, target] = [releasedFolder(kind), newFolder()]
    const before = filesIn(folder)
    const file = await backupOf(folder)
    expect(filesIn(folder)).toEqual(before)
    expect(await restoreBackup(target, file)).toBeNull()
    expect(new Set([file, ...readdirSync(target).map((name) => join(target, name))].map(modeOf))).toEqual(
      new Set([0o600]),
    )
    expect(modeOf(target)).toBe(0o700)
    expect(await recordsOf(target)).toEqual(await recordsOf(folder))
  },
)

test('K32: a restore over newer data keeps none of it, and moves the previous database aside intact', async () => {
  const folder = releasedFolder()
  const [earlier, file] = [await recordsOf(folder), await backupOf(folder)]
  await withStorage(folder, (storage) => storage.write([put('later', 'x')]))
  const previous = await restoreBackup(folder, file)
  expect(previous).toBe(fileIn(dirname(folder), /^lists\.before-restore-/))
  expect(await recordsOf(folder)).toEqual(earlier)
  expect(await recordsOf(previous!)).toEqual({ ...earlier, later: '78' })
})

test('K32: a restore replaces a folder whose CURRENT file is missing', async () => {
  const folder = releasedFolder()
  const file = await backupOf(folder)
  rmSync(join(folder, 'CURRENT'))
  await expect(backupOf(folder)).rejects.toThrow('CURRENT is missing')
  await restoreBackup(folder, file)
  expect(await recordsOf(folder)).toEqual(await recordsOf(releasedFolder()))
})

test('K32: a truncated or damaged backup is refused before the folder is touched', async () => {
  const [folder, missing] = [releasedFolder(), newFolder()]
  const file = await backupOf(folder)
  const [bytes, before] = [readFileSync(file), filesIn(folder)]
  const refused = async (content: Buffer, message: string): Promise<void> => {
    writeFileSync(file, content)
    for (const target of [folder, missing]) await expect(restoreBackup(target, file)).rejects.toThrow(message)
  }
  for (const length of [0, 5, bytes.indexOf('\n', 500) + 1, bytes.length - 1]) {
    await refused(bytes.subarray(0, length), 'truncated')
  }
  for (const at of [0, 30, bytes.length >> 1, bytes.length - 5]) await refused(flipped(bytes, at, 1), 'damaged')
  await refused(Buffer.from('flotilla-backup 2\n'), 'newer Flotilla')
  expect([filesIn(folder), existsSync(missing)]).toEqual([before, false])
})

test('K32: a folder that is in use can be backed up, but not restored', async () => {
  const folder = releasedFolder()
  await withStorage(folder, async (storage) => {
    await storage.write([put('newest', 'x')])
    const [file, target] = [await backupOf(folder), newFolder()]
    await expect(restoreBackup(folder, file)).rejects.toThrow('another process is using it')
    await restoreBackup(target, file)
    expect(await recordsOf(target)).toHaveProperty('newest')
  })
})

test('K32: a restore into a folder with foreign files is refused', async () => {
  const folder = newFolder()
  mkdirSync(folder)
  writeFileSync(join(folder, 'notes.txt'), '')
  await expect(restoreBackup(folder, await backupOf(releasedFolder()))).rejects.toThrow('(notes.txt)')
  expect(readdirSync(folder)).toEqual(['notes.txt'])
})

test('K32: a backup overwrites only an earlier backup, and not if the source folder is damaged or missing', async () => {
  const folder = releasedFolder()
  const file = await backupOf(folder)
  await writeBackup(folder, file)
  const good = filesIn(dirname(file))
  await expect(writeBackup(folder, join(folder, 'backup'))).rejects.toThrow('inside that folder')
  await expect(writeBackup(folder, join(releasedFolder(), 'CURRENT'))).rejects.toThrow('is not a backup')
  await expect(writeBackup(newFolder(), file)).rejects.toThrow('nothing was ever kept there')
  changeFile(fileIn(folder, /\.ldb$/), (bytes) => bytes.subarray(0, 100))
  await expect(writeBackup(folder, file)).rejects.toThrow('it is damaged')
  expect(filesIn(dirname(file))).toEqual(good)
})

const KEEP = JSON.stringify({ on: true, at: 1, storedAt: 1 })
const STOP = JSON.stringify({ on: false, at: 2, storedAt: 2, remains: 'erased' })
const log = (id: string, fields: Partial<StoreRecord> = {}) => [
  put(`store/${id}`, encodeStoreRecord({ tokenHash: '', markerId: '', keptAt: 1, initialBytes: 1, ...fields })),
  put(`record/${id}/0`, 'data'),
]
const room = (id: string, at: number, isUnused?: true) =>
  log(id, { roomUse: { at, bytes: 4, ...(isUnused && { isUnused }) } })
const readable = [put('list/a', '{}'), put('decision/a', KEEP)]

test.each([
  ['stays', 'an encrypted list is gone', [...log('a'), put('decision/a', KEEP)], []],
  ['stays', 'a readable list is gone', [...readable, put('node/a/n', '{}')], []],
  ['stays', 'a room is gone while one with an earlier visit is there', room('a', 6), []],
  ['is replaced', 'a list was stopped', [...readable, put('node/a/n', '{}')], [put('decision/a', STOP)]],
  ['is replaced', 'the Stop of a list has expired', [put('decision/a', STOP)], []],
  ['is replaced', 'a readable list without data is gone', readable, []],
  ['is replaced', 'an encrypted list without data is gone', log('a', { initialBytes: 4 }), []],
  ['is replaced', 'the room with the earliest visit has expired', room('a', 4), []],
  ['is replaced', 'an unused room was evicted', room('a', 6, true), []],
  ['is replaced', "an app's folder has forgotten a room", [put('list/a', '{}'), put('node/a/n', '{}')], []],
])('K32c: the previous backup of the same store %s if %s', async (expected, _, before, after) => {
  const file = newFolder()
  const backUp = async (records: typeof readable): Promise<unknown> => {
    const folder = newFolder()
    await withStorage(folder, (storage) => storage.write([...room('other', 5), ...records]))
    return writeBackup(folder, file)
  }
  await backUp(before)
  const bytes = readFileSync(file)
  const outcome = await backUp(after).then(
    () => 'is replaced',
    ({ message }: Error) => message.replace(/^it lacks 1 .*/, 'stays'),
  )
  expect([outcome, readFileSync(file).equals(bytes)]).toEqual([expected, expected === 'stays'])
})
