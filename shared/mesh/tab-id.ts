/**
 * Tab ids that prove knowledge of the link's secret. The signaling server names the tabs in a room but does not know the secret. So a tab
 * that the server invents can be recognised.
 */
import type { TabId } from '../host/ports.ts'
import { derive } from '../wire/hash.ts'

const RANDOM_BYTES = 12
const PROOF_BYTES = 8
const DIGITS = 2 * RANDOM_BYTES
/** The last of them say that the tab can do without most links (N15). Those of an older build do so once in 65,536 times. */
const SPARING = 'f1e7'

/**
 * 20 random hexadecimal digits, four that tell the build's habits, and 16 that are derived from all these and the key. `random`: 12 bytes
 * from a cryptographic source.
 */
export function mintTab(signalKey: Uint8Array, random: Uint8Array): TabId {
  if (random.length !== RANDOM_BYTES) throw new Error('a tab id is made of 12 bytes')
  const digits = hex(random).slice(0, -SPARING.length) + SPARING
  return digits + proofOf(signalKey, digits)
}

/** True if the tab makes few links in a large room. */
export const isSparing = (tab: TabId): boolean => tab.slice(DIGITS - SPARING.length, DIGITS) === SPARING

/** A keeper's id begins with these digits (N13). That of a page does so once in four billion times. It is then reached more slowly. */
const KEEPER = '0'.repeat(8)

/** How the id of a keeper begins that does not run in the signaling server, so that Stop does not reach it. */
const REMOTE_KEEPER = `${KEEPER}ffff`

/** The same for a keeper: a member that runs on a server. */
export function mintKeeper(signalKey: Uint8Array, random: Uint8Array, isRemote = false): TabId {
  const beginning = isRemote ? [0, 0, 0, 0, 0xff, 0xff] : [0, 0, 0, 0, random[4]! & 0x7f]
  return mintTab(
    signalKey,
    random.map((byte, k) => beginning[k] ?? byte),
  )
}

export const isRemoteKeeper = (tab: TabId): boolean => tab.startsWith(REMOTE_KEEPER)

export const isKeeper = (tab: TabId): boolean => tab.startsWith(KEEPER)

/** Older builds have ids of 32 digits, without a proof. */
export function isProven(signalKey: Uint8Array, tab: TabId): boolean {
  return tab.length === DIGITS + 2 * PROOF_BYTES && tab.slice(DIGITS) === proofOf(signalKey, tab.slice(0, DIGITS))
}

const proofOf = (signalKey: Uint8Array, digits: string): string => hex(derive(signalKey, `tab ${digits}`, PROOF_BYTES))

const hex = (bytes: Uint8Array): string => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
