/** Reads an encrypted list from its server without joining it, and without taking its log (K15). */
import { storeKeyOf, storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { CachedLog } from '../../shared/keeper/encrypted/log-cache.ts'
import { peekDownload } from '../../shared/keeper/encrypted/peek-download.ts'
import { readPeekedPart } from '../../shared/keeper/encrypted/peek-protocol.ts'
import { decodeLog, tagOf } from '../../shared/keeper/encrypted/records.ts'
import { EncryptedStore } from '../../shared/keeper/encrypted/store.ts'
import { keptLog } from '../../shared/keeper/kept-log.ts'
import { REPLICA } from '../../shared/limits.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { isRecord } from '../../shared/signaling.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { replayLog } from '../../shared/supervisor/stored-log.ts'
import { toBase64url } from '../../shared/wire/share-link.ts'
import { defaultSignalingUrl } from '../network/open-mesh.ts'
import { peekAt } from '../network/peek-connection.ts'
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
  const token = storeTokenOf(secret)
  const cache = new CachedLog(usesCache ? logCacheOf(ports, room) : undefined, ports.clock)
  const cached = await cache.load()
  let answer: unknown
  const bytes = await peekDownload(async (offset, length) => {
    answer = await peekAt(defaultSignalingUrl(), { room, token, offset, length, isList: true })
    return readPeekedPart(answer)
  }, cached)
  if (!isRecord(answer)) return 'no-reply'
  if (bytes === null || bytes === 'changing') return answer['refusal'] === 'not-here' ? 'not-here' : 'incomplete'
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
  const kept = await keptLog(new EncryptedStore(key, log, async () => {}), room)
  return kept?.log && kept.isComplete ? replayLog(new ListReplica(REPLICA), kept.log) : null
}

const versionOf = (log: Uint8Array): string => toBase64url(tagOf(log))
