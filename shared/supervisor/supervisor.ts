/**
 * Supervises a tab's Raft nodes in one cluster: loads stored nodes under their locks, creates a learner if there are
 * none, and stops them when the tab closes.
 */
import { Host } from '../host/host.ts'
import type { MachineId, Millis, NodeId } from '../host/ports.ts'
import { Proposals, type Submitted } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { statusOf, type Status } from '../host/status.ts'
import { LIMITS } from '../limits.ts'
import { sessionCreatedAt, ownerFor, rankOf, sessionName } from '../replica/session-name.ts'
import type { OpenedNode } from '../host/node-start.ts'
import { ClosedTabWatcher } from './closed-tab-watcher.ts'
import { HeldLocks, nodeLock, sessionLock, tabLock } from './held-locks.ts'
import { createJoiningNode } from './create-node.ts'
import { AbandonedSessions } from './abandoned-sessions.ts'
import { OutboxWriter } from './outbox.ts'
import { StorageErrors, type StorageError } from './storage-errors.ts'
import { RegistryWriter } from './registry-writer.ts'
import { storageFailure, type ReplicaSetup, type SupervisorOptions, type Phase, type WhyStopped } from './options.ts'
import { neededBy, Orphans, RELOAD_MS, type OpenedOrphans } from './orphans.ts'
import type { OutboxSession, RegistryRecord, Person } from './ports.ts'
import { adoptionDelay, AdoptionTimer } from './adoption.ts'
import { splitRecords } from './records.ts'

const TICK_MS = 250
const SUSPENDED_AFTER_MS = 2_500
/** A crashed page releases its locks late. If it had no node yet, getting a node does not show that it has done so. */
const LATE_RELEASE_MS: Millis = 100

interface TabIdentity {
  readonly machine: MachineId
  readonly person: Person
  /** The first session of this page. */
  readonly session: string
  readonly held: HeldLocks
}

/**
 * The registry's records, resolved once this tab holds its own locks. They are only hints: a node's lock decides which
 * tab runs it.
 */
type PendingRecords = Promise<readonly [readonly RegistryRecord[], ...unknown[]]>

export class NodeSupervisor<R, M extends HostedReplica<R>> {
  readonly replica: M
  readonly proposals: Proposals<R>
  readonly host: Host
  readonly #options: SupervisorOptions
  readonly #onChange: () => void
  readonly #identity: TabIdentity
  readonly #heldLocks: HeldLocks
  readonly #orphans: Orphans
  readonly #outboxWriter: OutboxWriter
  readonly #abandonedSessions: AbandonedSessions<R>
  readonly #tooLong: R
  readonly #closedTabs: ClosedTabWatcher
  readonly #openedAt: Millis
  #phase: Phase = { at: 'opening' }
  readonly #adoptionTimer = new AdoptionTimer()
  #isAdopting = false
  readonly #registryWriter: RegistryWriter
  readonly #storageErrors = new StorageErrors(() => this.#onChange())
  #hasLeft = false
  #isLeaveComplete = false
  /** The number of commands submitted since the last microtask. */
  #batchSize = 0
  #hadStored = false

