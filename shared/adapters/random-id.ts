import { bytesToHex } from '../wire/hash.ts'

/** 128 random bits as 32 hexadecimal digits. Works without a secure context, unlike crypto.randomUUID. */
export function randomId(): string {
  return bytesToHex(crypto.getRandomValues(new Uint8Array(16)))
}
