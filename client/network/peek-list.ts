/** Downloads and replays the log of an encrypted list, without joining it and without taking its lock (K15b). */
import { storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { peekDownload } from '../../shared/keeper/encrypted/peek-download.ts'
import { readPeekedPart } from '../../shared/keeper/encrypted/peek-protocol.ts'
import type { DecodedLog } from '../../shared/keeper/encrypted/records.ts'
import { EncryptedStore } from '../../shared/keeper/encrypted/store.ts'
import { keptLog } from '../../shared/keeper/kept-log.ts'
import { REPLICA } from '../../shared/limits.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { isRecord, readRefusal, type KeepFailure } from '../../shared/signaling.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { replayLog } from '../../shared/supervisor/stored-log.ts'
import { peekAt } from './peek-connection.ts'

/** `cached`: what an earlier download returned. */
export async function downloadList(
  { url, agent }: { readonly url: string; readonly agent?: object | undefined },
  { room, secret }: Pick<ListRecord, 'room' | 'secret'>,
  cached?: Uint8Array,
): Promise<Uint8Array | KeepFailure | 'incomplete'> {
  const token = storeTokenOf(secret)
  let answer: unknown
  const bytes = await peekDownload(async (offset, length) => {
    answer = await peekAt(url, { room, token, offset, length, isList: true }, agent)
    return readPeekedPart(answer)
  }, cached)
  if (!isRecord(answer)) return 'no-reply'
  return bytes === null || bytes === 'changing' ? (readRefusal(answer) ?? 'incomplete') : bytes
}

/** Null if other voters may have agreed more than the log has. */
export async function agreedReplica(key: Uint8Array, log: DecodedLog, room: string): Promise<ListReplica | null> {
  const stored = await keptLog(new EncryptedStore(key, log, async () => {}), room)
  return stored?.log && stored.isComplete ? replayLog(new ListReplica(REPLICA), stored.log) : null
}
