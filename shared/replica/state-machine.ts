/**
 * The interface between a replica and its state machine, and the parts of a log entry that a replica reads. Types only.
 */

/** The session of the command, its number in it, and the log time of its entry in milliseconds. */
export interface CommandContext {
  readonly session: string
  readonly seq: number
  readonly time: number
}

export type Applied<R> =
  | { readonly known: true; readonly result: R }
  | { readonly known: true; readonly union: Union<R> }
  /** This build does not know the command at this level. Nothing has changed. The replica stops. */
  | { readonly known: false }

/**
 * Commands that another replica of the same state machine has applied and this one has not. They are merged atomically.
 */
export interface Union<R> {
  /** The log time of the other replica. */
  readonly time: number
  /** The sessions that are further ahead in the other replica, in snapshot form. */
  readonly tables: readonly { readonly sessions: unknown; readonly forgottenAt: unknown }[]
  /** Applies the commands that this replica has not seen. Returns false, and changes nothing, if they no longer fit. */
  readonly apply: (hasSeen: (session: string, seq: number) => boolean) => boolean
  readonly results: { readonly done: R; readonly refused: R }
}

/**
 * A deterministic state machine. It uses no clock, random numbers or locale: the same commands in the same order give
 * the same state and the same results.
 */
export interface StateMachine<R> {
  /** Must not throw on malformed command bytes; the result reports them instead. */
  apply(level: number, command: Uint8Array, context: CommandContext): Applied<R>
  /**
   * The state as plain values (null, booleans, numbers, strings, arrays, records with keys in a fixed order). Equal
   * states give equal values.
   */
  snapshot(): unknown
  /** The state that format 2 adds. It has its own field in a snapshot, which older builds ignore. */
  extension?(): unknown
  /** Replaces the state with a snapshot. Returns false, and changes nothing, if the value is not a valid snapshot. */
  restore(snapshot: unknown, extension?: unknown): boolean
  /**
   * Checks a result from a snapshot, and returns it with its keys in the order that `apply` gives them. Null if it is
   * not a result.
   */
  readResult(value: unknown): R | null
  readonly history?: MachineHistory
}

/**
 * The command history behind a state. Snapshots include it but checksums do not, so replicas may retain different
 * amounts.
 */
export interface MachineHistory {
  snapshot(): unknown
  /** Gets undefined if the snapshot has no history. */
  restore(snapshot: unknown): void
}

/** The part of a log entry that a replica reads. */
export interface ReplicaEntry {
  readonly index: number
  readonly time: number
  readonly body: ReplicaBody
}

export interface ReplicaHeader {
  readonly session: string
  readonly seq: number
  readonly settled: number
}

export type ReplicaBody =
  | { readonly type: 'noop' }
  | { readonly type: 'configuration' }
  | { readonly type: 'command'; readonly command: { readonly header: ReplicaHeader; readonly bytes: Uint8Array } }
  | { readonly type: 'level'; readonly level: number }
  | { readonly type: 'checksum'; readonly index: number; readonly hash: Uint8Array }
