/**
 * End-to-end encryption for data that two tabs exchange through a third party: XChaCha20-Poly1305 with a key derived
 * from the share link's secret. Uses a library because `crypto.subtle` is unavailable on plain http; only this file
 * imports it.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { concatBytes, randomBytes } from '@noble/ciphers/utils.js'
import type { TabId } from '../host/ports.ts'
import type { OpenSignaling } from './types.ts'
import { encodeUtf8 } from './utf8.ts'

/** The first byte of an encrypted message. A tab of 0.1.0 sends plain JSON signals, which start with `{`. */
const VERSION = 2
const NONCE_BYTES = 24
const SEQUENCE_BYTES = 4
export const TAG_BYTES = 16
/** The overhead per message: version, nonce, sequence number and authentication tag. */
export const ENCRYPTION_OVERHEAD = 1 + NONCE_BYTES + SEQUENCE_BYTES + TAG_BYTES
/**
 * The number of senders whose last sequence number is remembered. Only tabs with the key count, and a closed page sends
 * nothing new.
 */
const SENDERS_MAX = 1_000

/** Returns a random nonce, the ciphertext and the tag. `key` must have 32 bytes. */
export function encrypt(key: Uint8Array, associatedData: Uint8Array, plaintext: Uint8Array): Uint8Array {
  const nonce = randomBytes(NONCE_BYTES)
  return concatBytes(nonce, xchacha20poly1305(key, nonce, associatedData).encrypt(plaintext))
}

/** Null if the key or the associated data differ, or the bytes were modified. */
export function decrypt(key: Uint8Array, associatedData: Uint8Array, message: Uint8Array): Uint8Array | null {
  try {
    return xchacha20poly1305(key, message.subarray(0, NONCE_BYTES), associatedData).decrypt(
      message.subarray(NONCE_BYTES),
    )
  } catch {
    return null
  }
}

/**
 * Encrypts and decrypts for one page, with replay protection. Both tab ids are authenticated, and each sender's
 * sequence numbers increase. So only the addressee can decrypt a message, only once, and not after a newer one. Each
 * page load has a new tab id, so no other page can decrypt it. Messages on different paths may overtake each other, so
 * each path needs its own instance and key.
 */
export class PeerCipher {
  readonly #key: Uint8Array
  readonly #tab: TabId
  #sequence = 0
  readonly #lastSequences = new Map<TabId, number>()

  /** `key` must have 32 bytes. */
  constructor(key: Uint8Array, tab: TabId) {
    this.#key = key
    this.#tab = tab
  }

  encrypt(to: TabId, bytes: Uint8Array): Uint8Array {
    const plaintext = new Uint8Array(SEQUENCE_BYTES + bytes.byteLength)
    new DataView(plaintext.buffer).setUint32(0, (this.#sequence += 1))
    plaintext.set(bytes, SEQUENCE_BYTES)
    return concatBytes(Uint8Array.of(VERSION), encrypt(this.#key, encodeUtf8(`${this.#tab} ${to}`), plaintext))
  }

  /** Returns null unless `from` encrypted the message for this tab and no newer one was decrypted before. */
  decrypt(from: TabId, encrypted: Uint8Array): Uint8Array | null {
    if (encrypted[0] !== VERSION || encrypted.byteLength < ENCRYPTION_OVERHEAD) return null
    const plaintext = decrypt(this.#key, encodeUtf8(`${from} ${this.#tab}`), encrypted.subarray(1))
    if (plaintext === null) return null
    const sequence = new DataView(plaintext.buffer, plaintext.byteOffset).getUint32(0)
    if (sequence <= (this.#lastSequences.get(from) ?? 0)) return null
    this.#remember(from, sequence)
    return plaintext.subarray(SEQUENCE_BYTES)
  }

  #remember(from: TabId, sequence: number): void {
    this.#lastSequences.delete(from)
    this.#lastSequences.set(from, sequence)
    const oldest = this.#lastSequences.keys().next()
    if (this.#lastSequences.size > SENDERS_MAX && oldest.done !== true) this.#lastSequences.delete(oldest.value)
  }
}

/**
 * Wraps a signaling client to encrypt signals end to end. A tab whose id does not prove knowledge of the secret is of
 * 0.1.0 or forged. It gets plaintext signals, which only set up the channel that tells it to reload (N12c).
 */
export function withEncryptedSignals(
  peerCipher: PeerCipher,
  isProven: (tab: TabId) => boolean,
  connect: OpenSignaling,
): OpenSignaling {
  return (events) => {
    const client = connect({
      ...events,
      signal(from, bytes) {
        const plaintext = isProven(from) ? peerCipher.decrypt(from, bytes) : bytes
        if (plaintext === null) events.count('refused:seal')
        else events.signal(from, plaintext)
      },
    })
    return { ...client, signal: (to, bytes) => client.signal(to, isProven(to) ? peerCipher.encrypt(to, bytes) : bytes) }
  }
}
