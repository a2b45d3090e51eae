/**
 * One-way values that tie a replaced link to its successor. None reveals a secret or a room id, and none follows from a
 * room id.
 */
import { derive } from './hash.ts'
import { toBase64url } from './base64url.ts'
import { fromBase64url, type EditSecret } from './share-link.ts'

/** Shows the members of a replaced list that the sender has the new secret. */
export const successorToken = (secret: EditSecret): string => hash(secret, 'successor token')

/** Identifies a new secret in the old list's final command. */
export const successorId = (secret: EditSecret): string => idOfToken(successorToken(secret))

/** The `successorId` that this token belongs to. Empty if the text is not a token. */
export const idOfToken = (token: string): string => hash(token, 'successor id')

/** Proves that the list with this `successorId` was created by someone who had the link with `secret`. */
export const predecessorProof = (secret: EditSecret, successor: string): string =>
  hash(secret, `predecessor of ${successor}`)

/** Proves that the link with `secret` was replaced, because members reveal it only then. */
export const markerKey = (secret: EditSecret): string => hash(secret, 'marker key')

/** Empty if the text is not a key. */
export const idOfMarkerKey = (key: string): string => hash(key, 'marker id')

function hash(key: string, label: string): string {
  const bytes = fromBase64url(key)
  return bytes === null ? '' : toBase64url(derive(bytes, label, bytes.length))
}
