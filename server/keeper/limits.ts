/** A keeper's limits. Lists and rooms have separate ones, so that rooms cannot crowd lists out (K52). */
import type { Millis } from '../../shared/host/ports.ts'
import { LOG_BYTES_MAX } from '../../shared/keeper/encrypted/protocol.ts'
import { MEGABYTE } from '../signaling/limits.ts'
import { OPEN_LIST_LIMITS, type OpenListLimits } from './open-list-limits.ts'

export const HOUR: Millis = 3_600_000
export const DAY: Millis = 24 * HOUR

export type Pool = 'lists' | 'rooms'

export interface Usage {
  readonly count: number
  readonly bytes: number
}

export interface KeeperLimits extends OpenListLimits {
  /** The maximum number of kept lists. */
  readonly lists: number
  /** The maximum number of new lists per hour from one IP address. */
  readonly newAnHour: number
  /** The size of all lists at which new ones are refused. Existing lists may still grow; see `fullFolderBytes`. */
  readonly bytes: number
  readonly rooms: number
  readonly newRoomsAnHour: number
  /** The maximum size of one room's log. */
  readonly roomBytes: number
  /** The size of all rooms at which new ones are refused. At twice this, `smallRoomBytes` replaces `roomBytes`. */
  readonly allRoomBytes: number
  readonly smallRoomBytes: number
  /** A room is erased once nobody has visited it for this long (K53). Infinity unless the operator sets it. */
  readonly roomsExpireAfter: Millis
  /** A full server evicts a room without commands only once nobody has visited it for this long (K54a). */
  readonly evictRoomsAfter: Millis
  /** The maximum number of stored Stops of lists. */
  readonly stops: number
  /** The number of deletions, with those Stops, at which new rooms are refused, because no deletion is ever dropped. */
  readonly deletedRooms: number
  /** The maximum number of lists per hour from one IP address that inherit the place of a replaced one (K22b). */
  readonly successorsAnHour: number
  /** A list whose data has not arrived this long after its Keep is forgotten. */
  readonly arrivesWithin: Millis
  /** The interval for dropping lists that never arrived, for expiring rooms, and for retrying failed deletions. */
  readonly sweepEvery: Millis
  /** The maximum number of connections to a database. At least 2. */
  readonly connections: number
  /** How long a database is polled after the last tab has left (K65). Its connections close ten seconds later. */
  readonly pausePollsAfter: Millis
}

export const KEEPER_LIMITS: KeeperLimits = {
  ...OPEN_LIST_LIMITS,
  lists: 10_000,
  newAnHour: 10,
  bytes: 1_024 * MEGABYTE,
  rooms: 50_000,
  newRoomsAnHour: 60,
  roomBytes: 16 * MEGABYTE,
  allRoomBytes: 1_024 * MEGABYTE,
  smallRoomBytes: 2 * MEGABYTE,
  roomsExpireAfter: Infinity,
  evictRoomsAfter: 30 * DAY,
  stops: 10_000,
  deletedRooms: 1_000_000,
  successorsAnHour: 60,
  arrivesWithin: DAY,
  sweepEvery: HOUR,
  connections: 16,
  pausePollsAfter: 15_000,
}

/** The limits that an operator can set. Undefined means the default. */
export interface KeepSettings {
  /** After how many days without a visit a room expires. By default, or with Infinity, it never does. */
  readonly keepRoomsDays?: number | undefined
  readonly keepMaxLists?: number | undefined
  readonly keepMaxRooms?: number | undefined
  /** The megabytes of all lists, and also those of all rooms. */
  readonly keepMaxMb?: number | undefined
  /** The maximum number of connections to a database: 16 by default. */
  readonly keepConnections?: number | undefined
}

export function limitsFrom(settings: KeepSettings): KeeperLimits {
  const { keepRoomsDays, keepMaxLists, keepMaxRooms, keepMaxMb, keepConnections } = settings
  const bytes = keepMaxMb === undefined ? undefined : keepMaxMb * MEGABYTE
  return {
    ...KEEPER_LIMITS,
    ...(keepRoomsDays !== undefined && { roomsExpireAfter: keepRoomsDays * DAY }),
    ...(keepMaxLists !== undefined && { lists: keepMaxLists }),
    ...(keepMaxRooms !== undefined && { rooms: keepMaxRooms }),
    deletedRooms: KEEPER_LIMITS.deletedRooms * Math.max(1, (keepMaxRooms ?? 0) / KEEPER_LIMITS.rooms),
    ...(keepConnections !== undefined && { connections: keepConnections }),
    ...(bytes !== undefined && { bytes, allRoomBytes: bytes, fullFolderBytes: 2 * bytes }),
  }
}

/** The usage at which a pool takes nothing new. */
export const capacityOf = (limits: KeeperLimits, pool: Pool): Usage =>
  pool === 'lists' ? { count: limits.lists, bytes: limits.bytes } : { count: limits.rooms, bytes: limits.allRoomBytes }

/** The maximum size of one encrypted log, which is lower while its pool is far beyond its capacity. */
export function logBytesMax(limits: KeeperLimits, pool: Pool, { bytes }: Usage): number {
  const [usual, small, overfull] =
    pool === 'lists'
      ? [limits.listBytes, limits.smallListBytes, limits.fullFolderBytes]
      : [limits.roomBytes, limits.smallRoomBytes, 2 * limits.allRoomBytes]
  return Math.min(bytes >= overfull ? small : usual, LOG_BYTES_MAX)
}
