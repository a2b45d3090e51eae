/**
 * One run in which the storage of servers and browsers is restored, emptied or damaged, and users press Keep, Stop and
 * "Go on without it". At the end, every browser opens the list. See `StateChecker` and `EditChecker` for the
 * invariants.
 */
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { REPLICA } from '../../../shared/limits.ts'
import { ListClient } from '../../../shared/list-client/list-client.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { edit, pressForceNewCluster } from '../recovery/workload.ts'
import { describeBrowsers, profileOf } from '../recovery/run.ts'
import type { QuorumLossResult } from '../recovery/run.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { Subscribers } from '../harness/subscribers.ts'
import { Deployment } from './deployment.ts'
import { drawScenario, type Scenario } from './scenario.ts'
import { Workload } from './workload.ts'

export interface RecoveryOptions {
  readonly seed: number
  readonly trace?: Trace
  /** These parts of the scenario are not drawn from the seed. */
  readonly fixed?: Partial<Scenario>
}

/** The result of a run. Here `restored` counts all storage faults. */
export interface RecoveryResult extends QuorumLossResult {
  /** How many times two members met with different states and detected that in time. */
  readonly diverged: number
}

const BUDGET = 400_000
const TICK: Millis = 250
/** The longest that a command may stay pending in a page that continuously has a leader. */
const AGREED_WITHIN: Millis = 30_000
/** At the end, how long users wait without a leader before one presses "Go on without it". */
const LEADERLESS: Millis = 20_000
const MERGED_WITHIN: Millis = 240_000
/** Time for a page to notice changes in its browser's storage, which it polls every five seconds. */
const SHOWN_WITHIN: Millis = 6_000

export async function runRecoverySeed({ seed, trace, fixed }: RecoveryOptions): Promise<RecoveryResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  // Uses the production replica settings: more frequent checksums would detect divergence that production misses.
  const profile = { ...profileOf(seed), ...REPLICA, restAfter: 10_000 }
  const deployment = new Deployment(simulation, profile)
  const prng = simulation.prng('people')
  const scenario = { ...drawScenario(simulation.prng('scenario'), fixed?.isEncrypted), ...fixed }
  simulation.trace('run', JSON.stringify(scenario))
  void deployment.createList(deployment.newMachine())
  for (let k = scenario.servers; k > 0; k--) deployment.addKeeper(scenario.isEncrypted === true)
  watch(deployment, new Map())
  const subscribers = new Subscribers(simulation, () => deployment.tabs)
  await simulation.run(1_000)
  const workload = new Workload(deployment, scenario, prng)
  for (let k = 1; k <= 3; k++) edit(deployment, deployment.tabs[0]!, prng, `first${k}`)
  if (scenario.isKeptAtOnce) workload.keep()
  if (prng.chance(0.5)) deployment.open(deployment.newMachine())
  await simulation.run(5_000)
  await (scenario.usersMeet ? workload.together(50_000) : workload.visits(4 + prng.below(8)))
  subscribers.stop()
  await checkMerge(deployment)
  await subscribers.check()
  const { clusters, unions, borrowed, truth, states, storageFaults: restored } = deployment
  const counts = { clusters, survivors: truth.required.length, unions, listed: truth.listed, restored, borrowed }
  const { violation, steps } = simulation
  return { seed, violation, steps, diverged: states.tolerated, offers: deployment.authors.offers, ...counts }
}

/**
 * Ticks the deployment and checks that no edit is stuck. `waiting`: since when each page's oldest command has been
 * pending with a leader.
 */
function watch(deployment: Deployment, waiting: ReadonlyMap<string, Millis>): void {
  const { simulation, tabs } = deployment
  deployment.tick()
  const still = new Map<string, Millis>()
  for (const { name, tab, client, isFrozen } of tabs) {
    const [oldest] = client?.proposals.pending() ?? []
    if (oldest === undefined || isFrozen || !hasKnownLeader(client!.host.main)) continue
    const command = `${oldest.session}.${oldest.seq} of ${name} (${tab})`
    const since = waiting.get(command) ?? simulation.now
    still.set(command, since)
    if (simulation.now - since >= AGREED_WITHIN) {
      simulation.fail('no edit is stuck', `${command} waits beside a leader\n${describeBrowsers(deployment)}`)
    }
  }
  simulation.after(TICK, () => watch(deployment, still))
}

/** Heals everything and checks that all clusters merge. Users force a new cluster only if there is no leader at all. */
async function checkMerge(deployment: Deployment): Promise<void> {
  const { simulation, browsers } = deployment
  // A server that is shutting down may still be restored.
  await simulation.run(simulation.now + 3_000)
  if (simulation.violation !== null) return
  simulation.trace('run', 'everybody opens the list')
  deployment.heal()
  for (const page of deployment.pages) page.thaw()
  for (const machine of browsers) if (machine.pages.length === 0) deployment.open(machine, machine.tabs[0])
  if (!(await runUntilMerged(deployment))) return
  const prng = simulation.prng('last edits')
  for (const page of deployment.tabs) edit(deployment, page, prng, `last${page.tab}w`)
  await simulation.run(simulation.now + SHOWN_WITHIN)
  if (await runUntilMerged(deployment)) deployment.checkEdits()
}

/**
 * Runs until all clusters have merged. Returns false after a violation, or if faults have destroyed every copy of the
 * list.
 */
async function runUntilMerged(deployment: Deployment): Promise<boolean> {
  const { simulation } = deployment
  const end = simulation.now + MERGED_WITHIN
  let lastLeaderAt = simulation.now
  while (simulation.violation === null && !isMerged(deployment)) {
    if (deployment.pages.some(leads)) lastLeaderAt = simulation.now
    if (simulation.now - lastLeaderAt >= LEADERLESS) {
      if (deployment.copies.length === 0 && deployment.truth.required.length === 0) return false
      if (isIntact(deployment)) simulation.fail('a leader without a press', describeBrowsers(deployment))
      const page = deployment.tabs.find(({ client }) => client instanceof ListClient && client.canForceNewCluster)
      if (page !== undefined) pressForceNewCluster(deployment, page)
      lastLeaderAt = simulation.now
    }
    if (simulation.now >= end) simulation.fail('all unite', describeBrowsers(deployment))
    await simulation.run(simulation.now + TICK)
  }
  return simulation.violation === null
}

/**
 * True if no user action should be needed: every voter is present, or was a keeper that is stopped (K12) or damaged
 * (K20). Guests rule that out, because a guest forgets that it pressed Stop.
 */
function isIntact({ storageFaults, damaged, browsers }: Deployment): boolean {
  return storageFaults === damaged && browsers.every(({ isGuest }) => !isGuest)
}

function isMerged({ pages, keepers }: Deployment): boolean {
  const isSettled = ({ client }: SimPage): boolean =>
    client instanceof ListClient && client.phase.at === 'here' && client.proposals.count === 0 && client.isReconciled
  return (
    keepers.every(({ isReady, keeps, machine }) => isReady && keeps === machine.pages.length > 0) &&
    pages.every(isSettled) &&
    new Set(pages.map(({ client }) => `${client?.host.cluster} ${client?.replica.lastApplied}`)).size === 1 &&
    pages.filter(leads).length === 1
  )
}

function leads({ nodes }: SimPage): boolean {
  return nodes.some(({ role }) => role.name === 'leader')
}
