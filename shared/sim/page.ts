/** One simulated page load: a list's real client code on simulated ports. The tab outlives the page. */
import type { ScreenState } from '../host/options.ts'
import type { Millis, NodeId, TabId, MachineId } from '../host/ports.ts'
import type { PendingCommand } from '../host/proposals.ts'
import type { Transition } from '../host/transition.ts'
import { ListClient, type ListClientEvents } from '../list-client/list-client.ts'
import { listRecoveryStrategy, type ListSupervisor, type ListWatch } from '../list-client/recovery-strategy.ts'
import type { RunningMember } from '../supervisor/connect.ts'
import { sessionLock } from '../supervisor/held-locks.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { LEVELS } from '../limits.ts'
import type { CommandResult } from '../list/commands.ts'
import type { RaftNode, Settings } from '../raft/node.ts'
import type { Levels } from '../raft/types.ts'
import { SimClock, type SimClockOptions } from './clock.ts'
import { SimDisk, type DiskWriter } from './disk.ts'
import { ORIGIN_PLACES, SimOutbox, SimRegistry } from './origin.ts'
import { SimLocks, type LockTable } from './locks.ts'
import type { ScheduledEvent } from './event-queue.ts'
import type { Prng } from './prng.ts'
import type { Profile } from './parameters.ts'
import type { Storage } from './storage.ts'
import { AnnouncedNodes, type Endpoint, type SimulationNetwork } from './transport.ts'
import type { Simulation } from './simulation.ts'
import { NodeSupervisor } from '../supervisor/supervisor.ts'

export const OUTBOX_LOCKED = 'a page deletes a stored session only if it got its lock'

/** The stage of a save at which a crash happens. The durability rules (S3 to S7) differ between them. */
export type SaveStage = 'asked' | 'half' | 'landed' | 'told'

interface PendingWrite {
  readonly planned: ScheduledEvent
  readonly what: () => void
  /** A blind write, which may land after the page has died. */
  readonly isAdd: boolean
  /**
   * The write may land after the next start, which is the worst case for a journal. Transactions on the origin's
   * database stay in order.
   */
  readonly mayBeLate: boolean
}

/** The room of the simulation's only list. */
export const ROOM = 'room'

/** The tab in which a page is loaded. Its remembered node survives a reload, and a duplicated tab inherits it. */
export interface BrowserTab {
  readonly name: string
  remembered: NodeId | null
  page: SimPage | null
  /** How many pages the tab has loaded. */
  loads: number
  /** The tab is not visible. */
  isHidden?: boolean
  /** Set if the tab opens its room with `keeper: true`. */
  screen?: ScreenState | undefined
  /** Overrides the options of the tab's pages. */
  tuning?: Partial<SupervisorOptions>
}

/** The environment of a page, and the callbacks that observe it. */
export interface PageOwner {
  readonly simulation: Simulation
  readonly profile: Profile
  readonly settings: Settings
  /** The settings of the pages that `Profile.oldCores` selects. */
  readonly oldSettings?: Settings
  /** While set, pages support no higher level, and so store the data of an earlier release. */
  readonly pastLevel?: number | undefined
  /** See `ReplicaSettings`. */
  readonly heldLevel?: number | undefined
  readonly network: Pick<SimulationNetwork, 'transport' | 'updateLinks'>
  readonly prng: { readonly clock: Prng; readonly disk: Prng }
  /** For meshes whose tab ids must prove knowledge of the secret. */
  newTabId?(): TabId
  /** Called when a record is durable. `place` identifies the node's journal and its browser. */
  landed(place: string, number: number, record: Uint8Array, replaces: boolean): void
  retired(page: SimPage, node: NodeId): void
  /** Called when a node stops although its disk has no known fault and its page is still open. */
  stopped(page: SimPage, node: NodeId): void
  commandStored(session: string, seq: number, bytes: Uint8Array): void
  /** Called when a command's result is reported to this page. */
  settled(page: SimPage, command: PendingCommand, result: CommandResult): void
  /** Called after every step of this page's nodes, and whenever else the page's state may have changed. */
  changed(page: SimPage, nodes: readonly RaftNode[]): void
  /**
   * Called with the steps that `changed` misses: those before the client has opened, and those that were already queued
   * when the page died. `before` is null if the node has just started.
   */
  stepped?(page: SimPage, before: RaftNode | null, after: RaftNode): void
  died(page: SimPage): void
  crashAtSave(page: SimPage): void
  /** Set in simulations in which a list may move to a new cluster. */
  readonly goesOn?: ListClientEvents
  /** Called with every transition. `now` is the time of the simulation. */
  readonly transition: ((transition: Transition, page: SimPage, now: Millis) => void) | undefined
}

