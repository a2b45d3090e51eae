/** What reaches the caller when a command throws. */
import { expect, test } from 'vitest'
import { LIMITS, REPLICA } from '../../shared/limits.ts'
import { edit } from '../../shared/room/draft.ts'
import { errorOf, refusalOf } from '../../shared/room/errors.ts'
import { isAnswer, packCall, packCompleted, readCompleted } from '../../shared/room/payload.ts'
import { replicationOf, RoomReplica } from '../../shared/room/room-replica.ts'
import { pack, unpack } from '../../shared/wire/msgpack.ts'
import type { Completion } from '../../shared/host/hosted-replica.ts'

class TableFull extends Error {
  override readonly name = 'TableFull'
  readonly code = 'full'
  readonly seats = { taken: [1, 2] }
}

const withFields = (fields: object): Error => Object.assign(new Error('No.'), fields)

test('O2: an error keeps its name, its plain fields and a plain cause', () => {
  expect(refusalOf(new TableFull('Full.'))).toEqual([
    1,
    'Full.',
    { name: 'TableFull', code: 'full', seats: { taken: [1, 2] } },
  ])
  expect(refusalOf(new RangeError('Far.', { cause: { seat: 9 } }))).toEqual([
    1,
    'Far.',
    { name: 'RangeError', cause: { seat: 9 } },
  ])
  expect(refusalOf(new Error('No.'))).toEqual([1, 'No.'])
  const error = errorOf(refusalOf(new TableFull('Full.')))
  expect([error instanceof Error, String(error), error]).toMatchObject([true, 'TableFull: Full.', { code: 'full' }])
})

test('an error loses only the fields that are not plain data, too large or unreadable', () => {
  const cycle: Record<string, unknown> = {}
  cycle['self'] = cycle
  const error = withFields({ at: new Date(), run: () => {}, cycle, huge: 'x'.repeat(5_000), '\ud800': 1, seat: 3 })
  Object.defineProperty(error, 'broken', { enumerable: true, get: () => JSON.parse('{') })
  expect(refusalOf(error)).toEqual([1, 'No.', { seat: 3 }])
})

test('a part of the state in an error is copied as the command saw it', () => {
  const run = (): unknown =>
    edit({ table: { seats: [1] } }, ({ table }) => {
      table.seats.push(2)
      throw withFields({ table })
    })
  expect(run).toThrow(
    expect.toSatisfy((error) => JSON.stringify(refusalOf(error)) === '[1,"No.",{"table":{"seats":[1,2]}}]'),
  )
})

test.each<[string, unknown, unknown]>([
  ['a string', 'Full.', [1, 'Full.']],
  ['null', null, [1, 'null']],
  ['an object with a message', { message: 'Full.', code: 7 }, [1, 'Full.', { code: 7 }]],
  ['an object without a message', { code: 'full' }, [1, '{"code":"full"}', { code: 'full' }]],
  ['an object that JSON cannot express', { size: 1n }, [1, 'The command failed.']],
  ['a long text that is cut inside a character', `${'x'.repeat(999)}😀`, [1, `${'x'.repeat(999)}\ufffd`]],
])('throwing %s gives a readable refusal', (_, thrown, refusal) => {
  expect(refusalOf(thrown)).toEqual(refusal)
})

test("fields cannot replace the prototype, the stack or a method of the caller's error", async () => {
  const fields = JSON.parse('{"__proto__":{"a":1},"then":1,"toString":2,"stack":"x","message":"No."}') as Record<
    string,
    unknown
  >
  expect(Object.keys(refusalOf(fields)[2]!)).toEqual(['then'])
  const error = await Promise.resolve(errorOf([1, 'Full.', fields]))
  expect([Object.getPrototypeOf(error), String(error), Object.keys(error)]).toEqual([
    Error.prototype,
    'Error: Full.',
    ['then'],
  ])
})

test('an error keeps its message and loses its fields if the argument leaves no space for them', () => {
  const call = { name: 'take', argument: 'x'.repeat(LIMITS.entryBytes - 100), by: 'ada', version: 1 }
  const bytes = packCompleted({ ...call, patch: [], answer: [1, 'No.', { why: 'y'.repeat(200) }] })
  expect(readCompleted(bytes)).toEqual({ ...call, patch: [], answer: [1, 'No.'] })
})

test('O2: a replica that ignores the fields of an error, as older builds do, has the same checksum', () => {
  const take = (): never => {
    throw new TableFull('Full.')
  }
  const [leader, older] = [0, 1].map(() => {
    const replica = new RoomReplica(replicationOf(1, REPLICA), { version: 1, commands: { take }, wall: () => 0 })
    replica.begin({}, 0)
    return replica
  }) as [RoomReplica, RoomReplica]
  const { bytes } = leader.leaderExecution.complete(
    leader.leaderExecution.applied(),
    packCall({ name: 'take', argument: 1, by: 'ada', version: 1 }),
  ) as Completion<unknown>
  const read = unpack(bytes, LIMITS.entryBytes)
  const released = (Object(read.ok && read.value) as unknown[]).slice(0, 7)
  const header = { session: 't0_ada', seq: 1, settled: 0 }
  leader.apply({ index: 2, term: 1, time: 0, body: { type: 'command', command: { header, bytes } } })
  older.apply({ index: 2, term: 1, time: 0, body: { type: 'command', command: { header, bytes: pack(released) } } })
  expect(readCompleted(bytes)?.errorFields).toMatchObject({ code: 'full' })
  expect([released[0], isAnswer(released[6]), older.resultOf('t0_ada', 1)]).toEqual([1, true, [1, 'Full.']])
  expect(leader.stateHash()).toEqual(older.stateHash())
})
