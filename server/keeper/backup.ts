/** The backup file, which has all records of a keeper's store (docs/formats.md). */
import { createHash, randomBytes } from 'node:crypto'
import { createReadStream, rmSync } from 'node:fs'
import { open, rename, stat, writeFile, type FileHandle } from 'node:fs/promises'
import { dirname } from 'node:path'
import { createInterface } from 'node:readline'
import { buffer } from 'node:stream/consumers'
import { BackupSummary } from './backup-summary.ts'
import { syncFolder } from './leveldb/folder-files.ts'
import { RecordDigest } from './leveldb/database.ts'
import { isMissing, type StoredRecord } from './leveldb/snapshot.ts'
import { checkVersion, VERSION_KEY } from './leveldb/storage.ts'

const MAGIC = 'flotilla-backup '
const HEADER = `${MAGIC}1\n`
const trailerOf = (hash: string): string => `sha256 ${hash}\n`
const TRAILER_BYTES = trailerOf('').length + 64
const CHUNK_LENGTH = 1024 * 1024

interface BackupHooks {
  /** Called with the empty draft. */
  readonly prepare?: (draft: FileHandle) => Promise<void>
  /** Called once all records are written. Throws if the backup must not count. */
  readonly check?: () => void
}

/**
 * An earlier backup at `file` is replaced only after the new one was read back. Rejects if there is nothing to back up.
 * Also rejects if the earlier backup has something that is lost, after writing the new one beside it (K32c).
 */
export async function writeBackupFile(
  file: string,
  records: AsyncIterable<StoredRecord>,
  { prepare, check }: BackupHooks = {},
): Promise<void> {
  await checkTarget(file)
  const draft = `${file}.${randomBytes(4).toString('hex')}.partial`
  const removeDraft = (): void => rmSync(draft, { force: true })
  let handle: FileHandle | undefined
  process.once('exit', removeDraft)
  try {
    handle = await open(draft, 'wx', 0o600)
    await prepare?.(handle)
    const [written, summary] = [new RecordDigest(), new BackupSummary()]
    await writeFile(handle, encode(records, [written, summary]))
    await handle.sync()
    await handle.close()
    check?.()
    if (summary.isEmpty) {
      throw new Error('nothing is kept there, so no backup was written. If its lists are lost, restore the last one')
    }
    if (!(await readBackup(draft, (stored) => written.matches(stored)))) {
      throw new Error('the disk returns other records than were written')
    }
    await putInPlace(draft, file, summary)
  } finally {
    process.off('exit', removeDraft)
    await handle?.close()
    if (handle !== undefined) removeDraft()
  }
}

/** A scheduled backup goes on saving new lists after a loss, in case nobody reads its errors. */
async function putInPlace(draft: string, file: string, summary: BackupSummary): Promise<void> {
  const lostCount = summary.countLostSince(await summaryOf(file))
  let target = file
  for (let number = 1, isTaken = lostCount > 0; isTaken; number++) {
    target = `${file}.after-loss-${number}.backup`
    await checkTarget(target)
    isTaken = summary.countLostSince(await summaryOf(target)) > 0
  }
  await rename(draft, target)
  await syncFolder(dirname(file))
  if (lostCount === 0) return
  throw new Error(
    `it lacks ${lostCount} of the lists and rooms in ${file}, although nobody has deleted them there. That file stays, and the new backup is ${target}. Restore that file, or move it away if the loss is intended`,
  )
}

/** Empty if the file is missing or damaged, because it cannot be restored then. */
async function summaryOf(file: string): Promise<BackupSummary> {
  const summary = new BackupSummary()
  try {
    await readBackup(file, async (records) => {
      for await (const record of records) summary.add(record)
    })
  } catch (error) {
    // An error of the system says nothing about the file.
    if (error instanceof Error && 'syscall' in error) throw error
  }
  return summary
}

async function checkTarget(file: string): Promise<void> {
  const existing = await stat(file).catch((error: unknown) => (isMissing(error) ? null : Promise.reject(error)))
  if (
    existing === null ||
    (existing.isFile() && (existing.size === 0 || (await textAt(file, 0, MAGIC.length)) === MAGIC))
  ) {
    return
  }
  throw new Error(`${file} exists and is not a backup, so it is not overwritten`)
}

async function* encode(
  records: AsyncIterable<StoredRecord>,
  observers: readonly { add(record: StoredRecord): void }[],
): AsyncGenerator<string> {
  const hash = createHash('sha256')
  let chunk = HEADER
  for await (const [key, value] of records) {
    for (const observer of observers) observer.add([key, value])
    chunk += `${JSON.stringify([key, Buffer.from(value).toString('base64')])}\n`
    if (chunk.length < CHUNK_LENGTH) continue
    hash.update(chunk)
    yield chunk
    chunk = ''
  }
  yield chunk + trailerOf(hash.update(chunk).digest('hex'))
}

/**
 * Verifies the whole file and opens it before it calls `use`, which may therefore switch to a user who cannot read it.
 */
export async function readBackup<T>(
  file: string,
  use: (records: AsyncIterable<StoredRecord>) => Promise<T>,
): Promise<T> {
  const stats = await stat(file).catch((error: unknown) =>
    Promise.reject(isMissing(error) ? new Error(`${file} does not exist`) : error),
  )
  if (!stats.isFile()) throw new Error(`${file} is not a file`)
  const header = await textAt(file, 0, HEADER.length)
  if (!HEADER.startsWith(header)) {
    const isNewer = /^flotilla-backup [2-9]\n/.test(header)
    throw new Error(
      `${file} ${isNewer ? 'was written by a newer Flotilla' : 'is not a backup of Flotilla, or its beginning is damaged'}`,
    )
  }
  const end = stats.size - TRAILER_BYTES
  const trailer = end < HEADER.length ? '' : await textAt(file, end, TRAILER_BYTES)
  if (!/^sha256 [\da-f]{64}\n$/.test(trailer)) {
    throw new Error(`${file} is truncated or damaged: it does not end with its checksum`)
  }
  const hash = createHash('sha256')
  for await (const chunk of createReadStream(file, { end: end - 1 })) hash.update(chunk as Buffer)
  if (trailer !== trailerOf(hash.digest('hex'))) throw new Error(`${file} is damaged: its checksum does not match`)
  const handle = await open(file)
  return use(decode(file, handle, end, trailer)).finally(() => handle.close())
}

async function* decode(file: string, handle: FileHandle, end: number, trailer: string): AsyncGenerator<StoredRecord> {
  const hash = createHash('sha256')
  const input = handle.createReadStream({ end: end - 1 })
  try {
    for await (const line of createInterface({ input })) {
      hash.update(`${line}\n`)
      if (`${line}\n` === HEADER) continue
      const [key, base64] = JSON.parse(line) as [string, string]
      const value = Buffer.from(base64, 'base64')
      if (key === VERSION_KEY) checkVersion(value)
      yield [key, value]
    }
  } finally {
    input.destroy()
  }
  if (trailer !== trailerOf(hash.digest('hex'))) throw new Error(`${file} changed while it was read`)
}

async function textAt(file: string, start: number, length: number): Promise<string> {
  return (await buffer(createReadStream(file, { start, end: start + length - 1 }))).toString()
}
