/** What a life needs from the browser: locks that are released when a document dies, and stored data. */
import type { MachineId, Millis, NodeId, SaveError } from '../host/ports.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Device } from '../wire/hello.ts'

export interface HeldLock {
  /** Releases the lock at once. May be called again. Called synchronously inside pagehide, as the last action. */
  release(): void
}

/** Exclusive locks of one machine. The browser releases them when their document dies. They are never stolen. */
export interface Locks {
  /** Takes the lock if it is free, or becomes free within `patience` milliseconds. Otherwise null. */
  take(name: string, patience: Millis): Promise<HeldLock | null>
  /** The names of all locks that documents of this machine hold. The answer may be out of date when it arrives. */
  held(): Promise<ReadonlySet<string>>
  /**
   * Calls back once when the lock was held by another document and has become free. Does not keep it. Returns a function that stops
   * waiting.
   */
  whenFree(name: string, callback: () => void): () => void
  /** True if a running document of this machine answers that it hosts this node. Asked over a BroadcastChannel; no answer means false. */
  ask(node: NodeId): Promise<boolean>
  /** This document answers for these nodes from now on. */
  answerFor(nodes: readonly NodeId[]): void
}

/** A list that this browser has opened. `room` is its key. The secret is the 22 characters of its link. */
export interface ListRecord {
  readonly room: string
  readonly secret: string
  readonly name: string
  readonly visitedAt: Millis
  readonly items: number
  readonly pending: number
  readonly agreedAt: Millis | null
  /** No other browser ever had it. Missing from builds that do not check this. */
  readonly onlyHere?: boolean | undefined
  readonly members?: readonly KnownMember[] | undefined
}

/** The person whose tab hosted a node last. */
export interface KnownMember {
  readonly node: NodeId
  readonly person: Person
  readonly device: Device | null
  /** When it was last connected, by the wall clock, rounded to a minute. Null if only others have met it. */
  readonly at: Millis | null
  /** How the page draws that person. Missing from older builds, and until it is settled. */
  readonly flag?: { readonly hue: string; readonly pattern: string } | undefined
}

/** A decision for a person. The code that stored it knows its other fields. */
interface Undecided {
  readonly id: string
}

/**
 * A node with a journal in this browser, or its undecided conflicts (see open-list/conflicts.ts). `stateOf` in node-state.ts says what the
 * fields mean together. They may be out of date, and the journal is right. But a journal that is older than this record was rolled back.
 */
export interface NodeRecord {
  readonly node: NodeId
  readonly room: string
  readonly lastTerm: number
  readonly lastIndex: number
  /** The newest start that is known to be durable. */
  readonly incarnation: number
  /** The journal is damaged or was rolled back. Never host the node again. It is kept so that its contents can be saved elsewhere. */
  readonly retired: boolean
  /** Retired because this profile was restored or copied. What only its journal has is added to the list, then the journal is deleted. */
  readonly isCopied?: boolean | undefined
  /** The node's cluster. Missing from older builds; then only the journal says it. */
  readonly cluster?: ClusterId | undefined
  /** In how many clusters of this list this browser was before. */
  readonly epoch?: number | undefined
  /** Conflicts with the cluster in which the list went on, until somebody decides. Stored under this name since they were first noted. */
  readonly clashes?: readonly Undecided[] | undefined
  /** The list has everything of this node that its level knows. Of conflicts: everything else, so they can be shown. */
  readonly isIn?: boolean | undefined
}

export interface Person {
  readonly id: string
  readonly name: string
}

/** What this browser remembers, in one database for the origin. Every promise resolves when the change is durable. */
export interface Registry {
  /** Created once for each profile, even if two tabs ask at the same time. */
  machine(): Promise<MachineId>
  person(): Promise<Person>
  setPersonName(name: string): Promise<void>
  lists(): Promise<readonly ListRecord[]>
  putList(record: ListRecord): Promise<void>
  /** Deletes the list, the records of its nodes, and its outbox. The caller deletes the journals. */
  forgetList(room: string): Promise<void>
  nodes(room: string): Promise<readonly NodeRecord[]>
  putNode(record: NodeRecord): Promise<void>
  removeNode(node: NodeId): Promise<void>
}

/** The commands of one session that are not agreed yet, in order of seq. */
export interface OutboxSession {
  readonly session: string
  /** The client knows all results up to this seq. */
  readonly settled: number
  /** The highest seq that was ever put. */
  readonly last: number
  readonly commands: readonly { readonly seq: number; readonly command: Uint8Array }[]
}

/**
 * Registry and Outbox reject with this if the browser did not store something. The request may be repeated, even if it was stored after
 * all.
 */
export class NotStored extends Error {
  readonly reason: SaveError

  constructor(reason: SaveError) {
    super(`this browser stored nothing: ${JSON.stringify(reason)}`)
    this.reason = reason
  }
}

/** In the database of the origin, not in that of a node. Only the holder of lock `session:<id>` writes to a session. */
export interface Outbox {
  sessions(room: string): Promise<readonly OutboxSession[]>
  put(room: string, session: string, seq: number, command: Uint8Array): Promise<void>
  /**
   * All results up to `settled` are known, so those commands are deleted. A settled session without commands may be deleted with `drop`.
   */
  settle(room: string, session: string, settled: number): Promise<void>
  drop(room: string, session: string): Promise<void>
}
