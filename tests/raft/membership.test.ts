import { describe, expect, test } from 'vitest'
import { isRemoved } from '../../shared/raft/membership.ts'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import type { Progress, RaftNode } from '../../shared/raft/node.ts'
import { configurationIndex, configurationOf, isChangeInFlight, start } from '../../shared/raft/node.ts'
import { step } from '../../shared/raft/step.ts'
import type { Configuration, Entry } from '../../shared/raft/types.ts'
import { appendEntries } from '../support/cluster-messages.ts'
import { Cluster, configuration, draw, lines, member, SETTINGS } from '../support/cluster.ts'

const ABC = ['A', 'B', 'C']
const NOW = { now: 1, random: 0 }
const voters = (cluster: Cluster, id: string): string[] =>
  configurationOf(cluster.node(id)).voters.map(({ node }) => node)
const started = (learners: readonly string[] = []): Cluster =>
  Cluster.with(ABC, { learners }).timeout('A').settle().heartbeat('A').settle()
const progress = (cluster: Cluster, id: string): ReadonlyMap<string, Progress> =>
  (cluster.node(id).role as { progress: ReadonlyMap<string, Progress> }).progress

describe('thesis 4.1 single-server changes', () => {
  test('M1: a configuration takes effect on the leader and on a follower as soon as they append it', () => {
    const cluster = started(['L']).change('A', [...ABC, 'L'])
    expect(voters(cluster, 'A')).toEqual([...ABC, 'L'])
    expect(isChangeInFlight(cluster.node('A'))).toBe(true)
    expect(voters(cluster, 'B')).toEqual(ABC)
    cluster.deliver({ to: 'B' })
    expect(voters(cluster, 'B')).toEqual([...ABC, 'L'])
    expect(cluster.node('B').commitIndex).toBe(1)
  })

  test('M1: acks are counted against the latest configuration, even if it is uncommitted', () => {
    const cluster = started(['L'])
      .change('A', [...ABC, 'L'])
      .settle('A', 'B')
    expect(cluster.node('A').commitIndex, 'two of four').toBe(1)
    cluster.heartbeat('A').settle('A', 'B', 'L')
    expect(cluster.node('A').commitIndex, 'three of four').toBe(2)
  })

  test('M1: a candidate needs a majority of its latest configuration, even if it is uncommitted', () => {
    const cluster = started(['L'])
      .change('A', [...ABC, 'L'])
      .deliver({ to: 'B' })
      .drop()
      .crash('A')
    cluster.timeout('B').settle('B', 'C')
    expect(cluster.node('B').role.name, 'two of four').not.toBe('leader')
    cluster.timeout('B').settle('B', 'C', 'L')
    expect(cluster.node('B').role.name).toBe('leader')
  })

  test('M2: a configuration is rolled back when its entry is overwritten', () => {
    const cluster = started(['L'])
      .change('A', [...ABC, 'L'])
      .drop()
      .cut(['A'], ['B', 'C', 'L'])
      .timeout('B')
      .settle()
    expect(voters(cluster, 'A')).toEqual([...ABC, 'L'])
    cluster.heal().heartbeat('B').settle().heartbeat('B').settle()
    expect(voters(cluster, 'A')).toEqual(ABC)
    expect(configurationIndex(cluster.node('A'))).toBe(0)
    expect(cluster.picture.split('\n')[0]).toBe('A follower  t2  1 2 |')
  })

  test('M2: overwriting an uncommitted configuration restores the last committed one', () => {
    const cluster = started(['L', 'M'])
      .change('A', [...ABC, 'L'], ['M'])
      .settle()
      .heartbeat('A')
      .settle()
    cluster
      .change('A', [...ABC, 'L', 'M'])
      .drop()
      .cut(['A'], ['B', 'C', 'L', 'M'])
      .timeout('B')
      .settle()
      .heal()
      .heartbeat('B')
      .settle()
    expect(voters(cluster, 'A')).toEqual([...ABC, 'L'])
  })

  test('M2: a restarted node restores the configuration from its log', () => {
    const cluster = started(['L'])
      .change('A', [...ABC, 'L'])
      .settle()
      .heartbeat('A')
      .settle()
      .crash('L')
      .restart('L')
    expect(voters(cluster, 'L')).toEqual([...ABC, 'L'])
    expect(configurationIndex(cluster.node('L'))).toBe(2)
  })

  test.each([
    ['M3: a change that adds two voters', { voters: [...ABC, 'L', 'M'], learners: [] }],
    ['M3: a change that removes two voters', { voters: ['A'], learners: ['L', 'M'] }],
    ['M3: a change that swaps one voter for another', { voters: ['A', 'B', 'L'], learners: ['M'] }],
    ['M7: a change that adds a voter that was not a learner', { voters: [...ABC, 'X'], learners: ['L', 'M'] }],
    ['M8: a change that leaves no voters', { voters: [], learners: ABC }],
  ])('%s is ignored', (_, { voters: next, learners }) => {
    const cluster = started(['L', 'M']).change('A', next, learners)
    expect(configurationIndex(cluster.node('A'))).toBe(0)
    expect(cluster.messages()).toEqual([])
  })

  test('M8: a sole voter cannot remove itself', () => {
    const cluster = Cluster.of('A').timeout('A').change('A', [])
    expect(voters(cluster, 'A')).toEqual(['A'])
  })

  test('M7: a change that makes a guest a voter is ignored', () => {
    const cluster = started()
    const guest = member('G', { votes: false })
    const change = (next: Configuration): Cluster =>
      cluster.act('A', { type: 'change', at: configurationIndex(cluster.node('A')), configuration: next }).settle()
    change({ ...configuration(ABC), learners: [guest] })
    expect(configurationOf(cluster.node('B')).learners).toEqual([guest])
    change({ voters: [...configuration(ABC).voters, guest], learners: [] })
    expect(voters(cluster, 'A')).toEqual(ABC)
  })

  test('M4: a second configuration change is ignored until the first is committed', () => {
    const cluster = started(['L', 'M'])
      .change('A', [...ABC, 'L'], ['M'])
      .change('A', [...ABC, 'L', 'M'])
    expect(voters(cluster, 'A')).toEqual([...ABC, 'L'])
    cluster
      .settle()
      .change('A', [...ABC, 'L', 'M'])
      .settle()
    expect(voters(cluster, 'C')).toEqual([...ABC, 'L', 'M'])
  })

  test("M4 M5: a new leader makes no change while its predecessor's change is uncommitted", () => {
    const cluster = started(['L', 'M'])
      .change('A', [...ABC, 'L'], ['M'])
      .settle('A', 'B')
      .crash('A')
      .timeout('B')
    for (const type of ['RequestVote', 'RequestVoteReply', 'RequestVote', 'RequestVoteReply'] as const) {
      cluster.deliver({ type })
    }
    expect(cluster.node('B').role.name).toBe('leader')
    cluster.change('B', [...ABC, 'L', 'M'])
    expect(voters(cluster, 'B')).toEqual([...ABC, 'L'])
  })

  test('M5: a leader makes no change before it has committed an entry of its term, even after an ack in that term', () => {
    const cluster = Cluster.draw('A follower t4  1 1 |', 'B follower t4  1 |', 'C follower t4  1 |').timeout('A')
    for (const type of ['RequestVote', 'RequestVoteReply', 'RequestVote', 'RequestVoteReply'] as const) {
      cluster.deliver({ type })
    }
    const [append] = cluster.messages({ to: 'B' }) as readonly AppendEntries[]
    // A batch that ends before the entry of the new term.
    cluster
      .drop()
      .receive({
        ...append!,
        prevLogIndex: 1,
        prevLogTerm: 1,
        entries: [cluster.node('A').log.at(2)!],
        leaderCommit: 2,
      })
      .deliver({ from: 'B' })
    expect(progress(cluster, 'A').get('B')?.matchIndex).toBe(2)
    cluster.change('A', ['A', 'B'])
    expect(configurationIndex(cluster.node('A'))).toBe(0)
    cluster.settle().heartbeat('A').settle().change('A', ['A', 'B'])
    expect(voters(cluster, 'A')).toEqual(['A', 'B'])
  })

  test('M6: a change based on an outdated configuration index is ignored', () => {
    const cluster = started(['L'])
      .change('A', [...ABC, 'L'])
      .settle()
    cluster.act('A', { type: 'change', at: 0, configuration: configuration(ABC) }).settle()
    expect(voters(cluster, 'A')).toEqual([...ABC, 'L'])
  })

  test('M6: a follower ignores a configuration change input', () => {
    const cluster = started().change('B', ['A', 'B'])
    expect(configurationIndex(cluster.node('B'))).toBe(0)
  })

  test('M12: a configuration change is ignored during a leadership transfer', () => {
    const cluster = started().transfer('A', 'B').change('A', ['A', 'B'])
    expect(voters(cluster, 'A')).toEqual(ABC)
  })

  test('M11: removing a voter commits a pending entry that has a majority of the remaining voters', () => {
    const cluster = Cluster.of('A', 'B', 'C', 'D').timeout('A').settle().heartbeat('A').settle().crash('C').crash('D')
    cluster.propose('A', 'milk').settle()
    expect(cluster.applied('A'), 'two of four').toEqual([])
    cluster.change('A', ['A', 'B', 'C']).settle()
    expect(cluster.applied('A'), 'two of three').toEqual(['milk'])
  })

  test('M9: a leader that removes itself keeps leading without counting itself, and steps down once the change commits', () => {
    const cluster = started().change('A', ['B', 'C']).deliver({ to: 'B' }).deliver({ from: 'B' })
    expect(cluster.node('A')).toMatchObject({ role: { name: 'leader' }, commitIndex: 1 })
    cluster.deliver({ to: 'C' }).deliver({ from: 'C' })
    expect(cluster.node('A')).toMatchObject({ role: { name: 'follower' }, commitIndex: 2 })
    expect(cluster.messages({ from: 'A' }), 'its last messages carry the commit index').toMatchObject([
      { to: 'B', leaderCommit: 2 },
      { to: 'C', leaderCommit: 2 },
    ])
    cluster.settle().pass(3_000)
    expect(['B', 'C']).toContain(cluster.leader)
    expect(cluster.node('A').role.name).toBe('follower')
  })

  test('M9: the leader of two voters can remove itself, and the other continues alone', () => {
    const cluster = Cluster.of('A', 'B')
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
      .change('A', ['B'])
      .settle()
      .pass(2_000)
    expect(cluster.leader).toBe('B')
    cluster.propose('B', 'milk')
    expect(cluster.applied('B')).toEqual(['milk'])
  })

  test('M10: the leader replicates to a removed node until the node knows that its removal is committed', () => {
    const cluster = started().change('A', ['A', 'B']).settle('A', 'B')
    expect(progress(cluster, 'A').get('C')?.departing).toMatchObject({ index: 2 })
    cluster.heartbeat('A').settle()
    expect(cluster.node('C').commitIndex).toBe(2)
    expect(progress(cluster, 'A').has('C')).toBe(false)
    cluster.pass(5_000)
    expect(cluster.node('C')).toMatchObject({ role: { name: 'follower' }, currentTerm: 1 })
  })

  test('M10: the leader stops replicating to an unresponsive removed node after five seconds', () => {
    const cluster = started().crash('C').change('A', ['A', 'B']).pass(4_900)
    expect(progress(cluster, 'A').has('C')).toBe(true)
    cluster.pass(200)
    expect(progress(cluster, 'A').has('C')).toBe(false)
  })

  test('M10 E12: a removed node that never learned of its removal causes no election', () => {
    const cluster = started().cut(['A', 'B'], ['C']).change('A', ['A', 'B']).pass(10_000).heal().pass(10_000)
    expect(cluster.leader).toBe('A')
    expect(cluster.node('A').currentTerm).toBe(1)
  })

  test('M1 E14: a learner receives the log, and can be elected once it is promoted', () => {
    const cluster = started(['L']).propose('A', 'milk').settle().heartbeat('A').settle()
    expect(cluster.applied('L')).toEqual(['milk'])
    cluster
      .change('A', [...ABC, 'L'])
      .settle()
      .heartbeat('A')
      .settle()
      .crash('A')
      .timeout('L')
      .settle()
    expect(cluster.leader).toBe('L')
  })

  test('M7: a new member receives the log from the first entry', () => {
    const cluster = Cluster.with(['A'], { strangers: ['X'] })
      .timeout('A')
      .propose('A', 'one', 'two')
      .change('A', ['A'], ['X'])
      .settle()
    expect(cluster.picture).toBe(lines('A leader    t1  1 1 1 1 |', 'X follower  t1  1 1 1 1 |'))
    cluster.change('A', ['A', 'X']).settle()
    expect(voters(cluster, 'X')).toEqual(['A', 'X'])
  })
})

