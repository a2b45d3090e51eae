/**
 * Tabs on machines of their own, with the real page, nodes and links between them, in virtual time: only the screen,
 * the disk and the network are simulated. A message and a save take a millisecond each. Everything that a tab does is
 * counted.
 */
import { vi } from 'vitest'
import { MemoryDisk, MemoryOutbox, MemoryRegistry, MemoryStorage } from '../../shared/adapters/memory-storage.ts'
import type * as LaterMeshes from '../../client/network/lazy-mesh.ts'
import { lists } from '../../client/state/list-api.ts'
import { Page } from '../../client/state/page.svelte.ts'
import type { Browser } from '../../client/tab/browser.ts'
import type { Item } from '../../client/view.ts'
import type { Disk, Journal } from '../../shared/host/ports.ts'
import { FakeNetwork } from '../support/fake-network.ts'
import type { FakeNetworkTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'

/** What a tab has done since it was opened. */
export interface Costs {
  /** Sent to other tabs over data channels. */
  readonly frames: number
  readonly bytes: number
  /** Transactions of the journal, and what they wrote. */
  readonly saves: number
  readonly saved: number
  /** Other transactions: what the browser remembers about the list, its nodes and the user's pending edits. */
  readonly notes: number
  /** Steps of the core. */
  readonly turns: number
  /** How often the page's view was built, and how many of its items were new objects, which the page draws again. */
  readonly views: number
  readonly rows: number
}

const SAVE_MS = 1
/** Divides a second, so that every second begins with an animation frame. */
const FRAME_MS = 20

/** The tab that is being opened. */
let opening: FakeNetworkTab | null = null

vi.mock('../../client/network/lazy-mesh.ts', async (original): Promise<typeof LaterMeshes> => {
  const { LazyMesh } = await original<typeof LaterMeshes>()
  return {
    LazyMesh,
    newTab: () => opening!.tab,
    openLazyMesh: ({ clock }) => new LazyMesh(() => Promise.resolve(opening!.mesh), clock),
    supportsWebRtc: () => true,
  }
})

export class CountedSimulation {
  readonly clock = new MemoryClock()
  readonly #network = new FakeNetwork(this.clock)

  /** `roundTrip`: see `FakeNetwork.roundTrip`. */
  constructor(roundTrip: number | null = null) {
    this.#network.roundTrip = roundTrip
    // A constant, so that one more random draw in the code changes no other count.
    this.clock.random = () => 0.5
    stubBrowser(this.clock)
  }

  /** The first tab, which creates the list. */
  async createList(items: readonly string[]): Promise<CountedTab> {
    const tab = this.#place()
    const first = items.map((text) => ({ text, done: false }))
    const founded = await this.#during(lists.createList(tab.browser, 'Camping', false, first))
    if (!founded.ok) throw new Error(founded.error.type)
    location.hash = founded.value
    return this.#load(tab)
  }

  /** Another tab, on a machine of its own. */
  async open(): Promise<CountedTab> {
    return this.#load(this.#place())
  }

  #place(): CountedTab {
    return new CountedTab(this.clock, this.#network.place('abcdefghijklmnop'[this.#network.tabs.size]!))
  }

  async #load(tab: CountedTab): Promise<CountedTab> {
    opening = tab.peer
    tab.load()
    await this.until(() => tab.page!.open !== null)
    return tab
  }

  async until(isSo: () => boolean): Promise<void> {
    const latest = this.clock.now() + 60_000
    while (!isSo()) {
      if (this.clock.now() > latest) throw new Error('it never happens')
      await new Promise((resolve) => setImmediate(resolve))
      await this.clock.pass(1)
    }
  }

  async #during<T>(work: Promise<T>): Promise<T> {
    let isDone = false
    void work.finally(() => (isDone = true))
    await this.until(() => isDone)
    return work
  }
}

export class CountedTab {
  readonly browser: Browser
  readonly peer: FakeNetworkTab
  page: Page | null = null
  /** Whether the page has drawn the list and accepts edits. */
  isEditable = false
  readonly #own = { saves: 0, saved: 0, notes: 0, turns: 0, views: 0, rows: 0 }
  #drawn: ReadonlySet<Item> = new Set()

