/** Implements the public `Room` object: runs commands and notifies listeners of changes. */
import { hasKnownLeader } from '../../shared/host/hosted-nodes.ts'
import type { Clock } from '../../shared/host/ports.ts'
import { LIMITS } from '../../shared/limits.ts'
import { edit, plain, Unfit } from '../../shared/room/draft.ts'
import { errorOf } from '../../shared/room/errors.ts'
import { call, type Rules } from '../../shared/room/room-replica.ts'
import { packCall, type RoomAnswer } from '../../shared/room/payload.ts'
import type { KnownPeople } from './known-people.ts'
import type { Presence } from './presence.ts'
import { RoomViewBuilder, type RoomClientApi, type RoomView } from './view.ts'
import type { Room } from './types.ts'

export type UntypedRoom = Room<object, object, object>
type Listener = (room: UntypedRoom) => void
type RoomMethods = Omit<UntypedRoom, keyof RoomView>

export interface RoomHandleOptions {
  readonly client: RoomClientApi & { submit(bytes: Uint8Array): Promise<RoomAnswer>; forceNewCluster(): Promise<boolean> }
  readonly rules: Rules
  readonly start: unknown
  readonly clock: Clock
  readonly names: KnownPeople
  readonly link: string
  /** This user's person id. `shown` is their presence. */
  readonly me: string
  readonly shown: Presence
  /** Submits a command of the app. Unlike `client.submit`, it delivers an error's fields and tracks the answer. */
  submit(this: void, bytes: Uint8Array): Promise<RoomAnswer>
  leave(this: void): Promise<void>
}

/** How long `openRoom` waits for the state from peers if nothing is stored here. */
const STATE_WITHIN_MS = 1_000

export class RoomHandle {
  readonly room: UntypedRoom
  readonly #options: RoomHandleOptions
  readonly #viewBuilder: RoomViewBuilder
  readonly #methods: RoomMethods
  readonly #listeners = new Set<Listener>()
  readonly #snapshots = new WeakMap<RoomView, UntypedRoom>()
  /** The view of which listeners were last notified. */
  #published: RoomView
  /** The cached view, null after a change. Cached because apps read the room's getters many times per render. */
  #cachedView: RoomView | null = null
  #isDue = false
  #isUpgrading = false
  #hasLeft = false

