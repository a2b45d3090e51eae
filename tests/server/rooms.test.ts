import { describe, expect, test } from 'vitest'
import { join, leave, route, tabCount, type Rooms, type RoomSlot } from '../../server/signaling/rooms.ts'

const LIMITS = { rooms: 2, roomTabs: 3 }
const slot = (room: string, tab: string, socket = `socket of ${tab}`, token = `token of ${tab}`): RoomSlot => ({
  room,
  tab,
  token,
  socket,
})

function fill(...slots: readonly RoomSlot[]): Rooms {
  const rooms: Rooms = new Map()
  for (const one of slots) expect(join(rooms, one, LIMITS).type).toBe('joined')
  return rooms
}

describe('Signaling rooms', () => {
  test('joining a room returns the tabs that were already in it', () => {
    const rooms = fill(slot('r', 'a'), slot('r', 'b'), slot('other', 'x'))
    expect(join(rooms, slot('r', 'c'), LIMITS)).toEqual({
      type: 'joined',
      others: [slot('r', 'a'), slot('r', 'b')],
      replaced: null,
    })
    expect(tabCount(rooms)).toBe(4)
  })

  test('a join is refused when the room or the server is full', () => {
    const rooms = fill(slot('r', 'a'), slot('r', 'b'), slot('r', 'c'), slot('s', 'x'))
    expect(join(rooms, slot('r', 'd'), LIMITS)).toEqual({ type: 'refused', refusal: 'room-full' })
    expect(join(rooms, slot('t', 'y'), LIMITS)).toEqual({ type: 'refused', refusal: 'too-many-rooms' })
    expect(tabCount(rooms)).toBe(4)
  })

  test("a new socket with a tab's token replaces the old socket, even in a full room", () => {
    const rooms = fill(slot('r', 'a'), slot('r', 'b'), slot('r', 'c'))
    const decision = join(rooms, slot('r', 'a', 'newer'), LIMITS)
    expect(decision).toEqual({ type: 'joined', others: [slot('r', 'b'), slot('r', 'c')], replaced: slot('r', 'a') })
    expect(route(rooms, slot('r', 'b'), 'a')?.socket).toBe('newer')
  })

  test('a join with an existing tab id but a wrong token is refused', () => {
    const rooms = fill(slot('r', 'a'))
    expect(join(rooms, slot('r', 'a', 'thief', 'guess'), LIMITS)).toEqual({ type: 'refused', refusal: 'tab-taken' })
    expect(route(rooms, slot('r', 'b'), 'a')?.socket).toBe('socket of a')
  })

  test('closing a replaced socket does not remove its tab from the room', () => {
    const rooms = fill(slot('r', 'a'), slot('r', 'b'))
    join(rooms, slot('r', 'a', 'newer'), LIMITS)
    expect(leave(rooms, slot('r', 'a'))).toEqual([])
    expect(tabCount(rooms)).toBe(2)
  })

  test('leaving a room returns the tabs to notify, and an empty room is deleted', () => {
    const rooms = fill(slot('r', 'a'), slot('r', 'b'))
    expect(leave(rooms, slot('r', 'a'))).toEqual([slot('r', 'b')])
    expect(leave(rooms, slot('r', 'a'))).toEqual([])
    expect(leave(rooms, slot('r', 'b'))).toEqual([])
    expect(rooms.size).toBe(0)
  })

  test('a signal is not routed to a tab in another room', () => {
    const rooms = fill(slot('r', 'a'), slot('s', 'b'))
    expect(route(rooms, slot('r', 'a'), 'b')).toBeNull()
  })
})
