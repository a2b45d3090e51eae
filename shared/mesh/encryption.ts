/**
 * Encrypts what two tabs send over a third party: XChaCha20-Poly1305 with a key derived from the link's secret. `crypto.subtle` does not
 * exist on plain http. Only this file uses the cipher library.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { managedNonce } from '@noble/ciphers/utils.js'
import type { TabId } from '../host/ports.ts'
import type { Introduce } from './types.ts'
import { encodeUtf8 } from './utf8.ts'

/** Signals of older builds are JSON, so their first byte is `{`. */
const VERSION = 2
const NUMBER_BYTES = 4
/** How many bytes are added: version, nonce, number and tag. */
export const SEAL_BYTES = 1 + 24 + NUMBER_BYTES + 16
/** For how many tabs the last number is remembered. Only tabs with the key get here, and a closed page sends nothing new. */
const HEARD_MAX = 1_000

/**
 * Seals and opens for one page. Both tab ids are authenticated, and the numbers of a sender increase. So a sealed piece can be opened
 * only by the tab it was meant for, only once, and not after a newer one. Each page has a new tab id, so no other page can open it.
 * Different ways may overtake each other, so each needs a seal and a key of its own.
 */
export class Seal {
  readonly #key: Uint8Array
  readonly #tab: TabId
  #said = 0
  readonly #heard = new Map<TabId, number>()

  /** `key`: 32 bytes. */
  constructor(key: Uint8Array, tab: TabId) {
    this.#key = key
    this.#tab = tab
  }

  seal(to: TabId, bytes: Uint8Array): Uint8Array {
    const numbered = new Uint8Array(NUMBER_BYTES + bytes.byteLength)
    new DataView(numbered.buffer).setUint32(0, (this.#said += 1))
    numbered.set(bytes, NUMBER_BYTES)
    const locked = this.#cipher(this.#tab, to).encrypt(numbered)
    const sealed = new Uint8Array(1 + locked.byteLength)
    sealed[0] = VERSION
    sealed.set(locked, 1)
    return sealed
  }

  /** Null unless `from` sealed it for this tab and nothing newer was opened. */
  open(from: TabId, sealed: Uint8Array): Uint8Array | null {
    if (sealed[0] !== VERSION || sealed.byteLength < SEAL_BYTES) return null
    const numbered = this.#unlocked(from, sealed.subarray(1))
    if (numbered === null) return null
    const number = new DataView(numbered.buffer, numbered.byteOffset).getUint32(0)
    if (number <= (this.#heard.get(from) ?? 0)) return null
    this.#remember(from, number)
    return numbered.subarray(NUMBER_BYTES)
  }

  #unlocked(from: TabId, locked: Uint8Array): Uint8Array | null {
    try {
      return this.#cipher(from, this.#tab).decrypt(locked)
    } catch {
      // The key or the tabs are different, or the bytes were changed.
      return null
    }
  }

  #cipher(from: TabId, to: TabId): ReturnType<typeof cipher> {
    return cipher(this.#key, encodeUtf8(`${from} ${to}`))
  }

  #remember(from: TabId, number: number): void {
    this.#heard.delete(from)
    this.#heard.set(from, number)
    const oldest = this.#heard.keys().next()
    if (this.#heard.size > HEARD_MAX && oldest.done !== true) this.#heard.delete(oldest.value)
  }
}

/**
 * Encrypts signals so that only the two tabs can read them. Tabs whose ids prove nothing have an older build, or were invented. They get
 * plain signals.
 */
export function sealedBy(seal: Seal, isProven: (tab: TabId) => boolean, introduce: Introduce): Introduce {
  return (events) => {
    const introducer = introduce({
      ...events,
      signal(from, bytes) {
        const opened = isProven(from) ? seal.open(from, bytes) : bytes
        if (opened === null) events.count('refused:seal')
        else events.signal(from, opened)
      },
    })
    return { ...introducer, signal: (to, bytes) => introducer.signal(to, isProven(to) ? seal.seal(to, bytes) : bytes) }
  }
}

/** A random nonce of 24 bytes precedes the encrypted bytes. */
const cipher = managedNonce(xchacha20poly1305)
