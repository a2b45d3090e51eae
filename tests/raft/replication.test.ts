import { describe, expect, test } from 'vitest'
import type { Message } from '../../shared/raft/messages.ts'
import type { Progress, RaftNode } from '../../shared/raft/node.ts'
import { matchesOf } from '../../shared/raft/replication.ts'
import { step } from '../../shared/raft/step.ts'
import { appendEntries, appendReply } from '../support/cluster-messages.ts'
import { Cluster, draw, lines, SETTINGS } from '../support/cluster.ts'
import { drawnEntry } from '../support/cluster-diagram.ts'

const ABC = ['A', 'B', 'C']
const NOW = { now: 1, random: 0 }

const receive = (node: RaftNode, ...messages: readonly Message[]): RaftNode =>
  step(
    node,
    messages.map((message) => ({ type: 'message', message })),
    { now: 1, random: 0 },
  ).node
const terms = (node: RaftNode): number[] => node.log.slice(1).map((entry) => entry.term)
const progress = (node: RaftNode, id: string): Progress =>
  (node.role as { progress: ReadonlyMap<string, Progress> }).progress.get(id)!

describe('§5.3 log replication, receiver', () => {
  test.each([
    ['beyond its log', 4, 4],
    ['from a newer term than its own entry', 3, 4],
    ['from an older term than its own entry', 2, 0],
  ])('R2: a follower rejects AppendEntries whose previous entry is %s', (_, prevLogIndex, prevLogTerm) => {
    const { node, output } = step(
      draw('A follower t4  1 | 1 3', ABC),
      [
        {
          type: 'message',
          message: appendEntries({
            prevLogIndex,
            prevLogTerm,
            entries: [drawnEntry(prevLogIndex + 1, 5)],
            leaderCommit: 9,
          }),
        },
      ],
      { now: 1, random: 0 },
    )
    expect(terms(node)).toEqual([1, 1, 3])
    expect(node.commitIndex).toBe(1)
    expect(output.send).toMatchObject([{ after: null, message: { term: 5, result: { success: false, prevLogIndex } } }])
  })

  test('R3: a late or duplicate AppendEntries does not truncate the log', () => {
    const node = draw('A follower t5  1 | 1 5 5', ABC)
    for (const [prevLogIndex, prevLogTerm, entries] of [
      [0, 0, [drawnEntry(1, 1)]],
      [1, 1, []],
      [1, 1, [drawnEntry(2, 1)]],
      [2, 1, [drawnEntry(3, 5)]],
    ] as const) {
      const after = receive(node, appendEntries({ prevLogIndex, prevLogTerm, entries }))
      expect(after.log, 'the very same log').toBe(node.log)
    }
  })

  test('R3: a conflicting entry is deleted together with all that follow it', () => {
    const node = receive(
      draw('A follower t4  1 | 2 2 3 3 3 3', ABC),
      appendEntries({ prevLogIndex: 1, prevLogTerm: 1, entries: [drawnEntry(2, 4)] }),
    )
    expect(terms(node)).toEqual([1, 4])
  })

  test('R3: a follower keeps matching entries and replaces only those from the first conflict on', () => {
    const before = draw('A follower t4  1 | 2 3 3', ABC)
    const entries = [drawnEntry(2, 2), drawnEntry(3, 4), drawnEntry(4, 4), drawnEntry(5, 4)]
    const node = receive(before, appendEntries({ prevLogIndex: 1, prevLogTerm: 1, entries }))
    expect(terms(node)).toEqual([1, 2, 4, 4, 4])
    expect(node.log.at(2)).toBe(before.log.at(2))
  })

  test.each([
    [1, [] as number[], 9, 1],
    [1, [5], 9, 2],
    [1, [5, 5], 2, 2],
    [2, [5], 1, 1],
  ])(
    'R4: with %i matching entries plus new ones %j and leaderCommit %i, a follower commits up to %i',
    (prevLogIndex, more, leaderCommit, commitIndex) => {
      const entries = more.map((term, at) => drawnEntry(prevLogIndex + 1 + at, term))
      const node = receive(
        draw('A follower t5 | 5 5 5 5', ABC),
        appendEntries({ prevLogIndex, prevLogTerm: 5, entries, leaderCommit }),
      )
      expect(node.commitIndex).toBe(commitIndex)
      expect(node.log.lastIndex, 'an unverified suffix stays, uncommitted').toBe(4)
    },
  )

  test("R4: a lower leaderCommit does not decrease a follower's commit index", () => {
    const node = receive(
      draw('A follower t5  5 5 5 |', ABC),
      appendEntries({ prevLogIndex: 1, prevLogTerm: 5, leaderCommit: 1 }),
    )
    expect(node.commitIndex).toBe(3)
  })

  test('R14: committed entries are applied once, in order and without gaps, and replayed from the start after a restart', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
    for (let count = 0; count < 5; count++) {
      cluster
        .propose('ABC'[count % 3]!, `${count}`, `${count}'`)
        .settle()
        .heartbeat('A')
        .settle()
    }
    for (const id of ABC) {
      expect(cluster.appliedEntries(id).map(({ index }) => index)).toEqual(
        Array.from({ length: 11 }, (_, at) => at + 1),
      )
    }
    cluster.pass(1_000).crash('C').restart('C').pass(1_000)
    expect(cluster.appliedEntries('C').map(({ index }) => index)).toEqual(Array.from({ length: 11 }, (_, at) => at + 1))
  })

  test('R13: a follower reports the match indexes from its leader, and a pre-candidate reports none', () => {
    const follower = step(
      draw('A follower t5  1 |', ABC),
      [{ type: 'message', message: appendEntries({ matches: [['B', 7]] }) }],
      NOW,
    ).node
    expect(matchesOf(follower)).toEqual([['B', 7]])
    expect(
      matchesOf(
        Cluster.of(...ABC)
          .timeout('B')
          .node('B'),
      ),
    ).toEqual([])
  })
})

