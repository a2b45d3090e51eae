/** The public types of `openRoom`, shipped as the declarations of the built bundle. */

/** The third argument of a command. */
export interface CommandContext {
  /** The id of the person who submitted the command, as in `people`. Empty for a timer and for `onPeople`. */
  readonly by: string
  /**
   * The room's time, in ms since 1970, which `room.now()` also returns. It never decreases, even across leader changes.
   */
  readonly now: number
}

/**
 * Mutates `state` like an ordinary object and returns the caller's result. If it throws, nothing changes and the
 * caller's promise rejects with its message. It runs in the leader's tab, so it must be synchronous and must not depend
 * on its own page. It also runs in its caller's tab, perhaps several times, so it must have no other effect. Returning
 * a new state changes nothing.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- each command says which argument it takes
export type Command<State> = (state: State, argument: any, context: CommandContext) => unknown

/**
 * Returns when a command is due, in ms since 1970 on the room's clock, or null if it is not. It must depend only on
 * `state`.
 */
export type Timer<State> = {
  // As a method, it also accepts a function whose parameter has the mutable type, as commands have.
  timer(state: Frozen<State>): number | null | undefined
}['timer']

/** The options that describe an app, as opposed to one member of a room. */
export interface RoomDefinition<
  State extends object,
  Commands extends Record<string, Command<State>>,
  Me extends object = object,
  Names extends PropertyKey = never,
> {
  /** The state of a new room, as plain JSON data. Ignored for an existing room, except until its state has arrived. */
  readonly start: PlainState<State>
  /**
   * The functions that can change the state, by name. Call them through `room.do`. One can call another as
   * `this.name(state, ...)`, whose argument and result TypeScript sees as `any`.
   */
  readonly commands: CheckedCommands<State, Commands, Names>
  /**
   * Timers, by the name of the command that each one runs. When the returned time has come, the leader runs that
   * command without an argument, once for each time, even if the leader changes. If the command throws, the error goes
   * to the leader's console.
   */
  readonly timers?: { readonly [Name in keyof NoInfer<Commands>]?: Timer<State> }
  /**
   * Mutates `state` like a command. The leader runs it with everybody who is connected, in order of arrival: when
   * somebody joins, five seconds after somebody has left (so a reload does not count), and a second after the `name`
   * that somebody shows has changed. It can call a command as `this.name(state, ...)`.
   */
  readonly onPeople?: (
    this: [Names] extends [never] ? unknown : CommandsByName<State, NoInfer<Names>>,
    state: State,
    people: readonly ConnectedPerson<Me>[],
    context: CommandContext,
  ) => void
  /**
   * This user's presence, which others see in `people`: name, colour, cursor. At most 1 KB as JSON, and not part of the
   * state.
   */
  readonly me?: Me
  /**
   * A positive integer, 1 by default. Raise it when the commands or the shape of the state change. Tabs with an older
   * version get `waiting.for === 'reload'`.
   */
  readonly version?: number
  /** Migrates, in place, a state of the older version `from`. Runs when a tab of this version first leads. */
  readonly upgrade?: (state: State, from: number) => void
}

/** What `attachSignaling` returns. Its members are internal. */
interface AttachedServer {
  readonly takeSeat: (...given: never) => unknown
}

/**
 * The `code` of an error from `openRoom`, `readRoom`, `deleteRoom`, `countPending`, `forgetRoom`, `room.do` or
 * `onChangedAnswer`. A command's own error keeps the code that the app gave it.
 */
export type RoomErrorCode =
  | 'link'
  | 'storage'
  | 'unreachable'
  | 'unauthorized'
  | 'old-server'
  | 'unavailable'
  | 'newer'
  | 'upgrade'
  | 'dropped'
  | 'lost'
  /** The command was pending at `leave`. It has not failed, and may still take effect. */
  | 'left'

/** The `code` of an error from `room.pushAddress` or `room.notify`. */
export type PushErrorCode =
  /** This is Node, a page without https or storage, or a tab of an iPhone, as opposed to an app on its Home Screen. */
  | 'unsupported'
  /** The user has not allowed notifications. */
  | 'denied'
  /** The worker's script is missing, fails, or has another origin than the page, or the certificate is not trusted. */
  | 'worker'
  /** The address is not one from `pushAddress`. */
  | 'address'
  | 'too-long'
  /** The server has push turned off, or is 0.7.0 or older. */
  | 'off'
  /** The server or the push service does not answer. The message may have been sent nevertheless. */
  | 'unreachable'
  /** `cause` is the push service's HTTP status, or the server's reason: `'unknown-host'` or `'too-fast'`. */
  | 'refused'

