/** How a keeper in the process of the signaling server takes part in a room: without a socket. */
import { isKeeper } from '../../shared/mesh/tab-id.ts'
import type { Introduce } from '../../shared/mesh/types.ts'
import type { Clock } from '../../shared/host/ports.ts'
import type { JoinRequest } from '../../shared/signaling.ts'
import type { TakeSeat } from '../signaling/virtual-peers.ts'

/**
 * `alone` is called if nobody else is in the room, and whenever the last other tab has left it. The mesh is told after it has begun, as
 * over a socket.
 */
export function seatedBy(takeSeat: TakeSeat, request: JoinRequest, clock: Clock, alone: () => void): Introduce {
  return (events) => {
    const others = new Set<string>()
    // Two keepers would keep each other company for ever.
    const areAlone = (): boolean => ![...others].some((tab) => !isKeeper(tab))
    const seated = takeSeat(request, {
      joined({ tab }) {
        others.add(tab)
        events.joined(tab)
      },
      left({ tab }) {
        others.delete(tab)
        events.left(tab)
        if (areAlone()) alone()
      },
      signal: ({ from, bytes }) => events.signal(from, bytes),
      replaced() {},
    })
    for (const tab of seated.joined.tabs) others.add(tab)
    if (areAlone()) alone()
    clock.wake(clock.now(), () => events.up({ ...seated.joined, tabs: [...others] }))
    return { signal: (to, bytes) => seated.signal(to, bytes), retryNow() {}, close: () => seated.leave() }
  }
}
