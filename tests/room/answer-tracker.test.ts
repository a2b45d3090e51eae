/** Which answers are reported as changed. Replicas only, without nodes. */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { LIMITS, REPLICA } from '../../shared/limits.ts'
import { AnswerTracker, TRACKED_BYTES } from '../../shared/room/answer-tracker.ts'
import { ANSWER_BYTES, type CommandNumber } from '../../shared/room/history.ts'
import { retryOf } from '../../shared/room/missing-commands.ts'
import { packCall, type RoomAnswer } from '../../shared/room/payload.ts'
import { replicationOf, RoomReplica } from '../../shared/room/room-replica.ts'
import { packState, unpackState } from '../../shared/wire/snapshot.ts'
import { applyAlone } from '../../shared/room/apply-alone.ts'

const SESSION = 't0_ben'
const numbered = (seq: number): CommandNumber => ({ session: SESSION, seq })
const callOf = (name: string, argument: unknown = null): Uint8Array =>
  packCall({ name, argument, by: 'ben', version: 1 })
const ASK = callOf('ask', 'why')

/** The replica of a cluster in which the command `ask` does `answer`. */
function clusterWith(answer: () => unknown): RoomReplica {
  const replica = new RoomReplica(replicationOf(1, REPLICA), { version: 1, commands: { ask: answer }, wall: () => 0 })
  replica.begin({}, 0)
  return replica
}

/** Each command confirms the results before it, so the session table keeps only the last. */
function run(replica: RoomReplica, { session, seq }: CommandNumber, call = ASK): RoomAnswer {
  applyAlone(replica, { header: { session, seq, settled: seq - 1 }, bytes: call })
  return replica.resultOf(session, seq)!
}

function throughSnapshot(replica: RoomReplica, replaced: object = {}): RoomReplica {
  const [read, restored] = [unpackState(replica.snapshot()!), clusterWith(() => {})]
  expect(restored.restore(packState({ ...Object(read.ok && read.value), ...replaced }))).toBe(true)
  return restored
}

const refuse = (fields: object) => (): never => {
  throw Object.assign(new Error('No.'), fields)
}

class Page {
  readonly changes: (readonly [RoomAnswer, RoomAnswer])[] = []
  readonly tracker = new AnswerTracker({ client: this }, (_, before, after) => this.changes.push([before, after]))
  currentReplica: RoomReplica
  isSwitching = false
  #seq = 0

  constructor(answer: () => unknown) {
    this.currentReplica = clusterWith(answer)
  }

