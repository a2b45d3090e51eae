/** Snapshot edge cases: late, duplicate, missing or invalid messages. */
import { describe, expect, test } from 'vitest'
import { newProgress } from '../../shared/raft/election.ts'
import { hashOf } from '../../shared/raft/hash.ts'
import type { InstallSnapshot, InstallSnapshotReply } from '../../shared/raft/messages.ts'
import { configurationOf, start } from '../../shared/raft/node.ts'
import type { Progress, RaftNode, OutgoingSnapshot } from '../../shared/raft/node.ts'
import { matchesOf } from '../../shared/raft/replication.ts'
import { step } from '../../shared/raft/step.ts'
import type { Step } from '../../shared/raft/step.ts'
import type { Index, Millis, Snapshot } from '../../shared/raft/types.ts'
import { appendEntries } from '../support/cluster-messages.ts'
import { Cluster, SETTINGS, configuration, draw } from '../support/cluster.ts'
import { drawnEntry } from '../support/cluster-diagram.ts'

const ABC = ['A', 'B', 'C']
const STATE = Uint8Array.from([1, 2, 3, 4, 5, 6])
const PLACED = { index: 2, configuration: configuration(['A', 'L', 'C']) }

function install(more: Partial<InstallSnapshot> = {}): InstallSnapshot {
  const covered = {
    index: 6,
    lastTerm: 4,
    lastTime: 77,
    configuration: PLACED,
    size: STATE.length,
    hash: hashOf(STATE),
  }
  return {
    type: 'InstallSnapshot',
    from: 'L',
    to: 'A',
    term: 5,
    ...covered,
    offset: 0,
    bytes: STATE,
    sentAt: 9,
    ...more,
  }
}

const chunk = (offset: number, to: number, more: Partial<InstallSnapshot> = {}): InstallSnapshot =>
  install({ offset, bytes: STATE.slice(offset, to), ...more })

const snapshotAt = (index: Index): Snapshot => ({
  index,
  term: 1,
  time: 0,
  configuration: PLACED,
  bytes: STATE,
  hash: hashOf(STATE),
})

const receive = (node: RaftNode, message: InstallSnapshot | InstallSnapshotReply): Step =>
  step(node, [{ type: 'message', message }], { now: 10, random: 0.5 })

const sentBy = ({ output }: Step): readonly unknown[] => output.send.map(({ message }) => message)

/**
 * A leader that has applied fourteen entries and keeps a tail of two. B has everything. `known` is what it knows of C.
 */
function leading(known: Partial<Progress>): RaftNode {
  const node = draw(`A leader t1  ${'1 '.repeat(14)}|`, ABC, { ...SETTINGS, logTail: 2 })
  if (node.role.name !== 'leader') throw new Error('it leads')
  const unknown = newProgress(SETTINGS, 15, 0)
  const progress = new Map([
    ['B', { ...unknown, matchIndex: 14, ackedSentAt: 0 }],
    ['C', { ...unknown, ...known }],
  ])
  return { ...node, handedOut: 14, lastApplied: 14, role: { ...node.role, progress } }
}

function snapshotTaken(node: RaftNode, index: Index, now: Millis = 1): RaftNode {
  return step(node, [{ type: 'snapshot', index, bytes: STATE }], { now, random: 0 }).node
}

describe('taking a snapshot', () => {
  const sending: OutgoingSnapshot = { snapshot: snapshotAt(9), offset: 0, sentAt: 0, bytes: 0, isOut: true }

  test.each<[string, Partial<Progress>, Millis, Index]>([
    ['is behind and responsive', { matchIndex: 9, ackedSentAt: 0 }, 299, 9],
    ['is behind and silent', { matchIndex: 9, ackedSentAt: 0 }, 300, 12],
    ['has never replied', {}, 1, 12],
    ['is being sent an older snapshot', { ackedSentAt: 0, sending }, 1, 9],
  ])('I1: compaction retains the right entries when a member %s', (_, known, now, gone) => {
    expect(snapshotTaken(leading(known), 14, now).log.base.index).toBe(gone)
  })

  test('I1: no snapshot is taken if it would remove no entries', () => {
    const node = leading({})
    expect(snapshotTaken(node, 2).snapshot).toBe(null)
    expect(snapshotTaken(node, 3)).toMatchObject({ snapshot: { index: 3 }, log: { base: { index: 1 } } })
  })

  test('I1: no snapshot is taken at or before the index of the last one, even if it could remove more entries', () => {
    const taken = snapshotTaken(leading({}), 10)
    const eager = { ...taken, settings: { ...SETTINGS, logTail: 0 } }
    for (const index of [9, 10]) {
      expect(snapshotTaken(eager, index)).toMatchObject({ snapshot: taken.snapshot, log: { base: { index: 8 } } })
    }
    expect(snapshotTaken(eager, 11)).toMatchObject({ snapshot: { index: 11 }, log: { base: { index: 11 } } })
  })

  test('I1: no snapshot is taken without a known configuration', () => {
    const durable = { currentTerm: 1, votedFor: null, entries: [drawnEntry(1, 1), drawnEntry(2, 1)], commitIndex: 2 }
    const node = {
      ...start('A', durable, { ...SETTINGS, logTail: 0 }, { now: 0, random: 0 }),
      handedOut: 2,
      lastApplied: 2,
    }
    expect(snapshotTaken(node, 2).snapshot).toBe(null)
  })

  test('I2: a node that starts from only a snapshot uses the configuration in it', () => {
    const compaction = { snapshot: snapshotAt(6), base: { index: 6, term: 1, time: 0 } }
    const durable = { currentTerm: 5, votedFor: null, entries: [], commitIndex: 6, compaction }
    expect(configurationOf(start('A', durable, SETTINGS, { now: 0, random: 0 }))).toEqual(PLACED.configuration)
  })
})

