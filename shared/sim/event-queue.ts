/** Planned events in the order of virtual time. Events of the same time run in the order of planning. */
import type { Millis } from '../host/ports.ts'

export interface Planned {
  readonly at: Millis
  readonly order: number
  /** Null once it is cancelled. */
  run: (() => void) | null
}

export class EventQueue {
  readonly #heap: Planned[] = []
  #order = 0

  add(at: Millis, run: () => void): Planned {
    const planned = { at, order: this.#order++, run }
    this.#heap.push(planned)
    this.#rise(this.#heap.length - 1)
    return planned
  }

  /** The next event that is not cancelled. It stays in the agenda. */
  peek(): Planned | null {
    while (this.#heap[0]?.run === null) this.#pop()
    return this.#heap[0] ?? null
  }

  /** Removes the event that `peek` returned. */
  take(): void {
    this.#pop()
  }

  #pop(): void {
    const last = this.#heap.pop()
    if (last === undefined || this.#heap.length === 0) return
    this.#heap[0] = last
    this.#sink()
  }

  #rise(start: number): void {
    const heap = this.#heap
    const planned = heap[start]!
    let at = start
    while (at > 0) {
      const above = (at - 1) >> 1
      if (isBefore(heap[above]!, planned)) break
      heap[at] = heap[above]!
      at = above
    }
    heap[at] = planned
  }

  #sink(): void {
    const heap = this.#heap
    const planned = heap[0]!
    let at = 0
    for (;;) {
      let below = 2 * at + 1
      if (below >= heap.length) break
      if (below + 1 < heap.length && isBefore(heap[below + 1]!, heap[below]!)) below++
      if (isBefore(planned, heap[below]!)) break
      heap[at] = heap[below]!
      at = below
    }
    heap[at] = planned
  }
}

function isBefore(one: Planned, other: Planned): boolean {
  return one.at < other.at || (one.at === other.at && one.order < other.order)
}
