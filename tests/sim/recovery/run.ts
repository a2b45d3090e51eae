/**
 * One run of the quorum-loss simulation: devices are lost, users force new clusters whether needed or not, and all
 * reconnect.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { PAST_LEVEL, SESSIONS } from '../../../shared/limits.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { drawProfile } from '../../../shared/sim/parameters.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { Subscribers } from '../harness/subscribers.ts'
import { OfflineStretches } from '../harness/offline-stretches.ts'
import { phoneAmong } from '../harness/phones.ts'
import { untilViolated } from '../harness/violated.ts'
import { drawVisibilityFaults } from '../harness/fault-schedule.ts'
import { VisibilityInjector } from '../harness/visibility.ts'
import type { Browsers } from './browsers.ts'
import { sectionCommand } from './section-workload.ts'
import { resolveConflict, edit, pressForceNewCluster, randomCommand } from './workload.ts'
import type { ChooseCommand } from './workload.ts'

/** The result of a run, with counts of what it exercised. */
export interface QuorumLossResult extends Pick<RunResult, 'seed' | 'violation' | 'steps'> {
  readonly clusters: number
  /** Commands that a page showed as agreed and that some disk still had at the end. */
  readonly survivors: number
  /** Number of unions applied, summed over all pages. */
  readonly unions: number
  /** Number of changes that appeared in conflicts. */
  readonly listed: number
  /** Number of times that a browser was restored from a backup or cloned. */
  readonly restored: number
  /** Number of state transfers to new tabs while there was no leader. */
  readonly borrowed: number
  /** Number of commands of level 6 that pages applied, not counting additions and moves of items. */
  readonly sectionCommands?: number
  /** Refused texts that had to be offered. */
  readonly offers?: number
  /** Leadership transfers away from a hidden browser (L13). */
  readonly hiddenTransfers?: number
}

export interface QuorumLossOptions {
  readonly seed: number
  readonly trace?: Trace
  /** Users also add, convert and move headings, sort, and clear the suggestions. */
  readonly hasSections?: boolean
  /** By default, tabs are hidden and shown in runs without sections. */
  readonly hidesTabs?: boolean
}

/** Step limit per run. A run that needs more is in a livelock. */
const BUDGET = 200_000
const FAULT_PHASE_MS: Millis = 90_000
const HIDE_EVERY_MS: Millis = 5_000
const STEP: Millis = 250
/** The levels at which releases stored their lists. */
const STORED_LEVELS = [2, 4, 6]
/** Time limit for merging, longer than the log of a previous cluster is retained. */
const SETTLE: Millis = 200_000

export async function runQuorumLossSeed({
  seed,
  trace,
  hasSections = false,
  hidesTabs = !hasSections,
}: QuorumLossOptions): Promise<QuorumLossResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  const browsers = new CheckedBrowsers(simulation, { ...profileOf(seed), reportsVisibility: hidesTabs })
  if (seed % 4 === 0) browsers.pastLevel = simulation.prng('release').pick(STORED_LEVELS)
  if (seed % 4 === 2) browsers.heldLevel = PAST_LEVEL
  const prng = simulation.prng('people')
  const subscribers = new Subscribers(simulation, () => browsers.tabs)
  void browsers.createList(browsers.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) browsers.open(browsers.newMachine())
  await simulation.run(8_000)
  const visibility = hidesTabs ? hideTabs(browsers, simulation.now + FAULT_PHASE_MS) : null
  runWorkload(browsers, prng, simulation.now + FAULT_PHASE_MS, hasSections ? sectionCommand : randomCommand)
  await simulation.run(simulation.now + FAULT_PHASE_MS)
  subscribers.stop()
  if (simulation.violation === null) await checkClustersMerge(browsers)
  await subscribers.check()
  if (simulation.violation === null && browsers.copies.length > 0) await untilViolated(() => editOffline(browsers))
  const { violation, steps } = simulation
  const { clusters, unions, restored, borrowed, truth } = browsers
  const counts = { survivors: truth.required.length, listed: truth.listed, sectionCommands: truth.sections.commands }
  const { offers } = browsers.authors
  const hiddenTransfers = visibility?.transfers ?? 0
  return { seed, violation, steps, clusters, unions, restored, borrowed, hiddenTransfers, offers, ...counts }
}

/** Schedules the faults that hide tabs, until `end`. */
function hideTabs(browsers: Browsers, end: Millis): VisibilityInjector {
  const { simulation } = browsers
  const injector = new VisibilityInjector(browsers, () => simulation.now >= end)
  browsers.transition = (transition, page) => injector.observe(transition, page)
  const period = { from: simulation.now, to: end, every: HIDE_EVERY_MS }
  for (const fault of drawVisibilityFaults(simulation.prng('visibility'), period)) {
    simulation.at(fault.at, () => injector.inject(fault))
  }
  return injector
}

