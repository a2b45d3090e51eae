/** Detects cloned and restored profiles: a node that claims an older incarnation than one already seen (K3). */
import { TIMES } from '../limits.ts'
import type { Clock, TabId, Transport } from './ports.ts'
import type { Routes } from './routes.ts'

/** Longer than a HELLO can be in flight on a peer link that still counts as up. */
const SUSPECT_MS = 2 * TIMES.linkLost

export class CloneDetector {
  readonly #routes: Routes
  readonly #ports: { readonly clock: Clock; readonly transport: Transport }
  readonly #suspected = new Set<TabId>()

  constructor(routes: Routes, ports: { readonly clock: Clock; readonly transport: Transport }) {
    this.#routes = routes
    this.#ports = ports
  }

  /**
   * Call after every HELLO and every local node start, because one tab's HELLO can expose another tab's node as a
   * clone.
   */
  update(): void {
    for (const { tab } of this.#routes.peers) if (this.#routes.clonesOf(tab).length > 0) this.#suspect(tab)
  }

  /**
   * Allows a grace period, because a node may have moved between tabs of one machine while a HELLO was in flight. A tab
   * that still claims the node afterwards is a clone and is refused. Until then, no messages are sent to the suspected
   * nodes.
   */
  #suspect(tab: TabId): void {
    if (this.#suspected.has(tab)) return
    this.#suspected.add(tab)
    const { clock, transport } = this.#ports
    clock.wake(clock.now() + SUSPECT_MS, () => {
      this.#suspected.delete(tab)
      if (this.#routes.clonesOf(tab).length === 0) return
      this.#routes.down(tab)
      transport.refuse(tab, 'copied')
    })
  }
}
