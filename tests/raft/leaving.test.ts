import { describe, expect, test } from 'vitest'
import { farewells } from '../../shared/raft/farewell.ts'
import type { Farewell } from '../../shared/raft/messages.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import { step } from '../../shared/raft/step.ts'
import { appendEntries, requestVote } from '../support/cluster-messages.ts'
import { Cluster, draw, lines } from '../support/cluster.ts'

const ABC = ['A', 'B', 'C']
const NOW = { now: 1, random: 0 }
const started = (...ids: readonly string[]): Cluster =>
  Cluster.of(...ids)
    .timeout('A')
    .settle()
    .heartbeat('A')
    .settle()
const farewellsIn = (cluster: Cluster): readonly Farewell[] =>
  cluster.messages({ type: 'Farewell' }) as readonly Farewell[]
const voters = (cluster: Cluster, id: string): string[] =>
  configurationOf(cluster.node(id)).voters.map(({ node }) => node)

describe('thesis 3.10 transfer', () => {
  test('L1 E13: the transfer target gets TimeoutNow once it has caught up, and wins despite leader stickiness', () => {
    const cluster = started(...ABC)
      .propose('A', 'milk')
      .transfer('A', 'B')
    expect(cluster.messages({ type: 'TimeoutNow' })).toEqual([])
    cluster.deliver({ to: 'B' }).deliver({ from: 'B' })
    expect(cluster.messages({ type: 'TimeoutNow' })).toMatchObject([{ to: 'B' }])
    cluster.settle()
    expect(cluster.picture).toBe(lines('A follower  t2  1 1 2 |', 'B leader    t2  1 1 2 |', 'C follower  t2  1 1 2 |'))
  })

  test('L1: TimeoutNow is sent only once per transfer', () => {
    const cluster = started(...ABC)
      .transfer('A', 'B')
      .drop()
      .heartbeat('A')
    expect(cluster.messages({ type: 'TimeoutNow' })).toEqual([])
  })

  test('L2: proposals are refused as busy during a transfer, and accepted again after it times out', () => {
    const cluster = started(...ABC)
      .crash('B')
      .transfer('A', 'B')
      .propose('A', 'now')
    expect(cluster.refused('A')).toMatchObject([{ session: 'A', seq: 1, reason: 'busy' }])
    cluster.pass(299).propose('A', 'still')
    expect(cluster.refused('A').length).toBe(2)
    cluster.pass(2).propose('A', 'later').settle()
    expect(cluster.refused('A').length).toBe(2)
    expect(cluster.applied('C')).toEqual(['later'])
  })

  test('L3: a new transfer target replaces the first; the same target, the leader, a learner or a non-member is ignored', () => {
    const cluster = Cluster.with(ABC, { learners: ['L'] })
      .timeout('A')
      .settle()
      .slow('B', 'C')
      .propose('A', 'milk')
      .settle()
      .transfer('A', 'B')
    const transfer = (): unknown => (cluster.node('A').role as { transfer: unknown }).transfer
    const first = transfer()
    for (const to of ['B', 'A', 'L', 'X']) {
      cluster.transfer('A', to)
      expect(transfer(), to).toBe(first)
    }
    cluster.transfer('A', 'C')
    expect(transfer()).toMatchObject({ to: 'C', asked: false })
    expect(cluster.fast('B', 'C').settle().leader).toBe('C')
  })

  test('L1: a follower ignores a transfer input, and a TimeoutNow from an older term', () => {
    const cluster = started(...ABC).transfer('B', 'C')
    expect(cluster.messages()).toEqual([])
    cluster.crash('A').timeout('B').settle()
    cluster.receive({ type: 'TimeoutNow', from: 'A', to: 'C', term: 1 })
    expect(cluster.node('C')).toMatchObject({ currentTerm: 2, role: { name: 'follower' } })
  })

  test('L1: a leader ignores TimeoutNow in its own term', () => {
    const timeoutNow = { type: 'TimeoutNow', from: 'B', to: 'A', term: 4 } as const
    const { node } = step(draw('A leader t4  1 |', ABC), [{ type: 'message', message: timeoutNow }], NOW)
    expect(node).toMatchObject({ currentTerm: 4, role: { name: 'leader' } })
  })

  test('L1 E7: TimeoutNow from a newer term starts an election in the term after that', () => {
    const message = { type: 'TimeoutNow', from: 'B', to: 'A', term: 6 } as const
    const { node } = step(draw('A follower t4  1 |', ABC), [{ type: 'message', message }], NOW)
    expect(node).toMatchObject({ currentTerm: 7, role: { name: 'candidate' } })
  })

  test("L1: a transfer input does not change a follower's state", () => {
    const follower = step(
      draw('A follower t5  1 |', ABC),
      [{ type: 'message', message: appendEntries({ matches: [['B', 7]] }) }],
      NOW,
    ).node
    expect(step(follower, [{ type: 'transfer', to: 'B' }], NOW).node).toEqual(follower)
  })
})

