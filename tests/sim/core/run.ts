/**
 * The core-only simulation: Raft cores with a disk, a clock and a network, but no encoding, tabs or lists. It checks
 * the same invariants as the full-stack simulation, over many more steps in the same time.
 */
import { configurationOf, configurationsIn } from '../../../shared/raft/node.ts'
import { isMember, isQuorum } from '../../../shared/raft/quorum.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { CoreSimCluster } from './cluster.ts'
import { drawCoreProfile } from './parameters.ts'
import type { TimedServer } from './timed-server.ts'
import { CoreFaultInjector } from './fault-injector.ts'

/** How many steps run with faults, and how many in total. */
const FAULT_STEPS = 6_000
const BUDGET = 100_000
/** Time limit of the fault phase, for runs with few steps, such as when all nodes are down. */
const FAULT_PHASE_MS: Millis = 600_000
/** Wait after the fault phase, longer than any freeze. */
const DRAIN_MS: Millis = 4_000
const STEP: Millis = 50
const SETTLE: Millis = 60_000
/** Interval between probe proposals. With a shorter one, small batches would never catch up. */
const PROBE_MS: Millis = 2_000

export async function runCoreSeed({
  seed,
  trace = null,
}: {
  readonly seed: number
  readonly trace?: Trace | null
}): Promise<RunResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace })
  const profile = drawCoreProfile(new Prng(seed, 'bare profile'))
  if (simulation.isTracing) simulation.trace('seed', `${seed} ${JSON.stringify(profile)}`)
  const cluster = new CoreSimCluster(simulation, profile)
  const injector = new CoreFaultInjector(cluster)
  await simulation.run(FAULT_PHASE_MS, () => simulation.steps >= FAULT_STEPS)
  injector.end()
  // Wait until all requested configuration changes have arrived, so that none arrives after the nodes that it needs are
  // down for good.
  await simulation.run(simulation.now + DRAIN_MS)
  await checkProgress(cluster, randomQuorum(cluster))
  await checkProgress(cluster, cluster.servers)
  await waitFor(cluster, 'equal logs, one leader', () => areEqual(cluster))
  const { invariants, answered } = cluster
  return {
    seed,
    violation: simulation.violation,
    steps: simulation.steps,
    commits: invariants.lastCommitted,
    reigns: invariants.electionCount,
    answered,
  }
}

/** Liveness check: with these servers up and the others down, a new command must commit. */
async function checkProgress(cluster: CoreSimCluster, up: readonly TimedServer[]): Promise<void> {
  const { simulation, invariants, profile } = cluster
  // Without pre-vote there is no leader stickiness, so a removed node that does not know of its removal would disrupt
  // the others forever (dissertation §4.2.3).
  const isUp = (server: TimedServer): boolean =>
    up.includes(server) && (profile.settings.preVote || isMember(invariants.configuration, server.id))
  for (const server of cluster.servers) {
    if (isUp(server)) server.start()
    else server.crash()
  }
  let last: string | null = null
  let probeAt = simulation.now
  await waitFor(cluster, `${up.map(({ id }) => id).join()} go on`, () => {
    if (last !== null && cluster.isCommitted(last)) return true
    for (const server of cluster.servers.filter(isUp)) server.start()
    if (simulation.now < probeAt) return false
    for (const leader of cluster.leaders) last = cluster.propose(leader)
    probeAt = simulation.now + PROBE_MS
    return false
  })
}

/** A random set of servers that holds a majority of the voters in every configuration that may be in force. */
function randomQuorum({ servers, invariants, prng }: CoreSimCluster): readonly TimedServer[] {
  const stored = servers.flatMap(({ durable, core }) => [
    ...configurationsIn(durable.entries, durable.compaction?.snapshot),
    ...(core?.configurations ?? []),
  ])
  const committed = stored.filter(({ configuration }) => configuration === invariants.configuration)
  const since = Math.max(0, ...committed.map(({ index }) => index))
  const mayBe = [
    invariants.configuration,
    ...stored.filter(({ index }) => index > since).map(({ configuration }) => configuration),
  ]
  const enough: TimedServer[] = []
  for (const server of servers.map((one) => ({ one, at: prng.next() })).toSorted((a, b) => a.at - b.at)) {
    enough.push(server.one)
    if (mayBe.every((configuration) => isQuorum(configuration, (id) => enough.some((one) => one.id === id)))) break
  }
  return enough
}

function areEqual({ leaders, servers, invariants }: CoreSimCluster): boolean {
  const [leader, ...others] = leaders.map(({ core }) => core!)
  if (leader === undefined || others.length > 0) return false
  const inForce = configurationOf(leader)
  return servers.every(
    ({ id, core }) =>
      !isMember(inForce, id) ||
      (core !== null && core.commitIndex === invariants.lastCommitted && core.log.lastIndex === leader.log.lastIndex),
  )
}

async function waitFor({ simulation, servers }: CoreSimCluster, what: string, condition: () => boolean): Promise<void> {
  const end = simulation.now + SETTLE
  while (simulation.violation === null && !condition()) {
    if (simulation.now >= end) {
      return simulation.fail('progress once all is well', `never: ${what}\n${servers.map(describe).join('\n')}`)
    }
    await simulation.run(simulation.now + STEP)
  }
}

function describe({ id, core }: TimedServer): string {
  if (core === null) return `${id} is down`
  const { voters, learners } = configurationOf(core)
  const members = [voters, learners].map((some) => some.map(({ node }) => node).join()).join(' / ')
  return `${id} ${core.role.name} t${core.currentTerm} log ${core.log.lastIndex}@${core.log.lastTerm} commit ${core.commitIndex} {${members}}`
}
