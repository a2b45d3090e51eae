/**
 * Manages the files in a keeper's folder: tells the database's files from foreign ones, sets permissions, and replaces
 * the database.
 */
import { chmod, lstat, mkdir, mkdtemp, open, readdir, realpath, rename, rm } from 'node:fs/promises'
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { createDatabase, FolderInUse, isInUse } from './database.ts'
import { isMissing, type StoredRecord } from './snapshot.ts'

/** LevelDB deletes or overwrites every file with such a name. */
const LEVELDB_NAMES = /^(?:CURRENT|LOCK|LOG|LOG\.old|MANIFEST-\d+|\d+\.(?:log|ldb|sst|dbtmp))$/
/** The files that a failed database creation leaves behind. */
const UNFINISHED = /^(?:LOCK|LOG|LOG\.old|MANIFEST-000001|000001\.dbtmp)$/
/**
 * Files to ignore: those that systems add to any folder, the server's certificate, `flotilla delete` requests, and
 * folders that were moved aside.
 */
const IGNORED =
  /^(?:lost\+found|\.DS_Store|\._.*|Thumbs\.db|desktop\.ini|\.gitkeep|\.gitignore|\.keep|\.nfs\w+|https\.pem|delet(?:e|ing)-[\w-]{16,}|(?:damaged|before-restore)-\d{8}T.*)$/
const STAGING = 'flotilla-staging-'
/**
 * LevelDB numbers its files sequentially, so a number this far ahead, as in 20261224.log, belongs to a foreign file.
 */
const NUMBERS_AHEAD = 1_000_000

export interface FolderContents {
  /** `incomplete`: database files exist, but CURRENT, which identifies the live ones, is missing. */
  readonly database: 'none' | 'present' | 'incomplete'
  readonly own: readonly string[]
  readonly foreign: readonly string[]
}

/**
 * Classifies the folder's files without writing. Rejects if a database would be created among foreign files, or if
 * LevelDB would delete one.
 */
export async function inspectFolder(folder: string): Promise<FolderContents> {
  const names = (await namesIn(folder)).filter((name) => !IGNORED.test(name))
  const firstLog = Math.min(
    ...names.filter((name) => /^\d{6,}\.log$/.test(name)).map((name) => Number.parseInt(name, 10)),
  )
  const hasTraces = names.some((name) => /^(?:CURRENT|MANIFEST-\d+|\d+\.ldb)$/.test(name))
  const isOwn = (name: string): boolean => {
    if (!LEVELDB_NAMES.test(name)) return name.startsWith(STAGING)
    const [digits] = /^\d+/.exec(name) ?? []
    return digits === undefined || (hasTraces && digits.length >= 6 && Number(digits) < firstLog + NUMBERS_AHEAD)
  }
  const [own, foreign] = [names.filter(isOwn), names.filter((name) => !isOwn(name))]
  const database = own.includes('CURRENT')
    ? 'present'
    : own.every((name) => UNFINISHED.test(name))
      ? 'none'
      : 'incomplete'
  // Earlier releases created their database beside other files, and such a folder must still open.
  const refused = database === 'none' ? foreign : foreign.filter((name) => LEVELDB_NAMES.test(name))
  if (refused.length > 0) {
    throw new Error(
      `it has files that are not Flotilla's (${listFirstFew(refused)}). Move them, or name an empty folder`,
    )
  }
  return { database, own, foreign }
}

/**
 * Creates the folder if it is missing, and denies other users access. Returns null, or the reason why the folder stays
 * accessible.
 */
export async function makePrivate(folder: string, { own, foreign }: FolderContents): Promise<string | null> {
  await mkdir(folder, { recursive: true, mode: 0o700 })
  if (foreign.length === 0) return chmod(folder, 0o700).then(() => null, String)
  // Other programs may depend on this folder's mode.
  await Promise.allSettled(
    own.filter((name) => LEVELDB_NAMES.test(name)).map((name) => chmod(join(folder, name), 0o600)),
  )
  return `the folder keeps its mode, because it has files that are not Flotilla's (${listFirstFew(foreign)})`
}

/**
 * Rejects if the missing folder cannot be created, and leaves it missing. It creates and removes another one, because
 * permission bits reveal neither a read-only mount nor a quota.
 */
export async function checkCreatable(folder: string): Promise<void> {
  await rm(await mkdtemp(join(await nearestEntry(folder), STAGING)), { recursive: true, force: true })
}

