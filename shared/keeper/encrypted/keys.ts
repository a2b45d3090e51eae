/** The keys of a list's encrypted log. Neither reveals the secret, or admits its owner to the mesh. */
import { derive } from '../../wire/hash.ts'
import { toBase64url } from '../../wire/base64url.ts'
import { fromBase64url, type EditSecret } from '../../wire/share-link.ts'

/** Encrypts the records. It never leaves the tab. */
export const storeKeyOf = (secret: EditSecret): Uint8Array => derive(fromBase64url(secret)!, 'store key', 32)

/** Proves to the server that a tab has the link. 22 characters. */
export const storeTokenOf = (secret: EditSecret): string =>
  toBase64url(derive(fromBase64url(secret)!, 'store token', 16))
