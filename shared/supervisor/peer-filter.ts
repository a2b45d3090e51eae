/**
 * A transport that hides peers from the host: once a list's link is replaced, and between a list and a room. No frame
 * passes to or from a hidden peer, so it gets nothing by any path. HELLOs still reach every peer, and tell it why.
 */
import type { TabId, Transport, TransportListener } from '../host/ports.ts'
import { SwitchableTransport } from './switchable-transport.ts'
import { decodeHello, type Hello } from '../wire/hello.ts'

interface PeerPolicy {
  /** Called with every readable HELLO, before the host gets it. */
  handleHello(hello: Hello): void
  /** Asked before every frame. `hello` is undefined if the tab has sent no readable one. */
  allows(hello: Hello | undefined): boolean
}

export class PeerFilter extends SwitchableTransport {
  readonly #policy: PeerPolicy
  readonly #peers = new Map<TabId, { readonly hello: Hello; readonly bytes: Uint8Array }>()
  readonly #hidden = new Set<TabId>()
  #host: TransportListener | null = null

  constructor(transport: Transport, policy: PeerPolicy) {
    super(transport)
    this.#policy = policy
  }

  /** The HELLOs of all connected tabs, hidden or not. */
  get hellos(): readonly Hello[] {
    return [...this.#peers.values()].map(({ hello }) => hello)
  }

  override listen(host: TransportListener): void {
    this.#host = host
    super.listen({
      ...host,
      up: (tab, bytes) => this.#handleHello(tab, bytes, true),
      hello: (tab, bytes) => this.#handleHello(tab, bytes, false),
      down: (tab) => {
        this.#peers.delete(tab)
        if (!this.#hidden.delete(tab)) host.down(tab)
      },
      message: (tab, message) => this.#allows(tab) && host.message(tab, message),
    })
  }

  override send(tab: TabId, message: Uint8Array, mayBeLost?: boolean): void {
    if (this.#allows(tab)) super.send(tab, message, mayBeLost)
  }

  override farewell(frames: Parameters<Transport['farewell']>[0]): void {
    super.farewell(frames.filter(({ tab }) => this.#allows(tab)))
  }

  override refuse(tab: TabId, reason: string): void {
    this.#peers.delete(tab)
    super.refuse(tab, reason)
  }

  /**
   * Reports peers to the host as disconnected or connected, after the policy has changed. Must not be called within a
   * node's step.
   */
  update(): void {
    for (const [tab, { bytes }] of this.#peers) {
      if (!this.#allows(tab)) this.#hide(tab)
      else if (this.#hidden.delete(tab)) this.#host?.up(tab, bytes)
    }
  }

  #handleHello(tab: TabId, bytes: Uint8Array, isNew: boolean): void {
    const decoded = decodeHello(bytes)
    if (decoded.ok && decoded.value.tab === tab) {
      this.#peers.set(tab, { hello: decoded.value, bytes })
      this.#policy.handleHello(decoded.value)
    }
    if (!this.#allows(tab)) return isNew ? void this.#hidden.add(tab) : this.#hide(tab)
    if (this.#hidden.delete(tab) || isNew) this.#host?.up(tab, bytes)
    else this.#host?.hello(tab, bytes)
  }

  #hide(tab: TabId): void {
    if (this.#hidden.has(tab)) return
    this.#hidden.add(tab)
    this.#host?.down(tab)
  }

  #allows(tab: TabId): boolean {
    return this.#policy.allows(this.#peers.get(tab)?.hello)
  }
}
