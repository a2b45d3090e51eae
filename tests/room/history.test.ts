/**
 * The commands that a room's snapshot carries, and which of them another cluster is missing. Replicas only, without
 * nodes.
 */
import { expect, test } from 'vitest'
import type { Copy } from '../../shared/recovery/strategy.ts'
import { LIMITS } from '../../shared/limits.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { lossOf, lostIn, supersedes } from '../../shared/room/fork.ts'
import { HISTORY_BYTES, type NumberedCall } from '../../shared/room/history.ts'
import { missingCommands, retryOf } from '../../shared/room/missing-commands.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { callOf, filler, roomAfter, run, stateOnly } from './replicas.ts'

const DAY = 86_400_000

test('O7: missingCommands finds the commands, in order and with their callers, from a snapshot alone', () => {
  const calls = [callOf('ann', 1, 'one'), callOf('ben', 1, { deep: [2] }), callOf('ann', 2, 'three')]
  expect(missingCommands(stateOnly(roomAfter(...calls)), roomAfter(calls[0]!))).toEqual(calls.slice(1))
})

test('O7: the history in a snapshot tells an omitted argument from null', () => {
  const calls = [callOf('ann', 1, undefined, 'ignore'), callOf('ann', 2, null, 'ignore')]
  expect(missingCommands(stateOnly(roomAfter(...calls)), roomAfter())).toStrictEqual(calls)
})

test.each([undefined, 7, [[], [[0, 1, new Uint8Array(1)]]], [[null], [null]]])(
  'O7: a snapshot with the missing or invalid history %j restores the same state and hash',
  (history) => {
    const room = roomAfter(callOf('ann', 1, 'one'))
    const { replica } = stateOnly(room, { history })
    expect(replica.agreed).toEqual({ said: ['one'] })
    expect(replica.stateHash()).toEqual(room.stateHash())
    expect(replica.history.calls).toEqual([])
  },
)

test('O7: the history keeps the last 10,000 commands, in less than 16 bytes each if their arguments are small', () => {
  const room = roomAfter()
  for (let seq = 1; seq <= LIMITS.roomTail + 5; seq++) room.history.add('t0_ann', seq, callOf('ann', seq, seq))
  const { calls } = stateOnly(room).replica.history
  expect([calls.length, calls[0]!.seq]).toEqual([LIMITS.roomTail, 6])
  expect(room.snapshot()!.length).toBeLessThan(16 * LIMITS.roomTail)
})

test('O7: large commands shorten the history, and the log supplies the earlier ones', () => {
  const calls = Array.from({ length: 120 }, (_, k) => callOf('ann', k + 1, 'x'.repeat(10_000), 'ignore'))
  const room = roomAfter()
  const entries = run(room, calls)
  expect(room.snapshot()!.length).toBeLessThan(HISTORY_BYTES + 4_096)
  const missing = missingCommands({ log: { snapshot: null, entries }, replica: room }, roomAfter())
  expect(missing.map(({ seq }) => seq)).toEqual(calls.map(({ seq }) => seq))
})

test('O5: a command whose refusal did not fit beside its argument is not rerun in another cluster without its argument', () => {
  const [refused, other] = [roomAfter(callOf('ann', 1, 'x'.repeat(16_000), 'refuseText')), roomAfter()]
  expect(refused.resultOf('t0_ann', 1)).toEqual([1, 'x'.repeat(1_000)])
  run(other, missingCommands(stateOnly(refused), other))
  expect(other.agreed).toEqual({ said: [] })
})

test('O8: a command whose sequence number was taken by a filler runs once, even if it is submitted twice', () => {
  const complete = stateOnly(roomAfter(callOf('ann', 1, 'one'), callOf('ann', 2, 'two')))
  const room = roomAfter(filler('ann', 1), callOf('ann', 2, 'two'))
  const missing = missingCommands(complete, room)
  run(room, [...missing, ...missing])
  expect(room.agreed).toEqual({ said: ['two', 'one'] })
  expect(missingCommands(complete, room)).toEqual([])
})

