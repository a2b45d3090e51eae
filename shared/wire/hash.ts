/**
 * Checksums and key derivation. Uses a hash library, because `crypto.subtle` is asynchronous and missing on plain http.
 * No other file imports that library.
 */
import { hkdf } from '@noble/hashes/hkdf.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { hashOf } from '../raft/hash.ts'

export { bytesToHex } from '@noble/hashes/utils.js'

export const CHECKSUM_BYTES = 8

/** The first eight bytes of SHA-256. Detects flipped bits and torn writes, not forgery. */
export function checksum(bytes: Uint8Array): Uint8Array {
  return sha256(bytes).slice(0, CHECKSUM_BYTES)
}

/**
 * The checksum of a journal record. Same length and purpose as `checksum`, but faster, because every save computes one
 * and every start checks them all.
 */
export function recordSum(bytes: Uint8Array): Uint8Array {
  const hash = hashOf(bytes)
  const view = new DataView(new ArrayBuffer(CHECKSUM_BYTES))
  view.setUint32(0, Math.floor(hash / 2 ** 32))
  view.setUint32(4, hash % 2 ** 32)
  return new Uint8Array(view.buffer)
}

const SALT = utf8ToBytes('flotilla 1')

/** HKDF-SHA256 (RFC 5869) with the project's salt. The label is the info. */
export function derive(key: Uint8Array, label: string, length: number): Uint8Array {
  return hkdf(sha256, key, SALT, utf8ToBytes(label), length)
}
