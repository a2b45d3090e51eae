/** With two or three voters, a follower commits what is durable both on its own disk and on the leader's. */
import { describe, expect, test } from 'vitest'
import type { AppendEntries, Message } from '../../shared/raft/messages.ts'
import { Cluster } from '../support/cluster.ts'

const led = (voters = 'ABC', learners = ''): Cluster =>
  Cluster.with(voters.split(''), { learners: learners.split('') })
    .timeout('A')
    .settle()
const appendsTo = (cluster: Cluster, to: string): readonly AppendEntries[] =>
  cluster.messages({ to }).filter((message) => message.type === 'AppendEntries')
const durableSentTo = (cluster: Cluster, to: string): readonly number[] =>
  appendsTo(cluster, to).flatMap(({ leaderDurable }) => leaderDurable ?? [])
/** The message as a build before protocol 9 would send it. */
const withoutCounts = (message: Message): Message =>
  message.type === 'AppendEntriesReply' ? { ...message, counts: false } : message

describe('R23: a follower commits without waiting for the leader', () => {
  test.each(['AB', 'ABC'])(
    'R23: among the voters %s, a follower applies an entry before the leader has any ack',
    (voters) => {
      const cluster = led(voters).propose('A', 'milk').deliver({ to: 'B' })
      expect([cluster.applied('A'), cluster.applied('B')]).toEqual([[], ['milk']])
    },
  )

  test("R23: a follower waits for the leader's save", () => {
    const cluster = led().slow('A').propose('A', 'milk').heartbeat('A').deliver({ to: 'B' })
    expect(cluster.applied('B')).toEqual([])
    expect(cluster.saved('A').deliver({ to: 'B' }).applied('B')).toEqual(['milk'])
  })

  test('R23: a follower waits for its own save', () => {
    const cluster = led().slow('B').propose('A', 'milk').deliver({ to: 'B' })
    expect(cluster.applied('B')).toEqual([])
    expect(cluster.saved('B').applied('B')).toEqual(['milk'])
  })

  test('R23: a follower commits only the part of its log that the leader has saved', () => {
    const cluster = led().slow('A').propose('A', 'milk').propose('A', 'bread').saved('A').deliver({ to: 'B' })
    expect(cluster.applied('B')).toEqual(['milk'])
  })

  test("R23 R12: the leader's durable index replaces the commit index, so an entry takes no more messages", () => {
    const cluster = led().propose('A', 'milk')
    expect(appendsTo(cluster, 'B')).toMatchObject([
      { entries: [{ index: 2 }] },
      { entries: [], quiet: true, leaderDurable: 2 },
    ])
    cluster.deliver({ from: 'A' }).deliver({ to: 'A' })
    expect([cluster.applied('A'), cluster.messages()]).toEqual([['milk'], []])
  })

  test('R23: a late message does not make a follower forget a higher durable index', () => {
    const cluster = led().slow('B').propose('A', 'milk')
    const [entry, first] = cluster.messages({ to: 'B' })
    cluster.propose('A', 'bread').deliver({ to: 'B' }).receive(first!).receive(entry!).fast('B')
    expect(cluster.applied('B')).toEqual(['milk', 'bread'])
  })

  test("R23: a follower does not count with the previous leader's durable index", () => {
    // B has heard that A saved entry 2. C wins without it, and B saves C's entry 2 before C does.
    const cluster = led('ABC').slow('B').propose('A', 'milk').deliver({ to: 'B' }).drop()
    const entries = [{ index: 2, term: 2, time: 0, body: { type: 'noop' } }] as const
    const append = {
      type: 'AppendEntries',
      from: 'C',
      to: 'B',
      term: 2,
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries,
    } as const
    cluster.receive({ ...append, leaderCommit: 1, sentAt: 0, matches: [], pace: 150, quiet: false }).fast('B')
    expect(cluster.node('B')).toMatchObject({ commitIndex: 1, saves: { durable: { term: 2, lastIndex: 2 } } })
  })

  test('R23 R5: a follower does not commit an entry of an earlier term by counting (Figure 8)', () => {
    const cluster = led().propose('A', 'milk').drop().crash('A').restart('A').timeout('A')
    const isLeader = (): boolean => cluster.node('A').role.name === 'leader'
    // The entry of the new term is not saved, so the leader's durable index is that of the old entry.
    while (cluster.node('A').role.name !== 'candidate') cluster.deliver()
    cluster.slow('A')
    while (!isLeader()) cluster.deliver()
    cluster.settle('A', 'B')
    expect(cluster.node('B')).toMatchObject({
      commitIndex: 1,
      role: { leaderDurable: 2 },
      saves: { durable: { lastIndex: 3 } },
    })
  })

  test('R23: the durable index is not sent among four voters, where two are no majority', () => {
    expect(durableSentTo(led('ABCD').propose('A', 'milk').heartbeat('A'), 'B')).toEqual([])
  })

  test.each(['A', 'AB'])('R23 R9: the durable index is not sent to a learner of the voters %s', (voters) => {
    expect(durableSentTo(led(voters, 'L').propose('A', 'milk').heartbeat('A'), 'L')).toEqual([])
  })

  test('R23: the durable index is not sent while a configuration is uncommitted', () => {
    const cluster = led('ABCD').change('A', ['A', 'B', 'C']).propose('A', 'milk').heartbeat('A')
    expect(durableSentTo(cluster, 'B')).toEqual([])
    expect(durableSentTo(cluster.settle().propose('A', 'bread'), 'B')).toEqual([4])
  })

  test('R23 R12: a follower that does not report `counts` is sent the commit index', () => {
    const cluster = led().heartbeat('A').deliver({ to: 'B' })
    const [ack] = cluster.messages({ from: 'B' })
    cluster.drop().receive(withoutCounts(ack!)).propose('A', 'milk')
    expect(durableSentTo(cluster, 'B')).toEqual([])
    cluster.deliver({ to: 'C' }).deliver({ from: 'C' })
    expect(appendsTo(cluster, 'B').at(-1)).toMatchObject({ quiet: true, leaderCommit: 2 })
  })

  test('R23: a leader without `followerCommit` sends no durable index, because its reads would not wait', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { followerCommit: false } })
    const [ack] = cluster.timeout('A').settle().heartbeat('A').deliver({ to: 'B' }).messages({ from: 'B' })
    cluster.receive({ ...ack!, counts: true } as Message).propose('A', 'milk')
    expect(durableSentTo(cluster, 'B')).toEqual([])
  })

  test('R23 R17: a follower that is ahead of the next leader keeps its commit index and notes no contradiction', () => {
    const cluster = led().propose('A', 'milk').deliver({ to: 'B' }).drop().crash('A').restart('A')
    expect([cluster.node('A').commitIndex < 2, cluster.node('B').commitIndex]).toEqual([true, 2])
    cluster.timeout('A').settle()
    expect(cluster.ids.map((id) => [cluster.applied(id), cluster.node(id).isContradicted])).toEqual(
      cluster.ids.map(() => [['milk'], false]),
    )
  })
})

