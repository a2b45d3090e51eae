/** The keys of a list: edit secret -> view secret -> room id and signal key. */
import { derive } from './hash.ts'
import { toBase64url } from './base64url.ts'
import { fromBase64url, type EditSecret } from './share-link.ts'

const SECRET_BYTES = 16
const KEY_BYTES = 32

/** The name of a list at the signaling server. 22 characters. */
export type RoomId = string

export interface ListKeys {
  readonly room: RoomId
  /** 32 bytes. Encrypts and authenticates signals end to end. */
  readonly signalKey: Uint8Array
}

/** `secret` must be valid (`isSecret`). */
export function keysOf(secret: EditSecret): ListKeys {
  const view = derive(bytesOf(secret), 'view', SECRET_BYTES)
  return { room: toBase64url(derive(view, 'room', SECRET_BYTES)), signalKey: derive(view, 'signal', KEY_BYTES) }
}

function bytesOf(secret: string): Uint8Array {
  const bytes = fromBase64url(secret)
  if (bytes === null) throw new Error('not a secret')
  return bytes
}
