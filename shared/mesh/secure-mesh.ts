/**
 * A mesh for the tabs that know one share link's secret. Their tab ids prove that, and signals and relayed fragments
 * are encrypted end to end.
 */
import type { TabId } from '../host/ports.ts'
import { derive } from '../wire/hash.ts'
import type { ListKeys } from '../wire/keys.ts'
import { Mesh } from './mesh.ts'
import type { MeshOptions } from './options.ts'
import { isProven } from './tab-id.ts'
import { PeerCipher, withEncryptedSignals } from './encryption.ts'

type KeyedMeshOptions = Omit<MeshOptions, 'cipher' | 'isProven'> & { readonly keys: ListKeys }

const PROOF_CACHE_MAX = 1_000

/** Creates the mesh. It starts connecting only once it has a listener and a HELLO. */
export function keyedMesh({ keys, ...options }: KeyedMeshOptions): Mesh {
  const { tab, openSignaling } = options
  const proofCache = new Map<TabId, boolean>()
  // Cached, because the check is frequent and expensive.
  const knowsSecret = (other: TabId): boolean => {
    const hasProof = proofCache.get(other) ?? isProven(keys.signalKey, other)
    if (proofCache.size >= PROOF_CACHE_MAX) proofCache.clear()
    proofCache.set(other, hasProof)
    return hasProof
  }
  return new Mesh({
    ...options,
    isProven: knowsSecret,
    cipher: new PeerCipher(derive(keys.signalKey, 'pieces', 32), tab),
    openSignaling: withEncryptedSignals(new PeerCipher(keys.signalKey, tab), knowsSecret, openSignaling),
  })
}