describe('removed nodes', () => {
  const isTracked = (cluster: Cluster, id: string): boolean => {
    const { role } = cluster.node('A')
    return role.name === 'leader' && role.progress.has(id)
  }

  test('M10: the leader keeps replicating to a removed node that has the removal entry but not its commit', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
      .change('A', ['A', 'C'])
    cluster.deliver({ to: 'B' }).deliver({ from: 'B' })
    expect(cluster.node('B').log.lastIndex).toBe(2)
    expect(isTracked(cluster, 'B')).toBe(true)
    cluster.settle().heartbeat('A').settle()
    expect(cluster.node('B').commitIndex).toBe(2)
    expect(isTracked(cluster, 'B')).toBe(false)
  })

  test('M10: a removed node that is added again is not dropped when its removal timeout expires', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
      .crash('C')
      .change('A', ['A', 'B'])
      .settle()
      .advance(100)
      .change('A', ['A', 'B'], ['C'])
      .settle()
    const { role } = cluster.node('A')
    expect(role.name === 'leader' && role.progress.get('C')!.since, 'it is not silent yet').toBe(cluster.now)
    cluster.pass(6_000)
    expect(isTracked(cluster, 'C')).toBe(true)
    cluster.restart('C').pass(1_000)
    expect(cluster.node('C').log.lastIndex).toBe(cluster.node('A').log.lastIndex)
  })

  test('M10: the leader drops an unresponsive removed node after exactly five seconds', () => {
    const isTracked = [4_999, 5_000].map((ms) => {
      const cluster = Cluster.of(...ABC)
        .timeout('A')
        .settle()
        .crash('C')
        .change('A', ['A', 'B'])
        .advance(ms)
        .act('A', { type: 'wake' })
      const { role } = cluster.node('A')
      return role.name === 'leader' && role.progress.has('C')
    })
    expect(isTracked).toEqual([true, false])
  })

  test('M2: isRemoved is true only when a committed configuration excludes the node and no change is in flight', () => {
    const of = (next: Configuration, index: number): RaftNode => ({
      ...draw('A follower t1  1 1 | 1', ABC),
      configurations: [{ index, configuration: next }],
    })
    const committed = of(configuration(ABC, ['L']), 2)
    expect(['A', 'L', 'X'].map((id) => isRemoved(committed, id))).toEqual([false, false, true])
    expect(isRemoved(of(configuration(ABC), 3), 'X'), 'a change is in flight').toBe(false)
    expect(isRemoved(of(configuration([]), 0), 'X'), 'nothing is known yet').toBe(false)
  })
})