  private constructor(
    options: SupervisorOptions,
    identity: TabIdentity,
    setup: ReplicaSetup<R, M>,
    onChange: () => void,
  ) {
    const { machine, person, session, held: heldLocks } = identity
    const { replica, parts } = setup
    this.#options = options
    this.#onChange = onChange
    this.#identity = identity
    this.#heldLocks = heldLocks
    this.#orphans = new Orphans(options, this.#heldLocks, () => this.host.cluster)
    this.#closedTabs = new ClosedTabWatcher(options.locks, (tab) => this.host.handleTabGone(tab, true))
    this.#openedAt = options.clock.now()
    this.replica = replica
    this.#tooLong = setup.tooLong
    this.#outboxWriter = new OutboxWriter(options, (error) => this.#storageErrors.set('outbox', error))
    this.proposals = new Proposals(session, this.#outboxWriter, setup.filler, setup.handleResult)
    this.#abandonedSessions = new AbandonedSessions(options, identity, this.proposals, replica)
    this.host = new Host(
      options.hasPeerInCluster === true ? (options.cluster ?? null) : null,
      { ...options, machine, person, votes: options.locks !== null, replica, proposals: this.proposals },
      {
        changed: onChange,
        clusterDiscovered: () => void this.#join(),
        removed: (node) => this.host.remove(node),
        stopped: (node, reason) => this.#handleStopped(node, reason),
        waits: (node, error) => this.#storageErrors.set(node, error),
        transition: setup.transition,
      },
      parts,
    )
    this.#registryWriter = new RegistryWriter(options, this.host)
  }

  /** Opens a list from stored data, or else from other tabs. Opening never creates a list. */
  static async open<R, M extends HostedReplica<R>>(
    options: SupervisorOptions,
    setup: ReplicaSetup<R, M>,
    onChange: () => void,
  ): Promise<NodeSupervisor<R, M>> {
    const { registry, locks, room, tab, randomId } = options
    const heldLocks = new HeldLocks(locks)
    // Issue all requests in parallel, because each has noticeable latency in a browser.
    const pendingPerson = registry.person()
    const pendingSession = pendingPerson.then(({ id }) => sessionName(0, ownerFor(id, randomId())))
    const pendingSessionLock = pendingSession.then((session) => heldLocks.take(sessionLock(session), 0))
    const pendingRecords = Promise.all([registry.nodes(room), heldLocks.take(tabLock(tab), 0), pendingSessionLock])
    pendingRecords.catch(() => {}) // The rejection is handled where this promise is awaited.
    const [machine, person, session] = await Promise.all([registry.machine(), pendingPerson, pendingSession]).catch(
      (error: unknown) => {
        heldLocks.releaseAll()
        throw error
      },
    )
    const supervisor = new NodeSupervisor(options, { machine, person, session, held: heldLocks }, setup, onChange)
    await supervisor.#open(pendingRecords)
    return supervisor
  }

  /**
   * Replaces `previous` with a supervisor for another cluster of the same list, over the same peer links. Pending
   * commands are taken over, and new ones start a new session.
   */
  static follow<R, M extends HostedReplica<R>>(
    previous: NodeSupervisor<R, M>,
    options: SupervisorOptions,
    setup: ReplicaSetup<R, M>,
    onChange: () => void,
  ): NodeSupervisor<R, M> {
    previous.leave(false)
    // The user's name may have changed since the tab opened.
    const [{ person }, { held: heldLocks }] = [previous.host, previous.#identity]
    // Date the session no earlier than the previous cluster's time, or a cluster that has expired sessions could treat
    // it as expired. If the new cluster's log time is behind, commands wait until it has been advanced.
    const time = Math.max(previous.replica.time, sessionCreatedAt(previous.proposals.session))
    // Use a new owner name too: two clusters may have the same log time, and the session names would then collide.
    const session = sessionName(time, ownerFor(person.id, options.randomId(), rankOf(previous.proposals.session) + 1))
    const supervisor = new NodeSupervisor(options, { ...previous.#identity, person, session }, setup, onChange)
    supervisor.proposals.inherit(previous.proposals)
    const pendingRecords = Promise.all([options.registry.nodes(options.room), heldLocks.take(sessionLock(session), 0)])
    pendingRecords.catch(() => {}) // The rejection is handled where this promise is awaited.
    void supervisor.#open(pendingRecords)
    return supervisor
  }

  get phase(): Phase {
    return this.#phase
  }

  /** True if this browser had stored nodes of the list when the page was opened. */
  get hadStored(): boolean {
    return this.#hadStored
  }

  /** Why the browser cannot store edits now, so that they could be lost with this tab. Null while storage works. */
  get storageError(): StorageError | null {
    return this.#storageErrors.worst
  }

  get status(): Status {
    return statusOf(this.host)
  }

  submit(bytes: Uint8Array): Promise<R> {
    return this.enqueue(bytes)?.result ?? Promise.resolve(this.#tooLong)
  }

  /**
   * Submits a command. Returns null if it is too large for a log entry: its seq would never be applied, and would block
   * all later ones.
   */
  enqueue(bytes: Uint8Array): Submitted<R> | null {
    if (bytes.length > LIMITS.entryBytes) return null
    this.host.idle.recordActivity()
    const submitted = this.proposals.enqueue(bytes, this.#options.clock.wall())
    this.#proposeBatched()
    return submitted
  }

  /**
   * Proposes a command at once, and those that follow before the next microtask together. That microtask is queued
   * ahead of the node's step, so the step still gets all of them.
   */
  #proposeBatched(): void {
    if (++this.#batchSize > 1) return
    const propose = (): void => {
      this.host.propose()
      this.#onChange()
    }
    void Promise.resolve().then(() => {
      const hasMore = this.#batchSize > 1
      this.#batchSize = 0
      if (hasMore && !this.#hasLeft) propose()
    })
    propose()
  }

  /** Makes this page's next commands follow those of sessions that are stored under an earlier link (C5). */
  rankAfter(earlier: readonly OutboxSession[]): Promise<void> {
    return this.#abandonedSessions.rankAfter(earlier)
  }

  suspended(): void {
    this.host.suspended()
  }

  /**
   * Called inside pagehide. The locks are released last. A page in the back/forward cache must not hold on to its
   * nodes. A second call completes one that the browser aborted, so each step must be idempotent (K5d).
   */
  leave(isForGood = true): void {
    if (this.#isLeaveComplete) return
    this.#hasLeft = true
    this.#closedTabs.end()
    this.#abandonedSessions.close()
    this.#registryWriter.flush()
    const nodes = this.host.hosted
    this.host.leave(isForGood)
    this.#outboxWriter.flush()
    this.#options.locks?.answerFor([])
    if (isForGood) this.#heldLocks.releaseAll()
    else for (const { id } of nodes) this.#heldLocks.release(nodeLock(id))
    this.#isLeaveComplete = true
  }

  async #open(pendingRecords: PendingRecords): Promise<void> {
    try {
      await this.#openStored(pendingRecords)
    } catch (error) {
      this.#setPhase({ at: 'stopped', why: storageFailure(error) })
    }
    if (this.#hasLeft) return
    this.#tick(0)
    this.host.idle.ticks.every(TICK_MS, (lateMs) => this.#tick(lateMs))
  }

  async #openStored(pendingRecords: PendingRecords): Promise<void> {
    if (this.#options.locks !== null) {
      const [records] = await pendingRecords
      const { nodes } = splitRecords(records)
      // Open the nodes and take over sessions in parallel, but apply no stored log until it is known which results are
      // awaited here.
      const { machine } = this.host.options
      const [{ first, more }] = await Promise.all([this.#orphans.openAtStart(machine, nodes), this.#takeOverSessions()])
      if (first.nodes.length > 0 && this.#abandonedSessions.foundLocked) await this.#takeOverSessions(LATE_RELEASE_MS)
      this.#hadStored = first.nodes.length > 0
      this.#hostOrphans(first)
      if (more !== null) void this.#adopt(more)
    }
    if (this.#phase.at === 'opening') this.#setPhase({ at: this.host.main === null ? 'looking' : 'here' })
    await this.#join()
  }

  /**
   * Creates a node if a connected tab has this list and nothing of it is stored here. The leader admits the node as a
   * learner.
   */
  async #join(): Promise<void> {
    const { cluster } = this.host
    if (this.#isAdopting || this.#phase.at !== 'looking' || this.host.main !== null) return
    // The request can leave before any peer has named the cluster.
    const pendingLog = this.host.logFetcher.fetch()
    if (cluster === null) return
    this.#setPhase({ at: 'here' })
    try {
      const log = await pendingLog
      if (this.#hasLeft) return
      const created = await createJoiningNode(this.#options, this.#heldLocks, this.host.options.machine, cluster, log)
      if (created.ok) this.#hostNode(created.value)
      else this.#setPhase({ at: 'stopped', why: { why: 'storage', error: created.error } })
    } catch (error) {
      this.#setPhase({ at: 'stopped', why: storageFailure(error) })
    }
  }

  #hostOrphans({ nodes, failure }: OpenedOrphans): void {
    for (const opened of nodes) this.#hostNode(opened)
    if (failure !== null && this.host.main === null) this.#setPhase({ at: 'stopped', why: failure })
  }

  #hostNode(opened: OpenedNode): void {
    const { room, remembered } = this.#options
    if (this.#hasLeft) {
      this.#heldLocks.release(nodeLock(opened.saved.node))
      return opened.journal.close()
    }
    this.host.add(opened.saved, opened.journal)
    if (this.host.main?.id === opened.saved.node) remembered.set(room, opened.saved.node)
    this.#publishHostedNodes()
  }

  readonly #publishHostedNodes = (): void => this.#options.locks?.answerFor(this.host.hosted.map(({ id }) => id))

  #handleStopped(node: NodeId, reason: WhyStopped): void {
    if (this.#hasLeft) return
    this.#heldLocks.release(nodeLock(node))
    this.#publishHostedNodes()
    if (reason.why === 'left') return
    // A node that was started elsewhere must never run again under this id. After a broken invariant it may, because
    // that step was never saved.
    if (reason.why === 'copied') {
      this.#registryWriter.write({ node, lastTerm: 0, lastIndex: 0, retired: true, isCopied: true })
    }
    if (this.host.main === null) this.#setPhase({ at: 'stopped', why: reason })
    else this.#onChange()
  }

  #tick(lateMs: Millis): void {
    const { clock } = this.#options
    if (this.#hasLeft) return
    const now = clock.now()
    // A tick this late means that the tab was frozen or throttled, or the computer was suspended.
    if (lateMs > SUSPENDED_AFTER_MS - TICK_MS) this.host.suspended()
    this.host.tick()
    const { main } = this.host
    if (this.#options.locks === null || (main === null && this.#phase.at !== 'looking')) return
    const localTabs = this.host.routes.peers
      .filter(({ hello }) => hello.machine === this.host.options.machine)
      .map(({ tab }) => tab)
    this.#closedTabs.watch(localTabs, now)
    const { leftAt } = this.#closedTabs
    // A tab that has just closed may be reloading, so wait before taking over its node and its commands.
    const sinceTabClosed = now - leftAt
    if (this.#adoptionTimer.isDue(now, this.status, adoptionDelay(this.host, now - this.#openedAt), sinceTabClosed)) {
      void this.#adopt()
    }
    if (main === null) return
    if (this.#abandonedSessions.isDue(now, leftAt) && sinceTabClosed >= RELOAD_MS) {
      this.#outboxWriter.retryDeletions()
      void this.#takeOverSessions()
    }
    this.#registryWriter.tick(now)
  }

  /** Opens the nodes that closed tabs of this machine left behind, if they are needed. */
  async #adopt(open = () => this.#orphans.openNeeded(neededBy(this.host, this.#adoptionTimer))): Promise<void> {
    if (this.#isAdopting) return
    this.#isAdopting = true
    const hadNoNode = this.host.main === null
    try {
      const opened = await open()
      if (opened.nodes.length > 0 && this.#abandonedSessions.foundLocked) await this.#takeOverSessions()
      this.#hadStored ||= hadNoNode && opened.nodes.length > 0
      this.#hostOrphans(opened)
      if (this.#phase.at === 'looking' && this.host.main !== null) this.#setPhase({ at: 'here' })
    } catch {
      // The browser's database failed. A later tick retries.
    }
    this.#isAdopting = false
    await this.#join()
  }

  /** Also called after getting a node: a crashed page releases its locks late, those of its sessions with its node's. */
  async #takeOverSessions(timeout: Millis = 0): Promise<void> {
    await this.#abandonedSessions.takeOver(timeout)
    this.host.propose()
  }

  #setPhase(phase: Phase): void {
    this.#phase = phase
    this.#onChange()
  }
}
