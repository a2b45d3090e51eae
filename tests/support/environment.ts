/**
 * The environment of end-to-end tests: the signaling server with the built page, and machines (browsers with a profile
 * on disk). All scenarios of a test file share them. Each scenario opens and closes its own tabs.
 */
import { mkdirSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, vi } from 'vitest'
import type { ConsoleItem } from '../../client/tab/console.ts'
import type { Status } from '../../shared/host/status.ts'
import { startChromium, type ChromiumOptions, type Machine } from './browser.ts'
import { serveSite, type Site } from './site.ts'
import { LIMITS } from '../../shared/limits.ts'
import { Tab } from './tab.ts'
import type { ShownItem, WatchedTab } from './watched-tab.ts'

/** Long enough for a busy machine. */
const DEADLINE_MS = 60_000
/** Polling backs off, so that a condition that holds soon costs little time, and a long wait little CPU. */
const POLL_MS = { first: 25, max: 200 }
// A scenario's own deadlines should expire first, because their errors say what was awaited.
vi.setConfig({ testTimeout: 4 * DEADLINE_MS })
const SCREENSHOTS = join(import.meta.dirname, '../../artefacts/failures')

/** May ignore `options` only if the tests never restart a machine: `restart` passes the profile in them. */
type StartMachine = (name: string, options: ChromiumOptions) => Promise<Machine>

export class TestEnvironment {
  readonly #serve: () => Promise<Site>
  readonly #start: StartMachine
  readonly #machines = new Map<string, Machine>()
  #site: Promise<Site> | null = null

  constructor(serve: () => Promise<Site> = serveSite, start: StartMachine = (_, options) => startChromium(options)) {
    this.#serve = serve
    this.#start = start
  }

  site(): Promise<Site> {
    this.#site ??= this.#serve()
    return this.#site
  }

  /**
   * Returns the browser with this name, starting it with its own profile if needed. `options` apply only at the start.
   */
  async machine(name: string, options: ChromiumOptions = {}): Promise<Machine> {
    const running = this.#machines.get(name)
    if (running !== undefined) return running
    const machine = await this.#start(name, options)
    this.#machines.set(name, machine)
    return machine
  }

  /** Restarts this machine with the same profile, after its browser has exited. */
  async restart(name: string): Promise<Machine> {
    const machine = await this.#start(name, { profile: this.#machines.get(name)!.profile })
    this.#machines.set(name, machine)
    return machine
  }

  /** Runs one scenario, then asserts that no page logged an unexpected error or contacted another server. */
  async play(work: (scenario: Scenario) => Promise<void>): Promise<void> {
    const { url } = await this.site()
    const scenario = new Scenario(this, url)
    try {
      await work(scenario)
      scenario.expectNoErrors()
      scenario.expectNoExternalRequests()
    } catch (error) {
      throw new Error(`${String(error)}\n${await scenario.describe()}`, { cause: error })
    } finally {
      await scenario.end()
    }
  }

  async close(): Promise<void> {
    for (const machine of this.#machines.values()) {
      await machine.close().catch(() => {}) // The browser may have been killed.
      await rm(machine.profile, { recursive: true, force: true, maxRetries: 10 })
    }
    await (await this.#site)?.close()
  }
}

export class Scenario {
  readonly environment: TestEnvironment
  readonly url: string
  readonly #tabs: WatchedTab[] = []
  readonly #screenshots: string
  /** The hosts that this scenario's pages may contact: one server, perhaps under several names. */
  readonly #allowedHosts: Set<string>
  #allowedErrors: RegExp | null = null

  constructor(environment: TestEnvironment, url: string) {
    this.environment = environment
    this.url = url
    this.#allowedHosts = new Set([new URL(url).host])
    this.#screenshots = join(
      SCREENSHOTS,
      (expect.getState().currentTestName ?? 'scene').replaceAll(/[^a-z0-9]+/gi, '-').slice(0, 80),
    )
  }

  /** All open tabs of this scenario. */
  get tabs(): readonly WatchedTab[] {
    return this.#tabs.filter((tab) => !tab.isGone)
  }

