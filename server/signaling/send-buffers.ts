/** Bounds the bytes queued for clients that do not read: per connection, per IP address, and for the whole server. */

export interface SendBufferLimits {
  readonly connection: number
  readonly address: number
  readonly total: number
}

export interface SendBuffer {
  readonly address: string
  /** The bytes currently queued. May shrink without notice. */
  size(): number
  /** Frees the buffer by closing its connection. */
  discard(): void
}

/** A group over its limit is cut to this share of it, so that the next packet does not cause another scan. */
const CUT_TO = 0.75

/** Buffers with their last known sizes, which are upper bounds. */
class BufferGroup {
  readonly sizes = new Map<SendBuffer, number>()
  bytes = 0

  set(buffer: SendBuffer, size: number): void {
    this.bytes += size - (this.sizes.get(buffer) ?? 0)
    if (size > 0) this.sizes.set(buffer, size)
    else this.sizes.delete(buffer)
  }
}

export class SendBuffers {
  readonly #limits: SendBufferLimits
  readonly #all = new BufferGroup()
  readonly #byAddress = new Map<string, BufferGroup>()

  constructor(limits: SendBufferLimits) {
    this.#limits = limits
  }

  /**
   * Call whenever the buffer may have grown. Past a shared limit the largest buffers are discarded, which need not
   * include this one.
   */
  update(buffer: SendBuffer): void {
    const size = buffer.size()
    if (size > this.#limits.connection) return this.#discard(buffer)
    this.#enforce(this.#record(buffer, size), this.#limits.address)
    this.#enforce(this.#all, this.#limits.total)
  }

  remove(buffer: SendBuffer): void {
    this.#record(buffer, 0)
  }

  /** Records the buffer's size, and returns the group for its address. */
  #record(buffer: SendBuffer, size: number): BufferGroup {
    const group = this.#byAddress.get(buffer.address) ?? new BufferGroup()
    group.set(buffer, size)
    this.#all.set(buffer, size)
    if (group.bytes > 0) this.#byAddress.set(buffer.address, group)
    else this.#byAddress.delete(buffer.address)
    return group
  }

  #enforce(group: BufferGroup, limit: number): void {
    if (group.bytes <= limit) return
    for (const buffer of group.sizes.keys()) this.#record(buffer, buffer.size())
    for (const [largest] of [...group.sizes].toSorted(([, a], [, b]) => b - a)) {
      if (group.bytes <= CUT_TO * limit) return
      this.#discard(largest)
    }
  }

  #discard(buffer: SendBuffer): void {
    this.remove(buffer)
    buffer.discard()
  }
}
