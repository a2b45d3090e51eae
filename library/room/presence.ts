/** What this person shows others: their name, colour or cursor. The greeting of the tab has it, so newcomers know it at once. */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { LIMITS } from '../../shared/limits.ts'
import { plain } from '../../shared/room/draft.ts'

/** A cursor moves smoothly, and costs others little. */
const PAUSE: Millis = 100

export class Presence {
  #all: Readonly<Record<string, unknown>> = {}
  #text = '{}'
  #toldAt: Millis = -Infinity
  #isDue = false

  constructor(me: object) {
    this.add(me)
  }

  get all(): Readonly<Record<string, unknown>> {
    return this.#all
  }

  /** The same as JSON. */
  get text(): string {
    return this.#text
  }

  /** Throws if it is not plain, or too much. */
  add(more: object): void {
    const all = plain({ ...this.#all, ...more }, 'me')
    const text = JSON.stringify(all)
    const { length } = new TextEncoder().encode(text)
    if (length > LIMITS.roomShows)
      throw new Error(`\`me\` has ${length} bytes as JSON, and there is room for ${LIMITS.roomShows}. Put the rest into the state.`)
    this.#all = all
    this.#text = text
  }

  /** Calls `tell` soon, at most ten times a second. */
  tell(clock: Clock, tell: () => void): void {
    if (this.#isDue) return
    this.#isDue = true
    clock.wake(Math.max(clock.now(), this.#toldAt + PAUSE), () => {
      this.#isDue = false
      this.#toldAt = clock.now()
      tell()
    })
  }
}
