/** The mesh for a member in Node, which has no WebRTC. Its frames are relayed through the signaling server. */
import type { Clock, TabId } from '../host/ports.ts'
import type { JoinRequest } from '../signaling.ts'
import type { ListKeys } from '../wire/keys.ts'
import { mintSecret } from '../wire/share-link.ts'
import { keyedMesh } from '../mesh/secure-mesh.ts'
import type { Mesh } from '../mesh/mesh.ts'
import { neverOpens } from './null-channel.ts'
import type { Introduce, OpenChannel } from '../mesh/types.ts'

interface Options {
  readonly clock: Clock
  readonly introduceBy: (request: JoinRequest) => Introduce
  /** See `MeshOptions.isInServer`. */
  readonly isInServer: boolean
  /** For tests whose tabs have direct links. */
  readonly openChannel?: OpenChannel
}

/** Calls `keyedMesh` with the adapters for Node. */
export function meshInNode(tab: TabId, keys: ListKeys, { introduceBy, ...options }: Options): Mesh {
  const token = mintSecret(crypto.getRandomValues(new Uint8Array(16)))
  const introduce = introduceBy({ room: keys.room, tab, token })
  return keyedMesh({ openChannel: neverOpens, ...options, tab, keys, introduce, admits: () => false, openNear: null })
}
