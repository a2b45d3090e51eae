/** Which of two histories keeps its state, and what a refusal becomes in a merge. Replicas only, without nodes. */
import { expect, test } from 'vitest'
import type { Command, Entry } from '../../shared/raft/types.ts'
import { withoutRefused } from '../../shared/room/final-refusal.ts'
import { failuresIn, supersedes } from '../../shared/room/fork.ts'
import { ANSWER_BYTES, type NumberedCall } from '../../shared/room/history.ts'
import { missingCommands } from '../../shared/room/missing-commands.ts'
import { readCall } from '../../shared/room/payload.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { callOf, keep, roomAfter, run, stateOnly } from './replicas.ts'

const say = (session: string, count: number): readonly NumberedCall[] =>
  Array.from({ length: count }, (_, k) => callOf(session, k + 1, k))

/** A room that the server has kept, followed by more kept commands and then by some without the server. */
function history(kept: readonly NumberedCall[], offline: readonly NumberedCall[] = []): RoomReplica {
  const room = roomAfter()
  keep(room, [callOf('first', 1, 0), ...kept])
  run(room, offline)
  return room
}

/** Whether each side would replace the other, judged from snapshots. */
const winners = (one: RoomReplica, other: RoomReplica): readonly boolean[] => [
  supersedes(stateOnly(one), stateOnly(other).replica),
  supersedes(stateOnly(other), stateOnly(one).replica),
]

test.each([
  ['one kept command outranks many that the server never had', [say('ann', 1)], [[], say('ben', 50)]],
  ['a kept command that only read outranks a change', [[callOf('ann', 1, 0, 'ignore')]], [[], say('ben', 1)]],
  ['a side without the server wins if the kept side has nothing of its own', [[], say('ben', 1)], [[]]],
  ['after a rollback, the side with more commands wins', [say('ann', 3)], [say('cy', 2)]],
  ['after a rollback, commands without the server count too', [say('ann', 1), say('ben', 2)], [say('cy', 2)]],
] as const)('O27: %s', (_, [kept, offline], [otherKept, otherOffline]) => {
  expect(winners(history(kept, offline), history(otherKept, otherOffline))).toEqual([true, false])
})

test('O27a: a side on which the kept commands have run again does not replace the kept order', () => {
  const [kept, merged] = [history(say('ann', 2)), history([], [...say('ben', 5), ...say('ann', 2)])]
  expect(supersedes(stateOnly(merged), kept)).toBe(false)
})

test('O27b: after a rollback, kept commands outrank a side that has only the last of them', () => {
  const [rolledBack, adopted] = [history([...say('ann', 6), ...say('ben', 1)]), history([], say('ben', 1))]
  expect(supersedes(stateOnly(rolledBack), adopted, { isKept: true })).toBe(true)
})

test('O27a: a kept command outranks others after it has left the history', () => {
  const large = Array.from({ length: 110 }, (_, k) => callOf('cy', k + 1, 'x'.repeat(10_000), 'ignore'))
  expect(winners(history(say('ann', 1), large), history([], say('ben', 50)))).toEqual([true, false])
})

test("O27a: commands in the server's log outrank others although an older keeper did not mark them", () => {
  const [unmarked, offline] = [roomAfter(...say('ann', 1)), stateOnly(roomAfter(...say('ben', 5)))]
  expect([true, false].map((isKept) => supersedes(offline, unmarked, { isKept }))).toEqual([false, true])
})

const REFUSED = callOf('ben', 1, 'Not your turn.', 'refuseText')

test('O5c: a refused command is merged as a tombstone that repeats the refusal, and stays one in a third cluster', () => {
  const [second, third] = [roomAfter(), roomAfter()]
  run(second, missingCommands(stateOnly(roomAfter(REFUSED)), second))
  run(third, missingCommands(stateOnly(second), third))
  for (const room of [second, third]) {
    expect(room.resultOf('t0_ben', 1)).toEqual([1, 'Not your turn.'])
    expect([room.history.calls.map(({ name }) => name), room.history.fillers.ranges]).toEqual([[''], []])
  }
})

test('O5c: a command stays refused after the history has dropped its answer', () => {
  const later = Array.from({ length: ANSWER_BYTES / 900 }, (_, k) => callOf('cy', k + 1, 'x'.repeat(950), 'refuseText'))
  const copy = stateOnly(roomAfter(REFUSED, ...later))
  expect(copy.replica.history.records[0]).toMatchObject({ session: 't0_ben', answer: undefined })
  expect(missingCommands(copy, roomAfter())[0]).toMatchObject({ session: 't0_ben', name: '' })
})

const commandsIn = (entries: readonly Entry[]): readonly Command[] =>
  entries.flatMap(({ body }) => (body.type === 'command' ? [body.command] : []))
const pipelined = (commands: readonly Command[]): readonly Command[] =>
  commands.map(({ header, bytes }) => ({ header: { ...header, settled: 0 }, bytes }))
const NEXT = callOf('ben', 2, 'next')

test.each([
  ['that the server has kept becomes a tombstone', commandsIn(keep(roomAfter(), [REFUSED])), ['']],
  ['that its caller has confirmed becomes a tombstone', commandsIn(run(roomAfter(), [REFUSED, NEXT])), ['', 'say']],
  ['that may not have been agreed is left to its caller', commandsIn(run(roomAfter(), [REFUSED])), []],
  [
    'that may not have been agreed is proposed if a later command needs its number',
    pipelined(commandsIn(run(roomAfter(), [REFUSED, NEXT]))),
    ['refuseText', 'say'],
  ],
])('G12: a truncated refusal %s', (_, truncated, names) => {
  expect(withoutRefused(truncated).map(({ bytes }) => readCall(bytes)!.name)).toEqual(names)
})

test('O20: only a success that the other side has refused counts as a failure', () => {
  const copy = roomAfter(callOf('ann', 1, 1, 'refuseText'), callOf('ann', 2, 2), REFUSED)
  const now = roomAfter(callOf('ann', 1, 'Too late.', 'refuseText'), callOf('ann', 2, 2), REFUSED)
  expect(failuresIn(stateOnly(copy), now)).toMatchObject([{ session: 't0_ann', seq: 1 }])
})
