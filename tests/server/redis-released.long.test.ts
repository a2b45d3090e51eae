/** A rolling deployment: a released server and the current one share a Redis. */
import { describe, expect, test, vi } from 'vitest'
import { createMarker, markerId } from '../../shared/wire/link-marker.ts'
import { successorId } from '../../shared/wire/link-proofs.ts'
import { hasRedis } from '../support/redis.ts'
import { pairedSince, withEach } from '../support/release-cases.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import type { Version } from '../support/releases.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { connect, ended, joined, randomToken, ROOM, said, start, using } from './fixture.ts'
import { newFolder } from './folders.ts'
import { keptList, keptListsAt, SOON } from './keep-decisions.ts'
import { meet, ownRedis } from './redis-fixture.ts'

/** Starts both servers, and returns the one named `first` first. */
async function startPair(first: 'released' | 'current', release: Version) {
  const [{ url }, programs] = [await ownRedis(), unpackReleasedPrograms(release)]
  const settings = { REDIS_URL: url, KEEP: newFolder() }
  const released = await spawnServer(emptyPage(), 0, 'localhost', [], settings, [programs.server])
  ended.push(
    () => programs.remove(),
    () => released.child.kill('SIGKILL'),
  )
  const current = await start({}, { redis: url, keep: newFolder() })
  await meet(released, current, randomToken())
  return first === 'released' ? ([released, current] as const) : ([current, released] as const)
}

describe.runIf(hasRedis).each(withEach(['released', 'current'], pairedSince('1.0.0')))(
  'A tab on the %s server of a pair with %s',
  (first, release) => {
    test('K11, N14: keeps a list on both servers, and stops it on both', { timeout: 60_000 }, async () => {
      const servers = await startPair(first, release)
      const keptLists = () => Promise.all(servers.map(({ port }) => keptListsAt(port)))
      const { tab } = await keptList({ port: servers[0].port, kind: 'readable' }, 2)
      ended.push(() => tab.close())
      expect(await keptLists()).toEqual([1, 1])
      expect(await tab.keep(false)).toBeNull()
      await vi.waitFor(async () => expect(await keptLists()).toEqual([0, 0]), SOON)
    })

    test('G26: publishes a marker that reaches a tab on the other server', async () => {
      const [one, other] = await startPair(first, release)
      const secret = randomToken()
      const marker = createMarker(secret, successorId(randomToken()))
      const watcher = using(await connect(other.port))
      await watcher.ask('join', { room: ROOM, tab: 'a', token: randomToken(), markerId: markerId(secret) })
      await using(await joined(one.port, 'b')).ask('markers', [marker])
      expect(await watcher.until(said('marker'))).toEqual(['marker', marker])
    })
  },
)
