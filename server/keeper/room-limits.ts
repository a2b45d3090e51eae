/** The limits for kept rooms. They are separate from those for lists, so that rooms cannot crowd lists out (K52). */
import type { Millis } from '../../shared/host/ports.ts'
import { MEGABYTE } from '../signaling/limits.ts'
import type { QuotaLimits } from './readable/list-quota.ts'

export const DAY: Millis = 86_400_000

export interface KeptRoomLimits {
  /** The maximum number of kept rooms. */
  readonly rooms: number
  /** The maximum number of new rooms per hour from one IP address. */
  readonly newRoomsAnHour: number
  /** The maximum number of rooms whose log is held at a time. */
  readonly openRooms: number
  /** The maximum size of one room's log. */
  readonly roomBytes: number
  /** The size of all rooms at which new ones are refused. At twice this, `smallRoomBytes` replaces `roomBytes`. */
  readonly allRoomBytes: number
  readonly smallRoomBytes: number
  /** A room is deleted once nobody has held its log for this long (K53). May be Infinity. */
  readonly roomsExpireAfter: Millis
}

export const ROOM_LIMITS: KeptRoomLimits = {
  rooms: 10_000,
  newRoomsAnHour: 60,
  openRooms: 1_000,
  roomBytes: 16 * MEGABYTE,
  allRoomBytes: 1_024 * MEGABYTE,
  smallRoomBytes: 2 * MEGABYTE,
  roomsExpireAfter: 90 * DAY,
}

export function roomQuotaLimits({ openRooms, roomBytes, allRoomBytes, smallRoomBytes }: KeptRoomLimits): QuotaLimits {
  return {
    openLists: openRooms,
    listBytes: roomBytes,
    fullFolderBytes: 2 * allRoomBytes,
    smallListBytes: smallRoomBytes,
  }
}
