/**
 * The environment of end-to-end tests: the signaling server with the built page, and machines (browsers with a profile on disk). All
 * scenes of a file share them. Each scene opens its own tabs and closes them.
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
const LOOK_EVERY_MS = 200
// The deadlines within a scene should expire first, because they say what was waited for.
vi.setConfig({ testTimeout: 4 * DEADLINE_MS })
const PICTURES = join(import.meta.dirname, '../../artefacts/failures')

/** Only a stage whose machines are not started again may ignore the options. */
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

  /** Each name is another browser with its own profile. The options count when it starts. */
  async machine(name: string, options: ChromiumOptions = {}): Promise<Machine> {
    const running = this.#machines.get(name)
    if (running !== undefined) return running
    const machine = await this.#start(name, options)
    this.#machines.set(name, machine)
    return machine
  }

  /** Starts this machine again with the same profile, after its browser has ended. */
  async restart(name: string): Promise<Machine> {
    const machine = await this.#start(name, { profile: this.#machines.get(name)!.profile })
    this.#machines.set(name, machine)
    return machine
  }

  /** Runs one scene and checks two things that must hold in every scene: no errors in any page, and no requests to other servers. */
  async play(work: (scenario: Scenario) => Promise<void>): Promise<void> {
    const { url } = await this.site()
    const scenario = new Scenario(this, url)
    try {
      await work(scenario)
      scenario.expectNoTrouble()
      scenario.expectNobodyOutside()
    } catch (error) {
      throw new Error(`${String(error)}\n${await scenario.describe()}`, { cause: error })
    } finally {
      await scenario.end()
    }
  }

  async close(): Promise<void> {
    for (const machine of this.#machines.values()) {
      await machine.close().catch(() => {}) // It may have been killed.
      await rm(machine.profile, { recursive: true, force: true, maxRetries: 10 })
    }
    await (await this.#site)?.close()
  }
}

export class Scenario {
  readonly environment: TestEnvironment
  readonly url: string
  readonly #tabs: WatchedTab[] = []
  readonly #pictures: string
  /** The allowed addresses of the scene's pages: one server, perhaps under several names. */
  readonly #homes: Set<string>
  #expected: RegExp | null = null

  constructor(environment: TestEnvironment, url: string) {
    this.environment = environment
    this.url = url
    this.#homes = new Set([new URL(url).host])
    this.#pictures = join(PICTURES, (expect.getState().currentTestName ?? 'scene').replaceAll(/[^a-z0-9]+/gi, '-').slice(0, 80))
  }

  /** All open tabs of this scene. */
  get tabs(): readonly WatchedTab[] {
    return this.#tabs.filter((tab) => !tab.isGone)
  }

  /** Opens a new tab at this address, by default the front page. */
  async open(machine: string, name: string, link: string = this.url): Promise<Tab> {
    this.#homes.add(new URL(link).host)
    const { context } = await this.environment.machine(machine)
    const tab = this.take(new Tab(name, await context.newPage()))
    await tab.page.goto(link)
    return tab
  }

  /** Allows another address of the same server, which a page opens by itself. */
  alsoAt(link: string): void {
    this.#homes.add(new URL(link).host)
  }

  /** Adds a page that was opened by another page to the scene. */
  adopt(page: Page, name: string): Tab {
    return this.take(new Tab(name, page))
  }

  take<T extends WatchedTab>(tab: T): T {
    this.#tabs.push(tab)
    return tab
  }

  /** Creates a list from the front page, and waits for its first leader. */
  async found(machine: string, name: string, list: string): Promise<Tab> {
    const tab = await this.open(machine, name)
    await tab.found(list)
    await this.until(`${name} leads its new list`, async () => (await tab.status())?.role === 'leader')
    return tab
  }

  /**
   * Opens a list in several tabs that all become members. `['A', 'A', 'B']` opens two on one machine and one on another, named A1, A2 and
   * B3.
   */
  async cluster(machines: readonly string[], list: string): Promise<readonly Tab[]> {
    const first = await this.found(machines[0]!, `${machines[0]}1`, list)
    const tabs = [first]
    for (const [i, machine] of machines.entries()) if (i > 0) tabs.push(await this.open(machine, `${machine}${i + 1}`, first.link))
    await this.seated(tabs)
    return tabs
  }

