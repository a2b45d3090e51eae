/**
 * A member's side of G26: verifies the server's marker for its own link, and publishes every marker that it knows after
 * each join.
 */
import { LIMITS } from '../limits.ts'
import type { Predecessor } from '../list/replacement.ts'
import { isMarker } from '../signaling.ts'
import { createMarker, markerId, verifyMarker, type LinkMarker, type MarkerPort } from '../wire/link-marker.ts'
import { UNKNOWN_SUCCESSOR } from './link-records.ts'
import { markersIn } from './successor.ts'

export class MarkerExchange {
  readonly #secret: string
  readonly #server: MarkerPort
  readonly #known = new Set<LinkMarker>()
  #predecessors: readonly Predecessor[] | undefined
  #hasOwnMarker = false

  /** `learn` gets the successor's id, or `UNKNOWN_SUCCESSOR`, once the server has proved that the link was replaced. */
  constructor(secret: string, server: MarkerPort, learn: (successor: string) => void) {
    this.#secret = secret
    this.#server = server
    server.watchMarker({
      id: markerId(secret),
      connected: () => this.#send([...this.#known]),
      found(marker) {
        const verified = verifyMarker(secret, marker)
        if (verified !== null) learn(verified.successor ?? UNKNOWN_SUCCESSOR)
      },
    })
  }

  /** Call whenever the list may have changed. `successor` is null unless the link is replaced. */
  update(successor: string | null, predecessors: readonly Predecessor[] | undefined): void {
    // A server's bare claim must not make a member reveal the key, or the server could turn that claim into a proof.
    if (successor !== null && successor !== UNKNOWN_SUCCESSOR && !this.#hasOwnMarker) {
      this.#hasOwnMarker = true
      this.publish([createMarker(this.#secret, successor)])
    }
    if (predecessors === this.#predecessors) return
    this.#predecessors = predecessors
    this.publish(markersIn(predecessors))
  }

  publish(markers: readonly LinkMarker[]): void {
    const added = markers
      .filter((one) => isMarker(one) && !this.#known.has(one))
      .slice(0, LIMITS.tabMarkers - this.#known.size)
    for (const marker of added) this.#known.add(marker)
    this.#send(added)
  }

  #send(markers: readonly LinkMarker[]): void {
    if (markers.length > 0) this.#server.publishMarkers(markers)
  }
}
