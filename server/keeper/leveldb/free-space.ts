/** Whether the disk of a keeper's folder has space left. */
import { execFile } from 'node:child_process'
import type { StatsFs } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { promisify } from 'node:util'
import { nearestEntry } from './folder-files.ts'

const FREE_BYTES_MIN = 32 * 1024 * 1024
const USUAL_BLOCK_BYTES = 4096

/** By path. */
const fragmentSizes = new Map<string, Promise<number>>()

/** The folder need not exist yet. */
export async function hasFreeSpace(folder: string): Promise<boolean> {
  const path = await nearestEntry(folder)
  const stats = await statfs(path)
  return stats.bavail * (await unitOf(path, stats)) >= FREE_BYTES_MIN
}

/**
 * Linux counts blocks in `frsize`, which Node 20 does not report. It differs from `bsize` only where that is a large
 * transfer size, as on Docker's bind mounts under macOS.
 */
function unitOf(path: string, { bsize, frsize }: StatsFs & { readonly frsize?: number }): number | Promise<number> {
  if (frsize !== undefined || bsize <= USUAL_BLOCK_BYTES || process.platform !== 'linux') return frsize || bsize
  const size =
    fragmentSizes.get(path) ??
    promisify(execFile)('stat', ['-f', '-c', '%S', '--', path]).then(
      ({ stdout }) => Number(stdout) || bsize,
      () => bsize,
    )
  fragmentSizes.set(path, size)
  return size
}
