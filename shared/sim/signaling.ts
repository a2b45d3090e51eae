/**
 * The signaling server as pages see it. While it is up, it introduces pages to each other and reports which have left, as far as it can
 * know.
 */
import type { Millis } from '../host/ports.ts'
import type { Dice } from './prng.ts'
import type { SimTransport } from './transport.ts'
import type { World } from './simulation.ts'

const NEWS: readonly [Millis, Millis] = [1, 20]
/** After an outage, the probability that a page reconnects later than others, who then see it as gone. */
const BEHIND = 0.3

export class Signaling {
  isUp = true
  readonly #world: World
  readonly #transports: ReadonlySet<SimTransport>
  readonly #dice: Dice
  readonly #tellsWhoLeft: () => boolean

  constructor(world: World, transports: ReadonlySet<SimTransport>, tellsWhoLeft: () => boolean) {
    this.#tellsWhoLeft = tellsWhoLeft
    this.#world = world
    this.#transports = transports
    this.#dice = world.dice('signaling')
  }

  joined(transport: SimTransport): void {
    if (this.isUp) this.#tell(transport)
  }

  turn(isUp: boolean): void {
    this.isUp = isUp
    for (const transport of this.#transports) {
      this.#tell(transport)
      if (isUp && this.#dice.chance(BEHIND)) this.left(transport)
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
    this.#world.after(this.#dice.between(...NEWS), () => to.station.deliver(hear))
  }
}
