/** Builds the page's mesh: WebRTC connections through simple-peer, with signaling over socket.io. */
import type { Clock, TabId } from '../../shared/host/ports.ts'
import type { ListKeys } from '../../shared/wire/keys.ts'
import { mintSecret } from '../../shared/wire/share-link.ts'
import { openChannel } from './webrtc-channel.ts'
import { introduce } from '../../shared/adapters/signaling-client.ts'
import { keyedMesh } from '../../shared/mesh/secure-mesh.ts'
import type { Mesh } from '../../shared/mesh/mesh.ts'
import { openNear } from './broadcast-channel.ts'

export interface OpenMeshOptions {
  /** New for each page load (`newTab`). */
  readonly tab: TabId
  readonly keys: ListKeys
  /** Should use a Worker's timers, because a hidden page's timers fire only once a second. */
  readonly clock: Clock
  /** Decides from its HELLO whether to answer a tab that has not proved it knows the share link's secret. */
  readonly admits: (hello: Uint8Array) => boolean
  /** The signaling server's URL. Defaults to the page's `signaling` meta tag, or else the server that served the page. */
  readonly signalingUrl?: string
}

/** Calls `keyedMesh` with the browser's adapters. */
export function openMesh({ tab, keys, clock, admits, signalingUrl = defaultSignalingUrl() }: OpenMeshOptions): Mesh {
  const request = { room: keys.room, tab, token: mintSecret(crypto.getRandomValues(new Uint8Array(16))) }
  return keyedMesh({
    tab,
    keys,
    clock,
    admits,
    openNear: 'BroadcastChannel' in globalThis ? (events) => openNear(keys.room, tab, events) : null,
    openChannel,
    introduce: (events) => introduce({ url: signalingUrl, request, clock }, events),
  })
}

/** The page's server may name another origin in a meta tag (`server/http/static-site.ts`). */
function defaultSignalingUrl(): string {
  return document.querySelector<HTMLMetaElement>('meta[name=signaling]')?.content ?? new URL('.', location.href).href
}
