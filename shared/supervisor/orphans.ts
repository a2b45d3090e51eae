/** Opens nodes of this machine that no tab hosts (K1, K2). */
import type { Host } from '../host/host.ts'
import type { Millis, NodeId } from '../host/ports.ts'
import { configurationOf, configurationsIn } from '../raft/node.ts'
import { membersOf, NO_CONFIGURATION } from '../raft/quorum.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Damage } from '../wire/journal-replay.ts'
import { reopen } from '../host/node-start.ts'
import type { OpenedNode } from '../host/node-start.ts'
import { candidates, compareLogs, isAllHere, nodesToAdopt, type AdoptionInput, type AdoptionTimer } from './adoption.ts'
import { nodeLock } from './held-locks.ts'
import type { HeldLocks } from './held-locks.ts'
import { lastOf } from './stored-log.ts'
import { nodesInState } from './node-state.ts'
import { storageFailure, type SupervisorOptions, type WhyStopped } from './options.ts'
import type { NodeRecord } from './ports.ts'
import { splitRecords } from './records.ts'
import { termsToSkip } from './term-skip.ts'

/** How long a reloaded page waits until the old document has released its node. */
export const RELOAD_MS = 2_000

export interface OpenedOrphans {
  /** The nodes that were opened, the one with the newest log first. */
  readonly nodes: readonly OpenedNode[]
  /** Set if a journal is damaged or the disk failed. No other node may then take that node's place. */
  readonly failure: WhyStopped | null
}

/** `first` is enough to show the list. `more` is opened in the background. */
interface AtStart {
  readonly first: OpenedOrphans
  readonly more: (() => Promise<OpenedOrphans>) | null
}

interface Needed extends Omit<AdoptionInput, 'held' | 'stored'> {
  /** The cluster of the nodes hosted here. Null if there are none. */
  readonly cluster: ClusterId | null
}

const NONE: OpenedOrphans = { nodes: [], failure: null }

export class Orphans {
  readonly #options: SupervisorOptions
  readonly #held: HeldLocks
  readonly #cluster: () => ClusterId | null

  /** `cluster`: the cluster of this tab, or null while it is unknown. */
  constructor(options: SupervisorOptions, held: HeldLocks, cluster: () => ClusterId | null = () => null) {
    this.#options = options
    this.#held = held
    this.#cluster = cluster
  }

  /**
   * Opens the best orphan, and also one that is known to have a newer log. If all voters belong to this machine, also
   * opens the free ones that are needed for a majority.
   */
  async openAtStart(machine: string, stored: readonly NodeRecord[]): Promise<AtStart> {
    const { room, remembered } = this.#options
    const mine = remembered.get(room)
    const usable = this.#usable(stored)
    const first = await this.#openFirst(candidates(usable, mine), mine)
    const [alive] = first.nodes
    const configuration =
      alive && configurationsIn(alive.saved.entries, alive.saved.compaction?.snapshot).at(-1)?.configuration
    if (alive === undefined || configuration === undefined) return { first, more: null }
    const newer = usable.filter((record) => compareLogs(record, lastOf(alive.saved)) > 0)
    if (!isAllHere(configuration, machine)) {
      const newest = await this.#openFirst(candidates(newer, null), null)
      const alsoOpened = await this.#onlyOf(alive.saved.cluster, newest.nodes, stored)
      return { first: { ...newest, nodes: byLog([alive, ...alsoOpened]) }, more: null }
    }
    const hosted = [alive.saved.node]
    const { cluster } = alive.saved
    const defaults = {
      cluster,
      votersByAny: [],
      membersByAny: [],
      newest: lastOf(alive.saved),
      isUrgent: false,
      trustsHeld: true,
    }
    const more = (): Promise<OpenedOrphans> => this.openNeeded({ configuration, hosted, linked: [], ...defaults })
    if (newer.length === 0) return { first, more }
    // Wait for the newer nodes, so that a state known to be stale is never shown.
    const others = await more()
    return { first: { ...others, nodes: byLog([alive, ...others.nodes]) }, more: null }
  }

  /** Opens as many free voters as a majority needs, in addition to connected nodes and those whose locks are held. */
  async openNeeded(needed: Needed): Promise<OpenedOrphans> {
    const { registry, room, locks } = this.#options
    if (locks === null) return NONE
    const [held, all] = await Promise.all([locks.held(), registry.nodes(room)])
    const stored = this.#usable(splitRecords(all).nodes)
    const records = nodesToAdopt({ ...needed, held, stored }).map((node) => stored.find((one) => one.node === node)!)
    const opened = await Promise.all(records.map((record) => this.#open(record, 0)))
    const started = opened.flatMap(({ nodes: alive }) => alive)
    const alive = needed.cluster === null ? started : await this.#onlyOf(needed.cluster, started, stored)
    return { nodes: alive, failure: opened.findLast(({ failure }) => failure !== null)?.failure ?? null }
  }

  /** Closes the nodes of other clusters again, because nodes of two clusters never run in one tab. */
  async #onlyOf(
    cluster: ClusterId,
    started: readonly OpenedNode[],
    stored: readonly NodeRecord[],
  ): Promise<readonly OpenedNode[]> {
    for (const one of started) if (one.saved.cluster !== cluster) await this.#putBack(one, stored)
    return started.filter(({ saved }) => saved.cluster === cluster)
  }

  /** Closes a node of another cluster and records its cluster, which an older build left out. */
  async #putBack(
    { journal, saved: { node, cluster, incarnation } }: OpenedNode,
    stored: readonly NodeRecord[],
  ): Promise<void> {
    journal.close()
    // Epoch -1 makes the next page load prefer this tab's cluster.
    await this.#options.registry
      .putNode({
        ...stored.find((one) => one.node === node)!,
        incarnation,
        cluster,
        epoch: -1,
      })
      .catch(() => {}) // Only a hint: the node is put back again.
    this.#held.release(nodeLock(node))
  }