/** A new phone edits offline, perhaps in a forced cluster. All must then agree on its list. */
async function editOffline(browsers: CheckedBrowsers): Promise<void> {
  const stretches = new OfflineStretches(phoneAmong(browsers))
  await stretches.run(true)
  if (!(await stretches.wait(SETTLE, () => areMerged(browsers)))) {
    return browsers.simulation.fail('all come together', describeBrowsers(browsers))
  }
  for (const page of browsers.pages) stretches.checkAgreed(page)
}

/** Parameters with a reliable network and disks, so that only users and devices cause faults. */
export function profileOf(seed: number): Profile {
  const drawn = drawProfile(new Prng(seed, 'profile'))
  const network = { ...drawn.network, loss: 0, duplicate: 0, reorder: 0, spike: 0, delayMax: 20 }
  const disk = { ...drawn.disk, slow: 0, failure: 0 }
  const settings = { ...drawn.settings, electionMax: 300, preVote: true, appendBytes: 200_000, uncommittedMax: 1_000 }
  return {
    ...drawn,
    network,
    disk,
    settings,
    newBuildAt: Infinity,
    restAfter: seed % 3 === 1 ? 10_000 : Infinity,
    oldBuilds: 0,
    lag: 0,
    // In some runs, sessions are evicted early. As in real lists, the limit exceeds the number in use at once.
    sessions: seed % 4 === 0 ? { ...SESSIONS, count: 40 } : SESSIONS,
  }
}

/** Schedules random user actions and faults, one after another, until `end`. */
function runWorkload(browsers: Browsers, prng: Prng, end: Millis, choose: ChooseCommand): void {
  const { simulation } = browsers
  let count = 0
  const hasBackups = prng.chance(0.3)
  const upgradeAt = prng.between(simulation.now, end)
  if ((browsers.pastLevel ?? browsers.heldLevel) !== undefined) simulation.at(upgradeAt, () => browsers.upgrade())
  const later = (run: () => void): void =>
    void simulation.after(prng.between(1_000, 40_000), () => simulation.now < end && run())
  const step = (): void => {
    if (simulation.now >= end) return
    browsers.reloadAsked()
    const machine = prng.pick(browsers.machines)
    const page = browsers.pages.length === 0 ? null : prng.pick(browsers.pages)
    const kind = prng.below(100)
    if (kind < 57 && page !== null) edit(browsers, page, prng, `text ${++count}`, choose)
    else if (kind < 59 && page !== null) resolveConflict(browsers, page, prng)
    else if (kind < 70 && page !== null) pressForceNewCluster(browsers, page)
    else if (kind < 71) {
      for (const one of browsers.pages) {
        simulation.after(prng.between(0, 1_000), () => pressForceNewCluster(browsers, one))
      }
    } else if (kind < 75 && page !== null) page.leave()
    else if (kind < 77 && page !== null) {
      page.freeze()
      later(() => page.thaw())
    } else if (kind < 79) for (const one of machine.pages) one.crash()
    else if (kind < 86) openTab(browsers, machine)
    else if (kind < 88 && browsers.machines.length < 5) browsers.open(browsers.newMachine(prng.chance(0.4)))
    else if (kind < 89) lose(browsers, machine, prng.chance(0.3))
    else if (kind < 91) loseLeader(browsers, prng, `text ${++count}`, choose)
    else if (kind < 98) {
      const alone = prng.below(browsers.machines.length)
      const barrier = (from: { machine: number }, to: { machine: number }): boolean =>
        from.machine <= alone !== to.machine <= alone
      browsers.network.block(barrier)
      later(() => browsers.network.free(barrier))
    } else if (hasBackups && kind < 99) browsers.backUp(machine)
    else if (hasBackups && browsers.machines.length < 5 && prng.chance(0.3)) browsers.copy(machine)
    else if (hasBackups) browsers.restore(machine)
    simulation.after(prng.between(50, 1_500), step)
  }
  step()
}

/** Opens a page in an empty, new or duplicated tab. */
function openTab(browsers: Browsers, machine: SimMachine): void {
  const tab = machine.tabs.find(({ page }) => page === null) ?? machine.newTab(machine.tabs[0]?.remembered ?? null)
  browsers.open(machine, tab)
}

