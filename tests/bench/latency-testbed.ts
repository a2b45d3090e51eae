/** The browsers and servers of the latency benchmark, connected by a network with delay. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContext } from 'playwright-core'
import type { Machine } from '../support/browser.ts'
import { freezeMachine, thawMachine } from '../support/kill.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import { startDelayedBrowser } from './delayed-browser.ts'
import { DelayedNetwork, LOOPBACK } from './delayed-network.ts'
import type { Options } from './options.ts'
import { startSeatsSite } from './seats-site.ts'
import { startYSignaling, startYWebsocket } from './y-site.ts'

const SEATS_KINDS = ['flotilla', 'kept', 'games', 'yjs', 'y-websocket'] as const
export type SeatsKind = (typeof SEATS_KINDS)[number]
type Settings = Readonly<Record<string, string>>

export class Testbed {
  readonly options: Options
  readonly network: DelayedNetwork
  browsers!: readonly [BrowserContext, BrowserContext, BrowserContext]
  /** Flotilla's origin for tabs whose loading is not measured. */
  homeOrigin!: string
  #server!: SiteProcess
  /** The ports of the seats pages and of the server that each one uses. They are started on first use. */
  #seatsPorts: Promise<Readonly<Record<SeatsKind | 'pages', number>>> | null = null
  readonly #machines = new Map<BrowserContext, Machine>()
  readonly #cleanups: (() => unknown)[] = []

  constructor(options: Options) {
    this.options = options
    this.network = new DelayedNetwork(options.roundTrip)
  }

  /** Runs `work` in a new testbed, and closes that. `settings` are those of its server. */
  static async run<T>(options: Options, work: (testbed: Testbed) => Promise<T>, settings?: Settings): Promise<T> {
    const testbed = new Testbed(options)
    try {
      await testbed.start(settings)
      return await work(testbed)
    } finally {
      await testbed.close()
    }
  }

  async start(settings: Settings = {}): Promise<void> {
    this.#server = this.#own(
      await serveKeeper({ STUN_PORT: 'off', ...settings }, { host: LOOPBACK, port: 0, within: [] }),
    )
    this.homeOrigin = await this.newOrigin()
    const startBrowser = async (): Promise<BrowserContext> => {
      const machine = await startDelayedBrowser(this.network)
      this.#cleanups.push(() => machine.discard())
      this.#machines.set(machine.context, machine)
      return machine.context
    }
    this.browsers = [await startBrowser(), await startBrowser(), await startBrowser()]
  }

  async close(): Promise<void> {
    for (const cleanup of this.#cleanups.toReversed()) await cleanup()
    this.network.close()
  }

  /** An address of Flotilla's front page for which no browser has stored or cached anything. */
  async newOrigin(host = LOOPBACK): Promise<string> {
    return `http://${host}:${await this.network.proxy(this.#serverPort)}/`
  }

  /** The address of a seats page. The page and its server both have new origins. */
  async seatsUrl(kind: SeatsKind, room: string): Promise<string> {
    const ports = await (this.#seatsPorts ??= this.#startSeatsServers())
    const host = `${LOOPBACK}:${await this.network.proxy(ports[kind])}`
    const server = ports[kind] === this.#serverPort ? `http://${host}/flotilla/room.js` : `ws://${host}`
    return `http://${LOOPBACK}:${await this.network.proxy(ports.pages)}/${kind}?${new URLSearchParams({ room, server })}`
  }

  restartServer(): Promise<void> {
    return this.#server.restart('SIGTERM')
  }

  /** Runs `work` with another round trip. Setup uses 0 to save time. */
  async withRoundTrip<T>(roundTrip: number, work: () => Promise<T>): Promise<T> {
    const before = this.network.roundTrip
    this.network.roundTrip = roundTrip
    try {
      return await work()
    } finally {
      this.network.roundTrip = before
    }
  }

  /** Runs `work` while all processes of this browser are stopped. Its connections stay open. */
  async whileFrozen<T>(browser: BrowserContext, work: () => Promise<T>): Promise<T> {
    const machine = this.#machines.get(browser)!
    freezeMachine(machine)
    return work().finally(() => thawMachine(machine))
  }

  /** Measures as often as `--samples` says. */
  async sample<T>(measure: (nth: number) => Promise<T>): Promise<readonly T[]> {
    const samples: T[] = []
    for (let nth = 0; nth < this.options.samples; nth++) samples.push(await measure(nth))
    return samples
  }

  get #serverPort(): number {
    return Number(new URL(this.#server.url).port)
  }

  async #startSeatsServers(): Promise<Readonly<Record<SeatsKind | 'pages', number>>> {
    const folder = mkdtempSync(join(tmpdir(), 'y-websocket-'))
    this.#cleanups.push(() => rmSync(folder, { recursive: true }))
    return {
      flotilla: this.#serverPort,
      kept: this.#serverPort,
      games: this.#serverPort,
      yjs: this.#own(await startYSignaling()).port,
      'y-websocket': this.#own(await startYWebsocket(folder)).port,
      pages: this.#own(await startSeatsSite(SEATS_KINDS)).port,
    }
  }

  #own<T extends { close(): unknown }>(server: T): T {
    this.#cleanups.push(() => server.close())
    return server
  }
}
