/** Lets `room.leave()` deliver the commands that are not agreed yet (O17b). */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { sleep } from '../../shared/host/sleep.ts'

/** Covers an election and a resend. */
export const DELIVER_WITHIN: Millis = 3_000
const POLL_MS: Millis = 20

/** Resolves when nothing is pending, the room cannot agree, or the time is up. Null if there is no reason to wait. */
export function deliverPending(
  clock: Clock,
  countPending: () => number,
  room: { readonly waiting: { readonly for: string } | null },
): Promise<void> | null {
  const deadline = clock.now() + DELIVER_WITHIN
  const mayAgree = (): boolean => room.waiting === null || room.waiting.for === 'state'
  const mustWait = (): boolean => countPending() > 0 && mayAgree() && clock.now() < deadline
  const wait = async (): Promise<void> => {
    while (mustWait()) await sleep(clock, POLL_MS)
  }
  return mustWait() ? wait() : null
}
