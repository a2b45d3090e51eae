/**
 * Direct connections between tabs in this process. Signaling uses the real server, as in browsers, and frames then pass
 * in memory.
 */
import {
  DIRECT_CAPACITY,
  type Channel,
  type ChannelEvents,
  type ChannelSignal,
  type OpenChannel,
} from '../../shared/mesh/types.ts'
import { fakeSdp, endpointOf } from './fake-sdp.ts'

const ends = new Map<number, LinkEnd>()
let opened = 0

export const openDirect: OpenChannel = ({ initiator }, events) => new LinkEnd(initiator, events)

class LinkEnd implements Channel {
  readonly capacity = DIRECT_CAPACITY
  readonly #events: ChannelEvents
  readonly #number = (opened += 1)
  #other: LinkEnd | null = null
  #isClosed = false

  constructor(initiator: boolean, events: ChannelEvents) {
    this.#events = events
    ends.set(this.#number, this)
    if (initiator) this.#defer(() => events.signal({ type: 'offer', sdp: fakeSdp(this.#number) }))
  }

  signal(signal: ChannelSignal): void {
    if (signal.type === 'candidate') return
    const other = ends.get(endpointOf(signal.sdp))
    if (other === undefined) return
    if (signal.type === 'offer') {
      return this.#defer(() => this.#events.signal({ type: 'answer', sdp: fakeSdp(this.#number) }))
    }
    this.#join(other)
    other.#join(this)
  }

  send(frame: Uint8Array): boolean {
    const other = this.#other
    if (this.#isClosed || other === null) return false
    const copy = frame.slice()
    other.#defer(() => other.#events.frame(copy))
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
    other.#defer(() => {
      other.#end()
      other.#events.closed()
    })
  }

  finish(): void {
    this.destroy()
  }

  #join(other: LinkEnd): void {
    this.#other = other
    this.#defer(() => this.#events.opened())
  }

  #end(): void {
    this.#isClosed = true
    this.#other = null
    ends.delete(this.#number)
  }

  #defer(action: () => void): void {
    setImmediate(() => {
      if (!this.#isClosed) action()
    })
  }
}
