/** The public types of `openRoom`, shipped as the declarations of the built bundle. */
import type { SignalingHere } from '../../server/signaling/virtual-peers.ts'

/** The third argument of a command. */
export interface CommandContext {
  /** The id of the person who submitted the command, as in `people`. */
  readonly by: string
  /** The leader's time, in ms since 1970. It never decreases, even across leader changes. */
  readonly now: number
}

/**
 * Mutates `state` like an ordinary object and returns the caller's result. If it throws, nothing changes and the caller's promise rejects
 * with its message. It runs in the leader's tab, so it must be synchronous and must not depend on its own page.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- each command says which argument it takes
export type Command<State> = (state: State, argument: any, context: CommandContext) => unknown

export interface RoomOptions<State extends object, Commands extends Record<string, Command<State>>, Me extends object> {
  /** The state of a new room, as plain JSON data. Ignored for an existing room, except until its state has arrived. */
  readonly start: State
  /** The functions that can change the state, by name. Call them through `room.do`. */
  readonly commands: Commands
  /** This user's presence, which others see in `people`: name, colour, cursor. At most 1 KB as JSON, and not part of the state. */
  readonly me?: Me
  /**
   * A positive integer, 1 by default. Raise it when the commands or the shape of the state change. Tabs with an older version get
   * `waiting.for === 'reload'`.
   */
  readonly version?: number
  /** Migrates, in place, a state of the older version `from`. Runs when a tab of this version first leads. */
  readonly upgrade?: (state: State, from: number) => void
  /**
   * A room's share link, or '' to create a room. If omitted, the fragment of the page's URL names the room. Required in Node, where a page
   * URL without a fragment opens the room in `folder`, or creates one.
   */
  readonly link?: string
  /**
   * The URL of the signaling server. Defaults to `/flotilla/` on the origin that served the library. In Node, it can also be the result of
   * `attachSignaling` in the same process.
   */
  readonly server?: string | SignalingHere
  /**
   * In Node: the directory in which this member stores the room. Without it, the member stores nothing, and votes only if it creates the
   * room.
   */
  readonly folder?: string
}

/** A person's presence and id. All tabs of one browser are one person. */
export type Person<Me> = Frozen<Me> & { readonly id: string; readonly isMe: boolean }

/** What the room needs before commands can be agreed. A missing leader is reported after one second. */
export type Waiting =
  /** There is no majority until some of these people return, or a member calls `goOn`. */
  | { readonly for: 'people'; readonly people: readonly { readonly id: string; readonly name?: string }[] }
  /** No connected member has this room's state. */
  | { readonly for: 'anybody' }
  /** A newer version of the app is in use, or this member has stopped and must be opened again. */
  | { readonly for: 'reload' }
  /** This browser's storage is full or has failed. */
  | { readonly for: 'storage' }

export interface Room<State, Commands, Me> {
  /** The agreed state, stored by a majority. Deeply frozen; unchanged parts keep their object identity. */
  readonly state: Frozen<State>
  /** `state` with this member's pending commands applied, as if no other command came first. */
  readonly optimistic: Frozen<State>
  /** The connected people, this user first. */
  readonly people: readonly Person<Me>[]
  /** Why commands cannot be agreed now. Null in normal operation. */
  readonly waiting: Waiting | null
  /**
   * One function per command. Each resolves with the command's result once it is agreed. Rejects if the command throws or is unknown, if
   * its argument is not plain data or too large, or after `leave`.
   */
  readonly do: Doing<Commands>
  /**
   * Merges fields into this user's presence, which is sent at most ten times a second. Throws if they are not plain data or the presence
   * exceeds 1 KB.
   */
  show(me: Partial<Me>): void
  /**
   * Forces a new cluster without the people in `waiting`. Both clusters may then agree on commands. When they reconnect, one side's
   * commands are run again after the other's, and may have a different result than their callers received.
   */
  goOn(): Promise<void>
  /** Calls `listener` at once and after each change, with a frozen snapshot of the room. Returns a function that unsubscribes. */
  subscribe(listener: (room: Room<State, Commands, Me>) => void): () => void
  /** The share link. Anyone who opens it joins this room. */
  readonly link: string
  /** Leaves the room. Resolves once the other members can continue without this one. */
  leave(): Promise<void>
}

export type Doing<Commands> = {
  readonly [Name in keyof Commands]: Commands[Name] extends (...given: infer Given) => infer Answer
    ? Given extends [unknown, infer Argument, ...unknown[]]
      ? undefined extends Argument
        ? (argument?: Argument) => Promise<Answer>
        : (argument: Argument) => Promise<Answer>
      : () => Promise<Answer>
    : never
}

export type Frozen<T> = T extends object ? { readonly [Key in keyof T]: Frozen<T[Key]> } : T

export type OpenRoom = <State extends object, Commands extends Record<string, Command<State>>, Me extends object = object>(
  options: RoomOptions<State, Commands, Me>,
) => Promise<Room<State, Commands, Me>>

/**
 * Opens the room named by the page's URL fragment. If there is none, creates a room and puts its link in the address bar. In Node, pass
 * `link`. Rejects if the link or an option is invalid, or if a new room cannot be stored.
 */
export declare const openRoom: OpenRoom
