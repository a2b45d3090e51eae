/** The mesh for a member in Node, which has no WebRTC. Its frames are relayed through the signaling server. */
import type { Clock, TabId } from '../host/ports.ts'
import type { JoinRequest } from '../signaling.ts'
import type { ListKeys } from '../wire/keys.ts'
import { createSecret } from '../wire/share-link.ts'
import { keyedMesh } from '../mesh/secure-mesh.ts'
import type { Mesh } from '../mesh/mesh.ts'
import { neverOpens } from './null-channel.ts'
import type { OpenSignaling, OpenChannel } from '../mesh/types.ts'

interface Options {
  readonly clock: Clock
  readonly signalingFor: (request: JoinRequest) => OpenSignaling
  /** See `MeshOptions.hasUnlimitedSignals`. */
  readonly hasUnlimitedSignals: boolean
  /** For tests whose tabs have direct links. */
  readonly openChannel?: OpenChannel
}

/** Calls `keyedMesh` with the adapters for Node. */
export function openHeadlessMesh(tab: TabId, keys: ListKeys, { signalingFor, ...options }: Options): Mesh {
  const token = createSecret(crypto.getRandomValues(new Uint8Array(16)))
  const introduce = signalingFor({ room: keys.room, tab, token })
  return keyedMesh({
    openChannel: neverOpens,
    ...options,
    tab,
    keys,
    openSignaling: introduce,
    openLocalChannel: null,
  })
}
