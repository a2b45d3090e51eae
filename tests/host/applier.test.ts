import { expect, test } from 'vitest'
import type { HostedReplica } from '../../shared/host/hosted-replica.ts'
import { Applier, isSnapshotDue } from '../../shared/host/applier.ts'
import { Proposals } from '../../shared/host/proposals.ts'
import type { PendingCommand } from '../../shared/host/proposals.ts'
import type { Snapshot } from '../../shared/raft/types.ts'
import { NOTHING_AGREED } from './agreed.ts'
import { draw, drawnEntry } from '../support/cluster-diagram.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const SNAPSHOT: Snapshot = {
  index: 9,
  term: 1,
  time: 0,
  configuration: { index: 1, configuration: { voters: [], learners: [] } },
  bytes: Uint8Array.of(1),
  hash: 1,
}

class Fixture {
  readonly results: string[] = []
  readonly storeCalls: string[] = []
  lastSeq = 0
  isExpired = false
  lost: readonly number[] = []
  isUnion = false
  state: Uint8Array | null = new Uint8Array(500)
  readonly proposals = new Proposals<string>(
    's',
    {
      put: () => {},
      settle: (session, seq) => this.storeCalls.push(`${session} ${seq}`),
      drop: (session) => this.storeCalls.push(`${session} gone`),
    },
    Uint8Array.of(0),
    ({ session, seq }, result) => this.results.push(`${session}.${seq} ${result}`),
  )
  readonly applier: Applier

  constructor(snapshotAfter = 1_000) {
    const replica = {
      ...NOTHING_AGREED,
      lastApplied: 7,
      level: 1,
      levels: { min: 1, max: 1 },
      checksum: null,
      stop: null,
      lastSeq: () => this.lastSeq,
      isExpired: () => this.isExpired,
      decide: ({ seq }: PendingCommand) => `decided ${seq}`,
      isValid: () => true,
      isEarly: () => false,
      apply: () => (this.isUnion ? { session: 'other', seq: 1, result: 'united', isUnion: true } : null),
      resultOf: (_: string, seq: number) => (this.lost.includes(seq) ? null : `result ${seq}`),
      snapshot: () => this.state,
      restore: (bytes: Uint8Array) => bytes.length > 0,
    } as unknown as HostedReplica<string> // The stub has every member that `Applier` uses.
    this.applier = new Applier({ replica, proposals: this.proposals, clock: new MemoryClock(), snapshotAfter })
  }

  apply(count: number): void {
    this.applier.apply(Array.from({ length: count }, (_, k) => drawnEntry(k + 1, 1)))
  }
}

test("I1: a snapshot is due once the log exceeds both the last snapshot's size and the minimum", () => {
  expect(isSnapshotDue(1_000, 0, 1_000)).toBe(false)
  expect(isSnapshotDue(1_001, 0, 1_000)).toBe(true)
  expect(isSnapshotDue(1_001, 5_000, 1_000)).toBe(false)
  expect(isSnapshotDue(5_001, 5_000, 1_000)).toBe(true)
})

test('I1: takes a due snapshot once, at the applied index, and restarts the byte count', () => {
  const fixture = new Fixture()
  const node = draw('A follower t1 1 |')
  fixture.apply(12)
  expect(fixture.applier.snapshotDue(node)).toBe(null)
  fixture.apply(2)
  expect(fixture.applier.snapshotDue(node)).toEqual({ type: 'snapshot', index: 7, bytes: fixture.state })
  expect(fixture.applier.snapshotDue(node)).toBe(null)
  fixture.apply(14)
  expect(fixture.applier.snapshotDue({ ...node, snapshot: { ...SNAPSHOT, bytes: new Uint8Array(9_000) } })).toBe(null)
  fixture.state = null
  expect(fixture.applier.snapshotDue(node), 'of a machine that had to stop').toBe(null)
})

test('I1: restoring a snapshot restarts the byte count', () => {
  const fixture = new Fixture()
  fixture.apply(12)
  fixture.applier.restore(SNAPSHOT)
  fixture.apply(12)
  expect(fixture.applier.snapshotDue(draw('A follower t1 1 |'))).toBe(null)
})

test('C7: restoring a snapshot settles the commands in it in order, and later commands stay pending', async () => {
  const fixture = new Fixture()
  const results = [1, 2, 3].map((byte) => fixture.proposals.submit(Uint8Array.of(byte), 0))
  fixture.lastSeq = 2
  fixture.applier.restore(SNAPSHOT)
  expect(fixture.results).toEqual(['s.1 result 1', 's.2 result 2'])
  expect(await Promise.all(results.slice(0, 2))).toEqual(['result 1', 'result 2'])
  expect(fixture.proposals.pending().map(({ seq }) => seq)).toEqual([3])
  expect(fixture.storeCalls.at(-1)).toBe('s 2')
})

test('C5: a taken-over command whose result the earlier page had acknowledged is settled without a result', () => {
  const fixture = new Fixture()
  fixture.proposals.takeOver(
    { session: 'old', settled: 0, last: 2, commands: [1, 2].map((seq) => ({ seq, command: Uint8Array.of(seq) })) },
    0,
    0,
  )
  fixture.lastSeq = 2
  fixture.lost = [1]
  fixture.applier.restore(SNAPSHOT)
  expect(fixture.results).toEqual(['old.2 result 2'])
  expect(fixture.proposals.count).toBe(0)
  expect(fixture.storeCalls.at(-1)).toBe('old gone')
})

test('C16: commands of an expired session are settled after an entry is applied or a snapshot is restored', () => {
  const submitted = (): Fixture => {
    const fixture = new Fixture()
    void fixture.proposals.submit(Uint8Array.of(1), 0)
    fixture.isExpired = true
    expect(fixture.results).toEqual([])
    return fixture
  }
  const [followed, restored] = [submitted(), submitted()]
  followed.apply(1)
  restored.applier.restore(SNAPSHOT)
  for (const { results: reported, proposals } of [followed, restored]) {
    expect([reported, proposals.count]).toEqual([['s.1 decided 1'], 0])
  }
})

test('C16: results in a snapshot are reported before the expired commands without one', () => {
  const fixture = new Fixture()
  for (const byte of [1, 2]) void fixture.proposals.submit(Uint8Array.of(byte), 0)
  fixture.lastSeq = 1
  fixture.isExpired = true
  fixture.applier.restore(SNAPSHOT)
  expect(fixture.results).toEqual(['s.1 result 1', 's.2 decided 2'])
})

test('restoring an unreadable snapshot throws', () => {
  const fixture = new Fixture()
  expect(() => fixture.applier.restore({ ...SNAPSHOT, bytes: new Uint8Array(0) })).toThrow('cannot be read')
})

test('C7: applying a union settles the pending commands that it contains', () => {
  const fixture = new Fixture()
  for (const byte of [1, 2, 3]) void fixture.proposals.submit(Uint8Array.of(byte), 0)
  fixture.lastSeq = 2
  fixture.apply(1)
  expect(fixture.results).toEqual([])
  fixture.isUnion = true
  fixture.apply(1)
  expect([fixture.results, fixture.proposals.count]).toEqual([['s.1 result 1', 's.2 result 2'], 1])
})