  /** Waits until each tab hosts a member, all know the same leader, and the right tabs vote (A14). */
  async seated(tabs: readonly WatchedTab[]): Promise<void> {
    const machines = new Set(tabs.map(({ machine }) => machine)).size
    const seats = machines === 1 ? Math.min(tabs.length, LIMITS.votersMax) : machines
    await this.until(`${seats} voters of ${tabs.length} tabs with a leader`, async () => {
      const all = await this.statuses(tabs)
      const leaders = new Set(all.map(({ leader }) => leader))
      const areMembers = all.every(({ id, members }) => members.some(({ node }) => node === id) && members.length === tabs.length)
      return leaders.size === 1 && !leaders.has(null) && areMembers && all.every(({ voters }) => voters.length === seats)
    })
  }

  /** For tabs that have a list open. */
  async statuses(tabs: readonly WatchedTab[]): Promise<readonly Status[]> {
    const all = await Promise.all(tabs.map((tab) => tab.status()))
    return all.map((status, i) => status ?? fail(`${tabs[i]!.name} has no list open`))
  }

  /** The tab that leads now. Leadership may change at any time, so a test must not depend on it. */
  async leader<T extends WatchedTab>(tabs: readonly T[]): Promise<T> {
    let leading: T | undefined
    await this.until('somebody leads', async () => {
      const all = await this.statuses(tabs)
      leading = tabs.find((_, i) => all[i]!.role === 'leader' && all.every(({ leader }) => leader === all[i]!.id))
      return leading !== undefined
    })
    return leading!
  }

  /** Repeats the check until it is true. */
  async until(what: string, holds: () => Promise<boolean>, deadline = DEADLINE_MS): Promise<void> {
    const end = performance.now() + deadline
    let trouble = ''
    while (performance.now() < end) {
      try {
        if (await holds()) return
        trouble = ''
      } catch (error) {
        trouble = `\nlooking failed: ${String(error)}` // A page that is being loaded cannot be checked.
      }
      await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS))
    }
    throw new Error(`Not within ${deadline / 1_000} s: ${what}${trouble}`)
  }

  /** Waits until no tab has pending edits and all show the same items in the same order. Returns their texts. */
  async agree(tabs: readonly WatchedTab[] = this.tabs): Promise<readonly string[]> {
    let agreed: readonly ConsoleItem[] = []
    await this.until('all agree, and their screens show it', async () => {
      const items = await agreedBy(tabs)
      if (items === null) return false
      const expected = JSON.stringify(items.map(({ text, done }): ShownItem => ({ text, done, standing: 'agreed' })))
      if ((await Promise.all(tabs.map((tab) => tab.shown()))).some((shown) => JSON.stringify(shown) !== expected)) return false
      agreed = items
      // An item that was typed right after another one is submitted only when that one is drawn.
      return JSON.stringify(await agreedBy(tabs)) === JSON.stringify(items)
    })
    return agreed.map(({ text }) => text)
  }

  /** Expects an error that this scene causes itself, such as a missing server. */
  expectTrouble(words: RegExp): void {
    this.#expected = words
  }

  expectNoTrouble(): void {
    const problems = this.#tabs.flatMap((tab) => tab.problems.map((problem) => `${tab.name}: ${problem}`))
    expect(problems.filter((problem) => this.#expected?.test(problem) !== true)).toEqual([])
  }

  expectNobodyOutside(): void {
    const asked = this.#tabs.flatMap((tab) => (tab instanceof Tab ? tab.requests : []))
    const outside = asked.filter((url) => !this.#homes.has(new URL(url).host) && !/^(?:data|blob):/.test(url))
    expect(asked.length).toBeGreaterThan(0)
    expect(outside).toEqual([])
  }

  async end(): Promise<void> {
    await Promise.all(this.tabs.map((tab) => tab.close().catch(() => {}))) // Its browser may have ended.
  }

  /** The status of every tab, with a screenshot. */
  async describe(): Promise<string> {
    mkdirSync(this.#pictures, { recursive: true })
    const said = await Promise.all(this.#tabs.map((tab) => tab.describe(`${join(this.#pictures, tab.name)}.png`)))
    return said.join('\n')
  }
}

/** The items, if no tab has pending edits and all have the same. */
async function agreedBy(tabs: readonly WatchedTab[]): Promise<readonly ConsoleItem[] | null> {
  // Checked first. An edit that becomes agreed between the two checks would otherwise be missed by both.
  if ((await Promise.all(tabs.map((tab) => tab.pendingCount()))).some((count) => count > 0)) return null
  const [first, ...rest] = await Promise.all(tabs.map((tab) => tab.items()))
  return rest.every((items) => JSON.stringify(items) === JSON.stringify(first)) ? first! : null
}

function fail(why: string): never {
  throw new Error(why)
}
