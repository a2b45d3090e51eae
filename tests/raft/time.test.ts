import { describe, expect, test } from 'vitest'
import { step } from '../../shared/raft/step.ts'
import { Cluster, draw } from '../support/cluster.ts'

const times = (cluster: Cluster, id: string): number[] =>
  cluster
    .node(id)
    .log.slice(1)
    .map(({ time }) => time)

describe('log time', () => {
  test("T1: log time advances with the leader's clock, and entries from one step share one time", () => {
    const cluster = Cluster.of('A').timeout('A')
    cluster.advance(120).propose('A', 'one', 'two').advance(30).propose('A', 'three')
    expect(times(cluster, 'A')).toEqual([0, 120, 120, 150])
  })

  test('T1: log time never decreases, even if the clocks of successive leaders differ by hours', () => {
    const cluster = Cluster.of('A', 'B', 'C')
    cluster.now = 10_000_000
    for (let round = 0; round < 12; round++) {
      cluster
        .timeout('ABC'[round % 3]!)
        .settle()
        .advance(round * 7)
        .propose('ABC'[round % 3]!, `${round}`)
        .settle()
      cluster.crash('ABC'[round % 3]!)
      cluster.now -= 500_000
      cluster.restart('ABC'[round % 3]!).pass(0)
      for (const id of ['A', 'B', 'C']) cluster.act(id, { type: 'suspended' })
    }
    const all = times(cluster, 'A')
    expect(all).toEqual(all.toSorted((a, b) => a - b))
  })

  test('T2: one entry advances log time by at most ten seconds, so a suspension is skipped', () => {
    const cluster = Cluster.of('A')
      .timeout('A')
      .advance(3_600_000)
      .propose('A', 'late')
      .advance(5)
      .propose('A', 'soon after')
    expect(times(cluster, 'A')).toEqual([0, 10_000, 10_005])
  })

  test('T3: a new leader continues log time from the last entry', () => {
    const cluster = Cluster.of('A', 'B').timeout('A').settle().advance(40).propose('A', 'one').settle()
    cluster.advance(90_000).transfer('A', 'B').settle().advance(3).propose('B', 'two')
    expect(times(cluster, 'B')).toEqual([0, 40, 40, 43])
  })

  test('T4: log time accumulates fractions of a millisecond', () => {
    const cluster = Cluster.of('A').timeout('A')
    for (let count = 0; count < 1_000; count++) cluster.advance(0.3).propose('A', 'tick').act('A', { type: 'wake' })
    const last = times(cluster, 'A').at(-1)!
    expect(last).toBeGreaterThanOrEqual(299)
    expect(last).toBeLessThanOrEqual(300)
  })

  test("T4: a refused proposal does not advance the base of the leader's log time", () => {
    const leader = draw('A leader t4  1 |', ['A', 'B', 'C'])
    const full = { ...leader, settings: { ...leader.settings, uncommittedMax: 0 } }
    const command = Cluster.of('A').command('A', 'milk')
    const { node, output } = step(full, [{ type: 'proposal', commands: [command] }], { now: 700, random: 0 })
    expect(output.refused).toMatchObject([{ reason: 'busy' }])
    expect(node.role).toMatchObject({ name: 'leader', stampedAt: 0 })
  })
})

describe('deadlines', () => {
  test("T5: a step's wake time is the next election deadline, heartbeat or transfer deadline", () => {
    const follower = step(draw('A follower t1  1 |', ['A', 'B']), [], { now: 0, random: 0 })
    expect(follower.output.wake).toBe(225)

    const leader = step(draw('A leader t1  1 |', ['A', 'B']), [{ type: 'wake' }], { now: 0, random: 0 })
    expect(leader.output.wake).toBe(50)

    const handing = step(leader.node, [{ type: 'transfer', to: 'B' }], { now: 10, random: 0 })
    expect(handing.output.wake).toBe(50)
    const late = step(handing.node, [{ type: 'wake' }], { now: 290, random: 0 })
    expect(late.output.wake, 'the transfer ends before the next heartbeat').toBe(310)
  })

  test('T5: a step does not modify the node that it was given', () => {
    const before = draw('A leader t1  1 |', ['A', 'B'])
    const serialized = JSON.stringify([
      before.currentTerm,
      before.log.lastIndex,
      [...(before.role as { progress: ReadonlyMap<string, unknown> }).progress],
    ])
    step(
      before,
      [{ type: 'proposal', commands: [{ header: { session: 's', seq: 1, settled: 0 }, bytes: new Uint8Array() }] }],
      {
        now: 60,
        random: 0,
      },
    )
    expect(
      JSON.stringify([
        before.currentTerm,
        before.log.lastIndex,
        [...(before.role as { progress: ReadonlyMap<string, unknown> }).progress],
      ]),
    ).toBe(serialized)
    expect(before.log.at(2)).toBe(null)
  })
})
