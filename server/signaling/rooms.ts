/**
 * Room membership, independent of sockets. The map is mutated in place, because copying 10,000 rooms on each join would
 * be slow. The functions return the room slots that the caller must notify.
 */
import type { SignalingRefusal } from '../../shared/signaling.ts'

export interface RoomSlot {
  readonly room: string
  readonly tab: string
  /** A newer socket with the same token replaces the older one. */
  readonly token: string
  /** The caller's id for the socket. Opaque here. */
  readonly socket: string
}

export type Rooms = Map<string, Map<string, RoomSlot>>

export type JoinDecision =
  | { readonly type: 'joined'; readonly others: readonly RoomSlot[]; readonly replaced: RoomSlot | null }
  | { readonly type: 'refused'; readonly refusal: SignalingRefusal }

export interface RoomLimits {
  readonly rooms: number
  readonly roomTabs: number
}

/**
 * Adds a tab to a room. If the tab is already there with the same token, the new socket replaces the old one, which is
 * left over from a broken connection, and the other tabs need no notification.
 */
export function join(rooms: Rooms, slot: RoomSlot, limits: RoomLimits): JoinDecision {
  const room = rooms.get(slot.room)
  const previous = room?.get(slot.tab) ?? null
  if (previous !== null && previous.token !== slot.token) return refused('tab-taken')
  if (room === undefined && rooms.size >= limits.rooms) return refused('too-many-rooms')
  if (room !== undefined && previous === null && room.size >= limits.roomTabs) return refused('room-full')

  const slots = room ?? new Map<string, RoomSlot>()
  if (room === undefined) rooms.set(slot.room, slots)
  const others = [...slots.values()].filter((other) => other.tab !== slot.tab)
  slots.set(slot.tab, slot)
  return { type: 'joined', others, replaced: previous }
}

/** Frees a room slot and returns the slots to notify. Returns none if a newer socket has taken over the slot. */
export function leave(rooms: Rooms, slot: RoomSlot): readonly RoomSlot[] {
  const room = rooms.get(slot.room)
  if (room === undefined || room.get(slot.tab)?.socket !== slot.socket) return []
  room.delete(slot.tab)
  if (room.size === 0) rooms.delete(slot.room)
  return [...room.values()]
}

/** The slot of a signal's recipient, or null if that tab is not in the sender's room. */
export function route(rooms: Rooms, from: RoomSlot, to: string): RoomSlot | null {
  return rooms.get(from.room)?.get(to) ?? null
}

export function tabCount(rooms: Rooms): number {
  let count = 0
  for (const room of rooms.values()) count += room.size
  return count
}

const refused = (refusal: SignalingRefusal): JoinDecision => ({ type: 'refused', refusal })
