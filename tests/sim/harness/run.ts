/** Runs one seed of the full-stack simulation: a fault phase, the liveness check, and offline stretches. */
import { FaultInjector } from './fault-injector.ts'
import { GuardedCluster } from './guarded-cluster.ts'
import { checkLiveness } from './liveness-check.ts'
import { OfflineStretches } from './offline-stretches.ts'
import { phoneInCluster } from './phones.ts'
import { untilViolated } from './violated.ts'
import { EffectChecker } from '../checkers/effect-checker.ts'
import { SESSIONS } from '../../../shared/limits.ts'
import { Cluster } from '../../../shared/sim/cluster.ts'
import type { NetworkFactory } from '../../../shared/sim/cluster.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import {
  describeFault,
  drawFaults,
  drawSuspensions,
  drawVisibilityFaults,
  FIRST_SUSPEND_SEED,
  isVisibilityFault,
} from './fault-schedule.ts'
import type { Fault } from './fault-schedule.ts'
import { drawProfile } from '../../../shared/sim/parameters.ts'
import type { PageOwner } from '../../../shared/sim/page.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'
import type { RunResult } from './run-result.ts'
import { startSectionEditing } from './section-editing.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import type { Trace, Violation } from '../../../shared/sim/simulation.ts'

export interface RunOptions {
  readonly seed: number
  readonly trace?: Trace
  /** Called with every transition of every node, in order. */
  readonly transition?: PageOwner['transition']
  /** See `SimulationOptions.drain`. */
  readonly drain?: () => Promise<void>
  /** Replaces parts of the profile that the seed draws. */
  readonly profile?: Partial<Profile>
  /** Replaces the faults that the seed draws. Tabs report their visibility only if one of these hides a tab. */
  readonly faults?: readonly Fault[]
  /** Creates the network, instead of the simplified default. */
  readonly surround?: NetworkFactory
  /** Users also add, convert and move headings, sort, and clear the suggestions. */
  readonly hasSections?: boolean
}

/** Everything that determines a run. */
export interface Schedule {
  readonly seed: number
  readonly profile: Profile
  readonly faults: readonly Fault[]
}

export interface FullStackResult extends RunResult {
  /** The first violation that was tolerated, for example because a profile was cloned. Null in most runs. */
  readonly tolerated: Violation | null
  /** Leadership transfers away from a hidden browser (L13). */
  readonly hiddenTransfers: number
  /** Refused texts that had to be offered. */
  readonly offers: number
  /** With `hasSections`, how many commands of each kind took effect. */
  readonly effects?: EffectChecker['counts']
}

const BUDGET = 400_000
const HIDE_EVERY_MS = 1_500

/** The profile and faults of a seed. Faults are drawn in advance, so removing one does not change the others. */
export function scheduleOf(seed: number, given: Pick<RunOptions, 'profile' | 'faults'> = {}): Schedule {
  const profile = { ...drawProfile(new Prng(seed, 'profile')), ...given.profile }
  const suspensions = seed < FIRST_SUSPEND_SEED ? [] : drawSuspensions(new Prng(seed, 'suspensions'), profile)
  const period = { from: profile.quiet, to: profile.quiet + profile.chaos, every: HIDE_EVERY_MS }
  const visibility = drawVisibilityFaults(new Prng(seed, 'visibility'), period)
  const faults = given.faults ?? [...drawFaults(new Prng(seed, 'plan'), profile), ...suspensions, ...visibility]
  return { seed, profile, faults }
}

export async function runSeed({
  seed,
  trace,
  drain,
  transition,
  surround,
  ...given
}: RunOptions): Promise<FullStackResult> {
  const simulation = new Simulation({
    seed,
    budget: BUDGET,
    trace: trace ?? null,
    ...(drain === undefined ? {} : { drain }),
  })
  const { profile, faults } = scheduleOf(seed, given)
  if (simulation.isTracing) {
    simulation.trace('seed', `${seed} ${JSON.stringify(profile)}`)
    for (const fault of faults) simulation.trace('plan', describeFault(fault))
  }
  const reportsVisibility = faults.some(({ kind }) => isVisibilityFault(kind))
  const observe: PageOwner['transition'] = (one, page, now) => {
    injector.visibility.observe(one, page)
    transition?.(one, page, now)
  }
  const cluster = new GuardedCluster(simulation, { ...profile, reportsVisibility }, observe, surround)
  const injector = new FaultInjector(cluster)
  void cluster.createList(cluster.newMachine())
  injector.plan(faults)
  const end = profile.quiet + profile.chaos
  cluster.clients.startEditing(() => cluster.pages, profile.commandEvery, end)
  cluster.readers.startReading(() => cluster.pages, 2 * profile.commandEvery, end)
  const effects = given.hasSections === true ? new EffectChecker(cluster) : null
  if (effects !== null) startSectionEditing(cluster, end)
  await simulation.run(end)
  if (simulation.violation === null) await checkLiveness(cluster, injector)
  if (simulation.violation === null) effects?.checkPages()
  const isScripted = (surround ?? given.profile ?? given.faults) !== undefined
  if (simulation.violation === null && !isScripted) await untilViolated(() => editOffline(cluster))
  const { violation, tolerated, steps } = simulation
  const { invariants, oracle } = cluster
  return {
    seed,
    violation,
    tolerated,
    steps,
    commits: invariants.lastCommitted,
    reigns: invariants.electionCount,
    answered: oracle.answered,
    hiddenTransfers: injector.visibility.transfers,
    offers: cluster.authors.offers,
    ...(effects && { effects: effects.counts }),
  }
}

/** Where the phone's sessions could expire, or a clone may keep the cluster from agreeing, it gets a new list. */
async function editOffline(used: Cluster): Promise<void> {
  const { simulation, profile, copies } = used
  const isUsable =
    !copies.areLive && profile.sessions.count === SESSIONS.count && profile.sessions.idle === SESSIONS.idle
  const cluster = isUsable ? used : new Cluster(simulation, { ...profile, sessions: SESSIONS })
  if (!isUsable) {
    for (const page of used.pages) page.crash()
    cluster.calm()
    simulation.after(0, () => void cluster.createList(cluster.newMachine()))
    await simulation.run(simulation.now + 1_000)
  }
  await new OfflineStretches(phoneInCluster(cluster)).run()
}
