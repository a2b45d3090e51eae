/** Whether the disk of a keeper's folder has space left. */
import { statfs } from 'node:fs/promises'
import { nearestEntry } from './folder-files.ts'

const FREE_BYTES_MIN = 32 * 1024 * 1024

/** The folder need not exist yet. */
export async function hasFreeSpace(folder: string): Promise<boolean> {
  const path = await nearestEntry(folder)
  const stats = await statfs(path)
  return stats.bavail * (stats.frsize || stats.bsize) >= FREE_BYTES_MIN
}