/** Plain text, of at most 2,000 bytes together as JSON. */
export interface RoomNotification {
  readonly title: string
  readonly body?: string | undefined
}

/** The type of the option `keeper`. A room's `waiting` has the cause `'server'` only if that type includes it. */
export type KeeperChoice = boolean | 'server'

export interface RoomOptions<
  State extends object,
  Commands extends Record<string, Command<State>>,
  Me extends object,
  Names extends PropertyKey = never,
  Keeper extends KeeperChoice = boolean,
> extends RoomDefinition<State, Commands, Me, Names> {
  /**
   * Called when a command ran again, after `goOn` or a restored backup, and its outcome differs from the earlier one.
   * If its page has closed, a later page of the same browser and person gets the call. TypeScript infers its parameter
   * only if it is written after `commands`.
   */
  readonly onChangedAnswer?: (change: ChangedAnswer<NoInfer<Commands>>) => void
  /**
   * Called when a command is refused whose caller is gone, because its page was closed or reloaded, or called `leave`.
   * One tab of the same browser and person gets it once, between the moments when `openRoom` and `leave` resolve.
   * Without this option, the refusal goes to the console. TypeScript infers its parameter only if it is written after
   * `commands`.
   */
  readonly onRefused?: ((refusal: RefusedCommand<NoInfer<Commands>>) => void) | undefined
  /**
   * Called when this member merges a side of the room, after `goOn` or a restored backup, and some of that side's
   * changes cannot be kept. Several members may report the same loss.
   */
  readonly onLostChanges?: (lost: {
    /**
     * How many commands were too old to run again, or had succeeded and failed when they ran again. The latter do not
     * count if they are this page's own and go to `onChangedAnswer`, or if they go to `onRefused`.
     */
    readonly commands: number
    /** How many runs of timers and `onPeople` were discarded. */
    readonly tasks: number
    /** Those among `commands` that failed, whoever made them. `by` is that person's id. */
    readonly failed: readonly {
      readonly command: string
      readonly argument: unknown
      readonly by: string
      readonly error: Error
    }[]
  }) => void
  /**
   * Receives what other tabs pass to `room.send`, from when `openRoom` resolves until `leave`. `value` is frozen, and
   * `from` is the sender's id, as in `people`. You may give `value` a type, but nothing checks it. Errors go to the
   * console.
   */
  onMessage?(this: void, value: unknown, from: string): unknown
  /**
   * Opens the room as a separate person with separate storage, so that one browser can hold several players. Any
   * non-empty name.
   */
  readonly as?: string | undefined
  /**
   * The app's own id for this user, of 1 to 128 characters, so that any browser can be the same player. It becomes
   * `me.id` and the `by` of their commands. Any `me.id` is valid. It is no password: every member sees it, and can use
   * it. By default, each browser has a random id. If the page has the room open as another person, those room objects
   * leave first.
   */
  readonly person?: string | null | undefined
  /**
   * Resolves at once if this browser has stored the room. `state` is then agreed, but may be old until `waiting` is
   * null, and `onPeople` may not have seen this person yet.
   */
  readonly early?: boolean | undefined
  /**
   * Creates the room under the secret in `link` if the server has no such room, so that players who share only that
   * secret meet. Several may do so at once. Anyone who can guess the secret has full access. It needs `keeper: 'server'`;
   * if the server does not keep the room, this member waits, and `whyNotKept` says why.
   *
   * A room that the server has lost or expired goes on from a visitor's copy, without `goOn`. If a newcomer is first, it
   * begins anew, and may replace a copy that returns later. So `start` must be the same in every page: shuffle in a
   * command. A deleted room is never created again. Never use this option for a room that began without
   * `keeper: 'server'`.
   */
  readonly create?: boolean | undefined
  /**
   * A room's share link, its secret, or a hash route such as `#/board/<secret>`. Without a secret, as in '', '/play' or
   * '#/board/', a room is created. If omitted, the fragment of the page's URL names the room. Node requires an absolute
   * URL, and without a secret opens the room in `folder` if there is one. A malformed link is rejected with
   * `code: 'link'`.
   */
  readonly link?: string | undefined
  /**
   * The URL of the signaling server. Defaults to `/flotilla/` on the origin that served the library. In Node, it can
   * also be the result of `attachSignaling` in the same process.
   */
  readonly server?: string | AttachedServer | undefined
  /**
   * In Node: the directory in which this member stores the room. Without it, the member stores nothing, and votes only
   * if it creates the room.
   */
  readonly folder?: string | undefined
  /**
   * In a browser: this tab leads and keeps the room going however many phones sleep, as a party game's big screen
   * should. In return, the room waits while this tab is gone. The tab is listed in `people` only if it shows something.
   * In Node, use `folder`.
   *
   * `'server'` asks the signaling server to keep the room encrypted, so that people need not be there together. In
   * return, the room waits while that server is down. If the server does not offer it, the room is an ordinary one,
   * `kept` stays false, and the console says why.
   */
  readonly keeper?: Keeper
}

