/**
 * Who is in which room, without sockets. The map is changed in place, because copying 10,000 rooms for each join would be slow. Every
 * function returns whom the caller has to tell.
 */
import type { SignalingRefusal } from '../../shared/signaling.ts'

export interface Seat {
  readonly room: string
  readonly tab: string
  /** A newer socket with the same token replaces the older one. */
  readonly token: string
  /** The caller's name for the socket. Not used here. */
  readonly socket: string
}

export type Rooms = Map<string, Map<string, Seat>>

export type JoinDecision =
  | { readonly type: 'joined'; readonly others: readonly Seat[]; readonly replaced: Seat | null }
  | { readonly type: 'refused'; readonly refusal: SignalingRefusal }

export interface RoomLimits {
  readonly rooms: number
  readonly roomTabs: number
}

/**
 * Seats a tab. If it sits there already with the same token, the newer socket replaces the older one, which is left over from a broken
 * connection. The others need not be told.
 */
export function join(rooms: Rooms, seat: Seat, limits: RoomLimits): JoinDecision {
  const room = rooms.get(seat.room)
  const before = room?.get(seat.tab) ?? null
  if (before !== null && before.token !== seat.token) return refused('tab-taken')
  if (room === undefined && rooms.size >= limits.rooms) return refused('too-many-rooms')
  if (room !== undefined && before === null && room.size >= limits.roomTabs) return refused('room-full')

  const seats = room ?? new Map<string, Seat>()
  if (room === undefined) rooms.set(seat.room, seats)
  const others = [...seats.values()].filter((other) => other.tab !== seat.tab)
  seats.set(seat.tab, seat)
  return { type: 'joined', others, replaced: before }
}

/** Frees a seat and returns who has to be told. Nobody, if a newer socket has taken the seat. */
export function leave(rooms: Rooms, seat: Seat): readonly Seat[] {
  const room = rooms.get(seat.room)
  if (room === undefined || room.get(seat.tab)?.socket !== seat.socket) return []
  room.delete(seat.tab)
  if (room.size === 0) rooms.delete(seat.room)
  return [...room.values()]
}

/** The seat to which a signal goes, if that tab is in the same room. */
export function route(rooms: Rooms, from: Seat, to: string): Seat | null {
  return rooms.get(from.room)?.get(to) ?? null
}

export function tabCount(rooms: Rooms): number {
  let count = 0
  for (const room of rooms.values()) count += room.size
  return count
}

const refused = (refusal: SignalingRefusal): JoinDecision => ({ type: 'refused', refusal })
