/** Remembers that a room has a keeper, so that a member knows whom it waits for while the server cannot say (O26g). */
import type { Registry } from '../../shared/supervisor/ports.ts'
import { putFact, type RecordsByKind } from '../../shared/supervisor/records.ts'

export class KnownKeeper {
  readonly #registry: Registry
  readonly #room: string
  #hasKeeper: RecordsByKind['link']['hasKeeper']

  constructor(registry: Registry, room: string, stored: RecordsByKind | undefined) {
    this.#registry = registry
    this.#room = room
    this.#hasKeeper = stored?.link.hasKeeper ?? null
  }

  /** Stays true after the room has expired, because another browser may have had it kept again. */
  get wasEverKnown(): boolean {
    return this.#hasKeeper !== null
  }

  get isKnown(): boolean {
    return this.#hasKeeper === 'yes'
  }

  set isKnown(isKnown: boolean) {
    if (isKnown === this.isKnown) return
    this.#hasKeeper = isKnown ? 'yes' : 'no'
    putFact(this.#registry, this.#room, 'hasKeeper', this.#hasKeeper).catch(() => {}) // The next visit tries again.
  }
}
