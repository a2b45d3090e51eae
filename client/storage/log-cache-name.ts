/** Names and deletes a list's cached log. It is apart from `log-cache.ts`, which only encrypted lists load. */

export const logCacheName = (room: string): string => `flotilla-log-${room}`

/** Does not wait for the deletion, which a frozen tab may block. */
export function deleteLogCache(room: string, factory?: IDBFactory): void {
  try {
    ;(factory ?? indexedDB).deleteDatabase(logCacheName(room))
  } catch {
    // A browser that denies storage has no cache.
  }
}
