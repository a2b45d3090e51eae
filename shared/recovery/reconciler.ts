/**
 * Nodes of this browser that belong to a cluster in which the list did not go on. What their logs have and the list never saw is added to
 * the list (`RecoveryStrategy.missingCommands`). Then they are deleted.
 */
import type { Millis, NodeId } from '../host/ports.ts'
import { isLed } from '../host/hosted-nodes.ts'
import type { PendingCommand } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { UNION_LEVEL } from '../limits.ts'
import { configurationOf } from '../raft/node.ts'
import { isMember, isVoter } from '../raft/quorum.ts'
import type { Index } from '../raft/types.ts'
import { birthOf, ownerFor, sessionName } from '../replica/session-name.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { HeldLocks, nodeLock } from '../supervisor/held-locks.ts'
import { afterLog, configurationIn, readJournal, storedLog } from '../supervisor/stored-log.ts'
import type { StoredLog } from '../supervisor/stored-log.ts'
import type { Copy, RecoveryStrategy } from './strategy.ts'
import type { NodeSupervisor } from '../supervisor/supervisor.ts'
import { stateOf } from '../supervisor/node-state.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'
import { forgetNode, noteAsMerged } from './node-records.ts'

/**
 * A new cluster of one may be lost together with its only voter. So the old copy is kept until this browser votes in the new cluster, or
 * for this long.
 */
const KEPT_MS: Millis = 60_000
/** A node that this tab has just left becomes free within this time, unless another tab has taken it and adds its contents. */
const FREED_MS: Millis = 1_000
/** How often to look if there is nothing to add. Another tab may have left something. */
const REST_MS: Millis = 5_000

/** The log of a node that this tab hosted, as it was when the tab left it. */
export interface LeftLog extends StoredLog {
  readonly incarnation: number
}

interface OldCopy<M> extends Copy<M> {
  /** It was lent to a node that was never admitted, or it is a guest's. */
  readonly isSecondHand: boolean
  /** The sessions that are under way with what was missing, each with its last command. */
  readonly sessions: Map<string, number>
  /** Since when everything in the copy that this level knows is in the list, up to this entry. */
  in: { readonly at: Millis; readonly index: Index; readonly level: number } | null
}

export class Reconciler<R, M extends HostedReplica<R>> {
  readonly #options: SupervisorOptions
  readonly #supervisor: NodeSupervisor<R, M>
  readonly #kind: RecoveryStrategy<R, M>
  readonly #enteredAt: Millis
  readonly #held: HeldLocks
  /** The logs of nodes that this tab hosted before. The disk may not have all of them yet, and a guest's are never stored. */
  readonly #left: ReadonlyMap<NodeId, LeftLog>
  /** Called with this browser's records whenever they are read. */
  readonly #stored: (records: readonly NodeRecord[]) => void
  readonly #copies = new Map<NodeId, OldCopy<M>>()
  /** Copies that cannot be read now, for example of a newer build. They are left alone until the next page load. */
  readonly #leftAlone = new Set<NodeId>()
  /** The session of the last command that only raised the log time. */
  #raising: string | null = null
  /** Sessions that exist only to bring something in. */
  readonly #made = new Set<string>()
  #isLooking = false
  #lookedAt: Millis = -Infinity
  #waiting: (() => void)[] = []

  constructor(
    options: SupervisorOptions,
    supervisor: NodeSupervisor<R, M>,
    kind: RecoveryStrategy<R, M>,
    left: ReadonlyMap<NodeId, LeftLog>,
    stored: (records: readonly NodeRecord[]) => void,
  ) {
    this.#options = options
    this.#supervisor = supervisor
    this.#kind = kind
    this.#left = left
    this.#stored = stored
    this.#held = new HeldLocks(options.locks)
    this.#enteredAt = options.clock.now()
  }

  /** The logs that a guest has left so far. Nobody else can bring them in, wherever it goes next. */
  get ofGuest(): Iterable<readonly [NodeId, LeftLog]> {
    return this.#held.locks === null ? this.#left : []
  }

  /** True if the last look found nothing that the list does not have. */
  get areAllIn(): boolean {
    return this.#lookedAt !== -Infinity && [...this.#copies.values()].every((copy) => copy.in !== null)
  }

