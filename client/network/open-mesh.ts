/** Builds the page's mesh: WebRTC connections through simple-peer, with signaling over socket.io. */
import type { Clock, TabId } from '../../shared/host/ports.ts'
import type { ListKeys } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { openChannel } from './webrtc-channel.ts'
import type { EarlySocket } from '../../shared/adapters/early-socket.ts'
import { connectSignaling } from '../../shared/adapters/signaling-client.ts'
import { keyedMesh } from '../../shared/mesh/secure-mesh.ts'
import type { MeshFaults } from '../../shared/mesh/fault-switch.ts'
import type { Mesh } from '../../shared/mesh/mesh.ts'
import { openLocalChannel } from './broadcast-channel.ts'

declare global {
  interface Window {
    /** Set by `index.html` if the page was opened with a share link. */
    flotillaSocket?: EarlySocket
  }
}

export interface OpenMeshOptions {
  /** New for each page load (`newTab`). */
  readonly tab: TabId
  readonly keys: ListKeys
  /** Should use a Worker's timers, because a hidden page's timers fire only once a second. */
  readonly clock: Clock
  /**
   * The signaling server's URL. Defaults to the page's `signaling` meta tag, or else the server that served the page.
   */
  readonly signalingUrl?: string
  /** See `MeshOptions`. */
  readonly faults?: MeshFaults
}

/** Calls `keyedMesh` with the browser's adapters. */
export function openMesh(
  { tab, keys, clock, faults, signalingUrl = defaultSignalingUrl() }: OpenMeshOptions,
  earlySocket = takePageSocket(),
): Mesh {
  const request = { room: keys.room, tab, token: createSecret(crypto.getRandomValues(new Uint8Array(16))) }
  return keyedMesh({
    tab,
    keys,
    clock,
    faults,
    openLocalChannel: (events) => openLocalChannel(keys.room, tab, events),
    openChannel,
    openSignaling: (events) => connectSignaling({ url: signalingUrl, request, clock, earlySocket }, events),
  })
}

/** Only the first mesh of a page gets the socket. */
function takePageSocket(): EarlySocket | null {
  const socket = window.flotillaSocket ?? null
  delete window.flotillaSocket
  return socket
}

/** The page's server may name another origin in a meta tag (`server/http/static-site.ts`). */
export function defaultSignalingUrl(): string {
  return document.querySelector<HTMLMetaElement>('meta[name=signaling]')?.content ?? new URL('.', location.href).href
}
