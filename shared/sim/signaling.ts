/** The simulated signaling server. While it is up, it connects pages to each other and reports those that have disconnected. */
import type { Millis } from '../host/ports.ts'
import type { Prng } from './prng.ts'
import type { SimTransport } from './transport.ts'
import type { Simulation } from './simulation.ts'

const LATENCY_MS: readonly [Millis, Millis] = [1, 20]
/** After an outage, the probability that a page reconnects later than its peers, which then see it as gone. */
const LATE_RECONNECT = 0.3

export class Signaling {
  isUp = true
  readonly #simulation: Simulation
  readonly #transports: ReadonlySet<SimTransport>
  readonly #prng: Prng
  readonly #reportsDepartures: () => boolean

  constructor(simulation: Simulation, transports: ReadonlySet<SimTransport>, tellsWhoLeft: () => boolean) {
    this.#reportsDepartures = tellsWhoLeft
    this.#simulation = simulation
    this.#transports = transports
    this.#prng = simulation.prng('signaling')
  }

  joined(transport: SimTransport): void {
    if (this.isUp) this.#notifyState(transport)
  }

  setUp(isUp: boolean): void {
    this.isUp = isUp
    for (const transport of this.#transports) {
      this.#notifyState(transport)
      if (isUp && this.#prng.chance(LATE_RECONNECT)) this.left(transport)
    }
  }

  /** Notifies the peers that a page's signaling connection ended. The page itself may still be running. */
  left({ station: { tab } }: SimTransport): void {
    if (!this.isUp || !this.#reportsDepartures()) return
    for (const other of this.#transports) {
      if (other.station.tab === tab) continue
      this.#deliverLater(other, () => {
        if (other.incoming.get(tab)?.isUp === true) other.notify((listener) => listener.left(tab))
      })
    }
  }

  #notifyState(transport: SimTransport): void {
    const state = this.isUp ? 'up' : 'down'
    this.#deliverLater(transport, () => transport.notify((listener) => listener.signaling(state)))
  }

  #deliverLater(to: SimTransport, notify: () => void): void {
    this.#simulation.after(this.#prng.between(...LATENCY_MS), () => to.station.deliver(notify))
  }
}