describe('sending a snapshot', () => {
  /** A leads, has removed entries that C needs, and has asked C how much of the snapshot it has. */
  const asked = (): Cluster => {
    const cluster = Cluster.with(ABC, { settings: { logTail: 0, chunkBytes: 3 } }).cut(['A', 'B'], ['C'])
    cluster.timeout('A').settle().propose('A', 'a', 'b', 'c').settle().snapshot('A').heal().heartbeat('A')
    return cluster.deliver({ type: 'AppendEntries' }).deliver({ type: 'AppendEntriesReply' })
  }
  const sent = (cluster: Cluster): readonly InstallSnapshot[] =>
    cluster.messages({ type: 'InstallSnapshot' }) as readonly InstallSnapshot[]

  test('I6: a member that went silent with a chunk in flight is asked for its offset as soon as it replies again', () => {
    const cluster = asked().deliver({ type: 'InstallSnapshot' }).deliver({ type: 'InstallSnapshotReply' })
    expect(sent(cluster)).toMatchObject([{ bytes: { length: 3 } }])
    cluster.drop()
    for (let beat = 0; beat < 8; beat++) cluster.heartbeat('A').settle('A', 'B')
    cluster.heartbeat('A').deliver({ type: 'AppendEntries' }).deliver({ type: 'AppendEntriesReply' })
    expect(sent(cluster)).toMatchObject([{ offset: 0, bytes: { length: 0 } }])
  })

  test('I3: an unanswered snapshot request is resent after exactly one second', () => {
    const cluster = asked().drop({ type: 'InstallSnapshot' })
    const answered = (ms: Millis): void => {
      for (let passed = 0; passed < ms; passed += 50) {
        cluster.heartbeat('A').deliver({ type: 'AppendEntries' }).deliver({ type: 'AppendEntriesReply' })
      }
    }
    answered(950)
    expect(sent(cluster)).toEqual([])
    answered(50)
    expect(sent(cluster)).toMatchObject([{ to: 'C', offset: 0 }])
  })

  test("I3: on a slow link an unanswered chunk is retried only after the member's silence limit of 1.4 s", () => {
    const sending: OutgoingSnapshot = { snapshot: snapshotAt(12), offset: 0, sentAt: 0, bytes: 0, isOut: true }
    const measured = { roundTrip: 500, variation: 50, loss: 0 }
    const leader = snapshotTaken(leading({ nextIndex: 1, ackedSentAt: 500, sending, measured }), 14)
    const asks = (now: Millis): number =>
      step(leader, [], { now, random: 0 }).output.send.filter(({ message }) => message.type === 'InstallSnapshot')
        .length
    expect([asks(1_350), asks(1_400)]).toEqual([0, 1])
  })

  test("I2: a member that finishes a snapshot older than the leader's log is sent the newer one immediately", () => {
    const cluster = asked()
    for (let count = 0; count < 2; count++) {
      cluster.deliver({ type: 'InstallSnapshot' }).deliver({ type: 'InstallSnapshotReply' })
    }
    cluster.propose('A', 'd').deliver({ to: 'B' }).deliver({ from: 'B' }).snapshot('A').drop({ to: 'B' })
    expect(cluster.node('A').log.base.index).toBe(5)
    cluster.deliver({ type: 'InstallSnapshot' }).deliver({ from: 'C' })
    expect(cluster.node('C').log.base.index).toBe(4)
    expect(sent(cluster)).toMatchObject([{ index: 5, offset: 0, bytes: { length: 0 } }])
    expect(cluster.settle().applied('C')).toEqual(['a', 'b', 'c', 'd'])
  })
})

