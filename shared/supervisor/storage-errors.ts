/** Tracks the storage errors that currently block this tab's writers. */
import type { SaveError } from '../host/ports.ts'

/**
 * `full`: the quota is exhausted. `lost`: the browser closed its databases. Both can be temporary, and stored data is
 * not damaged.
 */
export type StorageError = Extract<SaveError['type'], 'full' | 'lost'>

export function storageErrorOf(error: SaveError): StorageError | null {
  return error.type === 'full' || error.type === 'lost' ? error.type : null
}

export class StorageErrors {
  readonly #errors = new Map<string, StorageError>()
  readonly #onChange: () => void

  constructor(onChange: () => void) {
    this.#onChange = onChange
  }

  /** The error that the page should report. Null while all writes succeed. */
  get worst(): StorageError | null {
    const errors = [...this.#errors.values()]
    return errors.find((error) => error === 'full') ?? errors[0] ?? null
  }

  /** Sets a writer's current error. Null: its write succeeded, or it has nothing left to write. */
  set(writer: string, error: StorageError | null): void {
    if ((this.#errors.get(writer) ?? null) === error) return
    if (error === null) this.#errors.delete(writer)
    else this.#errors.set(writer, error)
    this.#onChange()
  }
}
