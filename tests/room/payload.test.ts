import { expect, test } from 'vitest'
import { packCompleted, packCall, readCompleted, readCall } from '../../shared/room/payload.ts'
import type { Completed, RoomCall } from '../../shared/room/payload.ts'
import { pack } from '../../shared/wire/msgpack.ts'

const GIVEN: RoomCall = { name: 'take', argument: 12, by: 'ada', version: 1 }
const COMPLETED: Completed = { ...GIVEN, patch: [[[0, 'seats', '12'], 'ada']], answer: [0, { yours: 12 }] }
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')

test('W2: submitted and completed room commands encode to fixed bytes', () => {
  expect(hex(packCall(GIVEN))).toBe('9501a474616b650ca361646101')
  expect(hex(packCompleted(COMPLETED))).toBe(
    '9701a474616b650ca36164610191929300a57365617473a23132a3616461920081a5796f7572730c',
  )
})

test('room commands round-trip, and a completed one also decodes as the submitted one', () => {
  expect(readCall(packCall(GIVEN))).toEqual(GIVEN)
  expect(readCompleted(packCompleted(COMPLETED))).toEqual(COMPLETED)
  expect(readCall(packCompleted(COMPLETED))).toEqual(GIVEN)
  expect(readCompleted(packCall(GIVEN))).toBeNull()
})

test('W2: an omitted argument is null for older builds, which ignore the flag at index 7', () => {
  const [given, completed] = [
    { ...GIVEN, argument: undefined },
    { ...COMPLETED, argument: undefined },
  ]
  expect(packCall(given)).toEqual(pack([1, 'take', null, 'ada', 1, null, null, true]))
  expect(packCompleted(completed)).toEqual(pack([1, 'take', null, 'ada', 1, completed.patch, completed.answer, true]))
  expect(readCall(packCall(given))).toStrictEqual(given)
  expect(readCompleted(packCall(given))).toBeNull()
  expect(readCall(packCompleted({ ...completed, answer: [1, 'No', { code: 1 }] }))).toStrictEqual(given)
  expect(readCall(pack([1, 'take', null, 'ada', 1]))?.argument).toBeNull()
})

test('W1: malformed room commands decode to null', () => {
  const given = [1, 'take', 12, 'ada', 1]
  const wrong = [
    [],
    [2, ...given.slice(1)],
    [1, 7, 12, 'ada', 1],
    [1, 'take', 12, null, 1],
    [1, 'take', 12, 'ada', 0.5],
    'take',
    null,
  ]
  for (const one of wrong) expect(readCall(pack(one)), JSON.stringify(one)).toBeNull()
  for (const answer of [[], [1], [1, 7], [2, 'x'], [0, 1, 2], 'x']) {
    expect(readCompleted(pack([...given, [], answer])), JSON.stringify(answer)).toBeNull()
  }
  expect(readCall(Uint8Array.of(0xc1))).toBeNull()
})
