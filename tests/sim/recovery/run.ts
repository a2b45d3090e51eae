/** One run in which devices are lost, people go on without them, whether needed or not, and all meet again. */
import type { Millis } from '../../../shared/host/ports.ts'
import { ListLives } from '../../../shared/list-client/list-client.ts'
import { EAGER_LEVEL, LEVELS, SESSIONS, UNION_LEVEL } from '../../../shared/limits.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import { Dice } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { drawProfile } from '../../../shared/sim/parameters.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'
import type { Verdict } from '../harness/run-result.ts'
import { World } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import type { Browsers } from './browsers.ts'
import { decide, edit, goOn } from './workload.ts'

/** Also counts what the run looked at. */
export interface PartedVerdict extends Pick<Verdict, 'seed' | 'violation' | 'steps'> {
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
  const world = new World({ seed, budget: BUDGET, trace: trace ?? null })
  const fleet = new CheckedBrowsers(world, profileOf(seed))
  const dice = world.dice('people')
  void fleet.foundList(fleet.newMachine())
  await world.run(2_000)
  for (let k = dice.below(3); k >= 0; k--) fleet.open(fleet.newMachine())
  await world.run(8_000)
  live(fleet, dice, world.now + TROUBLE)
  await world.run(world.now + TROUBLE)
  if (world.violation === null) await demandReunion(fleet)
  const { violation, steps } = world
  const { clusters, unions, restored, borrowed, truth } = fleet
  return { seed, violation, steps, clusters, survivors: truth.required.length, unions, listed: truth.listed, restored, borrowed }
}

