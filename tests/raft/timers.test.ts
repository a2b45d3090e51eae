/** Late timers and suspensions. */
import { describe, expect, test } from 'vitest'
import { step } from '../../shared/raft/step.ts'
import { Cluster, draw } from '../support/cluster.ts'
import { requestVote } from '../support/cluster-messages.ts'

const ABC = ['A', 'B', 'C']
const NOW = { now: 1, random: 0 }
const deadline = (cluster: Cluster, id: string): number => (cluster.node(id).role as { deadline: number }).deadline

describe('late browser timers', () => {
  test('E17: a late timer extends the election deadline once, and the next expiry starts an election however late', () => {
    const cluster = Cluster.of(...ABC)
    cluster.now = 1_000
    cluster.act('A', { type: 'wake' })
    expect(cluster.node('A').role).toMatchObject({ name: 'follower', graced: true })
    expect(deadline(cluster, 'A')).toBeGreaterThanOrEqual(1_150)
    expect(deadline(cluster, 'A')).toBeLessThan(1_300)
    cluster.now = 9_000
    cluster.act('A', { type: 'wake' })
    expect(cluster.node('A').role.name).toBe('pre-candidate')
  })

  test('E17: nodes whose timers fire only once per second still elect a leader', () => {
    const cluster = Cluster.of(...ABC)
    for (let second = 1; second <= 12 && cluster.leader === null; second++) {
      cluster.now = second * 1_000
      for (const id of ABC) cluster.act(id, { type: 'wake' }).settle()
    }
    expect(cluster.leader).not.toBe(null)
  })

  test("E17: a heartbeat renews a follower's one extension for a late timer", () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .advance(1_000)
      .act('B', { type: 'wake' })
    expect(cluster.node('B').role).toMatchObject({ graced: true })
    cluster.heartbeat('A').settle()
    expect(cluster.node('B').role).toMatchObject({ graced: false, leader: 'A' })
  })

  test('E2: a leader deposed by a higher term waits a normal election timeout', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .pass(1_000)
    cluster.receive(requestVote({ from: 'C', term: 9, lastLogIndex: 0, lastLogTerm: 0 }))
    expect(cluster.node('A')).toMatchObject({ currentTerm: 9, votedFor: null, role: { name: 'follower' } })
    expect(deadline(cluster, 'A')).toBeGreaterThanOrEqual(cluster.now + 150)
    expect(deadline(cluster, 'A')).toBeLessThan(cluster.now + 300)
  })

  test('E18: a queued heartbeat takes precedence over an expired election timer in the same step', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .heartbeat('A')
    cluster.now = deadline(cluster, 'B')
    const [message] = cluster.messages({ to: 'B' })
    cluster.act('B', { type: 'wake' }, { type: 'message', message: message! })
    expect(cluster.node('B').role).toMatchObject({ name: 'follower', leader: 'A' })
    expect(cluster.messages({ from: 'B', type: 'RequestVote' })).toEqual([])
  })

  test('T6: after a suspension a follower gets a fresh timeout, and a pre-candidate becomes a follower', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
    cluster.now = deadline(cluster, 'B') + 10
    cluster.act('B', { type: 'suspended' }, { type: 'wake' })
    expect(cluster.node('B').role.name).toBe('follower')
    expect(deadline(cluster, 'B')).toBeGreaterThanOrEqual(cluster.now + 150)

    cluster.timeout('B')
    expect(cluster.node('B').role.name).toBe('pre-candidate')
    cluster.act('B', { type: 'suspended' })
    expect(cluster.node('B').role).toMatchObject({ name: 'follower', leader: null })
  })

  test('T5 T6: a leader stays leader after a suspension', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .crash('A')
      .timeout('B')
      .settle()
      .restart('A')
    cluster.heartbeat('B').settle().act('B', { type: 'suspended' })
    expect(cluster.node('B').role.name).toBe('leader')
  })

  test('E17: an election timer counts as late only beyond 50 ms', () => {
    const [onTime, late] = [50, 51].map((ms) => {
      const cluster = Cluster.of(...ABC)
      cluster.now = deadline(cluster, 'A') + ms
      return cluster.act('A', { type: 'wake' }).node('A').role.name
    })
    expect([onTime, late]).toEqual(['pre-candidate', 'follower'])
  })

  test("E17: campaigning or voting renews a node's one extension for a late timer", () => {
    const late = { ...NOW, now: 9_000 }
    const asking = Cluster.of(...ABC)
      .timeout('A')
      .node('A')
    const campaigning = Cluster.with(ABC, { settings: { preVote: false } })
      .timeout('A')
      .node('A')
    const graced = step(draw('A follower t5 |', ABC), [{ type: 'wake' }], { ...NOW, now: 1_000 }).node
    const voted = step(graced, [{ type: 'message', message: requestVote() }], { ...NOW, now: 1_001 }).node
    expect([asking, campaigning, voted].map(({ role }) => role)).toMatchObject([
      { graced: false },
      { graced: false },
      { graced: false },
    ])
    for (const node of [asking, campaigning, voted]) {
      const woken = step(node, [{ type: 'wake' }], late).node
      expect(woken).toMatchObject({ currentTerm: node.currentTerm, role: { name: node.role.name, graced: true } })
    }
  })

  test('T6: a late timer gets no second extension after the fresh timeout of a suspension', () => {
    const slept = step(draw('A follower t5 |', ABC), [{ type: 'suspended' }], { now: 1_000, random: 0 }).node
    expect(step(slept, [{ type: 'wake' }], { now: 9_000, random: 0 }).node.role.name).toBe('pre-candidate')
  })
})
