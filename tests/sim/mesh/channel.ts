/** One end of a simulated data channel: ordered, lossless, and stalled while its network path is cut. */
import {
  DIRECT_CAPACITY,
  DRAINED_BYTES,
  type Channel,
  type ChannelEvents,
  type ChannelSignal,
} from '../../../shared/mesh/types.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { Endpoint } from '../../../shared/sim/transport.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { fakeSdp, endpointOf } from '../../support/fake-sdp.ts'

export interface ChannelNetwork {
  readonly simulation: Simulation
  /** All channels that are open or still connecting. */
  readonly channels: Set<SimChannel>
  passes(from: Endpoint, to: Endpoint): boolean
  /** When a frame of this size arrives if it is sent now. */
  arrival(from: Endpoint, to: Endpoint, bytes: number): Millis
  handshake(): Millis
}

/** ICE timeouts as in browsers: the connection counts as disconnected first, and later as failed. */
const ICE = { missedAfter: 5_000, lostAfter: 30_000 } as const
const CHECK_EVERY: Millis = 50

let count = 0

export class SimChannel implements Channel {
  readonly capacity = DIRECT_CAPACITY
  readonly endpoint: Endpoint
  /** Everything sent from now on is lost. */
  isMute = false
  readonly #network: ChannelNetwork
  readonly #events: ChannelEvents
  readonly #number = ++count
  #other: SimChannel | null = null
  #isOver = false
  #cutSince: Millis | null = null
  /** Frames in flight to the other end. */
  #inFlight: { readonly at: Millis; readonly bytes: number; readonly arrive: () => void }[] = []
  #bufferedBytes = 0
  #lastAt: Millis = 0

  constructor(network: ChannelNetwork, endpoint: Endpoint, initiator: boolean, events: ChannelEvents) {
    this.#network = network
    this.endpoint = endpoint
    this.#events = events
    network.channels.add(this)
    if (initiator) this.#later(1, () => events.signal({ type: 'offer', sdp: fakeSdp(this.#number) }))
  }

  send(frame: Uint8Array): boolean {
    if (this.#isOver || this.#other === null) return false
    const [copy, other] = [frame.slice(), this.#other]
    this.#enqueue(copy.byteLength, () => !other.#isOver && other.#events.frame(copy))
    return true
  }

  buffered(): number {
    return this.#bufferedBytes
  }

  signal(signal: ChannelSignal): void {
    if (signal.type === 'candidate') return
    const other = [...this.#network.channels].find((one) => one.#number === endpointOf(signal.sdp))
    if (other === undefined) return
    if (signal.type === 'offer') {
      this.#later(1, () => this.#events.signal({ type: 'answer', sdp: fakeSdp(this.#number) }))
    } else this.#network.simulation.after(this.#network.handshake(), () => this.#connect(other))
  }

  isConnected(): boolean {
    return (
      this.#other !== null &&
      (this.#cutSince === null || this.#network.simulation.now - this.#cutSince < ICE.missedAfter)
    )
  }

  destroy(): void {
    if (this.#isOver) return
    const other = this.#other
    if (other !== null) this.#enqueue(0, () => other.#close())
    this.#end()
  }

  finish(): void {
    this.destroy()
  }

  /** Closes this end if its path is cut, as a browser does at once when its network interface goes away. */
  closeIfCut(): void {
    if (this.#cutSince !== null) this.endpoint.deliver(() => this.#close())
  }

  /** Re-evaluates the connection. Call it whenever reachability has changed. */
  update(): void {
    const other = this.#other
    if (other === null) return
    this.#flush()
    const isCut =
      !other.endpoint.isAlive ||
      !this.#network.passes(this.endpoint, other.endpoint) ||
      !this.#network.passes(other.endpoint, this.endpoint)
    if (!isCut) this.#cutSince = null
    else if (this.#cutSince === null) {
      const since = (this.#cutSince = this.#network.simulation.now)
      this.#network.simulation.after(
        ICE.lostAfter,
        () => this.#cutSince === since && this.endpoint.deliver(() => this.#close()),
      )
    }
  }

  /** Connects the two ends, retrying until one of them gives up. */
  #connect(other: SimChannel): void {
    if (this.#isOver || other.#isOver || !this.endpoint.isAlive || !other.endpoint.isAlive) return
    const ends = [this.endpoint, other.endpoint] as const
    if (!this.#network.passes(...ends) || !this.#network.passes(ends[1], ends[0])) {
      return void this.#network.simulation.after(CHECK_EVERY, () => this.#connect(other))
    }
    this.#other = other
    other.#other = this
    for (const end of [this, other]) end.#later(0, () => end.#events.opened())
  }

  #enqueue(bytes: number, arrive: () => void): void {
    if (this.isMute) return
    const at = Math.max(this.#lastAt, this.#network.arrival(this.endpoint, this.#other!.endpoint, bytes))
    this.#lastAt = at
    this.#bufferedBytes += bytes
    this.#inFlight.push({ at, bytes, arrive })
    this.#network.simulation.at(at, () => this.#flush())
  }

  #flush(): void {
    const { endpoint } = this.#other!
    const before = this.#bufferedBytes
    while (
      this.#inFlight.length > 0 &&
      this.#inFlight[0]!.at <= this.#network.simulation.now &&
      this.#network.passes(this.endpoint, endpoint)
    ) {
      const { bytes, arrive } = this.#inFlight.shift()!
      this.#bufferedBytes -= bytes
      endpoint.deliver(arrive)
    }
    if (before > DRAINED_BYTES && this.#bufferedBytes <= DRAINED_BYTES) this.#later(0, () => this.#events.drained())
  }

  #later(delay: Millis, notify: () => void): void {
    this.#network.simulation.after(delay, () => this.endpoint.deliver(() => !this.#isOver && notify()))
  }

  /** Closes the channel from the browser's side, and notifies its owner. */
  #close(): void {
    if (this.#isOver) return
    this.#end()
    this.#events.closed()
  }

  #end(): void {
    this.#isOver = true
    this.#network.channels.delete(this)
  }
}
