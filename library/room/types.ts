/** The interface of `openRoom`. The package has these types for the built file. */
import type { SignalingHere } from '../../server/signaling/virtual-peers.ts'

/** What a command is told besides its argument. */
export interface CommandContext {
  /** The id of the person who gave the command, as in `people`. */
  readonly by: string
  /** In ms since 1970. Never goes back, whoever leads. */
  readonly now: number
}

/**
 * Changes the state like an ordinary object and returns the answer. If it throws, nothing changes and the caller gets the error. It runs in the
 * tab that leads, so it must not read its page or wait.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- each command says which argument it takes
export type Command<State> = (state: State, argument: any, context: CommandContext) => unknown

export interface RoomOptions<State extends object, Commands extends Record<string, Command<State>>, Me extends object> {
  /** Plain values: the state of a new room. Whoever opens the room later gets its state from the others. */
  readonly start: State
  /** Everything that can change the state. */
  readonly commands: Commands
  /** What others see of this person: name, colour, cursor. At most 1 KB, never stored. */
  readonly me?: Me
  /** Raise it when the commands or the shape of the state change. Tabs with an older one are asked to reload. */
  readonly version?: number
  /** Changes the state of an older version. Runs when a tab of this version first leads. */
  readonly upgrade?: (state: State, from: number) => void
  /**
   * The link of a room, or '' for a new one. Without it, the address of the page names the room. In Node, give it the address of a page: it
   * stands for the room in `folder`, or for a new one.
   */
  readonly link?: string
  /**
   * The address of the signaling server. By default `/flotilla/` where the page comes from. In Node also what `attachSignaling` returned in the
   * same process.
   */
  readonly server?: string | SignalingHere
  /** In Node: where this member stores the room. Without a folder it stores nothing and has no vote. */
  readonly folder?: string
}

/** All tabs of one browser are one person. */
export type Person<Me> = Frozen<Me> & { readonly id: string; readonly isMe: boolean }

/** What would help, if nothing was agreed for a second. */
export type Waiting =
  /** One of them comes back, or somebody calls `goOn`. */
  | { readonly for: 'people'; readonly people: readonly { readonly id: string; readonly name?: string }[] }
  /** Nobody who has this room is here. */
  | { readonly for: 'anybody' }
  /** A newer version of the app is in use, or this member has stopped and has to be opened again. */
  | { readonly for: 'reload' }
  /** This browser stores nothing. */
  | { readonly for: 'storage' }

export interface Room<State, Commands, Me> {
  /** Agreed: stored by a majority. Frozen. What did not change stays the same object. */
  readonly state: Frozen<State>
  /** The same with this browser's waiting commands, as if nobody else came first. */
  readonly optimistic: Frozen<State>
  /** Who is here, this person first. */
  readonly people: readonly Person<Me>[]
  /** Null nearly always. */
  readonly waiting: Waiting | null
  /** Each resolves with the answer once it is agreed, and rejects if the command throws. */
  readonly do: Doing<Commands>
  /** Shows others something else of this person. Sent ten times a second at most. */
  show(me: Partial<Me>): void
  /**
   * Goes on without the people in `waiting`. Both sides may then agree on commands. When they meet, those of one side are run again after
   * those of the other, and may have another outcome than their callers were told.
   */
  goOn(): Promise<void>
  /** Calls the listener at once, and after each change. Returns what ends that. */
  subscribe(listener: (room: Room<State, Commands, Me>) => void): () => void
  /** Whoever opens it is in this room. */
  readonly link: string
  /** Resolves once the others can go on. */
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
 * Opens the room that the page's address names. If it names none, founds one and puts its link into the address. In Node there is no page, so
 * give it a `link`.
 */
export declare const openRoom: OpenRoom
