/** `readRoom`: downloads a kept room's encrypted log without a lock, and replays it (O31). */
import { storeKeyOf, storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { readPeekedPart, type PeekedPart, type PeekRequest } from '../../shared/keeper/encrypted/peek-protocol.ts'
import { peekDownload } from '../../shared/keeper/encrypted/peek-download.ts'
import { decodeLog } from '../../shared/keeper/encrypted/records.ts'
import { EncryptedStore } from '../../shared/keeper/encrypted/store.ts'
import { keptLog } from '../../shared/keeper/kept-log.ts'
import { RoomReplica } from '../../shared/room/room-replica.ts'
import { readRefusal } from '../../shared/signaling.ts'
import { replayLog } from '../../shared/supervisor/stored-log.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { linkError } from './link.ts'
import { checkOptions, type UntypedRoomOptions } from './options.ts'
import { errorOfAnswer, requestError } from './request-error.ts'
import { RoomApp } from './room-app.ts'

/** Resolves to the server's unchecked answer, or to null if there is none. */
export type Peek = (request: PeekRequest) => Promise<unknown>

/** `secret`: that of the option `link`. */
export async function readKeptRoom(peek: Peek, secret: string | null, options: UntypedRoomOptions): Promise<unknown> {
  checkOptions(options, 'readRoom')
  if (secret === null) throw linkError('readRoom needs the `link` of a room, or its secret.')
  const [key, { room }] = [storeKeyOf(secret), keysOf(secret)]
  const token = storeTokenOf(secret)
  const bytes = await peekDownload((offset, length) => peek({ room, token, offset, length }).then(partIn))
  if (bytes === null) return null
  if (bytes === 'changing') throw requestError('unavailable')
  const log = decodeLog(key, bytes)
  if (typeof log === 'string') throw requestError(log === 'newer' ? log : 'unavailable')
  const { rules, replication } = new RoomApp(options, { wall: Date.now })
  const empty = new RoomReplica(replication, { ...rules, report() {} })
  const kept = await keptLog(new EncryptedStore(key, log, async () => {}), room)
  const replica = kept && (kept.log === null ? empty : replayLog(empty, kept.log))
  if (replica === null) throw requestError('newer')
  if (replica.upgradeFailure !== null) throw Object.assign(replica.upgradeFailure, { code: 'upgrade' })
  return replica.lastApplied === 0 ? null : replica.agreed
}

function partIn(answer: unknown): PeekedPart | null {
  const [part, refusal] = [readPeekedPart(answer), readRefusal(answer)]
  if (part !== null || refusal === 'not-here') return part
  throw errorOfAnswer(answer)
}
