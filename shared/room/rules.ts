/** What a room needs to know of its app. Types only. */
import type { Millis } from '../host/ports.ts'
import type { RoomClock } from './room-clock.ts'

/** A person's presence and id. */
export type Person = Readonly<Record<string, unknown>> & { readonly id: string }

export interface ListedPerson {
  /** From `personKey`. */
  readonly key: string
  readonly person: Person
}

export interface Context {
  /** The id of the person who submitted the command. Empty for a timer and for `onPeople`. */
  readonly by: string
  /** In ms since 1970. Never decreases, even across leader changes. */
  readonly now: number
}

/** One version of an app, and what a member supplies to run it. */
export interface Rules {
  readonly version: number
  readonly commands: Readonly<Record<string, (state: never, argument: never, context: Context) => unknown>>
  /** Migrates the state of an older version, in place. */
  readonly upgrade?: ((state: never, from: number) => void) | undefined
  /** For a command's name, the time at which the room runs it. */
  readonly timers?: Readonly<Record<string, (state: never) => unknown>> | undefined
  readonly onPeople?: ((state: never, people: never, context: Context) => unknown) | undefined
  /** The people for `onPeople`, given the keys of those that it got last. Null if it should not run now. */
  readonly people?: ((handled: readonly string[]) => readonly ListedPerson[] | null) | undefined
  /** Gets the errors that have no caller, with what the app threw. */
  readonly report?: ((message: string, thrown?: unknown) => void) | undefined
  /** Gets what a command threw, before it becomes a refusal without a stack. */
  readonly onCommandError?: ((thrown: unknown) => void) | undefined
  /** The most bytes to which a command may grow the state. Only an encrypted keeper has a limit. */
  readonly stateLimit?: number | undefined
  /** The same for `upgrade`. A member has it too once it has run the keeper, so that both judge an upgrade alike. */
  readonly upgradeLimit?: number | undefined
  /** Only an encrypted keeper has it. True while that is the only voter. */
  readonly votesAlone?: (() => boolean) | undefined
  readonly wall: () => Millis
  /** Shared by all replicas of a member. Without it, each has its own, which starts at `wall`. */
  readonly clock?: RoomClock | undefined
}
