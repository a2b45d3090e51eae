/** In-process signaling, which lets a keeper inside the signaling server join a room without a socket. */
import { isKeeper } from '../../../shared/mesh/tab-id.ts'
import type { OpenSignaling } from '../../../shared/mesh/types.ts'
import type { Clock } from '../../../shared/host/ports.ts'
import type { JoinRequest } from '../../../shared/signaling.ts'
import type { TakeSeat } from '../../signaling/virtual-peers.ts'

/**
 * `onAlone` is called if the room has no browser tab, and whenever the last one leaves. As with a socket, the `up`
 * event is asynchronous, so it arrives after the mesh has been constructed.
 */
export function localSignaling(
  takeSeat: TakeSeat,
  request: JoinRequest,
  clock: Clock,
  onAlone: () => void,
): OpenSignaling {
  return (events) => {
    const others = new Set<string>()
    // Other keepers do not count, or two keepers would hold a list open for each other forever.
    const isAlone = (): boolean => ![...others].some((tab) => !isKeeper(tab))
    const { markerWatcher } = events
    const join = { ...request, ...(markerWatcher && { markerId: markerWatcher.id }) }
    const slot = takeSeat(join, {
      joined({ tab }) {
        others.add(tab)
        events.joined(tab)
      },
      left({ tab }) {
        others.delete(tab)
        events.left(tab)
        if (isAlone()) onAlone()
      },
      signal: ({ from, bytes }) => events.signal(from, bytes),
      marker: (marker) => markerWatcher?.found(marker),
      replaced() {},
    })
    // A signal may arrive before `up`, and a restored keeper must not answer it with a replaced list.
    if (slot.joined.marker !== undefined) markerWatcher?.found(slot.joined.marker)
    for (const tab of slot.joined.tabs) others.add(tab)
    if (isAlone()) onAlone()
    clock.wake(clock.now(), () => events.up({ ...slot.joined, tabs: [...others] }))
    return {
      signal: (to, bytes) => slot.signal(to, bytes),
      publishMarkers: (markers) => slot.publishMarkers?.(markers),
      retryNow() {},
      close: () => slot.leave(),
    }
  }
}

/**
 * Delivers the server's events in a later turn, in order. Two members in one process would otherwise answer each other
 * inside their own send calls, until the stack overflows. A keeper needs no such delay, because its peers are all
 * behind sockets.
 */
export function deferred(takeSeat: TakeSeat): TakeSeat {
  return (request, listener) => {
    let hasLeft = false
    const later = (deliver: () => void): void => void setImmediate(() => hasLeft || deliver())
    const slot = takeSeat(request, {
      joined: (event) => later(() => listener.joined(event)),
      left: (event) => later(() => listener.left(event)),
      signal: (signal) => later(() => listener.signal(signal)),
      replaced: () => later(() => listener.replaced()),
    })
    return {
      joined: slot.joined,
      signal: (to, bytes) => slot.signal(to, bytes),
      leave() {
        hasLeft = true
        slot.leave()
      },
    }
  }
}
