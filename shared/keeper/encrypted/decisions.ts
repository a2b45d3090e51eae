/** Turns Keep and Stop into `store` requests, which carry a token in place of the secret (K11). */
import type { KeepRequest } from '../../signaling.ts'
import { keysOf } from '../../wire/keys.ts'
import { markerId } from '../../wire/link-marker.ts'
import { KeeperRegistry } from '../registry.ts'
import { storeKeyOf, storeTokenOf } from './keys.ts'
import type { DecisionRequest } from './protocol.ts'
import { EncryptedStore } from './store.ts'

/** `name` is what tabs call the keeper. */
export async function withoutSecret(
  { secret, on, replaces, repeats, isFinal }: KeepRequest,
  name: string,
  randomId: () => string,
): Promise<DecisionRequest> {
  const token = storeTokenOf(secret)
  if (!on) return { type: 'stop', token, ...(repeats !== undefined && { repeats }), ...(isFinal && { isFinal }) }
  const store = new EncryptedStore(storeKeyOf(secret), null, async () => {})
  await initializeStore(store, name, randomId)
  return {
    type: 'keep',
    token,
    checkpoint: store.takeRecord()!.bytes,
    markerId: markerId(secret),
    ...(replaces !== undefined && { replaces: { room: keysOf(replaces).room, token: storeTokenOf(replaces) } }),
  }
}

/** Writes the first records of a keeper. */
export async function initializeStore(store: EncryptedStore, name: string, randomId: () => string): Promise<void> {
  const registry = new KeeperRegistry(store, randomId)
  // With its machine id, a log that is rolled back to this checkpoint still recognizes its lost voter (K20b).
  await registry.machine()
  await registry.setPersonName(name)
}
