/** Remembers that a room has a keeper, so that a member knows whom it waits for while the server cannot say (O26g). */
import type { Registry } from '../../shared/supervisor/ports.ts'
import { putFact, splitRecords } from '../../shared/supervisor/records.ts'

export class KnownKeeper {
  readonly #registry: Registry
  readonly #room: string
  #isKnown: boolean | undefined

  /** `changed` is called if an earlier visit has met the keeper. */
  constructor(registry: Registry, room: string, changed: () => void) {
    this.#registry = registry
    this.#room = room
    registry.nodes(room).then(
      (records) => {
        this.#isKnown ??= splitRecords(records).link.hasKeeper === 'yes'
        if (this.#isKnown) changed()
      },
      () => {}, // The member then knows only a keeper that it meets.
    )
  }

  get isKnown(): boolean {
    return this.#isKnown === true
  }

  set isKnown(isKnown: boolean) {
    if (isKnown === this.isKnown) return
    this.#isKnown = isKnown
    putFact(this.#registry, this.#room, 'hasKeeper', isKnown ? 'yes' : 'no').catch(() => {}) // The next visit tries again.
  }
}
