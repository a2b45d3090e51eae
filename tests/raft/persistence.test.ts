import { describe, expect, test } from 'vitest'
import type { AppendEntries, AppendEntriesReply, RequestVote } from '../../shared/raft/messages.ts'
import { step } from '../../shared/raft/step.ts'
import type { Input, Step } from '../../shared/raft/step.ts'
import { appendEntries, requestVote } from '../support/cluster-messages.ts'
import { Cluster, draw, lines } from '../support/cluster.ts'
import { drawnEntry } from '../support/cluster-diagram.ts'

const ABC = ['A', 'B', 'C']
const NOW = { now: 1, random: 0 }
const append = (more: Partial<AppendEntries>): Input => ({ type: 'message', message: appendEntries(more) })
const ask = (more: Partial<RequestVote> = {}): Input => ({ type: 'message', message: requestVote(more) })
const run = (from: ReturnType<typeof draw>, ...batches: readonly (readonly Input[])[]): Step[] => {
  const steps: Step[] = []
  for (const inputs of batches) steps.push(step(steps.at(-1)?.node ?? from, inputs, { now: 1, random: 0 }))
  return steps
}
const waits = ({ output }: Step): (number | null)[] => output.send.map(({ after }) => after)

describe('saves', () => {
  test('S1: a save holds the term, the vote, and the log from the first changed entry', () => {
    const node = draw('A follower t4  1 | 2 2 3', ABC)
    const [voted] = run(node, [ask({ lastLogTerm: 4 })])
    expect(voted?.output.save).toEqual({
      compaction: null,
      number: 1,
      term: 5,
      votedFor: 'B',
      commitIndex: 1,
      from: 5,
      entries: [],
    })

    const entries = [drawnEntry(3, 5)]
    const [replaced] = run(node, [append({ prevLogIndex: 2, prevLogTerm: 2, entries })])
    expect(replaced?.output.save).toEqual({
      compaction: null,
      number: 1,
      term: 5,
      votedFor: null,
      commitIndex: 1,
      from: 3,
      entries,
    })

    const [nothing] = run(node, [append({ term: 4, prevLogIndex: 4, prevLogTerm: 3, leaderCommit: 4 })])
    expect(nothing?.output.save, 'a commit index alone is nothing to wait for').toBe(null)
  })

  test('S2 S6: changes made while a save is in flight are batched into the next save', () => {
    const at = (index: number): Input =>
      append({ prevLogIndex: index - 1, prevLogTerm: index === 1 ? 0 : 5, entries: [drawnEntry(index, 5)] })
    const steps = run(
      draw('A follower t5 |', ABC),
      [at(1)],
      [at(2)],
      [ask({ term: 6, lastLogTerm: 6, reason: 'transfer' })],
      [{ type: 'saved', number: 1 }],
    )
    expect(steps.map(({ output }) => output.save)).toMatchObject([
      { number: 1, from: 1, entries: { length: 1 } },
      null,
      null,
      { number: 2, from: 2, entries: { length: 1 }, term: 6, votedFor: 'B' },
    ])
    expect(steps.map(waits)).toEqual([[1], [2], [2], []])
  })

  test('S2: a `saved` input for an unissued or out-of-order save throws', () => {
    const [first] = run(draw('A follower t4 |', ABC), [ask()])
    expect(() => run(first!.node, [{ type: 'saved', number: 2 }])).toThrow('saves finish in order')
    expect(() => run(draw('A follower t4 |', ABC), [{ type: 'saved', number: 1 }])).toThrow('saves finish in order')
  })

  test('S3: replies to duplicate requests and heartbeats wait for the save in flight, though they change nothing', () => {
    const entries = [drawnEntry(1, 5)]
    const steps = run(
      draw('A follower t5 |', ABC),
      [append({ entries })],
      [append({ entries })],
      [append({ prevLogIndex: 1, prevLogTerm: 5 })],
      [{ type: 'saved', number: 1 }],
      [append({ entries })],
    )
    expect(steps.map(waits)).toEqual([[1], [1], [1], [], [null]])

    const votes = run(draw('A follower t4 |', ABC), [ask()], [ask()], [{ type: 'saved', number: 1 }], [ask()])
    expect(votes.map(waits)).toEqual([[1], [1], [], [null]])
  })

  test('S3: with one save in flight and another pending, an ack waits for the pending one even if its step changed nothing', () => {
    const steps = run(
      draw('A follower t5 |', ABC),
      [append({ entries: [drawnEntry(1, 5)] })],
      [append({ prevLogIndex: 1, prevLogTerm: 5, entries: [drawnEntry(2, 5)] })],
      [append({ prevLogIndex: 2, prevLogTerm: 5 })],
    )
    expect(steps.map(waits)).toEqual([[1], [2], [2]])
  })

  test('S12: rejections and pre-vote replies do not wait for a save', () => {
    const steps = run(
      draw('A follower t5 |', ABC),
      [append({ entries: [drawnEntry(1, 5)] })],
      [append({ term: 4 })],
      [append({ prevLogIndex: 9, prevLogTerm: 5 })],
      [ask({ preVote: true, term: 6 })],
    )
    expect(steps.map(waits)).toEqual([[1], [null], [null], [null]])
  })

  test('S4: a sole voter becomes leader only once its own vote is durable', () => {
    const cluster = Cluster.with(['A'], { learners: ['B'] })
      .slow('A')
      .timeout('A')
    expect(cluster.node('A').role.name).toBe('candidate')
    cluster.saved('A')
    expect(cluster.node('A').role.name).toBe('leader')
  })

  test('S5: a candidate sends RequestVote only once its term and vote are durable', () => {
    const cluster = Cluster.of(...ABC)
      .slow('A')
      .timeout('A')
      .settle()
    expect(cluster.node('A').role.name).toBe('candidate')
    expect(cluster.network.sent.filter(({ type }) => type === 'RequestVote')).toMatchObject([
      { preVote: true },
      { preVote: true },
    ])
    cluster.saved('A')
    expect(cluster.messages()).toMatchObject([
      { type: 'RequestVote', preVote: false },
      { type: 'RequestVote', preVote: false },
    ])
  })

  test('S5: a candidate sends RequestVote only once the log that it claims is durable', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('B')
      .propose('A', 'milk')
      .settle()
    expect(cluster.saving('B')).toMatchObject({ entries: [{ index: 2 }] })
    cluster.crash('A').timeout('B').settle()
    expect(cluster.node('B').role.name, 'its pre-vote was granted').toBe('candidate')
    expect(cluster.messages()).toEqual([])
    cluster.saved('B')
    expect(cluster.messages({ type: 'RequestVote' }), 'the vote is the next save').toEqual([])
    cluster.saved('B')
    expect(cluster.messages({ to: 'C' })).toMatchObject([{ type: 'RequestVote', lastLogIndex: 2 }])
  })

  test('S7: a leader sends entries in parallel with its own save, and counts itself only once that completes', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('A')
      .propose('A', 'milk')
    expect(cluster.messages().length).toBe(2)
    expect(cluster.saving('A')).not.toBe(null)
    cluster.deliver({ to: 'B' }).deliver({ from: 'B' })
    expect(cluster.node('A').commitIndex, 'B has it, A not yet').toBe(1)
    cluster.saved('A')
    expect(cluster.node('A').commitIndex).toBe(2)
  })

  test('S7: a leader with `sendsAfterSave` sends entries only once its own save completes', () => {
    const cluster = Cluster.with(ABC, { settings: { sendsAfterSave: true } })
      .timeout('A')
      .settle()
      .slow('A')
      .propose('A', 'milk')
    expect(cluster.messages()).toEqual([])
    cluster.saved('A')
    for (const to of ['B', 'C']) expect(cluster.messages({ to })[0]).toMatchObject({ entries: [{ index: 2 }] })
  })

  test('S8: a leader commits on a majority of follower acks before its own save completes', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('A')
      .propose('A', 'milk')
      .settle()
    expect(cluster.saving('A')).not.toBe(null)
    expect(cluster.applied('A')).toEqual(['milk'])
    cluster.crash('A').timeout('B').settle()
    expect(cluster.applied('B'), 'and nothing is lost when it crashes').toEqual(['milk'])
  })

  test('S9: a sole voter commits only durable entries', () => {
    const cluster = Cluster.of('A').timeout('A').slow('A').propose('A', 'milk')
    expect(cluster.applied('A')).toEqual([])
    cluster.saved('A')
    expect(cluster.applied('A')).toEqual(['milk'])
  })

  test('S9: a sole voter does not commit an unsaved entry even if a learner has it', () => {
    const cluster = Cluster.with(['A'], { learners: ['B'] })
      .timeout('A')
      .settle()
      .slow('A')
      .propose('A', 'lost')
      .settle()
    expect(cluster.picture).toBe(lines('A leader    t1  1 | 1', 'B follower  t1  1 | 1'))
    cluster.crash('A').fast('A').restart('A').timeout('A').settle().propose('A', 'kept').settle()
    expect(cluster.picture).toBe(lines('A leader    t2  1 2 2 |', 'B follower  t2  1 2 2 |'))
    expect(cluster.applied('B')).toEqual(['kept'])
  })

  test('S10: truncated entries do not become durable when the save in flight completes', () => {
    const entries = [drawnEntry(2, 3), drawnEntry(3, 3)]
    const [taken, cut, saved] = run(
      draw('A follower t3  1 |', ABC),
      [append({ term: 3, prevLogIndex: 1, prevLogTerm: 1, entries })],
      [append({ term: 4, prevLogIndex: 1, prevLogTerm: 1, entries: [drawnEntry(2, 4)] })],
      [{ type: 'saved', number: 1 }],
    )
    expect(taken!.node.saves.inFlight).toMatchObject({ lastIndex: 3 })
    expect(cut!.node.saves.inFlight).toMatchObject({ lastIndex: 1 })
    expect(saved!.node.saves.durable).toMatchObject({ lastIndex: 1 })
    expect(saved!.output.save).toMatchObject({ number: 2, from: 2, entries: [{ index: 2, term: 4 }] })
  })

  test('S10: truncating durable entries lowers the durable index immediately, even with a save in flight', () => {
    const [, cut] = run(
      draw('A follower t3  1 | 3 3', ABC),
      [append({ term: 3, prevLogIndex: 3, prevLogTerm: 3, entries: [drawnEntry(4, 3)] })],
      [append({ term: 4, prevLogIndex: 1, prevLogTerm: 1, entries: [2, 3, 4].map((index) => drawnEntry(index, 4)) })],
    )
    expect(cut!.node.saves.durable).toMatchObject({ lastIndex: 1 })
  })

  test('S11: a restarted node has exactly the state that was saved', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('C')
      .propose('A', 'one')
      .settle()
      .propose('A', 'two')
      .settle()
    expect(cluster.node('C').log.lastIndex).toBe(3)
    cluster.crash('C').restart('C')
    expect(cluster.node('C')).toMatchObject({ currentTerm: 1, votedFor: 'A', log: { lastIndex: 1 } })
    cluster.settle().crash('C')
    cluster.restart('C').fast('C').heartbeat('A').settle().heartbeat('A').settle()
    expect(cluster.applied('C')).toEqual(['one', 'two'])
  })

  test('S11: a save that completed unreported before a crash is present after the restart', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('C')
      .propose('A', 'one')
      .settle()
    cluster.crash('C', { landed: true }).restart('C')
    expect(cluster.node('C').log.lastIndex).toBe(2)
  })

  test('S11 R14: a restarted node applies entries up to its stored commit index without a leader', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one')
      .settle()
      .propose('A', 'two')
      .settle()
    cluster.crash('B').restart('B').act('B', { type: 'wake' })
    expect(cluster.applied('B')).toEqual(['one'])
  })

  test('S3: acks that wait for the same save are sent together when it completes', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .slow('B')
      .propose('A', 'one')
      .propose('A', 'two')
      .propose('A', 'three')
    cluster.deliver({ to: 'B' })
    expect(cluster.messages({ from: 'B' })).toEqual([])
    cluster.saved('B')
    const acked = (): number[] =>
      (cluster.messages({ from: 'B' }) as readonly AppendEntriesReply[]).map(({ result }) =>
        result.success ? result.matchIndex : 0,
      )
    expect(acked()).toEqual([2])
    cluster.saved('B')
    expect(acked()).toEqual([2, 3, 4])
  })

  test('S1 E4: a vote in an already known term is saved before the reply, and granted only once', () => {
    const { node, output } = step(
      draw('A follower t5 |', ABC),
      [{ type: 'message', message: requestVote({ reason: 'transfer' }) }],
      NOW,
    )
    expect(output.save).toMatchObject({ term: 5, votedFor: 'B' })
    expect(output.send).toMatchObject([{ after: 1, message: { granted: true } }])
    const other = step(node, [{ type: 'message', message: requestVote({ from: 'C', reason: 'transfer' }) }], NOW)
    expect(other.output.send).toMatchObject([{ message: { to: 'C', granted: false } }])
  })

  test('S2 S4: completing a save from an older term does not make a newer vote durable', () => {
    const cluster = Cluster.with(['A'], { learners: ['L'], settings: { preVote: false } }).slow('A')
    cluster
      .receive(requestVote({ from: 'L', term: 3 }))
      .timeout('A')
      .saved('A')
    expect(cluster.node('A')).toMatchObject({ currentTerm: 4, role: { name: 'candidate' } })
    expect(cluster.saved('A').node('A').role.name).toBe('leader')
  })
})
