/** Reads an encrypted list from its server for the front page (K15), and maintains the cache of its log. */
import { storeKeyOf } from '../../shared/keeper/encrypted/keys.ts'
import { CachedLog } from '../../shared/keeper/encrypted/log-cache.ts'
import { decodeLog, tagOf } from '../../shared/keeper/encrypted/records.ts'
import type { ListReplica } from '../../shared/list-client/list-replica.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { toBase64url } from '../../shared/wire/base64url.ts'
import { defaultSignalingUrl } from '../network/open-mesh.ts'
import { agreedReplica, downloadList } from '../network/peek-list.ts'
import { logCacheOf } from './log-cache.ts'

export interface KeptList {
  /** Decrypts and replays the log, once. Null if the server cannot provide all that is agreed. */
  replica(): Promise<ListReplica | null>
  /** Changes with every write to the log. */
  readonly version: string
}

/** `usesCache`: false for a list that probably has no log, because a cache is a database of its own. */
export async function readKeptList(
  ports: Pick<SupervisorPorts, 'clock' | 'locks'>,
  { room, secret }: Pick<ListRecord, 'room' | 'secret'>,
  usesCache: boolean,
): Promise<KeptList | 'not-here' | 'incomplete' | 'no-reply'> {
  const cache = new CachedLog(usesCache ? logCacheOf(ports, room) : undefined, ports.clock)
  const cached = await cache.load()
  const bytes = await downloadList({ url: defaultSignalingUrl() }, { room, secret }, cached)
  if (typeof bytes === 'string') return bytes === 'no-reply' || bytes === 'not-here' ? bytes : 'incomplete'
  let replica: Promise<ListReplica | null> | undefined
  return { version: versionOf(bytes), replica: () => (replica ??= replicaIn(bytes, { room, secret, cache, cached })) }
}

interface LogSource extends Pick<ListRecord, 'room' | 'secret'> {
  readonly cache: CachedLog
  /** What the cache had before the download. */
  readonly cached: Uint8Array
}

async function replicaIn(bytes: Uint8Array, { room, secret, cache, cached }: LogSource): Promise<ListReplica | null> {
  const key = storeKeyOf(secret)
  const log = decodeLog(key, bytes)
  const size = typeof log === 'string' ? 0 : log.records.reduce((sum, record) => sum + record.bytes.length, 0)
  const isCacheReused = size >= cached.length && versionOf(bytes.subarray(0, cached.length)) === versionOf(cached)
  const offset = isCacheReused ? cached.length : 0
  if (!isCacheReused || size > offset) cache.write({ offset, bytes: bytes.slice(offset, size) })
  cache.close()
  // Records that end before the cache does may follow from damage to the cache, which is now repaired.
  if (typeof log === 'string' || (!log.isWhole && size < cached.length)) return null
  return agreedReplica(key, log, room)
}

const versionOf = (log: Uint8Array): string => toBase64url(tagOf(log))
