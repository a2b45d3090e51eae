/**
 * Stores the commands of a page that is closing. Browsers drop IndexedDB writes from a page's last moments, but
 * localStorage is written when the call returns. The commands stay there until they are settled.
 */
import { setItem } from './web-storage.ts'

export interface UnsentCommand {
  readonly session: string
  readonly seq: number
  readonly command: Uint8Array
}

export class UnloadOutbox {
  readonly #storage: Storage | null
  /** The key prefix, followed by `room:session:seq`. */
  readonly #prefix: string
  /** Commands that are not known to be stored in the database, by key. */
  readonly #unconfirmed = new Map<string, Uint8Array>()
  #isLeaving = false

  /**
   * `page` is the source of `pagehide` and `pageshow` events. `page` and `storage` are null where they are unavailable.
   * `scope` is that of `portsOfBrowser`.
   */
  constructor(page = pageEvents(), storage = storageOf(), scope = '') {
    this.#prefix = `flotilla-unsent${scope}:`
    this.#storage = storage
    const leave = (): void => {
      this.#isLeaving = true
      for (const [key, command] of this.#unconfirmed) this.#write(key, command)
    }
    page?.addEventListener('pagehide', leave, { capture: true })
    page?.addEventListener('pageshow', () => (this.#isLeaving = false))
  }

  /**
   * Tracks a command that could be lost with the page, until `untrack` is called. The caller must not modify the bytes.
   */
  track(room: string, session: string, seq: number, command: Uint8Array): void {
    const key = this.#keyOf(room, session, seq)
    this.#unconfirmed.set(key, command)
    if (this.#isLeaving) this.#write(key, command)
  }

  untrack(room: string, session: string, seq: number): void {
    const key = this.#keyOf(room, session, seq)
    if (this.#unconfirmed.delete(key)) this.#storage?.removeItem(key)
  }

  of(room: string): readonly UnsentCommand[] {
    return this.#keys(`${this.#prefix}${room}:`).map((key) => {
      const at = key.lastIndexOf(':')
      const command = Uint8Array.from(this.#storage?.getItem(key) ?? '', (letter) => letter.charCodeAt(0))
      return { session: key.slice(this.#prefix.length + room.length + 1, at), seq: Number(key.slice(at + 1)), command }
    })
  }

  /** Deletes all commands of a room, or those of one session up to a sequence number. */
  forget(room: string, session: string | null = null, upTo = Infinity): void {
    const prefix = session === null ? `${this.#prefix}${room}:` : `${this.#prefix}${room}:${session}:`
    const matches = (key: string): boolean => key.startsWith(prefix) && (session === null || seqOf(key) <= upTo)
    for (const key of [...this.#unconfirmed.keys()].filter(matches)) this.#unconfirmed.delete(key)
    for (const key of this.#keys(prefix).filter(matches)) this.#storage?.removeItem(key)
  }

  #write(key: string, command: Uint8Array): void {
    if (this.#storage === null) return
    try {
      setItem(this.#storage, key, Array.from(command, (byte) => String.fromCharCode(byte)).join(''))
    } catch {
      // The quota is exhausted. The command may still reach the database.
    }
  }

  #keyOf(room: string, session: string, seq: number): string {
    return `${this.#prefix}${room}:${session}:${seq}`
  }

  #keys(prefix: string): readonly string[] {
    return this.#storage === null ? [] : Object.keys(this.#storage).filter((key) => key.startsWith(prefix))
  }
}

const seqOf = (key: string): number => Number(key.slice(key.lastIndexOf(':') + 1))

/** Null if the page may not use localStorage. */
function storageOf(): Storage | null {
  try {
    // A current Node defines the global, without a value.
    return localStorage ?? null
  } catch {
    return null
  }
}

/** Not `window` itself, whose method an app's `function addEventListener` overwrites. room.js recovers the bare name. */
function pageEvents(): Pick<EventTarget, 'addEventListener'> | null {
  return typeof addEventListener === 'function' ? { addEventListener: addEventListener.bind(globalThis) } : null
}
