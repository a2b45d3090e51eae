/**
 * A random walk over a scripted cluster: a seed picks each next event among all possible ones. The invariants are
 * checked after every step.
 */
import { configurationOf } from '../../shared/raft/node.ts'
import { PACE_MAX } from '../../shared/raft/adaptive-timeout.ts'
import { membersOf } from '../../shared/raft/quorum.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import { Cluster } from './cluster.ts'
import { prngOf } from './prng.ts'

export interface Walk {
  readonly voters: readonly NodeId[]
  readonly learners?: readonly NodeId[]
  readonly steps: number
  readonly preVote?: boolean
  /** Also add and remove members. */
  readonly changes?: boolean
  readonly farewells?: boolean
}

type WeightedAction = readonly [weight: number, act: (cluster: Cluster, id: NodeId, count: number) => unknown]

export function walk(
  seed: number,
  { voters, learners = [], steps, preVote = true, changes = false, farewells = false }: Walk,
): Cluster {
  const prng = prngOf(seed)
  const below = (limit: number): number => Math.floor(prng() * limit)
  const any = <T>(of: readonly T[]): T => of[below(of.length)]!
  const cluster = Cluster.with(voters, { learners, settings: { preVote }, seed })
  cluster.slow(...cluster.ids)
  const actions = [...ACTIONS, ...(changes ? CHANGES(any) : []), ...(farewells ? FAREWELLS : [])]
  const total = actions.reduce((sum, [weight]) => sum + weight, 0)
  for (let count = 0; count < steps; count++) {
    if (prng() < 0.75 && cluster.network.queue.length > 0) {
      const roll = prng()
      if (roll < 0.05) cluster.receive(any(cluster.network.queue))
      else if (roll < 0.1) cluster.network.take(below(cluster.network.queue.length))
      // Deliver mostly in order, or nothing would ever commit.
      else cluster.receive(cluster.network.take(prng() < 0.85 ? 0 : below(cluster.network.queue.length)))
      continue
    }
    let left = prng() * total
    const [, act] = actions.find(([weight]) => (left -= weight) < 0) ?? actions[0]!
    act(cluster, any(cluster.ids), count)
  }
  return cluster
}

/** Ends all faults: every node is up, and disks are fast. */
export function endFaults(cluster: Cluster): Cluster {
  cluster.heal().fast(...cluster.ids)
  for (const id of cluster.ids) if (cluster.isDown(id)) cluster.restart(id)
  // The longest adaptive election timeout is twice PACE_MAX. Wait for two of them, because a clock jump may have
  // inflated a latency measurement.
  return cluster.pass(4 * PACE_MAX)
}

const isLeader = (cluster: Cluster, id: NodeId): boolean =>
  !cluster.isDown(id) && cluster.node(id).role.name === 'leader'

const ACTIONS: readonly WeightedAction[] = [
  [3, (cluster, id) => !cluster.isDown(id) && !isLeader(cluster, id) && cluster.timeout(id)],
  [10, (cluster, id) => isLeader(cluster, id) && cluster.heartbeat(id)],
  [10, (cluster, id) => !cluster.isDown(id) && cluster.propose(id, `at ${Math.round(cluster.now)}`)],
  [10, (cluster, id, count) => !cluster.isDown(id) && cluster.act(id, { type: 'read', id: count })],
  [40, (cluster, id) => !cluster.isDown(id) && cluster.saving(id) !== null && cluster.saved(id)],
  [1, (cluster, id) => !cluster.isDown(id) && cluster.crash(id)],
  [1, (cluster, id) => !cluster.isDown(id) && cluster.crash(id, { landed: true })],
  [20, (cluster, id) => cluster.isDown(id) && cluster.restart(id)],
  [1, (cluster, id) => !cluster.isDown(id) && cluster.act(id, { type: 'suspended' })],
  [1, (cluster) => cluster.advance(400)],
  [
    1,
    (cluster, id) =>
      cluster.cut(
        [id],
        cluster.ids.filter((other) => other !== id),
      ),
  ],
  [6, (cluster) => cluster.heal()],
]

const FAREWELLS: readonly WeightedAction[] = [[2, (cluster, id) => !cluster.isDown(id) && cluster.leave(id)]]

/** Actions in which a leader changes the configuration by one member, or transfers leadership. */
const CHANGES = (any: <T>(of: readonly T[]) => T): readonly WeightedAction[] => [
  [
    10,
    (cluster, id) => {
      if (!isLeader(cluster, id)) return
      const configuration = configurationOf(cluster.node(id))
      const voters = configuration.voters.map(({ node }) => node)
      const learners = configuration.learners.map(({ node }) => node)
      const chosen = any(cluster.ids)
      if (voters.includes(chosen)) {
        cluster.change(
          id,
          voters.filter((voter) => voter !== chosen),
          learners,
        )
      } else if (learners.includes(chosen)) {
        cluster.change(
          id,
          [...voters, chosen],
          learners.filter((learner) => learner !== chosen),
        )
      } else cluster.change(id, voters, [...learners, chosen])
    },
  ],
  [
    3,
    (cluster, id) => {
      if (isLeader(cluster, id)) cluster.transfer(id, any(membersOf(configurationOf(cluster.node(id)))).node)
    },
  ],
]
