/** Test pages that use `openRoom` as a third-party app would. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from 'playwright-core'
import { attachSignaling, type AttachedSignaling, type SignalingOptions } from '../../server/attach.ts'
import { startChromium, type Machine } from './browser.ts'
import { killMachine } from './kill.ts'
import { builtPage } from './site.ts'
import { storedVoterCounts } from './stored-voters.ts'

/** The test app's `openRoom` options, as source text. Tests derive variants by string replacement. */
export const SEATS = `{
  start: { seats: {}, count: 0 },
  me: { name: new URLSearchParams(location.search).get('name') },
  commands: {
    take(state, seat, { by }) {
      if (state.seats[seat] !== undefined) return { takenBy: state.seats[seat] }
      state.seats[seat] = by
      return { yours: seat }
    },
    count: (state) => ++state.count,
    // Commands run in the tab that leads.
    where: () => new URLSearchParams(location.search).get('name'),
    refuse() { throw new Error('Not now') },
    keep: (state, what) => void (state.kept = what === 'function' ? () => {} : what),
    endless(state) { while (state.count >= 0) state.count++ },
  },
}`

export interface SomeRoom {
  readonly state: { readonly seats: Readonly<Record<string, string>>; readonly count: number }
  readonly people: readonly { readonly id: string; readonly name: string; readonly isMe: boolean }[]
  readonly waiting: { readonly for: string; readonly people?: readonly { readonly name?: string }[] } | null
  readonly do: Readonly<Record<string, (argument?: unknown) => Promise<never>>>
  readonly link: string
  goOn(): Promise<void>
  subscribe(listener: (room: SomeRoom) => void): () => void
  leave(): void
}

declare const room: SomeRoom

export class RoomTab {
  readonly name: string
  readonly page: Page

  constructor(name: string, page: Page) {
    this.name = name
    this.page = page
  }

  /** Runs a room command. Returns its result, or the error message if it rejects. */
  do(command: string, argument: unknown = null): Promise<unknown> {
    return this.page.evaluate(
      ([name, given]) => room.do[name as string]!(given).catch((error: Error) => error.message),
      [command, argument],
    )
  }

  view(): Promise<Pick<SomeRoom, 'state' | 'people' | 'waiting' | 'link'>> {
    return this.page.evaluate(() => ({
      state: room.state,
      people: room.people,
      waiting: room.waiting,
      link: room.link,
    }))
  }

  goOn(): Promise<void> {
    return this.page.evaluate(() => room.goOn())
  }
}

/** An app's own HTTP server with signaling attached, and the browsers that open the app. */
export class RoomEnvironment {
  /** The URL from which the pages import the library. By default their own server. */
  library = '/flotilla/room.js'
  /** The HTML of further pages, by path. */
  readonly pages = new Map<string, string>()
  readonly #machines = new Map<string, Machine>()
  /** The options of each app that was opened. */
  readonly #apps: string[] = []
  #signaling: AttachedSignaling | null = null
  readonly #http = createServer((request, response) =>
    response.setHeader('content-type', 'text/html').end(this.pages.get(request.url!) ?? this.#pageFor(request.url!)),
  )
  readonly #address: Promise<string>

  constructor(options: SignalingOptions = {}) {
    this.#address = this.#listen(options)
  }

  /** Opens the app in a new tab of this browser, in a new room or in that of `link`. */
  async open(machine: string, name: string, link = '', options = SEATS): Promise<RoomTab> {
    const { context } = await this.machine(machine)
    const page = await context.newPage()
    if (!this.#apps.includes(options)) this.#apps.push(options)
    await page.goto(
      `${await this.#address}?name=${name}&app=${this.#apps.indexOf(options)}${new URL(link, 'http://localhost').hash}`,
    )
    await page.evaluate(() => (window as unknown as { opened: Promise<unknown> }).opened.then(() => null))
    return new RoomTab(name, page)
  }

  async machine(name: string): Promise<Machine> {
    const machine = this.#machines.get(name) ?? (await startChromium())
    this.#machines.set(name, machine)
    return machine
  }

  async kill(name: string): Promise<void> {
    await killMachine(await this.machine(name))
  }

  async restart(name: string): Promise<void> {
    this.#machines.set(name, await startChromium({ profile: this.#machines.get(name)!.profile }))
  }

  async close(): Promise<void> {
    for (const machine of this.#machines.values()) await machine.discard().catch(() => {}) // The browser may have been killed.
    await this.#signaling?.close()
    this.#http.closeAllConnections()
    this.#http.close()
  }

  /** The server's URL, with a trailing slash. */
  get address(): Promise<string> {
    return this.#address
  }

  async #listen(options: SignalingOptions): Promise<string> {
    await builtPage()
    this.#signaling = attachSignaling(this.#http, options)
    await new Promise<void>((resolve) => this.#http.listen(0, 'localhost', resolve))
    return `http://localhost:${(this.#http.address() as AddressInfo).port}/`
  }

  #pageFor(url: string): string {
    const app = this.#apps[Number(new URL(url, 'http://localhost').searchParams.get('app'))]
    return `<!doctype html><title>App</title><link rel="icon" href="data:," /><script type="module">
    import { openRoom } from '${this.library}'
    window.openRoom = openRoom
    window.opened = openRoom(${app}).then((room) => (window.room = room))
  </script>`
  }
}

/** Waits until every tab has stored a configuration with this many voters, and no tab waits for anybody. */
export async function settled(tabs: readonly RoomTab[], { voters }: { readonly voters: number }): Promise<void> {
  for (const tab of tabs) {
    await until(`${tab.name} knows ${voters} voters`, async () => (await storedVoterCounts(tab.page)).includes(voters))
    await until(`${tab.name} waits for nobody`, async () => (await tab.view()).waiting === null)
  }
}

/** Polls the condition until it holds, for up to a minute. */
export async function until(what: string, condition: () => Promise<boolean>): Promise<void> {
  const end = performance.now() + 60_000
  while (!(await condition())) {
    if (performance.now() > end) throw new Error(`not within a minute: ${what}`)
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
}