describe('uncommitted configurations at a learner', () => {
  const configurationEntry = (index: number, ...voters: readonly string[]): Entry => {
    return { index, term: 5, time: 0, body: { type: 'configuration', configuration: configuration(voters, ['A']) } }
  }
  const stranger = start('A', { currentTerm: 0, votedFor: null, entries: [], commitIndex: 0 }, SETTINGS, NOW)
  const withCommitIndex = (leaderCommit: number): RaftNode => {
    const message = appendEntries({
      entries: [configurationEntry(1, 'B'), configurationEntry(2, 'B', 'C')],
      leaderCommit,
    })
    return step(stranger, [{ type: 'message', message }], NOW).node
  }

  test('M2: a node retains all uncommitted configurations and the latest committed one', () => {
    expect(
      [0, 1, 2].map((leaderCommit) => withCommitIndex(leaderCommit).configurations.map(({ index }) => index)),
    ).toEqual([[1, 2], [1, 2], [2]])
  })

  test('E14: a learner does not campaign while a change is in flight, with or without a previous configuration', () => {
    const first = step(
      stranger,
      [{ type: 'message', message: appendEntries({ entries: [configurationEntry(1, 'B')] }) }],
      NOW,
    ).node
    for (const node of [first, withCommitIndex(0), withCommitIndex(1)]) {
      const woken = step(node, [{ type: 'wake' }], { now: node.role.deadline, random: 0 }).node
      expect(woken).toMatchObject({ currentTerm: 5, role: { name: 'follower' } })
    }
  })
})