/** A person's presence and id. All tabs of one browser are one person, and so are browsers with one `person`. */
export type ConnectedPerson<Me> = Frozen<Me> & { readonly id: string }

/** An entry of `room.people`. */
export type Person<Me> = ConnectedPerson<Me> & { readonly isMe: boolean }

/** A command whose outcome has changed. `before` and `after` have the form of the results of `Promise.allSettled`. */
export type ChangedAnswer<Commands> = {
  readonly [Name in keyof Commands]: {
    readonly command: Name
    readonly argument: ArgumentOf<Commands[Name]>
    readonly before: PromiseSettledResult<AnswerOf<Commands[Name]>>
    readonly after: PromiseSettledResult<AnswerOf<Commands[Name]>>
  }
}[keyof Commands]

/** A refused command. `error` is what `room.do` would have rejected with, including its name and plain fields. */
export type RefusedCommand<Commands> = {
  readonly [Name in keyof Commands]: {
    readonly command: Name
    readonly argument: ArgumentOf<Commands[Name]>
    readonly error: Error
  }
}[keyof Commands]

type ArgumentOf<Run> = Run extends (state: never, argument: infer Argument, context: never) => unknown
  ? Argument
  : never
type AnswerOf<Run> = Run extends (...given: never) => infer Answer ? Answer : never

/** What the room needs before commands can be agreed. A missing leader or majority is reported after one second. */
export type Waiting =
  /**
   * There is no majority until some of these people return, or a member calls `goOn`. A leader that has lost the only
   * other voter continues by itself after ten seconds. `people` is empty if only a keeper is missing.
   */
  | { readonly for: 'people'; readonly people: readonly { readonly id: string; readonly name?: string }[] }
  /** No connected member has this room's state. */
  | { readonly for: 'anybody' }
  /**
   * This member has not yet caught up with what was agreed when it opened the room, so `state` is `start` or may be
   * old. Or the room has no leader yet that could upgrade it to this page's `version`.
   */
  | { readonly for: 'state' }
  /** The `authorize` of the app's server refuses this page, which keeps trying. Let the user sign in. */
  | { readonly for: 'unauthorized' }
  /** A newer version of the app is in use, or this member has stopped and must be opened again. */
  | { readonly for: 'reload' }
  /** This browser's storage is full or has failed. */
  | { readonly for: 'storage' }

/** The server that keeps the room is down or refuses its log, or another tab is still taking that log over. */
export interface WaitingForServer {
  readonly for: 'server'
}

/** Why the server does not keep a room. */
export type WhyNotKept =
  /** The server has no such room, and this page has no copy. Another browser's copy may still bring it back. */
  | 'missing'
  /** `deleteRoom` or the operator has deleted the room for good, so the app may call `leave` and `forgetRoom`. */
  | 'deleted'
  /** The server has no folder for rooms, or this member is attached to it in Node and cannot ask. */
  | 'not-offered'
  /** The server is older than Flotilla 0.6. */
  | 'old-server'
  /** The server does not keep the rooms of this page's origin. */
  | 'not-allowed'
  /** The server cannot open its folder or database, or cannot read or write the room's log. */
  | 'unavailable'
  /** The state exceeds the server's limit. */
  | 'too-large'
  /** The server has as many rooms as it may. The page keeps asking, as it does after the next code and `'unavailable'`. */
  | 'too-many-rooms'
  /** This address has created too many rooms in the last hour. */
  | 'too-many-new-rooms'

