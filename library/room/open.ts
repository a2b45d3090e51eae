/**
 * Runs one member of a room, on which each call of `openRoom` gets a handle. Shared by the browser and Node entry
 * points.
 */
import type { Host } from '../../shared/host/host.ts'
import { plain } from '../../shared/room/draft.ts'
import { PeopleTracker } from '../../shared/room/people-tracker.ts'
import { RoomClock } from '../../shared/room/room-clock.ts'
import { RoomReplica } from '../../shared/room/room-replica.ts'
import { Scheduler } from '../../shared/room/scheduler.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { unpack } from '../../shared/wire/msgpack.ts'
import { createRoom } from './create-room.ts'
import { deliverPending } from './deliver-pending.ts'
import { devtools } from './devtools-hook.ts'
import { KeeperOption } from './keeper-option.ts'
import { KnownPeople } from './known-people.ts'
import { MessageReceiver, MessageSender } from './messages.ts'
import { VersionWarning } from './newer-version.ts'
import { OnlineTracker } from './online.ts'
import { checkOptions, personIn, type UntypedRoomOptions } from './options.ts'
import { Presence } from './presence.ts'
import { RoomApp } from './room-app.ts'
import type { RoomClient } from './room-client.ts'
import { RoomConnection } from './room-connection.ts'
import type { RoomEnvironment, RoomPush } from './room-environment.ts'
import { RoomHandle, type UntypedRoom } from './room-handle.ts'
import { warnOfNoServer } from './server-address.ts'
import { storeCommitIndex } from './store-commit-index.ts'

/** A slow network may take this long to connect. */
const SERVER_WITHIN_MS = 10_000
const OTHER_PERSON =
  'This page has left the room, because it opened it as another `person`. Two people at once each need their own `as`.'

/** Opens a member with a single handle. */
export async function openRoomIn(place: RoomEnvironment, options: UntypedRoomOptions): Promise<UntypedRoom> {
  checkOptions(options)
  const member = await RoomMember.open(place, options)
  return member.whenReady(member.addHandle(options), options)
}

export class RoomMember {
  /** Called when the member begins to leave the room. */
  readonly onLeave: (() => void)[] = []
  /** Called when it has stopped, before `leaving` resolves. */
  onLeft = (): unknown => null
  secret!: string
  readonly #place: RoomEnvironment
  readonly #app: RoomApp
  readonly #connection: RoomConnection
  readonly #presence: Presence
  readonly #online: OnlineTracker
  readonly #sender: MessageSender
  readonly #receiver: MessageReceiver
  readonly #clock = new RoomClock(() => this.#app.rules.wall())
  readonly #scheduler: Scheduler
  /** The option `me` as it was last given, in JSON. */
  #givenPresence: string
  readonly #versionWarning = new VersionWarning()
  readonly #handles = new Set<RoomHandle>()
  /** What keeps this member in the room: handles, and the options of a call that is restarting it. */
  readonly #holders = new Set<object>()
  /** How many handles this member has had. */
  #calls = 0
  readonly #keeper: KeeperOption
  #me!: string
  #push: RoomPush | undefined
  #names!: KnownPeople
  #unwatchPageHide: (() => void) | undefined
  /** The result of `checkLink`, until it has been called. */
  #claimLink: (() => void) | null = null
  #leaving: Promise<void> | undefined

