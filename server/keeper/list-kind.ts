/** What differs between readable and encrypted lists. `Keeper` does the rest for both. */
import type { Millis } from '../../shared/host/ports.ts'
import type { KeepDecision } from '../../shared/keeper/decision.ts'
import type { EditSecret } from '../../shared/wire/share-link.ts'

export interface KeptList {
  readonly kind: ListKind
  /** Null for an encrypted list. */
  readonly secret: EditSecret | null
  /** See `hashToken`. */
  readonly tokenHash: string
  readonly markerId: string
  /** It is an app's room, whose log is stored like that of an encrypted list (K51). */
  readonly isRoom?: boolean
}

export interface LoadedList extends KeptList {
  readonly room: string
  readonly keptAt: Millis
}

/** A list that a Keep asks for. */
export interface RequestedList {
  readonly list: KeptList
  /** Stores what `load` needs. Data that the folder already has of this list stays. */
  save(decision: KeepDecision): Promise<void>
}

export interface ListKind {
  /** Reports damaged lists, and leaves them out. */
  load(): Promise<readonly LoadedList[]>
  /** Makes a kept list available to its tabs. Resolves to false if that is not possible now. */
  open(room: string, address: string | null): Promise<boolean>
  /** True while the list's data may be on its way. */
  isReceiving(room: string): boolean
  /** False only if provably nothing has arrived since the Keep. Never rejects. */
  hasData(room: string): Promise<boolean>
  /** True if any record of the list is stored, even a damaged one. */
  hasRecords(room: string): Promise<boolean>
  /** Waits up to `timeout` for the connected tabs to take over; 0 skips the hand-over. */
  close(room: string, timeout: Millis): Promise<void>
  /** Nothing is opened afterwards. */
  closeAll(): Promise<void>
  /** Deletes the records of a closed list. The bytes stay in the folder's files until the next purge. */
  delete(room: string): Promise<void>
}
