/** The CRC-32C that LevelDB stores with each table block and log record. */

const POLYNOMIAL = 0x82_f6_3b_78 | 0
const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte
  for (let bit = 0; bit < 8; bit++) crc = (crc & 1) === 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL
  return crc
})
const MASK = 0xa2_82_ea_d8
/**
 * Longer data is not corrected: the chance of mistaking worse damage for one wrong byte is 255 in 2^32 per byte of
 * length.
 */
const CORRECTABLE_BYTES = 64 * 1024

const masked = (crc: number): number => (((crc >>> 15) | (crc << 17)) + MASK) >>> 0

function unmasked(stored: number): number {
  const rotated = stored - MASK
  return (rotated >>> 17) | (rotated << 15)
}

function crcOf(bytes: Uint8Array): number {
  let crc = -1
  for (let at = 0; at < bytes.length; at++) crc = TABLE[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8)
  return ~crc
}

export function matches(bytes: Uint8Array, stored: number): boolean {
  return masked(crcOf(bytes)) === stored
}

/**
 * The length of the shortest prefix whose checksum is `storedFor(length)`, or null. Finds the end of data whose length
 * is lost.
 */
export function matchingLength(bytes: Uint8Array, storedFor: (length: number) => number): number | null {
  let crc = -1
  for (let at = 0; at < bytes.length; at++) {
    crc = TABLE[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8)
    if (masked(~crc) === storedFor(at + 1)) return at + 1
  }
  return null
}

/**
 * Given bytes that fail their checksum, returns the original if exactly one byte of the data or the checksum is wrong,
 * and otherwise null.
 */
export function corrected(bytes: Buffer, stored: number): Buffer | null {
  const crc = crcOf(bytes)
  const difference = masked(crc) ^ stored
  if ([0, 8, 16, 24].some((shift) => (difference & ~(0xff << shift)) === 0)) return bytes
  if (bytes.length > CORRECTABLE_BYTES) return null
  // A CRC is linear. Run backwards, the difference of two CRCs shrinks to the wrong bits at the byte that caused it.
  let syndrome = crc ^ unmasked(stored)
  const candidates: Buffer[] = []
  for (let at = bytes.length - 1; at >= 0; at--) {
    for (let bit = 0; bit < 8; bit++) syndrome = syndrome < 0 ? ((syndrome ^ POLYNOMIAL) << 1) | 1 : syndrome << 1
    if (syndrome >>> 8 !== 0) continue
    const candidate = Buffer.from(bytes)
    candidate[at]! ^= syndrome
    candidates.push(candidate)
  }
  return candidates.length === 1 ? candidates[0]! : null
}
