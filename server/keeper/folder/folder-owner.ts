/** Lets root run commands on a service user's folder without leaving files that this user cannot open. */
import { existsSync } from 'node:fs'
import { lchown, lstat, stat, type FileHandle } from 'node:fs/promises'
import { dirname, join, relative, resolve } from 'node:path'
import { inspectFolder } from '../leveldb/folder-files.ts'
import { loadLevelDb } from '../leveldb/database.ts'

interface Owner {
  readonly uid: number
  readonly gid: number
}

/**
 * If the process is root, runs `change` as the folder's owner, so that new files are theirs even if the process is
 * killed. `change` must use the path that it is given. The user and the working directory change for the whole process,
 * so never call this in a server.
 */
export async function asFolderOwner<T>(folder: string, change: (path: string) => Promise<T>): Promise<T> {
  const owner = await serviceUserOf(folder)
  if (owner === null) return change(folder)
  // A server that root once started here has left files of its own.
  await giveDatabaseTo(owner, folder)
  // The owner may have no access to this program's files, or to the folder's ancestors, such as systemd's
  // /var/lib/private.
  loadLevelDb()
  const base = nearestExisting(folder)
  const path = relative(base, folder) || '.'
  // A platform that has a root user has these calls.
  const [directory, group] = [process.cwd(), process.getegid!()]
  try {
    process.chdir(base)
    if (switchTo(owner)) return await change(path)
    return await change(path).finally(() => giveDatabaseTo(owner, path))
  } finally {
    process.seteuid!(0)
    process.setegid!(group)
    process.chdir(directory)
  }
}

/**
 * Gives root's `draft` of a backup to the owner of `folder` if the `target` file or its directory is theirs, so that
 * their next backup can replace it. No other user gets it, because that would disclose the lists.
 */
export async function giveBackupToOwner(folder: string, draft: FileHandle, target: string): Promise<void> {
  const owner = await serviceUserOf(folder)
  if (owner === null) return
  const places = [await lstat(target).catch(() => null), await stat(dirname(target))]
  // Some file systems, such as FAT, refuse to change an owner.
  if (places.some((place) => place?.uid === owner.uid)) await draft.chown(owner.uid, owner.gid).catch(() => {})
}

/**
 * The owner of the folder, or of its nearest ancestor if it is missing. Null if that is root, or if the process is not
 * root.
 */
async function serviceUserOf(folder: string): Promise<Owner | null> {
  if (process.geteuid?.() !== 0) return null
  const { uid, gid, mode } = await stat(nearestExisting(folder))
  if (uid !== 0) return { uid, gid }
  if ((mode & 0o020) === 0) return null
  // A mounted volume often belongs to root and is writable by its group. Its files show which user the server runs as.
  for (const file of await databaseFilesIn(folder)) {
    const user = (await lstat(file).catch(() => null))?.uid ?? 0
    if (user !== 0) return { uid: user, gid }
  }
  return null
}

/** False if root may not switch users, as in a container without that capability. */
function switchTo({ uid, gid }: Owner): boolean {
  try {
    process.setegid!(gid)
    process.seteuid!(uid)
    return true
  } catch {
    return false
  }
}

async function giveDatabaseTo({ uid, gid }: Owner, folder: string): Promise<void> {
  await Promise.allSettled((await databaseFilesIn(folder)).map((file) => lchown(file, uid, gid)))
}

async function databaseFilesIn(folder: string): Promise<readonly string[]> {
  return (await inspectFolder(folder)).own.map((name) => join(folder, name))
}

const nearestExisting = (path: string): string => (existsSync(path) ? path : nearestExisting(resolve(path, '..')))
