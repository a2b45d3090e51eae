/**
 * Tab ids that prove knowledge of the share link's secret. The signaling server announces the tabs in a room but does
 * not know the secret, so a tab id that it forges can be detected.
 */
import type { TabId } from '../host/ports.ts'
import { bytesToHex, derive } from '../wire/hash.ts'

const RANDOM_BYTES = 12
const PROOF_BYTES = 8
const DIGITS = 2 * RANDOM_BYTES
/** The random digits end in this marker, without which a tab of 1.2.0 links to this one in any room (N15). */
const SPARSE_MARKER = 'f1e7'

/**
 * Generates a tab id: 20 random hexadecimal digits, the four-digit sparse marker, and a 16-digit proof derived from
 * those and the key. `random` must be 12 cryptographically random bytes.
 */
export function generateTabId(signalKey: Uint8Array, random: Uint8Array): TabId {
  if (random.length !== RANDOM_BYTES) throw new Error('a tab id is made of 12 bytes')
  const digits = bytesToHex(random).slice(0, -SPARSE_MARKER.length) + SPARSE_MARKER
  return digits + proofOf(signalKey, digits)
}

/**
 * The prefix of a keeper's id (N13). A page's id has it by chance once in four billion times, which only makes that
 * page slower to reach.
 */
const KEEPER = '0'.repeat(8)

/** The id prefix of a keeper that runs outside the signaling server, where a Stop does not reach it. */
const REMOTE_KEEPER = `${KEEPER}ffff`

/** Generates a tab id for a keeper. */
export function generateKeeperId(signalKey: Uint8Array, random: Uint8Array, isRemote = false): TabId {
  const prefix = isRemote ? [0, 0, 0, 0, 0xff, 0xff] : [0, 0, 0, 0, random[4]! & 0x7f]
  return generateTabId(
    signalKey,
    random.map((byte, k) => prefix[k] ?? byte),
  )
}

export const isRemoteKeeper = (tab: TabId): boolean => tab.startsWith(REMOTE_KEEPER)

export const isKeeper = (tab: TabId): boolean => tab.startsWith(KEEPER)

/** Whether the id contains a valid proof. A tab of 0.1.0 has a 32-digit id without one. */
export function isProven(signalKey: Uint8Array, tab: TabId): boolean {
  return tab.length === DIGITS + 2 * PROOF_BYTES && tab.slice(DIGITS) === proofOf(signalKey, tab.slice(0, DIGITS))
}

const proofOf = (signalKey: Uint8Array, digits: string): string =>
  bytesToHex(derive(signalKey, `tab ${digits}`, PROOF_BYTES))
