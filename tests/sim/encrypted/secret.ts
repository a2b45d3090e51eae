/** The simulated list's link, and what the server must never see. */
import { storeKeyOf } from '../../../shared/keeper/encrypted/keys.ts'
import { keysOf } from '../../../shared/wire/keys.ts'
import { createSecret } from '../../../shared/wire/share-link.ts'

export const SECRET_BYTES = Uint8Array.from({ length: 16 }, (_, k) => 101 + 7 * k)
export const SECRET = createSecret(SECRET_BYTES)
/** The secret of the link that replaces it. */
export const SUCCESSOR = createSecret(SECRET_BYTES.toReversed())
export const KEYS = keysOf(SECRET)
export const STORE_KEY = storeKeyOf(SECRET)
/** Part of every item and name. */
export const PRIVATE = 'confidential'

const NEEDLES = [SECRET, SUCCESSOR, SECRET_BYTES, STORE_KEY, KEYS.signalKey, PRIVATE, 'the list'].map((one) =>
  Buffer.from(one),
)

export function containsPlaintext(value: unknown): boolean {
  if (typeof value === 'string') return [SECRET, SUCCESSOR, PRIVATE].some((one) => value.includes(one))
  if (value instanceof Uint8Array) {
    const bytes = Buffer.from(value)
    return NEEDLES.some((needle) => bytes.includes(needle))
  }
  return typeof value === 'object' && value !== null && Object.values(value).some(containsPlaintext)
}
