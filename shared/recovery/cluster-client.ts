/**
 * The nodes of one tab, across the clusters of a list or room. If there is no leader any more, a person can begin a new cluster. Tabs that
 * meet unite in one cluster, and what was agreed elsewhere is added.
 */
import type { Host } from '../host/host.ts'
import { isLed } from '../host/hosted-nodes.ts'
import type { Millis, NodeId, TabId } from '../host/ports.ts'
import type { Proposals, Submitted } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { Status } from '../host/status.ts'
import { UNION_LEVEL } from '../limits.ts'
import { configurationOf } from '../raft/node.ts'
import type { Index } from '../raft/types.ts'
import { isMember, isVoter } from '../raft/quorum.ts'
import type { ClusterId } from '../wire/envelope.ts'
import { clusterLeft, replicaLeft } from './previous-cluster.ts'
import { ClustersWithLeader, ledPeers, LeaderlessTimer, UNLED_MS, whereTo, canBegin, hasCopy, holderOf } from './cluster-choice.ts'
import { foundNext } from './new-cluster.ts'
import { logOf } from '../supervisor/stored-log.ts'
import type { RecoveryStrategy } from './strategy.ts'
import type { StorageError } from '../supervisor/storage-errors.ts'
import { NodeSupervisor } from '../supervisor/supervisor.ts'
import { SwitchableTransport } from '../supervisor/switchable-transport.ts'
import { latest } from '../supervisor/node-state.ts'
import { Reconciler, type LeftLog } from './reconciler.ts'
import type { ReplicaSetup, SupervisorOptions, Phase } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'
import { ClusterSwitch } from './cluster-switch.ts'
import { storedNodes } from './node-records.ts'
import type { PeerTab } from '../host/routes.ts'

const TICK_MS: Millis = 500
const REST_TICK_MS: Millis = 5_000
/** How long a tab without a copy asks one that has a copy. */
const ASKED_MS: Millis = 10_000

/** A checksum that differs again within this time points to a bug in the state machine, which reconciling would repeat for ever. */
const MISMATCH_MS: Millis = 600_000

export interface ClusterClientEvents {
  /** Something may have changed. */
  readonly changed: () => void
  /**
   * The list goes on with the log of another cluster, applied up to this index. Called once for the empty log, then when everything new
   * is applied.
   */
  readonly moved?: ((upTo: Index) => void) | undefined
  /** What this browser has stored, whenever that is read. */
  readonly stored?: ((records: readonly NodeRecord[]) => void) | undefined
}

export class ClusterClient<R, M extends HostedReplica<R>> {
  readonly #options: SupervisorOptions
  readonly #kind: RecoveryStrategy<R, M>
  readonly #watch: ClusterClientEvents
  readonly #moving: ClusterSwitch<R, M>
  #supervisor!: NodeSupervisor<R, M>
  #copies!: Reconciler<R, M>
  #epoch = 0
  /** As the other tabs know it. */
  #level = 0
  /** A new cluster is being stored here, or the tab looks for a copy to which it can go back. */
  #isBusy = false
  #hasLeft = false
  readonly #unled = new LeaderlessTimer()
  readonly #led = new ClustersWithLeader()
  /** A person decided here, and that tab has the copy with which to go on. */
  #asked: { readonly tab: TabId; readonly at: Millis } | null = null
  #cancelTick: (() => void) | null = null
  #mismatchAt: Millis = -Infinity