  /**
   * The records that this tab may open. After a cluster switch that excludes unplaced nodes, whose journals
   * `Reconciler` reads first.
   */
  #usable(stored: readonly NodeRecord[]): readonly NodeRecord[] {
    const { cluster } = this.#options
    const here = cluster ?? this.#cluster() ?? undefined
    return nodesInState(cluster === undefined ? ['usable', 'unplaced'] : ['usable'], stored, here)
  }

  async #openFirst(records: readonly NodeRecord[], mine: NodeId | null): Promise<OpenedOrphans> {
    for (const record of records) {
      const opened = await this.#open(record, record.node === mine ? RELOAD_MS : 0)
      if (opened.nodes.length > 0 || opened.failure !== null) return opened
    }
    return NONE
  }

  /**
   * Takes the lock, then opens the journal. Returns nothing if another tab runs the node or if it is retired. A failed
   * write must not reject, or the nodes that were opened beside this one would stay locked without running.
   */
  async #open(record: NodeRecord, timeout: Millis): Promise<OpenedOrphans> {
    const { disk, registry, locks, randomId, recovery } = this.#options
    const { node } = record
    if (!(await this.#held.take(nodeLock(node), 0))) {
      // If a document answers, it hosts the node, and this tab is a duplicate. If none does, the lock belongs to the
      // document that this page replaces.
      if (timeout === 0 || locks === null || (await locks.ask(node))) return NONE
      if (!(await this.#held.take(nodeLock(node), timeout))) return NONE
    }
    const opened = await reopen(disk, node, randomId(), record.incarnation, (saved) =>
      recovery === undefined ? 0 : termsToSkip(saved, this.#options),
    )
    if (opened.ok) return { nodes: [opened.value], failure: null }
    this.#held.release(nodeLock(node))
    const { error } = opened
    switch (error.type) {
      case 'missing':
        await registry.removeNode(node).catch(() => {}) // The next attempt finds the journal missing again.
        return NONE
      case 'refused':
        return this.#retire(record, error.error).catch((error: unknown) => ({
          nodes: [],
          failure: storageFailure(error),
        }))
      case 'collision':
      case 'full':
      case 'lost':
      case 'aborted':
        return { nodes: [], failure: { why: 'storage', error } }
    }
  }

  /**
   * Retires a node with a damaged journal. The journal stays, so that its contents can be saved elsewhere. A
   * rolled-back journal is still readable, and is reconciled.
   */
  async #retire(record: NodeRecord, damage: Damage): Promise<OpenedOrphans> {
    const isCopied = damage.type === 'rolled-back' || record.isCopied
    await this.#options.registry.putNode({ ...record, lastTerm: 0, lastIndex: 0, retired: true, isCopied })
    return { nodes: [], failure: damage.type === 'retired' ? null : { why: 'damaged', node: record.node, damage } }
  }
}

/** The newest log first. */
function byLog(nodes: readonly OpenedNode[]): readonly OpenedNode[] {
  return nodes.toSorted((a, b) => compareLogs(lastOf(b.saved), lastOf(a.saved)))
}

/** The input for choosing orphans, derived from the nodes hosted here. */
export function neededBy({ cluster, hosted, routes }: Host, { isUrgent, trustsHeld }: AdoptionTimer): Needed {
  // The main node may be new, and know less than a node that was opened later.
  const newest = hosted.toSorted((a, b) => compareLogs(b.log, a.log))[0]
  // A change that is not committed may be rolled back, so removed voters may still be needed.
  const configurations = hosted.flatMap((node) => node.configurations.map((placed) => placed.configuration))
  const configuration = newest === undefined ? NO_CONFIGURATION : configurationOf(newest)
  const linked = configuration.voters.map(({ node }) => node).filter((node) => routes.tabOf(node) !== null)
  return {
    cluster: hosted.length === 0 ? null : cluster,
    configuration,
    hosted: hosted.map(({ id }) => id),
    linked,
    votersByAny: configurations.flatMap(({ voters }) => voters.map(({ node }) => node)),
    membersByAny: configurations.flatMap((some) => membersOf(some).map(({ node }) => node)),
    newest: newest?.log ?? null,
    isUrgent,
    trustsHeld,
  }
}
