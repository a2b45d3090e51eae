/**
 * How members learn what is committed if they do not count for themselves (R23): learners, older builds, and all among
 * five voters.
 */
import { describe, expect, test } from 'vitest'
import type { AppendEntriesReply, Message } from '../../shared/raft/messages.ts'
import type { Progress, RaftNode } from '../../shared/raft/node.ts'
import { step } from '../../shared/raft/step.ts'
import type { Input, Outgoing } from '../../shared/raft/step.ts'
import { appendReply } from '../support/cluster-messages.ts'
import { Cluster } from '../support/cluster.ts'

const ABC = ['A', 'B', 'C']

type Leader = Extract<RaftNode['role'], { name: 'leader' }>

const progressOf = (cluster: Cluster, member: string): Progress =>
  (cluster.node('A').role as Leader).progress.get(member)!

/** A leads, and an entry is in flight to both followers. */
const proposed = (): Cluster =>
  Cluster.with(ABC, { settings: { followerCommit: false } })
    .timeout('A')
    .settle()
    .propose('A', 'milk')
/** Both followers have the entry, and their acks are in flight. */
const acked = (): Cluster => proposed().deliver({ to: 'B' }).deliver({ to: 'C' })
const commitOnly = { type: 'AppendEntries', entries: [], leaderCommit: 2, quiet: true }

describe('R12: a new commit index', () => {
  test('R12: the leader sends a new commit index to each caught-up member as soon as it has applied it', () => {
    expect(acked().deliver({ from: 'B' }).messages({ to: 'B' })).toMatchObject([commitOnly])
  })

  test('R12: a new commit index piggybacks on new entries instead of being sent alone', () => {
    const cluster = acked()
    const ack = cluster.messages({ from: 'B' })[0]!
    const { node, output } = step(cluster.node('A'), [{ type: 'message', message: ack }], {
      now: cluster.now,
      random: 0,
    })
    expect([output.apply.length, output.send]).toEqual([1, []])
    const next: Input[] = [
      { type: 'applied', index: 2 },
      { type: 'proposal', commands: [cluster.command('A', 'bread')] },
    ]
    const sent = step(node, next, { now: cluster.now, random: 0 }).output.send.map(({ message }) => message)
    expect(sent.filter(({ to }) => to === 'B')).toMatchObject([
      { type: 'AppendEntries', entries: [{ index: 3 }], leaderCommit: 2 },
    ])
  })

  test('R12: a member that has not acked an entry gets its commit index, and applies it before saving it', () => {
    const cluster = proposed().slow('C').deliver({ to: 'C' }).deliver({ to: 'B' }).deliver({ from: 'B' })
    expect(cluster.messages({ to: 'C' })).toMatchObject([commitOnly])
    expect(cluster.applied('C')).toEqual([])
    cluster.deliver({ to: 'C' })
    expect(cluster.saving('C')).not.toBe(null)
    expect(cluster.applied('C')).toEqual(['milk'])
  })

  /** C rejected the new commit index because it overtook its entry, which is still in flight. */
  const overtaken = (): { readonly cluster: Cluster; readonly entry: Message } => {
    const cluster = proposed().deliver({ to: 'B' }).deliver({ from: 'B' }).deliver({ to: 'B' })
    const [entry, announcement] = cluster.messages({ to: 'C' })
    expect([entry, announcement]).toMatchObject([{ entries: [{ index: 2 }] }, commitOnly])
    cluster.drop({ to: 'C' }).receive(announcement!)
    expect(cluster.messages({ from: 'C' })).toMatchObject([{ result: { success: false } }])
    cluster.deliver({ from: 'C' })
    expect(cluster.messages({ to: 'C' }), 'nothing is sent for a refusal').toEqual([])
    return { cluster, entry: entry! }
  }

  test('R12 R20: a commit index that overtook its entry and was rejected is resent once the entry is acked', () => {
    const { cluster, entry } = overtaken()
    cluster.receive(entry).deliver({ from: 'C' })
    expect(cluster.messages({ to: 'C' })).toMatchObject([commitOnly])
    cluster.deliver({ to: 'C' })
    expect(cluster.applied('C')).toEqual(['milk'])
  })

  test('R12 R20: after a rejection, no commit-only message is sent until the member acks the messages in flight', () => {
    const { cluster, entry } = overtaken()
    cluster.propose('A', 'bread').deliver({ to: 'B' }).deliver({ from: 'B' })
    expect(cluster.messages({ to: 'C' })).toMatchObject([{ entries: [{ index: 3 }] }])
    cluster.receive(entry).deliver({ from: 'C' })
    expect(cluster.messages({ to: 'C' })).toMatchObject([
      { entries: [{ index: 3 }] },
      { ...commitOnly, leaderCommit: 3 },
    ])
    cluster.settle()
    expect(cluster.applied('C')).toEqual(['milk', 'bread'])
  })

  test('R12 R20: after a rejection, the commit index is resent only when all messages in flight are acked', () => {
    const cluster = Cluster.of(...ABC, 'D', 'E')
      .timeout('A')
      .settle()
      .propose('A', 'milk')
      .deliver({ to: 'E' })
      .deliver({ from: 'E' })
    const [milk] = cluster.messages({ to: 'B' })
    cluster.propose('A', 'bread').propose('A', 'eggs')
    const [bread, eggs] = cluster.messages({ to: 'E' })
    cluster.drop({ to: 'E' }).receive(milk!).deliver({ from: 'B' })
    expect(cluster.messages({ to: 'E' })).toMatchObject([commitOnly])
    cluster.deliver({ to: 'E' }).deliver({ from: 'E' })
    cluster.receive(bread!).deliver({ from: 'E' })
    expect(cluster.messages({ to: 'E' }), 'one is still under way').toEqual([])
    cluster.receive(eggs!).deliver({ from: 'E' })
    expect(cluster.messages({ to: 'E' })).toMatchObject([commitOnly])
    cluster.deliver({ to: 'E' })
    expect(cluster.applied('E')).toEqual(['milk'])
  })

  test('R20: an entry that has arrived and is waiting for a slow disk is not resent', () => {
    const cluster = proposed().settle().slow('C').propose('A', 'bread').settle().pass(200).propose('A', 'eggs')
    const [entry] = cluster
      .messages({ to: 'C' })
      .filter((message) => message.type === 'AppendEntries' && message.entries.length > 0)
    cluster.drop({ to: 'C' }).deliver({ to: 'B' }).deliver({ from: 'B' }).deliver({ to: 'C' }).deliver({ from: 'C' })
    expect(progressOf(cluster, 'C')).toMatchObject({ state: 'stream', nextIndex: 5 })
    cluster.receive(entry!).saved('C').fast('C').settle()
    expect(cluster.applied('C')).toEqual(['milk', 'bread', 'eggs'])
  })

  test('E21: a rejection that overtakes acks delayed by a slow disk does not count as heartbeat loss', () => {
    const cluster = proposed().settle().slow('C').propose('A', 'bread').settle()
    for (let held = 0; held < 4; held++) cluster.heartbeat('A').settle()
    const rejection = { success: false, prevLogIndex: 4, hintIndex: 3, hintTerm: 1 } as const
    cluster.receive(appendReply('C', { term: 1, sentAt: cluster.now, commitIndex: 2, result: rejection }))
    cluster.saved('C').fast('C').settle().heartbeat('A').settle()
    expect(progressOf(cluster, 'C')).toMatchObject({ state: 'stream', matchIndex: 3, measured: { loss: 0 } })
  })
})