  constructor(clock: MemoryClock, peer: FakeNetworkTab) {
    this.peer = peer
    const id = peer.tab.repeat(32)
    const storage = new MemoryStorage()
    Object.assign(storage, { machine: id, person: { id, name: '' } })
    const noted = <T extends object>(port: T): T =>
      counted(port, /^(put|set|settle|drop|remove|forget)/, () => this.#own.notes++)
    let ids = 0
    let remembered: string | null = null
    this.browser = {
      // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a clock in virtual time stands in
      clock: clock as MemoryClock & Browser['clock'],
      disk: this.#slow(new MemoryDisk(storage), clock),
      registry: noted(new MemoryRegistry(storage)),
      outbox: noted(new MemoryOutbox(storage)),
      locks: new MemoryMachine(clock).open(),
      randomId: () => `${peer.tab}${++ids}`.padStart(32, '0'),
      remembered: { get: () => remembered, set: (_, node) => void (remembered = node) },
      isPrivate: () => false,
      newerBuild: { isReady: () => false, ready: new Promise(() => {}) },
      transitionListeners: new Set([
        ({ type }) => {
          if (type === 'stepped') this.#own.turns++
        },
      ]),
    }
  }

  get costs(): Costs {
    const sum = (of: (end: FakeNetworkTab['ends'][number]) => number): number =>
      this.peer.ends.reduce((all, end) => all + of(end), 0)
    return { frames: sum(({ sent }) => sent), bytes: sum(({ sentBytes }) => sentBytes), ...this.#own }
  }

  /** How many voters this tab knows. */
  get voters(): number {
    return this.page!.open?.client.status.voters.length ?? 0
  }

  get applied(): number {
    return this.page!.open!.client.status.lastApplied
  }

  load(): void {
    const openList: typeof lists.openList = async (...given) => {
      const state = await lists.openList(...given)
      const build = state.view.bind(state)
      state.view = () => {
        const view = build()
        const items = 'items' in view.list ? view.list.items : []
        this.isEditable = view.list.at === 'here'
        this.#own.views++
        this.#own.rows += items.filter((item) => !this.#drawn.has(item)).length
        this.#drawn = new Set(items)
        return view
      }
      return state
    }
    this.page = new Page(this.browser, async () => ({ ...lists, openList }))
  }

  #slow(disk: Disk, clock: MemoryClock): Disk {
    const after = async <T>(bytes: readonly Uint8Array[], work: () => Promise<T>): Promise<T> => {
      this.#own.saves++
      this.#own.saved += bytes.reduce((sum, { byteLength }) => sum + byteLength, 0)
      await new Promise<void>((resolve) => clock.wake(clock.now() + SAVE_MS, resolve))
      return work()
    }
    const slow = (journal: Journal): Journal => ({
      append: (number, record) => after([record], () => journal.append(number, record)),
      compact: (first, records) => after(records, () => journal.compact(first, records)),
      close: () => journal.close(),
    })
    return {
      async create(node, ...records) {
        const created = await after(records, () => disk.create(node, ...records))
        return created.ok ? { ok: true, value: slow(created.value) } : created
      },
      async open(node, begin) {
        const opened = await after([], () => disk.open(node, begin))
        return opened.ok ? { ok: true, value: { ...opened.value, journal: slow(opened.value.journal) } } : opened
      },
      remove: (node) => disk.remove(node),
    }
  }
}

/** Wraps a port, and calls `count` before each method whose name matches. */
function counted<T extends object>(port: T, names: RegExp, count: () => void): T {
  return new Proxy(port, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name)
      if (typeof value !== 'function') return value
      return (...given: unknown[]): unknown => {
        if (names.test(String(name))) count()
        return Reflect.apply(value, target, given)
      }
    },
  })
}

/** Stubs the browser globals that the page uses, on the given clock. Rendering takes no time. */
function stubBrowser(clock: MemoryClock): void {
  const stored = new Map<string, string>()
  const timer = (work: () => void, ms = 0): (() => void) => clock.wake(clock.now() + ms, work)
  const cancel = (timer?: () => void): void => timer?.()
  const nothing = (): void => {}
  const globals = {
    location: new URL('http://localhost/'),
    history: { state: null, replaceState: nothing, pushState: nothing, back: nothing },
    document: {
      visibilityState: 'visible',
      addEventListener: nothing,
      removeEventListener: nothing,
      querySelector: () => null,
    },
    navigator: { userAgent: '', maxTouchPoints: 0 },
    localStorage: {
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: (key: string, value: string) => void stored.set(key, value),
      removeItem: (key: string) => void stored.delete(key),
    },
    addEventListener: nothing,
    removeEventListener: nothing,
    setTimeout: timer,
    clearTimeout: cancel,
    requestAnimationFrame: (draw: () => void) => timer(draw, FRAME_MS - (clock.now() % FRAME_MS)),
    cancelAnimationFrame: cancel,
    reportError: (error: unknown) => {
      throw error
    },
    matchMedia: () => ({ matches: false }),
  }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  vi.spyOn(performance, 'now').mockImplementation(() => clock.now())
}
