type Listener = (...values: readonly unknown[]) => void

interface Subscription {
  readonly event: string
  readonly listener: Listener
  readonly isOnce: boolean
}

/**
 * The events of a stream that has ended both ways, so simple-peer never calls `end`. It calls `push` only from the
 * message handler that `webrtc-channel.ts` replaces.
 */
export class Duplex {
  readonly _readableState = { ended: true }
  readonly _writableState = { finished: true }
  #subscriptions: readonly Subscription[] = []

  on(event: string, listener: Listener, isOnce = false): this {
    this.#subscriptions = [...this.#subscriptions, { event, listener, isOnce }]
    return this
  }

  once(event: string, listener: Listener): this {
    return this.on(event, listener, true)
  }

  removeListener(event: string, listener: Listener): this {
    this.#subscriptions = this.#subscriptions.filter((one) => one.event !== event || one.listener !== listener)
    return this
  }

  emit(event: string, ...values: readonly unknown[]): boolean {
    const called = this.#subscriptions.filter((one) => one.event === event)
    this.#subscriptions = this.#subscriptions.filter((one) => !(one.isOnce && called.includes(one)))
    for (const { listener } of called) listener.apply(this, [...values])
    return called.length > 0
  }
}
