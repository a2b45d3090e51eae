/** Chooses where this page caches an encrypted log. */
import type { LogCache } from '../../shared/keeper/encrypted/log-cache.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { DatabaseLogCache } from '../storage/log-cache.ts'

/** Undefined for a guest, which has no locks and stores nothing. */
export function logCacheOf({ locks }: Partial<Pick<SupervisorPorts, 'locks'>>, room: string): LogCache | undefined {
  return locks ? new DatabaseLogCache(room) : undefined
}
