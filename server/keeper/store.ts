/**
 * The storage port beneath the keeper. A store persists and finds things, and decides nothing. An `id` is that of a
 * signaling room: it names one list, or one room of an app. Any method that returns a promise rejects if the store fails.
 */
import type { Millis, TabId } from '../../shared/host/ports.ts'
import type { KeepDecision } from '../../shared/keeper/decision.ts'
import { storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import type { PeekedPart } from '../../shared/keeper/encrypted/peek-protocol.ts'
import type { AcquireRequest, AppendRequest } from '../../shared/keeper/encrypted/protocol.ts'
import type { SignalingRefusal } from '../../shared/signaling.ts'
import { markerId } from '../../shared/wire/link-marker.ts'
import type { EditSecret } from '../../shared/wire/share-link.ts'
import type { Logger } from '../log.ts'
import type { Problems } from '../problems.ts'
import type { LogMessage, TakeSeat } from '../signaling/virtual-peers.ts'
import type { ExpiryClock, Metadata } from './expiry-clock.ts'
import type { KeeperLimits, Pool, Usage } from './limits.ts'
import { hashToken } from './token-hash.ts'

/** A room's log is stored like that of an encrypted list (K51). */
export type KeptKind = 'readable' | 'encrypted' | 'room'

export const poolOf = (kind: KeptKind): Pool => (kind === 'room' ? 'rooms' : 'lists')

export interface Kept {
  readonly kind: KeptKind
  /** Null unless the list is readable. */
  readonly secret: EditSecret | null
  /** See `hashToken`. */
  readonly tokenHash: string
  readonly markerId: string
  /** The number of the Keep, which is about its wall time. */
  readonly keptAt: number
}

export function readableOf(secret: EditSecret): Omit<Kept, 'keptAt'> {
  return { kind: 'readable', secret, tokenHash: hashToken(storeTokenOf(secret)), markerId: markerId(secret) }
}

/** What a Keep asks for. `checkpoint` begins an encrypted log, unless the store has one already. */
export type NewList = Omit<Kept, 'keptAt'> & {
  readonly checkpoint: Uint8Array
  /** It has claimed the place of the list whose link it replaces (K22b). Not stored. */
  readonly isSuccessor?: boolean
}

export interface StoredDecision extends KeepDecision {
  /** By the wall clock of the server that stored it. */
  readonly storedAt: Millis
  /**
   * The state of a stopped list's data; absent for a Keep. `pending`: it may still be stored. `erased`: it is gone.
   * `none`: this store never had the list, and the server only forwards the Stop.
   */
  readonly remains?: 'pending' | 'erased' | 'none'
  /** A Stop has ended a readable Keep of this list. Later decisions inherit this (K50). */
  readonly hadLink?: true
  /** A room with this id was deleted. Later decisions inherit this, and a Stop that has it is never dropped (K58). */
  readonly isRoomDeleted?: true
  /** This Stop has ended a list whose link was replaced, and no successor has its place yet: the log's size (K22b). */
  readonly vacatedBytes?: number
}

/** What is stored under one id. */
export interface CatalogEntry {
  readonly kept: Kept | null
  /** The newest Keep or Stop. A kept room has none (K51d). */
  readonly decision: StoredDecision | null
  /** There is an encrypted log, but its record is unreadable. */
  readonly isDamaged: boolean
}

/** Exclusive access to one id. A change takes effect once it is durable. */
export interface CatalogTransaction {
  readonly id: string
  /** Includes the changes of this transaction. */
  readonly entry: CatalogEntry
  /** When a room's log was last held, asked for or read, in wall time. Infinity for a list. */
  readonly usedAt: Millis
  /** The size of the encrypted log, or 0. It may lag while the log is held. */
  readonly logBytes: number
  /** True if a tab may hold the log through another server. */
  readonly isHeldElsewhere: boolean
  /** True if any record of the list may be stored, even a damaged one. */
  hasRecords(): Promise<boolean>
  /** False only if provably nothing has arrived since the Keep. */
  hasData(): Promise<boolean>
  /** True if the log was last closed as unused, and is unchanged since. */
  isMarkedUnused(): Promise<boolean>
  /** Resolves to false, and changes nothing, if the pool has `max` entries. A room's decision is not stored. */
  create(list: NewList, decision: StoredDecision, max: number): Promise<boolean>
  /** A Stop ends the Keep, but leaves the data. Null removes the decision. */
  saveDecision(decision: StoredDecision | null): Promise<void>
  /** Resolves once no other server holds the log, or after `timeout`. */
  awaitRelease(timeout: Millis): Promise<void>
  /** Deletes the data of a stopped and closed list, and marks its Stop as `erased`. */
  erase(): Promise<void>
  /** Deletes a closed list and its decision, without a Stop. */
  forget(): Promise<void>
}

/** What is kept, and the decisions about it. */
export interface Catalog {
  /** As last measured. */
  readonly usage: Readonly<Record<Pool, Usage>>
  /** As last measured. Includes the deletions of rooms. */
  readonly stopCount: number
  measure(): Promise<void>
  /** From memory. Undefined if the store has not read it. */
  entry(id: string): CatalogEntry | undefined
  /**
   * Runs the tasks for one id in order, each on the current entry. If another server changes that before the task
   * does, the task's change rejects, and the task runs again.
   */
  transact<T>(id: string, task: (transaction: CatalogTransaction) => Promise<T>): Promise<T>

  // Searches. Their cost follows the number of results. The caller checks each again inside `transact`.

  /**
   * The unused entry that has been left alone for longest. Skips those that may be receiving data, and rooms that were
   * used after `usedBy`.
   */
  oldestUnused(pool: Pool, except: ReadonlySet<string>, usedBy: Millis): Promise<string | null>
  withoutData(keptBy: Millis): Promise<readonly string[]>
  roomsUsedBy(time: Millis): Promise<readonly string[]>
  withMarker(markerIds: readonly string[]): Promise<readonly (readonly [id: string, kept: Kept])[]>
  pendingStops(): Promise<readonly string[]>
  /**
   * The finished Stops beyond the newest `max`, and those stored by this time. Any client can invent `none`, so those go
   * first. The deletions of rooms neither count nor go.
   */
  surplusStops(max: number, storedBy: Millis): Promise<readonly (readonly [id: string, at: number])[]>
}

/** An encrypted log that is open for one holder. Calls never overlap. */
export interface HeldLog {
  /** See `OpenLog`. */
  readonly isShared?: boolean
  /** The log had the mark `isUnused` when it was opened. Opening removes the mark. */
  readonly wasUnused: boolean
  /** Includes a record that is arriving. */
  readonly storedBytes: number
  /** The durable bytes, without a record that is arriving. */
  readonly size: number
  read(offset: number, length: number): Promise<Uint8Array>
  /** Stores all parts with one atomic write, or none. After a refusal or a rejection, only `close` may be called. */
  append(parts: readonly AppendRequest[], maxSize: number): Promise<SignalingRefusal | null>
  /** Discards an incomplete record, and stores the size and the mark. Never rejects. */
  close(isUnused: boolean): Promise<void>
}

export type LockRequest = Pick<AcquireRequest, 'keeper' | 'isHidden' | 'preempts' | 'first'>

export interface LogStorage {
  /** Counts as a use of a room, even if it fails (K53a). */
  open(id: string, request: LockRequest, tokenHash: string): Promise<HeldLog | SignalingRefusal>
  /** Reads a part of a log that a holder may be appending to. */
  peek(id: string, offset: number, length: number): Promise<PeekedPart>
  /** Stores that a room was read, without changing its mark `isUnused`. May skip that within an hour of its last use. */
  saveRead(id: string): Promise<void>
  /** Stores that the open logs are in use, so that a crash after a long hold does not expire them. */
  saveUse(): Promise<void>
}

/** The readable lists, whose members run on this server (K10). */
export interface ReadableStore {
  /** By id. */
  readonly secrets: ReadonlyMap<string, EditSecret>
  /** All decisions, which servers with folders compare through Redis (K11b). */
  readonly decisions: ReadonlyMap<string, KeepDecision>
  readonly openCount: number
  /** False if too many lists are open for a tab from this address to open another. */
  hasSlot(address: string | null): boolean
  /** Opens the list, if it is kept, when a tab joins. */
  entered(id: string, address: string | null): void
  /** Resolves to false if the list cannot be opened now. */
  open(id: string, address: string | null): Promise<boolean>
  /** Waits up to `timeout` for the connected tabs to take over; 0 skips the handover. */
  close(id: string, timeout: Millis): Promise<void>
  /** Closes the list while `task` runs. */
  whileClosed<T>(id: string, task: () => Promise<T>): Promise<T>
  /** Nothing is opened afterwards. */
  closeAll(): Promise<void>
  /** True if any record of a readable list may be stored, even a damaged one. */
  hasRecords(id: string): Promise<boolean>
  /** The lists whose members have stored that their link was replaced. */
  replaced(): Promise<readonly string[]>
}

/** What a store adds if other servers use it too (K60). */
export interface SharedStore {
  /** Brings the entry into memory, or up to date. */
  read(id: string): Promise<void>
  /** Like `read`, for a join, which cannot wait long. Never rejects. */
  prepare(id: string): Promise<void>
  /** Keeps the entry in memory and up to date, until the returned function is called. */
  watch(id: string): () => void
  /** The keeper that holds the log, as far as this server knows. */
  holderOf(id: string): TabId | null
  handle(message: LogMessage): void
}

/** The other servers behind the same address. */
export interface Neighbours {
  send(message: LogMessage): void
  /** True if the tab is in the signaling room, on any server. */
  isSeated(id: string, tab: TabId): boolean
  hasFolderServer(): boolean
}

export interface StoreEvents {
  /** The entry may have changed. */
  changed(id: string): void
  /** A readable list's member has learned that its link was replaced. */
  replaced(id: string): void
  /** A tab of another server wants a log that is held here. Resolves to whether the holder stays (K62). */
  wanted(id: string, isHidden: boolean): Promise<boolean>
  /** Another server may have granted a log that is held here. */
  mayBeDisplaced(id: string): void
  /** The store has not followed the other servers for a while. No entry is read until this resolves (K65). */
  resumed(): Promise<void>
  /** `flotilla delete` asks for a Stop. */
  deletionRequested(id: string): Promise<SignalingRefusal | null>
}

export interface KeeperStore {
  readonly catalog: Catalog
  readonly logs: LogStorage
  readonly readable: ReadableStore | null
  readonly shared: SharedStore | null
  readonly metadata: Metadata
  /** The source of every stored time from which something expires. */
  readonly expiryClock: ExpiryClock
  /** True until the first Keep has created the store. Nothing else may touch it meanwhile. */
  readonly isNew: boolean
  /** Call once, before anything else. Rejects if the store is unusable. */
  load(events: StoreEvents): Promise<void>
  /** Call every second. Reports or clears the store's problems. Never rejects. */
  check(): Promise<void>
  /** Removes deleted bytes from the store's files, if that is `due`, or in any case. */
  purge(when: 'due' | 'now'): Promise<void>
  /** Waits for the running transactions. */
  close(): Promise<void>
}

/** What `flotilla lists` shows of one list or room. */
export interface InventoryEntry {
  /** The list's signaling room id, which is not enough to open the list. */
  readonly id: string
  /** When a user asked to keep the list, or when a room was last opened. Null if that record is damaged. */
  readonly since: number | null
  /** The last recorded length of the Raft log. Null if the list is encrypted. */
  readonly entries: number | null
  readonly bytes: number
  readonly isDamaged: boolean
  /** It is the encrypted log of a room (K51). */
  readonly isRoom?: true
}

export interface Inventory {
  /** Sorted by `since`, oldest first. */
  readonly lists: readonly InventoryEntry[]
  /** A description of each damaged file. */
  readonly damage: readonly string[]
}

export interface StoreOptions {
  /** The keeper's display name, which is the server's name. */
  readonly name: string
  readonly limits: KeeperLimits
  readonly takeSeat: TakeSeat
  /** Only with Redis. */
  readonly neighbours?: Neighbours | undefined
  readonly log: Logger
  readonly problems: Problems
  readonly count: (event: string) => void
}
