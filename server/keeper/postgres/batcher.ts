/**
 * Lets concurrent requests share one statement, because a statement costs far more than one more row in it. All I/O
 * comes through ports, so that the simulator runs this code.
 */
import type { Clock, Millis } from '../../../shared/host/ports.ts'

/** While several callers are busy, statements are this far apart. They may overlap, so a slow one delays no other. */
const SPACING: Millis = 5

interface BatcherPorts<Request> {
  readonly clock: Pick<Clock, 'now' | 'wake'>
  /** Identifies the caller, such as a holder by the id of its grant. */
  readonly keyOf: (request: Request) => unknown
  /** Sends one statement, and resolves to the keys of the requests that have succeeded. */
  readonly send: (requests: readonly Request[]) => Promise<readonly unknown[]>
}

interface Batch<Request> {
  readonly requests: Request[]
  readonly succeeded: Promise<ReadonlySet<unknown>>
}

export class Batcher<Request> {
  readonly #ports: BatcherPorts<Request>
  /** Not sent yet. A request never joins a statement that was sent before it arrived (K61). */
  #next: Batch<Request> | null = null
  #last: { readonly keys: readonly unknown[]; readonly sentAt: Millis } = { keys: [], sentAt: -Infinity }

  constructor(ports: BatcherPorts<Request>) {
    this.#ports = ports
  }

  /** Resolves to whether this request has succeeded. Rejects if its statement fails. */
  async add(request: Request): Promise<boolean> {
    const key = this.#ports.keyOf(request)
    const batch = (this.#next ??= this.#begin(key))
    batch.requests.push(request)
    return (await batch.succeeded).has(key)
  }

  /** A caller that had the last statement to itself does not wait. */
  #begin(key: unknown): Batch<Request> {
    const { clock, keyOf, send } = this.#ports
    const dueAt = this.#last.keys.every((last) => last === key) ? -Infinity : this.#last.sentAt + SPACING
    const due = dueAt > clock.now() ? new Promise<void>((resolve) => clock.wake(dueAt, resolve)) : Promise.resolve()
    const requests: Request[] = []
    const succeeded = due.then(async () => {
      this.#next = null
      this.#last = { keys: requests.map(keyOf), sentAt: clock.now() }
      return new Set(await send(requests))
    })
    return { requests, succeeded }
  }
}