test('O8: a command retried after a filler counts as the original in a third cluster', () => {
  const calls = [callOf('ann', 1, 'one'), callOf('ann', 2, 'two')]
  const room = roomAfter(filler('ann', 1), calls[1]!)
  run(room, missingCommands(stateOnly(roomAfter(...calls)), room))
  expect(missingCommands(stateOnly(room), roomAfter(...calls))).toEqual([])
  expect(missingCommands(stateOnly(room), roomAfter())).toEqual(calls)
})

test('O20: commands that the history lacks count as lost, and keep their side from being replaced', () => {
  const calls = [1, 2, 3, 4].map((seq) => callOf('ann', seq, seq))
  const copy = stateOnly(roomAfter(...calls.slice(0, 3)), { history: null })
  run(copy.replica, calls.slice(3))
  const other = roomAfter(calls[0]!, callOf('ben', 1, 'other'))
  expect(lossOf(copy, other)).toEqual({ commands: 2, tasks: 0 })
  expect(calls.map(lostIn(copy, other))).toEqual([false, true, true, false])
  expect(supersedes(stateOnly(other), stateOnly(copy.replica, { history: null }).replica)).toBe(false)
})

test("O19: ticks that a leader of 0.4.0 numbered in its page's session are not commands of the app", () => {
  const [idle, played] = [roomAfter(callOf('ben', 1, 'due', '')), roomAfter(callOf('ann', 1, 'one'))]
  expect([supersedes(stateOnly(played), idle), supersedes(stateOnly(idle), played)]).toEqual([true, false])
  expect(lossOf(stateOnly(idle), played)).toEqual({ commands: 0, tasks: 1 })
})

/** A room without a history. Each pair is a day of log time, and a page that opens and submits one command then. */
function roomOverDays(...visits: readonly (readonly [number, string])[]): Copy<RoomReplica> {
  const room = roomAfter()
  for (const [day, page] of visits) {
    const time = day * DAY
    room.apply({ index: room.lastApplied + 1, term: 1, time, body: { type: 'noop' } })
    run(room, [{ ...callOf(page, 1, page), session: sessionName(time, page) }])
  }
  return stateOnly(room, { history: null })
}

test('O19: a session from before the fork that only the newer side has expired does not prevent a fast-forward', () => {
  const [backup, newer] = [roomOverDays([1, 'ann'], [20, 'ben']), roomOverDays([1, 'ann'], [20, 'ben'], [40, 'cleo'])]
  expect(supersedes(newer, backup.replica)).toBe(true)
  expect(lossOf(backup, newer.replica).commands).toBe(0)
})

test('O20: a command from after the fork whose session counts as expired prevents a fast-forward, and counts as lost', () => {
  const [old, newer] = [roomOverDays([1, 'ann'], [2, 'dan']), roomOverDays([1, 'ann'], [3, 'ben'], [40, 'cleo'])]
  expect([supersedes(newer, old.replica), supersedes(old, newer.replica)]).toEqual([false, false])
  expect(lossOf(old, newer.replica).commands).toBeGreaterThan(0)
})

test('O20: a retried command whose filler has left the history counts as lost', () => {
  const copy = stateOnly(roomAfter(filler('ann', 1)), { history: null })
  run(copy.replica, [{ ...callOf('ann', 1, 'one'), ...retryOf(filler('ann', 1)) }])
  expect(lossOf(copy, roomAfter(filler('ann', 1))).commands).toBe(1)
})

test('O19: a room whose only live session has moved on fast-forwards, although both sides have expired sessions', () => {
  const roomAfterDays = (...days: readonly number[]): RoomReplica => {
    const room = roomAfter()
    for (const [k, day] of days.entries()) {
      room.apply({ index: room.lastApplied + 1, term: 1, time: day * DAY, body: { type: 'noop' } })
      run(room, [callOf('server', k + 1, day), ...(k < 2 ? [callOf(`visitor${k}`, 1, day)] : [])])
    }
    return room
  }
  expect(supersedes(stateOnly(roomAfterDays(1, 3, 20, 32, 34)), roomAfterDays(1, 3, 20, 32))).toBe(true)
})

