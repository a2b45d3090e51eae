/** A priority queue of scheduled events in virtual time. Events with the same time run in the order of scheduling. */
import type { Millis } from '../host/ports.ts'

export interface ScheduledEvent {
  readonly at: Millis
  readonly order: number
  /** Set to null to cancel the event. */
  run: (() => void) | null
}

export class EventQueue {
  readonly #heap: ScheduledEvent[] = []
  #order = 0

  add(at: Millis, run: () => void): ScheduledEvent {
    const event = { at, order: this.#order++, run }
    this.#heap.push(event)
    this.#siftUp(this.#heap.length - 1)
    return event
  }

  /** The next event that is not cancelled, without removing it. */
  peek(): ScheduledEvent | null {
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
    this.#siftDown()
  }

  #siftUp(start: number): void {
    const heap = this.#heap
    const event = heap[start]!
    let at = start
    while (at > 0) {
      const parent = (at - 1) >> 1
      if (isBefore(heap[parent]!, event)) break
      heap[at] = heap[parent]!
      at = parent
    }
    heap[at] = event
  }

  #siftDown(): void {
    const heap = this.#heap
    const event = heap[0]!
    let at = 0
    for (;;) {
      let child = 2 * at + 1
      if (child >= heap.length) break
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++
      if (isBefore(event, heap[child]!)) break
      heap[at] = heap[child]!
      at = child
    }
    heap[at] = event
  }
}

function isBefore(one: ScheduledEvent, other: ScheduledEvent): boolean {
  return one.at < other.at || (one.at === other.at && one.order < other.order)
}
