/** What the parts of a keeper share. */
import type { MarkerStore } from '../../shared/marker-store.ts'
import type { SignalingRefusal } from '../../shared/signaling.ts'
import { reasonOf } from '../log.ts'
import type { HeldLogs } from './encrypted/held-logs.ts'
import type { GrowthAllowance } from './growth-allowance.ts'
import type { Pool } from './limits.ts'
import type { CatalogEntry, CatalogTransaction, KeeperStore, StoreOptions } from './store.ts'

export interface KeeperOptions extends StoreOptions {
  /** Refuses to keep lists, readable or encrypted. */
  readonly onlyRooms?: boolean
  /** A Redis connection, so that several servers share the rate limit on new lists. Null limits this server alone. */
  readonly redis: object | null
  /** The server's markers of replaced links, which are saved in the store once that exists. */
  readonly markers?: MarkerStore
}

export interface KeeperContext extends KeeperOptions {
  readonly store: KeeperStore
  readonly logs: HeldLogs
  readonly growth: Readonly<Record<Pool, GrowthAllowance>>
}

/** Null means success. */
export type KeepOutcome = Promise<SignalingRefusal | null>

/** Runs a transaction, and logs a failure of the store as `event`. */
export function transact(
  { store, log }: KeeperContext,
  event: 'not-kept' | 'not-forgotten',
  id: string,
  task: (transaction: CatalogTransaction) => KeepOutcome,
): KeepOutcome {
  return store.catalog.transact(id, task).catch((error: unknown) => {
    log(event, { why: reasonOf(error) })
    return 'not-stored'
  })
}

/** False if any of several servers has a folder, because those can neither share a log nor check each other's tokens. */
export function takesNewLogs({ redis, store, neighbours }: KeeperContext): boolean {
  return store.shared === null ? redis === null : neighbours?.hasFolderServer() !== true
}

/** A server that takes no new logs still serves those that it has. */
export function offersEncryption(context: KeeperContext, { kept, isDamaged }: CatalogEntry): boolean {
  return takesNewLogs(context) || isDamaged || (kept !== null && kept.kind !== 'readable')
}
