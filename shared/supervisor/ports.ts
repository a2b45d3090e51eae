/**
 * What a supervisor needs from the browser: locks that are released when a document dies, the registry and the outbox.
 */
import type { MachineId, Millis, NodeId, SaveError } from '../host/ports.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Device } from '../wire/hello.ts'

export interface HeldLock {
  /**
   * Releases the lock, though a `take` in the same task may still find it held. May be called again. Called
   * synchronously inside pagehide, as the last action.
   */
  release(): void
}

/** Exclusive locks of one machine. The browser releases them when their document dies. They are never stolen. */
export interface Locks {
  /** Takes the lock if it is free, or becomes free within `timeout` milliseconds. Otherwise resolves with null. */
  take(name: string, timeout: Millis): Promise<HeldLock | null>
  /** The names of all locks that documents of this machine hold. The answer may be out of date when it arrives. */
  held(): Promise<ReadonlySet<string>>
  /**
   * Calls back once when another document releases the lock, without holding on to it. Returns a function that stops
   * waiting.
   */
  whenFree(name: string, callback: () => void): () => void
  /**
   * True if a running document of this machine answers that it hosts this node. Asked over a BroadcastChannel; no
   * answer means false, and so does a late one.
   */
  ask(node: NodeId): Promise<boolean>
  /** Sets the nodes for which this document answers `ask`. */
  answerFor(nodes: readonly NodeId[]): void
}

/** A list that this browser has opened. `room` is its key. `secret` is the 22 characters in its share link. */
export interface ListRecord {
  readonly room: string
  readonly secret: string
  readonly name: string
  readonly visitedAt: Millis
  readonly items: number
  readonly pending: number
  readonly agreedAt: Millis | null
  /** True if no other browser ever had the list. Absent in records of builds that do not track this. */
  readonly onlyHere?: boolean | undefined
  readonly members?: readonly KnownMember[] | undefined
  /** Whether the server kept the list readable when it was last connected. Absent if that is unknown. */
  readonly isKept?: boolean | undefined
}

/** The person whose tab hosted a node last. */
export interface KnownMember {
  readonly node: NodeId
  readonly person: Person
  readonly device: Device | null
  /**
   * When the node was last connected, by the wall clock, rounded to a minute. Null if it was never connected to this
   * browser.
   */
  readonly at: Millis | null
  /** When the node was first connected, like `at`. Absent if it never was, or if an older build met it. */
  readonly firstAt?: Millis | undefined
  /** The node was a member under an earlier link of the list. Only its person's name and flag still matter. */
  readonly isFormer?: true
  /** The flag that the page draws for this person. Absent in records of older builds, and until the flag is settled. */
  readonly flag?: { readonly hue: string; readonly pattern: string } | undefined
}

/** A conflict that the user must resolve. Its other fields are opaque here. */
export interface UnresolvedConflict {
  readonly id: string
}

/**
 * The record of a node with a journal in this browser. `stateOf` in node-state.ts interprets the fields. They may be
 * stale, and the journal is authoritative. But a journal with an older incarnation than this record was rolled back.
 */
export interface NodeRecord {
  readonly node: NodeId
  readonly room: string
  readonly lastTerm: number
  readonly lastIndex: number
  /** The newest incarnation that is known to be durable. */
  readonly incarnation: number
  /**
   * The journal is damaged or was rolled back, so the node must never run again. The journal stays, so that its
   * contents can be saved elsewhere.
   */
  readonly retired: boolean
  /**
   * Retired because this profile was restored or cloned. Its log is merged into the current cluster, and then the
   * journal is deleted.
   */
  readonly isCopied?: boolean | undefined
  /**
   * The node ran under an earlier link of the list. Its log is merged, but never starts a cluster, which would count as
   * replaced.
   */
  readonly isFormer?: true
  /** For a node of an earlier link: whether only the user's `own` edits are merged, or the user has accepted `all`. */
  readonly merges?: 'own' | 'all'
  /** The node's cluster. Absent in records of older builds, where only the journal has it. */
  readonly cluster?: ClusterId | undefined
  /** How many clusters of this list this browser was in before. */
  readonly epoch?: number | undefined
  /** The node's log is merged as far as the current level allows. */
  readonly isIn?: boolean | undefined
  /** Keeps a `RegistryRecord` from being passed as a node. */
  readonly clashes?: never
}

/**
 * The stored form of a node, its conflicts, a held copy or a fact about a link. `splitRecords` in records.ts tells them
 * apart.
 */
export interface RegistryRecord extends Omit<NodeRecord, 'clashes'> {
  /** Unresolved conflicts. Empty for a held copy or a fact, and absent for a node. */
  readonly clashes?: readonly UnresolvedConflict[] | undefined
  /** The people of a held copy. */
  readonly heldFor?: readonly Person[]
  /** The value of a fact. */
  readonly link?: string
}

export interface Person {
  readonly id: string
  readonly name: string
}

/**
 * This browser's index of lists and nodes, in one database per origin. Every promise resolves when the change is
 * durable. Records are copied, and must be plain JSON. `nodes` and `removeNode` see an earlier `putNode` that has not
 * resolved yet; other calls, and those of the outbox, may overtake each other.
 */
export interface Registry {
  /** Created once for each profile, even if two tabs ask at the same time. */
  machine(): Promise<MachineId>
  person(): Promise<Person>
  setPersonName(name: string): Promise<void>
  /** The last visited first. */
  lists(): Promise<readonly ListRecord[]>
  putList(record: ListRecord): Promise<void>
  /** Undoes `putList`, and leaves nodes and outbox alone. */
  removeListRecord(room: string): Promise<void>
  /**
   * Deletes the list, its outbox, and its records except those whose keys are `retained`. The caller deletes the
   * journals.
   */
  forgetList(room: string, retained?: readonly string[]): Promise<void>
  /** Returns records of every kind, for `splitRecords`, in no particular order. */
  nodes(room: string): Promise<readonly RegistryRecord[]>
  /** In a browser, a record with another room moves there. A keeper's records never change their room. */
  putNode(record: RegistryRecord): Promise<void>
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
 * `Registry` and `Outbox` reject with this when a write fails. The write is safe to repeat, even if it succeeded after
 * all.
 */
export class NotStored extends Error {
  readonly reason: SaveError

  constructor(reason: SaveError) {
    super(`this browser stored nothing: ${JSON.stringify(reason)}`)
    this.reason = reason
  }
}

/**
 * Stores commands that are not agreed yet, in the origin's database rather than a node's. Only the holder of lock
 * `session:<id>` writes to a session, except to copy it into a new list. `sessions` and `drop` see an earlier `put` that
 * has not resolved yet, and `drop` also follows an earlier `settle`.
 */
export interface Outbox {
  /** In no particular order. */
  sessions(room: string): Promise<readonly OutboxSession[]>
  put(room: string, session: string, seq: number, command: Uint8Array): Promise<void>
  /**
   * All results up to `settled` are known, so those commands are deleted. A settled session without commands may be
   * deleted with `drop`.
   */
  settle(room: string, session: string, settled: number): Promise<void>
  drop(room: string, session: string): Promise<void>
}
