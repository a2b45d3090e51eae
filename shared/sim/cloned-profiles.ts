/**
 * Simulates moved and cloned browser profiles. A moved profile is still one browser. A clone that runs beside its
 * original is a Byzantine node: it can vote twice, count itself on two disks and give two edits one sequence number,
 * unnoticed until a peer is connected to both (K3). From then on the cluster-wide invariants are suspended. Those for
 * each disk, browser and page still hold, and a clone must be notified when it meets the original.
 */
import type { NodeId } from '../host/ports.ts'
import { configurationOf } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import { replay } from '../wire/journal-replay.ts'
import type { SimClockOptions } from './clock.ts'
import type { SafetyChecker } from './safety-checker.ts'
import type { StorageFaults } from './storage-loss.ts'
import type { SimMachine } from './machine.ts'
import type { SimPage } from './page.ts'
import type { Simulation } from './simulation.ts'

/** Invariants that span several nodes, or several tabs with one session. Only these are suspended by cloning. */
const CLUSTER_INVARIANTS: readonly string[] = [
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

interface ObservedCluster {
  readonly simulation: Simulation
  readonly invariants: SafetyChecker
  readonly losses: StorageFaults
  readonly machines: readonly SimMachine[]
  readonly pages: readonly SimPage[]
  newMachine(): SimMachine
  drawClock(): SimClockOptions
}

export class ProfileCloner {
  readonly #cluster: ObservedCluster
  /** Nodes whose journals are in use on two disks. */
  readonly #nodes = new Set<NodeId>()
  readonly #machines = new Set<SimMachine>()

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster
  }

  get areLive(): boolean {
    return this.#nodes.size > 0
  }

  /** True if this browser is a clone or was cloned. Its pages may then stop and retire their nodes. */
  involves(machine: number): boolean {
    return this.#machines.has(this.#cluster.machines[machine]!)
  }

  /**
   * Moves a stopped browser's stored data to a device with new locks and another clock. Returns false if nothing is
   * stored.
   */
  move(machine: SimMachine): boolean {
    if (machine.storage.journals.size === 0) return false
    machine.moveTo(this.#cluster.drawClock(), machine.storage.copy(machine.storage.mark))
    return true
  }

  /**
   * Clones a browser's stored data into a new browser, while the original keeps running. Null if nothing is stored, or
   * if the browser is itself a clone.
   */
  copy(machine: SimMachine): SimMachine | null {
    const { invariants, simulation } = this.#cluster
    const nodes = [...machine.storage.journals.keys()]
    if (nodes.length === 0 || machine.storage.mark !== '') return null
    const copy = this.#cluster.newMachine()
    copy.id = machine.id
    copy.storage = machine.storage.copy(`-copy-${copy.index + 1}`)
    this.#machines.add(machine).add(copy)
    simulation.suspend(CLUSTER_INVARIANTS)
    for (const node of nodes) {
      this.#nodes.add(node)
      invariants.journals.copied(node, copy.storage.placeOf(node))
    }
    return copy
  }

  /** Nodes that are running in two browsers. */
  get runningTwice(): readonly NodeId[] {
    const running = this.#cluster.pages.flatMap(({ nodes }) => nodes.map(({ id }) => id))
    return running.filter((id, at) => running.indexOf(id) !== at)
  }

  /**
   * True if no suspended invariant was violated, and the voters that were neither cloned nor lost form a majority in
   * every configuration in use.
   */
  get hasIntactMajority(): boolean {
    const { invariants, losses, machines, pages, simulation } = this.#cluster
    const stored = new Set(machines.flatMap(({ storage }) => [...storage.journals.keys()]))
    const isIntact = (voter: NodeId): boolean => stored.has(voter) && !this.#nodes.has(voter) && !losses.has(voter)
    const inForce = pages.flatMap(({ nodes }) => nodes.map(configurationOf)).filter(({ voters }) => voters.length > 0)
    return (
      simulation.tolerated === null &&
      [invariants.configuration, ...inForce].every((configuration) => isQuorum(configuration, isIntact))
    )
  }

  /** Checks that cloning damaged no journal, and that no retired node is running. */
  check(): void {
    const { machines, losses, simulation } = this.#cluster
    for (const { index, storage, pages } of machines) {
      for (const [node, records] of storage.journals) {
        const read = replay(
          [...records].map(([number, bytes]) => ({ number, bytes })).sort((a, b) => a.number - b.number),
        )
        if (!read.ok && !losses.has(node)) {
          simulation.fail('a copy harms no journal', `${node} in browser ${index + 1}: ${JSON.stringify(read.error)}`)
        }
      }
      for (const { id } of pages.flatMap(({ nodes }) => nodes)) {
        if (storage.nodes.get(id)?.retired === true) {
          simulation.fail('who is retired never runs again', `${id} in browser ${index + 1}`)
        }
      }
    }
  }
}
