/**
 * A 52-bit non-cryptographic hash that detects a wrongly reassembled snapshot. It is implemented here (two 32-bit
 * lanes, after bryc's cyrb53) because the core is synchronous and has no dependencies.
 */
export function hashOf(bytes: Uint8Array): number {
  let low = 0xdeadbeef
  let high = 0x41c6ce57
  for (let i = 0; i < bytes.length; i++) {
    low = Math.imul(low ^ bytes[i]!, 0x9e3779b1)
    high = Math.imul(high ^ bytes[i]!, 0x5f356495)
  }
  low = Math.imul(low ^ (low >>> 16), 0x85ebca6b) ^ Math.imul(high ^ (high >>> 13), 0xc2b2ae35)
  high = Math.imul(high ^ (high >>> 16), 0x85ebca6b) ^ Math.imul(low ^ (low >>> 13), 0xc2b2ae35)
  return (high & 0xfffff) * 2 ** 32 + (low >>> 0)
}
