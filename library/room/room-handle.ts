/** A room as an app uses it: runs commands, and tells listeners what changed. */
import { isLed } from '../../shared/host/hosted-nodes.ts'
import type { Clock } from '../../shared/host/ports.ts'
import { LIMITS } from '../../shared/limits.ts'
import { edit, plain, Unfit } from '../../shared/room/draft.ts'
import { call, type Rules } from '../../shared/room/room-replica.ts'
import { packGiven, type RoomAnswer } from '../../shared/room/payload.ts'
import type { Names } from './known-people.ts'
import type { Presence } from './presence.ts'
import { RoomViewBuilder, type RoomLife, type RoomView } from './view.ts'
import type { Room } from './types.ts'

export type SomeRoom = Room<object, object, object>
type Listener = (room: SomeRoom) => void
type Acts = Omit<SomeRoom, keyof RoomView>

export interface InUse {
  readonly client: RoomLife & { submit(bytes: Uint8Array): Promise<RoomAnswer>; forceNewCluster(): Promise<boolean> }
  readonly rules: Rules
  readonly start: unknown
  readonly clock: Clock
  readonly names: Names
  readonly link: string
  /** The id of this person, and what they show. */
  readonly me: string
  readonly shown: Presence
  leave(this: void): Promise<void>
}

/** If nothing is stored here, the state comes from others, and usually within this time. */
const STATE_WITHIN_MS = 1_000

export class RoomHandle {
  readonly room: SomeRoom
  readonly #in: InUse
  readonly #sight: RoomViewBuilder
  readonly #acts: Acts
  readonly #listeners = new Set<Listener>()
  /** What listeners know, and the room that they were given. */
  #told: { readonly seen: RoomView; readonly room: SomeRoom }
  /** Null if something has changed since. Pages look often, for example once for each seat. */
  #seen: RoomView | null = null
  #isDue = false
  #isUpgrading = false
  #hasLeft = false

  constructor(inUse: InUse) {
    const { rules, link } = inUse
    this.#in = inUse
    this.#sight = new RoomViewBuilder(inUse, () => this.changed())
    this.#acts = {
      do: doing(rules.commands, (name, argument) => this.#run(name, argument)),
      show: (more) => this.#show(more),
      goOn: () => inUse.client.forceNewCluster().then(() => {}),
      subscribe: (listener) => this.#subscribe(listener),
      link,
      leave: () => {
        this.#hasLeft = true
        return inUse.leave()
      },
    }
    this.#told = this.#roomNow()
    this.room = roomOf(this.#acts, () => this.#look())
  }

  /** Called often. Listeners are told once of all that changes together. */
  changed(): void {
    this.#seen = null
    if (this.#isDue) return
    this.#isDue = true
    queueMicrotask(() => {
      this.#isDue = false
      this.#upgrade()
      if (this.#look() === this.#told.seen) return
      this.#told = this.#roomNow()
      for (const listener of this.#listeners) this.#tell(listener)
    })
  }

  /** Resolves when the state of the room is known, or nobody seems to have it. */
  async arrived(): Promise<void> {
    const { clock, client } = this.#in
    let unsubscribe = (): void => {}
    await new Promise<void>((resolve) => {
      clock.wake(clock.now() + STATE_WITHIN_MS, resolve)
      unsubscribe = this.#subscribe(() => client.replica.lastApplied > 0 && resolve())
    })
    unsubscribe()
  }

  #look(): RoomView {
    return (this.#seen ??= this.#sight.look())
  }

  #roomNow(): { readonly seen: RoomView; readonly room: SomeRoom } {
    const seen = this.#look()
    return { seen, room: Object.freeze({ ...this.#acts, ...seen }) as SomeRoom }
  }

  #subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    this.#tell(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** An error of one listener must not keep the others from being told. */
  #tell(listener: Listener): void {
    try {
      listener(this.#told.room)
    } catch (error) {
      leaveUncaught(error)
    }
  }

  #show(more: object): void {
    const { shown, clock, client } = this.#in
    shown.add(more)
    shown.tell(clock, () => client.host.resendHello())
    this.changed()
  }

  async #run(name: string, given: unknown): Promise<unknown> {
    if (this.#hasLeft) throw new Error('This page has left the room. Open it again to change it.')
    const { me: by, rules, client } = this.#in
    const argument = plain(given, 'argument')
    const bytes = packGiven({ name, argument, by, version: rules.version })
    if (bytes.length > LIMITS.entryBytes)
      throw new Unfit(
        `${name} was given ${Math.ceil(bytes.length / 1024)} KB, and a command has ${LIMITS.entryBytes / 1024}. Give it less at once.`,
      )
    if (client.replica.lastApplied > 0) this.#rehearse(name, argument)
    const [isRefused, answer] = await client.submit(bytes)
    if (isRefused === 1) throw new Error(answer)
    return answer
  }

  /**
   * Runs the command here before a leader does. If it never ends, or does what no state can have, only its own page is told. Everything else
   * depends on who comes first.
   */
  #rehearse(name: string, argument: unknown): void {
    const { me: by, rules } = this.#in
    try {
      edit(this.#look().optimistic, (draft) => call(rules, name, draft, argument, { by, now: rules.wall() }))
    } catch (error) {
      if (error instanceof Unfit) throw error
    }
  }

  /** The first command of a new version brings the state into its shape. */
  #upgrade(): void {
    const { client, rules, me } = this.#in
    if (this.#isUpgrading || !client.replica.isOutdated || !isLed(client.host.main)) return
    this.#isUpgrading = true
    void client.submit(packGiven({ name: '', argument: null, by: me, version: rules.version })).then(([isRefused, why]) => {
      if (isRefused === 1) leaveUncaught(new Error(`The state could not be upgraded to version ${rules.version}: ${why}`))
    })
  }
}

/** For whatever the app has for such errors. */
function leaveUncaught(error: unknown): void {
  queueMicrotask(() => {
    throw error
  })
}

/** Its state is always the newest. */
function roomOf(acts: Acts, look: () => RoomView): SomeRoom {
  const parts = ['state', 'optimistic', 'people', 'waiting'] as const
  const looks = parts.map((part) => [part, { enumerable: true, get: () => look()[part] }] as const)
  return Object.freeze(Object.defineProperties({ ...acts }, Object.fromEntries(looks))) as SomeRoom
}

type RunCommand = (name: string, argument?: unknown) => Promise<unknown>

/** Whoever asks for an unknown command is told which there are. */
function doing(commands: Rules['commands'], run: RunCommand): SomeRoom['do'] {
  const names = Object.keys(commands)
  const known = Object.fromEntries(names.map((name) => [name, (argument: unknown = null) => run(name, argument)]))
  const unknown = (name: string) => (): Promise<never> =>
    Promise.reject(new Error(`This room has no command ${name}. It has ${names.join(', ')}.`))
  return new Proxy(known, {
    get: (target, name) =>
      typeof name === 'symbol' || name in target || /^(?:then|toJSON)$/.test(name) ? Reflect.get(target, name) : unknown(name),
  })
}
