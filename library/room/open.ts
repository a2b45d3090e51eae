/**
 * Runs one member of a room, on which each call of `openRoom` gets a handle. Shared by the browser and Node entry
 * points.
 */
import { ClusterClient } from '../../shared/recovery/cluster-client.ts'
import type { Host } from '../../shared/host/host.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import type { SupervisorOptions, SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { Opening, OpenLink } from '../../shared/supervisor/connect.ts'
import type { LogCache } from '../../shared/keeper/encrypted/log-cache.ts'
import { LIMITS, REPLICA } from '../../shared/limits.ts'
import type { AnswerTracker } from '../../shared/room/answer-tracker.ts'
import { plain } from '../../shared/room/draft.ts'
import { replicationOf, RoomReplica, type Rules } from '../../shared/room/room-replica.ts'
import { PeopleTracker } from '../../shared/room/people-tracker.ts'
import { roomRecoveryStrategy, type ReportFailures, type ReportLoss } from '../../shared/room/recovery-strategy.ts'
import { RoomClock } from '../../shared/room/room-clock.ts'
import { Scheduler } from '../../shared/room/scheduler.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import type { ReplicaSettings } from '../../shared/host/hosted-replica.ts'
import { reportFailures, reportLoss, trackAnswers, type AnswerListener } from './changed-answer.ts'
import { KeeperOption } from './keeper-option.ts'
import { KnownPeople, type Notes } from './known-people.ts'
import { RoomHandle, type UntypedRoom } from './room-handle.ts'
import { warnOfNoServer } from './server-address.ts'
import { ServerKeeper, type KeepingMesh } from './server-keeper.ts'
import { Presence } from './presence.ts'
import { checkOptions, type UntypedRoomOptions } from './options.ts'
import { unpack } from '../../shared/wire/msgpack.ts'
import { createRoom } from './create-room.ts'
import { deliverPending } from './deliver-pending.ts'
import { devtools } from './devtools-hook.ts'
import { errorLogger } from './error-logger.ts'
import { MessageReceiver, MessageSender } from './messages.ts'
import { VersionWarning } from './newer-version.ts'
import { OnlineTracker } from './online.ts'
import { OtherAppDetector } from './other-app.ts'
import type { RoomClient } from './room-client.ts'

export type RoomOpening = Pick<Opening<never>, 'secret' | 'replication' | 'settings' | 'presence' | 'app'>

/** The page or process that opens a room. */
export interface RoomEnvironment {
  readonly ports: SupervisorPorts
  readonly notes: Notes
  /** Only a page can be the room's screen. */
  readonly isPage?: boolean
  /** The folder of the signaling server, with a slash at the end. */
  readonly server: string
  /** The secret of the room's link. Null to create a new room. */
  readonly secret: string | null
  linkTo(this: void, secret: string): string
  /** Calls the listener when the result of `linkTo` may have changed. Returns a function that stops this. */
  onNavigation?(listener: () => void): () => void
  /** Calls the listener when the page closes, before its mesh does. Returns a function that stops this. */
  onPageHide?(listener: () => void): () => void
  /** Without it, each run of an encrypted keeper downloads the whole log. */
  readonly logCache?: (room: string) => LogCache | undefined
  /** `begin` may be passed an additional change listener. Without `mesh`, the server never keeps the room. */
  open(
    about: RoomOpening,
    begin: (options: SupervisorOptions, changed?: () => void, mesh?: KeepingMesh) => Promise<RoomClient>,
  ): Promise<OpenRoom>
}

/** `client` is replaced if the member restarts (O9). */
interface OpenRoom extends Pick<OpenLink<unknown, RoomClient>, 'room' | 'client'> {
  leave(this: void): Promise<void>
}

/** A slow network may take this long to connect. */
const SERVER_WITHIN_MS = 10_000

/** Rooms retain a longer log tail, because reconciling two clusters replays commands from the log. */
const TAIL = { ...SETTINGS, logTail: LIMITS.roomTail }

/** Opens a member with a single handle. */
export async function openRoomIn(place: RoomEnvironment, options: UntypedRoomOptions): Promise<UntypedRoom> {
  checkOptions(options)
  const member = await RoomMember.open(place, options)
  return member.whenReady(member.addHandle(options), options)
}