/** If at least two machines run, makes a leader show one more edit as agreed and then wipes its browser. */
function loseLeader(browsers: Browsers, prng: Prng, text: string, choose: ChooseCommand): void {
  const leading = browsers.pages.find(({ nodes }) =>
    nodes.some(({ role, log }) => role.name === 'leader' && log.lastIndex > 0),
  )
  const isAlone = new Set(browsers.pages.map(({ machine }) => machine)).size < 2
  if (leading === undefined || isAlone) return
  browsers.doomed = browsers.machines[leading.machine]!
  edit(browsers, leading, prng, text, choose)
}

/** Wipes a browser or its journals, unless that would destroy the last copy of the list. */
function lose(browsers: Browsers, machine: SimMachine, onlyJournals: boolean): void {
  const isStored = ({ storage }: SimMachine): boolean =>
    [...storage.nodes.values()].some(
      ({ node, lastIndex, retired }) => lastIndex > 0 && !retired && storage.journals.has(node),
    )
  const isOpen = ({ pages }: SimMachine): boolean =>
    pages.some(({ nodes }) => nodes.some(({ log }) => log.lastIndex > 0))
  const hasList = (one: SimMachine): boolean => (one.isGuest ? isOpen(one) : isStored(one))
  if (!browsers.machines.some((other) => other !== machine && hasList(other))) return
  if (onlyJournals) browsers.loseJournals(machine)
  else browsers.wipe(machine)
}

/** Heals everything and checks that all clusters merge. Users force a new cluster only if there is no leader at all. */
export async function checkClustersMerge(browsers: CheckedBrowsers): Promise<void> {
  const { machines, network, truth, simulation } = browsers
  // No browser is lost from here on.
  browsers.doomed = null
  simulation.trace('calm', `${truth.required.length} commands survive`)
  network.heal()
  for (const page of browsers.pages) page.thaw()
  browsers.reloadAsked()
  for (const machine of machines) if (machine.pages.length === 0) browsers.open(machine, machine.tabs[0])
  await simulation.run(simulation.now + 40_000)
  const hasLeader = (): boolean => browsers.pages.some(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
  for (let presses = 0; !hasLeader() && presses < 5; presses++) {
    const page = browsers.pages.find(({ client }) => client instanceof ListClient && client.canForceNewCluster)
    for (const one of page === undefined ? browsers.pages : [page]) pressForceNewCluster(browsers, one)
    await simulation.run(simulation.now + 20_000)
    browsers.reloadAsked()
  }
  const end = simulation.now + SETTLE
  // If every copy was wiped, there is no list any more.
  if (browsers.copies.length === 0 && truth.required.length === 0) return
  while (simulation.violation === null && !areMerged(browsers)) {
    if (simulation.now >= end) simulation.fail('all come together', describeBrowsers(browsers))
    else await simulation.run(simulation.now + STEP)
    browsers.reloadAsked()
  }
  if (simulation.violation === null) browsers.checkEdits()
}

function areMerged({ machines, pages }: Browsers): boolean {
  const clusters = new Set(pages.map(({ client }) => client?.host.cluster))
  const applied = new Set(pages.map(({ client }) => client?.replica.lastApplied))
  const leaders = pages.flatMap(({ nodes }) => nodes).filter(({ role }) => role.name === 'leader')
  const hasNothingPending = pages.every(({ client }) => client !== null && client.proposals.count === 0)
  const hasOld = machines.some(({ storage }) =>
    [...storage.nodes.values()].some(({ cluster, retired, isCopied = false }) =>
      retired ? isCopied : cluster !== pages[0]?.client?.host.cluster,
    ),
  )
  return clusters.size === 1 && applied.size === 1 && leaders.length === 1 && hasNothingPending && !hasOld
}

export function describeBrowsers({ machines }: Browsers): string {
  return machines
    .flatMap(({ index, pages, storage }) => [
      `machine ${index + 1} stores ${JSON.stringify([...storage.nodes.values()])}`,
      ...pages.map(({ name, client, nodes }) => {
        const states = nodes.map(
          (node) =>
            `${node.id} ${node.role.name} t${node.currentTerm} log ${node.log.lastIndex}@${node.log.lastTerm} commit ${node.commitIndex} of ${configurationOf(
              node,
            )
              .voters.map((voter) => voter.node)
              .join()}`,
        )
        return `  ${name} ${client?.phase.at} in ${client?.host.cluster} level ${client?.replica.level} at ${client?.replica.time.toString(36)} pending ${waiting(client)} leader ${client?.status.leader} ${states.join('; ')}`
      }),
    ])
    .join('\n')
}

function waiting(client: SimPage['client']): string {
  const pending = client?.proposals.pending() ?? []
  return pending.map(({ session, seq }) => `${session}.${seq} after ${client?.replica.lastSeq(session)}`).join()
}
