/**
 * Storage faults: wiped, rolled-back or corrupted data. A cluster survives them while a majority of the voters keep
 * their storage.
 */
import type { NodeId } from '../host/ports.ts'
import { configurationOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { isQuorum, NO_CONFIGURATION } from '../raft/quorum.ts'
import { LEVELS } from '../limits.ts'
import type { Configuration } from '../raft/types.ts'
import { decodeRecord } from '../wire/journal-record.ts'
import type { SafetyChecker } from './safety-checker.ts'
import type { SimMachine } from './machine.ts'
import type { Oracle } from './oracle.ts'
import type { SimPage } from './page.ts'
import type { Simulation } from './simulation.ts'

interface ObservedCluster {
  readonly simulation: Simulation
  readonly invariants: SafetyChecker
  readonly oracle: Oracle
  readonly machines: readonly SimMachine[]
}

export class StorageFaults {
  readonly #cluster: ObservedCluster
  /** Nodes that were rolled back. They never run again. */
  readonly #rolledBack = new Set<NodeId>()
  readonly #corrupt = new Set<SimPage>()

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster
  }

  has(node: NodeId): boolean {
    return this.#rolledBack.has(node)
  }

  /** True if the list in this page's memory was changed by a fault. Its log is still valid. */
  isCorrupt(page: SimPage): boolean {
    return this.#corrupt.has(page)
  }

  /** Corrupts the list in the page's memory, but not its log. Suspends the checks of what pages show. */
  corrupt(page: SimPage): void {
    if (page.client === null) return
    const { simulation } = this.#cluster
    simulation.trace(page.name, 'is corrupt')
    simulation.suspend(['equal lists', 'a read shows what is committed'])
    this.#corrupt.add(page)
    page.client.replica.agreed.apply(LEVELS.min, { type: 'add', after: null, text: 'corrupt' }, { id: 'corrupt.1' })
  }

  /**
   * True if these browsers' disks hold a majority of the voters of every configuration that may be in force among them.
   */
  holdMajority(machines: readonly SimMachine[], without: NodeId | null = null): boolean {
    const { invariants } = this.#cluster
    const all = machines.flatMap(({ storage }) => [...storage.journals.keys()])
    const stored = new Set(all.filter((node) => node !== without && !this.#rolledBack.has(node)))
    if (invariants.configuration.voters.length === 0) return false // No page has shown the new list yet.
    const onDisk = [...stored].map(
      (node) => invariants.journals.of(node)?.configurations.at(-1)?.configuration ?? NO_CONFIGURATION,
    )
    return [invariants.configuration, ...onDisk].every((inForce) => isMajority(inForce, stored))
  }

  /**
   * Deletes everything that this browser stored. Does nothing and returns false if the cluster would lose its quorum
   * for good.
   */
  wipe(machine: SimMachine): boolean {
    const others = this.#cluster.machines.filter((other) => other !== machine)
    if (!this.holdMajority(others) || !this.canProgress(this.#cluster.machines, others)) return false
    this.#cluster.oracle.wiped([...machine.storage.sessions.keys()])
    machine.wipe()
    return true
  }

  /**
   * Rolls a journal back to before its last start, which the registry still records. Returns false if no journal
   * qualifies.
   */
  rollBack(machine: SimMachine): boolean {
    const { machines } = this.#cluster
    for (const [node, records] of machine.storage.journals) {
      const last = lastStart(records)
      const remembered = machine.storage.nodes.get(node)?.incarnation ?? 0
      if (last === null || this.has(node) || remembered < last.incarnation) continue
      if (!this.holdMajority(machines, node) || !this.canProgress(machines, machines, node)) continue
      for (const number of records.keys()) if (number >= last.number) records.delete(number)
      this.#rolledBack.add(node)
      return true
    }
    return false
  }

  /**
   * True if every node in the running browsers can still reach a majority with these disks. A configuration change that
   * is on few disks may need a lost node, in which case all nodes wait until its disk is back.
   */
  canProgress(running: readonly SimMachine[], disks: readonly SimMachine[], without: NodeId | null = null): boolean {
    const stored = new Set(
      disks.flatMap(({ storage }) => [...storage.journals.keys()]).filter((node) => node !== without),
    )
    const nodesRunning = running.flatMap(({ pages }) => pages.flatMap(({ nodes }): readonly RaftNode[] => nodes))
    return nodesRunning.every((node) => isMajority(configurationOf(node), stored))
  }
}

function isMajority(configuration: Configuration, stored: ReadonlySet<NodeId>): boolean {
  return configuration.voters.length === 0 || isQuorum(configuration, (node) => stored.has(node))
}

/** The journal's last start record. Null if there is none after the first record. */
function lastStart(
  records: ReadonlyMap<number, Uint8Array>,
): { readonly number: number; readonly incarnation: number } | null {
  const numbers = [...records.keys()].sort((a, b) => a - b)
  for (const number of numbers.slice(1).toReversed()) {
    const read = decodeRecord(number, records.get(number)!)
    if (read.ok && read.value.kind === 'start') return { number, incarnation: read.value.incarnation }
  }
  return null
}
