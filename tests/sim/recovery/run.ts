/** One run in which devices are lost, people go on without them, whether needed or not, and all meet again. */
import type { Millis } from '../../../shared/host/ports.ts'
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { EAGER_LEVEL, LEVELS, SESSIONS, UNION_LEVEL } from '../../../shared/limits.ts'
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
import type { Browsers } from './browsers.ts'
import { decide, edit, goOn } from './workload.ts'

/** Also counts what the run looked at. */
export interface PartedVerdict extends Pick<RunResult, 'seed' | 'violation' | 'steps'> {
  readonly clusters: number
  /** Commands that a page showed as agreed and that some disk still had in the end. */
  readonly survivors: number
  /** How often something of another cluster came in, as each page saw it. */
  readonly unions: number
  /** Conflicts. */
  readonly listed: number
  /** Browsers that were restored from a backup. */
  readonly restored: number
  /** Copies that newcomers were lent while nobody led. */
  readonly borrowed: number
}

/** The most events of one run. A run that needs more repeats something for ever. */
const BUDGET = 200_000
const TROUBLE: Millis = 90_000
const STEP: Millis = 250
/** Longer than an old copy is kept. */
const SETTLE: Millis = 200_000

export async function runPartedSeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<PartedVerdict> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  const browsers = new CheckedBrowsers(simulation, profileOf(seed))
  const prng = simulation.prng('people')
  void browsers.createList(browsers.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) browsers.open(browsers.newMachine())
  await simulation.run(8_000)
  live(browsers, prng, simulation.now + TROUBLE)
  await simulation.run(simulation.now + TROUBLE)
  if (simulation.violation === null) await demandReunion(browsers)
  const { violation, steps } = simulation
  const { clusters, unions, restored, borrowed, truth } = browsers
  return { seed, violation, steps, clusters, survivors: truth.required.length, unions, listed: truth.listed, restored, borrowed }
}

/** The network is calm and disks work. In this world only people and devices cause faults. */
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
    // A build of the future is one level ahead.
    newBuildAt: LEVELS.max < UNION_LEVEL ? 0 : Infinity,
    restAfter: seed % 3 === 1 ? 10_000 : Infinity,
    eagerLevel: seed % 2 === 0 ? EAGER_LEVEL : Infinity,
    oldBuilds: 0,
    lag: 0,
    // In some runs, sessions are forgotten soon. As in real lists, there are more than are in use at the same time.
    sessions: seed % 4 === 0 ? { ...SESSIONS, count: 40 } : SESSIONS,
  }
}

/** Random events, one after the other, until `end`. */
function live(browsers: Browsers, prng: Prng, end: Millis): void {
  const { simulation } = browsers
  let count = 0
  const hasBackups = prng.chance(0.3)
  const hasOlder = prng.chance(0.2)
  const later = (run: () => void): void => void simulation.after(prng.between(1_000, 40_000), () => simulation.now < end && run())
  const happen = (): void => {
    if (simulation.now >= end) return
    browsers.reloadAsked()
    const machine = prng.pick(browsers.machines)
    const page = browsers.pages.length === 0 ? null : prng.pick(browsers.pages)
    const kind = prng.below(100)
    if (kind < 57 && page !== null) edit(browsers, page, prng, `text ${++count}`)
    else if (kind < 59 && page !== null) decide(browsers, page, prng)
    else if (kind < 70 && page !== null) goOn(browsers, page)
    else if (kind < 71) for (const one of browsers.pages) simulation.after(prng.between(0, 1_000), () => goOn(browsers, one))
    else if (kind < 75 && page !== null) page.leave()
    else if (kind < 77 && page !== null) {
      page.freeze()
      later(() => page.thaw())
    } else if (kind < 79) for (const one of machine.pages) one.crash()
    else if (kind < 86) openTab(browsers, machine, hasOlder && prng.chance(0.5))
    else if (kind < 88 && browsers.machines.length < 5) browsers.open(browsers.newMachine(prng.chance(0.4)))
    else if (kind < 89) lose(browsers, machine, prng.chance(0.3))
    else if (kind < 91) loseLeader(browsers, prng, `text ${++count}`)
    else if (kind < 98) {
      const alone = prng.below(browsers.machines.length)
      const barrier = (from: { machine: number }, to: { machine: number }): boolean => from.machine <= alone !== to.machine <= alone
      browsers.network.block(barrier)
      later(() => browsers.network.free(barrier))
    } else if (hasBackups && kind < 99) browsers.backUp(machine)
    else if (hasBackups && browsers.machines.length < 5 && prng.chance(0.3)) browsers.copy(machine)
    else if (hasBackups) browsers.restore(machine)
    simulation.after(prng.between(50, 1_500), happen)
  }
  happen()
}

