/**
 * How `flotilla delete` reaches a running server: it creates the empty file `delete-<id>` in the folder. The server
 * renames it to `deleting-<id>`, deletes the list, and removes the file. So deleting a list takes the same permissions
 * as deleting the folder.
 */
import { rename, rm, unlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { namesIn } from '../leveldb/folder-files.ts'

const POLL_MS = 100
/** Long enough for the hand-over to the tabs plus a purge of the largest folder. */
const DONE_WITHIN_MS = 300_000

/**
 * Returns false if no server has picked up the request within `timeout`. True means only that a server tried to delete
 * the list.
 */
export async function requestDeletion(folder: string, id: string, timeout: number): Promise<boolean> {
  const isGoneWithin = async (name: string, ms: number): Promise<boolean> => {
    for (const end = performance.now() + ms; performance.now() < end; await delay(POLL_MS)) {
      if (!(await namesIn(folder)).includes(name)) return true
    }
    return false
  }
  const request = `delete-${id}`
  await writeFile(join(folder, request), '', { mode: 0o600 })
  await isGoneWithin(request, timeout)
  if (await succeeds(unlink(join(folder, request)))) return false
  await isGoneWithin(`deleting-${id}`, DONE_WITHIN_MS)
  return true
}

/** Executes the delete requests among `names`, the files in the folder. */
export async function serveDeletions(
  folder: string,
  names: readonly string[],
  remove: (id: string) => Promise<void>,
): Promise<void> {
  const serve = async (id: string): Promise<void> => {
    const taken = join(folder, `deleting-${id}`)
    if (await succeeds(rename(join(folder, `delete-${id}`), taken))) {
      await remove(id).finally(() => rm(taken, { force: true }))
    }
  }
  await Promise.all(names.flatMap((name) => /^delete-([\w-]{22})$/.exec(name)?.[1] ?? []).map(serve))
}

const succeeds = (action: Promise<void>): Promise<boolean> =>
  action.then(
    () => true,
    () => false,
  )
