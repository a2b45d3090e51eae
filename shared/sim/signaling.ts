/**
 * The simulated signaling server. While it is up, it connects pages to each other and reports those that have
 * disconnected.
 */
import type { Millis } from '../host/ports.ts'
import { MarkerStore } from '../marker-store.ts'
import { markerId, type MarkerPort, type MarkerWatcher } from '../wire/link-marker.ts'
import type { Prng } from './prng.ts'
import type { SimTransport, Endpoint } from './transport.ts'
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
  left({ endpoint: { tab } }: SimTransport): void {
    if (!this.isUp || !this.#reportsDepartures()) return
    for (const other of this.#transports) {
      if (other.endpoint.tab === tab) continue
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
    this.#simulation.after(this.#prng.between(...LATENCY_MS), () => to.endpoint.deliver(notify))
  }
}

interface MarkerClient {
  readonly endpoint: Endpoint
  watcher: MarkerWatcher | null
  /** Null while the page is disconnected. Messages of an earlier connection are lost. */
  connection: { unwatch(): void } | null
}

/** The part of the signaling server that holds the markers of replaced links. One serves all rooms. */
export class SimMarkerServer {
  readonly #simulation: Simulation
  readonly #prng: Prng
  readonly #clients = new Set<MarkerClient>()
  readonly #isolations = new Set<{ readonly machine: number }>()
  #store = new MarkerStore(() => this.#simulation.now)
  #isUp = true

  constructor(simulation: Simulation) {
    this.#simulation = simulation
    this.#prng = simulation.prng('markers')
  }

  /** True if the server holds the marker of this link. */
  has(secret: string): boolean {
    return this.#store.get(markerId(secret)) !== undefined
  }

  connect(endpoint: Endpoint): MarkerPort {
    const client: MarkerClient = { endpoint, watcher: null, connection: null }
    return {
      watchMarker: (watcher) => {
        client.watcher = watcher
        this.#clients.add(client)
        this.#update()
      },
      publishMarkers: (markers) =>
        this.#transmit(client, () => markers.forEach((one) => this.#store.add(one, String(endpoint.machine)))),
    }
  }

  /** Begins or ends an outage, in which the server retains its markers. */
  setUp(isUp: boolean): void {
    this.#isUp = isUp
    this.#update()
  }

  /** Loses all markers, as a server without a folder does. The pages reconnect. */
  restart(): void {
    const wasUp = this.#isUp
    this.setUp(false)
    this.#store = new MarkerStore(() => this.#simulation.now)
    this.setUp(wasUp)
  }

  /** Disconnects a machine. Returns a function that reconnects it. */
  isolate(machine: number): () => void {
    const isolation = { machine }
    this.#isolations.add(isolation)
    this.#update()
    return () => {
      this.#isolations.delete(isolation)
      this.#update()
    }
  }

  #update(): void {
    for (const client of this.#clients) {
      const { isAlive, machine } = client.endpoint
      if (!isAlive) this.#clients.delete(client)
      if (isAlive && this.#isUp && ![...this.#isolations].some((one) => one.machine === machine)) this.#join(client)
      else {
        client.connection?.unwatch()
        client.connection = null
      }
    }
  }

  #join(client: MarkerClient): void {
    const { endpoint, watcher } = client
    if (watcher === null || client.connection !== null) return
    const send = (receive: () => void): void => this.#transmit(client, () => endpoint.answer(receive))
    client.connection = { unwatch: this.#store.watch(watcher.id, (marker) => send(() => watcher.found(marker))) }
    const known = this.#store.get(watcher.id)
    // Without latency, because a real page has the answer to its join before it meets a peer.
    this.#simulation.after(0, () => known !== undefined && endpoint.answer(() => watcher.found(known)))
    send(() => watcher.connected())
  }

  #transmit(client: MarkerClient, arrive: () => void): void {
    const { connection, endpoint } = client
    if (connection === null || !endpoint.isAlive) return
    this.#simulation.after(this.#prng.between(...LATENCY_MS), () => client.connection === connection && arrive())
  }
}
