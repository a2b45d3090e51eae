/** The storage port beneath a keeper's disk, registry and outbox. LevelDB and the encrypted log implement it. */
import type { SaveError } from '../host/ports.ts'

export type KeyChange =
  | { readonly type: 'put'; readonly key: string; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: string }

/** Reports damage to the operator. */
export interface DamageReports {
  report(kind: 'damaged-list', why: string, room: string): void
  resolve(kind: 'damaged-list', room: string): void
  warn(event: 'damaged-record', why: string, room?: string): void
}

/** A read sees every earlier `write`, also one that has not resolved yet. */
export interface KeyValueStore {
  readonly problems: DamageReports
  get(key: string): Promise<Uint8Array | undefined>
  /** All records under a prefix, in key order. The prefix is stripped from the keys. */
  under(prefix: string): Promise<readonly (readonly [key: string, value: Uint8Array])[]>
  /** At most `limit` keys, in order and without the prefix. */
  keysUnder(prefix: string, limit?: number): Promise<readonly string[]>
  /**
   * Writes the changes atomically. They are durable before any peer receives a message sent after this resolves. After
   * a rejection it is unknown whether they were stored.
   */
  write(changes: readonly KeyChange[]): Promise<void>
  /** Runs read-modify-write tasks sequentially per key. */
  serialized<T>(key: string, run: () => Promise<T>): Promise<T>
  /** Classifies a rejection of the other methods. The caller must repeat the same write. */
  saveErrorOf(error: unknown): SaveError
}
