/** Remembers why this browser cannot store something now, and for how long. */
import type { SaveError } from '../host/ports.ts'

/** `full`: there is no room. `lost`: the browser closed its databases. Both can pass, and stored data is not damaged. */
export type StorageError = Extract<SaveError['type'], 'full' | 'lost'>

export function lackOf(error: SaveError): StorageError | null {
  return error.type === 'full' || error.type === 'lost' ? error.type : null
}

export class StorageErrors {
  readonly #known = new Map<string, StorageError>()
  readonly #changed: () => void

  constructor(changed: () => void) {
    this.#changed = changed
  }

  /** What the page should report. Null while everything can be stored. */
  get worst(): StorageError | null {
    const all = [...this.#known.values()]
    return all.find((lack) => lack === 'full') ?? all[0] ?? null
  }

  /** `who` could not store something. Null: it has stored it, or has nothing left to store. */
  note(who: string, lack: StorageError | null): void {
    if ((this.#known.get(who) ?? null) === lack) return
    if (lack === null) this.#known.delete(who)
    else this.#known.set(who, lack)
    this.#changed()
  }
}
