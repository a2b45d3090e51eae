/** The mesh of this page: simple-peer links, introduced over socket.io. */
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
  /** Should use timers of a Worker, because those of a hidden page run only once a second. */
  readonly clock: Clock
  /** Whether a tab without proof of the link's secret may be answered, judged by its HELLO. */
  readonly admits: (hello: Uint8Array) => boolean
  /** The address of the signaling server. By default, the one that the page's server named, or that server itself. */
  readonly signalingUrl?: string
}

/** See `keyedMesh`. */
export function openMesh({ tab, keys, clock, admits, signalingUrl = signalingFolder() }: OpenMeshOptions): Mesh {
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

/** The server of the page may name another origin (`server/http/static-site.ts`). */
function signalingFolder(): string {
  return document.querySelector<HTMLMetaElement>('meta[name=signaling]')?.content ?? new URL('.', location.href).href
}
