/** Protects a page's stored rooms from eviction (J10). */
import { requestPersistenceUnlessPrompted } from '../../client/tab/persistent-storage.ts'
import { watchPersistence } from '../../client/tab/watch-persistence.ts'
import type { UntypedRoom } from './room-handle.ts'

/** Another member's change counts too, because this browser may be the last to have it. */
export function persistRoom(room: UntypedRoom): void {
  void watchPersistence()
  const opened = room.state
  const unsubscribe = room.subscribe(({ state, pending, kept }) => {
    if (state === opened && pending === 0) return
    // Deferred, because the first call comes before `subscribe` returns.
    queueMicrotask(() => unsubscribe())
    if (!kept) requestPersistenceUnlessPrompted()
  })
}