  private constructor(place: RoomEnvironment, options: UntypedRoomOptions) {
    const [{ clock }, people] = [place.ports, new PeopleTracker()]
    const host = (): Host => this.client.host
    const changed = (): void => this.#changed()
    this.#place = place
    this.#keeper = new KeeperOption(place, options, () => host().announce())
    this.#scheduler = new Scheduler(this.#clock, people)
    this.#app = new RoomApp(options, { wall: () => clock.wall(), clock: this.#clock, people: this.#scheduler.people })
    this.#presence = new Presence(options.me ?? {})
    this.#presence.onChange = changed
    this.#givenPresence = this.#presence.text
    this.#online = new OnlineTracker(clock, host, changed)
    this.#sender = new MessageSender(clock, host, () => this.#connection.serverKeeper?.tab)
    this.#receiver = new MessageReceiver(clock, () => this.#connection.current?.host)
    this.#receiver.expect(options.onMessage)
    this.#connection = new RoomConnection({
      place,
      app: this.#app,
      keeper: this.#keeper,
      people,
      presence: () => this.#presence.text,
      hostOptions: {
        roomClock: this.#clock,
        handleClockFrame: this.#scheduler.handleClockFrame,
        handleBroadcastFrame: this.#receiver.handleFrame,
      },
      changed,
    })
    this.onLeave.push(() => this.#sender.flush())
  }

  /** `options` must have passed `checkOptions`. */
  static async open(place: RoomEnvironment, options: UntypedRoomOptions): Promise<RoomMember> {
    const { ports, notes, server } = place
    const { clock, registry } = ports
    const start = plain(options.start, 'start')
    const member = new RoomMember(place, options)
    const [{ rules, replication }, connection] = [member.#app, member.#connection]
    member.secret = place.secret ?? (await createRoom(ports, new RoomReplica(replication, rules), start))
    member.#claimLink = (await place.checkLink?.()) ?? null
    member.#me = personIn(options) ?? (await registry.person()).id
    member.#names = new KnownPeople(notes, keysOf(member.secret).room)
    member.#clock.offset = member.#names.clockOffset
    member.#clock.onOffsetChanged = () => (member.#names.clockOffset = member.#clock.offset)
    member.#unwatchPageHide = place.onPageHide?.(() => connection.serverKeeper?.close())
    await connection.start(member.secret, member.#me)
    // A keeper that is about to lead runs the tasks, by the server's clock (O26d).
    const isPaused = (): boolean => connection.serverKeeper?.wait === 'starting'
    member.#scheduler.start(() => member.client, rules, isPaused)
    member.onLeave.push(() => member.#scheduler.stop())
    member.#push = place.openPush?.(keysOf(member.secret).room)
    member.onLeave.push(() => member.#push?.close())
    if (place.onNavigation) {
      member.onLeave.push(place.onNavigation(() => member.#handles.forEach((handle) => handle.changed())))
    }
    member.#changed()
    clock.wake(clock.now() + SERVER_WITHIN_MS, () => {
      if (member.#leaving !== undefined) return
      const { signaling, options } = member.client.host
      if (signaling === 'down' && options.transport.isUnauthorized !== true) warnOfNoServer(server)
    })
    return member
  }

  /** Replaced when the member restarts. */
  get client(): RoomClient {
    return this.#connection.client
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
      rules: this.#app.rules,
      start: plain(options.start, 'start'),
      shown: this.#presence,
      send: (value, recipient) => this.#sender.send(value, recipient),
      isOnline: () => this.#online.isOnline,
      serverKeeper: () => this.#connection.serverKeeper,
      me: this.#me,
      clock: this.#place.ports.clock,
      isFirstCall: this.#calls++ === 0,
      names: this.#names,
      push: this.#push,
      secret: this.secret,
      link: () => linkTo(this.secret),
      submit: (bytes, isAwaited) => this.#connection.submit(bytes, isAwaited),
      now: () => this.#scheduler.now(this.client),
      leave: () => this.#release(handle),
    })
    this.#handles.add(handle)
    this.#holders.add(handle)
    this.#connection.refusals.add(handle, options)
    this.#keeper.add(handle, options)
    this.#keeper.update(this.#holders)
    this.#connection.serverKeeper?.changed()
    return handle
  }

  /**
   * A member has one person for life, so it makes way for a call of `openRoom` with another (O30). An error would not
   * do: React opens the next room object before the previous one has left.
   */
  leaveIfOtherPerson(options: UntypedRoomOptions): void {
    if (this.#leaving !== undefined || (personIn(options) ?? this.client.host.options.person.id) === this.#me) return
    for (const handle of this.#handles) handle.leave(OTHER_PERSON).catch(() => {}) // `leaving` has the error.
  }

  /**
   * Adds a handle for a further call of `openRoom` by the same person, whose options replace the earlier ones, as a hot
   * reload needs (O17).
   */
  async reopen(options: UntypedRoomOptions, linkTo = this.#place.linkTo): Promise<RoomHandle> {
    const isHotUpdate = devtools()?.isUpdating === true
    // Invalid options must throw before anything has changed.
    plain(options.start, 'start')
    const presence = new Presence(options.me ?? {})
    // Unchanged initial values must not undo what `show` has set since.
    if (presence.text !== this.#givenPresence) this.#presence.add(presence.all)
    this.#givenPresence = presence.text
    // Replaced code will never call `leave`.
    if (isHotUpdate) {
      this.#holders.clear()
      this.#receiver.clear()
      this.#connection.refusals.clear()
    }
    this.#receiver.expect(options.onMessage)
    if ((options.version ?? 1) === this.#app.rules.version) this.#app.extend(options, isHotUpdate)
    else {
      this.#holders.add(options)
      await this.#connection.restart(this.secret, this.#me, () => this.#app.replace(options))
    }
    this.#holders.delete(options)
    const handle = this.addHandle(options, linkTo)
    this.client.host.resendHello()
    this.#changed()
    return handle
  }

  /** Resolves to the handle's room once its state is known. */
  async whenReady(handle: RoomHandle, { start, onMessage, early }: UntypedRoomOptions): Promise<UntypedRoom> {
    // A new room waits for its keeper, so that its creator can close the page at once (O26b).
    const isStored = this.#place.secret !== null && this.client.hadStored && this.client.replica.lastApplied > 0
    const isCurrent = handle.waitForState()
    if (early !== true || !isStored) await isCurrent
    // Only now, because the handler may use the result of `openRoom`. A hot reload may have replaced it in the
    // meantime.
    if (typeof onMessage === 'function' && this.#holders.has(handle)) this.#receiver.listen(handle, onMessage)
    this.#connection.refusals.listen(handle)
    const { room } = handle
    if (room.waiting?.for !== 'reload' && !this.client.replica.isOutdated) {
      this.#app.otherApps.checkState(start, room.state)
      devtools()?.opened(start, room.state)
    }
    return room
  }

  #changed(): void {
    const { answers, serverKeeper } = this.#connection
    if (answers === undefined) return
    if (this.#claimLink !== null && this.client.host.cluster !== null) {
      this.#claimLink()
      this.#claimLink = null
    }
    this.#scheduler.changed()
    this.#online.update()
    serverKeeper?.changed()
    if (serverKeeper?.tab !== undefined) this.#keeper.handleKeptByServer()
    this.#receiver.retryEarlyFrames()
    for (const handle of this.#handles) handle.changed()
    this.#connection.checkAnswers()
    this.#app.otherApps.checkPeers(this.client.host.routes.peers)
    this.#versionWarning.check(this.client, serverKeeper?.lastClient)
    devtools()?.changed(this.client, this.#me, unpack)
  }

  async #release(handle: RoomHandle): Promise<void> {
    this.#holders.delete(handle)
    this.#receiver.remove(handle)
    this.#keeper.update(this.#holders)
    const pending = (): number => this.client.proposals.count + this.#connection.answers!.heldCount // Set by `open`.
    const delivery = this.#leaving === undefined ? deliverPending(this.#place.ports.clock, pending, handle.room) : null
    if (this.#holders.size > 0) {
      if (delivery !== null) await delivery
      this.#connection.refusals.remove(handle)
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
    const connection = this.#connection
    const storing = storeCommitIndex(this.client)
    if (storing !== null) await storing
    this.#unwatchPageHide?.()
    connection.answers?.deliverHeld()
    connection.refusals.close()
    if (connection.pendingWrites !== null) await connection.pendingWrites
    await connection.stop()
  }
}