/** A tab that has no page, a new one, or a duplicate. Its page may come from the cache of the browser, and be of an older build. */
function openTab(browsers: Browsers, machine: SimMachine, isOlder: boolean): void {
  const seat = machine.tabs.find(({ page }) => page === null) ?? machine.newTab(machine.tabs[0]?.remembered ?? null)
  seat.isOlder = isOlder
  browsers.open(machine, seat)
}

/** A leader with at least two machines shows one more edit as agreed, and is then lost. */
function loseLeader(browsers: Browsers, prng: Prng, text: string): void {
  const leading = browsers.pages.find(({ nodes }) => nodes.some(({ role, log }) => role.name === 'leader' && log.lastIndex > 0))
  const isAlone = new Set(browsers.pages.map(({ machine }) => machine)).size < 2
  if (leading === undefined || isAlone) return
  browsers.doomed = browsers.machines[leading.machine]!
  edit(browsers, leading, prng, text)
}

/** Another browser must keep a copy, or nothing would be left to check. */
function lose(browsers: Browsers, machine: SimMachine, onlyJournals: boolean): void {
  const isStored = ({ storage }: SimMachine): boolean =>
    [...storage.nodes.values()].some(({ node, lastIndex, retired }) => lastIndex > 0 && !retired && storage.journals.has(node))
  const isOpen = ({ pages }: SimMachine): boolean => pages.some(({ nodes }) => nodes.some(({ log }) => log.lastIndex > 0))
  const hasList = (one: SimMachine): boolean => (one.isGuest ? isOpen(one) : isStored(one))
  if (!browsers.machines.some((other) => other !== machine && hasList(other))) return
  if (onlyJournals) browsers.loseJournals(machine)
  else browsers.wipe(machine)
}

/** All devices are up and connected. They must unite without anybody's help, unless there is no leader at all. */
export async function demandReunion(browsers: CheckedBrowsers): Promise<void> {
  const { machines, network, truth, simulation } = browsers
  // From here on nobody is lost.
  browsers.doomed = null
  simulation.trace('calm', `${truth.required.length} commands survive`)
  network.heal()
  for (const page of browsers.pages) page.thaw()
  browsers.reloadAsked(true)
  for (const machine of machines) if (machine.pages.length === 0) browsers.open(machine, machine.tabs[0])
  await simulation.run(simulation.now + 40_000)
  const isLed = (): boolean => browsers.pages.some(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
  for (let presses = 0; !isLed() && presses < 5; presses++) {
    const page = browsers.pages.find(({ client }) => client instanceof ListClient && client.canForceNewCluster)
    for (const one of page === undefined ? browsers.pages : [page]) goOn(browsers, one)
    await simulation.run(simulation.now + 20_000)
    browsers.reloadAsked()
  }
  const end = simulation.now + SETTLE
  // If every copy was wiped, there is no list any more.
  if (browsers.copies.length === 0 && truth.required.length === 0) return
  while (simulation.violation === null && !areTogether(browsers)) {
    if (simulation.now >= end) simulation.fail('all come together', picture(browsers))
    else await simulation.run(simulation.now + STEP)
    browsers.reloadAsked()
  }
  if (simulation.violation === null) browsers.checkEdits()
}

function areTogether({ machines, pages }: Browsers): boolean {
  const clusters = new Set(pages.map(({ client }) => client?.host.cluster))
  const applied = new Set(pages.map(({ client }) => client?.replica.lastApplied))
  const leaders = pages.flatMap(({ nodes }) => nodes).filter(({ role }) => role.name === 'leader')
  const isCalm = pages.every(({ client }) => client !== null && client.proposals.count === 0)
  const hasOld = machines.some(({ storage }) =>
    [...storage.nodes.values()].some(({ cluster, retired, isCopied = false }) =>
      retired ? isCopied : cluster !== pages[0]?.client?.host.cluster,
    ),
  )
  return clusters.size === 1 && applied.size === 1 && leaders.length === 1 && isCalm && !hasOld
}

export function picture({ machines }: Browsers): string {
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