describe('farewell', () => {
  test('L4 L6: a leader sends its farewell to all remaining members, with successors ordered by log length', () => {
    const cluster = started(...ABC, 'D', 'E')
      .cut(['A', 'C'], ['B', 'D', 'E'])
      .propose('A', 'milk')
      .settle()
      .heal()
      .leave('A', { with: ['E'] })
    const frames = farewellsIn(cluster).filter(({ from }) => from === 'A')
    expect(frames.map(({ to }) => to)).toEqual(['C', 'B', 'D'])
    expect(frames[0]).toMatchObject({ term: 1, nodes: [{ node: 'A' }, { node: 'E' }], successors: ['C', 'B', 'D'] })
    expect(
      farewellsIn(cluster)
        .filter(({ from }) => from === 'E')
        .map(({ successors }) => successors),
      'a follower names nobody',
    ).toEqual([[], [], []])
  })

  test("L6: a farewell names no successor that shares the leader's tab or has been silent for a second", () => {
    const cluster = started(...ABC, 'D')
      .crash('D')
      .advance(1_000)
      .heartbeat('A')
      .settle()
      .leave('A', { with: ['B'] })
    expect(farewellsIn(cluster).find(({ from }) => from === 'A')?.successors).toEqual(['C'])
  })

  test("L4: a leader's farewell carries the entries that each member has not acked", () => {
    const cluster = started(...ABC)
      .propose('A', 'one')
      .propose('A', 'two')
      .drop()
      .leave('A')
    expect(farewellsIn(cluster)).toMatchObject([
      { to: 'B', append: { prevLogIndex: 1, entries: { length: 2 } } },
      { to: 'C', append: { prevLogIndex: 1, entries: { length: 2 } } },
    ])
    cluster.settle()
    expect(cluster.leader).toBe('B')
    expect(cluster.applied('C')).toEqual(['one', 'two'])
  })

  test.each([
    [4_000, 2],
    [1_200, 1],
    [450, 0],
  ])('L4: a farewell limited to %i characters carries %i of two entries', (bytes, count) => {
    const cluster = started(...ABC)
      .propose('A', 'one', 'x'.repeat(200))
      .drop()
      .leave('A', { bytes })
    expect(farewellsIn(cluster).map(({ append }) => append?.entries.length ?? 0)).toEqual([count, count])
  })

  test('L4: a farewell is sent without entries if none fit the size limit', () => {
    const cluster = started(...ABC).leave('A', { bytes: 10 })
    expect(farewellsIn(cluster)).toMatchObject([
      { to: 'B', append: null, successors: ['B', 'C'] },
      { to: 'C', append: null, successors: ['B', 'C'] },
    ])
  })

  test('L5 E13: the first successor campaigns immediately on a farewell, and wins despite leader stickiness', () => {
    const cluster = started(...ABC)
      .leave('A')
      .deliver({ to: 'B' })
    expect(cluster.node('B')).toMatchObject({ currentTerm: 2, role: { name: 'candidate' } })
    expect(cluster.messages({ from: 'B', to: 'C', type: 'RequestVote' })).toMatchObject([
      { reason: 'transfer', preVote: false },
    ])
    cluster.deliver({ from: 'B', to: 'C' }).settle()
    expect(cluster.leader).toBe('B')
  })

  test('L5: the second and third successors campaign 50 and 100 ms after a farewell, bypassing leader stickiness', () => {
    const cluster = started(...ABC, 'D').leave('A')
    cluster.drop({ to: 'B' }).crash('B').deliver({ type: 'Farewell' })
    const deadlines = ['C', 'D'].map((id) => (cluster.node(id).role as { deadline: number }).deadline - cluster.now)
    expect(deadlines).toEqual([50, 100])
    expect(cluster.node('C').role).toMatchObject({ leader: null, reason: 'leader-gone' })
    cluster.timeout('C')
    expect(cluster.messages({ from: 'C', to: 'D' })).toMatchObject([{ reason: 'leader-gone', preVote: true }])
  })

  test('L5: on a farewell, a node that is not a successor forgets the leader and keeps its deadline', () => {
    const cluster = Cluster.with(ABC, { learners: ['L'] })
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
    const before = (cluster.node('L').role as { deadline: number }).deadline
    cluster.leave('A', { bytes: 10 }).deliver({ to: 'L' })
    expect(cluster.node('L').role).toMatchObject({ leader: null, deadline: before })
  })

  test('L10: a farewell from a follower or from a replaced leader causes no election', () => {
    const cluster = started(...ABC)
      .leave('C')
      .settle()
    expect(cluster.node('B').role).toMatchObject({ name: 'follower', leader: 'A' })
    expect(cluster.leader).toBe('A')

    const old = started(...ABC).leave('A')
    const late = farewellsIn(old).find(({ to }) => to === 'C')!
    old.drop({ to: 'C' }).settle('B').timeout('B').settle()
    expect(old.leader).toBe('B')
    old.receive(late)
    expect(old.node('C')).toMatchObject({ currentTerm: 2, role: { name: 'follower', leader: 'B' } })
    old.receive({ ...late, to: 'B' })
    expect(old.node('B').role.name).toBe('leader')
  })

  test('L7: the leaving leader of two voters removes itself, and the other leads alone immediately', () => {
    const cluster = started('A', 'B').propose('A', 'one').settle().heartbeat('A').settle().leave('A').settle()
    expect(cluster.picture).toBe(lines('A down      t1  1 | 1', 'B leader    t2  1 1 1 2 |'))
    expect(voters(cluster, 'B')).toEqual(['B'])
    cluster.propose('B', 'two')
    expect(cluster.applied('B')).toEqual(['one', 'two'])
  })

  test('L7: the leaving leader of two voters sends its removal together with the entries that the other is missing', () => {
    const cluster = started('A', 'B').propose('A', 'one').drop().leave('A').settle()
    expect(cluster.applied('B')).toEqual(['one'])
    expect(voters(cluster, 'B')).toEqual(['B'])
  })

  test('L7: a leaving leader does not remove itself if the missing entries do not fit in the farewell', () => {
    const cluster = started('A', 'B').propose('A', 'x'.repeat(400)).drop().leave('A', { bytes: 1_024 })
    expect(farewellsIn(cluster)).toMatchObject([{ append: { entries: [] } }])
    cluster.settle().pass(2_000)
    expect(cluster.leader).toBe(null)
    cluster.restart('A').pass(2_000)
    expect(cluster.leader).not.toBe(null)
  })

  test('L7: a leaving leader does not remove itself if the other voter has been silent', () => {
    const cluster = started('A', 'B').crash('B').advance(400).heartbeat('A').settle().leave('A')
    expect(farewellsIn(cluster)).toMatchObject([{ append: null }])
  })

  test('L7: the leaving follower of two voters sends no removal', () => {
    const cluster = started('A', 'B').leave('B')
    expect(farewellsIn(cluster)).toMatchObject([{ to: 'A', append: null, successors: [] }])
  })

  test("L8: a sole voter's farewell names no successor", () => {
    const cluster = Cluster.with(['A'], { learners: ['L'] })
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
      .leave('A')
    expect(farewellsIn(cluster)).toMatchObject([{ to: 'L', successors: [], append: { entries: [] } }])
    expect(Cluster.of('A').timeout('A').leave('A').messages()).toEqual([])
  })

  const soleVoter = (): Cluster =>
    Cluster.with(['A'], { learners: ['L'] })
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()

  test('L14: a leader that has stored the promotion of its second voter hands over to it, and cannot lead alone after a restart', () => {
    const cluster = soleVoter().change('A', ['A', 'L']).propose('A', 'one').drop().leave('A').settle()
    expect(voters(cluster, 'L')).toEqual(['L'])
    cluster.cut(['A'], ['L']).restart('A').pass(2_000).propose('L', 'two')
    expect(cluster.node('A').role.name).not.toBe('leader')
    expect(cluster.applied('L')).toEqual(['one', 'two'])
  })

  test('L14: a leader that has not stored the promotion of its second voter does not remove itself', () => {
    const cluster = soleVoter().slow('A').change('A', ['A', 'L']).settle().leave('A').settle().pass(2_000)
    expect(cluster.leader).toBe(null)
    expect(cluster.restart('A').fast('A').pass(2_000).leader).not.toBe(null)
  })

  test('L14: the leader of two voters hands over while the admission of a learner is in flight', () => {
    const cluster = Cluster.with(['A', 'B'], { learners: ['L'] })
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
    cluster.change('A', ['A', 'B']).settle().slow('A').change('A', ['A', 'B'], ['L']).drop().leave('A').settle()
    expect(cluster.leader).toBe('B')
  })

  test('L9: a leader that left restarts from its stored state, and rejoins under the new leader without losing agreed entries', () => {
    const cluster = started('A', 'B')
      .propose('A', 'one')
      .settle()
      .heartbeat('A')
      .settle()
      .leave('A')
      .settle()
      .propose('B', 'two')
    cluster.restart('A').pass(2_000)
    expect(cluster.leader).toBe('B')
    expect(cluster.node('A').log.lastIndex).toBe(2)
    cluster.change('B', ['B'], ['A']).settle().change('B', ['A', 'B']).settle().heartbeat('B').settle()
    expect(cluster.applied('A')).toEqual(['one', 'two'])
  })

  test('L9: computing farewells does not modify the node', () => {
    const node = started(...ABC).node('A')
    const before = structuredClone({
      term: node.currentTerm,
      last: node.log.lastIndex,
      saves: node.saves.issued.number,
    })
    farewells(node, [{ node: 'A', incarnation: 1 }], { now: 10_000, random: 0 }, () => true)
    expect({ term: node.currentTerm, last: node.log.lastIndex, saves: node.saves.issued.number }).toEqual(before)
  })

  test('L4: a farewell carries no entries to a member that needs compacted ones', () => {
    const cluster = Cluster.with(ABC, { settings: { logTail: 0 } })
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
    cluster.propose('A', 'one').drop({ to: 'C' }).settle().snapshot('A').leave('A')
    expect(farewellsIn(cluster).map(({ to, append }) => [to, append?.prevLogIndex])).toEqual([
      ['B', 2],
      ['C', undefined],
    ])
  })

  test('L5: a farewell that covers several nodes, including the leader, starts an election', () => {
    const cluster = started(...ABC, 'D', 'E').leave('A', { with: ['E'] })
    cluster.deliver({ from: 'A', to: 'B' })
    expect(cluster.node('B')).toMatchObject({ currentTerm: 2, role: { name: 'candidate' } })
  })

  test("L5 E12: the leader's farewell ends leader stickiness", () => {
    const cluster = started(...ABC).leave('A')
    cluster.deliver({ to: 'C' }).drop()
    cluster.receive(requestVote({ from: 'B', to: 'C', term: 2, preVote: true, lastLogTerm: 1 }))
    expect(cluster.messages({ from: 'C', to: 'B' })).toMatchObject([{ type: 'RequestVoteReply', granted: true }])
  })

  test('L7: the leaving leader of three voters sends no removal that only one other voter would receive', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .crash('C')
    cluster.pass(1_000).leave('A')
    const farewell = cluster.messages({ type: 'Farewell', to: 'B' })
    expect(farewell).toMatchObject([{ append: { entries: [] } }])
  })

  test('L7: a leaving leader of four voters sends its own removal if only two others are reachable, but not if all are', () => {
    const removals = (cluster: Cluster): unknown[] =>
      farewellsIn(cluster).flatMap(({ to, append }) =>
        append?.entries.some(({ body }) => body.type === 'configuration') === true ? [to] : [],
      )
    const four = started(...ABC, 'D')
    expect(removals(four.leave('A'))).toEqual([])
    const two = started(...ABC, 'D')
      .crash('D')
      .advance(400)
      .heartbeat('A')
      .settle()
      .leave('A')
    expect(removals(two)).toEqual(['B', 'C'])
    expect(two.settle().leader).toBe('B')
    expect(configurationOf(two.node('B')).voters.map(({ node }) => node)).toEqual(['B', 'C', 'D'])
  })

  test('L10: a farewell from an older term does not depose the same node leading in a newer term', () => {
    const { node: follower } = step(
      draw('A follower t5 |', ABC),
      [{ type: 'message', message: appendEntries({ from: 'B' }) }],
      NOW,
    )
    const nodes = [{ node: 'B', incarnation: 1 }]
    const farewell = { type: 'Farewell', from: 'B', to: 'A', nodes, successors: ['A'], append: null } as const
    const late = step(follower, [{ type: 'message', message: { ...farewell, term: 4 } }], NOW)
    expect(late.node).toMatchObject({ currentTerm: 5, role: { name: 'follower', leader: 'B' } })
    const fresh = step(follower, [{ type: 'message', message: { ...farewell, term: 5 } }], NOW)
    expect(fresh.node).toMatchObject({ currentTerm: 6, role: { name: 'candidate' } })
  })
})