describe('InstallSnapshotReply', () => {
  const sending: OutgoingSnapshot = { snapshot: snapshotAt(6), offset: 1, sentAt: 9, bytes: 0, isOut: true }
  const leaderThatSends = (to: OutgoingSnapshot | null): RaftNode => leading({ sending: to })
  const answer = (more: Partial<InstallSnapshotReply> = {}): InstallSnapshotReply => {
    return { type: 'InstallSnapshotReply', from: 'C', to: 'A', term: 1, sentAt: 9, index: 6, offset: 3, ...more }
  }
  const knownOfC = ({ node }: Step): Progress | undefined =>
    node.role.name === 'leader' ? node.role.progress.get('C') : undefined

  test.each<[string, Partial<InstallSnapshotReply>, Partial<OutgoingSnapshot>, Millis]>([
    ['an InstallSnapshotReply sets the offset of the transfer', {}, { offset: 3, isOut: false }, 9],
    ['an InstallSnapshotReply to a later request sets the offset', { sentAt: 10 }, { offset: 3, isOut: false }, 10],
    ['an InstallSnapshotReply may report the full size as its offset', { offset: 6 }, { offset: 6, isOut: false }, 9],
    ['an InstallSnapshotReply with an offset beyond the size does not move the offset', { offset: 7 }, {}, 9],
    ['an InstallSnapshotReply about another snapshot does not move the offset', { index: 5 }, {}, 9],
    ['an InstallSnapshotReply to an earlier request does not move the offset', { sentAt: 8 }, {}, 8],
    ['an InstallSnapshotReply from an older term is ignored', { term: 0 }, {}, -Infinity],
  ])('I3 E8: %s', (_, more, changes, ackedSentAt) => {
    expect(knownOfC(receive(leaderThatSends(sending), answer(more)))).toMatchObject({
      sending: { ...sending, ...changes },
      ackedSentAt,
    })
  })

  test('I3: an InstallSnapshotReply only marks the member as alive if no snapshot is being sent', () => {
    expect(knownOfC(receive(leaderThatSends(null), answer()))).toMatchObject({ sending: null, ackedSentAt: 9 })
  })

  test('R17: an InstallSnapshotReply from a non-member, or to a follower, is ignored', () => {
    const quiet = leaderThatSends(sending)
    expect(knownOfC(receive(quiet, answer({ from: 'X' })))).toEqual(knownOfC(step(quiet, [], { now: 10, random: 0.5 })))
    const follower = draw('A follower t1 |', ABC)
    expect(receive(follower, answer()).node).toEqual(follower)
  })

  test('E7: an InstallSnapshotReply with a higher term makes the leader step down', () => {
    expect(receive(leaderThatSends(sending), answer({ term: 2 })).node).toMatchObject({
      currentTerm: 2,
      role: { name: 'follower' },
    })
  })
})

describe('receiving a snapshot', () => {
  const blank = draw('A follower t4 |', ABC)
  const begun = receive(blank, chunk(0, 2)).node

  test("R13: a snapshot chunk leaves a follower's match indexes unchanged, and gives a candidate none", () => {
    const heard = step(blank, [{ type: 'message', message: appendEntries({ matches: [['B', 7]] }) }], {
      now: 1,
      random: 0,
    }).node
    expect(matchesOf(receive(heard, chunk(0, 2)).node)).toEqual([['B', 7]])
    expect(matchesOf(receive(draw('A candidate t4 |', ABC), chunk(0, 2)).node)).toEqual([])
  })

  test.each([3, 5])(
    'R17: a snapshot that contradicts committed entry %i of five is flagged and not installed',
    (index) => {
      const ahead = draw('A follower t5  1 1 2 2 4 |', ABC)
      const { node, output } = receive(ahead, install({ index, lastTerm: 3 }))
      expect([node.log, node.commitIndex, node.gathering, output.restore]).toEqual([ahead.log, 5, null, null])
      expect([node.isContradicted, output.send]).toEqual([true, []])
    },
  )

  test('I5: a snapshot older than the installed one is acknowledged without effect', () => {
    const covered = receive(blank, install()).node
    const { node, output } = receive(covered, install({ index: 3, lastTerm: 2 }))
    expect([node.log, node.snapshot, output.restore]).toEqual([covered.log, covered.snapshot, null])
    expect(output.send).toMatchObject([{ message: { result: { success: true, matchIndex: 3 } } }])
  })

  test.each<[string, Partial<InstallSnapshot>]>([
    ['index', { index: 7 }],
    ['term', { lastTerm: 3 }],
    ['hash', { hash: 1 }],
    ['size', { size: 9 }],
  ])('I3: chunks of snapshots that differ only in their %s are never mixed', (_, more) => {
    const other = receive(begun, chunk(2, 4, more))
    expect(sentBy(other)).toMatchObject([{ offset: 0 }])
    expect(other.node.gathering).toMatchObject({ offset: 0, chunks: [] })
  })

  test('I3: an empty chunk does not change a partly received snapshot', () => {
    expect(receive(begun, chunk(2, 2)).node.gathering).toEqual(begun.gathering)
  })

  test('R17: a chunk that is longer than its snapshot is discarded', () => {
    const long = receive(blank, install({ size: 4 }))
    expect(sentBy(long)).toMatchObject([{ type: 'InstallSnapshotReply', offset: 0 }])
    expect(long.node.gathering).toMatchObject({ offset: 0, chunks: [] })
  })
})
