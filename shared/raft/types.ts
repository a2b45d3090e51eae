/**
 * The terms of the paper as types. Only the machine (a browser profile) and the levels of a member are this project's
 * own.
 */

/** A Raft participant, the paper's "server". */
export type NodeId = string
/** A browser profile. Its nodes fail together, because they share a disk. */
export type MachineId = string
export type Term = number
/** Position in the log; the first entry has index 1. */
export type Index = number
/** Milliseconds of the node's own monotonic clock. */
export type Millis = number
/** Saves of one node are numbered without gaps and finish in order. */
export type SaveNumber = number

/** The versions of the replicated state machine that a member can apply. */
export interface Levels {
  readonly min: number
  readonly max: number
}

export interface Member {
  readonly node: NodeId
  readonly machine: MachineId
  readonly levels: Levels
  /** Is eligible to become a voter. False for guests, who can only ever be learners. */
  readonly votes: boolean
}

/** A cluster configuration. It takes effect as soon as its entry is appended (dissertation 4.1). */
export interface Configuration {
  readonly voters: readonly Member[]
  readonly learners: readonly Member[]
}

/** The session that a command belongs to, and its number in it (8, dissertation 6.3). */
export interface Header {
  readonly session: string
  /** Counts from 1 without gaps within a session. */
  readonly seq: number
  /** The acknowledgement watermark: the client knows the result of every seq up to here. */
  readonly settled: number
}

export interface Command {
  readonly header: Header
  /** Opaque to the core. */
  readonly bytes: Uint8Array
}

export type Body =
  | { readonly type: 'noop' }
  | { readonly type: 'configuration'; readonly configuration: Configuration }
  | { readonly type: 'command'; readonly command: Command }
  | { readonly type: 'level'; readonly level: number }
  | { readonly type: 'checksum'; readonly index: Index; readonly hash: Uint8Array }

/** A control entry, which the leader adds for the state machine without a client's command. */
export type Mark = Extract<Body, { readonly type: 'level' | 'checksum' }>

export interface Entry {
  readonly index: Index
  readonly term: Term
  /** Log time in milliseconds, stamped by the leader, never less than the entry before (T1). */
  readonly time: Millis
  readonly body: Body
}

/** A place in a log. */
export interface Position {
  readonly index: Index
  readonly term: Term
  /** Log time. */
  readonly time: Millis
}

/** A configuration with the log index of its entry. */
export interface PlacedConfiguration {
  readonly index: Index
  readonly configuration: Configuration
}

/** The state of the state machine after all entries up to `index`, which it replaces (7). */
export interface Snapshot extends Position {
  /** The configuration in effect at `index`. */
  readonly configuration: PlacedConfiguration
  /** Opaque to the core, and the same on every node. Must not be changed. */
  readonly bytes: Uint8Array
  readonly hash: number
}

/** A snapshot, and the position after which the remaining log begins. That may lie before the end of the snapshot. */
export interface Compaction {
  readonly snapshot: Snapshot
  readonly base: Position
}

/** The time and a random number for one step. The core reads neither by itself. */
export interface Moment {
  readonly now: Millis
  /** In [0, 1). */
  readonly random: number
}

/** Durations for a fast network. On a slower one they are all scaled up (adaptive-timeout.ts). */
export interface Timing {
  /** An election timeout is drawn from [electionMin, electionMax). */
  readonly electionMin: Millis
  readonly electionMax: Millis
  readonly heartbeat: Millis
  /**
   * A leader steps down after this long without replies from a majority. It must exceed the slowest disk and network
   * latency, because acks wait for saves.
   */
  readonly checkQuorum: Millis
  /** False only in tests of the paper's own scenarios. */
  readonly preVote: boolean
}