  /** Opens a new tab at this address, by default the front page. */
  async open(machine: string, name: string, link: string = this.url): Promise<Tab> {
    this.#allowedHosts.add(new URL(link).host)
    const { context } = await this.environment.machine(machine)
    const tab = this.track(new Tab(name, await context.newPage()))
    await tab.page.goto(link)
    return tab
  }

  /** Allows requests to another address of the same server, for pages that navigate there themselves. */
  allowHost(link: string): void {
    this.#allowedHosts.add(new URL(link).host)
  }

  /** Adds a page that another page opened to the scenario. */
  adopt(page: Page, name: string): Tab {
    return this.track(new Tab(name, page))
  }

  track<T extends WatchedTab>(tab: T): T {
    this.#tabs.push(tab)
    return tab
  }

  /** Creates a list from the front page, and waits for its first leader. */
  async createList(machine: string, name: string, list: string): Promise<Tab> {
    const tab = await this.open(machine, name)
    await tab.createList(list)
    await this.until(`${name} leads its new list`, async () => (await tab.status())?.role === 'leader')
    return tab
  }

  /**
   * Opens a list in several tabs that all become members. `['A', 'A', 'B']` opens two on one machine and one on
   * another, named A1, A2 and B3.
   */
  async cluster(machines: readonly string[], list: string): Promise<readonly Tab[]> {
    const first = await this.createList(machines[0]!, `${machines[0]}1`, list)
    const tabs = [first]
    for (const [i, machine] of machines.entries()) {
      if (i > 0) tabs.push(await this.open(machine, `${machine}${i + 1}`, first.link))
    }
    await this.untilJoined(tabs)
    return tabs
  }

  /**
   * Waits until these tabs are the only members, all know the same leader, and the right tabs vote in a committed
   * configuration (A14).
   */
  async untilJoined(tabs: readonly WatchedTab[]): Promise<void> {
    const voters = expectedVoters(tabs)
    // Edits may be in flight, so this waits only for the log as it was when the configuration was complete.
    let joinedAt: number | null = null
    await this.until(`${voters} voters of ${tabs.length} tabs with a leader`, async () => {
      const all = await this.statuses(tabs)
      const areMembers = all.every(
        ({ id, members }) => members.some(({ node }) => node === id) && members.length === tabs.length,
      )
      const isComplete = areMembers && haveLeaderAndVoters(all, voters)
      const index = isComplete ? (joinedAt ?? Math.max(...all.map(({ lastIndex }) => lastIndex))) : null
      joinedAt = index
      return index !== null && all.every(({ commitIndex }) => commitIndex >= index)
    })
  }

  /**
   * Waits until all tabs know one leader and this many voters, have applied the same whole log, and have nothing
   * pending. Call it before closing, killing or cutting off a tab, unless the test is about work in flight.
   */
  async settled(
    tabs: readonly WatchedTab[],
    { voters = expectedVoters(tabs) }: { readonly voters?: number } = {},
  ): Promise<void> {
    await this.until(`${tabs.length} tabs have settled with ${voters} voters`, async () => {
      const all = await this.statuses(tabs)
      const end = Math.max(...all.map(({ lastIndex }) => lastIndex))
      return (
        haveLeaderAndVoters(all, voters) &&
        all.every(({ lastApplied, pending }) => lastApplied === end && pending === 0)
      )
    })
  }

  /** The status of each tab. Throws if a tab has no list open. */
  async statuses(tabs: readonly WatchedTab[]): Promise<readonly Status[]> {
    const all = await Promise.all(tabs.map((tab) => tab.status()))
    return all.map((status, i) => status ?? fail(`${tabs[i]!.name} has no list open`))
  }

  /** Waits for a leader that all tabs know, and returns its tab. Leadership may change at any time afterwards. */
  async leader<T extends WatchedTab>(tabs: readonly T[]): Promise<T> {
    let leading: T | undefined
    await this.until('a leader is known to all tabs', async () => {
      const all = await this.statuses(tabs)
      leading = tabs.find((_, i) => all[i]!.role === 'leader' && all.every(({ leader }) => leader === all[i]!.id))
      return leading !== undefined
    })
    return leading!
  }

