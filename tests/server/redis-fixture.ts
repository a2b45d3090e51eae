/** Helpers for tests of servers that share a private Redis. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { startRedis } from '../support/redis.ts'
import { ended, joined, ROOM, said, using } from './fixture.ts'

export async function ownRedis(...options: readonly string[]) {
  const redis = await startRedis(undefined, options)
  ended.push(() => redis.stop())
  const client = () => {
    const one = new Redis(redis.url)
    ended.push(() => one.disconnect())
    return one
  }
  return { ...redis, client }
}

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-redis-'))
  ended.push(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Resolves once a tab on `one` has seen a new tab on `two` join its room. */
export async function meet(one: { port: number }, two: { port: number }, room = ROOM) {
  const a = using(await joined(one.port, 'a', room))
  using(await joined(two.port, 'b', room))
  await a.until(said('joined'))
  return a
}

export const statusOf = async ({ port }: { port: number }, path: string) =>
  (await fetch(`http://localhost:${port}${path}`)).status
