/** One end of a data channel in a simulated world: in order, without loss, and held up for as long as its network is cut. */
import { DIRECT_CAPACITY, DRAINED_BYTES, type Channel, type ChannelEvents, type ChannelSignal } from '../../../shared/mesh/types.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { Station } from '../../../shared/sim/transport.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { describe, endOf } from '../../support/descriptions.ts'

export interface Air {
  readonly simulation: Simulation
  /** All that are open or may be. */
  readonly channels: Set<SimChannel>
  passes(from: Station, to: Station): boolean
  delay(from: Station, to: Station): Millis
  handshake(): Millis
}

/** As in browsers: ICE misses the other side, then gives it up. */
const ICE = { missedAfter: 5_000, lostAfter: 30_000 } as const
const CHECK_EVERY: Millis = 50

let count = 0

export class SimChannel implements Channel {
  readonly capacity = DIRECT_CAPACITY
  readonly station: Station
  /** What it sends from now on is lost. */
  isMute = false
  readonly #air: Air
  readonly #events: ChannelEvents
  readonly #number = ++count
  #other: SimChannel | null = null
  #isOver = false
  #cutSince: Millis | null = null
  /** On their way to the other end. */
  #waiting: { readonly at: Millis; readonly bytes: number; readonly arrive: () => void }[] = []
  #load = 0
  #lastAt: Millis = 0

  constructor(air: Air, station: Station, initiator: boolean, events: ChannelEvents) {
    this.#air = air
    this.station = station
    this.#events = events
    air.channels.add(this)
    if (initiator) this.#later(1, () => events.signal({ type: 'offer', sdp: describe(this.#number) }))
  }

  send(frame: Uint8Array): boolean {
    if (this.#isOver || this.#other === null) return false
    const [copy, other] = [frame.slice(), this.#other]
    this.#put(copy.byteLength, () => !other.#isOver && other.#events.frame(copy))
    return true
  }

  buffered(): number {
    return this.#load
  }

  signal(signal: ChannelSignal): void {
    if (signal.type === 'candidate') return
    const other = [...this.#air.channels].find((one) => one.#number === endOf(signal.sdp))
    if (other === undefined) return
    if (signal.type === 'offer') this.#later(1, () => this.#events.signal({ type: 'answer', sdp: describe(this.#number) }))
    else this.#air.simulation.after(this.#air.handshake(), () => this.#meet(other))
  }

  isConnected(): boolean {
    return this.#other !== null && (this.#cutSince === null || this.#air.simulation.now - this.#cutSince < ICE.missedAfter)
  }

  destroy(): void {
    if (this.#isOver) return
    const other = this.#other
    if (other !== null) this.#put(0, () => other.#close())
    this.#end()
  }

  finish(): void {
    this.destroy()
  }

  /** Something changed about who reaches whom. */
  look(): void {
    const other = this.#other
    if (other === null) return
    this.#flow()
    const isCut = !other.station.isAlive || !this.#air.passes(this.station, other.station) || !this.#air.passes(other.station, this.station)
    if (!isCut) this.#cutSince = null
    else if (this.#cutSince === null) {
      const since = (this.#cutSince = this.#air.simulation.now)
      this.#air.simulation.after(ICE.lostAfter, () => this.#cutSince === since && this.station.deliver(() => this.#close()))
    }
  }

  /** Tries until one side gives up. */
  #meet(other: SimChannel): void {
    if (this.#isOver || other.#isOver || !this.station.isAlive || !other.station.isAlive) return
    const ends = [this.station, other.station] as const
    if (!this.#air.passes(...ends) || !this.#air.passes(ends[1], ends[0]))
      return void this.#air.simulation.after(CHECK_EVERY, () => this.#meet(other))
    this.#other = other
    other.#other = this
    for (const end of [this, other]) end.#later(0, () => end.#events.opened())
  }

  #put(bytes: number, arrive: () => void): void {
    if (this.isMute) return
    const at = Math.max(this.#lastAt, this.#air.simulation.now + this.#air.delay(this.station, this.#other!.station))
    this.#lastAt = at
    this.#load += bytes
    this.#waiting.push({ at, bytes, arrive })
    this.#air.simulation.at(at, () => this.#flow())
  }

  #flow(): void {
    const { station } = this.#other!
    const before = this.#load
    while (this.#waiting.length > 0 && this.#waiting[0]!.at <= this.#air.simulation.now && this.#air.passes(this.station, station)) {
      const { bytes, arrive } = this.#waiting.shift()!
      this.#load -= bytes
      station.deliver(arrive)
    }
    if (before > DRAINED_BYTES && this.#load <= DRAINED_BYTES) this.#later(0, () => this.#events.drained())
  }

  #later(delay: Millis, tell: () => void): void {
    this.#air.simulation.after(delay, () => this.station.deliver(() => !this.#isOver && tell()))
  }

  /** The browser gives it up. */
  #close(): void {
    if (this.#isOver) return
    this.#end()
    this.#events.closed()
  }

  #end(): void {
    this.#isOver = true
    this.#air.channels.delete(this)
  }
}
