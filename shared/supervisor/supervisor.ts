/** Runs the nodes of one list in one tab, from opening to farewell. */
import { Host } from '../host/host.ts'
import type { MachineId, Millis, NodeId } from '../host/ports.ts'
import { Proposals, type Submitted } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { statusOf, type Status } from '../host/status.ts'
import { LIMITS } from '../limits.ts'
import { birthOf, ownerFor, sessionName } from '../replica/session-name.ts'
import type { OpenedNode } from '../host/node-start.ts'
import { ClosedTabWatcher } from './closed-tab-watcher.ts'
import { HeldLocks, nodeLock, sessionLock, tabLock } from './held-locks.ts'
import { mintMember } from './create-node.ts'
import { OutboxWriter, AbandonedSessions } from './outbox.ts'
import { StorageErrors, type StorageError } from './storage-errors.ts'
import { RegistryWriter } from './registry-writer.ts'
import { unanswered, type ReplicaSetup, type SupervisorOptions, type Phase, type WhyStopped } from './options.ts'
import { neededBy, Orphans, RELOAD_MS, type OpenedOrphans } from './orphans.ts'
import type { NodeRecord, Person } from './ports.ts'
import { patienceOf, AdoptionTimer } from './adoption.ts'

const TICK_MS = 250
const SLEPT_MS = 2_500

interface Who {
  readonly machine: MachineId
  readonly person: Person
  /** The first session of this page. */
  readonly session: string
  readonly held: HeldLocks
}

/** What is remembered of nodes, read once this tab's own locks are held. These are only hints; the lock of each node decides. */
type StoredNotes = Promise<readonly [readonly NodeRecord[], ...unknown[]]>

export class NodeSupervisor<R, M extends HostedReplica<R>> {
  readonly replica: M
  readonly proposals: Proposals<R>
  readonly host: Host
  readonly #options: SupervisorOptions
  readonly #changed: () => void
  readonly #who: Who
  readonly #held: HeldLocks
  readonly #orphans: Orphans
  readonly #store: OutboxWriter
  readonly #sessions: AbandonedSessions<R>
  readonly #tooLong: R
  readonly #deaths: ClosedTabWatcher
  readonly #bornAt: Millis
  #phase: Phase = { at: 'opening' }
  readonly #shortage = new AdoptionTimer()
  #isAdopting = false
  readonly #notes: RegistryWriter
  readonly #lacks = new StorageErrors(() => this.#changed())
  #hasLeft = false
  #hadStored = false

