/** The links of a page. They stay up when the list goes on in another cluster, and the next listener is told about them. */
import type { TabId, Transport, TransportListener } from '../host/ports.ts'

export class SwitchableTransport implements Transport {
  readonly #transport: Transport
  #listener: TransportListener | null = null
  /** The last HELLO of each connected tab. */
  readonly #up = new Map<TabId, Uint8Array>()
  #signaling: 'up' | 'down' = 'down'
  /** The tab that refused this page because its build is too old. That stays true in every cluster, and no link to it is tried again. */
  #refusedBy: TabId | null = null

  constructor(transport: Transport) {
    this.#transport = transport
  }

  listen(listener: TransportListener): void {
    const isFirst = this.#listener === null
    this.#listener = listener
    if (isFirst) return this.#transport.listen(this.#relay())
    this.rest([])
    // Not within this call, because the new listener is still being created.
    void Promise.resolve().then(() => {
      if (this.#listener !== listener) return
      listener.signaling(this.#signaling)
      if (this.#refusedBy !== null) listener.refused(this.#refusedBy, 'protocol')
      for (const [tab, hello] of this.#up) listener.up(tab, hello)
    })
  }

  setHello(hello: Uint8Array, canWait?: boolean): void {
    this.#transport.setHello(hello, canWait)
  }

  send(tab: TabId, message: Uint8Array, mayBeLost?: boolean): void {
    this.#transport.send(tab, message, mayBeLost)
  }

  farewell(frames: Parameters<Transport['farewell']>[0]): void {
    this.#transport.farewell(frames)
  }

  refuse(tab: TabId, reason: string): void {
    this.#up.delete(tab)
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

  vote(votes: boolean): void {
    this.#transport.vote?.(votes)
  }

  close(): void {
    this.#transport.close()
  }

  #relay(): TransportListener {
    return {
      up: (tab, hello) => {
        this.#up.set(tab, hello)
        this.#listener?.up(tab, hello)
      },
      hello: (tab, hello) => {
        this.#up.set(tab, hello)
        this.#listener?.hello(tab, hello)
      },
      down: (tab) => {
        this.#up.delete(tab)
        this.#listener?.down(tab)
      },
      message: (tab, message) => this.#listener?.message(tab, message),
      refused: (tab, reason) => {
        this.#up.delete(tab)
        if (reason === 'protocol') this.#refusedBy = tab
        this.#listener?.refused(tab, reason)
      },
      signaling: (state) => {
        this.#signaling = state
        this.#listener?.signaling(state)
      },
      left: (tab) => this.#listener?.left(tab),
    }
  }
}