/** A room that was opened with `keeper: 'server'` is a `Room<State, Commands, Me, 'server'>`. */
export interface Room<State, Commands, Me, Keeper extends KeeperChoice = boolean> {
  /** The agreed state, stored by a majority. Deeply frozen; unchanged parts keep their object identity. */
  readonly state: Frozen<State>
  /**
   * `state` with this member's pending commands applied, as if no other command came first. They run locally for this,
   * so random numbers differ from the agreed ones. With more than 32 pending commands, it may show other members'
   * changes late.
   */
  readonly optimistic: Frozen<State>
  /** The connected people, this user first. */
  readonly people: readonly Person<Me>[]
  /** This user's entry of `people`. `me.id` is the `by` of their commands. */
  readonly me: Person<Me>
  /** The id that this browser has as `me.id` without the option `person`. */
  readonly browserId: string
  /** Why commands cannot be agreed now. Null in normal operation. */
  readonly waiting: Waiting | (Keeper extends 'server' ? WaitingForServer : never) | null
  /**
   * False while the signaling server does not answer, so that no other browser can be found. True while first
   * connecting, and during an interruption of up to two seconds.
   */
  readonly online: boolean
  /**
   * True while this page is up to date, and a command is agreed only once the server has stored it. Such a command keeps
   * its place and its result unless the server loses its log. See the option `keeper`.
   */
  readonly kept: boolean
  /**
   * Why the server does not keep the room. Null while it does, while it does not answer, and in a room that nobody has
   * asked it to keep or delete.
   */
  readonly whyNotKept: WhyNotKept | null
  /** How many of this page's commands are not agreed yet, including those that closed pages of this browser left. */
  readonly pending: number
  /**
   * One function per command. Each takes one argument, ignores any others, and resolves with the command's result once
   * it is agreed. Rejects if the command throws or is unknown, if its argument is not plain data or too large, or after
   * `leave`. If it was pending at `leave`, the error has `code: 'left'`, and the command may still take effect.
   */
  readonly do: Doing<Commands>
  /**
   * Merges fields into this user's presence, which is sent at most ten times a second. Throws if they are not plain
   * data or the presence exceeds 1 KB.
   */
  show(me: Partial<Me>): void
  /**
   * Sends a value to the `onMessage` of every other connected tab. It is never stored, and may be lost or overtaken.
   * Throws if it is not plain data or exceeds 4 KiB as JSON, above 512 messages or 64 KiB a second, and after `leave`.
   */
  send(this: void, value: unknown): void
  /**
   * Sends a value only to the tabs of the person whose id is `to`. Throws unless `options` is exactly `{ to: id }`. The
   * value is no secret, because a member that relays it can read it.
   */
  send(this: void, value: unknown, options: { readonly to: string }): void
  // TypeScript infers from the last overload where `send` is passed as a callback.
  // oxlint-disable-next-line typescript/unified-signatures
  send(this: void, value: unknown): void
  /**
   * Asks for permission, and subscribes this browser to the room's notifications. Call it in a click's handler, before
   * any `await`. Resolves to an address of at most 2,048 characters for `notify`, which stays the same while the
   * subscription lasts. A tap opens `link` as it is now. `worker` is the URL of a script at the page's origin: by default,
   * `push-worker.js` beside the server's `room.js`. Rejects with a `PushErrorCode`. If another member has found the
   * address `'gone'`, call `revokePushAddress` first, because the browser may not know.
   */
  pushAddress(this: void, options?: { readonly worker?: string | undefined }): Promise<string>
  /** Ends this browser's subscription for the room, if it has one. `notify` then resolves to `'gone'` for its address. */
  revokePushAddress(this: void): Promise<void>
  /**
   * Shows a notification in the browser with this address, even if it has no page open. It replaces the room's previous
   * one. Resolves to `'sent'` once the push service has it, or to `'gone'` if the subscription has ended. Rejects with a
   * `PushErrorCode`.
   */
  notify(this: void, address: string, message: RoomNotification): Promise<'sent' | 'gone'>
  /**
   * Forces a new cluster without the people in `waiting`. Both clusters may then agree on commands. When they
   * reconnect, one side's commands are run again after the other's, and may have a different result than their callers
   * received.
   */
  goOn(): Promise<void>
  /**
   * Calls `listener` at once and after each change, with a frozen snapshot of the room. Returns a function that
   * unsubscribes.
   */
  subscribe(this: void, listener: (room: Room<State, Commands, Me, Keeper>) => void): () => void
  /**
   * The snapshot that listeners receive, which is the same object until something changes. In React:
   * `useSyncExternalStore(room.subscribe, room.getSnapshot, room.getSnapshot)`.
   */
  getSnapshot(this: void): Room<State, Commands, Me, Keeper>
  /** The room's clock, in ms since 1970: an estimate of the `now` that a command would get. Use it for countdowns. */
  now(this: void): number
  /**
   * The share link. It has the address of the option `link`, or else the page's current address, including the query.
   */
  readonly link: string
  /**
   * The 22 characters of the link that name this room and give full access to it. Logs and the JSON of a room or a
   * snapshot show neither this nor `link`.
   */
  readonly secret: string
  /**
   * Leaves the room, after up to three seconds for pending commands while `waiting` is null or `'state'`. Resolves once
   * the other members can continue without this one. Commands that are still pending then reject with `code: 'left'`,
   * although they may take effect. If one is refused later, `onRefused` is called.
   */
  leave(): Promise<void>
}

