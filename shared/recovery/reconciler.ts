/**
 * Merges this browser's logs from previous clusters into the current one. Commands that the current cluster lacks are
 * proposed (`RecoveryStrategy.missingCommands`), and then the old nodes are deleted. A log that supersedes the current
 * cluster replaces it instead.
 */
import type { Millis, NodeId } from '../host/ports.ts'
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import type { PendingCommand } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { UNION_LEVEL } from '../limits.ts'
import { configurationOf } from '../raft/node.ts'
import { isMember, isVoter } from '../raft/quorum.ts'
import type { Index } from '../raft/types.ts'
import { sessionCreatedAt, ownerFor, sessionName } from '../replica/session-name.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { HeldLocks, nodeLock } from '../supervisor/held-locks.ts'
import { replayLog, configurationIn, readJournal, storedLog } from '../supervisor/stored-log.ts'
import type { StoredLog } from '../supervisor/stored-log.ts'
import type { Copy, KeeperRule, RecoveryStrategy } from './strategy.ts'
import type { NodeSupervisor } from '../supervisor/supervisor.ts'
import { newestFirst, stateOf } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'
import { splitRecords, type RecordsByKind } from '../supervisor/records.ts'
import { nextClusterId } from './new-cluster.ts'
import { peersWithKeeper } from './cluster-choice.ts'
import { forgetNode, markAsMerged } from './node-records.ts'
import { baseLevel } from '../replica/levels.ts'

/**
 * A new single-voter cluster may be lost with that voter. So a merged log is retained until this browser or a keeper
 * votes in the new cluster, or for this long.
 */
const RETAIN_MS: Millis = 60_000
/**
 * How long to wait for the lock of a node that this tab has just left. If it stays taken, another tab is merging that
 * log.
 */
const LOCK_TIMEOUT_MS: Millis = 1_000
/** Scan interval while there is nothing to merge. Another tab may leave a log behind. */
const SCAN_INTERVAL_MS: Millis = 5_000
/**
 * How long a guest waits for a member with storage to fast-forward, and how long while such a member is still in
 * another cluster.
 */
const GUEST_WAIT_MS = { least: 5_000, most: 30_000 } as const

/** The log of a node that this tab hosted, as it was when the tab left it. */
export interface LeftLog extends StoredLog {
  readonly incarnation: number
  readonly commitIndex: Index
}

interface PreviousLog<M> extends Copy<M> {
  /** The log came from a state transfer to a node that was never admitted, or belongs to a guest. */
  readonly isSecondHand: boolean
  /** The pending sessions that carry the missing commands, each with its last seq. */
  readonly sessions: Map<string, number>
  /** The keeper did not take this log in place of its own. */
  isDeclined?: boolean
  /** When, at which index and at which levels the log was found to be fully merged. Null until then. */
  merged: { readonly at: Millis; readonly index: Index; readonly level: number } | null
}

export interface ReconcilerOwner<M> {
  keeperRule(): KeeperRule<M> | undefined
  /** Called with this browser's records whenever they are read. */
  stored(records: RecordsByKind): void
  /** Continues from this log in a new cluster. If that cannot be stored now, the reconciler asks again. */
  fastForward(log: StoredLog, cluster: ClusterId): Promise<void>
}

export class Reconciler<R, M extends HostedReplica<R>> {
  readonly #options: SupervisorOptions
  readonly #supervisor: NodeSupervisor<R, M>
  readonly #strategy: RecoveryStrategy<R, M>
  readonly #enteredAt: Millis
  readonly #held: HeldLocks
  /**
   * The logs of nodes that this tab hosted before. The disk may not have all of them yet, and a guest's are never
   * stored.
   */
  readonly #left: ReadonlyMap<NodeId, LeftLog>
  readonly #owner: ReconcilerOwner<M>
  readonly #copies = new Map<NodeId, PreviousLog<M>>()
  /**
   * Nodes whose logs cannot be read now, for example because a newer build wrote them. They are skipped until the next
   * page load.
   */
  readonly #skipped = new Set<NodeId>()
  /** The session of the last command whose only purpose was to advance the log time. */
  #timeSession: string | null = null
  /** Sessions that were created only for reconciling. */
  readonly #ownSessions = new Set<string>()
  #isScanning = false
  #scannedAt: Millis = -Infinity
  #waiting: (() => void)[] = []