/** The options that a hot reload replaces. */
function rulesOf(options: UntypedRoomOptions): Omit<Rules, 'wall'> & AnswerListener {
  const { version = 1, commands, upgrade, timers, onPeople, onChangedAnswer, onLostChanges } = options
  return { version, commands, upgrade, timers: timers as Rules['timers'], onPeople, onChangedAnswer, onLostChanges }
}

/**
 * The record of what timers and `onPeople` have done needs room format 2. Saying so at once lets such a tab take over
 * from an older build.
 */
function replicationFor({ version, timers, onPeople }: Rules): ReplicaSettings {
  return replicationOf(version, REPLICA, onPeople || Object.keys(timers ?? {}).length > 0 ? 2 : 1)
}

export class RoomMember {
  /** Called when the member begins to leave the room. */
  readonly onLeave: (() => void)[] = []
  /** Called after that, once its pending commands no longer need a keeper. */
  readonly #onStop: (() => void)[] = []
  /** Called when it has stopped, before `leaving` resolves. */
  onLeft = (): unknown => null
  secret!: string
  readonly #place: RoomEnvironment
  /** Changed in place by `reopen`. */
  readonly #rules: Rules & AnswerListener
  readonly #presence: Presence
  readonly #online: OnlineTracker
  readonly #sender: MessageSender
  readonly #receiver: MessageReceiver
  readonly #clock = new RoomClock(() => this.#rules.wall())
  readonly #people = new PeopleTracker()
  readonly #scheduler = new Scheduler(this.#clock, this.#people)
  /** The option `me` as it was last given, in JSON. */
  #givenPresence: string
  readonly #otherApps = new OtherAppDetector()
  readonly #versionWarning = new VersionWarning()
  readonly #handles = new Set<RoomHandle>()
  /** What keeps this member in the room: handles, and the options of a call that is restarting it. */
  readonly #holders = new Set<object>()
  /** How many handles this member has had. */
  #calls = 0
  readonly #keeper: KeeperOption
  /** Replaced with the client. */
  #serverKeeper: ServerKeeper | undefined
  #me!: string
  #opened: OpenRoom | undefined
  #names!: KnownPeople
  #answers: AnswerTracker | undefined
  #leaving: Promise<void> | undefined