  private constructor(options: SupervisorOptions, who: Who, content: ReplicaSetup<R, M>, changed: () => void) {
    const { machine, person, session, held } = who
    const { replica, wordsOf: words } = content
    this.#options = options
    this.#changed = changed
    this.#who = who
    this.#held = held
    this.#orphans = new Orphans(options, this.#held, () => this.host.cluster)
    this.#deaths = new ClosedTabWatcher(options.locks, (tab) => this.host.handleTabGone(tab, true))
    this.#bornAt = options.clock.now()
    this.replica = replica
    this.#tooLong = content.tooLong
    this.#store = new OutboxWriter(options, (lack) => this.#lacks.note('outbox', lack))
    this.proposals = new Proposals(session, this.#store, content.filler, content.settled, (bytes) => replica.reworded(bytes))
    this.#sessions = new AbandonedSessions(options, this.#held, this.proposals, replica)
    this.host = new Host(
      options.isInTouch === true ? (options.cluster ?? null) : null,
      { ...options, machine, person, words, votes: options.locks !== null, replica, proposals: this.proposals },
      {
        changed,
        clusterDiscovered: () => void this.#join(),
        removed: (node) => this.host.remove(node),
        stopped: (node, stopped) => this.#stopped(node, stopped),
        waits: (node, lack) => this.#lacks.note(node, lack),
        transition: content.transition,
      },
    )
    this.#notes = new RegistryWriter(options, this.host)
  }

  /** Opens a list by its room: from stored data, otherwise from other tabs. Opening never creates a list. */
  static async open<R, M extends HostedReplica<R>>(
    options: SupervisorOptions,
    content: ReplicaSetup<R, M>,
    changed: () => void,
  ): Promise<NodeSupervisor<R, M>> {
    const { registry, locks, room, tab, randomId } = options
    const held = new HeldLocks(locks)
    // All requests at once, because the browser takes some time for each.
    const asked = registry.person()
    const named = asked.then(({ id }) => sessionName(0, ownerFor(id, randomId())))
    const ownSession = named.then((session) => held.take(sessionLock(session), 0))
    const remembered = Promise.all([registry.nodes(room), held.take(tabLock(tab), 0), ownSession])
    remembered.catch(() => {}) // The rejection is handled where this promise is awaited.
    const [machine, person, session] = await Promise.all([registry.machine(), asked, named]).catch((error: unknown) => {
      held.releaseAll()
      throw error
    })
    const supervisor = new NodeSupervisor(options, { machine, person, session, held }, content, changed)
    await supervisor.#open(remembered)
    return supervisor
  }

  /**
   * Goes on in another cluster of the same list, with the same links. It takes over what is under way, and new edits begin another
   * session.
   */
  static follow<R, M extends HostedReplica<R>>(
    before: NodeSupervisor<R, M>,
    options: SupervisorOptions,
    content: ReplicaSetup<R, M>,
    changed: () => void,
  ): NodeSupervisor<R, M> {
    before.leave(false)
    const { person, held } = before.#who
    // An older session would count as forgotten in a cluster that has forgotten any. The log time of the new one may be behind, but
    // commands wait until it has been raised.
    const time = Math.max(before.replica.time, birthOf(before.proposals.session))
    // A new owner name as well: the log time of two clusters may be the same, and then the names of two sessions would be.
    const session = sessionName(time, ownerFor(person.id, options.randomId()))
    const supervisor = new NodeSupervisor(options, { ...before.#who, session }, content, changed)
    supervisor.proposals.inherit(before.proposals)
    const remembered = Promise.all([options.registry.nodes(options.room), held.take(sessionLock(session), 0)])
    remembered.catch(() => {}) // The rejection is handled where this promise is awaited.
    void supervisor.#open(remembered)
    return supervisor
  }

  get phase(): Phase {
    return this.#phase
  }

  /** True if this browser had a copy when the page was opened. */
  get hadStored(): boolean {
    return this.#hadStored
  }

  /** Why edits may now be lost with this tab: the browser cannot store them. Null if it can. */
  get lack(): StorageError | null {
    return this.#lacks.worst
  }

  get status(): Status {
    return statusOf(this.host)
  }

  submit(bytes: Uint8Array): Promise<R> {
    return this.enqueue(bytes)?.result ?? Promise.resolve(this.#tooLong)
  }

  /** Null for a command that no entry can hold: its number would never be used, and would block all later ones. */
  enqueue(bytes: Uint8Array): Submitted<R> | null {
    if (bytes.length > LIMITS.entryBytes) return null
    this.host.resting.use()
    const given = this.proposals.enqueue(bytes, this.#options.clock.wall())
    this.host.propose()
    this.#changed()
    return given
  }

  suspended(): void {
    this.host.suspended()
  }

  /** Called inside pagehide. The locks are released last. A page that the browser keeps in a cache must not keep its nodes. */
  leave(isForGood = true): void {
    if (this.#hasLeft) return
    this.#hasLeft = true
    this.#deaths.end()
    this.#notes.keep()
    const nodes = this.host.hosted
    this.host.leave(isForGood)
    this.#store.keep()
    this.#options.locks?.answerFor([])
    if (isForGood) this.#held.releaseAll()
    else for (const { id } of nodes) this.#held.release(nodeLock(id))
  }

  async #open(remembered: StoredNotes): Promise<void> {
    try {
      await this.#openStored(remembered)
    } catch (error) {
      this.#setPhase({ at: 'stopped', why: unanswered(error) })
    }
    if (this.#hasLeft) return
    this.#tick(0)
    this.host.resting.ticks.every(TICK_MS, (late) => this.#tick(late))
  }

  async #openStored(remembered: StoredNotes): Promise<void> {
    if (this.#options.locks !== null) {
      const [stored] = await remembered
      // These two run at the same time. But no stored log is applied before it is known which results somebody here waits for.
      const { machine } = this.host.options
      const [{ first, more }] = await Promise.all([this.#orphans.openAtStart(machine, stored), this.#takeOverSessions()])
      this.#hadStored = first.alive.length > 0
      this.#take(first)
      if (more !== null) void this.#adopt(more)
    }
    if (this.#phase.at === 'opening') this.#setPhase({ at: this.host.main === null ? 'looking' : 'here' })
    await this.#join()
  }

  /** A connected tab has this list, and nothing of it is stored here. Creates a node, which the others admit as a learner. */
  async #join(): Promise<void> {
    const { cluster } = this.host
    if (cluster === null || this.#isAdopting || this.#phase.at !== 'looking' || this.host.main !== null) return
    this.#setPhase({ at: 'here' })
    try {
      const minted = await mintMember(this.#options, this.#held, this.host.options.machine, cluster)
      if (minted.ok) this.#host(minted.value)
      else this.#setPhase({ at: 'stopped', why: { why: 'storage', error: minted.error } })
    } catch (error) {
      this.#setPhase({ at: 'stopped', why: unanswered(error) })
    }
  }

  #take({ alive, trouble }: OpenedOrphans): void {
    for (const one of alive) this.#host(one)
    if (trouble !== null && this.host.main === null) this.#setPhase({ at: 'stopped', why: trouble })
  }

  #host(alive: OpenedNode): void {
    const { room, remembered } = this.#options
    if (this.#hasLeft) {
      this.#held.release(nodeLock(alive.saved.node))
      return alive.journal.close()
    }
    this.host.add(alive.saved, alive.journal)
    if (this.host.main?.id === alive.saved.node) remembered.set(room, alive.saved.node)
    this.#answer()
  }

  readonly #answer = (): void => this.#options.locks?.answerFor(this.host.hosted.map(({ id }) => id))

  #stopped(node: NodeId, stopped: WhyStopped): void {
    if (this.#hasLeft) return
    this.#held.release(nodeLock(node))
    this.#answer()
    if (stopped.why === 'left') return
    // It was started elsewhere, so it must not run again under this id. After a broken invariant it may: that step was never saved.
    if (stopped.why === 'copied') this.#notes.note({ node, lastTerm: 0, lastIndex: 0, retired: true, isCopied: true })
    if (this.host.main === null) this.#setPhase({ at: 'stopped', why: stopped })
    else this.#changed()
  }

  #tick(late: Millis): void {
    const { clock } = this.#options
    if (this.#hasLeft) return
    const now = clock.now()
    // After such a long gap the tab was frozen or throttled, or the computer was suspended.
    if (late > SLEPT_MS - TICK_MS) this.host.suspended()
    this.host.tick()
    const { main } = this.host
    if (this.#options.locks === null || (main === null && this.#phase.at !== 'looking')) return
    const near = this.host.routes.peers.filter(({ hello }) => hello.machine === this.host.options.machine).map(({ tab }) => tab)
    this.#deaths.watch(near, now)
    const { leftAt } = this.#deaths
    // A tab that has just closed may be reloading. Its node and its edits are left to it for a while.
    const sinceOneLeft = now - leftAt
    if (this.#shortage.isDue(now, this.status, patienceOf(this.host, now - this.#bornAt), sinceOneLeft)) void this.#adopt()
    if (main === null) return
    if (this.#sessions.isDue(now, leftAt) && sinceOneLeft >= RELOAD_MS) void this.#takeOverSessions()
    this.#notes.look(now)
  }

  /** After other tabs of this machine were closed, their nodes are free and needed. */
  async #adopt(open = () => this.#orphans.openNeeded(neededBy(this.host, this.#shortage))): Promise<void> {
    if (this.#isAdopting) return
    this.#isAdopting = true
    const hadNone = this.host.main === null
    try {
      const opened = await open()
      this.#hadStored ||= hadNone && opened.alive.length > 0
      this.#take(opened)
      if (this.#phase.at === 'looking' && this.host.main !== null) this.#setPhase({ at: 'here' })
    } catch {
      // The browser's database did not answer. This is tried again soon.
    }
    this.#isAdopting = false
    await this.#join()
  }

  async #takeOverSessions(): Promise<void> {
    await this.#sessions.takeOver()
    this.host.propose()
  }

  #setPhase(phase: Phase): void {
    this.#phase = phase
    this.#changed()
  }
}
