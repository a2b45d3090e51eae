/**
 * This user's presence: name, colour, cursor and so on. It travels in the tab's HELLO, so new peers have it at once.
 */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { LIMITS } from '../../shared/limits.ts'
import { plain } from '../../shared/room/draft.ts'

/** The minimum interval between announcements: short enough for a smooth cursor, and cheap for peers. */
const MIN_INTERVAL: Millis = 100

export class Presence {
  onChange = (): void => {}
  #all: Readonly<Record<string, unknown>> = {}
  #text = '{}'
  #announcedAt: Millis = -Infinity
  #isDue = false

  constructor(me: object) {
    this.add(me)
  }

  get all(): Readonly<Record<string, unknown>> {
    return this.#all
  }

  /** `all` as JSON. */
  get text(): string {
    return this.#text
  }

  /** Merges fields into the presence. Throws if they are not plain JSON data or exceed `LIMITS.roomShows` bytes. */
  add(more: object): void {
    const all = plain({ ...this.#all, ...more }, 'me')
    const text = JSON.stringify(all)
    const { length } = new TextEncoder().encode(text)
    if (length > LIMITS.roomShows) {
      throw new Error(
        `\`me\` has ${length} bytes as JSON, and there is room for ${LIMITS.roomShows}. Put the rest into the state, ` +
          'or use room.send for short-lived data, such as a stroke in progress.',
      )
    }
    this.#all = all
    this.#text = text
    this.onChange()
  }

  /** Schedules a call of `announce`, at most ten times a second. */
  schedule(clock: Clock, announce: () => void): void {
    if (this.#isDue) return
    this.#isDue = true
    clock.wake(Math.max(clock.now(), this.#announcedAt + MIN_INTERVAL), () => {
      this.#isDue = false
      this.#announcedAt = clock.now()
      announce()
    })
  }
}
