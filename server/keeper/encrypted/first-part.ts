/** The part of a log that comes with a grant. It follows the tab's cached prefix if the log begins with that (K44a). */
import { createHash } from 'node:crypto'
import {
  PART_BYTES,
  type FirstPartRequest,
  type LogGrant,
  type LogPrefix,
} from '../../../shared/keeper/encrypted/protocol.ts'
import { CHECKSUM_BYTES } from '../../../shared/wire/hash.ts'
import type { OpenLog } from './hold.ts'

export async function readFirstPart(
  log: OpenLog,
  request: FirstPartRequest | undefined,
): Promise<Pick<LogGrant, 'offset' | 'bytes'>> {
  if (request === undefined) return { offset: 0, bytes: await log.read(0, PART_BYTES) }
  const offset = (await beginsWith(log, request.cached)) ? request.cached.size : 0
  return { offset, bytes: await log.read(offset, request.length) }
}

/** Hashes the stored bytes each time, so that every tab notices damage to them. */
async function beginsWith(log: OpenLog, { size, sum }: LogPrefix): Promise<boolean> {
  if (size > log.size) return false
  const hash = createHash('sha256')
  for (let at = 0; at < size; at += PART_BYTES) hash.update(await log.read(at, Math.min(PART_BYTES, size - at)))
  return hash.digest().toString('base64url', 0, CHECKSUM_BYTES) === sum
}
