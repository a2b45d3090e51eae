/** Fuzzes signaling: every payload is parsed or rejected, and no order of events leaks a room or a room slot. */
import { describe, expect, test, vi } from 'vitest'
import { join, leave, route, tabCount, type Rooms, type RoomSlot } from '../../server/signaling/rooms.ts'
import { LIMITS } from '../../shared/limits.ts'
import {
  readIceServer,
  readJoined,
  readJoinRequest,
  readRefusal,
  readSignal,
  readSignalRequest,
  readTabEvent,
  REFUSALS,
} from '../../shared/signaling.ts'
import { connect, joined, randomToken, start, using } from '../server/fixture.ts'
import { prng as prngOf, type Prng } from './prng.ts'
import { anyOdd, mutateValue, GOOD, type PayloadKind } from './signaling-payloads.ts'
import { INPUTS, FUZZ_TIMEOUT, rounds, same } from './rounds.ts'

vi.setConfig({ testTimeout: FUZZ_TIMEOUT })

const READERS = {
  join: readJoinRequest,
  'signal-request': (value: unknown) => {
    const read = readSignalRequest(value)
    return read === 'too-large' ? null : read
  },
  signal: readSignal,
  tab: (value: unknown) => {
    const tab = readTabEvent(value)
    return tab === null ? null : { tab }
  },
  joined: readJoined,
  ice: readIceServer,
} satisfies Readonly<Record<PayloadKind, (value: unknown) => unknown>>

describe('N5: signaling payload parsers', () => {
  test.each(Object.keys(READERS) as PayloadKind[])(
    'a mutated %s payload is rejected, or parsed to a bounded and stable value',
    (name) => {
      const read: (value: unknown) => unknown = READERS[name]
      const outcome = (value: unknown): string => {
        const first = read(value)
        if (first === null) return 'refused'
        // Reading the result again gives the same value, so nothing unchecked is in it.
        if (!same(read(first), first)) throw new Error('an accepted value changed when parsed again')
        if (!isBounded(first)) throw new Error('an accepted value exceeds the limits')
        if (readRefusal(first) !== null) {
          return REFUSALS.includes(readRefusal(first)!) ? 'a refusal' : 'no refusal of ours'
        }
        return 'accepted'
      }
      const outcomes = rounds(41, (INPUTS * 0.6) / 6, {
        make: (prng) => mutateValue(prng.pick(GOOD[name]), prng),
        outcome,
      })
      expect(outcomes.of('accepted')).toBeGreaterThan(INPUTS / 1_000)
      expect(outcomes.of('refused')).toBeGreaterThan(INPUTS / 1_000)
      expect(outcomes.of('no refusal of ours')).toBe(0)
    },
  )
})

function isBounded(value: unknown): boolean {
  if (typeof value === 'string') return value.length <= 512
  if (typeof value !== 'object' || value === null) return true
  if (value instanceof Uint8Array) return value.length <= LIMITS.signalBytes
  return (!Array.isArray(value) || value.length <= LIMITS.roomTabs) && Object.values(value).every(isBounded)
}

/** Small limits and few names, so that events collide. */
const ROOM_LIMITS = { rooms: 3, roomTabs: 4 }
const NAMES = ['a', 'b', 'c', 'd', 'e', 'f'] as const

type Event =
  | { readonly type: 'join'; readonly seat: RoomSlot }
  | { readonly type: 'leave' | 'route'; readonly seat: RoomSlot; readonly to: string }

function anyEvent(prng: Prng): Event {
  const [room, tab] = [prng.pick(NAMES), prng.pick(NAMES)]
  const seat = { room, tab, token: `${tab}${prng.below(2)}`, socket: `s${prng.below(3)}` }
  const kind = prng.below(5)
  if (kind < 2) return { type: 'join', seat }
  return { type: kind < 4 ? 'leave' : 'route', seat, to: prng.pick(NAMES) }
}

describe('N5: signaling rooms', () => {
  test("random joins, leaves and routes never leave a room empty or over a limit, and every result matches the rooms' state", () => {
    const rooms: Rooms = new Map()
    const outcomes = rounds(42, INPUTS * 0.4, { make: anyEvent, outcome: (event) => applyEvent(rooms, event) })
    const expected = [
      'joined',
      'replaced',
      'tab-taken',
      'room-full',
      'too-many-rooms',
      'left',
      'not there',
      'routed',
      'nobody',
    ]
    expect(outcomes.missing(expected)).toEqual([])
  })
})

