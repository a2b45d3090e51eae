/** Real pages that run only a mesh (see mesh-page), in one Chromium, with a signaling server. */
import { randomBytes } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { build } from 'vite'
import { generateTabId } from '../../shared/mesh/tab-id.ts'
import { simplePeer } from '../../scripts/simple-peer.ts'
import { startServer, type RunningServer } from '../../server/server.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import type { TransportTab, TransportEnvironment } from '../contract/observed-tab.ts'
import { startChromium, type Machine } from './browser.ts'
import type { Probe } from './mesh-page/page.ts'
import type { TransportEvent } from './recorder.ts'

declare const probe: Probe

export interface MeshSite {
  /** The folder of the built page. */
  readonly dist: string
  readonly server: RunningServer
  readonly machine: Machine
  close(): Promise<void>
}

export async function openMeshSite(): Promise<MeshSite> {
  const dist = await mkdtemp(join(tmpdir(), 'flotilla-mesh-'))
  await build({
    root: join(import.meta.dirname, 'mesh-page'),
    configFile: false,
    plugins: [simplePeer()],
    logLevel: 'error',
    build: { outDir: dist, emptyOutDir: true, target: 'es2023' },
  })
  const server = await startServer({ port: 0, dist })
  const machine = await startChromium()
  const close = async () => {
    await machine.discard()
    await server.close()
    await rm(dist, { recursive: true, force: true })
  }
  return { dist, server, machine, close }
}

/** The page methods that Playwright and Puppeteer share. */
export interface DrivenPage {
  evaluate<A, R>(work: (argument: A) => R | Promise<R>, argument: A): Promise<R>
}

export interface PageTab extends TransportTab {
  readonly page: DrivenPage
  counts(): Promise<Readonly<Record<string, number>>>
}

export async function tabOn(page: DrivenPage, id: string, secret: string): Promise<PageTab> {
  await page.evaluate(([tab, secret]) => probe.open({ tab, secret }), [id, secret] as const)
  return {
    id,
    page,
    call: (name, ...args) => page.evaluate(([name, args]) => probe.call(name, args), [name, args] as const),
    events: (after) => page.evaluate((after) => probe.events(after), after),
    counts: () => page.evaluate(() => probe.counts(), null),
  }
}

export const bytesOf = (text: string): string => Buffer.from(text).toString('base64')

/** Tabs of one list, each a page with only a mesh. */
export class PageEnvironment implements TransportEnvironment {
  readonly #site: MeshSite
  readonly secret = createSecret(randomBytes(16))
  readonly keys = keysOf(this.secret)
  readonly pages = new Map<string, Page>()
  readonly problems: string[] = []
  #count = 0

  constructor(site: MeshSite) {
    this.#site = site
  }

  nextId(): string {
    return this.id((this.#count += 1))
  }

  id(place: number): string {
    return generateTabId(this.keys.signalKey, new Uint8Array(12).fill(place))
  }

  async open(port = this.#site.server.port): Promise<PageTab> {
    const page = await this.#site.machine.context.newPage()
    const id = this.nextId()
    this.pages.set(id, page)
    page.on('pageerror', (error) => this.problems.push(`${id}: ${String(error)}`))
    page.on('console', (message) => message.type() === 'error' && this.problems.push(`${id}: ${message.text()}`))
    await page.goto(`http://localhost:${port}/`)
    return tabOn(page, id, this.secret)
  }

  /** Opens a tab and sets its hello, so that it connects to the others. */
  async openWithHello(port?: number): Promise<PageTab> {
    const tab = await this.open(port)
    await tab.call('setHello', bytesOf('hello'))
    return tab
  }

  /** Kills the renderer: there is no pagehide event, and no connection is closed. */
  async crash({ id }: TransportTab): Promise<void> {
    const page = this.pages.get(id)!
    const session = await this.#site.machine.context.newCDPSession(page)
    const gone = page.waitForEvent('crash')
    session.send('Page.crash').catch(() => {})
    await gone
  }

  async close(): Promise<void> {
    await Promise.all([...this.pages.values()].map((page) => page.close()))
  }
}

/** Waits until the tab has recorded an event that matches. */
export async function until(tab: PageTab, matches: (event: TransportEvent) => boolean): Promise<void> {
  let seen = 0
  for (;;) {
    const events = await tab.events(seen)
    if (events.some(matches)) return
    seen += events.length
  }
}

export const isUp = (other: { readonly id: string }) => (event: TransportEvent) =>
  event.type === 'up' && event.tab === other.id
export const isSignaling = (state: 'up' | 'down') => (event: TransportEvent) =>
  event.type === 'signaling' && event.state === state
export const isMessage = (text: string) => (event: TransportEvent) =>
  event.type === 'message' && event.message === bytesOf(text)