/** The path itself or its nearest ancestor that exists, even as a dangling link. */
export function nearestEntry(path: string): Promise<string> {
  return lstat(path).then(
    () => path,
    (error: unknown) =>
      isMissing(error) && dirname(path) !== path ? nearestEntry(dirname(path)) : Promise.reject(error),
  )
}

/** Removes what an interrupted restore or repair has left. Call it only with the database open. */
export async function removeStaging(folder: string, { own }: FolderContents): Promise<void> {
  for (const name of own) if (name.startsWith(STAGING)) await rm(join(folder, name), { recursive: true, force: true })
}

/**
 * Replaces the database with one that holds `records`. Returns the folder to which the previous files were moved, or
 * null if there were none. CURRENT is removed first and added last, so a mix of old and new files is never opened after
 * an interruption.
 */
export async function replaceDatabase(
  folder: string,
  records: AsyncIterable<StoredRecord>,
  reason: 'damaged' | 'before-restore',
): Promise<string | null> {
  const contents = await inspectFolder(folder)
  await makePrivate(folder, contents)
  if (await isInUse(folder)) throw new FolderInUse()
  const staging = await mkdtemp(join(folder, STAGING))
  try {
    await createDatabase(staging, records)
    const previous = contents.database === 'none' ? null : await setAside(folder, reason)
    const files = (await readdir(staging)).filter((name) => name !== 'LOCK' && name !== 'CURRENT')
    for (const group of [files, ['CURRENT']]) {
      for (const name of group) {
        await chmod(join(staging, name), 0o600)
        await rename(join(staging, name), join(folder, name))
      }
      await syncFolder(folder)
    }
    await Promise.allSettled([chmod(join(folder, 'LOCK'), 0o600)])
    return previous
  } finally {
    await rm(staging, { recursive: true, force: true })
  }
}

/** Moves the database files to a new folder. LOCK stays, so that all processes keep locking the same file. */
async function setAside(folder: string, reason: string): Promise<string> {
  const time = new Date().toISOString().replaceAll(/[-:]|\..*/g, '')
  const inside = await mkdtemp(join(folder, `${reason}-${time}-`))
  const sibling = `${await realpath(folder)}.${basename(inside)}`
  // A relative path stays relative, because the process may have no access to the working directory's ancestors.
  const beside = isAbsolute(folder) ? sibling : relative('.', sibling)
  // Stay inside the folder if the rename fails: it may be a mount point, or its parent may be read-only.
  const aside = await rename(inside, beside).then(
    () => beside,
    () => inside,
  )
  const hadCurrent = (await readdir(folder)).includes('CURRENT')
  if (hadCurrent) await rename(join(folder, 'CURRENT'), join(aside, 'CURRENT'))
  // A server may have started while the new database was written. Without CURRENT, no other one can.
  if (await isInUse(folder)) {
    if (hadCurrent) await rename(join(aside, 'CURRENT'), join(folder, 'CURRENT'))
    await rm(aside, { recursive: true })
    throw new FolderInUse()
  }
  for (const name of await readdir(folder)) {
    if (LEVELDB_NAMES.test(name) && name !== 'LOCK') await rename(join(folder, name), join(aside, name))
  }
  await syncFolder(aside)
  return resolve(aside)
}

/** The folders with damaged files that repairs have set aside, and that the operator has not removed yet. */
export async function damagedCopiesOf(folder: string): Promise<readonly string[]> {
  const real = await realpath(folder)
  const within = async (parent: string, prefix: string): Promise<readonly string[]> =>
    (await readdir(parent).catch(() => [])).filter((name) => name.startsWith(prefix)).map((name) => join(parent, name))
  return [...(await within(dirname(real), `${basename(real)}.damaged-`)), ...(await within(real, 'damaged-'))]
}

/** Makes renames in a folder durable. Windows has no such call. */
export async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return
  const handle = await open(folder)
  await handle.sync().finally(() => handle.close())
}

/** The file names in a folder. Empty if the folder does not exist. */
export function namesIn(folder: string): Promise<readonly string[]> {
  return readdir(folder).catch((error: unknown) => (isMissing(error) ? [] : Promise.reject(error)))
}

const listFirstFew = (names: readonly string[]): string =>
  names.slice(0, 3).join(', ') + (names.length > 3 ? ', …' : '')