describe('§5.3 log replication, leader', () => {
  test('R2: a new entry is sent with the index and term of the preceding entry', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('A')
      .propose('A', 'milk')
    expect(cluster.messages({ to: 'B' })).toMatchObject([
      { prevLogIndex: 1, prevLogTerm: 1, entries: [{ index: 2, term: 1 }] },
    ])
  })

  test('R5: the leader commits the highest index that a majority has, comparing indexes numerically', () => {
    const five = ['A', 'B', 'C', 'D', 'E']
    const log = Array.from({ length: 12 }, () => 4).join(' ')
    const node = receive(
      draw(`A leader t4 | ${log}`, five),
      appendReply('B', { matchIndex: 11 }),
      appendReply('C', { matchIndex: 10 }),
      appendReply('D', { matchIndex: 3 }),
      appendReply('E', { matchIndex: 1 }),
    )
    expect(node.commitIndex).toBe(10)
  })

  test("R5: committing an entry of the leader's own term commits all earlier entries", () => {
    const node = draw('A leader t4  1 | 2 2 4', ABC)
    expect(receive(node, appendReply('B', { matchIndex: 3 })).commitIndex).toBe(1)
    expect(receive(node, appendReply('B', { matchIndex: 4 })).commitIndex).toBe(4)
  })

  test('R9: acks from learners and non-members do not commit an entry', () => {
    const cluster = Cluster.with(ABC, { learners: ['L'] })
      .timeout('A')
      .settle()
      .cut(['A', 'L'], ['B', 'C'])
      .propose('A', 'milk')
      .settle()
    expect(progress(cluster.node('A'), 'L').matchIndex).toBe(2)
    cluster.receive(appendReply('X', { matchIndex: 2, term: 1 })).receive(appendReply('L', { matchIndex: 2, term: 1 }))
    expect(cluster.node('A').commitIndex).toBe(1)
  })

  test('R6: a leader keeps its own log and overwrites the divergent logs of followers', () => {
    const cluster = Cluster.draw('A leader t4  1 | 2 4', 'B follower t4  1 | 3 3 3 3', 'C follower t4  1 |')
      .heartbeat('A')
      .settle()
    expect(cluster.picture).toBe(lines('A leader    t4  1 2 4 |', 'B follower  t4  1 2 4 |', 'C follower  t4  1 2 4 |'))
  })

  test('R8: a duplicate or late ack does not lower matchIndex or nextIndex', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one', 'two')
      .settle()
    const before = progress(cluster.node('A'), 'B')
    cluster.receive(appendReply('B', { matchIndex: 1, term: 1 })).receive(appendReply('B', { matchIndex: 0, term: 1 }))
    expect(progress(cluster.node('A'), 'B')).toMatchObject({
      matchIndex: before.matchIndex,
      nextIndex: before.nextIndex,
    })
  })

  test("R8: a stale rejection does not change a follower's progress", () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one', 'two')
      .settle()
    const before = progress(cluster.node('A'), 'B')
    for (const prevLogIndex of [0, 1, 2, 3]) {
      cluster.receive(
        appendReply('B', { term: 1, result: { success: false, prevLogIndex, hintIndex: 0, hintTerm: 0 } }),
      )
    }
    expect(progress(cluster.node('A'), 'B')).toMatchObject({
      matchIndex: before.matchIndex,
      nextIndex: before.nextIndex,
      state: 'stream',
    })
  })

  test('R8: a reordered rejection does not move nextIndex back beyond matchIndex', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one', 'two')
      .settle()
      .propose('A', 'three')
      .drop()
    const [late, early] = [4, 0].map(
      (prevLogIndex) => ({ success: false, prevLogIndex, hintIndex: 0, hintTerm: 0 }) as const,
    )
    cluster.now += SETTINGS.heartbeat
    cluster.receive(appendReply('B', { term: 1, result: early! })).receive(appendReply('B', { term: 1, result: late! }))
    expect(progress(cluster.node('A'), 'B')).toMatchObject({ matchIndex: 3, nextIndex: 4, state: 'probe' })
    cluster.settle()
    expect(cluster.applied('B')).toEqual(['one', 'two', 'three'])
  })

  test('R8: the leader resends entries whose message was lost', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one')
      .drop()
      .advance(SETTINGS.heartbeat)
      .propose('A', 'two')
      .settle()
    expect(cluster.applied('B')).toEqual(['one', 'two'])
    cluster.propose('A', 'three').drop().advance(SETTINGS.heartbeat).heartbeat('A').settle()
    expect(cluster.applied('C')).toEqual(['one', 'two', 'three'])
  })

  test('R20a: a message counts as lost only after the shortest ack time plus one heartbeat interval', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one')
      .drop({ to: 'C' })
      .advance(20)
      .settle()
    expect(progress(cluster.node('A'), 'B').flow.leastTook).toBe(0)
    const rejection = appendReply('C', {
      term: 1,
      result: { success: false, prevLogIndex: 2, hintIndex: 1, hintTerm: 1 },
    })
    cluster.advance(SETTINGS.heartbeat - 21).receive(rejection)
    expect(progress(cluster.node('A'), 'C')).toMatchObject({ state: 'stream', nextIndex: 3 })
    cluster.advance(1).receive(rejection).settle()
    expect(cluster.applied('C')).toEqual(['one'])
  })

  test('R13: followers learn the match index of every voter from the leader', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('C')
      .propose('A', 'milk')
      .settle()
      .heartbeat('A')
      .settle()
    expect(cluster.node('B').role).toMatchObject({
      matches: [
        ['A', 2],
        ['B', 2],
        ['C', 1],
      ],
    })
  })

  test('R16 S6: proposals passed to one step share one message per follower and one save', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
    const saves = cluster.saves.length
    const proposals = Array.from(
      { length: 20 },
      (_, at) => ({ type: 'proposal', commands: [cluster.command('A', `${at}`)] }) as const,
    )
    cluster.slow('A').act('A', ...proposals)
    expect(cluster.messages({ to: 'B' })).toMatchObject([{ entries: { length: 20 } }])
    expect(cluster.saves.slice(saves)).toMatchObject([{ id: 'A', save: { entries: { length: 20 } } }])
  })

  test('R1: a reconnected member that is only behind returns to streaming after one heartbeat', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .cut(['A', 'B'], ['C'])
      .pass(3_000)
      .propose('A', 'milk')
      .settle()
    expect(progress(cluster.node('A'), 'C').state).toBe('probe')
    cluster.heal().heartbeat('A').settle()
    expect(progress(cluster.node('A'), 'C')).toMatchObject({ state: 'stream', matchIndex: 2, nextIndex: 3 })
  })

  test('R13: the match index that a leader reports for itself covers only durable entries', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('A')
      .propose('A', 'milk')
    expect(cluster.messages({ to: 'B' })).toMatchObject([
      {
        entries: [{ index: 2 }],
        matches: [
          ['A', 1],
          ['B', 1],
          ['C', 1],
        ],
      },
    ])
  })

  test("A10: an ack's freshness is the send time of the message it answers, not its arrival time", () => {
    const ack = appendReply('B', { sentAt: 10, matchIndex: 1 })
    const { node } = step(draw('A leader t4  1 |', ABC), [{ type: 'message', message: ack }], { now: 40, random: 0 })
    expect(node.role.name === 'leader' && node.role.progress.get('B')).toMatchObject({ ackedSentAt: 10 })
  })

  test('R17: a rejection whose hint is not before the rejected index still moves the probe back', () => {
    const leader = Cluster.draw('A leader t4  1 | 2 4', 'B follower t4 |', 'C follower t4 |').heartbeat('A')
    const refused = { success: false, prevLogIndex: 2, hintIndex: 3, hintTerm: 4 } as const
    leader.drop().receive(appendReply('B', { result: { ...refused, prevLogIndex: 3 } }))
    const { role } = leader.node('A')
    expect(role.name === 'leader' && role.progress.get('B')).toMatchObject({ state: 'probe', nextIndex: 3 })
  })
})