  /** Polls `holds` until it returns true. `what` describes the condition in the timeout error. */
  async until(what: string, holds: () => Promise<boolean>, deadline = DEADLINE_MS): Promise<void> {
    const end = performance.now() + deadline
    let lastError = ''
    for (let pause = POLL_MS.first; performance.now() < end; pause = Math.min(2 * pause, POLL_MS.max)) {
      try {
        if (await holds()) return
        lastError = ''
      } catch (error) {
        lastError = `\nthe check threw: ${String(error)}` // Checks throw while a page is loading.
      }
      await new Promise((resolve) => setTimeout(resolve, pause))
    }
    throw new Error(`Not within ${deadline / 1_000} s: ${what}${lastError}`)
  }

  /** Waits until no tab has pending edits and all show the same items in the same order. Returns their texts. */
  async agree(tabs: readonly WatchedTab[] = this.tabs): Promise<readonly string[]> {
    let agreed: readonly ConsoleItem[] = []
    await this.until('all agree, and their screens show it', async () => {
      const items = await agreedBy(tabs)
      if (items === null) return false
      const expected = JSON.stringify(items.map(({ text, done }): ShownItem => ({ text, done, status: 'agreed' })))
      if ((await Promise.all(tabs.map((tab) => tab.shown()))).some((shown) => JSON.stringify(shown) !== expected)) {
        return false
      }
      agreed = items
      // Check again: an item typed right after another is submitted only once the earlier one is rendered.
      return JSON.stringify(await agreedBy(tabs)) === JSON.stringify(items)
    })
    return agreed.map(({ text }) => text)
  }

  /** Allows page errors that this scenario causes on purpose, for example by killing the server. */
  allowErrors(pattern: RegExp): void {
    this.#allowedErrors = pattern
  }

  expectNoErrors(): void {
    const problems = this.#tabs.flatMap((tab) => tab.problems.map((problem) => `${tab.name}: ${problem}`))
    expect(problems.filter((problem) => this.#allowedErrors?.test(problem) !== true)).toEqual([])
  }

  expectNoExternalRequests(): void {
    const requested = this.#tabs.flatMap((tab) => (tab instanceof Tab ? tab.requests : []))
    const outside = requested.filter(
      (url) => !this.#allowedHosts.has(new URL(url).host) && !/^(?:data|blob):/.test(url),
    )
    expect(requested.length).toBeGreaterThan(0)
    expect(outside).toEqual([])
  }

  async end(): Promise<void> {
    await Promise.all(this.tabs.map((tab) => tab.close().catch(() => {}))) // The tab's browser may have exited.
  }

  /** The status of every tab, with a screenshot. */
  async describe(): Promise<string> {
    mkdirSync(this.#screenshots, { recursive: true })
    const reports = await Promise.all(this.#tabs.map((tab) => tab.describe(`${join(this.#screenshots, tab.name)}.png`)))
    return reports.join('\n')
  }
}

/** Each browser has one vote, but the tabs of a sole browser all vote (A14). */
function expectedVoters(tabs: readonly WatchedTab[]): number {
  const machines = new Set(tabs.map(({ machine }) => machine)).size
  return machines === 1 ? Math.min(tabs.length, LIMITS.votersMax) : machines
}

function haveLeaderAndVoters(all: readonly Status[], voterCount: number): boolean {
  const leaders = new Set(all.map(({ leader }) => leader))
  return leaders.size === 1 && !leaders.has(null) && all.every(({ voters }) => voters.length === voterCount)
}

/** The items, if no tab has pending edits and all tabs have the same items. Otherwise null. */
async function agreedBy(tabs: readonly WatchedTab[]): Promise<readonly ConsoleItem[] | null> {
  // Check pending edits first. An edit that is agreed between the two checks would otherwise be missed by both.
  if ((await Promise.all(tabs.map((tab) => tab.pendingCount()))).some((count) => count > 0)) return null
  const [first, ...rest] = await Promise.all(tabs.map((tab) => tab.items()))
  return rest.every((items) => JSON.stringify(items) === JSON.stringify(first)) ? first! : null
}

function fail(why: string): never {
  throw new Error(why)
}
