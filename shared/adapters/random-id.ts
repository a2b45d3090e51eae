/** 128 random bits as 32 hexadecimal digits. Works without a secure context, unlike crypto.randomUUID. */
export function randomId(): string {
  // Not `bytesToHex`, because the front page would then load the hash library.
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('')
}