/** The network is calm and disks work. In this world only people and devices cause faults. */
export function profileOf(seed: number): Profile {
  const drawn = drawProfile(new Dice(seed, 'profile'))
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
function live(fleet: Browsers, dice: Dice, end: Millis): void {
  const { world } = fleet
  let count = 0
  const hasBackups = dice.chance(0.3)
  const hasOlder = dice.chance(0.2)
  const later = (run: () => void): void => void world.after(dice.between(1_000, 40_000), () => world.now < end && run())
  const happen = (): void => {
    if (world.now >= end) return
    fleet.reloadAsked()
    const machine = dice.pick(fleet.machines)
    const page = fleet.pages.length === 0 ? null : dice.pick(fleet.pages)
    const kind = dice.below(100)
    if (kind < 57 && page !== null) edit(fleet, page, dice, `text ${++count}`)
    else if (kind < 59 && page !== null) decide(fleet, page, dice)
    else if (kind < 70 && page !== null) goOn(fleet, page)
    else if (kind < 71) for (const one of fleet.pages) world.after(dice.between(0, 1_000), () => goOn(fleet, one))
    else if (kind < 75 && page !== null) page.leave()
    else if (kind < 77 && page !== null) {
      page.freeze()
      later(() => page.thaw())
    } else if (kind < 79) for (const one of machine.pages) one.crash()
    else if (kind < 86) openTab(fleet, machine, hasOlder && dice.chance(0.5))
    else if (kind < 88 && fleet.machines.length < 5) fleet.open(fleet.newMachine(dice.chance(0.4)))
    else if (kind < 89) lose(fleet, machine, dice.chance(0.3))
    else if (kind < 91) loseLeader(fleet, dice, `text ${++count}`)
    else if (kind < 98) {
      const alone = dice.below(fleet.machines.length)
      const barrier = (from: { machine: number }, to: { machine: number }): boolean => from.machine <= alone !== to.machine <= alone
      fleet.network.block(barrier)
      later(() => fleet.network.free(barrier))
    } else if (hasBackups && kind < 99) fleet.backUp(machine)
    else if (hasBackups && fleet.machines.length < 5 && dice.chance(0.3)) fleet.copy(machine)
    else if (hasBackups) fleet.restore(machine)
    world.after(dice.between(50, 1_500), happen)
  }
  happen()
}

/** A tab that has no page, a new one, or a duplicate. Its page may come from the cache of the browser, and be of an older build. */
function openTab(fleet: Browsers, machine: SimMachine, isOlder: boolean): void {
  const seat = machine.tabs.find(({ page }) => page === null) ?? machine.newTab(machine.tabs[0]?.remembered ?? null)
  seat.isOlder = isOlder
  fleet.open(machine, seat)
}

/** A leader with at least two machines shows one more edit as agreed, and is then lost. */
function loseLeader(fleet: Browsers, dice: Dice, text: string): void {
  const leading = fleet.pages.find(({ nodes }) => nodes.some(({ role, log }) => role.name === 'leader' && log.lastIndex > 0))
  const isAlone = new Set(fleet.pages.map(({ machine }) => machine)).size < 2
  if (leading === undefined || isAlone) return
  fleet.doomed = fleet.machines[leading.machine]!
  edit(fleet, leading, dice, text)
}

/** Another browser must keep a copy, or nothing would be left to check. */
function lose(fleet: Browsers, machine: SimMachine, onlyJournals: boolean): void {
  const isStored = ({ storage }: SimMachine): boolean =>
    [...storage.nodes.values()].some(({ node, lastIndex, retired }) => lastIndex > 0 && !retired && storage.journals.has(node))
  const isOpen = ({ pages }: SimMachine): boolean => pages.some(({ nodes }) => nodes.some(({ log }) => log.lastIndex > 0))
  const hasList = (one: SimMachine): boolean => (one.isGuest ? isOpen(one) : isStored(one))
  if (!fleet.machines.some((other) => other !== machine && hasList(other))) return
  if (onlyJournals) fleet.loseJournals(machine)
  else fleet.wipe(machine)
}

/** All devices are up and connected. They must unite without anybody's help, unless there is no leader at all. */
export async function demandReunion(fleet: CheckedBrowsers): Promise<void> {
  const { machines, network, truth, world } = fleet
  // From here on nobody is lost.
  fleet.doomed = null
  world.trace('calm', `${truth.required.length} commands survive`)
  network.heal()
  for (const page of fleet.pages) page.thaw()
  fleet.reloadAsked(true)
  for (const machine of machines) if (machine.pages.length === 0) fleet.open(machine, machine.tabs[0])
  await world.run(world.now + 40_000)
  const isLed = (): boolean => fleet.pages.some(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
  for (let presses = 0; !isLed() && presses < 5; presses++) {
    const page = fleet.pages.find(({ life }) => life instanceof ListLives && life.canGoOn)
    for (const one of page === undefined ? fleet.pages : [page]) goOn(fleet, one)
    await world.run(world.now + 20_000)
    fleet.reloadAsked()
  }
  const end = world.now + SETTLE
  // If every copy was wiped, there is no list any more.
  if (fleet.copies.length === 0 && truth.required.length === 0) return
  while (world.violation === null && !areTogether(fleet)) {
    if (world.now >= end) world.fail('all come together', picture(fleet))
    else await world.run(world.now + STEP)
    fleet.reloadAsked()
  }
  if (world.violation === null) fleet.checkEdits()
}

function areTogether({ machines, pages }: Browsers): boolean {
  const clusters = new Set(pages.map(({ life }) => life?.host.cluster))
  const applied = new Set(pages.map(({ life }) => life?.replica.lastApplied))
  const leaders = pages.flatMap(({ nodes }) => nodes).filter(({ role }) => role.name === 'leader')
  const isCalm = pages.every(({ life }) => life !== null && life.proposals.count === 0)
  const hasOld = machines.some(({ storage }) =>
    [...storage.nodes.values()].some(({ cluster, retired, isCopied = false }) =>
      retired ? isCopied : cluster !== pages[0]?.life?.host.cluster,
    ),
  )
  return clusters.size === 1 && applied.size === 1 && leaders.length === 1 && isCalm && !hasOld
}

export function picture({ machines }: Browsers): string {
  return machines
    .flatMap(({ index, pages, storage }) => [
      `machine ${index + 1} stores ${JSON.stringify([...storage.nodes.values()])}`,
      ...pages.map(({ name, life, nodes }) => {
        const states = nodes.map(
          (node) =>
            `${node.id} ${node.role.name} t${node.currentTerm} log ${node.log.lastIndex}@${node.log.lastTerm} commit ${node.commitIndex} of ${configurationOf(
              node,
            )
              .voters.map((voter) => voter.node)
              .join()}`,
        )
        return `  ${name} ${life?.phase.at} in ${life?.host.cluster} level ${life?.replica.level} at ${life?.replica.time.toString(36)} pending ${waiting(life)} leader ${life?.status.leader} ${states.join('; ')}`
      }),
    ])
    .join('\n')
}

function waiting(life: SimPage['life']): string {
  const pending = life?.proposals.pending() ?? []
  return pending.map(({ session, seq }) => `${session}.${seq} after ${life?.replica.lastSeq(session)}`).join()
}
