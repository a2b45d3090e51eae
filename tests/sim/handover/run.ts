/**
 * One run of the handover simulation (A19, L14): the host of a list or room closes its tab shortly after a newcomer has
 * arrived, and opens it again later from what it stored. Raft's invariants are checked throughout, and nobody forces a
 * new cluster.
 */
import type { Host } from '../../../shared/host/host.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { configurationOf, isChangeInFlight, type RaftNode } from '../../../shared/raft/node.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import { fixtureOf } from '../harness/list-or-room.ts'
import type { RunResult } from '../harness/run-result.ts'

/** What the host does or has. */
export type Variant =
  | 'returns later'
  | 'reloads'
  | 'returns behind a partition'
  | 'has a second tab that stays'
  | 'has a second tab that closes too'
  | 'has two newcomers'
  | 'has a newcomer without storage'
  | 'loses its farewell'

export interface Scenario {
  readonly seed: number
  readonly kind: 'list' | 'room'
  readonly variant: Variant
  /** The time since the newcomer got its node, or the moment at which the host has appended or stored its promotion. */
  readonly closesAfter: Millis | 'appended' | 'stored'
  readonly trace?: Trace
}

export interface HandoverResult extends Pick<RunResult, 'violation'> {
  /** The newcomer's edit was agreed while the host was away. */
  readonly hasContinued: boolean
  /** When the host closed, its last change of members was not committed. */
  readonly wasChanging: boolean
}

const AWAY: Millis = 4_000

export async function runHandoverSeed({ seed, kind, variant, closesAfter, trace }: Scenario): Promise<HandoverResult> {
  const simulation = new Simulation({ seed, budget: 400_000, trace: trace ?? null })
  const farewellLoss = variant === 'loses its farewell' ? 1 : 0
  const { browsers, create, edit, hostOf } = fixtureOf(simulation, kind, seed, { farewellLoss, farewellCut: 0 })
  const { network } = browsers
  const pass = (time: Millis): Promise<unknown> => simulation.run(simulation.now + time)
  const until = async (what: string, isSo: () => boolean, step: Millis = 50): Promise<void> => {
    const end = simulation.now + 60_000
    while (simulation.violation === null && !isSo()) {
      if (simulation.now >= end) simulation.fail(what, `the host ${variant} after ${closesAfter}`)
      else await pass(step)
    }
  }
  const hostIn = ({ pages: [page] }: SimMachine): Host | null => (page === undefined ? null : hostOf(page))
  const mainOf = (machine: SimMachine): Host['main'] => hostIn(machine)?.main ?? null
  const editIn = (machine: SimMachine): void => machine.pages.slice(0, 1).forEach(edit)

  const first = browsers.newMachine()
  void create(first)
  await until('the host leads', () => mainOf(first)?.role.name === 'leader')
  if (variant.startsWith('has a second tab')) {
    browsers.open(first)
    await until('the second tab votes', () => configurationOf(mainOf(first)!).voters.length === 2)
  }
  editIn(first)
  await pass(300)

  const newcomer = browsers.newMachine(variant === 'has a newcomer without storage')
  browsers.open(newcomer)
  if (variant === 'has two newcomers') browsers.open(browsers.newMachine())
  await until('the newcomer has a node', () => mainOf(newcomer) !== null, 1)
  const isPromoted = ({ configurations, log, saves }: RaftNode): boolean =>
    configurations.some(
      ({ index, configuration }) =>
        configuration.voters.length > 1 && index <= (closesAfter === 'stored' ? saves.durable : log).lastIndex,
    )
  if (typeof closesAfter === 'number') await pass(closesAfter)
  else await until('the host promotes a newcomer', () => isPromoted(mainOf(first)!), 0.1)

  const closing = mainOf(first)!
  const wasChanging = isChangeInFlight(closing)
  const isHostApart: Barrier = (from, to) => (from.machine === first.index) !== (to.machine === first.index)
  editIn(first)
  for (const page of first.pages.slice(0, variant === 'has a second tab that stays' ? 1 : 2)) page.leave()
  if (variant === 'reloads') browsers.open(first, first.tabs[0])
  editIn(newcomer)
  await pass(AWAY)
  const hasContinued =
    mainOf(newcomer)!.commitIndex > closing.log.lastIndex && hostIn(newcomer)!.options.proposals.count === 0

  // Both sides edit while they cannot reach each other. At most one of them may commit.
  if (variant === 'returns behind a partition') network.block(isHostApart)
  browsers.open(first, first.tabs[0])
  await until('the host opens again', () => mainOf(first) !== null)
  for (const machine of [first, newcomer]) editIn(machine)
  await pass(2_000)
  network.heal()
  await until('all members agree on all edits in the first cluster', () => {
    const hosts = browsers.pages.map(hostOf)
    const states = new Set(hosts.map((host) => `${host?.cluster} ${host?.options.replica.stateHash()?.join()}`))
    return states.size === 1 && browsers.clusters === 1 && hosts.every((host) => host?.options.proposals.count === 0)
  })
  return { violation: simulation.violation, hasContinued, wasChanging }
}
