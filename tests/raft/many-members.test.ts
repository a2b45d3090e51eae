/** Timing in large clusters with few voters. */
import { expect, test } from 'vitest'
import { Cluster } from '../support/cluster.ts'
import { DelayedNetwork } from '../support/cluster-latency.ts'

/** A leads, B and C also vote, and the rest are learners. */
function clusterOf(members: number): Cluster {
  const learners = Array.from({ length: members - 3 }, (_, k) => `L${k}`)
  return Cluster.with(['A', 'B', 'C'], { learners }).timeout('A').settle()
}

/** The times between the messages to a member in the last two seconds. */
function intervals(cluster: Cluster, to: string): ReadonlySet<number> {
  const times = cluster.network.sent.flatMap((message) =>
    message.type === 'AppendEntries' && message.to === to && message.sentAt > cluster.now - 2_000
      ? [message.sentAt]
      : [],
  )
  return new Set(times.slice(1).map((time, k) => time - times[k]!))
}

test.each([
  [8, 150, 50],
  [10, 450, 150],
  [40, 1_950, 650],
])(
  'E31: %i members use a timeout of %i ms and a %i ms heartbeat, and entries are still sent immediately',
  (members, pace, heartbeat) => {
    const cluster = clusterOf(members)
    const links = new DelayedNetwork(cluster, () => 5).pass(4_000)
    for (const member of ['B', 'L0']) expect(intervals(cluster, member)).toEqual(new Set([heartbeat]))
    expect(new Set(cluster.ids.map((id) => cluster.node(id).pace))).toEqual(new Set([pace]))
    cluster.propose('A', 'x')
    links.pass(50)
    expect(cluster.ids.map((id) => cluster.applied(id))).toEqual(cluster.ids.map(() => ['x']))
  },
)

test('E31: forty members keep their leader when every message suddenly takes three seconds', () => {
  const cluster = clusterOf(40)
  let delay = 5
  const links = new DelayedNetwork(cluster, () => delay).pass(2_000)
  const { currentTerm } = cluster.node('A')
  delay = 3_000
  cluster.propose('A', 'x')
  links.pass(15_000)
  expect(cluster.node('A')).toMatchObject({ currentTerm, role: { name: 'leader' } })
  expect(cluster.ids.map((id) => cluster.applied(id))).toEqual(cluster.ids.map(() => ['x']))
})
