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
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { replayLog } from '../../shared/supervisor/stored-log.ts'
import { toBase64url } from '../../shared/wire/share-link.ts'
import { defaultSignalingUrl } from '../network/open-mesh.ts'
import { peekAt } from '../network/peek-connection.ts'
import { logCacheOf } from './log-cache.ts'

interface KeptList {
  readonly replica: ListReplica
  /** Changes with every write to the log. */
  readonly version: string
}

/** Null if the log is still at `knownVersion`, or if the server cannot provide all that is agreed. */
export async function readKeptList(
  ports: Pick<SupervisorPorts, 'clock' | 'locks'>,
  { room, secret }: Pick<ListRecord, 'room' | 'secret'>,
  knownVersion: string | undefined,
): Promise<KeptList | null> {
  const [key, token] = [storeKeyOf(secret), storeTokenOf(secret)]
  const cache = new CachedLog(logCacheOf(ports, room), ports.clock)
  const cached = await cache.load()
  const bytes = await peekDownload(
    (offset, length) =>
      peekAt(defaultSignalingUrl(), { room, token, offset, length, isList: true }).then(readPeekedPart),
    cached,
  )
  if (bytes === null || bytes === 'changing' || versionOf(bytes) === knownVersion) return null
  const log = decodeLog(key, bytes)
  const size = typeof log === 'string' ? 0 : log.records.reduce((sum, record) => sum + record.bytes.length, 0)
  const isCacheReused = size >= cached.length && versionOf(bytes.subarray(0, cached.length)) === versionOf(cached)
  const offset = isCacheReused ? cached.length : 0
  if (!isCacheReused || size > offset) cache.write({ offset, bytes: bytes.slice(offset, size) })
  cache.close()
  // Records that end before the cache does may follow from damage to the cache, which is now repaired.
  if (typeof log === 'string' || (!log.isWhole && size < cached.length)) return null
  const kept = await keptLog(new EncryptedStore(key, log, async () => {}), room)
  const replica = kept?.log && kept.isComplete ? replayLog(new ListReplica(REPLICA), kept.log) : null
  return replica && { replica, version: versionOf(bytes.subarray(0, size)) }
}

const versionOf = (log: Uint8Array): string => toBase64url(tagOf(log))
