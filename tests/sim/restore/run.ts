/**
 * One run in which the storage of servers and browsers is restored, emptied or damaged, and users press Keep, Stop and "Go on without it".
 * In the end everybody opens the list. See `StateChecker` and `EditChecker` for the invariants.
 */
import { isLed } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { REPLICA } from '../../../shared/limits.ts'
import { ListLives } from '../../../shared/list-client/list-client.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { edit, goOn } from '../recovery/workload.ts'
import { picture, profileOf } from '../recovery/run.ts'
import type { PartedVerdict } from '../recovery/run.ts'
import { World } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { Deployment } from './deployment.ts'
import { drawScenario, type Scenario } from './scenario.ts'
import { Workload } from './workload.ts'

export interface RecoveryOptions {
  readonly seed: number
  readonly trace?: Trace
  /** These parts of the scenario are not drawn from the seed. */
  readonly fixed?: Partial<Scenario>
}

/** `restored` counts all faults of storage. */
export interface RecoveryResult extends PartedVerdict {
  /** How often two members met with different states, and noticed it in time. */
  readonly diverged: number
}

const BUDGET = 400_000
const TICK: Millis = 250
/** The longest that a command may wait in a page that has a leader all the time. */
const AGREED_WITHIN: Millis = 30_000
/** How long users wait without a leader in the end before one presses "Go on without it". */
const LEADERLESS: Millis = 20_000
const UNITED_WITHIN: Millis = 240_000
/** A page looks for news in its browser's storage every five seconds. */
const SHOWN_WITHIN: Millis = 6_000

export async function runRecoverySeed({ seed, trace, fixed }: RecoveryOptions): Promise<RecoveryResult> {
  const world = new World({ seed, budget: BUDGET, trace: trace ?? null })
  // The product's settings. More frequent checksums would find a divergence that it does not.
  const profile = { ...profileOf(seed), ...REPLICA, restAfter: 10_000 }
  const deployment = new Deployment(world, profile)
  const dice = world.dice('people')
  const scenario = { ...drawScenario(world.dice('scenario')), ...fixed }
  world.trace('run', JSON.stringify(scenario))
  void deployment.foundList(deployment.newMachine())
  for (let k = scenario.servers; k > 0; k--) deployment.addKeeper()
  watch(deployment, new Map())
  await world.run(1_000)
  const workload = new Workload(deployment, scenario, dice)
  for (let k = 1; k <= 3; k++) edit(deployment, deployment.tabs[0]!, dice, `first${k}`)
  if (scenario.isKeptAtOnce) workload.keep()
  if (dice.chance(0.5)) deployment.open(deployment.newMachine())
  await world.run(5_000)
  await (scenario.usersMeet ? workload.together(50_000) : workload.visits(4 + dice.below(8)))
  await checkReunion(deployment)
  const { clusters, unions, borrowed, truth, states, storageFaults: restored } = deployment
  const counts = { clusters, survivors: truth.required.length, unions, listed: truth.listed, restored, borrowed }
  return { seed, violation: world.violation, steps: world.steps, diverged: states.tolerated, ...counts }
}

/** `waiting`: since when the oldest command of each page has waited beside a leader. */
function watch(deployment: Deployment, waiting: ReadonlyMap<string, Millis>): void {
  const { world, tabs } = deployment
  deployment.tick()
  const still = new Map<string, Millis>()
  for (const { name, tab, life, isFrozen } of tabs) {
    const [oldest] = life?.proposals.pending() ?? []
    if (oldest === undefined || isFrozen || !isLed(life!.host.main)) continue
    const command = `${oldest.session}.${oldest.seq} of ${name} (${tab})`
    const since = waiting.get(command) ?? world.now
    still.set(command, since)
    if (world.now - since >= AGREED_WITHIN) world.fail('no edit is stuck', `${command} waits beside a leader\n${picture(deployment)}`)
  }
  world.after(TICK, () => watch(deployment, still))
}

/** All machines are up and connected. They must unite by themselves, unless there is no leader at all. */
async function checkReunion(deployment: Deployment): Promise<void> {
  const { world, browsers } = deployment
  // A server that is shutting down may still be restored.
  await world.run(world.now + 3_000)
  if (world.violation !== null) return
  world.trace('run', 'everybody opens the list')
  deployment.heal()
  for (const page of deployment.pages) page.thaw()
  for (const machine of browsers) if (machine.pages.length === 0) deployment.open(machine, machine.tabs[0])
  if (!(await unite(deployment))) return
  const dice = world.dice('last edits')
  for (const page of deployment.tabs) edit(deployment, page, dice, `last${page.tab}w`)
  await world.run(world.now + SHOWN_WITHIN)
  if (await unite(deployment)) deployment.checkEdits()
}

/** False after a violation, and if faults have destroyed every copy of the list. */
async function unite(deployment: Deployment): Promise<boolean> {
  const { world } = deployment
  const end = world.now + UNITED_WITHIN
  let ledAt = world.now
  while (world.violation === null && !isUnited(deployment)) {
    if (deployment.pages.some(leads)) ledAt = world.now
    if (world.now - ledAt >= LEADERLESS) {
      if (deployment.copies.length === 0 && deployment.truth.required.length === 0) return false
      if (isIntact(deployment)) world.fail('a leader without a press', picture(deployment))
      const page = deployment.tabs.find(({ life }) => life instanceof ListLives && life.canGoOn)
      if (page !== undefined) goOn(deployment, page)
      ledAt = world.now
    }
    if (world.now >= end) world.fail('all unite', picture(deployment))
    await world.run(world.now + TICK)
  }
  return world.violation === null
}

/** Every voter is here, or was a keeper that is stopped (K12) or damaged (K20). A guest forgets that it pressed Stop. */
function isIntact({ storageFaults, damaged, browsers }: Deployment): boolean {
  return storageFaults === damaged && browsers.every(({ isGuest }) => !isGuest)
}

function isUnited({ pages, keepers }: Deployment): boolean {
  const isSettled = ({ life }: SimPage): boolean =>
    life instanceof ListLives && life.phase.at === 'here' && life.proposals.count === 0 && life.areCopiesIn
  return (
    keepers.every(({ isReady, keeps, machine }) => isReady && keeps === machine.pages.length > 0) &&
    pages.every(isSettled) &&
    new Set(pages.map(({ life }) => `${life?.host.cluster} ${life?.replica.lastApplied}`)).size === 1 &&
    pages.filter(leads).length === 1
  )
}

function leads({ nodes }: SimPage): boolean {
  return nodes.some(({ role }) => role.name === 'leader')
}