  /** Call `begin` before anything else. */
  constructor(options: SupervisorOptions, kind: RecoveryStrategy<R, M>, watch: ClusterClientEvents) {
    const canReconcile = options.replication.levels.max >= UNION_LEVEL
    const recovery = canReconcile ? { emptyReplica: () => kind.empty(), mayReconcile: () => this.#mayReconcile() } : undefined
    this.#options = { ...options, transport: new SwitchableTransport(options.transport), asks: () => this.#asked?.tab, recovery }
    this.#kind = kind
    this.#watch = watch
    this.#moving = new ClusterSwitch(() => {
      watch.moved?.(this.replica.lastApplied)
      watch.changed()
    })
  }

  async begin(): Promise<this> {
    const stored = await storedNodes(this.#options, () => this.#kind.empty())
    const { cluster, epoch } = latest(stored)
    this.#epoch = epoch
    this.#watch.stored?.(stored)
    const given = this.#optionsFor(cluster)
    this.#enter(given, await NodeSupervisor.open(given, this.#content(), this.#watch.changed))
    await this.#resume(cluster)
    this.#tick()
    return this
  }

  /** The page was closed while it was moving to this cluster. Its old copy is shown until everything from it has arrived. */
  async #resume(cluster: ClusterId | undefined): Promise<void> {
    if (cluster === undefined) return
    const here = { replica: this.#supervisor.replica, isEmpty: !hasCopy(this.host) }
    const replica = await replicaLeft(this.#options, this.#kind, cluster, this.#copies, here).catch(() => null)
    if (replica !== null) this.#moving.begin(replica, this.#supervisor, this.#copies)
  }

  /** The replica that people see. While the tab moves to another cluster, this is the old copy, until everything from it has arrived. */
  get replica(): M {
    return this.#moving.left ?? this.#supervisor.replica
  }

  /** The tab is moving to another cluster. `host` does not belong to the shown list yet. */
  get isMoving(): boolean {
    return this.#moving.left !== null
  }

  get proposals(): Proposals<R> {
    return this.#supervisor.proposals
  }

  /** False while this browser may have something of another cluster that the list does not have yet. */
  get areCopiesIn(): boolean {
    return !this.isMoving && this.#copies.areAllIn
  }

  get host(): Host {
    return this.#supervisor.host
  }

  get status(): Status {
    return this.#supervisor.status
  }

  get phase(): Phase {
    return this.#supervisor.phase
  }

  get hadStored(): boolean {
    return this.#supervisor.hadStored
  }

  get lack(): StorageError | null {
    return this.#supervisor.lack
  }

  submit(bytes: Uint8Array): Promise<R> {
    return this.#supervisor.submit(bytes)
  }

  /** See `NodeSupervisor.enqueue`. */
  enqueue(bytes: Uint8Array): Submitted<R> | null {
    return this.#supervisor.enqueue(bytes)
  }

  /** Waits for the first answer of the cluster in which the tab is then. */
  ask<T>(look: (supervisor: NodeSupervisor<R, M>) => Promise<T>): Promise<T> {
    return this.#moving.read(this.#supervisor, look)
  }

  suspended(): void {
    this.#supervisor.suspended()
  }

  /** Called inside pagehide. */
  leave(): void {
    this.#hasLeft = true
    this.#cancelTick?.()
    this.#copies.leave()
    this.#supervisor.leave()
  }

  /** True if neither this tab nor a connected one has a leader, and one of them has a copy with which to go on. */
  get canForceNewCluster(): boolean {
    return this.#canFound || this.#holder !== null
  }

  /**
   * A person decided to go on without the missing devices. Returns false if there is no need, or if this browser could not store the new
   * cluster.
   */
  async forceNewCluster(): Promise<boolean> {
    const holder = this.#holder
    if (holder !== null) {
      this.#asked = { tab: holder, at: this.#options.clock.now() }
      this.host.announce()
      return true
    }
    return this.#canFound && this.#createCluster()
  }

  async #createCluster(): Promise<boolean> {
    this.#isBusy = true
    const cluster = await foundNext(this.#options, () => this.#kind.empty(), this.host, this.#epoch + 1)
    this.#isBusy = false
    if (cluster !== null) this.#switchTo(cluster)
    return cluster !== null
  }

  /** If a majority is connected, there will soon be a leader. */
  get #isStuck(): boolean {
    const { main } = this.host
    return !this.#isBusy && !isLed(main) && ledPeers(this.host).length === 0 && (!this.status.majority || this.#unled.lasts >= UNLED_MS)
  }

  get #canFound(): boolean {
    return this.#options.locks !== null && canBegin(this.host) && this.#isStuck
  }

  /** If this tab has nothing, or cannot store it: the connected tab with the most of the list. */
  get #holder(): TabId | null {
    return this.#canFound || !this.#isStuck ? null : holderOf(this.host)
  }

  #tick(): void {
    const { clock } = this.#options
    if (this.#hasLeft) return
    this.#cancelTick = clock.wake(clock.now() + (this.host.resting.isResting ? REST_TICK_MS : TICK_MS), () => this.#tick())
    if (this.#isBusy || this.phase.at === 'stopped' || this.#options.replication.levels.max < UNION_LEVEL) return
    this.#chooseCluster(clock.now())
    void this.#copies.tick()
  }

  /** Decides whether the tab stays in its cluster, founds another, moves to one that has a leader, or goes back. */
  #chooseCluster(now: Millis): void {
    const { main, cluster, hosted } = this.host
    // G10: it goes on with its log, and then the two clusters unite.
    if (hosted.some(({ isContradicted }) => isContradicted)) return void this.#createCluster()
    this.#announceLevel()
    refuseOlder(this.host, now)
    const led = this.#led.look(ledPeers(this.host), now)
    this.#unled.look(isLed(main), now)
    const unledFor = this.#unled.lasts
    if (this.#asked !== null && (unledFor === 0 || now - this.#asked.at >= ASKED_MS)) this.#asked = null
    if (this.#isAskedToFound) return void this.forceNewCluster()
    const next = whereTo({ cluster, unledFor, isAdmitted: main !== null && isMember(configurationOf(main), main.id) }, led)
    if (next !== null) return this.#switchTo(next)
    const isVoting = main !== null && isVoter(configurationOf(main), main.id)
    if (this.#unled.isAttemptDue && !isVoting && !this.#led.isFresh(cluster, now) && this.#options.locks !== null)
      void this.#returnToPrevious()
  }

  #mayReconcile(): boolean {
    const previous = this.#mismatchAt
    this.#mismatchAt = this.#options.clock.now()
    return this.#mismatchAt - previous >= MISMATCH_MS
  }

  #announceLevel(): void {
    const { level } = this.#supervisor.replica
    if (level !== this.#level) this.host.announce()
    this.#level = level
  }

  /** Somebody decided to go on in a tab that has no copy, and this one has. */
  get #isAskedToFound(): boolean {
    return this.#canFound && this.host.routes.peers.some(({ hello }) => hello.asks === this.#options.tab)
  }

  /** The leader of this cluster disappeared before this tab could vote in it. */
  async #returnToPrevious(): Promise<void> {
    const here = this.host.cluster
    this.#isBusy = true
    const to = await clusterLeft(this.#options, this.host, this.#copies)
    this.#isBusy = false
    this.#unled.attempted()
    if (to === null || this.#hasLeft || isLed(this.host.main)) return
    if (here !== null) this.#led.leftInVain(here, this.host.routes.peers, this.#options.clock.now())
    this.#switchTo(to)
  }

  #switchTo(cluster: ClusterId): void {
    if (this.#hasLeft) return
    const before = this.#supervisor
    this.#copies.leave()
    this.#epoch++
    this.#unled.begin()
    const options = { ...this.#optionsFor(cluster), isInTouch: true }
    const { hosted: nodes, routes } = before.host
    const hosted = nodes.map((node) => [node.id, { ...logOf(node), incarnation: routes.startedAs(node.id) }] as const)
    const left = new Map([...this.#copies.ofGuest, ...hosted])
    this.#watch.moved?.(0)
    this.#enter(options, NodeSupervisor.follow(before, options, this.#content(), this.#watch.changed), left)
    this.#moving.begin(before.replica, this.#supervisor, this.#copies)
    this.#watch.changed()
  }

  #optionsFor(cluster: ClusterId | undefined): SupervisorOptions {
    const isAware = this.#options.replication.levels.max >= UNION_LEVEL
    return { ...this.#options, cluster, epoch: isAware ? this.#epoch : undefined }
  }

  /** `left`: the nodes that this tab hosted until now. */
  #enter(options: SupervisorOptions, supervisor: NodeSupervisor<R, M>, left: ReadonlyMap<NodeId, LeftLog> = new Map()): void {
    this.#supervisor = supervisor
    this.#copies = new Reconciler(options, supervisor, this.#kind, left, (stored) => this.#watch.stored?.(stored))
  }

  #content(): ReplicaSetup<R, M> {
    const content = this.#kind.content(this.#moving)
    return { ...content, settled: (command, result) => this.#copies?.settled(command) || content.settled?.(command, result) }
  }
}

// Tabs of older builds that cannot read this list any more. Refused, they ask their users to reload.

/** Longer than elections take, and shorter than a tab waits for a leader before it moves. */
const STAYS_UNLED_MS: Millis = 5_000

/**
 * Call repeatedly. A tab that is refused before it moves here keeps its copy, and its link is not tried again. A tab that votes here is
 * not refused, because a majority may need it (C13).
 */
function refuseOlder({ main, cluster: here, options, routes }: Host, now: Millis): void {
  const { replica, transport } = options
  if (main === null || here === null) return
  const isComing = ({ hello: { cluster, hosted, led, level = 1 }, since }: PeerTab): boolean => {
    const isUnled = led === false && now - since >= STAYS_UNLED_MS
    // A tab that has nothing, and waits in another cluster, would never ask for this list.
    if (!isLed(main)) return cluster !== null && cluster !== here && isUnled && level <= 1
    if (cluster === here) return !hosted.some(({ node }) => isVoter(configurationOf(main), node))
    return cluster !== null && led !== undefined && (here < cluster || isUnled)
  }
  for (const peer of routes.peers) if (peer.hello.levels.max < replica.level && isComing(peer)) transport.refuse(peer.tab, 'protocol')
}