export class SimPage implements Endpoint {
  readonly tab: TabId
  readonly name: string
  readonly machine: number
  readonly home: PageDevice
  readonly storage: Storage
  readonly seat: BrowserTab
  readonly clock: SimClock
  readonly options: SupervisorOptions
  /** A separate random stream, so that removing one crash does not change the others. */
  readonly fate: Prng
  readonly announced = new AnnouncedNodes()
  isAlive = true
  isFrozen = false
  client: ListSupervisor | ListClient | null = null
  #member: RunningMember | null = null
  /** If set, the page crashes at this stage of its next save. */
  trap: SaveStage | null = null
  readonly #owner: PageOwner
  readonly #pending = new Set<PendingWrite>()
  #queued: (() => void)[] = []
  #isLeaving = false
  /** If false, calls of the registry and of the outbox overtake each other, as transactions on different stores may. */
  readonly #hasOneOriginQueue: boolean

  constructor(owner: PageOwner, home: PageDevice, seat: BrowserTab) {
    const { simulation, network } = owner
    const { storage } = home
    this.storage = storage
    // After a wipe or a move, this profile no longer belongs to the browser.
    const isInUse = (): boolean => home.storage === storage
    this.#owner = owner
    this.tab = owner.newTabId?.() ?? simulation.randomId()
    this.name = seat.name
    this.machine = home.index
    this.home = home
    this.seat = seat
    this.fate = simulation.prng(`fate ${seat.name} ${++seat.loads}`)
    this.#hasOneOriginQueue = simulation.prng('origin queues').chance(0.5)
    this.clock = new SimClock(simulation, this, home.clock, owner.prng.clock)
    const writing: DiskWriter = {
      write: (place, what, isAdd) => this.#write(place, what, isAdd),
      prng: owner.prng.disk,
      unspecified: simulation.prng(`ports ${seat.name} ${seat.loads}`),
      profile: () => owner.profile.disk,
      landed: (node, number, record, replaces) => {
        if (isInUse()) owner.landed(storage.placeOf(node), number, record, replaces)
      },
      retired: (node) => owner.retired(this, node),
      closed: (node, hasFailed) => {
        if (!hasFailed && !this.#isLeaving && this.isAlive) owner.stopped(this, node)
      },
    }
    const { checksumEvery, sessions, reportsVisibility = false } = owner.profile
    const isOldCore = simulation.prng(`core ${seat.name} ${seat.loads}`).chance(owner.profile.oldCores ?? 0)
    const locks = home.isGuest === true ? null : new SimLocks(home.locks, this, simulation)
    this.options = {
      tab: this.tab,
      room: ROOM,
      build: 'sim',
      settings: (isOldCore ? owner.oldSettings : undefined) ?? owner.settings,
      replication: { levels: this.#build(), heldLevel: owner.heldLevel, checksumEvery, sessions },
      snapshotAfter: owner.profile.snapshotAfter,
      restAfter: owner.profile.restAfter,
      device: home.isKeeper === true ? 'server' : undefined,
      isSeen: reportsVisibility || home.isKeeper !== undefined ? () => seat.isHidden !== true : undefined,
      screen: () => seat.screen,
      clock: this.clock,
      transport: network.transport(this, this.clock),
      disk: new SimDisk(storage, writing),
      registry: new SimRegistry(storage, writing, home.id),
      outbox: new SimOutbox(storage, writing, {
        dropping: (session) => {
          const isAllowed = locks === null || locks.granted.has(sessionLock(session))
          if (!isAllowed) simulation.fail(OUTBOX_LOCKED, `${this.name}: ${session}`)
        },
        stored: (session, seq, bytes) => {
          if (isInUse()) owner.commandStored(session, seq, bytes)
        },
      }),
      locks,
      randomId: () => simulation.randomId(),
      remembered: {
        get: () => seat.remembered,
        set: (_, node) => {
          seat.remembered = node
        },
      },
      ...seat.tuning,
    }
  }

  /** Loads the page with a list client. */
  open(): void {
    const settled = (command: PendingCommand, result: CommandResult): void => this.#owner.settled(this, command, result)
    const watch = { transition: this.observe, handleResult: settled, ...this.#owner.goesOn }
    const isOfOneCluster = this.#owner.goesOn === undefined
    this.load<ListSupervisor | ListClient>(
      (changed) =>
        isOfOneCluster
          ? openListSupervisor(this.options, changed, watch)
          : ListClient.open(this.options, changed, watch),
      (client) => (this.client = client),
    )
  }

  /** Reports a transition of one of this page's nodes to the owner. */
  readonly observe = (transition: Transition): void => {
    this.#owner.transition?.(transition, this, this.#owner.simulation.now)
    if (this.isAlive && this.#member !== null) return
    if (transition.type === 'started') this.#owner.stepped?.(this, null, transition.after)
    if (transition.type === 'stepped') this.#owner.stepped?.(this, transition.before, transition.after)
  }

  /** Loads the page with any client, such as a room's. Under a safety checker, its transitions must go to `observe`. */
  load<L extends RunningMember>(open: (changed: () => void) => Promise<L>, opened: (client: L) => void): void {
    this.#owner.simulation.answered()
    open(() => this.#changed()).then(
      (client) => {
        this.#member = client
        opened(client)
        this.#changed()
      },
      (error: unknown) => this.#owner.simulation.fail('nothing throws', `${this.name}: ${String(error)}`),
    )
  }

  /**
   * The levels that this page load supports. Once a new build is out, most pages load it, but some get a cached old
   * one.
   */
  #build(): Levels {
    const { simulation, profile, pastLevel } = this.#owner
    const { newBuildAt, oldBuilds } = profile
    const isNew =
      simulation.now >= newBuildAt && !simulation.prng(`build ${this.seat.name} ${this.seat.loads}`).chance(oldBuilds)
    return { min: LEVELS.min, max: pastLevel ?? (isNew ? LEVELS.max + 1 : LEVELS.max) }
  }

  /** True if the page met a newer level and needs a reload. */
  get isTooOld(): boolean {
    return this.client?.replica.stop?.type === 'level'
  }

  get nodes(): readonly RaftNode[] {
    return this.isAlive && this.#member !== null ? this.#member.host.hosted : []
  }

  /** Resolves, on this page, a promise that a simulated port returned. */
  answer(resolve: () => void): void {
    this.deliver(() => {
      this.#owner.simulation.answered()
      resolve()
    })
  }

  deliver(run: () => void): void {
    if (!this.isAlive) return
    if (this.isFrozen) this.#queued.push(run)
    else {
      this.#owner.simulation.touch()
      run()
    }
  }

  /** Closes the page gracefully, as on `pagehide`. */
  leave(): void {
    if (!this.isAlive || this.isFrozen) return this.crash()
    const { simulation } = this.#owner
    simulation.touch()
    this.#isLeaving = true
    this.#member?.leave()
    this.#die(this.fate.between(15, 31))
  }

  crash(): void {
    if (this.isAlive) this.#die(this.fate.between(20, 69))
  }

  freeze(): void {
    if (!this.isAlive || this.isFrozen) return
    this.isFrozen = true
    this.#owner.simulation.trace(this.name, 'is frozen')
    this.#owner.network.updateLinks()
  }

  /**
   * Handles `freeze` as a list's page does (K5b). The tab is then free for a new client. Unlike after a reload, no lock
   * is released for this one, and its timers and callbacks still run after `thaw`.
   */
  suspend(): void {
    this.#owner.simulation.trace(this.name, 'leaves, because it freezes')
    this.#owner.simulation.touch()
    this.#isLeaving = true
    this.#member?.leave()
    this.#member = null
    this.#owner.died(this)
    this.seat.page = null
    this.freeze()
  }

  /** Unfreezes the page. All queued events are delivered now, each as a separate event. */
  thaw(): void {
    if (!this.isAlive || !this.isFrozen) return
    this.isFrozen = false
    const queued = this.#queued
    this.#queued = []
    for (const run of queued) this.#owner.simulation.after(0, () => this.deliver(run))
    this.#owner.network.updateLinks()
  }

  #changed(): void {
    this.#owner.simulation.activity++
    if (this.isAlive && this.#member !== null) this.#owner.changed(this, this.#member.host.hosted)
  }

  #die(locksFreedAfter: Millis): void {
    const { network } = this.#owner
    this.isAlive = false
    this.#queued = []
    this.#owner.died(this)
    for (const write of this.#pending) this.#interruptWrite(write)
    this.#pending.clear()
    this.home.locks.freeAll(this, locksFreedAfter)
    if (this.seat.page === this) this.seat.page = null
    network.updateLinks()
  }

  #write<T>(place: string, what: () => T, isAdd: boolean): Promise<T> {
    const { simulation, prng, profile } = this.#owner
    const { saveMin, saveMax, slow, slowMax } = profile.disk
    simulation.activity++
    const isSlow = prng.disk.chance(slow)
    const isOrigin = ORIGIN_PLACES.includes(place)
    const queue = isOrigin && this.#hasOneOriginQueue ? 'origin' : place
    const at = this.home.storage.queue(queue, simulation.now + prng.disk.between(saveMin, isSlow ? slowMax : saveMax))
    return new Promise((resolve) => {
      const planned = simulation.at(at, () => {
        this.#pending.delete(pending)
        const outcome = what()
        if (isTrapped === 'landed') this.#owner.crashAtSave(this)
        this.answer(() => resolve(outcome))
      })
      const pending: PendingWrite = { planned, what, isAdd, mayBeLate: !isOrigin }
      const isTrapped = isAdd && !isOrigin ? this.trap : null
      if (isTrapped !== null) this.#scheduleCrash(isTrapped, at)
      this.#pending.add(pending)
    })
  }

  #scheduleCrash(stage: SaveStage, landsAt: Millis): void {
    const { simulation } = this.#owner
    this.trap = null
    if (stage === 'landed') return
    const at =
      stage === 'asked'
        ? simulation.now
        : stage === 'half'
          ? this.fate.between(simulation.now, landsAt)
          : landsAt + 0.001
    simulation.at(at, () => this.#owner.crashAtSave(this))
  }

  /**
   * Decides the fate of a write that was in flight when the page died: lost, landed in time, or landed late. Writes
   * that must read first are always lost.
   */
  #interruptWrite({ planned, what, isAdd, mayBeLate }: PendingWrite): void {
    const { simulation, prng, profile } = this.#owner
    const { lost, late } = profile.disk
    const fate = prng.disk.next()
    if (isAdd && fate >= lost + (mayBeLate ? late : 0)) return
    planned.run = null
    if (isAdd && fate >= lost) simulation.at(planned.at + prng.disk.between(0, 300), what)
  }
}

// The device as a page sees it.

/** The browser in which a page runs. */
export interface PageDevice {
  readonly index: number
  readonly id: MachineId
  readonly clock: SimClockOptions
  readonly storage: Storage
  readonly locks: LockTable
  /** The browser's pages never vote, and their storage is discarded when they close. */
  readonly isGuest?: boolean
  /** Whether this is a keeper. Undefined in simulations without one. */
  readonly isKeeper?: boolean | undefined
}

// Opens a list that never switches clusters, for simulations without recovery.

export function openListSupervisor(
  options: SupervisorOptions,
  changed: () => void,
  watch: ListWatch = {},
): Promise<ListSupervisor> {
  const content = listRecoveryStrategy(options.replication, watch).content({ isNew: () => true, isBehind: false })
  return NodeSupervisor.open(options, content, changed)
}
