/** Runs a scripted cluster with message latency. The clock jumps to the next delivery or timer. */
import { LIMITS } from '../../shared/limits.ts'
import type { Message } from '../../shared/raft/messages.ts'
import { wakeAt } from '../../shared/raft/adaptive-timeout.ts'
import type { Millis, NodeId } from '../../shared/raft/types.ts'
import type { Cluster } from './cluster.ts'

/** Returns a message's delay, or null if the message is lost. */
export type LatencyModel = (message: Message) => Millis | null

const EVENTS_MAX = 100_000

/** FIFO links with limited bandwidth, in bytes per millisecond: each message waits for the earlier ones on its link. */
export function limitedBandwidth(cluster: Cluster, bytesPerMs: number, oneWay: Millis): LatencyModel {
  const freeAt = new Map<string, Millis>()
  return (message) => {
    const link = `${message.from} ${message.to}`
    const end = Math.max(cluster.now, freeAt.get(link) ?? 0) + sizeOf(message) / bytesPerMs
    freeAt.set(link, end)
    return end - cluster.now + oneWay
  }
}

/** Like `limitedBandwidth`, but messages that fit into one frame do not wait for larger ones, as on real peer links. */
export function twoLanes(cluster: Cluster, bytesPerMs: number, oneWay: Millis): LatencyModel {
  const large = limitedBandwidth(cluster, bytesPerMs, oneWay)
  const small = limitedBandwidth(cluster, bytesPerMs, oneWay)
  return (message) => (sizeOf(message) < LIMITS.frameBytes ? small(message) : large(message))
}

/** The approximate encoded size in bytes. */
function sizeOf(message: Message): number {
  if (message.type === 'InstallSnapshot') return 100 + message.bytes.length
  if (message.type !== 'AppendEntries') return 100
  return message.entries.reduce(
    (size, { body }) => size + 50 + (body.type === 'command' ? body.command.bytes.length : 0),
    100,
  )
}

export class DelayedNetwork {
  way: LatencyModel
  /** The delay of a node's timers. */
  late: (id: NodeId) => Millis = () => 0
  readonly #cluster: Cluster
  #inFlight: { readonly message: Message; readonly at: Millis }[] = []

  constructor(cluster: Cluster, way: LatencyModel) {
    this.#cluster = cluster
    this.way = way
  }

  pass(ms: Millis): this {
    const cluster = this.#cluster
    const end = cluster.now + ms
    for (let count = 0; ; count++) {
      if (count > EVENTS_MAX) throw new Error('too many events: the cluster never becomes idle')
      this.#scheduleQueued()
      const arrival = this.#inFlight.toSorted((a, b) => a.at - b.at)[0]
      const nextToWake = cluster.ids
        .filter((id) => !cluster.isDown(id))
        .toSorted((a, b) => this.#wakeTime(a) - this.#wakeTime(b))[0]!
      const next = Math.min(arrival?.at ?? Infinity, this.#wakeTime(nextToWake))
      if (next > end) break
      cluster.now = Math.max(cluster.now, next)
      if (arrival?.at === next) {
        this.#inFlight = this.#inFlight.filter((one) => one !== arrival)
        cluster.receive(arrival.message)
      } else cluster.act(nextToWake, { type: 'wake' })
    }
    cluster.now = end
    return this
  }

  #wakeTime(id: NodeId): Millis {
    return wakeAt(this.#cluster.node(id)) + this.late(id)
  }

  #scheduleQueued(): void {
    const { network, now } = this.#cluster
    while (network.queue.length > 0) {
      const message = network.take(0)
      const delay = this.way(message)
      if (delay !== null) this.#inFlight.push({ message, at: now + delay })
    }
  }
}
