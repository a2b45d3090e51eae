/** Fills a keeper's folder with encrypted logs, much faster than requests could. */
import { randomBytes } from 'node:crypto'
import { pageWrites } from '../../server/keeper/encrypted/paged-log.ts'
import { DAY } from '../../server/keeper/limits.ts'
import { EXPIRY_KEY } from '../../server/keeper/expiry-clock.ts'
import { hashToken } from '../../server/keeper/token-hash.ts'
import type { KeyChange } from '../../shared/keeper/key-value.ts'
import { newId, STORE_TOKEN } from '../support/store-client.ts'
import { importKeeperModule } from './keeper-module.ts'

const { DECISION_PREFIX, encodeDecision } =
  await importKeeperModule<typeof import('../../server/keeper/decision-store.ts')>('decision-store.ts')
const { KeeperStorage } =
  await importKeeperModule<typeof import('../../server/keeper/leveldb/storage.ts')>('storage.ts')
const { encodeStoreRecord, STORE_PREFIX } =
  await importKeeperModule<typeof import('../../server/keeper/store-record.ts')>('store-record.ts')

const ROOM_BYTES = 8 * 1_024
const LIST_BYTES = 20 * 1_024
const LOGS_A_WRITE = 200
export const CHECKPOINT_BYTES = 150

interface SeededLog {
  readonly id: string
  readonly isRoom: boolean
  readonly usedAt: number
}

const put = (key: string, value: Uint8Array): KeyChange => ({ type: 'put', key, value })
const sizeOf = ({ isRoom }: SeededLog): number => (isRoom ? ROOM_BYTES : LIST_BYTES)

/**
 * A tenth of the logs are lists, whose ids are returned. For each of `idleDays`, one room was last used that long ago.
 * The others were used yesterday.
 */
export async function seedFolder(
  folder: string,
  count: number,
  idleDays: readonly number[],
): Promise<readonly string[]> {
  const now = Date.now()
  const rooms = count - Math.ceil(count / 10)
  const logs = Array.from({ length: count }, (_, k) => ({
    id: newId(),
    isRoom: k < rooms,
    usedAt: now - (idleDays[k] ?? 1) * DAY,
  }))
  // Keys in ascending order leave LevelDB nothing to compact during the measurement.
  const sorted = logs.toSorted((a, b) => (a.id < b.id ? -1 : 1))
  const storage = new KeeperStorage(folder)
  await storage.write([put(EXPIRY_KEY, Buffer.from(`${now - 365 * DAY} ${now}`))])
  for (const changesOf of [decisionWrites, logWrites, recordWrites]) {
    for (let at = 0; at < count; at += LOGS_A_WRITE) {
      await storage.write(sorted.slice(at, at + LOGS_A_WRITE).flatMap(changesOf))
    }
  }
  await storage.close()
  return logs.slice(rooms).map(({ id }) => id)
}

function decisionWrites({ id, isRoom, usedAt }: SeededLog): readonly KeyChange[] {
  return isRoom ? [] : [put(DECISION_PREFIX + id, encodeDecision({ on: true, at: usedAt, storedAt: usedAt }))]
}

function logWrites(log: SeededLog): readonly KeyChange[] {
  return pageWrites(log.id, 0, randomBytes(sizeOf(log)))
}

function recordWrites(log: SeededLog): readonly KeyChange[] {
  const [{ id, isRoom, usedAt }, bytes] = [log, sizeOf(log)]
  const record = {
    tokenHash: hashToken(STORE_TOKEN),
    markerId: newId(),
    keptAt: usedAt,
    initialBytes: CHECKPOINT_BYTES,
    ...(isRoom ? { roomUse: { at: usedAt, bytes } } : { bytes }),
  }
  return [put(STORE_PREFIX + id, encodeStoreRecord(record))]
}
