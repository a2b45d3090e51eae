/** A page on a keyed mesh with a modelled socket, and the ways in which it is hidden, suspended and ended. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Mesh } from '../../../shared/mesh/mesh.ts'
import { keyedMesh } from '../../../shared/mesh/secure-mesh.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { RunningMember } from '../../../shared/supervisor/connect.ts'
import type { MeshNetwork } from '../mesh/network.ts'
import { KEYS } from './secret.ts'
import type { AppendStage } from './server.ts'
import { SimSocket, type Route } from './socket.ts'

export interface TabNetwork {
  readonly simulation: Simulation
  readonly directLinks: MeshNetwork
  routeOf(machine: number): Route
  reached(stage: AppendStage): void
}

export function connectPage(network: TabNetwork, page: SimPage): { readonly mesh: Mesh; readonly socket: SimSocket } {
  const socket = new SimSocket(network, page, network.routeOf(page.machine))
  const mesh = keyedMesh({
    ...network.directLinks.attach(page),
    tab: page.tab,
    clock: page.clock,
    keys: KEYS,
    openSignaling: (events) => {
      socket.open(events)
      return {
        signal: (to, bytes) => socket.signal(to, bytes),
        retryNow() {},
        close: () => socket.close(),
        store: socket.store,
      }
    },
  })
  return { mesh, socket }
}

export abstract class ConnectedTab {
  readonly page: SimPage
  readonly socket: SimSocket
  /** Null while the page loads. */
  abstract readonly client: RunningMember | null
  readonly #simulation: Simulation

  constructor(simulation: Simulation, page: SimPage, socket: SimSocket) {
    this.#simulation = simulation
    this.page = page
    this.socket = socket
  }

  /** As a phone is locked: the page becomes hidden, and is suspended after this long, without `pagehide`. */
  sleep(after: Millis): void {
    this.setHidden(true)
    this.#simulation.after(after, () => this.page.isAlive && this.page.seat.isHidden === true && this.page.freeze())
  }

  close(): void {
    if (this.page.isFrozen) return this.crash()
    this.handlePageHide()
    this.page.leave()
  }

  /** As a list's page handles `freeze` (K5b). */
  suspend(): void {
    this.handlePageHide()
    this.page.suspend()
  }

  crash(): void {
    this.page.crash()
    this.socket.reset()
  }

  thaw(): void {
    if (this.page.isFrozen) {
      this.page.thaw()
      this.page.deliver(() => this.client?.suspended())
    }
    if (this.page.seat.isHidden === true) this.setHidden(false)
  }

  setHidden(isHidden: boolean): void {
    this.page.seat.isHidden = isHidden
    this.#simulation.trace(this.page.name, isHidden ? 'is hidden' : 'is visible')
    this.page.deliver(() => {
      this.client?.host.announce()
      if (!isHidden) this.client?.host.idle.recordActivity()
      this.handleVisibilityChange()
    })
  }

  /** Runs before the page's own member leaves. */
  protected abstract handlePageHide(): void

  protected handleVisibilityChange(): void {}
}
