/** A mesh for those who know the secret of one link: their ids prove it, and what others pass on for them is sealed. */
import type { TabId } from '../host/ports.ts'
import { derive } from '../wire/hash.ts'
import type { ListKeys } from '../wire/keys.ts'
import { Mesh } from './mesh.ts'
import type { MeshOptions } from './options.ts'
import { isProven } from './tab-id.ts'
import { Seal, sealedBy } from './encryption.ts'

type Keyed = Omit<MeshOptions, 'seal' | 'isProven'> & { readonly keys: ListKeys }

const REMEMBERED = 1_000

/** Connects to nobody until it has a listener and a HELLO. */
export function keyedMesh({ keys, ...options }: Keyed): Mesh {
  const { tab, introduce } = options
  const proven = new Map<TabId, boolean>()
  // This is asked all the time, and takes long to compute.
  const knowsSecret = (other: TabId): boolean => {
    const known = proven.get(other) ?? isProven(keys.signalKey, other)
    if (proven.size >= REMEMBERED) proven.clear()
    proven.set(other, known)
    return known
  }
  return new Mesh({
    ...options,
    isProven: knowsSecret,
    seal: new Seal(derive(keys.signalKey, 'pieces', 32), tab),
    introduce: sealedBy(new Seal(keys.signalKey, tab), knowsSecret, introduce),
  })
}