function applyEvent(rooms: Rooms, event: Event): string {
  const { seat } = event
  const before = tabCount(rooms)
  const occupant = rooms.get(seat.room)?.get(seat.tab) ?? null
  const result =
    event.type === 'join'
      ? applyJoin(rooms, seat, occupant)
      : event.type === 'leave'
        ? applyLeave(rooms, seat, occupant)
        : applyRoute(rooms, seat, event.to)
  const change = result === 'joined' ? 1 : result === 'left' ? -1 : 0
  if (tabCount(rooms) !== before + change) throw new Error(`${result}, yet ${tabCount(rooms)} after ${before}`)
  if (rooms.size > ROOM_LIMITS.rooms) throw new Error('a room too many')
  for (const seats of rooms.values()) {
    if (seats.size === 0 || seats.size > ROOM_LIMITS.roomTabs) throw new Error(`a room of ${seats.size}`)
  }
  return result
}

function applyJoin(rooms: Rooms, seat: RoomSlot, occupant: RoomSlot | null): string {
  const decision = join(rooms, seat, ROOM_LIMITS)
  if (decision.type === 'refused') return decision.refusal
  if (decision.replaced !== occupant || (occupant !== null && occupant.token !== seat.token)) {
    throw new Error('took the place of another')
  }
  if (decision.others.some(({ tab, room }) => tab === seat.tab || room !== seat.room)) {
    throw new Error('the peer list contains the joining tab or a tab of another room')
  }
  return occupant === null ? 'joined' : 'replaced'
}

function applyLeave(rooms: Rooms, seat: RoomSlot, occupant: RoomSlot | null): string {
  const left = leave(rooms, seat)
  if (occupant?.socket !== seat.socket) {
    if (left.length > 0) throw new Error('a socket that is not in the room removed a tab')
    return 'not there'
  }
  return 'left'
}

function applyRoute(rooms: Rooms, seat: RoomSlot, to: string): string {
  const found = route(rooms, seat, to)
  if (found !== null && (found.room !== seat.room || found.tab !== to)) throw new Error('routed to the wrong tab')
  return found === null ? 'nobody' : 'routed'
}

describe('N5: signaling server over real sockets', () => {
  const EVENTS = ['join', 'signal', 'joined', 'constructor', '__proto__', 'toString', 'x'.repeat(300), ''] as const
  const PER_SOCKET = 500

  test('the server answers each of thousands of malformed events, and other clients are unaffected', async () => {
    const generous = { perSecond: 1e9, burst: 1e9 }
    const { port, counts } = await start({ malformed: Infinity, signals: generous })
    const [a, b] = [using(await joined(port, 'a')), using(await joined(port, 'b'))]
    const random = prngOf(43)
    const answers: string[] = []
    for (let socket = 0; socket < 8; socket++) {
      const faulty = using(await connect(port))
      const asked = Array.from({ length: PER_SOCKET }, () => {
        const known = random.pick(['join', 'signal-request'] as const)
        const event = random.below(4) > 0 ? (known === 'join' ? 'join' : 'signal') : random.pick(EVENTS)
        return faulty.ask(
          event,
          mutateValue(random.pick(GOOD[known]), random),
          ...(random.below(8) === 0 ? [anyOdd(random)] : []),
        )
      })
      answers.push(...(await Promise.all(asked)).map(kindOf))
    }
    expect(answers.length).toBe(8 * PER_SOCKET)
    for (const kind of ['ok', 'malformed', 'unknown-event', 'already-joined', 'not-here', 'not-joined']) {
      expect(answers).toContain(kind)
    }
    expect(Object.entries(counts()).filter(([what]) => what.startsWith('refused:')).length).toBeGreaterThan(3)

    expect(await a.ask('signal', { to: 'b', bytes: new Uint8Array([1, 2, 3]) })).toEqual({ ok: true })
    expect(await b.until(([event]) => event === 'signal')).toEqual([
      'signal',
      { from: 'a', bytes: Buffer.from([1, 2, 3]) },
    ])
    expect(using(await joined(port, 'c', undefined, randomToken())).answer).toMatchObject({ ok: true })
  })
})

/** Classifies the server's reply. Throws if it is neither a success nor a known refusal. */
function kindOf(answer: unknown): string {
  const refusal = readRefusal(answer)
  if (refusal !== null && (answer as { refusal: unknown }).refusal === refusal) return refusal
  expect(answer).toMatchObject({ ok: true })
  return 'ok'
}