describe('Q7: reads while a follower is ahead of its leader', () => {
  /** B has applied an entry, and its ack is lost. C has confirmed a later read at A, but has not received the entry. */
  function confirmed(): Cluster {
    const cluster = Cluster.with(['A', 'B', 'C'], { settings: { appendsInFlight: 1 } })
    cluster.timeout('A').settle().propose('A', 'tea')
    // C's window stays full, so the next entry is not sent to it.
    const [tea] = cluster.messages({ to: 'C' })
    cluster.settle('A', 'B').propose('A', 'milk').deliver({ to: 'B' }).drop().receive(tea!).drop()
    expect(cluster.applied('B')).toEqual(['tea', 'milk'])
    return cluster.advance(1).act('A', { type: 'read', id: 1 }).deliver({ to: 'C' }).deliver({ from: 'C' })
  }

  test('Q7: a confirmed read waits until the leader has committed what a follower may have committed', () => {
    const cluster = confirmed()
    expect(cluster.reads('A').has(1)).toBe(false)
    expect(cluster.settle().reads('A').get(1)).toBe(3)
  })

  test('Q7: a read does not wait for entries that were appended after its round began', () => {
    const cluster = confirmed().drop({ to: 'C' }).deliver({ to: 'B' }).propose('A', 'bread').deliver({ from: 'B' })
    expect(cluster.reads('A').get(1)).toBe(3)
  })

  test('Q7 Q4: a read that waits for a commit is refused when the leader steps down', () => {
    expect(confirmed().act('A', { type: 'abstain' }).reads('A').get(1)).toBe(null)
  })
})
