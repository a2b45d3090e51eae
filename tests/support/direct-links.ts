/** Direct links between tabs of this process. They meet over the real signaling server, as in browsers. Frames then pass in memory. */
import { DIRECT_CAPACITY, type Channel, type ChannelEvents, type ChannelSignal, type OpenChannel } from '../../shared/mesh/types.ts'
import { describe, endOf } from './descriptions.ts'

const ends = new Map<number, LinkEnd>()
let opened = 0

export const openDirect: OpenChannel = ({ initiator }, events) => new LinkEnd(initiator, events)

class LinkEnd implements Channel {
  readonly capacity = DIRECT_CAPACITY
  readonly #events: ChannelEvents
  readonly #number = (opened += 1)
  #other: LinkEnd | null = null
  #isOver = false

  constructor(initiator: boolean, events: ChannelEvents) {
    this.#events = events
    ends.set(this.#number, this)
    if (initiator) this.#later(() => events.signal({ type: 'offer', sdp: describe(this.#number) }))
  }

  signal(signal: ChannelSignal): void {
    if (signal.type === 'candidate') return
    const other = ends.get(endOf(signal.sdp))
    if (other === undefined) return
    if (signal.type === 'offer') return this.#later(() => this.#events.signal({ type: 'answer', sdp: describe(this.#number) }))
    this.#join(other)
    other.#join(this)
  }

  send(frame: Uint8Array): boolean {
    const other = this.#other
    if (this.#isOver || other === null) return false
    const copy = frame.slice()
    other.#later(() => other.#events.frame(copy))
    return true
  }

  buffered(): number {
    return 0
  }

  isConnected(): boolean {
    return this.#other !== null
  }

  destroy(): void {
    const other = this.#other
    this.#end()
    if (other === null) return
    other.#later(() => {
      other.#end()
      other.#events.closed()
    })
  }

  finish(): void {
    this.destroy()
  }

  #join(other: LinkEnd): void {
    this.#other = other
    this.#later(() => this.#events.opened())
  }

  #end(): void {
    this.#isOver = true
    this.#other = null
    ends.delete(this.#number)
  }

  #later(action: () => void): void {
    setImmediate(() => {
      if (!this.#isOver) action()
    })
  }
}
