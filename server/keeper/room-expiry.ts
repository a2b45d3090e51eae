/**
 * Decides which rooms have been unused for too long (K53). A room's time of last use may be stale: the store may come
 * from a backup or from a server that does not record it, or the clock may have jumped. In those cases every room gets
 * the whole period again.
 */
import type { Millis } from '../../shared/host/ports.ts'
import { DAY } from './limits.ts'
import type { Metadata } from './store.ts'

/** Its value is `<start of the period> <last check>`, in wall time. A restore leaves it out. */
export const EXPIRY_KEY = 'expiry'
/** The wall time of the last restore into a running store. A check that overlaps it writes the old start back. */
export const RESTORED_KEY = 'restored'
/** A longer time between two checks restarts the period. */
const GAP_MAX: Millis = 7 * DAY

/** Records a check, and returns the wall time by which a room that has expired was last used. Null if none has. */
export async function expiryCutoff(metadata: Metadata, period: Millis): Promise<Millis | null> {
  const now = Date.now()
  const textOf = async (key: string): Promise<string> => Buffer.from((await metadata.get(key)) ?? []).toString()
  const [, started, checked] = /^(\d{13}) (\d{13})$/.exec(await textOf(EXPIRY_KEY)) ?? []
  const since = Math.abs(now - Number(checked)) <= GAP_MAX ? Number(started) : now
  await metadata.put(EXPIRY_KEY, Buffer.from(`${since} ${now}`))
  return now - Math.max(since, Number(await textOf(RESTORED_KEY))) >= period ? now - period : null
}
