/**
 * A marker tells the pages with a link that it was replaced (G26). It contains a key that follows from the link's
 * secret, and that no member reveals before a replacement. Pages ask the server for the hash of that key, so junk can
 * never take a marker's place.
 */
import { idOfMarkerKey, markerKey, predecessorProof } from './link-proofs.ts'
import type { EditSecret } from './share-link.ts'

/** `<key>.<successor id>.<proof>` */
export type LinkMarker = string

/** A member's access to the markers on its signaling server. */
export interface MarkerPort {
  /** Call once, before the member connects. */
  watchMarker(watcher: MarkerWatcher): void
  /** The markers are dropped while the server is not connected. */
  publishMarkers(markers: readonly LinkMarker[]): void
}

export interface MarkerWatcher {
  /** The `markerId` of the member's link. */
  readonly id: string
  /** Called after every join. The server may have restarted since the last one. */
  connected(): void
  /** The marker is not verified yet. */
  found(marker: LinkMarker): void
}

export function createMarker(secret: EditSecret, successor: string): LinkMarker {
  return [markerKey(secret), successor, predecessorProof(secret, successor)].join('.')
}

/** The id under which servers store this link's marker. */
export const markerId = (secret: EditSecret): string => idOfMarkerKey(markerKey(secret))

/** The `markerId` of the link that the marker ends. Empty if it has no key. */
export const idOfMarker = (marker: LinkMarker): string => idOfMarkerKey(marker.split('.')[0] ?? '')

/**
 * Null unless the marker ends this link. Anyone who has seen a marker can change its successor, which then reads as
 * null.
 */
export function verifyMarker(secret: EditSecret, marker: LinkMarker): { readonly successor: string | null } | null {
  const [key, successor = '', proof] = marker.split('.')
  if (key !== markerKey(secret)) return null
  return { successor: proof === predecessorProof(secret, successor) ? successor : null }
}
