/**
 * Warns the developer if two different apps use one room. They can still do so, but the leader knows only its own
 * commands.
 */
import type { PeerTab } from '../../shared/host/routes.ts'
import { LIMITS } from '../../shared/limits.ts'
import { devtools } from './devtools-hook.ts'

/** An app's version and the names of its commands. */
type Signature = readonly [version: number, ...commands: string[]]

export class OtherAppDetector {
  #own: Signature = [0]
  /** This app's signature for HELLO. Undefined if it is too long. */
  text: string | undefined
  /** Each peer's signature is judged once, when it is first seen. */
  readonly #seen = new Set<string | undefined>([undefined])
  #hasWarned = false

  /** Adopts the signature of an app that this page opens. Returns false and warns instead if it is another app. */
  adopt(version: number, commands: object): boolean {
    const next: Signature = [version, ...Object.keys(commands)]
    if (this.#differs(next)) return false
    const text = JSON.stringify((this.#own = next))
    this.text = new TextEncoder().encode(text).length > LIMITS.roomShows ? undefined : text
    return true
  }

  checkPeers(peers: readonly PeerTab[]): void {
    for (const { hello } of peers) {
      if (this.#seen.has(hello.app) || this.#seen.size > LIMITS.roomTabs) continue
      this.#seen.add(hello.app)
      try {
        this.#differs(JSON.parse(hello.app!) as Signature)
      } catch {
        // A peer may send any text.
      }
    }
  }

  /** Finds another app whose members are away, or too old to send a signature. */
  checkState(start: object, state: object): void {
    const [own, found] = [start, state].map((one) => (Array.isArray(one) ? [] : Object.keys(one))) as [
      string[],
      string[],
    ]
    if (own.length > 0 && found.length > 0 && !own.some((key) => found.includes(key))) {
      this.#warn('state keys', found, own)
    }
  }

  /**
   * An app that has at least half of the other's commands, or the other way round, counts as the same app after an
   * edit.
   */
  #differs([version, ...theirs]: Signature): boolean {
    const [ownVersion, ...own] = this.#own
    const fewest = Math.min(own.length, theirs.length)
    const isOther = version === ownVersion && 2 * own.filter((name) => theirs.includes(name)).length < fewest
    return isOther && this.#warn('commands', theirs, own)
  }

  /** Returns false during a hot update, which may change anything. */
  #warn(what: string, theirs: readonly string[], own: readonly string[]): boolean {
    if (devtools()?.isUpdating === true) return false
    if (!this.#hasWarned) {
      // oxlint-disable-next-line no-console -- only the app's developer can act on this
      console.warn(
        `Flotilla: two apps seem to share this room. Their ${what} differ: [${own.join(', ')}] and [${theirs.join(', ')}]. ` +
          "Give each its own `link` ('' for a new room), or raise `version` if the app has changed.",
      )
    }
    return (this.#hasWarned = true)
  }
}