  constructor(
    options: SupervisorOptions,
    supervisor: NodeSupervisor<R, M>,
    strategy: RecoveryStrategy<R, M>,
    left: ReadonlyMap<NodeId, LeftLog>,
    owner: ReconcilerOwner<M>,
  ) {
    this.#options = options
    this.#supervisor = supervisor
    this.#strategy = strategy
    this.#left = left
    this.#owner = owner
    this.#held = new HeldLocks(options.locks)
    this.#enteredAt = options.clock.now()
  }

  /**
   * Logs from this guest's previous clusters. They exist only in memory, so the guest takes them along and reconciles
   * them itself.
   */
  get guestLogs(): Iterable<readonly [NodeId, LeftLog]> {
    return this.#held.locks === null ? this.#left : []
  }

  /** True if the last scan found nothing left to merge. */
  get isReconciled(): boolean {
    return this.#scannedAt !== -Infinity && [...this.#copies.values()].every((copy) => copy.merged !== null)
  }

  /** Resolves when all of this browser's logs from other clusters have been merged. */
  whenReconciled(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve)
      this.#scannedAt = -Infinity
      void this.tick()
    })
  }

  /** Call periodically while the list is open. */
  async tick(): Promise<void> {
    const { host, replica } = this.#supervisor
    const { clock } = this.#options
    const isNeeded = this.#waiting.length > 0 || !host.idle.isIdle
    const hasWork = [...this.#copies.values()].some((copy) => copy.merged === null || !this.#isAhead(copy))
    const isDue = hasWork || (isNeeded && clock.now() - this.#scannedAt >= SCAN_INTERVAL_MS)
    if (this.#isScanning || !hasKnownLeader(host.main) || replica.stop !== null || !isDue) return
    this.#isScanning = true
    try {
      if (replica.level < UNION_LEVEL) return
      await this.#findLogs()
      const copies = [...this.#copies.values()]
      for (const copy of copies) if (copy.merged !== null && copy.merged.level < replica.level) copy.merged = null
      if (copies.some((copy) => copy.merged === null)) {
        // Catch up with a linearizable read first, so that commands that other tabs have merged are not merged again.
        const caughtUp = host.reads.linearizable(() => null)
        host.propose()
        await caughtUp
        const fastForward = this.#fastForward(copies)
        if (fastForward !== null) return await fastForward
        for (const [node, copy] of this.#copies) {
          // Commands that run again must keep their order, so the logs of a room take turns.
          const isBusy = (replica.hasHistory ? copies : [copy]).some((one) => this.#isInFlight(one))
          if (copy.merged === null && !isBusy) await this.#proposeMissing(node, copy)
        }
        host.propose()
      }
      this.#scannedAt = clock.now()
      if (copies.every((copy) => copy.merged !== null)) this.#settle()
      for (const [node, copy] of this.#copies) if (copy.merged !== null) await this.#finish(node, copy, copy.merged)
      if (copies.every((copy) => copy.merged !== null)) await this.#advanceTime()
    } catch {
      // The browser's database failed. A later tick retries.
    } finally {
      this.#isScanning = false
    }
  }

  /**
   * Seeds a new cluster with a log that supersedes the current cluster (O19). Its id is lower, so the tabs of every
   * build follow, and merge whatever they have agreed on meanwhile. In a kept room the keeper does that (O27c). Null
   * if the logs are to be merged into the current cluster now.
   */
  #fastForward(copies: readonly PreviousLog<M>[]): Promise<void> | null {
    const { host, replica } = this.#supervisor
    const { clock } = this.#options
    if (host.cluster === null || copies.some((copy) => this.#isInFlight(copy))) return null
    const rule = this.#owner.keeperRule()
    const isKept = rule?.isKeeperHere === true
    const newer = copies.find(
      (copy) => copy.merged === null && !copy.isDeclined && this.#strategy.supersedes?.(copy, replica, isKept) === true,
    )
    if (newer === undefined) return null
    if (isKept) return rule.offer?.(newer).then((isDeclined) => void (newer.isDeclined = isDeclined)) ?? null
    if (this.#held.locks === null) {
      const isAwaited = host.routes.peers.some(({ hello }) => hello.votes && hello.cluster !== host.cluster)
      return clock.now() - this.#enteredAt < (isAwaited ? GUEST_WAIT_MS.most : GUEST_WAIT_MS.least)
        ? Promise.resolve()
        : null
    }
    const cluster = nextClusterId(host.cluster, false, () => clock.random())
    // Ids end at zero.
    return cluster < host.cluster ? this.#owner.fastForward(newer.log, cluster) : null
  }

  /**
   * Advances the log time if a pending session was created at a later one, because its commands are refused until then
   * (C15). This happens when edits survive in the outbox although their cluster's log is lost, and after a switch
   * from a cluster whose log time was ahead.
   */
  async #advanceTime(): Promise<void> {
    const { host, replica, proposals } = this.#supervisor
    const sessions = proposals.pending().map(({ session }) => session)
    const latest = sessions.reduce((time, session) => Math.max(time, sessionCreatedAt(session)), 0)
    if (latest <= replica.time || sessions.some((session) => session === this.#timeSession)) return
    this.#timeSession = await this.#newSession()
    const commands = [{ seq: 1, command: this.#strategy.advanceTimeCommand(latest) }]
    proposals.takeOver(
      { session: this.#timeSession, settled: 0, last: 1, commands },
      0,
      this.#options.clock.wall(),
      true,
    )
    host.propose()
  }

  readonly #newSession = async (): Promise<string> => {
    const { id } = await this.#options.registry.person()
    const session = sessionName(this.#supervisor.replica.time, ownerFor(id, this.#options.randomId()))
    this.#ownSessions.add(session)
    return session
  }

  /** Handles a settled command. Returns true if it was part of reconciling, and so is not an edit by the user. */
  settled({ session, seq }: PendingCommand): boolean {
    if (session === this.#timeSession) return true
    // Several logs of a room may contain commands of the same session.
    const copies = [...this.#copies.values()].filter(({ sessions }) => sessions.has(session))
    for (const { sessions } of copies) if (seq >= sessions.get(session)!) sessions.delete(session)
    // Compare again, because the list may have changed in the meantime.
    if (copies.some(({ sessions }) => sessions.size === 0)) void this.tick()
    return copies.length > 0
  }

  /** Call when the page closes or the tab switches clusters. */
  leave(): void {
    for (const session of this.#ownSessions) {
      if (session !== this.#timeSession) this.#supervisor.proposals.abandon(session)
    }
    this.#held.releaseAll()
  }

  /**
   * True if the cluster has yet to rise to this log's level. The log may then contain things that cannot be
   * merged yet, such as takes.
   */
  #isAhead({ replica }: PreviousLog<M>): boolean {
    return baseLevel(replica.level) > baseLevel(this.#supervisor.replica.level)
  }

  /** True if the lock of this node is free or held here. */
  async isFree(node: NodeId): Promise<boolean> {
    const name = nodeLock(node)
    const isHeld = this.#held.has(name)
    const isFree = isHeld || (await this.#held.take(name, 0))
    if (!isHeld) this.#held.release(name)
    return isFree
  }

  #settle(): void {
    for (const settle of this.#waiting.splice(0)) settle()
  }

  async #findLogs(): Promise<void> {
    const { registry, room } = this.#options
    const { hosted } = this.#supervisor.host
    const isKnown = (node: NodeId): boolean =>
      this.#copies.has(node) || this.#skipped.has(node) || hosted.some(({ id }) => id === node)
    const stored = splitRecords(await registry.nodes(room))
    this.#owner.stored(stored)
    const records = stored.nodes.filter((record) => this.#needsMerge(record) && !isKnown(record.node))
    // Oldest first, because a room's commands run again in this order.
    for (const record of newestFirst(records).toReversed()) {
      const isOwn = this.#left.has(record.node)
      const timeout = isOwn && this.#scannedAt === -Infinity ? LOCK_TIMEOUT_MS : 0
      // A guest has no locks, and no other tab can host its nodes.
      const isFree = this.#held.locks === null ? isOwn : await this.#held.take(nodeLock(record.node), timeout)
      if (isFree) await this.#open(record)
    }
  }

  /** True if this node's log may contain commands that the current cluster lacks. */
  #needsMerge(record: NodeRecord): boolean {
    const state = stateOf(record, this.#supervisor.host.cluster)
    switch (state) {
      case 'left':
      case 'merged':
      case 'copied':
      case 'unplaced':
        return true
      case 'usable':
        // A guest left this node because the leader of the same cluster contradicted it.
        return this.#left.has(record.node)
      case 'retired':
        return false
    }
  }

  async #open(record: NodeRecord): Promise<void> {
    const { registry, room, disk, epoch } = this.#options
    const { cluster } = this.#supervisor.host
    const read = await readJournal(disk, record.node)
    const log =
      read.ok && this.#needsMerge({ ...record, cluster: read.value.cluster }) ? this.#newestOf(read.value) : null
    const replica = log === null ? null : replayLog(this.#strategy.empty(), log)
    if (read.ok && log !== null && replica !== null) {
      const isSecondHand = this.#held.locks === null || !isMember(configurationIn(read.value), record.node)
      const commitIndex = Math.max(read.value.commitIndex, this.#left.get(record.node)?.commitIndex ?? 0)
      this.#copies.set(record.node, { log, replica, commitIndex, isSecondHand, sessions: new Map(), merged: null })
      return
    }
    if (read.ok && read.value.cluster === cluster) await registry.putNode({ ...record, cluster, epoch })
    else if (!read.ok && read.error === 'missing') await forgetNode(registry, room, record.node)
    else this.#skipped.add(record.node)
    this.#held.release(nodeLock(record.node))
  }

  /** The newer of the in-memory log and the stored one. Another tab may have run the node since this tab left it. */
  #newestOf(stored: Replayed): StoredLog {
    const left = this.#left.get(stored.node)
    return left !== undefined && left.incarnation >= stored.incarnation ? left : storedLog(stored)
  }

  /**
   * True while this log's missing commands are pending. Checks the replica, because a command that arrives in a
   * snapshot is not always reported to `settled`.
   */
  #isInFlight({ sessions }: PreviousLog<M>): boolean {
    const { replica } = this.#supervisor
    return [...sessions].some(([session, last]) => replica.lastSeq(session) < last && !replica.isExpired(session))
  }

  async #proposeMissing(node: NodeId, copy: PreviousLog<M>): Promise<void> {
    const { replica, proposals } = this.#supervisor
    const { clock } = this.#options
    const { log, replica: old, isSecondHand } = copy
    const to = {
      options: this.#options,
      supervisor: this.#supervisor,
      enteredAt: this.#enteredAt,
      newSession: this.#newSession,
    }
    const bindToCluster = (session: string): void => void this.#ownSessions.add(session)
    const missing = await this.#strategy.missingCommands({
      node,
      log,
      replica: old,
      isSecondHand,
      bindToCluster,
      ...to,
    })
    copy.sessions.clear()
    if (missing?.length === 0) {
      copy.merged = { at: clock.now(), index: replica.lastApplied, level: replica.level }
    }
    for (const queued of missing ?? []) {
      copy.sessions.set(queued.session, queued.last)
      proposals.takeOver(queued, replica.lastSeq(queued.session), clock.wall(), true)
    }
  }

  async #finish(node: NodeId, copy: PreviousLog<M>, since: NonNullable<PreviousLog<M>['merged']>): Promise<void> {
    const { main } = this.#supervisor.host
    const { clock, disk, registry, room } = this.#options
    const isStored = main !== null && main.saves.durable.lastIndex >= since.index
    const isVoting = main !== null && isVoter(configurationOf(main), main.id)
    const isKept =
      main !== null &&
      peersWithKeeper(this.#supervisor.host).some(({ hello }) =>
        hello.hosted.some(({ node: one }) => isVoter(configurationOf(main), one)),
      )
    if (!isStored || (!isVoting && !isKept && clock.now() - since.at < RETAIN_MS)) return
    if (this.#isAhead(copy)) return markAsMerged(registry, room, node)
    await disk.remove(node)
    await forgetNode(registry, room, node)
    this.#copies.delete(node)
    this.#held.release(nodeLock(node))
  }
}
