/** What a replica needs from its state machine, and what it reads of the log. Only types: the folder imports nothing of ours. */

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

/** What another replica of the same state machine has applied and this one has not. All of it is taken in, or nothing. */
export interface Union<R> {
  /** The log time of the other replica. */
  readonly time: number
  /** The sessions that have gone further there, as in its snapshot. */
  readonly tables: readonly { readonly sessions: unknown; readonly forgottenAt: unknown }[]
  /** Applies the commands that this replica has not seen. Returns false, and changes nothing, if they no longer fit. */
  readonly apply: (hasSeen: (session: string, seq: number) => boolean) => boolean
  readonly results: { readonly done: R; readonly refused: R }
}

/**
 * A deterministic state machine. It uses no clock, random numbers or locale: the same commands in the same order give the same state and
 * the same results.
 */
export interface StateMachine<R> {
  /** Never throws because of the bytes of a command: if they make no sense, the result says so. */
  apply(level: number, command: Uint8Array, context: CommandContext): Applied<R>
  /**
   * The state as plain values (null, booleans, numbers, strings, arrays, records with keys in a fixed order). Equal states give equal
   * values.
   */
  snapshot(): unknown
  /** Takes over the state of a snapshot. Returns false, and changes nothing, if the value is not one. */
  restore(snapshot: unknown): boolean
  /** Checks a result from a snapshot, and returns it with its keys in the order that `apply` gives them. Null if it is not a result. */
  readResult(value: unknown): R | null
  readonly history?: MachineHistory
}

/** How a state came about. Snapshots carry it, but checksums do not cover it, so replicas may remember more or less of it. */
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