  constructor(options: RoomHandleOptions) {
    const { rules, link } = options
    this.#options = options
    this.#viewBuilder = new RoomViewBuilder(options, () => this.changed())
    this.#methods = {
      do: commandProxy(rules.commands, (name, argument) => this.#run(name, argument)),
      show: (more) => this.#show(more),
      goOn: () => options.client.forceNewCluster().then(() => {}),
      subscribe: (listener) => this.#subscribe(listener),
      getSnapshot: () => this.#snapshot(),
      now: () => rules.wall(),
      link,
      leave: () => {
        this.#hasLeft = true
        return options.leave()
      },
    }
    this.#published = this.#view()
    this.room = roomOf(this.#methods, () => this.#view())
  }

  /** Invalidates the view. Changes before the next microtask cause a single notification. */
  changed(): void {
    this.#cachedView = null
    if (this.#isDue) return
    this.#isDue = true
    queueMicrotask(() => {
      this.#isDue = false
      this.#upgrade()
      if (this.#view() === this.#published) return
      this.#published = this.#view()
      for (const listener of this.#listeners) this.#notify(listener)
    })
  }

  /** Resolves when the room's state is known, or after `STATE_WITHIN_MS`. */
  async waitForState(): Promise<void> {
    const { clock, client } = this.#options
    let unsubscribe = (): void => {}
    await new Promise<void>((resolve) => {
      clock.wake(clock.now() + STATE_WITHIN_MS, resolve)
      unsubscribe = this.#subscribe(() => client.replica.lastApplied > 0 && resolve())
    })
    unsubscribe()
  }

  #view(): RoomView {
    return (this.#cachedView ??= this.#viewBuilder.view())
  }

  #snapshot(): UntypedRoom {
    const view = this.#view()
    if (!this.#snapshots.has(view)) this.#snapshots.set(view, Object.freeze({ ...this.#methods, ...view }) as UntypedRoom)
    return this.#snapshots.get(view)!
  }

  #subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    this.#notify(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** One listener's exception must not prevent the others from being called. */
  #notify(listener: Listener): void {
    try {
      listener(this.#snapshot())
    } catch (error) {
      throwAsync(error)
    }
  }

  #show(more: object): void {
    const { shown, clock, client } = this.#options
    shown.add(more)
    shown.schedule(clock, () => client.host.resendHello())
    this.changed()
  }

  async #run(name: string, given: unknown): Promise<unknown> {
    if (this.#hasLeft) throw new Error('This page has left the room. Open it again to change it.')
    const { me: by, rules, client } = this.#options
    const argument = plain(given, 'argument')
    const bytes = packCall({ name, argument, by, version: rules.version })
    if (bytes.length > LIMITS.entryBytes)
      throw new Unfit(
        `${name} was given ${Math.ceil(bytes.length / 1024)} KB, and a command has ${LIMITS.entryBytes / 1024}. Give it less at once.`,
      )
    if (client.replica.lastApplied > 0) this.#dryRun(name, argument)
    const answer = await this.#options.submit(bytes)
    if (answer[0] === 1) throw errorOf(answer)
    return answer[1]
  }

  /**
   * Dry-runs the command locally, so that one that hangs or produces an invalid state affects only its caller's page, not the leader's.
   * Other exceptions are ignored, because they depend on the order of commands.
   */
  #dryRun(name: string, argument: unknown): void {
    const { me: by, rules } = this.#options
    try {
      edit(this.#view().optimistic, (draft) => call(rules, name, draft, argument, { by, now: rules.wall() }))
    } catch (error) {
      if (error instanceof Unfit) throw error
    }
  }

  /** If the state has an older version, submits the nameless command that makes the leader run `upgrade`. */
  #upgrade(): void {
    const { client, rules, me } = this.#options
    if (this.#isUpgrading || !client.replica.isOutdated || !hasKnownLeader(client.host.main)) return
    this.#isUpgrading = true
    void client.submit(packCall({ name: '', argument: null, by: me, version: rules.version })).then(([isRefused, why]) => {
      if (isRefused === 1) throwAsync(new Error(`The state could not be upgraded to version ${rules.version}: ${why}`))
    })
  }
}

/** Rethrows in a microtask, so that the app's handler for uncaught errors sees it. */
function throwAsync(error: unknown): void {
  queueMicrotask(() => {
    throw error
  })
}

/** The live room object, whose getters always return the newest view. */
function roomOf(methods: RoomMethods, getView: () => RoomView): UntypedRoom {
  const parts = ['state', 'optimistic', 'people', 'me', 'waiting'] as const
  const getters = parts.map((part) => [part, { enumerable: true, get: () => getView()[part] }] as const)
  return Object.freeze(Object.defineProperties({ ...methods }, Object.fromEntries(getters))) as UntypedRoom
}

type RunCommand = (name: string, argument?: unknown) => Promise<unknown>

/** Builds `room.do`. Calling an unknown command rejects with the names of the known ones. */
function commandProxy(commands: Rules['commands'], run: RunCommand): UntypedRoom['do'] {
  const names = Object.keys(commands)
  const known = Object.fromEntries(names.map((name) => [name, (argument: unknown = null) => run(name, argument)]))
  const unknown = (name: string) => (): Promise<never> =>
    Promise.reject(new Error(`This room has no command ${name}. It has ${names.join(', ')}.`))
  return new Proxy(known, {
    get: (target, name) =>
      typeof name === 'symbol' || name in target || /^(?:then|toJSON)$/.test(name) ? Reflect.get(target, name) : unknown(name),
  })
}