  /** Resolves when everything that this browser had in another cluster is in the list. */
  whenReconciled(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve)
      this.#lookedAt = -Infinity
      void this.tick()
    })
  }

  /** Called repeatedly while the list is open. */
  async tick(): Promise<void> {
    const { host, replica } = this.#supervisor
    const { clock } = this.#options
    const isNeeded = this.#waiting.length > 0 || !host.resting.isResting
    const isUnderWay = [...this.#copies.values()].some((copy) => copy.in === null || !this.#isAhead(copy))
    const isDue = isUnderWay || (isNeeded && clock.now() - this.#lookedAt >= REST_MS)
    if (this.#isLooking || !isLed(host.main) || replica.stop !== null || !isDue) return
    this.#isLooking = true
    try {
      if (replica.level < UNION_LEVEL) return await this.#waitForLevel()
      await this.#find()
      const copies = [...this.#copies.values()]
      for (const copy of copies) if (copy.in !== null && copy.in.level < replica.level) copy.in = null
      if (copies.some((copy) => copy.in === null)) {
        // First see everything that is agreed, so that what others have added is not added again.
        const isAsked = host.reads.linearizable(() => null)
        host.propose()
        await isAsked
        for (const [node, copy] of this.#copies) if (copy.in === null && !this.#isInFlight(copy)) await this.#bring(node, copy)
        host.propose()
      }
      this.#lookedAt = clock.now()
      if (copies.every((copy) => copy.in !== null)) this.#settle()
      for (const [node, copy] of this.#copies) if (copy.in !== null) await this.#finish(node, copy, copy.in)
      if (copies.length === 0) await this.#raiseTime()
    } catch {
      // The browser's database did not answer. This is tried again soon.
    } finally {
      this.#isLooking = false
    }
  }

  /** An older build keeps the list at a level that has no unions. A tab that has nothing to add need not wait. */
  async #waitForLevel(): Promise<void> {
    const { clock, registry, room } = this.#options
    const stored = await registry.nodes(room)
    this.#lookedAt = clock.now()
    const isEmpty = stored.every((record) => record.lastIndex === 0 || !this.#isOld(record))
    if (isEmpty && [...this.#left.values()].every(({ entries }) => entries.length === 0)) this.#settle()
  }

  /**
   * Edits can be kept in the outbox although their cluster's copy is lost. Their session was created at a log time that this list may not have
   * reached yet, and until then they are refused (C15).
   */
  async #raiseTime(): Promise<void> {
    const { host, replica, proposals } = this.#supervisor
    const latest = Math.max(0, ...proposals.pending().map(({ session }) => birthOf(session)))
    if (latest <= replica.time) return
    this.#raising = await this.#newSession()
    const commands = [{ seq: 1, command: this.#kind.advanceTimeCommand(latest) }]
    proposals.takeOver({ session: this.#raising, settled: 0, last: 1, commands }, 0, this.#options.clock.wall(), true)
    host.propose()
  }

  readonly #newSession = async (): Promise<string> => {
    const { id } = await this.#options.registry.person()
    const session = sessionName(this.#supervisor.replica.time, ownerFor(id, this.#options.randomId()))
    this.#made.add(session)
    return session
  }

  /** Returns true if the command only brought something in. Those are not edits of the user. */
  settled({ session, seq }: PendingCommand): boolean {
    if (session === this.#raising) return true
    // Several copies of a room may have commands of one session.
    const copies = [...this.#copies.values()].filter(({ sessions }) => sessions.has(session))
    for (const { sessions } of copies) if (seq >= sessions.get(session)!) sessions.delete(session)
    // If somebody changed the list in the meantime, the next comparison will show it.
    if (copies.some(({ sessions }) => sessions.size === 0)) void this.tick()
    return copies.length > 0
  }

  /** The page is closing, or the list goes on in another cluster. */
  leave(): void {
    for (const session of this.#made) if (session !== this.#raising) this.#supervisor.proposals.abandon(session)
    this.#held.releaseAll()
  }

  /** An older build keeps the list below the level of this copy, which may have more than the list can take in, for example takes. */
  #isAhead({ replica }: OldCopy<M>): boolean {
    return replica.level > this.#supervisor.replica.level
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

  async #find(): Promise<void> {
    const { registry, room } = this.#options
    const { hosted } = this.#supervisor.host
    const isKnown = (node: NodeId): boolean => this.#copies.has(node) || this.#leftAlone.has(node) || hosted.some(({ id }) => id === node)
    const stored = await registry.nodes(room)
    this.#stored(stored)
    const records = stored.filter((record) => this.#isOld(record) && !isKnown(record.node))
    for (const record of records) {
      const isOwn = this.#left.has(record.node)
      const patience = isOwn && this.#lookedAt === -Infinity ? FREED_MS : 0
      // Nobody else can host the nodes of a guest.
      const isFree = this.#held.locks === null ? isOwn : await this.#held.take(nodeLock(record.node), patience)
      if (isFree) await this.#open(record)
    }
  }

  /** True if the log of this node may have what the list does not have. */
  #isOld(record: NodeRecord): boolean {
    const state = stateOf(record, this.#supervisor.host.cluster)
    switch (state) {
      case 'left':
      case 'merged':
      case 'copied':
      case 'unplaced':
        return true
      case 'usable':
        // A guest left it, because the leader of this same cluster contradicted it.
        return this.#left.has(record.node)
      case 'retired':
      case 'conflicts':
        return false
    }
  }

  async #open(record: NodeRecord): Promise<void> {
    const { registry, room, disk, epoch } = this.#options
    const { cluster } = this.#supervisor.host
    const read = await readJournal(disk, record.node)
    const log = read.ok && this.#isOld({ ...record, cluster: read.value.cluster }) ? this.#newestOf(read.value) : null
    const replica = log === null ? null : afterLog(this.#kind.empty(), log)
    if (read.ok && log !== null && replica !== null) {
      const isSecondHand = this.#held.locks === null || !isMember(configurationIn(read.value), record.node)
      this.#copies.set(record.node, { log, replica, isSecondHand, sessions: new Map(), in: null })
      return
    }
    if (read.ok && read.value.cluster === cluster) await registry.putNode({ ...record, cluster, epoch })
    else if (!read.ok && read.error === 'missing') await forgetNode(registry, room, record.node)
    else this.#leftAlone.add(record.node)
    this.#held.release(nodeLock(record.node))
  }

  /** Another tab may have run the node since this one left it. */
  #newestOf(stored: Replayed): StoredLog {
    const left = this.#left.get(stored.node)
    return left !== undefined && left.incarnation >= stored.incarnation ? left : storedLog(stored)
  }

  /** Asks the replica, because a command that arrives within a snapshot is not always reported to `settled`. */
  #isInFlight({ sessions }: OldCopy<M>): boolean {
    const { replica } = this.#supervisor
    return [...sessions].some(([session, last]) => replica.lastSeq(session) < last && !replica.isExpired(session))
  }

  async #bring(node: NodeId, copy: OldCopy<M>): Promise<void> {
    const { replica, proposals } = this.#supervisor
    const { clock } = this.#options
    const { log, replica: old, isSecondHand } = copy
    const to = { options: this.#options, supervisor: this.#supervisor, enteredAt: this.#enteredAt, newSession: this.#newSession }
    const bindToCluster = (session: string): void => void this.#made.add(session)
    const missing = await this.#kind.missingCommands({ node, log, replica: old, isSecondHand, bindToCluster, ...to })
    copy.sessions.clear()
    if (missing?.length === 0) copy.in = { at: clock.now(), index: replica.lastApplied, level: replica.level }
    for (const kept of missing ?? []) {
      copy.sessions.set(kept.session, kept.last)
      proposals.takeOver(kept, replica.lastSeq(kept.session), clock.wall(), true)
    }
  }

  async #finish(node: NodeId, copy: OldCopy<M>, since: NonNullable<OldCopy<M>['in']>): Promise<void> {
    const { main } = this.#supervisor.host
    const { clock, disk, registry, room } = this.#options
    const isStored = main !== null && main.saves.durable.lastIndex >= since.index
    const isVoting = main !== null && isVoter(configurationOf(main), main.id)
    if (!isStored || (!isVoting && clock.now() - since.at < KEPT_MS)) return
    if (this.#isAhead(copy)) return noteAsMerged(registry, room, node)
    await disk.remove(node)
    await forgetNode(registry, room, node)
    this.#copies.delete(node)
    this.#held.release(nodeLock(node))
  }
}
