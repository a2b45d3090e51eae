/**
 * Copied profiles. A profile that goes on in another place only is still one browser. One that goes on in both places is like a node that
 * lies: it can vote twice, count itself on two disks and give one number to two edits, and nobody notices before somebody is connected to
 * both (K3). From then on the laws about the whole cluster are suspended. The laws for each disk, browser and page still hold, and a copy
 * must be told when it meets the original.
 */
import type { NodeId } from '../host/ports.ts'
import { configurationOf } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import { replay } from '../wire/journal-replay.ts'
import type { ClockWish } from './clock.ts'
import type { SafetyChecker } from './safety-checker.ts'
import type { Losses } from './storage-loss.ts'
import type { SimMachine } from './machine.ts'
import type { SimPage } from './page.ts'
import type { Simulation } from './simulation.ts'

/** Laws about several nodes together, or about several tabs with one session. The others stay in force. */
const OF_THE_WHOLE: readonly string[] = [
  'Election Safety',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
  'a snapshot holds what is committed',
  'equal snapshots',
  'committed on a quorum',
  'one voter at a time',
  'no voter stops',
  'no gaps in a session',
  'the committed log applies',
  'no phantoms',
  'what is agreed is committed',
  'one outcome',
  'read your writes',
  'results come in the order of the session',
  'only what expired is given back',
  'what was given back takes no effect',
  'reads see what was agreed',
  'a read shows what is committed',
]

interface Watched {
  readonly simulation: Simulation
  readonly invariants: SafetyChecker
  readonly losses: Losses
  readonly machines: readonly SimMachine[]
  readonly pages: readonly SimPage[]
  newMachine(): SimMachine
  drawClock(): ClockWish
}

export class Copies {
  readonly #cluster: Watched
  /** Nodes whose journals are in use on two disks. */
  readonly #nodes = new Set<NodeId>()
  readonly #machines = new Set<SimMachine>()

  constructor(cluster: Watched) {
    this.#cluster = cluster
  }

  get areLive(): boolean {
    return this.#nodes.size > 0
  }

  /** A page that is told that it is a copy must stop all nodes of its tab, and none of them may run again. */
  concern(machine: number): boolean {
    return this.#machines.has(this.#cluster.machines[machine]!)
  }

  /** Moves the stored data of a browser that is not running to another one, with other locks and another clock. */
  move(machine: SimMachine): boolean {
    if (machine.storage.journals.size === 0) return false
    machine.moveTo(this.#cluster.drawClock(), machine.storage.copy(machine.storage.mark))
    return true
  }

  /** Copies the stored data to a new browser, which opens a tab while the original goes on. Null if nothing is stored. */
  copy(machine: SimMachine): SimMachine | null {
    const { invariants, simulation } = this.#cluster
    const nodes = [...machine.storage.journals.keys()]
    if (nodes.length === 0 || machine.storage.mark !== '') return null
    const copy = this.#cluster.newMachine()
    copy.id = machine.id
    copy.storage = machine.storage.copy(`-copy-${copy.index + 1}`)
    this.#machines.add(machine).add(copy)
    simulation.suspend(OF_THE_WHOLE)
    for (const node of nodes) {
      this.#nodes.add(node)
      invariants.journals.copied(node, copy.storage.placeOf(node))
    }
    return copy
  }

  /** Nodes that run in two browsers. */
  get twice(): readonly NodeId[] {
    const running = this.#cluster.pages.flatMap(({ nodes }) => nodes.map(({ id }) => id))
    return running.filter((id, at) => running.indexOf(id) !== at)
  }

  /** True if the voters that were neither copied nor lost are a majority, whatever change is under way, and no law was broken yet. */
  get leaveAMajority(): boolean {
    const { invariants, losses, machines, pages, simulation } = this.#cluster
    const stored = new Set(machines.flatMap(({ storage }) => [...storage.journals.keys()]))
    const goesOn = (voter: NodeId): boolean => stored.has(voter) && !this.#nodes.has(voter) && !losses.has(voter)
    const inForce = pages.flatMap(({ nodes }) => nodes.map(configurationOf)).filter(({ voters }) => voters.length > 0)
    return simulation.tolerated === null && [invariants.configuration, ...inForce].every((configuration) => isQuorum(configuration, goesOn))
  }

  /** Damage must be detected: each journal is consistent or is recognised as damaged, and pages that were told to stop did so. */
  check(): void {
    const { machines, losses, simulation } = this.#cluster
    for (const { index, storage, pages } of machines) {
      for (const [node, records] of storage.journals) {
        const read = replay([...records].map(([number, bytes]) => ({ number, bytes })).sort((a, b) => a.number - b.number))
        if (!read.ok && !losses.has(node))
          simulation.fail('a copy harms no journal', `${node} in browser ${index + 1}: ${JSON.stringify(read.error)}`)
      }
      for (const { id } of pages.flatMap(({ nodes }) => nodes)) {
        if (storage.nodes.get(id)?.retired === true) simulation.fail('who is retired never runs again', `${id} in browser ${index + 1}`)
      }
    }
  }
}
