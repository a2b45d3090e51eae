/** Applies the server's real rate limits to the signals of devices behind one IP address, and counts them. */
import { SERVER_LIMITS } from '../../../server/signaling/limits.ts'
import type { TabId } from '../../../shared/host/ports.ts'
import { isKeeper } from '../../../shared/mesh/tab-id.ts'
import { signalCost } from '../../../shared/signaling.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { take, type Bucket } from '../../../shared/token-bucket.ts'
import type { Endpoint } from '../encrypted/server.ts'

export class SignalMeter {
  /** Includes the signals to and from a keeper. */
  count = 0
  /** The senders and receivers of the signals since this was last cleared. */
  readonly pairs: (readonly [TabId, TabId])[] = []
  readonly #simulation: Simulation
  readonly #tokens = new Map<TabId, Bucket>()
  #bytes: Bucket | undefined

  constructor(simulation: Simulation, server: Endpoint) {
    this.#simulation = simulation
    const takeSeat = server.takeSeat.bind(server)
    server.takeSeat = (tab, listener) => {
      const seat = takeSeat(tab, listener)
      const signal = (to: TabId, bytes: Uint8Array): void => {
        this.#charge(tab, to, bytes.length)
        seat.signal(to, bytes)
      }
      return { ...seat, signal }
    }
  }

  #charge(from: TabId, to: TabId, size: number): void {
    const { now } = this.#simulation
    this.count++
    this.pairs.push([from, to])
    // An encrypted keeper's signals belong to its holder's stream, which is delayed instead of refused.
    if (isKeeper(from)) return
    const tokens = take(this.#tokens.get(from), SERVER_LIMITS.signals, now, signalCost(size))
    const bytes = take(this.#bytes, SERVER_LIMITS.addressBytes, now, size)
    if (tokens === null || bytes === null) {
      return this.#simulation.fail('a group meets no rate limit', tokens === null ? `signals of ${from}` : 'bytes')
    }
    this.#tokens.set(from, tokens)
    this.#bytes = bytes
  }
}