export type Doing<Commands> = {
  readonly [Name in keyof Commands]: Commands[Name] extends (...given: infer Given) => infer Answer
    ? Given extends [unknown, infer Argument, ...unknown[]]
      ? undefined extends Argument
        ? (argument?: Argument | Frozen<Argument>) => Promise<Answer>
        : (argument: Argument | Frozen<Argument>) => Promise<Answer>
      : () => Promise<Answer>
    : never
}

/** Deeply read-only. The elements of an array that is no tuple are mapped lazily, so that `T` may be recursive. */
export type Frozen<T> = T extends string | number | boolean
  ? T
  : T extends readonly (infer Element)[]
    ? Element[] extends T
      ? readonly Frozen<Element>[]
      : FrozenFields<T>
    : T extends object
      ? FrozenFields<T>
      : T

type FrozenFields<T> = { readonly [Key in keyof T]: Frozen<T[Key]> }

/**
 * `T` with a message in place of each part that is not JSON data. Array elements are mapped lazily, so that `T` may be
 * recursive.
 */
type PlainData<T> = T extends string | number | boolean | null | undefined
  ? T
  : T extends
        | Date
        | ReadonlySet<unknown>
        | ReadonlyMap<unknown, unknown>
        | ((...given: never) => unknown)
        | bigint
        | symbol
    ? TypeMessage<'The state holds only null, booleans, numbers, strings, arrays and plain objects'>
    : T extends readonly (infer Element)[]
      ? readonly PlainData<Element>[]
      : T extends object
        ? { readonly [Key in keyof T]: PlainData<T[Key]> }
        : T

/** No value has this type, so the compiler shows `Text` in its error. */
type TypeMessage<Text extends string> = { readonly [Key in Text]: never }

/**
 * `Problem` if `T` is known not to extend `Expected`, otherwise `unknown`. A plain conditional type would also refuse a
 * generic `T`. An undecided index is replaced by its constraint, which leaves out a branch of type `any`.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- see above
type Check<T, Expected, Problem> = { ok: unknown; [failed: number]: Problem }[[T] extends [Expected] ? 'ok' : any]

type PlainState<State> = State & Check<State, PlainData<State>, PlainData<State>>

/** The names of the commands that return a promise. A result of type `any` or `never` is accepted. */
type AsyncNames<Commands> = {
  [Name in keyof Commands]: unknown extends AnswerOf<Commands[Name]>
    ? never
    : [Extract<AnswerOf<Commands[Name]>, PromiseLike<unknown>>] extends [never]
      ? never
      : Name
}[keyof Commands]

type CheckedCommands<State, Commands, Names extends PropertyKey> = Commands &
  CallableByThis<State, Names> &
  Check<AsyncNames<Commands>, never, Record<AsyncNames<Commands>, TypeMessage<'A command must be synchronous'>>>

/**
 * Only the names are inferred: `ThisType<Commands>` would make TypeScript settle `Commands` before it has seen them
 * all.
 */
type CallableByThis<State, Names extends PropertyKey> = { readonly [Name in Names]?: unknown } & ThisType<
  CommandsByName<State, Names>
>

type CommandsByName<State, Names extends PropertyKey> = Record<
  Names,
  // oxlint-disable-next-line typescript/no-explicit-any -- the other command's types are not known yet
  (state: State, argument?: any, context?: CommandContext) => any
>

export type DefineRoom = <
  State extends object,
  Commands extends Record<string, Command<State>>,
  Me extends object = object,
  Names extends PropertyKey = keyof Commands,
>(
  definition: RoomDefinition<State, Commands, Me, Names>,
) => RoomDefinition<State, Commands, Me>

/**
 * Returns `definition` unchanged. It lets TypeScript infer the state, the context and each command's result in a file
 * of its own. Pass the result to `openRoom` or `testRoom`. A `me` in it gives the type of the presence, and its
 * default.
 */