test('O20: shared commands that the newer side has forgotten are not lost, even if no session is left in common', () => {
  const [stale, newer] = [roomOverDays([1, 'ann']), roomOverDays([1, 'ann'], [20, 'ben'], [40, 'cleo'])]
  expect([lossOf(stale, newer.replica).commands, supersedes(newer, stale.replica)]).toEqual([0, true])
})

test('O20: a loss is reported if a side has forgotten both a command from after the fork and its session', () => {
  const [copy, other] = [roomOverDays([1, 'ann'], [2, 'ben']), roomOverDays([1, 'ann'], [3, 'dan'])]
  copy.replica.apply({ index: copy.replica.lastApplied + 1, term: 1, time: 40 * DAY, body: { type: 'noop' } })
  run(copy.replica, [{ ...callOf('cleo', 1, 'recent'), session: sessionName(40 * DAY, 'cleo') }])
  expect(lossOf(copy, other.replica).commands).toBe(1)
})

test('O20: the caller learns that a command is lost if the other side treats its session as expired', () => {
  const [old, newer] = [roomOverDays([1, 'ann']), roomOverDays([1, 'ann'], [3, 'ben'], [40, 'cleo'])]
  const calls = [1, 2].map((seq) => ({ ...callOf('dan', seq, seq), session: sessionName(DAY, 'dan') }))
  run(old.replica, calls)
  expect(calls.map(lostIn(old, newer.replica))).toEqual([true, true])
})

/** Adds commands until the history has dropped all earlier ones. */
function withFullHistory(room: RoomReplica): Copy<RoomReplica> {
  run(
    room,
    Array.from({ length: 110 }, (_, k) => callOf('ben', k + 1, 'x'.repeat(10_000), 'ignore')),
  )
  return stateOnly(room)
}

test('O8: a command runs once although the filler that took its number has left the history', () => {
  const complete = stateOnly(roomAfter(...[1, 2, 3].map((seq) => callOf('ann', seq, seq))))
  const filled = withFullHistory(roomAfter(filler('ann', 1), filler('ann', 2), callOf('ann', 3, 3)))
  expect(supersedes(filled, complete.replica, { isKept: true })).toBe(false)
  run(filled.replica, missingCommands(complete, filled.replica))
  expect(filled.replica.agreed).toEqual({ said: [3, 1, 2] })
  expect(missingCommands(complete, filled.replica)).toEqual([])
})

test('O20: a command that has left the history counts as lost if the other side has a filler in its place', () => {
  const roomAt = (time: number, call: NumberedCall): RoomReplica => {
    const room = roomAfter()
    room.apply({ index: 2, term: 1, time, body: { type: 'noop' } })
    run(room, [call])
    return room
  }
  const lostAfter = (call: NumberedCall): number =>
    lossOf(withFullHistory(roomAt(1, call)), withFullHistory(roomAt(2, filler('ann', 1))).replica).commands
  expect([callOf('ann', 1, 'one'), filler('ann', 1)].map(lostAfter)).toEqual([1, 0])
})

/** `counts`: how often timers ran in the original cluster, and then in each forced one. */
function roomAfterRuns(side: string, counts: readonly number[]): Copy<RoomReplica> {
  const room = roomAfter()
  for (const [k, length] of counts.entries()) {
    if (k > 0) room.markAsForced(`${side}${k}`)
    run(
      room,
      Array.from({ length }, (_, at) => callOf(`task-${side}${k}`, at + 1, 'due', '')),
    )
  }
  return stateOnly(room, { history: null })
}

test.each([
  ['the original cluster beats a busier forced one', [3], [0, 4]],
  ['a forced cluster beats an original one where nothing ran', [0, 1], [0]],
  ['the busier of two forced clusters stays', [0, 4], [0, 3]],
  ['the busier side stays if neither forced a cluster', [4], [3]],
])('O19: without commands on either side, %s', (_, stays, yields) => {
  const [one, other] = [roomAfterRuns('a', stays), roomAfterRuns('b', yields)]
  expect([supersedes(one, other.replica), supersedes(other, one.replica)]).toEqual([true, false])
})
