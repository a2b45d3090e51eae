/** `readRoom`: downloads a kept room's encrypted log without a lock, and replays it (O31). */
import { storeKeyOf, storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { readPeekedPart, type PeekedPart, type PeekRequest } from '../../shared/keeper/encrypted/peek-protocol.ts'
import { PART_BYTES } from '../../shared/keeper/encrypted/protocol.ts'
import { decodeLog } from '../../shared/keeper/encrypted/records.ts'
import { EncryptedStore } from '../../shared/keeper/encrypted/store.ts'
import { keptReplica } from './kept-replica.ts'
import { RoomReplica } from '../../shared/room/room-replica.ts'
import { readRefusal } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { linkError } from './link.ts'
import { checkOptions, type UntypedRoomOptions } from './options.ts'
import { RoomApp } from './room-app.ts'

/** Resolves to the server's unchecked answer, or to null if there is none. */
export type Peek = (request: PeekRequest) => Promise<unknown>

/** Small, so that the first parts of twenty rooms fit into one window. */
const FIRST_PART = 8 * 1024
/** A download starts again when a checkpoint replaces the log. */
const ATTEMPTS = 5

const ERRORS = {
  unreachable: 'The signaling server does not answer.',
  'old-server': 'The signaling server is older than Flotilla 0.7, which readRoom needs.',
  unavailable: 'The signaling server is busy, or cannot read this room.',
  newer: 'A newer version of the app or of Flotilla has changed this room.',
}

const errorFor = (code: keyof typeof ERRORS): Error => Object.assign(new Error(ERRORS[code]), { code })

/** `secret`: that of the option `link`. */
export async function readKeptRoom(peek: Peek, secret: string | null, options: UntypedRoomOptions): Promise<unknown> {
  checkOptions(options, 'readRoom')
  if (secret === null) throw linkError('readRoom needs the `link` of a room, or its secret.')
  const [key, { room }] = [storeKeyOf(secret), keysOf(secret)]
  const token = storeTokenOf(secret)
  const bytes = await download((offset, length) => peek({ room, token, offset, length }).then(partIn))
  if (bytes === null) return null
  const log = decodeLog(key, bytes)
  if (typeof log === 'string') throw errorFor(log === 'newer' ? log : 'unavailable')
  const { rules, replication } = new RoomApp(options, { wall: Date.now })
  const empty = new RoomReplica(replication, { ...rules, report() {} })
  const replica = await keptReplica(new EncryptedStore(key, log, async () => {}), room, empty)
  if (replica === null) throw errorFor('newer')
  if (replica.upgradeFailure !== null) throw Object.assign(replica.upgradeFailure, { code: 'upgrade' })
  return replica.lastApplied === 0 ? null : replica.agreed
}

/** Null if the server has no such room. The bytes after the records that were complete at the start may be anything. */
async function download(
  read: (offset: number, length: number) => Promise<PeekedPart | null>,
): Promise<Uint8Array | null> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const first = await read(0, FIRST_PART)
    if (first === null || first.size === 0) return null
    const log = new Uint8Array(first.size)
    const offsets: number[] = []
    for (let offset = FIRST_PART; offset < log.length; offset += PART_BYTES) offsets.push(offset)
    const rest = await Promise.all(offsets.map((offset) => read(offset, Math.min(PART_BYTES, log.length - offset))))
    if (rest.some((part) => part?.generation !== first.generation)) continue
    for (const [k, part] of [first, ...rest].entries()) {
      const offset = offsets[k - 1] ?? 0
      log.set(part!.bytes.subarray(0, log.length - offset), offset)
    }
    return log
  }
  throw errorFor('unavailable')
}

function partIn(answer: unknown): PeekedPart | null {
  const [part, refusal] = [readPeekedPart(answer), readRefusal(answer)]
  if (part !== null || refusal === 'not-here') return part
  throw errorFor(answer === null ? 'unreachable' : refusal === 'unknown-event' ? 'old-server' : 'unavailable')
}