export declare const defineRoom: DefineRoom

export type OpenRoom = <
  State extends object,
  Commands extends Record<string, Command<State>>,
  Me extends object = object,
  Names extends PropertyKey = keyof Commands,
  Keeper extends KeeperChoice = boolean,
>(
  options: RoomOptions<State, Commands, Me, Names, Keeper>,
) => Promise<Room<State, Commands, Me, Keeper extends 'server' ? 'server' : boolean>>

/**
 * Opens the room named by the page's URL fragment. If there is none, creates a room and puts its link in the address
 * bar. In Node, pass `link`. Rejects if an option is invalid, with `code: 'link'` if the link is malformed or a list's,
 * and with `code: 'storage'` if a new room cannot be stored.
 *
 * If a leader is connected, resolves when `state` has everything that was agreed before the call, or after 30 seconds.
 * `waiting` is set whenever it resolves without that. It then waits up to 15 seconds until `onPeople`, if given, has
 * run with this user. With `early`, a stored room waits for neither.
 */
export declare const openRoom: OpenRoom

export type ReadRoom = <
  State extends object,
  Commands extends Record<string, Command<State>>,
  Me extends object = object,
  Names extends PropertyKey = keyof Commands,
>(
  options: RoomOptions<State, Commands, Me, Names, KeeperChoice> & { readonly link: string },
) => Promise<Frozen<State> | null>

/**
 * Resolves to the state that the server keeps for `link`, or to null if it has no such room. The state has only agreed
 * commands, and every one that resolved with `kept` before the call. `upgrade` converts an older state, on a copy.
 * Nobody sees the reader, nothing is stored here, and no timer runs. Where rooms expire, a read counts as a visit.
 *
 * Rejects with a `code`: 'link' for a link without a secret, 'unreachable' if the server does not answer,
 * 'unauthorized' if its `authorize` refuses, 'old-server' if it is older than Flotilla 0.7, 'unavailable' if it is busy
 * or cannot read the room, 'newer' if the room is newer than this app or library, and 'upgrade' if `upgrade` fails.
 */
export declare const readRoom: ReadRoom

export type DeleteRoom = (options: {
  readonly link: string
  /** As for `openRoom`. */
  readonly server?: string | AttachedServer | undefined
}) => Promise<boolean>

/**
 * Erases the server's copy of the room at `link`, for good: the server never keeps a room with this secret again, not
 * even with `create`. Resolves once that is durable: to true, or to false if the server had no copy. If the room is open
 * somewhere, that may take ten seconds.
 *
 * Members keep their copies, and can go on among themselves. They get `whyNotKept === 'deleted'`, and the app can then
 * call `leave` and `forgetRoom`. Earlier backups of the server keep the room, too.
 *
 * Rejects with a `code`: 'link' for a link without a secret or that of a kept list, 'unreachable' if the server does not
 * answer, 'unauthorized' if its `authorize` refuses, 'old-server' if it is Flotilla 1.2 or older, and 'unavailable' if
 * it is busy or cannot store the deletion. It is safe to call again.
 */
export declare const deleteRoom: DeleteRoom

export type CountPending = (options: {
  readonly link: string
  /** The app's version, 1 by default. Commands of a newer one are left out, because this app would not send them. */
  readonly version?: number | undefined
  readonly as?: string | undefined
  readonly folder?: string | undefined
}) => Promise<number>

/**
 * Resolves to the number of commands for `link` that this browser, or this `folder`, has stored without knowing them to
 * be agreed. It uses no network. `openRoom` sends them. Rejects with `code: 'link'` for a link without a secret.
 */
export declare const countPending: CountPending

export type ForgetRoom = (options: {
  readonly link: string
  readonly as?: string | undefined
  readonly folder?: string | undefined
}) => Promise<boolean>

/**
 * Deletes the copy of the room at `link` that this browser, or this `folder`, has stored, with the commands that it has
 * not sent. Resolves to true, also if there was none. Resolves to false, and deletes nothing, while the room is open in
 * this browser or from this folder.
 *
 * It uses no network: the server's copy (see `deleteRoom`), other members' copies and a push address stay. A room that the server does not
 * keep can lose its majority with this copy.
 *
 * Rejects with a `code`: 'link' for a link without a secret or a list's link, and 'storage' if the browser's storage
 * fails.
 */
export declare const forgetRoom: ForgetRoom