  enqueue(bytes: Uint8Array): CommandNumber & { readonly result: Promise<RoomAnswer> } {
    const number = numbered(++this.#seq)
    return { ...number, result: Promise.resolve(run(this.currentReplica, number, bytes)) }
  }

  switchTo(replica: RoomReplica): void {
    this.currentReplica = replica
    this.tracker.check()
  }
}

test.each<[string, () => unknown, () => unknown, readonly RoomAnswer[]]>([
  [
    'another value',
    () => 1,
    () => 2,
    [
      [0, 1],
      [0, 2],
    ],
  ],
  ['null in place of nothing', () => {}, () => null, [[0], [0, null]]],
  [
    'an array in place of an object',
    () => ({}),
    () => [],
    [
      [0, {}],
      [0, []],
    ],
  ],
  [
    'an error in place of a value',
    () => 1,
    refuse({ code: 7 }),
    [
      [0, 1],
      [1, 'No.', { code: 7 }],
    ],
  ],
  [
    'a value in place of an error',
    refuse({}),
    () => 1,
    [
      [1, 'No.'],
      [0, 1],
    ],
  ],
  [
    'an error with another code',
    refuse({ code: 1 }),
    refuse({ code: 2 }),
    [
      [1, 'No.', { code: 1 }],
      [1, 'No.', { code: 2 }],
    ],
  ],
])('O10: %s is reported once, even if a snapshot repeats it', async (_, before, after, change) => {
  const [page, other] = [new Page(before), clusterWith(after)]
  await page.tracker.submit(ASK)
  page.switchTo(other)
  run(other, numbered(1))
  page.tracker.check()
  expect(page.changes).toEqual([change])
  page.switchTo(throughSnapshot(other))
  expect(page.changes).toEqual([change])
})

test.each<[string, () => unknown, () => unknown]>([
  ['an equal value with its keys in another order', () => ({ a: 1, b: [2] }), () => ({ b: [2], a: 1 })],
  ['the same error without its fields, as an older leader logs it', refuse({ code: 1 }), refuse({})],
])('O10: %s is not reported', async (_, before, after) => {
  const [page, other] = [new Page(before), clusterWith(after)]
  await page.tracker.submit(ASK)
  run(other, numbered(1))
  page.switchTo(other)
  expect(page.changes).toEqual([])
})

test('O10: a caller that modifies its answer causes no report', async () => {
  const page = new Page(() => [1])
  const [, answer] = await page.tracker.submit(ASK)
  ;(answer as number[]).push(2)
  page.switchTo(throughSnapshot(page.currentReplica))
  expect(page.changes).toEqual([])
})

test('O10: changes that arrive in a snapshot are reported in order, once the cluster switch is complete', async () => {
  let count = 0
  const [page, other] = [new Page(() => 0), clusterWith(() => ++count)]
  for (const seq of [1, 2]) {
    await page.tracker.submit(ASK)
    run(other, numbered(seq))
  }
  page.isSwitching = true
  page.switchTo(throughSnapshot(other))
  expect(page.changes).toEqual([])
  page.isSwitching = false
  page.tracker.check()
  expect(page.changes.map(([, [, after]]) => after)).toEqual([1, 2])
})

test("O10: a change is found in the session table of an older build's snapshot, which has no history", async () => {
  const [page, other] = [new Page(() => 1), clusterWith(() => 2)]
  await page.tracker.submit(ASK)
  run(other, numbered(1))
  page.switchTo(throughSnapshot(other, { history: undefined }))
  expect(page.changes).toEqual([
    [
      [0, 1],
      [0, 2],
    ],
  ])
})

test("O10: a filler in a command's place is not reported, and the command's retry is", async () => {
  const [page, other] = [new Page(() => 1), clusterWith(() => 2)]
  await page.tracker.submit(ASK)
  run(other, numbered(1), callOf(''))
  page.switchTo(other)
  expect(page.changes).toEqual([])
  run(other, retryOf(numbered(1)))
  page.tracker.check()
  expect(page.changes).toEqual([
    [
      [0, 1],
      [0, 2],
    ],
  ])
})

test("O2: a caller that catches up from a snapshot gets its error's fields", async () => {
  const page = new Page(refuse({ code: 'full' }))
  const answer = page.tracker.submit(ASK)
  page.currentReplica = throughSnapshot(page.currentReplica)
  expect(await answer).toEqual([1, 'No.', { code: 'full' }])
})

test('O10: a page forgets its oldest answers when it has remembered too many bytes', async () => {
  const [page, other] = [new Page(() => 1), clusterWith(() => 2)]
  const large = callOf('ask', 'x'.repeat(LIMITS.entryBytes - 100))
  const remembered = Math.floor(TRACKED_BYTES / (large.length + 3))
  for (let seq = 1; seq <= remembered + 5; seq++) {
    await page.tracker.submit(large)
    run(other, numbered(seq))
  }
  page.switchTo(other)
  expect(page.changes).toHaveLength(remembered)
})

test('O7: large answers are dropped from the history, oldest first, and their commands stay', () => {
  const replica = clusterWith(() => 'x'.repeat(10_000))
  for (let seq = 1; seq <= 120; seq++) run(replica, numbered(seq))
  const { records } = throughSnapshot(replica).history
  expect([records.length, records.findIndex(({ answer }) => answer !== undefined)]).toEqual([
    120,
    120 - Math.floor(ANSWER_BYTES / 10_005),
  ])
})

test('O10: an answer that is too large for the history is reported, and displaces no other', async () => {
  const answers = [2, 'x'.repeat(ANSWER_BYTES)]
  const page = new Page(() => 1)
  const other: RoomReplica = clusterWith(() => answers[other.lastSeq(SESSION)])
  for (const _ of answers) await page.tracker.submit(ASK)
  page.switchTo(other)
  for (const seq of [1, 2]) run(other, numbered(seq))
  page.tracker.check()
  expect(page.changes.map(([, [, after]]) => after)).toEqual(answers)
})

test('O35: a caller whose answer changes during a switch gets only the later one', async () => {
  const [page, other] = [new Page(() => 1), clusterWith(() => 2)]
  page.isSwitching = true
  const answer = page.tracker.submit(ASK)
  await setImmediate()
  run(other, numbered(1))
  page.isSwitching = false
  page.switchTo(other)
  expect([await answer, page.changes]).toEqual([[0, 2], []])
})

test('O35: a member that stops during a switch delivers the answers that it held', async () => {
  const page = new Page(() => 1)
  page.isSwitching = true
  const answer = page.tracker.submit(ASK)
  expect(await Promise.race([answer, setImmediate('held')])).toBe('held')
  page.tracker.deliverHeld()
  expect(await answer).toEqual([0, 1])
})