  private constructor(place: RoomEnvironment, options: UntypedRoomOptions) {
    this.#place = place
    this.#keeper = new KeeperOption(place, options, () => this.client.host.announce())
    const own = {
      wall: () => place.ports.clock.wall(),
      clock: this.#clock,
      people: this.#scheduler.people,
      report: errorLogger(),
    }
    this.#rules = { ...rulesOf(options), ...own }
    this.#otherApps.adopt(this.#rules.version, options.commands)
    this.#presence = new Presence(options.me ?? {})
    this.#presence.onChange = () => this.#changed()
    this.#givenPresence = this.#presence.text
    const host = (): Host => this.client.host
    this.#online = new OnlineTracker(place.ports.clock, host, () => this.#changed())
    this.#sender = new MessageSender(place.ports.clock, host, () => this.#serverKeeper?.tab)
    this.#receiver = new MessageReceiver(place.ports.clock, () => this.#opened?.client.host)
    this.#receiver.expect(options.onMessage)
    this.onLeave.push(() => this.#sender.flush())
  }

  /** `options` must have passed `checkOptions`. */
  static async open(place: RoomEnvironment, options: UntypedRoomOptions): Promise<RoomMember> {
    const { ports, notes, server } = place
    const { clock, registry } = ports
    const start = plain(options.start, 'start')
    const member = new RoomMember(place, options)
    const rules = member.#rules
    member.secret = place.secret ?? (await createRoom(ports, new RoomReplica(replicationFor(rules), rules), start))
    member.#me = (await registry.person()).id
    member.#names = new KnownPeople(notes, keysOf(member.secret).room)
    member.#clock.offset = member.#names.clockOffset
    member.#clock.onOffsetChanged = () => (member.#names.clockOffset = member.#clock.offset)
    const closeKeeper = (): void => member.#serverKeeper?.close()
    member.#onStop.push(closeKeeper)
    if (place.onPageHide) member.#onStop.push(place.onPageHide(closeKeeper))
    await member.#connect()
    // A keeper that is about to lead runs the tasks, by the server's clock (O26d).
    const isPaused = (): boolean => member.#serverKeeper?.wait === 'starting'
    member.#scheduler.start(() => member.client, rules, isPaused)
    member.onLeave.push(() => member.#scheduler.stop())
    if (place.onNavigation) {
      member.onLeave.push(place.onNavigation(() => member.#handles.forEach((handle) => handle.changed())))
    }
    member.#answers = trackAnswers(member, rules)
    member.#changed()
    clock.wake(
      clock.now() + SERVER_WITHIN_MS,
      () => member.#leaving === undefined && member.client.host.signaling === 'down' && warnOfNoServer(server),
    )
    return member
  }

  /** Replaced when the member restarts. */
  get client(): RoomClient {
    return this.#opened!.client // Set before `open` resolves.
  }

  /** Undefined until the last handle has left. Resolves once the member has stopped. */
  get leaving(): Promise<void> | undefined {
    return this.#leaving
  }

  addHandle(options: UntypedRoomOptions, linkTo = this.#place.linkTo): RoomHandle {
    const client = (): RoomClient => this.client
    const handle: RoomHandle = new RoomHandle({
      get client() {
        return client()
      },
      rules: this.#rules,
      start: plain(options.start, 'start'),
      shown: this.#presence,
      send: (value, recipient) => this.#sender.send(value, recipient),
      isOnline: () => this.#online.isOnline,
      serverKeeper: () => this.#serverKeeper,
      me: this.#me,
      clock: this.#place.ports.clock,
      isFirstCall: this.#calls++ === 0,
      names: this.#names,
      secret: this.secret,
      link: () => linkTo(this.secret),
      submit: (bytes) => this.#answers!.submit(bytes), // Set before `open` resolves.
      now: () => this.#scheduler.now(this.client),
      leave: () => this.#release(handle),
    })
    this.#handles.add(handle)
    this.#holders.add(handle)
    this.#keeper.add(handle, options)
    this.#keeper.update(this.#holders)
    this.#serverKeeper?.changed()
    return handle
  }

  /**
   * Adds a handle for a further call of `openRoom`, whose options replace the earlier ones, as a hot reload needs
   * (O17).
   */
  async reopen(options: UntypedRoomOptions, linkTo = this.#place.linkTo): Promise<RoomHandle> {
    const [rules, next] = [this.#rules, rulesOf(options)]
    const isNewVersion = next.version !== rules.version
    const isHotUpdate = devtools()?.isUpdating === true
    // Invalid options must throw before anything has changed.
    plain(options.start, 'start')
    const presence = new Presence(options.me ?? {})
    // Unchanged initial values must not undo what `show` has set since.
    if (presence.text !== this.#givenPresence) this.#presence.add(presence.all)
    this.#givenPresence = presence.text
    // Unless their code has been replaced, earlier callers still need their commands.
    const merged = {
      commands: { ...rules.commands, ...next.commands },
      timers: { ...rules.timers, ...next.timers },
      onPeople: next.onPeople ?? rules.onPeople,
    }
    // Replaced code will never call `leave`.
    if (isHotUpdate) {
      this.#holders.clear()
      this.#receiver.clear()
    }
    this.#receiver.expect(options.onMessage)
    if (isNewVersion) await this.#restart(options)
    else if (this.#otherApps.adopt(next.version, next.commands)) Object.assign(rules, next, isHotUpdate ? {} : merged)
    else Object.assign(rules, { commands: { ...next.commands, ...rules.commands } })
    this.#holders.delete(options)
    const handle = this.addHandle(options, linkTo)
    this.client.host.resendHello()
    this.#changed()
    return handle
  }

  /** Resolves to the handle's room once its state is known. */
  async whenReady(handle: RoomHandle, { start, onMessage }: UntypedRoomOptions): Promise<UntypedRoom> {
    await handle.waitForState()
    // Only now, because the handler may use the result of `openRoom`. A hot reload may have replaced it in the
    // meantime.
    if (typeof onMessage === 'function' && this.#holders.has(handle)) this.#receiver.listen(handle, onMessage)
    const { room } = handle
    if (room.waiting?.for !== 'reload' && !this.client.replica.isOutdated) {
      this.#otherApps.checkState(start, room.state)
      devtools()?.opened?.(start, room.state)
    }
    return room
  }

  async #connect(): Promise<OpenRoom> {
    const rules = this.#rules
    const replication = replicationFor(rules)
    const about = {
      secret: this.secret,
      replication,
      settings: TAIL,
      presence: () => this.#presence.text,
      app: () => this.#otherApps.text,
    }
    return (this.#opened = await this.#place.open(about, async (given, changed, mesh) => {
      const notify = (): void => {
        this.#changed()
        changed?.()
      }
      const options = {
        ...given,
        screen: this.#keeper.state,
        roomClock: this.#clock,
        handleClockFrame: this.#scheduler.handleClockFrame,
        handleBroadcastFrame: this.#receiver.handleFrame,
      }
      const strategy = roomRecoveryStrategy(replication, rules, this.#me, this.#reportLoss, this.#reportFailures)
      const client = await new ClusterClient(options, strategy, { changed: notify }).begin()
      this.#serverKeeper?.close()
      this.#serverKeeper = mesh && this.#createServerKeeper(about, client, mesh)
      return client
    }))
  }

  readonly #reportLoss: ReportLoss = (loss, isLost) => {
    this.#answers?.handleLoss(isLost)
    reportLoss(this.#rules, loss)
  }

  readonly #reportFailures: ReportFailures = (failures) => reportFailures(this.#rules, failures, this.#answers)

  #createServerKeeper(about: RoomOpening, client: RoomClient, mesh: KeepingMesh): ServerKeeper {
    const [{ ports, server, logCache }, rules] = [this.#place, this.#rules]
    return new ServerKeeper({
      ports,
      server,
      client,
      mesh,
      member: {
        about,
        rules,
        people: this.#people,
        reportLoss: (loss) => reportLoss(rules, loss),
        reportFailures: this.#reportFailures,
      },
      cache: logCache?.(keysOf(this.secret).room),
      isWanted: this.#keeper.wantsServer,
      warn: this.#keeper.warnOfServer,
      changed: () => this.#changed(),
    })
  }

  /** A node's levels follow from the app's version, and are fixed while it runs. */
  async #restart(options: UntypedRoomOptions): Promise<void> {
    const stopped = this.client
    this.#holders.add(options)
    this.#keeper.beginLeaving()
    this.#serverKeeper?.close()
    await this.#opened?.leave()
    // Only now, because the old node may lead until it has left.
    Object.assign(this.#rules, rulesOf(options))
    this.#otherApps.adopt(this.#rules.version, options.commands)
    await this.#connect()
    inheritCommands(this.client, stopped)
  }

  #changed(): void {
    if (this.#answers === undefined) return
    this.#scheduler.changed()
    this.#online.update()
    this.#serverKeeper?.changed()
    if (this.#serverKeeper?.tab !== undefined) this.#keeper.handleKeptByServer()
    this.#receiver.retryEarlyFrames()
    for (const handle of this.#handles) handle.changed()
    this.#answers.check()
    this.#otherApps.checkPeers(this.client.host.routes.peers)
    this.#versionWarning.check(this.client, this.#serverKeeper?.lastClient)
    devtools()?.changed(this.client, this.#me, unpack)
  }

  async #release(handle: RoomHandle): Promise<void> {
    this.#holders.delete(handle)
    this.#receiver.remove(handle)
    this.#keeper.update(this.#holders)
    const delivery = this.#leaving === undefined ? deliverPending(this.#place.ports.clock, this, handle.room) : null
    if (this.#holders.size > 0) {
      if (delivery !== null) await delivery
      return void this.#handles.delete(handle)
    }
    if (this.#leaving === undefined) {
      for (const listener of this.onLeave) listener()
      this.#leaving = (delivery?.then(() => this.#stop()) ?? this.#stop()).finally(this.onLeft)
      for (const { room } of this.#handles) room.leave().catch(() => {}) // The caller gets the error below.
    }
    return this.#leaving
  }

  async #stop(): Promise<void> {
    for (const listener of this.#onStop) listener()
    await this.#opened?.leave()
  }
}

/** Hands the pending commands of a stopped client, with their callers, to the client that replaces it. */
export function inheritCommands({ proposals, replica, host }: RoomClient, stopped: RoomClient): void {
  proposals.inherit(stopped.proposals)
  proposals.restored(replica, host.options.clock.now())
  host.propose()
}
