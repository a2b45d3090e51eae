/** Lets `room.leave()` store which entries are committed, so that the room reopens with them while offline (O17c). */
import type { Millis } from '../../shared/host/ports.ts'
import { sleep } from '../../shared/host/sleep.ts'
import type { RoomClient } from './room-client.ts'

/** Covers a slow disk. */
const STORED_WITHIN: Millis = 3_000
const POLL_MS: Millis = 5

/**
 * A node that stops during a write stores no commit index (S11), and a page that closes may lose its last write. Null
 * if there is no reason to wait.
 */
export function storeCommitIndex(client: RoomClient): Promise<void> | null {
  const { host } = client
  const { clock, votes } = host.options
  // Later commits do not count, or a busy room would delay this until the deadline.
  const commitIndex = host.main?.commitIndex ?? 0
  const deadline = clock.now() + STORED_WITHIN
  const mustWait = (): boolean =>
    votes && !host.hasStoredCommit(commitIndex) && client.storageError === null && clock.now() < deadline
  const wait = async (): Promise<void> => {
    while (mustWait()) {
      host.flushHints()
      await sleep(clock, POLL_MS)
    }
  }
  return mustWait() ? wait() : null
}
