/** One seed from beginning to verdict: first faults, then calm. */
import { Adversary } from './fault-injector.ts'
import { demandAgreement } from './liveness-check.ts'
import { Cluster } from '../../../shared/sim/cluster.ts'
import type { Surround } from '../../../shared/sim/cluster.ts'
import { Dice } from '../../../shared/sim/prng.ts'
import { describeFault, drawFaults } from './fault-schedule.ts'
import type { Fault } from './fault-schedule.ts'
import { drawProfile } from '../../../shared/sim/parameters.ts'
import type { PageOwner } from '../../../shared/sim/page.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'
import type { Verdict } from './run-result.ts'
import { World } from '../../../shared/sim/simulation.ts'
import type { Trace, Violation } from '../../../shared/sim/simulation.ts'

export interface RunOptions {
  readonly seed: number
  readonly trace?: Trace
  /** Called with every transition of every node, in order. */
  readonly transition?: PageOwner['transition']
  /** See WorldOptions. */
  readonly drain?: () => Promise<void>
  /** Replaces parts of the profile that the seed draws. */
  readonly profile?: Partial<Profile>
  readonly faults?: readonly Fault[]
  /** Instead of the simplified network. */
  readonly surround?: Surround
}

/** Everything that determines a run. */
export interface Schedule {
  readonly seed: number
  readonly profile: Profile
  readonly faults: readonly Fault[]
}

export interface WholeVerdict extends Verdict {
  /** The first law that was broken because a profile went on in two places. Null in all other worlds. */
  readonly tolerated: Violation | null
}

const BUDGET = 400_000

/** The profile and faults of a seed. Faults are drawn in advance, so removing one does not change the others. */
export function scheduleOf(seed: number, given: Pick<RunOptions, 'profile' | 'faults'> = {}): Schedule {
  const profile = { ...drawProfile(new Dice(seed, 'profile')), ...given.profile }
  return { seed, profile, faults: given.faults ?? drawFaults(new Dice(seed, 'plan'), profile) }
}

export async function runSeed({ seed, trace, drain, transition, surround, ...given }: RunOptions): Promise<WholeVerdict> {
  const world = new World({ seed, budget: BUDGET, trace: trace ?? null, ...(drain === undefined ? {} : { drain }) })
  const { profile, faults } = scheduleOf(seed, given)
  if (world.isTracing) {
    world.trace('seed', `${seed} ${JSON.stringify(profile)}`)
    for (const fault of faults) world.trace('plan', describeFault(fault))
  }
  const cluster = new Cluster(world, profile, transition, surround)
  const adversary = new Adversary(cluster)
  void cluster.foundList(cluster.newMachine())
  adversary.plan(faults)
  const end = profile.quiet + profile.chaos
  cluster.clients.type(() => cluster.pages, profile.commandEvery, end)
  cluster.readers.look(() => cluster.pages, 2 * profile.commandEvery, end)
  await world.run(end)
  if (world.violation === null) await demandAgreement(cluster, adversary)
  const { violation, tolerated, steps } = world
  const { laws, oracle } = cluster
  return { seed, violation, tolerated, steps, commits: laws.lastCommitted, reigns: laws.reigns, answered: oracle.answered }
}
