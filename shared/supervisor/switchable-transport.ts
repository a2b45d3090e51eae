/**
 * A transport whose listener can be replaced. Peer links stay up when the tab switches clusters, and their state is
 * replayed to the new listener.
 */
import type { TabId, Transport, TransportListener } from '../host/ports.ts'

export class SwitchableTransport implements Transport {
  readonly #transport: Transport
  #listener: TransportListener | null = null
  /** The last HELLO of each connected tab. */
  readonly #hellos = new Map<TabId, Uint8Array>()
  #signaling: 'up' | 'down' = 'down'
  /**
   * The tab that refused this page because its build is too old. The refusal holds in every cluster, and the link is
   * never retried.
   */
  #refusedBy: TabId | null = null

  constructor(transport: Transport) {
    this.#transport = transport
  }

  listen(listener: TransportListener): void {
    const isFirst = this.#listener === null
    this.#listener = listener
    if (isFirst) return this.#transport.listen(this.#forwardingListener())
    this.rest([])
    // Replay asynchronously, because the new listener is still being constructed.
    void Promise.resolve().then(() => {
      if (this.#listener !== listener) return
      listener.signaling(this.#signaling)
      if (this.#refusedBy !== null) listener.refused(this.#refusedBy, 'protocol')
      for (const [tab, hello] of this.#hellos) listener.up(tab, hello)
    })
  }

  setHello(hello: Uint8Array, canWait?: boolean): void {
    this.#transport.setHello(hello, canWait)
  }

  send(tab: TabId, message: Uint8Array, mayBeLost?: boolean): void {
    this.#transport.send(tab, message, mayBeLost)
  }

  sendLowPriority(tab: TabId, message: Uint8Array): boolean {
    return this.#transport.sendLowPriority?.(tab, message) === true
  }

  farewell(frames: Parameters<Transport['farewell']>[0]): void {
    this.#transport.farewell(frames)
  }

  refuse(tab: TabId, reason: string): void {
    this.#hellos.delete(tab)
    this.#transport.refuse(tab, reason)
  }

  cut(tabs: readonly TabId[]): void {
    this.#transport.cut(tabs)
  }

  heal(): void {
    this.#transport.heal()
  }

  rest(tabs: readonly TabId[]): void {
    this.#transport.rest?.(tabs)
  }

  vote(votes: boolean, leads?: boolean): void {
    this.#transport.vote?.(votes, leads)
  }

  sendEarly(message: Uint8Array, except?: ReadonlySet<TabId>): TabId | null {
    return this.#transport.sendEarly?.(message, except) ?? null
  }

  broadcastEarly(message: Uint8Array): readonly TabId[] {
    return this.#transport.broadcastEarly?.(message) ?? []
  }

  fragmentsFrom(tab: TabId): number {
    return this.#transport.fragmentsFrom?.(tab) ?? 0
  }

  get isConnecting(): boolean {
    return this.#transport.isConnecting === true
  }

  get isUnauthorized(): boolean {
    return this.#transport.isUnauthorized === true
  }

  close(): void {
    this.#transport.close()
  }

  #forwardingListener(): TransportListener {
    return {
      up: (tab, hello) => {
        this.#hellos.set(tab, hello)
        this.#listener?.up(tab, hello)
      },
      hello: (tab, hello) => {
        this.#hellos.set(tab, hello)
        this.#listener?.hello(tab, hello)
      },
      down: (tab) => {
        this.#hellos.delete(tab)
        this.#listener?.down(tab)
      },
      message: (tab, message) => this.#listener?.message(tab, message),
      refused: (tab, reason) => {
        this.#hellos.delete(tab)
        if (reason === 'protocol') this.#refusedBy = tab
        this.#listener?.refused(tab, reason)
      },
      signaling: (state) => {
        this.#signaling = state
        this.#listener?.signaling(state)
      },
      joined: (tab) => this.#listener?.joined?.(tab),
      left: (tab) => this.#listener?.left(tab),
    }
  }
}
