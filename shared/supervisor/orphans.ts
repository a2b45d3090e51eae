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

const NO_ORPHANS: OpenedOrphans = { nodes: [], failure: null }

export class Orphans {
  readonly #options: SupervisorOptions
  readonly #heldLocks: HeldLocks
  readonly #cluster: () => ClusterId | null

  /** `cluster`: the cluster of this tab, or null while it is unknown. */
  constructor(options: SupervisorOptions, heldLocks: HeldLocks, cluster: () => ClusterId | null = () => null) {
    this.#options = options
    this.#heldLocks = heldLocks
    this.#cluster = cluster
  }

  /**
   * Opens the best orphan, and also one that is known to have a newer log. If all voters belong to this machine, also
   * opens the free ones that are needed for a majority.
   */
  async openAtStart(machine: string, records: readonly NodeRecord[]): Promise<AtStart> {
    const { room, remembered } = this.#options
    const rememberedNode = remembered.get(room)
    const usable = this.#usable(records)
    const first = await this.#openFirst(candidates(usable, rememberedNode), rememberedNode)
    const [firstNode] = first.nodes
    const configuration =
      firstNode && configurationsIn(firstNode.saved.entries, firstNode.saved.compaction?.snapshot).at(-1)?.configuration
    if (firstNode === undefined || configuration === undefined) return { first, more: null }
    const newer = usable.filter((record) => compareLogs(record, lastOf(firstNode.saved)) > 0)
    if (!isAllHere(configuration, machine)) {
      const newest = await this.#openFirst(candidates(newer, null), null)
      const alsoOpened = await this.#closeForeignNodes(firstNode.saved.cluster, newest.nodes, records)
      return { first: { ...newest, nodes: newestLogFirst([firstNode, ...alsoOpened]) }, more: null }
    }
    const hosted = [firstNode.saved.node]
    const { cluster } = firstNode.saved
    const defaults = {
      cluster,
      votersByAny: [],
      membersByAny: [],
      newest: lastOf(firstNode.saved),
      isUrgent: false,
      trustsHeld: true,
    }
    const more = (): Promise<OpenedOrphans> => this.openNeeded({ configuration, hosted, linked: [], ...defaults })
    if (newer.length === 0) return { first, more }
    // Wait for the newer nodes, so that a state known to be stale is never shown.
    const others = await more()
    return { first: { ...others, nodes: newestLogFirst([firstNode, ...others.nodes]) }, more: null }
  }

  /** Opens as many free voters as a majority needs, in addition to connected nodes and those whose locks are held. */
  async openNeeded(input: Needed): Promise<OpenedOrphans> {
    const { registry, room, locks } = this.#options
    if (locks === null) return NO_ORPHANS
    const [heldLocks, records] = await Promise.all([locks.held(), registry.nodes(room)])
    const stored = this.#usable(splitRecords(records).nodes)
    const orphans = nodesToAdopt({ ...input, held: heldLocks, stored }).map((node) =>
      stored.find((record) => record.node === node)!,
    )
    const results = await Promise.all(orphans.map((record) => this.#open(record, 0)))
    const openedNodes = results.flatMap(({ nodes }) => nodes)
    const clusterNodes =
      input.cluster === null ? openedNodes : await this.#closeForeignNodes(input.cluster, openedNodes, stored)
    return { nodes: clusterNodes, failure: results.findLast(({ failure }) => failure !== null)?.failure ?? null }
  }

  /** Closes the nodes of other clusters again, because nodes of two clusters never run in one tab. */
  async #closeForeignNodes(
    cluster: ClusterId,
    openedNodes: readonly OpenedNode[],
    stored: readonly NodeRecord[],
  ): Promise<readonly OpenedNode[]> {
    for (const opened of openedNodes) if (opened.saved.cluster !== cluster) await this.#closeForeignNode(opened, stored)
    return openedNodes.filter(({ saved }) => saved.cluster === cluster)
  }

  /** Closes a node of another cluster and records its cluster, which an older build left out. */
  async #closeForeignNode(
    { journal, saved: { node, cluster, incarnation } }: OpenedNode,
    stored: readonly NodeRecord[],
  ): Promise<void> {
    journal.close()
    // Epoch -1 makes the next page load prefer this tab's cluster.
    await this.#options.registry
      .putNode({
        ...stored.find((record) => record.node === node)!,
        incarnation,
        cluster,
        epoch: -1,
      })
      .catch(() => {}) // Only a hint: the node is closed again next time.
    this.#heldLocks.release(nodeLock(node))
  }

  /**
   * The records that this tab may open. After a cluster switch that excludes unplaced nodes, whose journals
   * `Reconciler` reads first.
   */
  #usable(stored: readonly NodeRecord[]): readonly NodeRecord[] {
    const { cluster } = this.#options
    const tabCluster = cluster ?? this.#cluster() ?? undefined
    return nodesInState(cluster === undefined ? ['usable', 'unplaced'] : ['usable'], stored, tabCluster)
  }

  async #openFirst(records: readonly NodeRecord[], rememberedNode: NodeId | null): Promise<OpenedOrphans> {
    for (const record of records) {
      const opened = await this.#open(record, record.node === rememberedNode ? RELOAD_MS : 0)
      if (opened.nodes.length > 0 || opened.failure !== null) return opened
    }
    return NO_ORPHANS
  }

  /**
   * Takes the lock, then opens the journal. Returns nothing if another tab runs the node or if it is retired. A failed
   * write must not reject, or the nodes that were opened beside this one would stay locked without running.
   */
  async #open(record: NodeRecord, timeout: Millis): Promise<OpenedOrphans> {
    const { disk, registry, locks, randomId, recovery } = this.#options
    const { node } = record
    if (!(await this.#heldLocks.take(nodeLock(node), 0))) {
      // If a document answers, it hosts the node, and this tab is a duplicate. If none does, the lock belongs to the
      // document that this page replaces.
      if (timeout === 0 || locks === null || (await locks.ask(node))) return NO_ORPHANS
      if (!(await this.#heldLocks.take(nodeLock(node), timeout))) return NO_ORPHANS
    }
    const opened = await reopen(disk, node, randomId(), record.incarnation, (saved) =>
      recovery === undefined ? 0 : termsToSkip(saved, this.#options),
    )
    if (opened.ok) return { nodes: [opened.value], failure: null }
    this.#heldLocks.release(nodeLock(node))
    const { error } = opened
    switch (error.type) {
      case 'missing':
        await registry.removeNode(node).catch(() => {}) // The next attempt finds the journal missing again.
        return NO_ORPHANS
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
function newestLogFirst(nodes: readonly OpenedNode[]): readonly OpenedNode[] {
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
    membersByAny: configurations.flatMap((logged) => membersOf(logged).map(({ node }) => node)),
    newest: newest?.log ?? null,
    isUrgent,
    trustsHeld,
  }
}