describe('R21: commit-only messages', () => {
  test('R21: a follower does not reply to an accepted commit-only message, but does to a heartbeat', () => {
    const cluster = acked().deliver({ from: 'B' }).deliver({ to: 'B' })
    expect(cluster.applied('B')).toEqual(['milk'])
    expect(cluster.messages({ from: 'B' })).toEqual([])
    cluster.heartbeat('A').deliver({ to: 'B' })
    expect(cluster.messages({ from: 'B' })).toMatchObject([{ result: { success: true } }])
  })

  test('R21: a follower replies to a commit-only message that it rejects', () => {
    const cluster = acked().deliver({ from: 'B' })
    const announcement = cluster.messages({ to: 'B' })[0]!
    cluster.receive({ ...announcement, prevLogIndex: 9 } as typeof announcement)
    expect(cluster.messages({ from: 'B' })).toMatchObject([{ result: { success: false, prevLogIndex: 9 } }])
  })

  const announcement = (more: Partial<Progress>): readonly Outgoing[] => {
    const cluster = acked()
    const node = cluster.node('A')
    const ack = cluster.messages({ from: 'C' })[0] as AppendEntriesReply
    const committed = step(
      withProgress(node, 'B', { matchIndex: 2, nextIndex: 3, ...more }),
      [{ type: 'message', message: ack }],
      moment(cluster),
    )
    const { send } = step(committed.node, [{ type: 'applied', index: 2 }], moment(cluster)).output
    return send.filter(({ message }) => message.to === 'B')
  }

  test.each([
    ['a commit-only message to a streaming member is quiet', {}, true],
    ['a commit-only message to a probed member requests a reply', { state: 'probe' }, false],
    ['a commit-only message to a removed member requests a reply', { departing: { index: 2, until: 1e9 } }, false],
  ] as const)('R21: %s', (_, more, quiet) => {
    expect(announcement({ ...more, flow: { ...emptyFlow, underWay: [] } })).toMatchObject([
      { message: { ...commitOnly, quiet } },
    ])
  })
})

const emptyFlow = { window: 16_384, leastTook: 0, narrowedAt: -Infinity, measuredAt: -Infinity }

const moment = ({ now }: Cluster): { readonly now: number; readonly random: number } => ({ now, random: 0 })

/** A copy of the leader with these overrides to one member's progress. */
function withProgress(node: RaftNode, id: string, more: Partial<Progress>): RaftNode {
  const role = node.role as Leader
  const progress = new Map(role.progress).set(id, { ...role.progress.get(id)!, ...more })
  return { ...node, role: { ...role, progress } }
}
