/**
 * The signaling server as pages see it. While it is up, it introduces pages to each other and reports which have left, as far as it can
 * know.
 */
import type { Millis } from '../host/ports.ts'
import type { Prng } from './prng.ts'
import type { SimTransport } from './transport.ts'
import type { Simulation } from './simulation.ts'

const NEWS: readonly [Millis, Millis] = [1, 20]
/** After an outage, the probability that a page reconnects later than others, who then see it as gone. */
const BEHIND = 0.3

export class Signaling {
  isUp = true
  readonly #simulation: Simulation
  readonly #transports: ReadonlySet<SimTransport>
  readonly #prng: Prng
  readonly #tellsWhoLeft: () => boolean

  constructor(simulation: Simulation, transports: ReadonlySet<SimTransport>, tellsWhoLeft: () => boolean) {
    this.#tellsWhoLeft = tellsWhoLeft
    this.#simulation = simulation
    this.#transports = transports
    this.#prng = simulation.prng('signaling')
  }

  joined(transport: SimTransport): void {
    if (this.isUp) this.#tell(transport)
  }

  turn(isUp: boolean): void {
    this.isUp = isUp
    for (const transport of this.#transports) {
      this.#tell(transport)
      if (isUp && this.#prng.chance(BEHIND)) this.left(transport)
    }
  }

  /** The connection ended. The page may have, too. */
  left({ station: { tab } }: SimTransport): void {
    if (!this.isUp || !this.#tellsWhoLeft()) return
    for (const other of this.#transports) {
      if (other.station.tab === tab) continue
      this.#news(other, () => {
        if (other.incoming.get(tab)?.isUp === true) other.hear((listener) => listener.left(tab))
      })
    }
  }

  #tell(transport: SimTransport): void {
    const state = this.isUp ? 'up' : 'down'
    this.#news(transport, () => transport.hear((listener) => listener.signaling(state)))
  }

  #news(to: SimTransport, hear: () => void): void {
    this.#simulation.after(this.#prng.between(...NEWS), () => to.station.deliver(hear))
  }
}
