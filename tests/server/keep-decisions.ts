/** Restartable servers with storage folders, for the tests of Keep and Stop. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect } from 'vitest'
import { isKeeper } from '../../shared/mesh/tab-id.ts'
import { startServer, type RunningServer, type ServerOptions } from '../../server/server.ts'
import { NodeBrowser, type KeepKind, type NodeTab } from '../support/node-tab.ts'

/** Cleanup functions, called in reverse order after all tests of a file. */
export const cleanups: (() => unknown)[] = []
afterAll(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup()
})

export const SOON = { timeout: 20_000 }

function newFolder(): string {
  const parent = mkdtempSync(join(tmpdir(), 'decisions-'))
  cleanups.push(() => rmSync(parent, { recursive: true, force: true }))
  return join(parent, 'lists')
}

export const filesWith = (folder: string, text: string): readonly string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && readFileSync(join(folder, entry.name)).includes(text))
    .map(({ name }) => name)

/** A server that keeps its port and folder across restarts. */
export class TestServer {
  readonly folder = newFolder()
  /** The names of the events that the server has logged. */
  readonly events: string[] = []
  /** How the tests' lists are kept here. */
  readonly kind: KeepKind
  readonly #options: Partial<ServerOptions>
  #server: RunningServer | null = null
  port = 0

  private constructor(options: Partial<ServerOptions>, kind: KeepKind) {
    this.kind = kind
    this.#options = options
  }

  static async start(options: Partial<ServerOptions> = {}, kind: KeepKind = 'readable'): Promise<TestServer> {
    const server = new TestServer(options, kind)
    cleanups.push(() => server.close())
    await server.restart()
    return server
  }

  async restart(between = (): unknown => null): Promise<void> {
    await this.close()
    await between()
    const log = (event: string): void => void this.events.push(event)
    this.#server = await startServer({ port: this.port, host: 'localhost', keep: this.folder, log, ...this.#options })
    this.port = this.#server.port
    await this.#server.swept
  }

  async close(): Promise<void> {
    await this.#server?.close()
  }

  /** Copies the folder, and returns a function that restores the copy. */
  async backUp(): Promise<() => Promise<void>> {
    const backup = newFolder()
    await this.restart(() => cpSync(this.folder, backup, { recursive: true }))
    return () =>
      this.restart(() => {
        rmSync(this.folder, { recursive: true })
        cpSync(backup, this.folder, { recursive: true })
      })
  }

  keptLists(): Promise<number> {
    return keptListsAt(this.port)
  }
}

export async function keptListsAt(port: number): Promise<number> {
  const metrics = await (await fetch(`http://localhost:${port}/metrics`, { headers: { connection: 'close' } })).text()
  return Number(/^flotilla_kept_lists (\d+)$/m.exec(metrics)?.[1])
}

export const keepersOf = ({ client: { status } }: NodeTab): readonly string[] =>
  status.peers.flatMap(({ tab, nodes }) => (isKeeper(tab) ? nodes : []))

export const isLedByKeeper = (tab: NodeTab): boolean =>
  keepersOf(tab).includes(tab.client.status.leader ?? '') && tab.client.status.voters.length % 2 === 1

interface KeptList {
  readonly browser: NodeBrowser
  readonly secret: string
  readonly tab: NodeTab
}

/**
 * Creates a kept list with the item Tent, open in one tab. Waits until `keepers` keepers are members and one of them
 * leads.
 */
export async function keptList(
  { port, kind }: Pick<TestServer, 'port' | 'kind'>,
  keepers = 1,
  browser = new NodeBrowser(port),
): Promise<KeptList> {
  const secret = await browser.createList('Tent')
  const tab = await browser.open(secret, kind)
  cleanups.push(() => tab.close())
  expect(await tab.keep(true)).toBeNull()
  await tab.until(() => isLedByKeeper(tab) && tab.client.status.members.length === keepers + 1)
  return { browser, secret, tab }
}
